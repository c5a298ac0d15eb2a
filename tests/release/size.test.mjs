// The download size of the release build.

import assert from "node:assert/strict";
import { statSync } from "node:fs";
import { test } from "node:test";
import { open, serve, site } from "../e2e/browser.mjs";
import { startSite } from "../e2e/setup.mjs";

const { browser } = await startSite({ isCold: true });

/** The bytes that a first visit transfers from a server with these encodings. */
async function firstVisit(encodings) {
  const server = await serve(undefined, { encodings });
  const it = await open(browser, server.address, { serviceWorkers: "allow", real: true, lessons: true });
  await it.page.evaluate(() => navigator.serviceWorker.ready);
  await it.done();
  await server.close();
  return server.sent();
}

test("the first visit is at most 2.1 MB with Brotli, including the offline cache", async (context) => {
  const [brotli, gzip] = [await firstVisit([["br", ".br"]]), await firstVisit([["gzip", ".gz"]])];
  context.diagnostic(`a first visit loads ${Math.round(brotli / 1_000)} kB with Brotli and ${Math.round(gzip / 1_000)} kB with gzip`);
  assert.ok(brotli <= 2_100_000 && brotli < gzip, `${brotli} and ${gzip} bytes`);
});

test("the first visit is at most 3 MB from a host that compresses nothing, including the offline cache", async (context) => {
  const bytes = await firstVisit([]);
  context.diagnostic(`a first visit loads ${Math.round(bytes / 1_000)} kB from such a host`);
  assert.ok(bytes <= 3_000_000, `${bytes} bytes`);
});

test("the single file is at most 5.8 MB", () => {
  const { size } = statSync(`${site}/raftwerk.html`);
  assert.ok(size <= 5_800_000, `${size} bytes`);
});
