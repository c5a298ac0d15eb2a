// How long a hunt takes in the page's worker: for each rule that is switched off, until a broken promise is found and until its run is small.
// Two hunts at once, as there are two cores. RAFTWERK_SEEDS says how many seeds; 20 without it.

import { readdir, readFile } from "node:fs/promises";
import { launch, open, serve, site } from "./browser.mjs";
import { Simulation } from "../../pkg/node.js";
import { sized } from "../benchmarks/size.mjs";

const seeds = sized(Number(process.env.RAFTWERK_SEEDS ?? 20), 1);
const schema = JSON.parse(await readFile(new URL("../../docs/scenario.schema.json", import.meta.url), "utf8"));
// Without these nothing wrong happens, only less.
const forProgress = ["pre_vote_lease", "catch_up", "transfer_when_caught_up", "pre_vote", "check_quorum", "fetched_refuses_pre_vote"];
const rules = {
  classic: schema.$defs.ClassicSwitch.oneOf.map((rule) => rule.const),
  kraft: Object.keys(schema.$defs.KRaftRules.properties),
};

const workerScript = (await readdir(site)).find((name) => /^hunter-\w+\.js$/.test(name));
const server = await serve();
const browser = await launch();
const { page } = await open(browser, server.address, { real: true });

/** Seconds until something was found, until it was small, and how many acts were left; what took too long is infinite. */
const hunt = (task) => page.evaluate(([text, script]) => new Promise((done, fail) => {
  const { js, wasm } = document.querySelector("script[data-wasm]").dataset;
  const here = (path) => new URL(path, document.baseURI).href;
  const worker = new Worker(here(script), { type: "module" });
  const start = performance.now();
  const result = { found: Infinity, small: Infinity, acts: Infinity };
  const end = () => { worker.terminate(); done(result); };
  let late = setTimeout(end, 10_000);
  worker.addEventListener("message", ({ data }) => {
    // The worker sends null when its task has ended, even if it found nothing.
    if (data === null) {
      end();
      return;
    }
    if (!data) {
      fail(new Error("The worker crashed or could not load its program."));
      return;
    }
    const [[kind, news]] = Object.entries(JSON.parse(data));
    const now = (performance.now() - start) / 1_000;
    if (kind === "shrinking" && result.found === Infinity) {
      result.found = now;
      clearTimeout(late);
      late = setTimeout(end, 20_000);
    }
    if (news.action_count !== undefined) result.acts = news.action_count;
    if (kind === "shrunk") { result.small = now - result.found; clearTimeout(late); end(); }
  });
  worker.postMessage({ js: here(js), wasm: here(wasm), assets: new Map(), task: text });
}), [JSON.stringify(task), workerScript]);

const median = (all) => [...all].sort((a, b) => a - b)[Math.floor(all.length / 2)];
const seconds = (time) => (time === Infinity ? "too late" : `${time.toFixed(1)} s`);

for (const protocol of sized(["classic", "kraft"], ["classic"])) {
  const run = new Simulation({ format: 1, protocol: { [protocol]: {} } }).link().split("#")[1];
  for (const off of rules[protocol].filter((rule) => !forProgress.includes(rule)).slice(0, sized(Infinity, 1))) {
    const tasks = Array.from({ length: seeds }, (_, seed) => ({ run, language: "en", job: { search: { target: "violation", off, is_here: false, seed: seed * 1_000_000 } } }));
    const results = [];
    await Promise.all([0, 1].map(async () => { while (tasks.length > 0) results.push(await hunt(tasks.pop())); }));
    const of = (key) => median(results.map((result) => result[key]));
    const found = results.filter((result) => result.found < Infinity).length;
    console.log(`${protocol} without ${off}: found after ${seconds(of("found"))} (${found} of ${seeds}), small ${seconds(of("small"))} later, ${of("acts")} acts`);
  }
}

await browser.close();
await server.close();
