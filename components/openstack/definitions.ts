import { barbican } from "./barbican/definition";
import { blazar } from "./blazar/definition";
import { ceilometer } from "./ceilometer/definition";
import { cinder } from "./cinder/definition";
import { cloudkitty } from "./cloudkitty/definition";
import { designate } from "./designate/definition";
import { freezer } from "./freezer/definition";
import { glance } from "./glance/definition";
import { gnocchi } from "./gnocchi/definition";
import { heat } from "./heat/definition";
import { horizon } from "./horizon/definition";
import { ironic } from "./ironic/definition";
import { keystone } from "./keystone/definition";
import { magnum } from "./magnum/definition";
import { masakari } from "./masakari/definition";
import { neutron } from "./neutron/definition";
import { nova } from "./nova/definition";
import { octavia } from "./octavia/definition";
import { placement } from "./placement/definition";
import { skyline } from "./skyline/definition";
import { zaqar } from "./zaqar/definition";

/** All services, in install order. */
export const definitions = [
  keystone,
  glance,
  placement,
  barbican,
  cinder,
  neutron,
  nova,
  heat,
  designate,
  octavia,
  masakari,
  magnum,
  ironic,
  gnocchi,
  ceilometer,
  cloudkitty,
  zaqar,
  blazar,
  freezer,
  horizon,
  skyline,
] as const;
