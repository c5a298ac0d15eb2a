// The release build and the quick build both start, and they contain the same files.

import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { after, before, test } from "node:test";
import { isQuick, launch, quickSite, serve, site } from "./browser.mjs";
import { assertElectsLeader } from "./smoke.mjs";

let browser;
before(async () => { browser = await launch(); });
after(() => browser.close());

const needsRelease = { skip: isQuick && "needs the release build" };

for (const [name, directory, options] of [["release", site, needsRelease], ["quick", quickSite, {}]]) {
  test(`the ${name} build elects a leader and loads a lesson`, options, async (context) => {
    const server = await serve(directory);
    context.after(server.close);
    await assertElectsLeader(browser, server.address);
  });
}

test("both builds contain the same files", needsRelease, () => {
  const names = (directory) => readdirSync(directory, { recursive: true })
    .filter((name) => !name.endsWith(".gz"))
    .map((name) => name.replace(/-[0-9a-f]{8,16}/, "-HASH"))
    .sort();
  assert.deepEqual(names(quickSite), names(site));
});
