import { havingGroup, type ServiceView } from "./cloud-view";
import { itemsOf, optionsNamed, type Reading, textOf } from "./reading";
import { type Broken, expect, forServices, type Rule } from "./rule";

/** Expects something of all options of a name, in whatever group, of the containers that have the group. */
function expectNamed(
  service: ServiceView,
  wanted: (option: string) => boolean,
  holds: (reading: Reading) => boolean,
  message: string,
  except: string[] = [],
): Broken[] {
  const options = optionsNamed(service, wanted).filter(([group]) => !except.includes(group));
  return options.flatMap(([group, option]) =>
    expect(havingGroup(service, group), [group, option], holds, { message }),
  );
}

/** A token is checked where it was made; clients without one are sent where they can reach it. */
export const keystoneUrls: Rule = {
  name: "all services use Keystone's internal URL",
  broken: ({ keystone, services }) => {
    if (!keystone) return [];
    const isAt = (url: string) => (reading: Reading) =>
      [url, `${url}/v3`].includes((textOf(reading) ?? "").replace(/\/$/, ""));
    const named = (service: ServiceView, option: string, url: string): Broken[] =>
      expectNamed(service, (name) => name === option, isAt(url), `must be ${url}/v3`);
    return services.flatMap((service) => [
      ...named(service, "auth_url", keystone.internalUrl),
      // Magnum logs in there itself.
      ...named(
        service,
        "www_authenticate_uri",
        service.name === "magnum" ? keystone.internalUrl : keystone.publicUrl,
      ),
    ]);
  },
};

/** As components/infrastructure/credentials.ts makes them. */
const servicePassword = "aA1".repeat(11).slice(0, 32);

/** Python's expressions that JavaScript does not have are let through. */
function accepts(expression: string, password: string): boolean {
  try {
    return new RegExp(`^(?:${expression})`).test(password);
  } catch {
    return true;
  }
}

/** No option of a user's exempts from this rule, and no service can be registered with a password that breaks it. */
export const servicePasswords: Rule = {
  name: "Keystone accepts the service passwords",
  broken: (cloud) =>
    forServices(
      cloud,
      (service) =>
        expect(
          service,
          ["security_compliance", "password_regex"],
          (reading) => accepts(textOf(reading) ?? "", servicePassword),
          {
            message: "must accept 32 letters and digits, the format of service passwords",
            remedy: "require a longer password instead of special characters",
          },
        ),
      ["keystone"],
    ),
};

/** Not those of S3 and Swift, which have regions of their own. */
const REGION = /^((os_|barbican_|cinder_os_)?region_name|region_name_for_services)$/;

/** A service that asks for endpoints of another region finds none. */
export const sameRegion: Rule = {
  name: "all services are in one region",
  broken: (cloud) =>
    forServices(cloud, (service) =>
      expectNamed(
        service,
        (option) => REGION.test(option),
        (reading) => [undefined, "", cloud.region].includes(textOf(reading)),
        `must be ${cloud.region}, the cloud's region`,
      ),
    ),
};

/** Options that say which endpoint of another service is taken. Users of a Magnum cluster are no service. */
const ENDPOINT_TYPE = /^(interface|os_interface|api_interface|valid_interfaces|(barbican_)?endpoint_type)$/;

/** Heat and Magnum tell instances where they are by the endpoint that they would take themselves. */
const FOR_INSTANCES = ["clients_heat", "magnum_client"];

/** Public endpoints lead out of the cluster and back in, through a gateway whose certificate no service trusts. */
export const internalEndpoints: Rule = {
  name: "services reach each other on internal endpoints",
  broken: (cloud) =>
    forServices(cloud, (service) => [
      ...expectNamed(
        service,
        (option) => ENDPOINT_TYPE.test(option),
        (reading) => isInternal(itemsOf(reading)[0]),
        "must be internal, or a list that begins with it",
        FOR_INSTANCES,
      ),
      ...expectNamed(
        service,
        (option) => option === "catalog_info",
        (reading) => isInternal(textOf(reading)?.split(":").at(-1)),
        "must end with :internalURL",
      ),
    ]),
};

/** An option without value follows another one, or the library's default, which is internal. */
const isInternal = (type = "internal") => /^internal(URL)?$/.test(type);
