// The time from a tap to the next paint, for each button of the sandbox and each panel, on a phone whose processor is slowed
// down four times. Every visit makes the same presses in a new browser context, so compiling their code is included.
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
/** How long the visitor looks at the page before the first press. */
const FIRST_LOOK_MS = sized(3_000, 320);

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

/** The longest time of each name. */
async function timePresses(browser, address) {
  const { page, context, done } = await open(browser, address, { ...DEVICES.phone, real: true, reducedMotion: "no-preference", script: watchPresses });
  await (await context.newCDPSession(page)).send("Emulation.setCPUThrottlingRate", { rate: SLOWDOWN });
  await page.waitForTimeout(FIRST_LOOK_MS);
  const times = {};
  for (const [name, locate = () => button(page, name)] of PRESSES) {
    await locate(page).tap({ timeout: 20_000 });
    await page.waitForTimeout(REST_MS);
    if (name === "Deliver all") await button(page.locator("footer"), "Pause").waitFor({ state: "hidden" });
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

const roots = [site, ...process.argv[2] ? [join(process.argv[2], "dist")] : []];
const builds = await Promise.all(roots.map(async (root) => ({ server: await serve(root), visits: [] })));
const browser = await launch();
for (let round = 0; round < VISITS; round += 1) {
  const inTurn = round % 2 === 0 ? builds : builds.toReversed();
  for (const { server, visits } of inTurn) visits.push(await timePresses(browser, `${server.address}?view=simple`));
}
const [{ visits }, otherBuild] = builds;
console.log(`From a tap to the next paint, median of ${VISITS} visits (aim: ${AIM_MS} ms), and the ratio to the first Step:`);
for (const name of Object.keys(visits[0]).sort((a, b) => median(visits, b) - median(visits, a))) {
  const durationMs = median(visits, name);
  const otherMs = otherBuild && median(otherBuild.visits, name);
  const against = otherBuild ? `; ${(durationMs / otherMs).toFixed(2)} of the other checkout's ${otherMs} ms` : "";
  console.log(`  ${name}: ${durationMs} ms, ${(durationMs / median(visits, "Step")).toFixed(2)}${against}`);
}
await browser.close();
for (const { server } of builds) await server.close();
