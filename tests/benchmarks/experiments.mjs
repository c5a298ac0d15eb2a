// How long an experiment takes in the page, from selecting its button until the results are shown.

import { button, launch, open, serve, whatIf } from "../e2e/browser.mjs";
import { sized } from "./size.mjs";

const server = await serve();
const browser = await launch();
const { page, done } = await open(browser, server.address, { real: true });
await whatIf(page, "Experiment");
await button(page, "More options").click();
await page.getByRole("textbox", { name: "Election timeout (ms)" }).fill("150-300");
await page.getByRole("textbox", { name: "Latency (ms)" }).fill("1-3");

/** @param {number} trials */
async function medianMs(trials) {
  await page.getByLabel(/^Trials/).fill(String(trials));
  const times = [];
  while (times.length < sized(5, 1)) {
    times.push(await button(page, "Run the experiment").evaluate(async (run) => {
      const start = performance.now();
      run.click();
      do {
        await new Promise(requestAnimationFrame);
        if (performance.now() - start > 60_000) throw new Error("The results did not appear within a minute");
      } while (!document.querySelector(".results") || document.querySelector("progress"));
      return performance.now() - start;
    }));
  }
  return times.sort((a, b) => a - b)[times.length >> 1];
}

const [few, many] = [await medianMs(sized(1_000, 2)), await medianMs(sized(10_000, 20))];
console.log(`1,000 leader crashes on five nodes: ${few.toFixed(0)} ms (target 1,000 ms); 10,000: ${many.toFixed(0)} ms, ${(many / few).toFixed(1)} times as long`);
await done();
await browser.close();
await server.close();
