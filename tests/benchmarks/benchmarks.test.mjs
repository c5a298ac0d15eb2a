// Starts each benchmark with a tiny size, on the site under test and pkg/. No time is checked.

import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { DEADLINE_MS } from "../e2e/browser.mjs";
import { execute } from "../e2e/programs.mjs";

const filesIn = (folder) => readdirSync(join(import.meta.dirname, "..", folder)).map((name) => `${folder}/${name}`);
const scripts = [
  ...filesIn("benchmarks").filter((path) => path.endsWith(".mjs") && !/(\/size|\/slow-network|\/visit|\.test)\.mjs$/.test(path)),
  ...filesIn("e2e").filter((path) => path.includes("/bench-")),
];

for (const script of scripts) {
  test(`a benchmark runs to its end and prints figures: ${script}`, () => {
    const path = join(import.meta.dirname, "..", script);
    const report = execute(process.execPath, [path], { env: { ...process.env, RAFTWERK_BENCH: "tiny" }, timeout: DEADLINE_MS });
    assert.match(report, /\d/);
    assert.doesNotMatch(report, /undefined/);
  });
}
