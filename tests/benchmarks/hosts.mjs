// A first and a second visit at 10 Mbit/s, from hosts that compress in different ways. An optional argument names another
// checkout with dist/. Its visits take turns with these, and with those to a second copy of this build, which show the noise.

import { join } from "node:path";
import { launch, serve, site } from "../e2e/browser.mjs";
import { sized } from "./size.mjs";
import { slowNetwork } from "./slow-network.mjs";
import { median, visit } from "./visit.mjs";

const VISITS = sized(7, 1);
const NETWORK = sized({ megabits: 10, latency: 40 }, { megabits: 1_000, latency: 0 });
const HOSTS = sized({ "no compression": [], "gzip": [["gzip", ".gz"]], "Brotli": [["br", ".br"]] }, { "no compression": [] });

const builds = { "this build": site, ...process.argv[2] && { "its copy": site, "the other checkout": join(process.argv[2], "dist") } };
const browser = await launch();
for (const [host, encodings] of Object.entries(HOSTS)) {
  const start = async ([name, root]) => ({ name, visits: [], server: await serve(root, { encodings, deliver: slowNetwork(NETWORK) }) });
  const sites = await Promise.all(Object.entries(builds).map(start));
  for (let round = 0; round < VISITS; round += 1) {
    for (const { server, visits } of sites) visits.push(await visit(browser, server, "", { returns: true }));
  }
  console.log(`A host with ${host}, at ${NETWORK.megabits} Mbit/s with ${NETWORK.latency} ms latency, median of ${VISITS}:`);
  for (const { name, visits, server } of sites) {
    const share = (key) => (median(sites[0].visits, key) / median(visits, key)).toFixed(2);
    const against = visits === sites[0].visits ? "" : `; this build takes ${share("usable")} and ${share("again")} of that`;
    console.log(`  ${name}: ${median(visits, "size")} kB, usable after ${median(visits, "usable")} ms, and ${median(visits, "again")} ms on a second visit${against}`);
    await server.close();
  }
}
await browser.close();
