// The engine in headless Chromium, as the package has it: checked events a second, and going anywhere in a run of a million events.

import { fileURLToPath } from "node:url";
import { launch, serve } from "./browser.mjs";
import { sized } from "../benchmarks/size.mjs";

const server = await serve(fileURLToPath(new URL("../../pkg/", import.meta.url)));
const browser = await launch();
const page = await browser.newPage();
await page.goto(`${server.address}package.json`);

const spread = (times) => {
  const ms = [...times].sort((a, b) => a - b);
  return `95th percentile ${ms[Math.floor(ms.length * 0.95)].toFixed(2)} ms, median ${ms[ms.length >> 1].toFixed(2)} ms`;
};

for (const protocol of ["classic", "kraft"]) {
  for (const [name, every] of [["idle", 0], ["with a client that writes 20 times a second", 50_000]]) {
    const { quarters, seeks, backs } = await page.evaluate(async ([address, protocol, every, events]) => {
      const { Simulation } = await import(`${address}browser.js`);
      const run = new Simulation({ format: 1, protocol: { [protocol]: {} } });
      if (every > 0) {
        run.apply({ add_client: { timeout_ms: 1_000, backoff_ms: 100, attempts: 5 } });
        run.apply({ set_rate: { client: 101, every_us: every } });
      }
      const time = (work) => { const start = performance.now(); work(); return performance.now() - start; };
      const quarters = [1, 2, 3, 4].map((quarter) => time(() => {
        while (run.position() < quarter * events / 4) run.run({ maxEvents: quarter * events / 4 - Number(run.position()) });
      }));
      const seeks = Array.from({ length: 100 }, (_, i) => time(() => run.seek((i * 611_953) % events)));
      const backs = Array.from({ length: 100 }, () => time(() => run.stepBack()));
      return { quarters, seeks, backs };
    }, [server.address, protocol, every, sized(1_000_000, 1_000)]);
    const all = quarters.reduce((sum, ms) => sum + ms, 0);
    console.log(`${protocol}, 5 nodes ${name}: ${(1_000 / all).toFixed(2)} million checked events a second (quarters ${quarters.map((ms) => (250 / ms).toFixed(2)).join(", ")}; aim 1.5)`);
    console.log(`  seek to a random moment: ${spread(seeks)} (aim 5); step back: ${spread(backs)} (aim 2)`);
  }
}
await browser.close();
await server.close();
