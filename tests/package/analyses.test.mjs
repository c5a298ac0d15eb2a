// The examples and figures in the manual's pages on Why?, What if? and the state editor, read from their Markdown.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { Simulation, experiment, history } from "../../pkg/node.js";

const read = (name) => readFileSync(new URL(`../../docs/${name}`, import.meta.url), "utf8");
const prose = (name) => read(name).replace(/\s+/g, " ");
const milliseconds = (value) => `${Math.round(value).toLocaleString("en")} ms`;

/** The sandbox's cluster, which the tutorial opens. */
const sandbox = () => Simulation.fromLink(read("tutorials/lost-write.md").match(/#(1\.[\w-]+)/)[1]).scenario();

test("the example of Why? has the chain that the guide lists", () => {
  const text = read("guides/why.md");
  const { links } = Simulation.fromLink(text.match(/#(1\.[\w-]+)/)[1]).causes("loss");
  const sentences = links.map((link) => link.remark ? `${link.text} **${link.remark}**` : link.text);
  assert.deepEqual(sentences.map((it) => it.replace(/\s/g, " ")), text.match(/(?<=^\d\. ).+/gm));
});

test("the example experiment has the guide's figures, but only on the sandbox's cluster", async () => {
  const [, median, share] = prose("guides/what-if.md").match(/without a leader is (\S+ ms), and (\S+)% of the trials/);
  const [result] = (await experiment({ scenario: sandbox() })).results;
  assert.deepEqual([milliseconds(result.leaderless_ms.p50), (100 * result.split_vote.share).toFixed(1)], [median, share]);
  assert.notEqual(milliseconds((await experiment({})).results[0].leaderless_ms.p50), median);
});

test("in the example sweep, node 1 wins up to the guide's timeout", async () => {
  const [, from, to, limit] = prose("guides/what-if.md").match(/over `(\d+)-(\d+)`.*? up to about (\S+ ms)/);
  const sweep = { field: "node_timeout_ms", node: 1, from: Number(from), to: Number(to) };
  const [first] = (await experiment({ scenario: sandbox(), preset: "cold_start", sweep })).sweep.stretches;
  assert.deepEqual([first.ending, milliseconds(first.to)], [{ code: "winner", node: 1 }, limit]);
});

test("the table for Figure 16 has the measured figures", async () => {
  const rows = [...read("reference/methods.md").matchAll(/^\| \D*(\d+)(?:–(\d+))? ms, (\w+) \|.+\| (.+) \| (.+) \|$/gm)];
  assert.equal(rows.length, 4);
  for (const [, min, max = min, statistic, ...figures] of rows) {
    const setting = { election_timeout_ms: [Number(min), Number(max)] };
    const { results } = await experiment({ preset: "figure_16", settings: [setting, { ...setting, latency_ms: [1, 3] }] });
    const measured = results.map((result) => {
      const value = result.leaderless_ms[{ median: "p50", worst: "max", mean: "mean" }[statistic]];
      return value === null ? `over ${result.time_limit_ms / 1000} s` : milliseconds(value);
    });
    assert.deepEqual(measured, figures);
  }
});

test("the state editor's examples are unreachable and reachable", () => {
  const text = prose("guides/state-editor.md");
  const codes = [...text.matchAll(/the logs (`.+?)(?: violate|\.)/g)].map(([, logs]) =>
    history([...logs.matchAll(/`(.+?)`/g)].map(([, log]) => ({ log: log.split(" ").map(Number) }))).code);
  assert.deepEqual(codes, ["unreachable", "found"]);
});
