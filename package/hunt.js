// Searches, shrinking and experiments run in short slices, so that they do not block the thread and can be cancelled.
import { Experimenter, Hunter, Shrinker } from "./raftwerk.js";

/** How long a slice of work runs before it yields to the event loop, in milliseconds. */
const PIECE = 12;

/** Calls `piece` until it returns a truthy value, and returns that value. Throws if `signal` is aborted. */
async function work(signal, piece) {
  for (;;) {
    signal?.throwIfAborted();
    const end = performance.now() + PIECE;
    while (performance.now() < end) {
      const result = piece();
      if (result) return result;
    }
    await new Promise((done) => { setTimeout(done); });
  }
}

/** Searches random runs for one that violates a safety property, or in which a condition holds. */
export async function hunt({ signal, progress, ...wanted } = {}) {
  const hunter = new Hunter(wanted);
  try {
    return await work(signal, () => {
      const found = hunter.go(5_000);
      progress?.({ events: hunter.events(), runs: hunter.runs() });
      return found;
    });
  } finally { hunter.free(); }
}

/** Shrinks a run to a short example of the same violation or condition. */
export async function shrink(run, { signal, progress, condition } = {}) {
  const shrinker = new Shrinker(run, condition);
  try {
    return await work(signal, () => {
      const goesOn = shrinker.step();
      progress?.({ acts: shrinker.acts() });
      return goesOn ? undefined : shrinker.least();
    });
  } finally { shrinker.free(); }
}

/** Simulates one situation with many seeds, and compares settings. */
export async function experiment({ signal, progress, scenario, ...design } = {}) {
  const experimenter = new Experimenter(design, scenario);
  try {
    await work(signal, () => {
      const isComplete = experimenter.go(5_000);
      progress?.({ played: experimenter.played(), total: experimenter.total() });
      return isComplete;
    });
  } catch (error) {
    experimenter.free();
    throw error;
  }
  const methods = {
    csv: { value: () => experimenter.csv() },
    open: { value: (setting, trial) => experimenter.open(setting, trial) },
  };
  return Object.defineProperties(JSON.parse(experimenter.json()), methods);
}
