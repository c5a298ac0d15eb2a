// The package returns what its released versions returned, whatever the English wording is.

import assert from "node:assert/strict";
import { cpSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import * as raftwerk from "../../pkg/node.js";
import { results } from "./calls.mjs";
import { sequels } from "./moments.mjs";
import { differences, links, read, readRecording, withoutProse } from "./recording.mjs";

const { Simulation } = raftwerk;
const inRepository = (path) => new URL(`../../${path}`, import.meta.url);

/** Up to 1.3, etcd's failed health checks were not read, which hid the cause of a lost quorum. */
const HEALTH_CHECKS = [
  // The election's line has whole seconds, and follows a health check at 23:01:03.600.
  "judgeTrace of etcd.elections.1.leaderless_ms was 877.146, is 1477.484",
  "judgeTrace of etcd.events was 282, is 292",
  "judgeTrace of etcd.others was 407, is 397",
];

/** Since 2.0, a scenario with only settings is a new run, and gets the current behaviour. */
const NEW_RUN = "default scenario.behaviour was 1, is 3";

/** Since 2.1, a Raft trial has the no-op on demand, which its link names. It must still give the same run. */
function isSameTrial(difference) {
  const links = /^experiment .*\.trial was "(.*)", is "(.*)"$/.exec(difference)?.slice(1);
  const [recordedDigest, digest] = links?.map((link) => Simulation.fromLink(link).digest().run) ?? [];
  return links !== undefined && recordedDigest === digest;
}

/** Other results that a later release changed on purpose. */
const KNOWN_DIFFERENCES = {
  "package-1.0.jsonl": [
    // Since 1.1, more kinds of etcd lines are read, and nodes have their member names.
    "judgeTrace of etcd.events was 91, is 292",
    'judgeTrace of etcd.nodes.0 was "42787eb1e6f85a58", is "n1"',
    'judgeTrace of etcd.nodes.1 was "8865e469469dc81c", is "n2"',
    'judgeTrace of etcd.nodes.2 was "a670c42b2a40cb56", is "n3"',
    "judgeTrace of etcd.others was 598, is 397",
    // The key is now "entries and responses".
    "classic costs.0.sent.entries and answers was 20, is undefined",
    "classic costs.1.sent.entries and answers was 10, is undefined",
  ],
  "package-1.1.jsonl": HEALTH_CHECKS,
  "package-1.2.jsonl": HEALTH_CHECKS,
  "package-1.3.jsonl": HEALTH_CHECKS,
  // Only in 1.4 did the default topic follow the page's headline.
  "package-1.4.jsonl": [
    'default topic after a read was "leader", is "read"',
    'default topic after another write was "uncommitted", is "commit"',
    `default topic after the leader's crash was "election", is "event"`,
    'default topic after a stalled disk was "leader", is "step_down"',
  ],
};

/** Makes the recorded calls, and lists the exports and methods that they do not use. */
async function observe() {
  const [unused, exports] = [new Set(), { ...raftwerk }];
  const classes = Object.values(raftwerk).filter((item) => item.prototype);
  for (const owner of [exports, ...classes, ...classes.map((item) => item.prototype)]) {
    for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(owner))) {
      if (typeof value !== "function" || name === "constructor" || name.startsWith("__")) continue;
      unused.add(name);
      const using = (call) => (...args) => { unused.delete(name); return call(...args); };
      owner[name] = new Proxy(value, { apply: using(Reflect.apply), construct: using(Reflect.construct) });
    }
  }
  return { actual: await results(exports), unused: [...unused] };
}
const { actual, unused } = await observe();
/** @param {string} prefix */
const recordings = (prefix) => readdirSync(inRepository("tests/golden")).filter((name) => name.startsWith(prefix));
const files = recordings("package-");

for (const file of files) {
  test(`results match ${file}`, () => {
    const found = readRecording(file).flatMap(([name, recorded]) => differences(recorded, actual[name], name));
    assert.deepEqual(found.filter((difference) => difference !== NEW_RUN && !isSameTrial(difference)), KNOWN_DIFFERENCES[file] ?? []);
  });
}

