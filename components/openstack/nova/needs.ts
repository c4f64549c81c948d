import { releaseOf } from "../../../releases/selection";
import { poolFor } from "../../service/ceph-settings";
import type { Configuration } from "../../service/configuration";
import { type ImageNeed, need, type NodeNeed } from "../../service/needs";
import { backendsOf } from "../cinder/settings";
import { computeOf, type NovaSpec, runsLibvirt } from "./settings";

export function imageNeeds(spec: NovaSpec): ImageNeed[] {
  if (!runsLibvirt(spec)) return [];
  const disks = poolFor("instances", spec.settings) ? diskNeeds("ceph.instances") : [];
  return [...disks, ...volumeNeeds(spec), ...optionNeeds(spec)];
}

const diskNeeds = (setting: string): ImageNeed[] => [
  need(setting, "nova", "Ceph client", "instance disks in Ceph"),
  need(setting, "libvirt", "QEMU's rbd driver", "instance disks in Ceph"),
  qemuImgNeed(setting, "snapshots and shelving without write access to Glance's pool"),
];

/** Nova runs qemu-img on the disk in Ceph for these operations only. */
const qemuImgNeed = (setting: string, purpose: string): ImageNeed => ({
  ...need(setting, "nova", "QEMU's rbd driver", purpose),
  optional: true,
});

function volumeNeeds(spec: NovaSpec): ImageNeed[] {
  if (!spec.settings.services.includes("cinder")) return [];
  return Object.entries(backendsOf(spec))
    .filter(([, { type }]) => type === "rbd")
    .flatMap(([name]) => [
      need(`cinder.backends.${name}`, "libvirt", "QEMU's rbd driver", "attaching volumes"),
      qemuImgNeed(`cinder.backends.${name}`, "extending attached encrypted volumes"),
    ]);
}

function optionNeeds({ settings }: NovaSpec): ImageNeed[] {
  const { config, unchecked, computeGroups = {} } = settings.nova;
  const configurations: [string, Configuration | undefined][] = [
    ["config", config],
    ["unchecked", unchecked],
    ...Object.entries(computeGroups).map(([name, group]): [string, Configuration | undefined] => [
      `computeGroups.${name}.config`,
      group.config,
    ]),
  ];
  // Nova 2024.1 looks for swtpm on its own PATH; later releases ask libvirt.
  const swtpmImages: ImageNeed["image"][] =
    releaseOf(settings, "nova") <= "2024.1" ? ["libvirt", "nova"] : ["libvirt"];
  return configurations.flatMap(([key, configuration]) => {
    const { swtpm_enabled: swtpm, images_type: disks } = configuration?.["nova.conf"]?.libvirt ?? {};
    const setting = (option: string): string => `nova.${key} [libvirt] ${option}`;
    const hasTpm = typeof swtpm !== "object" && /^(true|1|on|yes)$/i.test(String(swtpm));
    return [
      ...(hasTpm
        ? swtpmImages.map((image) => need(setting("swtpm_enabled"), image, "swtpm", "emulated TPMs"))
        : []),
      ...(disks === "rbd" ? diskNeeds(setting("images_type")) : []),
    ];
  });
}

export function nodeNeeds(spec: NovaSpec): NodeNeed[] {
  const compute = computeOf(spec);
  if (compute.driver === "fake") return [];
  return (compute.virtType ?? "kvm") === "kvm" ? [kvm] : [];
}

const kvm: NodeNeed = {
  feature: "/dev/kvm",
  setting: "genestack:nova.compute: { driver: libvirt, virtType: kvm }",
  remedy:
    "enable hardware virtualization in the firmware, or set virtType: qemu, which is slow, under genestack:nova.compute",
};
