// Runs a real cluster on loopback, does the given steps to it, and saves its logs as they are after the last step.
// `truth.txt` in the folder says what was done and when, and which leaders the servers reported.
//
//   node tests/trace/record-outage.mjs etcd|vault|nomad --out FOLDER [--nodes 5] [--json] [--program PATH] STEP...
//
//   kill:leader     kills the leader. The verb may also be `stop` or `freeze`, and the target `follower`.
//   wait:10         waits for ten seconds
//   recover         resumes the frozen servers, and starts those that are down
//   elect           waits until the servers report a leader

import assert from "node:assert/strict";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { gzipSync } from "node:zlib";
import { Cluster, located, retry } from "./cluster.mjs";
import { Etcd } from "./etcd.mjs";
import { Hashicorp } from "./hashicorp.mjs";

const { values: options, positionals: [name, ...steps] } = parseArgs({
  allowPositionals: true,
  options: {
    out: { type: "string" },
    nodes: { type: "string", default: "3" },
    json: { type: "boolean", default: false },
    program: { type: "string" },
  },
});
assert.ok(name === "etcd" || name === "vault" || name === "nomad", "the first argument must be etcd, vault or nomad");
assert.ok(options.out, "--out FOLDER is required");

const program = located(options.program ?? name);
const cluster = await Cluster.create(options.out, Number(options.nodes), 3);
const system = name === "etcd"
  ? new Etcd(cluster, program, options.json ? ["--logger=zap"] : [])
  : new Hashicorp(cluster, name, program, options.json);
/** @type {import("./cluster.mjs").Server | undefined} */
let leader;

async function elect() {
  const { server, term } = await retry(async () => system.leader());
  cluster.record(`  status: ${server.name} leads term ${term}`);
  leader = server;
}

/** @param {string} role */
function target(role) {
  const server = cluster.running.find((it) => role === (it === leader ? "leader" : "follower"));
  assert.ok(server, `no ${role} is running`);
  return server;
}

/** @type {Record<string, (argument: string) => unknown>} */
const verbs = {
  kill: (role) => cluster.stop(target(role), "SIGKILL"),
  stop: (role) => cluster.stop(target(role), "SIGTERM"),
  freeze: (role) => cluster.freeze(target(role)),
  wait: (seconds) => sleep(1000 * Number(seconds)),
  recover() {
    cluster.resumeFrozen();
    return system.startStopped();
  },
  elect,
};

cluster.record(`${name} ${system.version}: ${steps.join(" ")}`);
try {
  await system.startStopped();
  await retry(() => system.assertHealthy());
  await sleep(3000);
  await elect();
  for (const step of steps) {
    const [verb, argument] = step.split(":");
    assert.ok(Object.hasOwn(verbs, verb), `unknown step ${step}`);
    await verbs[verb](argument);
  }
  cluster.record("end");
} finally {
  await cluster.close();
}
for (const { log } of cluster.servers) {
  writeFileSync(`${log}.gz`, gzipSync(readFileSync(log), { level: 9 }));
  rmSync(log);
}
