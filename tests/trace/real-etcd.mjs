// Runs a real three-node etcd on loopback, kills its leader, replaces that member, shuts the next leader down, and
// compares the election table of `raftwerk trace` with the leaders that etcd itself reported.
//
//   node tests/trace/real-etcd.mjs --out FOLDER [--etcd PATH] [--raftwerk PATH] [-- ETCD_FLAGS...]

import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { Cluster, located, retry } from "./cluster.mjs";
import { Etcd, peerUrl } from "./etcd.mjs";

const { values: options, positionals: flags } = parseArgs({
  allowPositionals: true,
  options: {
    out: { type: "string" },
    etcd: { type: "string", default: "etcd" },
    raftwerk: { type: "string", default: "raftwerk" },
  },
});
assert.ok(options.out, "--out FOLDER is required");

const cluster = await Cluster.create(options.out, 4, 2);
const etcd = new Etcd(cluster, located(options.etcd), flags);
/** @type {{ term: number, leader: string, cause: string }[]} */
const reported = [];

/** @param {string} cause */
async function awaitLeader(cause) {
  const { server, id, term } = await retry(() => etcd.leader());
  if (reported.at(-1)?.term !== term) {
    reported.push({ term, leader: server.name, cause });
    cluster.record(`  status: ${server.name} leads term ${term}`);
  }
  return Object.assign(server, { id });
}

cluster.record(["etcd", etcd.version, ...flags].join(" "));
try {
  const [founders, newcomer] = [cluster.servers.slice(0, 3), cluster.servers[3]];
  for (const member of founders) etcd.start(member, founders, "new");
  const first = await awaitLeader("startup");
  await sleep(2000);
  await cluster.stop(first, "SIGKILL");
  const second = await awaitLeader("unreachable");
  cluster.record(`replace ${first.name} with n4`);
  await retry(() => etcd.post(second, "cluster/member/remove", { ID: first.id }));
  await retry(() => etcd.post(second, "cluster/member/add", { peerURLs: [peerUrl(newcomer)] }));
  etcd.start(newcomer, [...cluster.running, newcomer], "existing");
  await sleep(2000);
  await cluster.stop(await awaitLeader("unexpected"), "SIGTERM");
  await awaitLeader("shutdown_transfer");
} finally {
  await cluster.close();
}

const elections = cluster.elections(options.raftwerk);
assert.deepEqual(elections.map(({ term, leader, cause }) => ({ term, leader, cause })), reported);
console.log(`The table agrees with etcd ${etcd.version}.`);
