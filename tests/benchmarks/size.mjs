// With RAFTWERK_BENCH=tiny, a benchmark does as little as it can while still taking each of its steps.

/**
 * @template T
 * @param {T} full
 * @param {T} tiny
 * @returns {T}
 */
export const sized = (full, tiny) => (process.env.RAFTWERK_BENCH === "tiny" ? tiny : full);
