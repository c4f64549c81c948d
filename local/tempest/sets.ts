import { UserError } from "../../lib/error";
import { didYouMean } from "../../lib/nearest";
import { services } from "../../settings/services";

/** Tests that are run and judged together. */
export interface TestSet {
  name: string;
  /** What the identifiers of its tests match. */
  pattern: RegExp;
  /** What is asked of it: no failure, or the share of passed and excluded tests; nothing is excluded from the last. */
  judged: "smoke" | "api" | "asked";
  /**
   * Whether its tests log in to servers, as far as they can: it takes each of them a minute where servers are emulated.
   * Default: false.
   */
  logsIn?: boolean;
  /** Whether its tests would take from each other what they need. Default: false. */
  serial?: boolean;
  /** Whether each of its projects gets a network and a router, which takes longer than most tests. Default: true. */
  networks?: false;
}

/** Of services that not every cloud has, under their types in the catalogue. */
export const furtherSets: TestSet[] = services.flatMap(({ endpoints, upstream: { tempest } }) => {
  if (!tempest?.tests) return [];
  const manner = tempest.scenarios ? { serial: true } : { networks: false as const };
  return { name: endpoints.api!.type!, pattern: tempest.tests, judged: "api", ...manner };
});

/**
 * The smoke tests of Tempest and of the plugins of the default services, and for each service the API tests of Tempest and of the service's
 * plugin. Those of the plugins' rbac packages are not among them: keystone's alone are 1,900 cases of policies.
 */
export const testSets: TestSet[] = [
  {
    name: "smoke",
    pattern: /^(tempest|(barbican|cinder|heat|keystone|neutron)_tempest_plugin)\..*\[(.*,)?smoke(,.*)?\]$/,
    judged: "smoke",
    logsIn: true,
  },
  {
    name: "identity",
    pattern: /^(tempest\.api\.identity|keystone_tempest_plugin\.tests\.api)\./,
    judged: "api",
  },
  { name: "image", pattern: /^tempest\.api\.image\./, judged: "api" },
  {
    name: "compute",
    pattern: /^tempest\.(serial_tests\.)?api\.compute\./,
    judged: "api",
  },
  {
    name: "network",
    pattern: /^(tempest\.api\.network|neutron_tempest_plugin\.api)\./,
    judged: "api",
  },
  {
    name: "volume",
    pattern: /^(tempest\.api\.volume|cinder_tempest_plugin\.api)\./,
    judged: "api",
  },
  {
    name: "scenario",
    pattern: /^tempest\.scenario\.test_(server_basic_ops|minimum_basic|network_basic_ops)\./,
    judged: "api",
    logsIn: true,
  },
];

export const allSets = [...testSets, ...furtherSets];

/**
 * The sets of these names; what is no name is a regular expression. All sets of the cloud's services if nothing is asked for.
 *
 * @param types of the services in its catalogue
 */
export function chooseSets(asked: string[], tests: string[], types: string[] = []): TestSet[] {
  const absent = furtherSets.filter(({ name }) => !types.includes(name));
  if (asked.length === 0) return allSets.filter((set) => !absent.includes(set));
  const missing = absent.find(({ name }) => asked.includes(name));
  if (missing)
    throw new UserError(`the cloud has no service of type ${missing.name}`, {
      remedy: "add it to genestack:services, and run make up",
    });
  return asked.map((name) => allSets.find((set) => set.name === name) ?? matching(name, tests));
}

function matching(text: string, tests: string[]): TestSet {
  const names = allSets.map(({ name }) => name);
  const remedy = `${names.join(", ")}, or a regular expression of test names`;
  let pattern;
  try {
    pattern = new RegExp(text);
  } catch (error) {
    throw new UserError(`TESTS="${text}"`, { why: (error as Error).message, remedy });
  }
  if (!tests.some((test) => pattern.test(test)))
    throw new UserError(`TESTS="${text}" names no set and matches no test${didYouMean(text, names)}`, {
      remedy,
    });
  return { name: text, pattern, judged: "asked", logsIn: true };
}
