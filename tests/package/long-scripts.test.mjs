// A script can make many moves without letting time pass.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Simulation } from "../../pkg/node.js";

const write = (value) => ({ append: { replica: 1, key: 0, value: String(value), count: 1 } });

for (const replicas of [3, 5]) {
  test(`${replicas} nodes commit 2,000 writes at one instant`, () => {
    const run = new Simulation({ format: 1, protocol: { classic: {} }, replicas });
    run.elect(1);
    const start = run.now();
    for (let value = 1; value <= 2_000; value += 1) {
      run.apply(write(value));
      run.settle();
    }
    assert.deepEqual([run.now(), run.state().leader, run.entries(1).length], [start, 1, 2_000]);
    assert.equal(run.run({ condition: { committed: { offset: 2_000 } }, maxEvents: 0 }).reason, "condition");
  });
}

test("a leader takes 12,000 writes without a delivery between them", () => {
  const run = new Simulation({ format: 1, protocol: { classic: { pipelining: false } }, replicas: 3 });
  run.elect(1);
  for (let value = 1; value <= 12_000; value += 1) run.apply(write(value));
  assert.equal(run.state().leader, 1);
});

test("a lost election leaves the run as it was, with its plans and its later events", () => {
  const plans = [{ at_us: "1000", command: { pause: { replica: 3 } } }];
  const run = new Simulation({ format: 1, behaviour: 3, protocol: { classic: {} }, replicas: 3, plans });
  run.apply({ partition: { groups: [[1]] } });
  for (const hasLaterEvents of [false, true]) {
    if (hasLaterEvents) {
      run.run({ maxEvents: 5 });
      run.seek(1);
    }
    const before = [run.link(""), run.length(), run.digest()];
    assert.throws(() => run.elect(1), { code: "cannot_be_done" });
    assert.deepEqual([run.link(""), run.length(), run.digest()], before);
  }
});
