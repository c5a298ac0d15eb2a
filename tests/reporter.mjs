// The `spec` reporter, without the tests that a name pattern excludes.

import { Readable } from "node:stream";
import { spec } from "node:test/reporters";

async function* selected(events) {
  // An excluded test reports its start directly before its result.
  let start;
  for await (const event of events) {
    const isExcluded = event.type === "test:pass" && event.data.skip === "test name does not match pattern";
    if (start && !isExcluded) yield start;
    start = event.type === "test:start" ? event : undefined;
    if (!start && !isExcluded) yield event;
  }
}

// Node.js 24 rejects a function that returns a stream.
export default async function* report(events) {
  yield* Readable.from(selected(events)).compose(spec());
}
