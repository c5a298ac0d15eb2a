// Imports large logs in the page: the time to open, the longest task on the main thread, and the time to draw a step.
import { appendFileSync, mkdtempSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { button, go, launch, open, serve } from "../e2e/browser.mjs";
import { sized } from "./size.mjs";

const etcd = (number, msg) => `${JSON.stringify({ level: "info", ts: new Date(1741e9 + number * 1000), msg })}\n`;
const campaign = (number) => etcd(number, `a1c0ffee00000001 became candidate at term ${number + 1}`);
const sparse = (number) => etcd(number, number % 1000
  ? "apply request took too long ".repeat(6)
  : `a1c0ffee0000000${number % 3} became leader at term ${number / 1000 + 1}`);
const inputs = sized(
  [["etcd", sparse, 1_000_000], ["campaigns", campaign, 10_000], ["campaigns", campaign, 100_000]],
  [["etcd", sparse, 10_000]],
);

/** The median time from a key press to the end of the next frame. */
async function medianStep() {
  const times = [];
  for (let step = 0; step < 21; step += 1) {
    const start = performance.now();
    document.body.dispatchEvent(new KeyboardEvent("keydown", { key: "ArrowLeft", bubbles: true }));
    await new Promise((done) => { requestAnimationFrame(() => setTimeout(done)); });
    times.push(performance.now() - start);
  }
  return times.sort((one, other) => one - other)[10];
}

const [browser, server] = await Promise.all([launch(), serve()]);
const folder = mkdtempSync(join(tmpdir(), "raftwerk-bench-"));
try {
  for (const [name, line, lines] of inputs) {
    const path = join(folder, `${name}-${lines}.log`);
    for (let first = 0; first < lines; first += 10_000) {
      appendFileSync(path, Array.from({ length: 10_000 }, (_, offset) => line(first + offset)).join(""));
    }
    const { page, done } = await open(browser, server.address, { real: true, reducedMotion: "no-preference" });
    await go(page, "Check logs");
    const [chooser] = await Promise.all([page.waitForEvent("filechooser"), button(page, "Choose files").click()]);
    const tasks = await page.evaluateHandle(() => {
      const durations = [];
      const record = (list) => durations.push(...list.getEntries().map((task) => task.duration));
      new PerformanceObserver(record).observe({ type: "longtask" });
      return durations;
    });
    const start = performance.now();
    await chooser.setFiles(path);
    await page.locator(".elections").waitFor({ timeout: 300_000 });
    const seconds = (performance.now() - start) / 1000;
    const longest = Math.max(50, ...await tasks.jsonValue());
    await page.locator(".elections button").last().click();
    const before = await page.locator(".clock").textContent();
    const step = await page.evaluate(medianStep);
    if (before === await page.locator(".clock").textContent()) throw new Error("the replay did not move");
    console.log(`${name}: ${lines} lines, ${Math.round(statSync(path).size / 1e6)} MB: opens in ${seconds.toFixed(1)} s,`,
      `longest task at most ${longest} ms, step ${step.toFixed(0)} ms`);
    await done();
  }
} finally {
  rmSync(folder, { recursive: true });
  await Promise.all([browser.close(), server.close()]);
}
