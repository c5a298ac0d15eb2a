// The package keeps the settings, actions and notes that version 1.2 does not have.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Simulation, experiment, hunt, shrink } from "../../pkg/node.js";

const HOUR_US = 3_600_000_000;
const setSyncInterval = (replica, interval) => ({ set_sync_interval: { replica, interval_us: interval } });

for (const protocol of ["classic", "kraft"]) {
  const scenario = { format: 1, protocol: { [protocol]: {} }, replicas: 3, disk: { sync_interval_us: 1_000 } };

  test(`${protocol}: a lost write survives links, scenarios and shrinking`, async () => {
    const run = new Simulation(scenario);
    run.elect(1);
    run.run({ until: run.now() + 1_000_000n });
    for (const node of [1, 2, 3]) assert.match(run.apply(setSyncInterval(node, HOUR_US)).text, /syncs its disk only every/);
    assert.equal(run.trace(-1, run.position())[0].kind, "command");
    const synced = Number(run.now());
    run.apply({ append: { replica: 1, key: 0, value: "7", count: 2 } });
    run.run({ until: run.now() + 1_000_000n });
    for (const replica of [1, 2, 3]) {
      const [{ node, code, args }] = run.apply({ crash: { replica } }).notes;
      assert.deepEqual({ node, code, args }, { node: replica, code: "lost_unsynced", args: { synced_us: synced, entries: 2 } });
    }
    for (const replica of [1, 2, 3]) run.apply({ restart: { replica } });
    assert.equal(run.run({ maxEvents: 1_000 }).reason, "violation");

    for (const copy of [Simulation.fromLink(run.link()), new Simulation(run.scenario())]) {
      assert.deepEqual([copy.digest(), copy.difference()], [run.digest(), null]);
    }
    const small = await shrink(run);
    assert.ok(small.violations().length > 0 && small.scenario().commands.some(({ command }) => command.set_sync_interval));
  });

  test(`${protocol}: searches and experiments use the setting`, async () => {
    const disk = { sync_interval_us: HOUR_US };
    assert.deepEqual((await hunt({ scenario: { ...scenario, disk } })).scenario().disk, disk);
    assert.deepEqual((await experiment({ scenario, trials: 2 })).open(0, 1).scenario().disk, scenario.disk);
  });
}

test("an invalid action names its field and changes nothing", () => {
  const run = new Simulation();
  assert.throws(() => run.apply(setSyncInterval(1, HOUR_US + 1)), { code: "range", path: "command.interval_us" });
  assert.throws(() => run.apply(setSyncInterval(9, 1)), { code: "no_such", path: "command.replica" });
  assert.equal(run.position(), 0n);
});

test("a slow disk shows in the state, and a restored backup in a note", () => {
  const run = new Simulation({ format: 1, protocol: { classic: {} }, replicas: 3, disk: { sync_us: 10_000 } });
  const disk = (node) => run.state().nodes[node - 1].disk;
  run.elect(1);
  run.run({ until: run.now() + 1_000_000n });
  run.apply({ take_backup: { replica: 2 } });
  run.apply({ set_durations: { replica: 1, sync_us: 50_000, sync_mode: "background" } });
  const [{ code, args }] = run.apply({ append: { replica: 1, key: 0, value: "7", count: 1 } }).notes.slice(-1);
  assert.deepEqual([code, args], ["work_started", { work: "sync", entries: 1, duration_us: 50_000, is_blocking: false }]);
  assert.deepEqual(disk(1).settings, { sync_us: 50_000, sync_mode: "background" });
  assert.deepEqual([disk(1).busy, disk(1).background_sync.end_us, disk(1).first_unsynced], [null, String(run.now() + 50_000n), "1"]);

  run.run({ until: run.now() + 1_000_000n });
  run.apply({ crash: { replica: 2 } });
  assert.equal(run.apply({ restart_from_backup: { replica: 2 } }).notes.at(-1).code, "backup_restored");
  assert.deepEqual(disk(2).losses, ["backup"]);
  assert.equal(Simulation.fromLink(run.link()).difference(), null);
  assert.throws(() => run.apply({ stall_disk: { replica: 1, duration_us: HOUR_US + 1 } }), { code: "range", path: "command.duration_us" });
});
