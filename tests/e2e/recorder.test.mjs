// The page's offer of the lab recorder.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { button, go, open, ready, serve } from "./browser.mjs";
import { startSite } from "./setup.mjs";

const { browser } = await startSite({ isCold: true });

const source = readFileSync(new URL("../../cli/recorder/recorder.go", import.meta.url), "utf8");

/** Opens the offer after the server has stopped. */
async function visitOffline(serviceWorkers) {
  const server = await serve();
  const visit = await open(browser, server.address, { real: true, serviceWorkers });
  try {
    if (serviceWorkers === "allow") {
      await visit.page.evaluate(() => navigator.serviceWorker.ready);
      await visit.page.reload();
      await ready(visit.page);
      await visit.page.evaluate(async () => { await (await globalThis.fetchAsset("recorder.go")).text(); });
    }
  } finally {
    await server.close();
  }
  await go(visit.page, "Check logs");
  await visit.page.getByText("Record the MIT 6.5840").press("Enter");
  return visit;
}

test("the recorder downloads offline after its first use, and the page shows the edits that the file describes", async () => {
  const { page, context } = await visitOffline("allow");
  const edits = [...source.matchAll(/^\/\/\t(?:replace|with) +(.+)$/gm)].map((match) => match[1]);
  assert.equal(edits.length, 4);
  assert.deepEqual(await page.locator(".lab-recorder dd").allInnerTexts(), edits);
  const [download] = await Promise.all([page.waitForEvent("download"), button(page, "Download recorder.go").click()]);
  assert.equal(download.suggestedFilename(), "recorder.go");
  assert.equal(readFileSync(await download.path(), "utf8"), source);
  await context.close();
});

test("without a server or an offline copy, the page says that the recorder is unavailable", async () => {
  const { page, context } = await visitOffline("block");
  await button(page, "Download recorder.go").click();
  await page.getByText("The recorder could not be downloaded.").waitFor();
  await context.close();
});
