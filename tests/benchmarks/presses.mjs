// What a tap costs, for each button of the sandbox and each panel: the time to the next paint on a phone whose processor is
// slowed down four times, and the CPU time of the main thread at full speed and without motion.
// Every visit makes the same presses in a new browser context, so compiling their code is included.
// An optional argument names another checkout with dist/, whose visits take turns with these.

import { join } from "node:path";
import { action, button, launch, node, open, serve, site } from "../e2e/browser.mjs";
import { DEVICES } from "../e2e/pointer.mjs";
import { sized } from "./size.mjs";
import { median } from "./visit.mjs";

const VISITS = sized(5, 1);
const SLOWDOWN = sized(4, 1);
const AIM_MS = 100;
/** Long enough for the browser to report a press, and for the next one not to count as a double tap. */
const REST_MS = sized(700, 320);
/** The part of that rest whose CPU time counts. Playback that a press starts would otherwise outweigh the presses. */
const COUNTED_MS = 320;
/** How long the visitor looks at the page before the first press. */
const FIRST_LOOK_MS = sized(3_000, 320);

/** Chromium's metrics of the main thread. It gives durations in seconds. */
const COSTS = [
  { metric: "TaskDuration", label: "CPU time in ms", scale: 1_000 },
  { metric: "ScriptDuration", label: "of that, scripts", scale: 1_000 },
  { metric: "RecalcStyleDuration", label: "of that, style", scale: 1_000 },
  { metric: "LayoutDuration", label: "of that, layout", scale: 1_000 },
  { metric: "RecalcStyleCount", label: "style passes", scale: 1 },
  { metric: "LayoutCount", label: "layout passes", scale: 1 },
];

const inMenu = (name) => (page) => page.getByRole("menu").getByText(name, { exact: true });
const onNode = (id) => (page) => node(page, id);
const inPanel = (name) => [["More"], [name, inMenu(name)], [`${name}: Close`, (page) => page.locator(".drawer .close")]];

/** Each press has a name, and a locator unless that is the button of this name. A name that recurs is measured each time. */
const PRESSES = sized([
  ["Force timeout"], ["a node", onNode(1)], ["Step"], ["Deliver all"], ["Step back"], ["Step"],
  ["Write"], ["Drop all"], ["Undo", (page) => page.locator(".undo")], ["Deliver all"],
  ["More"], ["Read", inMenu("Read")], ["Deliver all"],
  ["Why?"], ["Why?: Close", (page) => button(page, "Close")],
  ["More"], ["Add node", inMenu("Add node")], ["Deliver all"],
  ["Partition"], ["a node", onNode(4)], ["Split"], ["Heal"],
  ["Crash"], ["a node", onNode(5)], ["More"], ["Restart", inMenu("Restart")],
  ["Play"], ["Pause"],
  ["a node's card", onNode(2)], ["the card's More", (page) => action(page, "More")], ["the card: Close", (page) => page.locator(".inspector-bar > button").last()],
  ["All steps"], ["All steps: Close", (page) => page.locator(".past-steps > .text-button")],
  ["Share"], ["Share: Close", (page) => page.locator(".drawer .close")],
  ...["Network and clients", "Disks", "Membership", "New cluster"].flatMap(inPanel),
  ["Branches", (page) => page.locator("footer .branches")], ["Branches: Close", (page) => page.locator(".drawer .close")],
  ["More"], ["Compare with KRaft", inMenu("Compare with KRaft")], ["the comparison: Close", (page) => button(page, "Close")],
  ["More"], ["PreVote", inMenu("PreVote")], ["Back to the original run"],
  ["More"], ["Protocol", inMenu("Protocol")], ["More"], ["Simple", inMenu("Simple")],
  ["More"], ["KRaft", inMenu("KRaft")],
], [["Step"], ["Why?"]]);

/** Runs in the page. The browser reports no event below 16 ms, and rounds to 8 ms. */
function watchPresses() {
  window.longestMs = 16;
  new PerformanceObserver((list) => {
    for (const { interactionId, duration } of list.getEntries()) if (interactionId) window.longestMs = Math.max(window.longestMs, duration);
  }).observe({ type: "event", durationThreshold: 16 });
}

