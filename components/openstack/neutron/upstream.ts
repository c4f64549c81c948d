import { adapterOptions } from "../../../releases/catalogue/keystoneauth";
import { during, flag, text, texts, whole } from "../../../releases/catalogue/option-types";
import { airship, tableReleases } from "../../../releases/publishers";
import type { Upstream } from "../../service/definition";

/** Each agent reads neutron.conf and its own file as one. */
const base = "neutron.conf";

export const upstream: Upstream = {
  packages: {
    neutron: {
      "2024.1": "24.2.2",
      "2024.2": "25.2.3",
      "2025.1": "26.0.6",
      "2025.2": "27.0.4",
      "2026.1": "28.0.2",
      "2026.2": "29.0.0",
    },
    // Neutron imports it, but its wheel does not require it.
    pyroute2: { "2026.2": "*" },
  },
  images: {
    neutron: [airship(tableReleases)],
  },
  forks: {
    // Three more: the parent process, the periodic worker and the OVN maintenance worker.
    "neutron-server": [
      ["DEFAULT", "api_workers"],
      ["DEFAULT", "rpc_workers"],
      ["DEFAULT", "rpc_state_report_workers"],
      3,
    ],
    "neutron-ovn-maintenance-worker": [2],
    "neutron-rpc-server": [
      ["DEFAULT", "rpc_workers"],
      ["DEFAULT", "rpc_state_report_workers"],
    ],
  },
  plugins: {
    "DEFAULT.core_plugin": "neutron.core_plugins",
    "DEFAULT.service_plugins": "neutron.service_plugins",
    "DEFAULT.ipam_driver": "neutron.ipam_drivers",
    "DEFAULT.external_dns_driver": "neutron.services.external_dns_drivers",
    "ml2.type_drivers": "neutron.ml2.type_drivers",
    "ml2.mechanism_drivers": "neutron.ml2.mechanism_drivers",
    "ml2.extension_drivers": "neutron.ml2.extension_drivers",
  },
  files: {
    "dhcp_agent.ini": { namespaces: ["neutron.base.agent", "neutron.az.agent", "neutron.dhcp.agent"], base },
    "l3_agent.ini": { namespaces: ["neutron.base.agent", "neutron.az.agent", "neutron.l3.agent"], base },
    "linuxbridge_agent.ini": { namespaces: ["neutron.ml2.linuxbridge.agent"], base },
    "macvtap_agent.ini": { namespaces: ["neutron.ml2.macvtap.agent"], base },
    "metadata_agent.ini": { namespaces: ["neutron.metadata.agent"], base },
    "metering_agent.ini": { namespaces: ["neutron.metering.agent"], base },
    "ml2_conf.ini": {
      namespaces: ["neutron.ml2", "neutron.ml2.ovn"],
      base,
      together: {
        "linuxbridge_agent.ini": ["*"],
        "macvtap_agent.ini": ["*"],
        "openvswitch_agent.ini": ["*"],
        "sriov_agent.ini": ["*"],
      },
    },
    "neutron.conf": {
      namespaces: [
        "neutron",
        "neutron.agent",
        "neutron.db",
        "neutron.experimental",
        "neutron.extensions",
        "designate.auth",
        "ironic.auth",
        "nova.auth",
        "placement.auth",
      ],
      // All programs read neutron.conf; those on the hosts ml2_conf.ini as well, as neutron-server does.
      together: { "*": ["*"] },
      // neutron/conf/services/provider_configuration.py
      listedSince: { service_providers: "2025.2" },
      unlisted: {
        DEFAULT: {
          // neutron/conf/agent: common.py, linux.py
          external_pids: text("$state_path/external/pids"),
          dhcp_renewal_time: whole(0),
          dhcp_rebinding_time: whole(0),
          ...during("2024.1-2024.2", { pd_dhcp_driver: text("dibbler") }),
          ip_lib_force_root: flag(false),
          // neutron/conf/db/l3_ndpproxy_db.py
          enable_ndp_proxy_by_default: flag(false),
          // neutron/conf/profiling.py
          enable_code_profiling: flag(false),
          code_profiling_calls_to_log: whole(50),
        },
        // neutron/agent/agent_extensions_manager.py
        agent: { extensions: texts([]) },
        // neutron/conf/common.py
        cli_script: { dry_run: flag(false) },
        // neutron/conf/agent/l2_ext_fdb_population.py
        FDB: { shared_physical_device_mappings: texts([]) },
        // neutron/common/config.py
        ironic: adapterOptions,
        // neutron/conf/plugins/ml2/drivers: ovs_conf.py, linuxbridge.py
        LOCAL_IP: { static_nat: flag(false) },
        QOS: during("2024.1-2024.2", { kernel_hz: whole(250), tbf_latency: whole(50) }),
        // neutron/conf/quota.py
        quotas: { quota_rbac_policy: whole(10) },
      },
    },
    "neutron_ovn_metadata_agent.ini": {
      namespaces: ["neutron.ovn.metadata.agent"],
      // neutron/agent/ovn/metadata_agent.py
      base,
      together: { "ml2_conf.ini": ["ovn", "ovn_nb_global"] },
    },
    "openvswitch_agent.ini": {
      namespaces: ["neutron.ml2.ovs.agent"],
      // The agent for DHCP reads that of Open vSwitch where it uses it.
      base,
      together: { "dhcp_agent.ini": ["agent"] },
    },
    "ovn_agent.ini": { namespaces: ["neutron.ml2.ovn.agent"], base },
    "sriov_agent.ini": {
      namespaces: ["neutron.ml2.sriov.agent"],
      // neutron/plugins/ml2/drivers/mech_sriov/agent/sriov_nic_agent.py
      base,
      together: { "ml2_conf.ini": ["securitygroup"] },
    },
  },
  heatResources: true,
  skylinePages: true,
  tempest: { plugin: "neutron-tempest-plugin==2.11.0" },
  workarounds: [
    {
      script: "hash_ring.py",
      upstream: "Neutron drops the OVN events of a stopped API worker until its hash ring cache expires",
      seenIn: "2026.2",
    },
    {
      script: "metadata_agent.py",
      upstream: "The HAProxy of each network starts a thread per CPU",
      fixedIn: "2025.2",
    },
    {
      script: "neutron_server.py",
      upstream: "eventlet passes chunked request bodies as empty",
      fixedIn: "2025.1",
    },
    {
      script: "ovn_drop_group.py",
      upstream: "The OVN sync creates ports before the ACLs that protect them",
      seenIn: "2026.1",
    },
    {
      script: "ovn_maintenance.py",
      upstream: "Existing subnets keep the DHCP options that they were created with",
      seenIn: "2026.1",
    },
  ],
};
