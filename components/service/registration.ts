import { type FurtherUser, hasUser, type ServiceDescription } from "./description";
import { keysRules } from "./keys";
import { limitsSecret } from "./limits";
import { PROGRAMS, pythonCommand, withImports } from "./program";
import { internalUrl } from "./service-url";
import { serviceDomain, serviceProject } from "./shared-config";
import type { Surroundings } from "./surroundings";
import type { EnvValues, PodValues } from "./values";

/** Name of the file that scripts/register.py reads. */
export const REGISTRATION = "registration.json";

export const needsRegistration = (description: ServiceDescription): boolean =>
  hasUser(description) || description.identity !== undefined;

/**
 * Options of users that are programs, which exempt them from the rules for people's passwords ([security_compliance]): a
 * program cannot change its password when it is told to, and a service whose user is locked out answers nobody.
 * https://docs.openstack.org/keystone/latest/admin/resource-options.html
 */
export const userOptions = {
  ignore_change_password_upon_first_use: true,
  ignore_password_expiry: true,
  ignore_lockout_failure_attempts: true,
  ignore_user_inactivity: true,
  multi_factor_auth_enabled: false,
};

/** What scripts/register.py makes sure of in Keystone. */
export function registrationFile(description: ServiceDescription, around: Surroundings): string {
  const { name, catalog, identity = {}, limits, needsAdmin = true } = description;
  const registration = {
    region: around.region,
    domain: serviceDomain,
    roles: identity.roles ?? [],
    user_options: userOptions,
    users: [
      // `admin` to look into other projects, `service` to vouch for the tokens that it passes on.
      ...(hasUser(description)
        ? [
            {
              name,
              password: variable(name),
              ...(needsAdmin
                ? { roles: ["admin", "service"] }
                : { roles: ["service"], revoked_roles: ["admin"] }),
              project: serviceProject,
              // Without a role on the system it would see the limits of its own project alone.
              ...(limits ? { system_roles: ["reader"] } : {}),
            },
          ]
        : []),
      ...Object.entries(identity.users ?? {}).map(([user, { roles, at }]) => ({
        name: user,
        password: variable(user),
        roles,
        ...(at ?? { project: serviceProject }),
      })),
    ],
    services: catalog.map((entry, index) => {
      const { publicUrl } = around.exposed?.[entry.workload] ?? around;
      const inside = internalUrl(description, around, entry);
      return {
        type: entry.type,
        name: entry.name,
        endpoints: { public: `${publicUrl}${entry.path ?? ""}`, internal: inside, admin: inside },
        // Where the endpoint's id is kept.
        ...(limits && index === 0 ? { limits: limitsSecret(name) } : {}),
      };
    }),
  };
  return `${JSON.stringify(registration, null, 2)}\n`;
}

/** What scripts/administrator.py logs in with. */
export const administrator = ({
  internalUrl,
  adminSecret,
}: Pick<NonNullable<Surroundings["keystone"]>, "internalUrl" | "adminSecret">): EnvValues[] => [
  { name: "AUTH_URL", value: `${internalUrl}/v3` },
  { name: "ADMIN_PASSWORD", secret: adminSecret, key: "password" },
];

/** The variable with a user's password. */
const variable = (user: string) => `${user.toUpperCase().replaceAll(/[^A-Z0-9]/g, "_")}_PASSWORD`;

/** The Job that runs it. */
export function registrationJob(
  description: ServiceDescription,
  keystone: NonNullable<Surroundings["keystone"]>,
): PodValues {
  const { name, identity, limits } = description;
  const further = Object.entries(identity?.users ?? {}).map(
    ([user, { secret }]: [string, FurtherUser]): EnvValues => ({
      name: variable(user),
      secret: `${name}-${secret}`,
      key: "password",
    }),
  );
  const programs = ["register.py", ...(limits ? ["limits.py"] : []), REGISTRATION];
  return {
    command: pythonCommand("register.py", `${PROGRAMS}/${REGISTRATION}`),
    env: [
      ...administrator(keystone),
      ...(hasUser(description)
        ? [{ name: variable(name), secret: keystone.accountSecret, key: "password" }]
        : []),
      ...further,
    ],
    ...(limits ? { rules: keysRules(limitsSecret(name)) } : {}),
    volumes: { programs: { path: PROGRAMS, files: withImports(programs) } },
  };
}