/** The middle of a press's target, once it is in view. */
const aim = (page, name, locate = () => button(page, name)) => locate(page).evaluate(async (target) => {
  const middle = () => {
    const { x, y, width, height } = target.getBoundingClientRect();
    return [x + width / 2, y + height / 2];
  };
  if (!target.contains(document.elementFromPoint(...middle()))) {
    target.scrollIntoView({ block: "center" });
    await new Promise((resolve) => { setTimeout(resolve, 200); });
  }
  return middle();
}, null, { timeout: 20_000 });

/** *Deliver all* plays its messages, and the next press must not interrupt them. */
async function awaitDelivery(page, name) {
  if (name === "Deliver all") await button(page.locator("footer"), "Pause").waitFor({ state: "hidden" });
}

/** The longest time to the next paint, for each name. */
async function timePaints(browser, address) {
  const { page, context, done } = await open(browser, address, { ...DEVICES.phone, real: true, reducedMotion: "no-preference", script: watchPresses });
  await (await context.newCDPSession(page)).send("Emulation.setCPUThrottlingRate", { rate: SLOWDOWN });
  await page.waitForTimeout(FIRST_LOOK_MS);
  const times = {};
  for (const [name, locate] of PRESSES) {
    await page.touchscreen.tap(...await aim(page, name, locate));
    await page.waitForTimeout(REST_MS);
    await awaitDelivery(page, name);
    const durationMs = await page.evaluate(() => {
      const { longestMs } = window;
      window.longestMs = 16;
      return longestMs;
    });
    times[name] = Math.max(times[name] ?? 0, durationMs);
  }
  await done();
  return times;
}

/** The sum of each of the `COSTS` over all presses. */
async function measureCosts(browser, address) {
  const { page, context, done } = await open(browser, address, { ...DEVICES.phone, real: true });
  const session = await context.newCDPSession(page);
  await session.send("Performance.enable", { timeDomain: "threadTicks" });
  const readMetrics = async () => Object.fromEntries((await session.send("Performance.getMetrics")).metrics.map(({ name, value }) => [name, value]));
  await page.waitForTimeout(FIRST_LOOK_MS);
  const sums = {};
  for (const [name, locate] of PRESSES) {
    // Finding the target takes CPU time in the page too.
    const target = await aim(page, name, locate);
    const before = await readMetrics();
    await page.touchscreen.tap(...target);
    await page.waitForTimeout(COUNTED_MS);
    const after = await readMetrics();
    await page.waitForTimeout(REST_MS - COUNTED_MS);
    await awaitDelivery(page, name);
    for (const { metric, scale } of COSTS) sums[metric] = (sums[metric] ?? 0) + scale * (after[metric] - before[metric]);
  }
  await done();
  return sums;
}

const roots = [site, ...process.argv[2] ? [join(process.argv[2], "dist")] : []];
const builds = await Promise.all(roots.map(async (root) => ({ server: await serve(root), paints: [], costs: [] })));
const browser = await launch();
for (let round = 0; round < VISITS; round += 1) {
  for (const { server, paints, costs } of round % 2 === 0 ? builds : builds.toReversed()) {
    paints.push(await timePaints(browser, `${server.address}?view=simple`));
    costs.push(await measureCosts(browser, `${server.address}?view=simple`));
  }
}

const [{ paints, costs }, otherBuild] = builds;
const against = (value, otherVisits, key) => otherVisits ? `; ${(value / median(otherVisits, key)).toFixed(2)} of the other checkout's ${median(otherVisits, key)}` : "";
console.log(`From a tap to the next paint, median of ${VISITS} visits (aim: ${AIM_MS} ms), and the ratio to the first Step:`);
for (const name of Object.keys(paints[0]).sort((a, b) => median(paints, b) - median(paints, a))) {
  const durationMs = median(paints, name);
  console.log(`  ${name}: ${durationMs} ms, ${(durationMs / median(paints, "Step")).toFixed(2)}${against(durationMs, otherBuild?.paints, name)}`);
}
console.log(`All ${PRESSES.length} presses together, at full speed and without motion:`);
for (const { metric, label } of COSTS) console.log(`  ${label}: ${median(costs, metric)}${against(median(costs, metric), otherBuild?.costs, metric)}`);
await browser.close();
for (const { server } of builds) await server.close();
