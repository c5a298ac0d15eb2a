// One line for each test, from which xtask/src/failures.rs finds the slowest files and the tests to repeat.

import { basename, resolve } from "node:path";

const SUFFIX = ".test.mjs";

export default async function* report(events) {
  let file;
  for await (const { type, data } of events) {
    const isResult = type === "test:pass" || type === "test:fail";
    if (!isResult || data.nesting > 0 || data.skip) continue;
    // A failure outside the tests is named after its source file. For a helper's hook, it follows the results of the
    // test file that used the helper.
    const isFile = resolve(data.name) === data.file;
    if (data.file?.endsWith(SUFFIX)) file = basename(data.file, SUFFIX);
    if (!file) continue;
    const durationMs = isFile ? 0 : Math.round(data.details.duration_ms);
    yield `${[type.replace("test:", ""), durationMs, file, isFile ? "" : data.name].join("\t")}\n`;
  }
}
