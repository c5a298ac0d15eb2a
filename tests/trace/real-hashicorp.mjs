// Runs three real Vault or Nomad servers on loopback, causes five outages, and compares the election table of
// `raftwerk trace` with what the servers themselves reported. `outages.json` in the folder has those reports.
//
//   node tests/trace/real-hashicorp.mjs vault|nomad --out FOLDER [--json] [--program PATH] [--raftwerk PATH]

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { Cluster, located, retry } from "./cluster.mjs";
import { nomad } from "./nomad.mjs";
import { vault } from "./vault.mjs";

/** @typedef {import("./cluster.mjs").Server} Server */

/**
 * @typedef {object} Product
 * @property {string} command The subcommand that runs a server.
 * @property {(server: Server, isJson: boolean) => object} configuration
 * @property {(server: Server) => Promise<void>} open Lets a started server take part in the cluster.
 * @property {(server: Server) => Promise<boolean>} isLeader
 * @property {(leader: Server) => Promise<number>} term
 * @property {(leader: Server) => Promise<void>} assertHealthy All three servers must be healthy voters.
 * @property {(leader: Server) => Promise<void>} transfer
 */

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
const program = located(options.program ?? name);
const env = { PATH: process.env.PATH, CHECKPOINT_DISABLE: "1" };
const [version] = execFileSync(program, ["version"], { encoding: "utf8", env }).match(/\d+\.\d+\.\d+/) ?? [];

const cluster = await Cluster.create(options.out, 3, 3);
const product = { nomad, vault }[name](cluster);
/** @type {Outage[]} */
const outages = [];
const now = () => new Date().toISOString();

async function startStopped() {
  const stopped = cluster.servers.filter((server) => !server.process);
  for (const server of stopped) {
    const file = `${server.name}.json`;
    writeFileSync(join(cluster.data, file), JSON.stringify(product.configuration(server, options.json)));
    cluster.start(server, program, [product.command, `-config=${file}`]);
  }
  for (const server of stopped) await product.open(server);
}

/** Waits until a server reports that it leads a term after `previousTerm`. */
const awaitLeader = (previousTerm = 0) => retry(() => Promise.any(cluster.running.map(async (server) => {
  assert.ok(await product.isLeader(server), "no leader");
  const [since, term] = [now(), await product.term(server)];
  assert.ok(term > previousTerm, "no new term");
  cluster.record(`  status: ${server.name} leads term ${term}`);
  return { server, term, since };
})));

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
  await startStopped();
  let leader = await awaitLeader();
  for (const [action, act] of Object.entries(actions)) {
    await startStopped();
    await retry(() => product.assertHealthy(leader.server));
    await sleep(6000);
    const earliest = now();
    await act(leader.server);
    const latest = now();
    if (cluster.running.length < 2) await sleep(8000).then(startStopped);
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
