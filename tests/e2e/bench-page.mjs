// What the page costs: script time a frame while it plays, and how soon a key is answered late in a long run.
// Software rendering, headless. An optional argument names another checkout with dist/, which plays the same runs in turn.

import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { ask, button, launch, open, serve } from "./browser.mjs";
import { Simulation } from "../../pkg/node.js";
import { sized } from "../benchmarks/size.mjs";

const server = await serve();
const browser = await launch();
const busy = await readFile(new URL("./busy.link", import.meta.url), "utf8");
const real = { real: true, reducedMotion: "no-preference" };

/** The 95th of a hundred, the middle one and the largest. */
const spread = (numbers) => {
  const sorted = [...numbers].sort((a, b) => a - b);
  const at = (part) => (sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * part))] ?? 0).toFixed(2);
  return `95th percentile ${at(0.95)} ms, median ${at(0.5)} ms, most ${at(1)} ms`;
};

/** Script time between two frames, for each frame of a trace, in milliseconds. */
function frames(trace) {
  const events = trace.traceEvents.filter((event) => event.ph === "X" && event.dur !== undefined);
  const busiest = new Map();
  for (const event of events) if (event.name === "FireAnimationFrame") busiest.set(event.tid, (busiest.get(event.tid) ?? 0) + 1);
  const [main] = [...busiest].sort((a, b) => b[1] - a[1])[0] ?? [undefined];
  const mine = events.filter((event) => event.tid === main).sort((a, b) => a.ts - b.ts);
  const starts = mine.filter((event) => event.name === "FireAnimationFrame").map((event) => event.ts);
  const script = [];
  let until = 0;
  let frame = 0;
  for (const event of mine) {
    if (!["FunctionCall", "FireAnimationFrame", "TimerFire", "RunMicrotasks"].includes(event.name)) continue;
    // What is inside another is counted with it.
    if (event.ts < until) continue;
    until = event.ts + event.dur;
    while (frame + 1 < starts.length && starts[frame + 1] <= event.ts) frame += 1;
    script[frame] = (script[frame] ?? 0) + event.dur / 1000;
  }
  const times = Array.from({ length: starts.length }, (_, i) => script[i] ?? 0);
  return { times, rate: (starts.length - 1) / ((starts.at(-1) - starts[0]) / 1e6) };
}

/** Plays a run for ten seconds, after a warm-up. */
async function play(address) {
  const it = await open(browser, address, real);
  const devtools = await it.context.newCDPSession(it.page);
  await devtools.send("Emulation.setCPUThrottlingRate", { rate: Number(process.env.RAFTWERK_SLOWDOWN ?? 1) });
  await ask(it.page, "play");
  await it.page.waitForTimeout(sized(8_000, 0));
  await browser.startTracing(it.page, { categories: ["devtools.timeline"] });
  await it.page.waitForTimeout(sized(10_000, 300));
  const { times, rate } = frames(JSON.parse((await browser.stopTracing()).toString()));
  await it.done();
  return `${rate.toFixed(1)} frames per second; script time per frame: ${spread(times)}`;
}

const other = process.argv[2] && await serve(join(process.argv[2], "dist"));
for (const view of sized(["simple", "protocol"], ["protocol"])) {
  for (const [cluster, fragment] of [["5 nodes", ""], ["25 nodes, 20 writes/s", `#${busy}`]]) {
    console.log(`${view}, ${cluster}: ${await play(`${server.address}?view=${view}${fragment}`)}`);
    if (other) console.log(`  the other checkout: ${await play(`${other.address}?view=${view}${fragment}`)}`);
  }
}
await other?.close();

{
  const phone = { viewport: { width: 390, height: 844 }, deviceScaleFactor: 2, isMobile: true, hasTouch: true, lessons: true };
  const it = await open(browser, `${server.address}?lesson=who-leads`, { ...real, ...phone });
  const devtools = await it.context.newCDPSession(it.page);
  await devtools.send("Emulation.setCPUThrottlingRate", { rate: 4 });
  for (const name of ["Skip to the question", "Just show me"]) await button(it.page, name).click({ delay: 350 });
  const rate = await it.page.evaluate((durationMs) => new Promise((done) => {
    const start = performance.now();
    let frames = 0;
    const next = () => {
      const ms = performance.now() - start;
      if (ms > durationMs) done(frames * 1_000 / ms);
      else { frames += 1; requestAnimationFrame(next); }
    };
    next();
  }), sized(5_000, 100));
  console.log(`the first lesson on a phone four times slower: ${rate.toFixed(1)} frames a second (aim 30)`);
  await it.done();
}

{
  const run = new Simulation({ format: 1, protocol: { classic: {} } });
  const events = sized(1_000_000, 1_000);
  while (run.position() < events) run.run({ maxEvents: events - Number(run.position()) });
  const it = await open(browser, `${server.address}${run.link("")}`, real);
  const { page } = it;
  // A slow machine is asked whether to continue the replay.
  await page.locator(".stage .node, .opening .primary").first().waitFor();
  if (await page.locator(".opening .primary").isVisible()) await button(page, "Continue").click();
  await page.locator(".stage .node").first().waitFor();
  const answer = (key) => page.evaluate((key) => new Promise((done) => {
    const start = performance.now();
    document.dispatchEvent(new KeyboardEvent("keydown", { key, shiftKey: true, bubbles: true }));
    // The frame after the one that draws it.
    requestAnimationFrame(() => setTimeout(() => done(performance.now() - start), 0));
  }), key);
  const times = [];
  for (let turn = 0; turn < sized(60, 1); turn += 1) times.push(await answer("ArrowLeft"));
  console.log(`a step back at event 1,000,000, from the key to the drawing: ${spread(times)} (aim 25 ms)`);
  await it.done();
}
await browser.close();
await server.close();
