// Searching, shrinking and experiments work in short pieces, so that the thread stays free and whoever asked can stop.
import { Experimenter, Hunter, Shrinker } from "./raftwerk.js";

/** How long a piece of work takes at most, in milliseconds, before others have their turn. */
const PIECE = 12;

/** Works until `piece` gives something. It ends with the reason of `signal` when that says so. */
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

/** Looks for a run that breaks a safety property, or in which a condition holds. */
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

/** Makes a run small that shows something at its moment: as few acts, nodes and events as still show it. */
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

/** Runs a preset over many seeds and compares settings. */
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
