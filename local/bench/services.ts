import { buildImages } from "../../images";
import { project } from "../../lib/paths";
import { duration } from "../../lib/progress";
import { attempt } from "../../lib/run";
import { imagesOf } from "../../settings/images";
import { defaultServices, serviceNames } from "../../settings/schema";
import { startCluster } from "../node";
import { servicesOverlay } from "../services-overlay";
import { stackSettings } from "../stack";
import { prepareTools, up } from "../up";
import { sizes } from "./aio";
import { type Figures, millisecondsOf, succeed, timer } from "./figures";

/** What a cloud with further services takes, on a cluster that starts from nothing; `all` stands for all of them. */
export async function measureServices(figures: Figures, further: string[]): Promise<void> {
  const services = further.includes("all") ? serviceNames : [...new Set([...defaultServices, ...further])];
  const tools = await prepareTools();
  const overlay = servicesOverlay(services);
  const env = { ...tools, GENESTACK_OVERLAY: overlay };
  const images = await buildImages(imagesOf(await stackSettings({ name: "aio", env })));
  // The first one compiles the program for the others.
  await previewTime(env);
  const [usual, more] = [await previewTime(tools), await previewTime(env)];
  figures.push(
    ["pulumi preview --stack base, no cluster", duration(0, usual)],
    [
      `  with ${services.length} services`,
      `${duration(0, more)}, ${(more / usual).toFixed(2)} times as long`,
    ],
  );
  const time = timer(figures);
  await time("start of an empty cluster", () => startCluster(images));
  await time(`first make up, with ${services.length} services`, () =>
    up({ stack: "aio", cluster: "local", overlay }),
  );
  figures.push(...(await sizes(env)));
}

const previewTime = (env: Record<string, string>): Promise<number> =>
  millisecondsOf(() =>
    succeed(attempt("pulumi", ["preview", "--stack", "base", "--non-interactive"], { cwd: project, env })),
  );
