// How long a chain of causes, the outcomes of an election and a history take in the page, from the click to the result.

import { ask, button, launch, menu, open, serve } from "../e2e/browser.mjs";
import { openScenario } from "../e2e/visitor.mjs";
import { sized } from "./size.mjs";
import { timePress } from "./visit.mjs";

const server = await serve();
const browser = await launch();

/**
 * The median of five visits.
 * @param {(page: import("playwright-core").Page) => Promise<import("playwright-core").Locator>} prepare Returns the button.
 * @param {string} result The selector of the result.
 */
async function medianMs(prepare, result) {
  const times = [];
  while (times.length < sized(5, 1)) {
    const { page, done } = await open(browser, server.address, { real: true });
    times.push(await timePress(await prepare(page), result));
    await done();
  }
  return times.sort((a, b) => a - b)[times.length >> 1].toFixed(0);
}

/** A leader is isolated and replaced early in a run of 10,000 events. */
async function longRun(/** @type {import("playwright-core").Page} */ page) {
  const faults = [{ crash: { replica: 1 } }, { restart: { replica: 1 } }, { partition: { groups: [[1, 2]] } }, "heal", { partition: { groups: [[3, 4]] } }];
  const plans = faults.map((command, index) => ({ at_us: String((index + 1) * 20_000_000), command }));
  await openScenario(page, { title: "Example", replicas: 5, plans, view: { position: "10000" } });
  await page.waitForFunction(() => !document.querySelector("progress"));
  return button(page, "Why?");
}

/** Slow links stall nine nodes that also lose messages and have other faults, so the verdict needs many replays. */
async function manySuspects(/** @type {import("playwright-core").Page} */ page) {
  const conditions = { latency_min_us: 4_000_000, latency_max_us: 4_000_000, loss_ppm: 200_000, duplicate_ppm: 0, reorder_ppm: 0 };
  const faults = [{ crash: { replica: 1 } }, { crash: { replica: 2 } }, { set_clock: { replica: 3, rate_ppm: 1_100_000 } }, { set_link: { conditions } }];
  const plans = faults.map((command, index) => ({ at_us: String((index + 1) * 20_000_000), command }));
  await openScenario(page, { title: "Example", replicas: 9, plans, view: { position: "10000" } });
  await page.waitForFunction(() => !document.querySelector("progress"));
  return button(page, "Why?");
}

/** @param {import("playwright-core").Page} page */
async function election(page) {
  await ask(page, "step");
  await button(page, "Protocol").click();
  return button(page, "Analysis");
}

/** The logs of Figure 7 of the paper. */
async function table(/** @type {import("playwright-core").Page} */ page) {
  const logs = ["1114455666", "111445566", "1114", "11144556666", "111445566677", "1114444", "11122233333"];
  await menu(page, "Custom initial state");
  await page.getByLabel("Paste logs").fill(logs.map((log, index) => `S${index + 1}: ${[...log].join(" ")}`).join("\n"));
  return button(page, "How could these logs arise?");
}

for (const [name, prepare] of Object.entries({ "five faults": longRun, "nine nodes and five suspects": manySuspects })) {
  const [chain, verdict] = [await medianMs(prepare, ".chain"), await medianMs(prepare, '[aria-busy="false"] > .chain')];
  console.log(`A chain in a run of 10,000 events with ${name}: ${chain} ms (target 200 ms); its verdict: ${verdict} ms (target 1,000 ms)`);
}
console.log(`The outcomes for five nodes: ${await medianMs(election, ".outcomes li")} ms (target 200 ms); with shares: ${await medianMs(election, ".share progress")} ms`);
console.log(`A history of Figure 7: ${await medianMs(table, "main:not(:has(.state-editor)) .node")} ms (target 2,000 ms)`);
await browser.close();
await server.close();
