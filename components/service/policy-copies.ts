import type { Policies } from "../../releases/catalogue/policies";
import { renderPolicies } from "./configuration";
import type { OpenStackService } from "./service";

export type ShownService = Pick<OpenStackService, "endpoints"> &
  Partial<Pick<OpenStackService, "service" | "policies">>;

/**
 * The services' policies under the file names that both dashboards use, so that they offer what the services would allow.
 * `aliases` has, for each service, rules that only the dashboard asks for.
 */
export function policyCopies(
  services: ShownService[],
  aliases: Record<string, Policies> = {},
): Record<string, string> {
  return Object.fromEntries(
    services.flatMap(({ service = "", policies }) => {
      const rules = { ...aliases[service], ...policies };
      return Object.keys(rules).length > 0 ? [[`${service}_policy.yaml`, renderPolicies(rules)]] : [];
    }),
  );
}
