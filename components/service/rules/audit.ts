import { PROGRAMS } from "../program";
import type { ContainerView } from "./cloud-view";
import { forServices, type Rule } from "./rule";

const loaders = [`${PROGRAMS}/wsgi_loader.py`, `${PROGRAMS}/auth_middleware.py`];

const loadsFilter = ({ command }: ContainerView): boolean =>
  loaders.some((loader) => command.join(" ").includes(loader));

/** A patch that replaces an API's command would otherwise turn off its audit log silently. */
export const auditFilter: Rule = {
  name: "every API writes the audit log",
  broken: (cloud) =>
    forServices(cloud, ({ name, containers }) => {
      // A pod's other containers, such as Octavia's driver agent, share the API's environment.
      const audited = containers.filter(({ environment }) => "AUDITED_SERVICE" in environment);
      const logging = new Set(audited.filter(loadsFilter).map(({ pod }) => pod));
      return audited
        .filter(({ pod }) => !logging.has(pod))
        .map(({ pod }) => ({
          services: [name],
          file: pod,
          message: "its command does not load the audit filter",
          remedy: `keep ${loaders.join(" or ")} in the patched command, or turn off genestack:audit`,
        }));
    }),
};
