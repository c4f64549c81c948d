/* Shows the alerts that fire, and one dashboard of dashboards.json: https://prometheus.io/docs/prometheus/latest/querying/api/ */

const ranges = { hour: 3600, day: 86_400, week: 604_800 };
const points = 240;

/** @type {(parent: Element, tag: string, text?: string) => HTMLElement} */
const add = (parent, tag, text = "") =>
  parent.appendChild(Object.assign(document.createElement(tag), { textContent: text }));

/** @type {(path: string, parameters?: object) => Promise<any>} */
async function ask(path, parameters) {
  const { data, error } = await (await fetch(`../api/v1/${path}?${new URLSearchParams(parameters)}`)).json();
  if (error) throw new Error(error);
  return data;
}

/**
 * Links to all choices of a parameter of the URL, and gives the one that is chosen.
 * @type {<Choice>(parameter: string, choices: Record<string, Choice>) => Choice}
 */
function choose(parameter, choices) {
  const search = new URLSearchParams(location.search);
  const names = Object.keys(choices);
  const chosen = names.find((name) => name === search.get(parameter)) ?? names[0];
  for (const name of names) {
    search.set(parameter, name);
    const link = add(document.getElementById(parameter), "a", name);
    link.href = `?${search}`;
    if (name === chosen) link.ariaCurrent = "page";
  }
  return choices[chosen];
}

/** @type {(section: HTMLElement) => Promise<void>} */
async function showAlerts(section) {
  const firing = (await ask("alerts")).alerts.filter(
    ({ state, labels }) => state === "firing" && labels.severity !== "none",
  );
  add(section, "h2", `Alerts: ${firing.length || "none"}`);
  for (const { labels, annotations } of firing)
    add(add(section, "p", `${annotations.summary ?? labels.alertname}. `), "code", annotations.remedy);
}

/** @type {(section: HTMLElement, expression: string, seconds: number) => Promise<unknown>} */
async function showGraph(section, expression, seconds) {
  const step = seconds / points;
  const end = Math.floor(Date.now() / 1000);
  const start = end - seconds;
  const query = expression.replaceAll("$window", `${Math.max(step, 60)}s`);
  const { result } = await ask("query_range", { query, start, end, step });
  if (result.length === 0) return add(section, "p", "No data");
  const times = Array.from({ length: points + 1 }, (_, index) => start + index * step);
  const lines = result.map(({ values }) => {
    const byTime = new Map(values);
    return times
      .map((time) => Number(byTime.get(time)))
      .map((value) => (Number.isFinite(value) ? value : null));
  });
  const series = result.map(({ metric }, index) => ({
    label: Object.values(metric).join(" "),
    stroke: `hsl(${210 + (360 * index) / result.length} 70% 40%)`,
  }));
  const scales = { y: { range: (_plot, min, max) => [Math.min(min, 0), max * 1.1 || 1] } };
  const options = { width: section.clientWidth, height: 200, scales, series: [{}, ...series] };
  return new uPlot(options, [times, ...lines], section);
}

const graphs = choose("dashboard", await (await fetch("dashboards.json")).json());
const seconds = choose("range", ranges);
for (const [title, expression] of Object.entries(graphs)) {
  const section = add(document.querySelector("main"), "section");
  add(section, "h2", title).title = expression;
  showGraph(section, expression, seconds).catch((error) => add(section, "p", error.message));
}
await showAlerts(document.getElementById("alerts"));
