// The release build and the quick build both start, and they contain the same files.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { open, quickSite, serve, site } from "../e2e/browser.mjs";
import { startSite } from "../e2e/setup.mjs";
import { assertElectsLeader } from "../e2e/smoke.mjs";
import { dropFile } from "../e2e/visitor.mjs";

const { browser } = await startSite({ isCold: true });

for (const [name, directory] of [["release", site], ["quick", quickSite]]) {
  test(`the ${name} build elects a leader and loads a lesson`, async (context) => {
    const server = await serve(directory);
    context.after(server.close);
    await assertElectsLeader(browser, server.address);
  });
}

test("the release build has every module of the bridge that boot.js imports, and each is complete", () => {
  const read = (name) => readFileSync(join(site, name), "utf8");
  const modules = new Set(read("boot.js").match(/bridge\/[\w-]+\.js/g));
  assert.ok(modules.has("bridge/index.js"));
  for (const name of modules) assert.doesNotMatch(read(name), /(from|import)\s*\(?"\./, name);
});

test("both builds contain the same files, apart from the bundled modules", () => {
  const names = (directory) => readdirSync(directory, { recursive: true })
    .filter((name) => !/^bridge|\.(gz|br)$/.test(name))
    .map((name) => name.replace(/-[0-9a-f]{8,16}/, "-HASH"))
    .sort();
  assert.deepEqual(names(quickSite), names(site));
});

test("the single file starts both workers from minified scripts", async () => {
  const { page, done } = await open(browser, `${pathToFileURL(site)}/raftwerk.html?experiment={"trials":2}`, { real: true, offline: true });
  await page.locator(".results .finding").waitFor();
  await dropFile(page, "a became leader at term 2");
  await page.getByText("run.json:1").waitFor();
  await done();
});