test("the scenario files and links of the releases give the recorded runs", () => {
  for (const { name, file, link, digest } of recordings("scenarios-").flatMap(readRecording)) {
    for (const run of [new Simulation(file), Simulation.fromLink(link)]) assert.deepEqual([run.digest(), run.difference()], [digest, null], name);
  }
});

test("every export and method has a recorded call", () => {
  assert.deepEqual(unused, [], "add a case to calls.mjs");
  const recorded = new Set(files.flatMap(readRecording).map(([name]) => name));
  assert.deepEqual(Object.keys(actual).filter((name) => !recorded.has(name)), [], "record the next version with record.mjs");
});

test("only added fields and new wording are tolerated", () => {
  const old = { code: "leads", text: "Old wording", leader: null, log: [1], position: 1n, sent: { text: "granted", fields: {} } };
  const count = (change) => differences(withoutProse(old), { ...old, ...change }).length;
  assert.equal(count({ text: "New wording", added: 1 }), 0);
  const changes = [{ code: "leader" }, { text: undefined }, { leader: undefined }, { log: [2] }, { log: [1, 1] }, { position: 1 }, { sent: { text: "yes", fields: {} } }];
  assert.deepEqual(changes.map(count), changes.map(() => 1));
});

test("every listed topic has a chain, the first is the default, and those added since 1.4 come last", () => {
  for (const [name, run] of Object.entries(sequels(Simulation))) {
    const chain = run.causes();
    const chains = chain.topics.map((topic) => run.causes(topic));
    assert.deepEqual([chains.map((it) => it?.about), chains[0]], [chain.topics, chain], name);
    const added = chain.topics.filter((topic) => ["uncommitted", "election", "defeat"].includes(topic));
    assert.deepEqual(chain.topics.slice(chain.topics.length - added.length), added, name);
  }
});

test("a KRaft scenario of 1.0 opens without its behaviour", () => {
  const run = new Simulation(JSON.parse(read("tests/golden/kraft-1.0-without-behaviour.json")));
  assert.deepEqual([run.difference(), run.scenario().behaviour], [null, 1]);
});

/** Changes every message of a Fluent file without changing its length: each one starts with `~`. */
const reword = (text) => text.replace(/^([\w-]+ =) /gm, "$1~").replace(/^([\w-]+) =$/gm, "$1=~");

/** Loads a copy of the package whose wasm file has reworded English messages. */
async function rewordedPackage(directory) {
  cpSync(inRepository("pkg"), directory, { recursive: true, dereference: true });
  const path = join(directory, "raftwerk_bg.wasm");
  const wasm = readFileSync(path);
  for (const name of readdirSync(inRepository("locales/en"), { recursive: true }).filter((file) => file.endsWith(".ftl"))) {
    const text = read(`locales/en/${name}`);
    assert.ok(wasm.includes(text), `the package does not contain the current ${name}; rebuild it`);
    for (let at = wasm.indexOf(text); at >= 0; at = wasm.indexOf(text, at + 1)) wasm.write(reword(text), at);
  }
  writeFileSync(path, wasm);
  return import(pathToFileURL(join(directory, "node.js")));
}

test("no key or stable value follows the English wording", async (context) => {
  const directory = mkdtempSync(join(tmpdir(), "raftwerk-"));
  context.after(() => rmSync(directory, { recursive: true }));
  const reworded = await rewordedPackage(directory);
  const changed = await results(reworded);
  assert.notEqual(changed["classic explain"].text, actual["classic explain"].text);
  assert.deepEqual(differences(withoutProse(actual), changed), []);
  for (const [name, link] of Object.entries(links)) {
    const [before, after] = [raftwerk, reworded].map((module) => {
      const run = module.Simulation.fromLink(link);
      return [run.state(), run.entries(1), run.violations()];
    });
    assert.deepEqual(differences(withoutProse(before), after, name), []);
  }
});
