// Makes the tests' server answer as if through a slow link. Chromium can throttle a page too, but on two cores it then
// needs 0.5 s for a download that takes 0.2 s at 100 Mbit/s, which hides every other wait.

import { setTimeout as sleep } from "node:timers/promises";

/** The responses take turns on the link, each for this long. */
const TURN_MS = 4;

/**
 * @param {{ megabits: number, latency: number }} network The latency is that of a round trip, in milliseconds.
 * @returns {(response: import("node:http").ServerResponse, body?: Buffer) => Promise<void>}
 */
export function slowNetwork({ megabits, latency }) {
  const bytesPerMs = megabits * 1_000 / 8;
  const bytesPerTurn = bytesPerMs * TURN_MS;
  let busyUntil = 0;
  return async (response, body = Buffer.alloc(0)) => {
    await sleep(latency);
    for (let start = 0; start < body.length; start += bytesPerTurn) {
      const chunk = body.subarray(start, start + bytesPerTurn);
      // A timer that fires late must not cost bandwidth.
      busyUntil = Math.max(busyUntil, performance.now() - TURN_MS) + chunk.length / bytesPerMs;
      const waitMs = busyUntil - performance.now();
      if (waitMs > 0) await sleep(waitMs);
      response.write(chunk);
    }
    response.end();
  };
}
