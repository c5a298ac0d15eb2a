// Runs a real three-node etcd on loopback, kills its leader, replaces that member, shuts the next leader down, and
// compares the election table of `raftwerk trace` with the leaders that etcd itself reported.
//
//   node tests/trace/real-etcd.mjs --out FOLDER [--etcd PATH] [--raftwerk PATH] [-- ETCD_FLAGS...]

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { call, Cluster, located, retry } from "./cluster.mjs";

/** @typedef {import("./cluster.mjs").Server} Server */

const { values: options, positionals: flags } = parseArgs({
  allowPositionals: true,
  options: {
    out: { type: "string" },
    etcd: { type: "string", default: "etcd" },
    raftwerk: { type: "string", default: "raftwerk" },
  },
});
assert.ok(options.out, "--out FOLDER is required");
const etcd = located(options.etcd);
const [version, minor] = execFileSync(etcd, ["--version"], { encoding: "utf8" }).match(/3\.(\d+)\.\d+/) ?? [];
const api = { 1: "v3alpha", 2: "v3alpha", 3: "v3beta" }[Number(minor)] ?? "v3";

const cluster = await Cluster.create(options.out, 4, 2);
/** @type {{ term: number, leader: string, cause: string }[]} */
const reported = [];

/** @param {Server} member */
const peerUrl = (member) => `http://127.0.0.1:${member.ports[1]}`;

/** @type {(member: Server, path: string, body?: object) => Promise<any>} */
const post = (member, path, body = {}) => call(member.ports[0], "POST", `${api}/${path}`, { body });

/**
 * @param {Server} member
 * @param {Server[]} members
 * @param {"new" | "existing"} state
 */
function start(member, members, state) {
  const clientUrl = `http://127.0.0.1:${member.ports[0]}`;
  cluster.start(member, etcd, [
    `--name=${member.name}`,
    `--data-dir=${member.name}`,
    `--listen-peer-urls=${peerUrl(member)}`,
    `--initial-advertise-peer-urls=${peerUrl(member)}`,
    `--listen-client-urls=${clientUrl}`,
    `--advertise-client-urls=${clientUrl}`,
    `--initial-cluster=${members.map((it) => `${it.name}=${peerUrl(it)}`)}`,
    `--initial-cluster-state=${state}`,
    ...flags,
  ]);
}

/**
 * Waits until all running members name the same running leader.
 * @param {string} cause
 */
const awaitLeader = (cause) => retry(async () => {
  const statuses = await Promise.all(cluster.running.map((member) => post(member, "maintenance/status")));
  const [{ leader: id, raftTerm }] = statuses;
  const leader = cluster.running[statuses.findIndex(({ header }) => header.member_id === id)];
  assert.ok(leader && statuses.every((status) => status.leader === id && status.raftTerm === raftTerm), "no leader");
  if (reported.at(-1)?.term !== Number(raftTerm)) {
    reported.push({ term: Number(raftTerm), leader: leader.name, cause });
    cluster.record(`  status: ${leader.name} leads term ${raftTerm}`);
  }
  return Object.assign(leader, { id });
});

cluster.record(["etcd", version, ...flags].join(" "));
try {
  const [founders, newcomer] = [cluster.servers.slice(0, 3), cluster.servers[3]];
  for (const member of founders) start(member, founders, "new");
  const first = await awaitLeader("startup");
  await sleep(2000);
  await cluster.stop(first, "SIGKILL");
  const second = await awaitLeader("unreachable");
  cluster.record(`replace ${first.name} with n4`);
  await retry(() => post(second, "cluster/member/remove", { ID: first.id }));
  await retry(() => post(second, "cluster/member/add", { peerURLs: [peerUrl(newcomer)] }));
  start(newcomer, [...cluster.running, newcomer], "existing");
  await sleep(2000);
  await cluster.stop(await awaitLeader("unexpected"), "SIGTERM");
  await awaitLeader("shutdown_transfer");
} finally {
  await cluster.close();
}

const elections = cluster.elections(options.raftwerk);
assert.deepEqual(elections.map(({ term, leader, cause }) => ({ term, leader, cause })), reported);
console.log(`The table agrees with etcd ${version}.`);
