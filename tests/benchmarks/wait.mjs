// How long a first visit waits, from the start of navigation, with an empty cache.
// An optional argument names another checkout with dist/, whose visits take turns with these.

import { join } from "node:path";
import { launch, serve, site } from "../e2e/browser.mjs";
import { sized } from "./size.mjs";
import { slowNetwork } from "./slow-network.mjs";
import { median, visit } from "./visit.mjs";

const VISITS = sized(5, 1);
const NETWORKS = sized(
  [{ megabits: 100, latency: 40 }, { megabits: 10, latency: 40 }, { megabits: 1.6, latency: 150 }],
  [{ megabits: 1_000, latency: 0 }],
);
const ENTRANCES = {
  "bare page": "",
  "run": "#1.AAEDAQQA3AsBuBcC6AcPAAAFBwMFAgABAgAAAgMBAAABAwMAAAEAAAACNT4HAQUgV2hpY2ggbm9kZSB3aW5zIHRlcm0gMSwgYW5kIHdoeT8ACAUAs4oFAbn-u9IKHnLoKA",
  "lesson": "?lesson=two-leaders&chapter=2",
};

const ratio = (visits, others, key) => (median(visits, key) / median(others, key)).toFixed(2);

const sites = [site, ...process.argv[2] ? [join(process.argv[2], "dist")] : []];
const browser = await launch();
for (const network of NETWORKS) {
  const servers = await Promise.all(sites.map((root) => serve(root, { deliver: slowNetwork(network) })));
  const results = servers.map(() => Object.fromEntries(Object.keys(ENTRANCES).map((name) => [name, []])));
  for (let round = 0; round < VISITS; round += 1) {
    for (const [name, entrance] of Object.entries(ENTRANCES)) {
      for (const [index, server] of servers.entries()) results[index][name].push(await visit(browser, server, entrance));
    }
  }
  const [own, other] = results;
  console.log(`First visit at ${network.megabits} Mbit/s with ${network.latency} ms latency, median of ${VISITS}:`);
  for (const [name, visits] of Object.entries(own)) {
    const against = other ? `, ${ratio(visits, other[name], "usable")} of the other checkout's ${median(other[name], "usable")} ms` : "";
    console.log(`  ${name}: first content ${median(visits, "content")} ms, ${ratio(visits, own["bare page"], "content")} of the bare page; usable ${median(visits, "usable")} ms${against}`);
  }
  console.log(`  the lesson: still ${median(own.lesson, "still")} ms; usable in ${ratio(own.lesson, own.run, "usable")} of the run's time`);
  console.log(`  the bare page transfers ${median(own["bare page"], "size")} kB, including the offline cache`);
  await Promise.all(servers.map((server) => server.close()));
}
await browser.close();
