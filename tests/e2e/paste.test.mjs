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
  await page.keyboard.press("ControlOrMeta+V");
}

/**
 * @param {Page} page
 * @param {string} text
 */
const shows = (page, text) => until(page, text, () => page.getByText(text).first().isVisible());

test("Ctrl+V right after opening fills the table, and unused text is marked as text", async (t) => {
  const page = await visit(t, "", CLIPBOARD);
  await paste(page, "Consider the <i>following</i> logs:\nS1: (1,1) (1,2) (2,3)\nS2: (1,1) (1,2)\nS3: (1,1)");
  await shows(page, "Read 3 nodes.");
  assert.match(await page.locator(".paste-unused").innerText(), /Consider the <i>following<\/i> logs/);
  assert.equal(await page.getByLabel("S1: log").inputValue(), "1 1 2");
  assert.ok(await button(page, "Start from here").isDisabled());
  await page.getByLabel("Confirm table").check();
  await button(page, "Start from here").click();
  await until(page, "the run", async () => (await logs(page)).join("/") === "1 1 2/1 1/1");
});

test("the keyboard gives a column its meaning, and nothing uses the table before it is confirmed", async (t) => {
  const page = await visit(t, "", CLIPBOARD);
  await paste(page, "Knoten;Amtszeit;Anzahl\nA;2;3\nB;2;3\nC;1;2");
  await page.getByLabel("Paste logs").focus();
  await shows(page, "Read 3 nodes.");
  await page.keyboard.press("Tab");
  await page.keyboard.press("ArrowRight");
  await page.getByLabel("Meaning of “Amtszeit”").waitFor();
  await page.keyboard.press("Tab");
  await page.locator(":focus").selectOption("last term");
  await page.keyboard.press("Shift+Tab");
  await page.keyboard.press("End");
  await page.getByLabel("Meaning of “Anzahl”").selectOption("number of entries (last index)");
  await button(page, "2, number of entries (last index)").waitFor();
  await page.reload();
  await shows(page, "the missing terms were filled in");
  assert.ok(await button(page, "Start from here").isDisabled());
  assert.ok(await button(page, "How could these logs arise?").isDisabled());
  assert.equal(await button(page, "Copy link to table").count(), 0);
  await button(page, "Share").click();
  await shows(page, "Confirm it in the editor before you share it.");
  await button(page, "Edit table").click();
  await page.getByLabel("Confirm table").press("Space");
  await button(page, "Start from here").click();
  await until(page, "the run", async () => (await logs(page)).join("/") === "1 1 2/1 1 2/1 1");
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
  await shows(page, "Read 2 nodes.");
  assert.equal(await page.getByLabel("S1: log").inputValue(), "1 3");
});

test("an oversized paste is rejected and leaves the field as it was", async (t) => {
  const page = await visit(t, "", CLIPBOARD);
  await paste(page, "S1: 1");
  await shows(page, "Read 1 node.");
  await page.evaluate(() => navigator.clipboard.writeText("1 ".repeat(3_000_000)));
  await page.getByLabel("Paste logs").press("ControlOrMeta+V");
  await shows(page, "The text is larger than 1 MB");
  assert.equal(await page.getByLabel("Paste logs").inputValue(), "S1: 1");
});
