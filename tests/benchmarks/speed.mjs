// Checked events per second of the page and of the npm package, in Chromium.
//
// An optional argument names another checkout with dist/ and pkg/. Both builds then take turns, and the ratio is the median
// over the rounds. Time is the main thread's CPU time, which depends less on other processes than wall time does.

import assert from "node:assert/strict";
import { join } from "node:path";
import { ask, importFile, launch, open, serve, site } from "../e2e/browser.mjs";
import { sized } from "./size.mjs";

/** The most events that the page replays in one call. */
const EVENTS = sized(200_000, 500);
/** Two visits to the same build can differ by 7% for as long as they last, so each build is loaded several times. */
const VISITS = sized(24, 1);
const WARM_UP = sized(2, 0);
/** An even number, so that each build runs first equally often. */
const ROUNDS = sized(4, 1);
const checkouts = [join(import.meta.dirname, "../.."), ...process.argv.slice(2, 3)];
// The other checkout writes the scenarios, because a newer version reads those of an older one but not the reverse.
const { Simulation } = await importFile(checkouts.at(-1), "pkg/node.js");
const browser = await launch();

/** Each subject loads a build and returns a function that runs a scenario and reports the position reached. */
const subjects = {
  async page(checkout) {
    const server = await serve(checkout === checkouts[0] ? site : join(checkout, "dist"));
    const { page } = await open(browser, server.address, { real: true });
    const run = async (scenario) => (await ask(page, { scenario: { ...scenario, view: { position: String(EVENTS) } } })).position;
    return { server, page, run };
  },
  async package(checkout) {
    const server = await serve(join(checkout, "pkg"));
    const page = await browser.newPage();
    await page.goto(`${server.address}package.json`);
    const run = (scenario) => page.evaluate(async ([module, scenario, events]) => {
      const simulation = new (await import(module)).Simulation(scenario);
      simulation.run({ maxEvents: events - Number(simulation.position()) });
      const position = String(simulation.position());
      simulation.free();
      return position;
    }, [`${server.address}browser.js`, scenario, EVENTS]);
    return { server, page, run };
  },
};

function workload(protocol, writesPerSecond) {
  const simulation = new Simulation({ format: 1, protocol: { [protocol]: {} } });
  if (writesPerSecond > 0) {
    simulation.apply({ add_client: { timeout_ms: 1_000, backoff_ms: 100, attempts: 5 } });
    simulation.apply({ set_rate: { client: 101, every_us: 1e6 / writesPerSecond } });
  }
  return simulation.scenario();
}

/** Millions of events per CPU second. */
async function measure({ page, run }, scenario) {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("Performance.enable");
  const seconds = async () => (await devtools.send("Performance.getMetrics")).metrics.find(({ name }) => name === "ThreadTime").value;
  const start = await seconds();
  assert.equal(await run(scenario), String(EVENTS));
  const elapsed = await seconds() - start;
  await devtools.detach();
  return EVENTS / elapsed / 1e6;
}

const quantile = (values, share) => values.toSorted((a, b) => a - b)[Math.floor(values.length * share)].toFixed(2);

/** Adds the rounds of one visit to `rates`, which has a list for each build. */
async function takeTurns(builds, { scenario, rates }) {
  const order = [...builds.keys()];
  for (let round = -WARM_UP; round < ROUNDS; round += 1) {
    for (const index of order.reverse()) {
      const rate = await measure(builds[index], scenario);
      if (round >= 0) rates[index].push(rate);
    }
  }
}

function summarise([own, other]) {
  if (!other) return quantile(own, 0.5);
  const ratios = own.map((rate, round) => rate / other[round]);
  return `${quantile(own, 0.5)} against ${quantile(other, 0.5)}; ratio ${quantile(ratios, 0.5)} (quartiles ${quantile(ratios, 0.25)}, ${quantile(ratios, 0.75)})`;
}

console.log(`Million checked events per CPU second, 5 nodes, median of ${VISITS * ROUNDS} runs of ${EVENTS} events:`);
const measurements = Object.entries(subjects).map(([name, load]) => ({
  load,
  cases: ["classic", "kraft"].flatMap((protocol) => [0, 20].map((writes) => ({
    title: `${name}, ${protocol}, ${writes} writes/s`,
    scenario: workload(protocol, writes),
    rates: checkouts.map(() => []),
  }))),
}));
const loadOrder = [...checkouts.keys()];
for (let visit = 0; visit < VISITS; visit += 1) {
  loadOrder.reverse();
  // The page and the package take turns, because a machine's speed can halve within minutes.
  for (const { load, cases } of measurements) {
    const builds = [];
    for (const index of loadOrder) builds[index] = await load(checkouts[index]);
    for (const measuredCase of cases) await takeTurns(builds, measuredCase);
    for (const { page, server } of builds) {
      await page.context().close();
      await server.close();
    }
  }
}
for (const { title, rates } of measurements.flatMap(({ cases }) => cases)) console.log(`  ${title}: ${summarise(rates)}`);
await browser.close();
