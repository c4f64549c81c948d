#!/bin/sh
# Makes Debian's octavia-agent start as Octavia's controllers expect it; $1 is the root of the file system.
set -eu
cd "$1"

# Octavia puts the agent's settings and certificates on the config drive. Nothing else of cloud-init is needed.
cat >usr/local/sbin/config-drive <<'END'
#!/usr/bin/python3 -IS
import json, pathlib
drive = pathlib.Path("/mnt/openstack")
for file in json.loads((drive / "latest/meta_data.json").read_text())["files"]:
    target = pathlib.Path(file["path"])
    target.parent.mkdir(parents=True, exist_ok=True)
    target.write_bytes((drive / file["content_path"].lstrip("/")).read_bytes())
END
chmod +x usr/local/sbin/config-drive
cat >etc/systemd/system/config-drive.service <<'END'
[Unit]
# Once: controllers renew certificates and settings afterwards.
ConditionPathExists=!/etc/octavia/certs/server.pem
RequiresMountsFor=/mnt
Before=octavia-agent.service rsyslog.service
[Service]
Type=oneshot
UMask=0077
ExecStart=/usr/local/sbin/config-drive
[Install]
RequiredBy=octavia-agent.service
END

# An emulated server may need more than the usual 90 s to find its drive. Keys of listeners never reach a disk.
cat >etc/fstab <<'END'
LABEL=config-2 /mnt auto ro,noauto,x-systemd.device-timeout=infinity
tmpfs /var/lib/octavia/certs tmpfs mode=0700
END

# The agent takes care of all other interfaces.
cat >etc/systemd/network/management.network <<'END'
[Match]
Name=eth0
[Network]
DHCP=ipv4
LinkLocalAddressing=no
[DHCPv4]
UseMTU=true
END

# The unit that the agent writes for HAProxy asks for more open files than the package allows.
printf 'fs.%s=2600000\n' nr_open file-max >etc/sysctl.d/zz-haproxy.conf

# Controllers write the HTTP version and host of a health monitor in a form that HAProxy 3 refuses.
cat >>usr/lib/python3/dist-packages/octavia/amphorae/backends/agent/api_server/haproxy_compatibility.py <<'END'


def process_cfg_for_version_compat(text):
    text = re.sub(r"(option httpchk .*)\\r\\nHost:\\ ", r"\1\n    http-check send hdr Host ", text)
    return re.sub(r"(option httpchk .*)\\r\\n", r"\1", text)
END

# Where the agent and HAProxy log. The agent's path to it is a relative one.
echo 'input(type="imuxsock" Socket="/run/rsyslog/octavia/log" CreatePath="on")' >etc/rsyslog.d/octavia.conf
mkdir -p etc/systemd/system/octavia-agent.service.d var/lib/dhclient
printf '[Unit]\nAfter=rsyslog.service\n[Service]\nWorkingDirectory=/\n' >etc/systemd/system/octavia-agent.service.d/log.conf

chroot . systemctl enable config-drive systemd-networkd
# The agent writes units of its own for the first three. An amphora reaches no package server, and nobody logs in.
chroot . systemctl mask haproxy keepalived octavia-agent-netns octavia-agent-certs-ramfs networking ifupdown-pre pollinate \
  haveged apparmor apt-daily.timer apt-daily-upgrade.timer getty.target
: >etc/machine-id
