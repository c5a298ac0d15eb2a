// Runs three real Vault or Nomad servers on loopback, causes five outages, and compares the election table of
// `raftwerk trace` with what the servers themselves reported. `outages.json` in the folder has those reports.
//
//   node tests/trace/real-hashicorp.mjs vault|nomad --out FOLDER [--json] [--program PATH] [--raftwerk PATH]

import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { Cluster, located, retry } from "./cluster.mjs";
import { Hashicorp } from "./hashicorp.mjs";

/** @typedef {import("./cluster.mjs").Server} Server */

/**
 * @typedef {object} Outage
 * @property {string} action
 * @property {[string, string]} began The old leader stopped leading between these times.
 * @property {string} ended The new leader was elected before this time.
 * @property {string} leader
 * @property {string} address The new leader's Raft address.
 * @property {number} term
 */

const { values: options, positionals: [name] } = parseArgs({
  allowPositionals: true,
  options: {
    out: { type: "string" },
    json: { type: "boolean", default: false },
    program: { type: "string" },
    raftwerk: { type: "string", default: "raftwerk" },
  },
});
assert.ok(name === "vault" || name === "nomad", "the first argument must be vault or nomad");
assert.ok(options.out, "--out FOLDER is required");

const cluster = await Cluster.create(options.out, 3, 3);
const system = new Hashicorp(cluster, name, located(options.program ?? name), options.json);
const { product, version } = system;
/** @type {Outage[]} */
const outages = [];
const now = () => new Date().toISOString();

/** Waits until a server reports that it leads a term after `previousTerm`. */
async function awaitLeader(previousTerm = 0) {
  const leader = await retry(() => system.leader(previousTerm));
  cluster.record(`  status: ${leader.server.name} leads term ${leader.term}`);
  return leader;
}

/** @param {Server} leader */
const awaitStepDown = (leader) => retry(async () => assert.ok(!await product.isLeader(leader), "still the leader"));

/** @param {Server[]} servers */
const kill = (servers) => Promise.all(servers.map((server) => cluster.stop(server, "SIGKILL")));

/** @type {Record<string, (leader: Server) => Promise<unknown>>} Each resolves when the leader no longer leads. */
const actions = {
  kill: (leader) => kill([leader]),
  stop: (leader) => cluster.stop(leader, "SIGTERM"),
  async transfer(leader) {
    cluster.record(`transfer leadership from ${leader.name}`);
    await product.transfer(leader);
    await awaitStepDown(leader);
  },
  async kill_followers(leader) {
    await kill(cluster.running.filter((server) => server !== leader));
    await awaitStepDown(leader);
  },
  kill_all: () => kill(cluster.running),
};

cluster.record(`${name} ${version}`);
try {
  await system.startStopped();
  let leader = await awaitLeader();
  for (const [action, act] of Object.entries(actions)) {
    await system.startStopped();
    await retry(() => product.assertHealthy(leader.server));
    await sleep(6000);
    const earliest = now();
    await act(leader.server);
    const latest = now();
    if (cluster.running.length < 2) await sleep(8000).then(() => system.startStopped());
    leader = await awaitLeader(leader.term);
    const { server: { name, ports }, term, since } = leader;
    outages.push({ action, began: [earliest, latest], ended: since, leader: name, address: `127.0.0.1:${ports[1]}`, term });
  }
  await sleep(2000);
} finally {
  await cluster.close();
  writeFileSync(join(options.out, "outages.json"), `[\n${outages.map((it) => `  ${JSON.stringify(it)}`).join(",\n")}\n]\n`);
}

const rows = cluster.elections(options.raftwerk).filter(({ term }) => term >= outages[0].term);
// In the JSON layout, a server does not log its own address, so it is named after its file.
const reported = outages.map(({ term, leader, address }) => [term, options.json ? leader : address]);
assert.deepEqual(rows.map(({ term, leader }) => [term, leader]), reported);
console.log(`The table agrees with ${name} ${version}.`);
