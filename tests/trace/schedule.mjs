// Draws a random schedule of faults, as steps of `record-outage.mjs`.

import { hash } from "node:crypto";

const FAULTS = ["cut", "cut", "cut", "kill", "stop", "freeze"];
const ROUNDS = 3;

/**
 * In each round, faults follow each other until they may block a majority. The last round is never repaired.
 * @param {string} seed
 * @param {number} nodeCount
 * @returns {string[]}
 */
export function randomSchedule(seed, nodeCount) {
  let drawCount = 0;
  /** @type {<T>(choices: T[]) => T} */
  const pick = (choices) => choices[hash("sha256", `${seed} ${drawCount++}`, "buffer").readUInt32BE() % choices.length];
  const faultCounts = Array.from({ length: Math.ceil(nodeCount / 2) }, (_, index) => index + 1);
  const steps = [];
  for (let round = 1; round <= ROUNDS; round++) {
    for (let remaining = pick(faultCounts); remaining > 0; remaining--) {
      steps.push(`${pick(FAULTS)}:${pick(["leader", "follower"])}`);
      steps.push(`wait:${pick(remaining > 1 ? [0, 2, 6, 25] : [3, 8, 15, 30, 60])}`);
    }
    if (round < ROUNDS) steps.push("recover", `wait:${pick([6, 12, 20])}`, "elect");
  }
  return steps;
}
