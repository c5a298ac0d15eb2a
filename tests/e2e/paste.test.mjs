// Logs that are pasted into the state editor.

import { test } from "node:test";
import assert from "node:assert/strict";
import { button, menu, until } from "./browser.mjs";
import { logs, setUp } from "./visitor.mjs";

/** @typedef {import("playwright-core").Page} Page */

const visit = setUp();
const CLIPBOARD = { permissions: ["clipboard-read", "clipboard-write"] };

/**
 * Opens the editor and presses Ctrl+V without moving the focus.
 * @param {Page} page
 * @param {string} text
 */
async function paste(page, text) {
  await page.evaluate((it) => navigator.clipboard.writeText(it), text);
  await menu(page, "Custom initial state");
  await page.getByLabel("Paste logs").waitFor();
  await page.keyboard.press("Control+V");
}

/**
 * @param {Page} page
 * @param {string} text
 */
const shows = (page, text) => until(page, text, () => page.getByText(text).first().isVisible());

test("F01 Ctrl+V right after opening fills the table, and unused text is quoted as text [quick]", async (t) => {
  const page = await visit(t, "", CLIPBOARD);
  await paste(page, "Consider the <i>following</i> logs:\nS1: (1,1) (1,2) (2,3)\nS2: (1,1) (1,2)\nS3: (1,1)");
  await shows(page, "Read 3 nodes. Each pair is a term and then an index.");
  await shows(page, "Not used in line 1: “Consider the <i>following</i> logs”");
  assert.equal(await page.getByLabel("S1: log").inputValue(), "1 1 2");
});

test("F01 an ambiguous paste is previewed both ways and starts only after a choice", async (t) => {
  const page = await visit(t, "", CLIPBOARD);
  await paste(page, "S1: 112\nS2: 11\nS3: 11");
  await shows(page, "Which did you mean?");
  const previews = await page.locator(".paste-card tr:first-child td").allTextContents();
  assert.deepEqual(previews.map((text) => text.trim()), ["1 1 2", "112"]);
  assert.ok(await button(page, "Start from here").isDisabled());
  await button(page, "Use reading 1").focus();
  await page.keyboard.press("Enter");
  await shows(page, "Read 3 nodes.");
  assert.equal(await page.locator(":focus").getAttribute("aria-pressed"), "true");
  await button(page, "Start from here").click();
  await until(page, "the run", async () => (await logs(page)).join("/") === "1 1 2/1 1/1 1");
});

test("cells from a spreadsheet are read although a picture comes with them", async (t) => {
  const page = await visit(t);
  await menu(page, "Custom initial state");
  await page.evaluate(() => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", "index\tS1\tS2\n1\t1\t1\n2\t3\t\n");
    clipboardData.items.add(new File([new Uint8Array(8)], "image.png", { type: "image/png" }));
    document.body.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true }));
  });
  await shows(page, "Each column is a node.");
  assert.equal(await page.getByLabel("S1: log").inputValue(), "1 3");
});

test("an oversized paste is rejected and leaves the field as it was", async (t) => {
  const page = await visit(t, "", CLIPBOARD);
  await paste(page, "S1: 1");
  await shows(page, "Read 1 node.");
  await page.evaluate(() => navigator.clipboard.writeText("1 ".repeat(3_000_000)));
  await page.getByLabel("Paste logs").press("Control+V");
  await shows(page, "The text is larger than 1 MB");
  assert.equal(await page.getByLabel("Paste logs").inputValue(), "S1: 1");
});
