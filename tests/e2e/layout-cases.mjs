// Selects the cases of the layout tests, and lists those that are known to fail.
//
// The sample is the same in every run. RAFTWERK_LAYOUT=all runs every case, and any other value selects another sample.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";

const seed = process.env.RAFTWERK_LAYOUT ?? "fixed";

/** Whether a case belongs to the sample of about one in `every`. */
export const isSampled = (name, every) => seed === "all" || createHash("sha1").update(`${seed} ${name}`).digest().readUInt32BE() % every === 0;

const PAIRED_RUNS = { fault: /1366x650: low:/, reason: "Each of two runs has its table below its ring, which leaves rows of one line." };

/** The one kind of fault that a case still has. Any other fault fails it. */
const KNOWN_FAULTS = {
  "what-a-node-knows en": PAIRED_RUNS,
  "what-a-node-knows zh": PAIRED_RUNS,
};

export function assertLayout(name, faults) {
  const known = KNOWN_FAULTS[name];
  const unexpected = faults.filter((fault) => !known?.fault.test(fault));
  assert.deepEqual(unexpected, []);
  assert.ok(!known || faults.length > 0, `${name} now passes, so remove it from KNOWN_FAULTS: ${known?.reason}`);
}
