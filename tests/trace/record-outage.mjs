// Runs a real cluster in network namespaces of its own, does the given steps to it, and saves its logs as they are
// after the last step. `truth.txt` in the folder says what was done and when. `status.txt` says which leader each server
// reported over time. Vault has no such status, so it gets only the first file. The script needs Linux and root.
//
//   node tests/trace/record-outage.mjs etcd|consul|nomad|vault --out FOLDER [OPTIONS] STEP...
//
//   kill:leader     kills the leader. The verb may also be `stop`, `freeze` or `cut`, and the target `follower`.
//                   `cut` silently drops the packets between that server and all others.
//   wait:10         waits for ten seconds
//   recover         repairs the network, resumes the frozen servers, and starts those that are down
//   elect           waits until the servers report a leader
//
//   --seed TEXT     draws the steps at random
//   --nodes 5       the number of servers
//   --json          makes the servers log in JSON
//   --pre-vote      turns on etcd's pre-vote, which is otherwise off
//   --program PATH

import assert from "node:assert/strict";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { gzipSync } from "node:zlib";
import { Cluster, located, retry } from "./cluster.mjs";
import { Etcd } from "./etcd.mjs";
import { Hashicorp } from "./hashicorp.mjs";
import { Network, enterRouterNamespace } from "./network.mjs";
import { randomSchedule } from "./schedule.mjs";
import { StatusLog } from "./status.mjs";

/** @typedef {import("./cluster.mjs").Server} Server */

const { values: options, positionals: [name, ...givenSteps] } = parseArgs({
  allowPositionals: true,
  options: {
    out: { type: "string" },
    seed: { type: "string" },
    nodes: { type: "string", default: "3" },
    json: { type: "boolean", default: false },
    "pre-vote": { type: "boolean", default: false },
    program: { type: "string" },
  },
});
assert.ok(
  name === "etcd" || name === "consul" || name === "nomad" || name === "vault",
  "the first argument must be etcd, consul, nomad or vault",
);
assert.ok(options.out, "--out FOLDER is required");
enterRouterNamespace();

const nodeCount = Number(options.nodes);
const steps = options.seed ? randomSchedule(options.seed, nodeCount) : givenSteps;
const program = located(options.program ?? name);
const cluster = await Cluster.create(options.out, nodeCount, 3);
const etcdFlags = [`--pre-vote=${options["pre-vote"]}`, ...options.json ? ["--logger=zap"] : []];
const system = name === "etcd" ? new Etcd(cluster, program, etcdFlags) : new Hashicorp(cluster, name, program, options.json);
const network = new Network(cluster.servers);
const statusLog = system.view && new StatusLog(cluster, network, system.view.bind(system));
/** @type {Server | undefined} */
let leader;
/** @type {Set<Server>} */
const isolated = new Set();

async function elect() {
  const { server, term } = await retry(async () => system.leader());
  cluster.record(`  status: ${server.name} leads term ${term}`);
  leader = server;
}

/**
 * A server that has no fault yet. Once the leader has one, any other server stands in for it.
 * @param {string} role
 */
function target(role) {
  const healthy = cluster.running.filter((server) => !isolated.has(server));
  const server = healthy.find((it) => role === (it === leader ? "leader" : "follower")) ?? healthy[0];
  assert.ok(server, "every server has a fault already");
  return server;
}

/** @type {Record<string, (argument: string) => unknown>} */
const verbs = {
  kill: (role) => cluster.stop(target(role), "SIGKILL"),
  stop: (role) => cluster.stop(target(role), "SIGTERM"),
  freeze: (role) => cluster.freeze(target(role)),
  cut(role) {
    const server = target(role);
    cluster.record(`cut ${server.name}`);
    network.cutOff(server);
    isolated.add(server);
  },
  wait: (seconds) => sleep(1000 * Number(seconds)),
  recover() {
    if (isolated.size > 0) cluster.record("heal");
    network.heal();
    isolated.clear();
    cluster.resumeFrozen();
    return system.startStopped();
  },
  elect,
};

cluster.record(`${name} ${system.version}${options["pre-vote"] ? " with pre-vote" : ""}: ${steps.join(" ")}`);
try {
  await system.startStopped();
  await retry(() => system.assertHealthy());
  await sleep(3000);
  await elect();
  for (const step of steps) {
    const [verb, argument] = step.split(":");
    assert.ok(Object.hasOwn(verbs, verb), `unknown step ${step}`);
    await verbs[verb](argument);
    statusLog?.update();
  }
  cluster.record("end");
} finally {
  if (statusLog) writeFileSync(join(options.out, "status.txt"), statusLog.close());
  await cluster.close();
  network.close();
}
for (const { log } of cluster.servers) {
  writeFileSync(`${log}.gz`, gzipSync(readFileSync(log), { level: 9 }));
  rmSync(log);
}
