// What the package says about runs with changed rules.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Simulation } from "../../pkg/node.js";

function elected(protocol) {
  const run = new Simulation({ format: 1, behaviour: 3, protocol, seed: "1" });
  run.run({ condition: { leaders: 1 } });
  return run;
}

test("a trace has each event once, with its own kind and notes", () => {
  const rows = (run) => run.trace(1, 5).map(({ step, kind, notes }) => [step, kind, notes.map(({ code }) => code)]);
  for (const [standard, changed] of [
    [{ classic: {} }, { classic: { off: ["catch_up"] } }],
    [{ classic: {} }, { classic: { variants: ["persistent_commit"] } }],
    [{ kraft: {} }, { kraft: { rules: { one_change: false } } }],
  ]) {
    const run = elected(changed);
    assert.deepEqual(rows(run), rows(elected(standard)));
    assert.deepEqual(run.trace(-1, run.position()).map(({ step }) => step), [String(run.position())]);
  }
});

test("an explanation states no rule that the run does not follow", () => {
  const rule = (classic) => {
    const run = elected({ classic });
    return run.explain(run.position()).rule;
  };
  assert.match(rule({}), /majorit/);
  assert.deepEqual([rule({ quorum: { election: 2, commit: 2 } }), rule({ variants: ["longest_log_wins"] })], [null, null]);
});
