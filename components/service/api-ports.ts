/** Port of each API inside the cluster. Egress rules follow from it and from what a service `calls`. */
export const apiPorts = {
  keystone: 5000,
  glance: 9292,
  placement: 8778,
  barbican: 9311,
  cinder: 8776,
  neutron: 9696,
  nova: 8774,
  heat: 8004,
  designate: 9001,
  octavia: 9876,
  masakari: 15868,
  magnum: 9511,
  ironic: 6385,
  gnocchi: 8041,
  cloudkitty: 8889,
  zaqar: 8888,
  blazar: 1234,
  freezer: 9090,
} as const;

export type ApiName = keyof typeof apiPorts;
