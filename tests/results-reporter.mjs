// One line for each test, from which xtask/src/failures.rs finds the slowest files and the tests to repeat.

import { basename } from "node:path";

const SUFFIX = ".test.mjs";

export default async function* report(events) {
  for await (const { type, data } of events) {
    const isResult = type === "test:pass" || type === "test:fail";
    if (!isResult || data.nesting > 0 || data.skip) continue;
    // Node.js reports a file that fails outside its tests as a test with the file's path as its name.
    const isFile = data.name.endsWith(SUFFIX);
    const file = basename(isFile ? data.name : data.file, SUFFIX);
    const durationMs = isFile ? 0 : Math.round(data.details.duration_ms);
    yield `${[type.replace("test:", ""), durationMs, file, isFile ? "" : data.name].join("\t")}\n`;
  }
}
