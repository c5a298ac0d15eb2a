// Selects the cases of the layout tests, and lists those that are known to fail.
//
// The commit decides the sample. RAFTWERK_LAYOUT=COMMIT repeats that of another commit, and `all` runs every case.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";

const seed = process.env.RAFTWERK_LAYOUT ?? spawnSync("git", ["rev-parse", "HEAD"], { encoding: "utf8" }).stdout?.trim();

/** Whether a case belongs to the sample of about one in `every`. */
export const isSampled = (name, every) => seed === "all" || createHash("sha1").update(`${seed} ${name}`).digest().readUInt32BE() % every === 0;

const PAIRED_RUNS = { fault: /1366x650: low:/, reason: "Each of two runs has its table below its ring, which leaves rows of one line." };
const TWO_DECISIONS = { fault: /1366x650: callout: 4 lines/, reason: "The node steps down and overwrites its log, and the column is narrower than a phone." };

/** The one kind of fault that a case still has. Any other fault fails it. */
const KNOWN_FAULTS = {
  "what-a-node-knows en": PAIRED_RUNS,
  "what-a-node-knows zh": PAIRED_RUNS,
  "repair simple page zh": TWO_DECISIONS,
  "repair protocol page zh": TWO_DECISIONS,
};

export function assertLayout(t, name, faults) {
  const known = KNOWN_FAULTS[name];
  const unexpected = faults.filter((fault) => !known?.fault.test(fault));
  if (unexpected.length > 0) t.diagnostic(`To repeat this sample, set RAFTWERK_LAYOUT=${seed}`);
  assert.deepEqual(unexpected, []);
  assert.ok(!known || faults.length > 0, `${name} now passes, so remove it from KNOWN_FAULTS: ${known?.reason}`);
}
