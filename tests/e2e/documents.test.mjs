// Keys, pastes and reloads in the editors of walkthroughs and state tables. src/app/shell/model/tests/storage covers the rules in depth.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { button, go, menu, ready } from "./browser.mjs";
import { dropFile, setUp } from "./visitor.mjs";

const open = setUp();
const visit = (t, url = "", options = {}) => open(t, url, { real: true, reducedMotion: "reduce", permissions: ["clipboard-read", "clipboard-write"], ...options });
const golden = (name) => readFileSync(new URL(`../golden/${name}`, import.meta.url), "utf8");
const [TABLE, WALKTHROUGH] = golden("documents.txt").split("\n").map((fragment) => `#${fragment}`);
const RELEASED = JSON.parse(golden("storage-1.1.json"));

const reload = async (page) => { await page.reload(); await ready(page); };
const field = (page, label) => page.getByLabel(label, { exact: true });
const values = (locator) => locator.evaluateAll((all) => all.map((it) => it.value));
const column = (page, heading) => values(page.locator(`.node-grid [data-label="${heading}"] input`));
const notes = (page) => page.locator(".steps li > button > span").allTextContents();
const press = async (page, ...keys) => { for (const key of keys) await page.keyboard.press(key); };
/** On macOS, the End key scrolls and leaves the caret where it is. */
const moveToEnd = async (input) => { await input.press("ControlOrMeta+A"); await input.press("ArrowRight"); };

async function paste(page, target, text) {
  await page.evaluate((it) => navigator.clipboard.writeText(it), text);
  await target.focus();
  await press(page, "ControlOrMeta+V");
}

async function write(page, ...texts) {
  await menu(page, "Walkthrough");
  for (const text of texts) {
    await button(page, "Add step").click();
    await page.keyboard.insertText(text);
  }
}

test("the correct choice stays correct while it is reworded and moved", async (t) => {
  const page = await visit(t);
  await write(page, "Who wins?");
  await page.getByText("Choices and answer").click();
  await paste(page, field(page, "Choice 1"), "Node 1\nNode 1 or 2\n");
  await field(page, "Choice 2 is correct").check();
  await moveToEnd(field(page, "Choice 2"));
  await press(page, ...Array(5).fill("Backspace"));
  await page.keyboard.type(" and 3\nNeither");
  await button(page, "Move choice 2 up").click();
  assert.deepEqual(await values(page.locator(".choice-row [type=text]")), ["Node 1 and 3", "Node 1", "Neither", ""]);
  assert.ok(await field(page, "Choice 1 is correct").isChecked());
  await button(page, "Remove choice 1").click();
  assert.ok(await field(page, "No correct choice").isChecked());
  await press(page, "Control+z");
  assert.ok(await field(page, "Choice 1 is correct").isChecked());
});

test("no typed text is lost while renders are slow", async (t) => {
  const page = await visit(t);
  await write(page, "Who wins?");
  await page.getByText("Choices and answer").click();
  await field(page, "Choice 1").focus();
  // Every render seems to exceed its frame, and timers fire after the keys.
  await page.evaluate(() => {
    const schedule = window.setTimeout;
    let now = Date.now();
    Date.now = () => (now += 20);
    window.setTimeout = (callback, delay = 0) => schedule(callback, delay + 2000);
  });
  await page.keyboard.type("One\nTwo\nNone");
  assert.deepEqual(await values(page.locator(".choice-row [type=text]")), ["One", "Two", "None", ""]);
});

test("keys and buttons undo deletions in a walkthrough, also after a reload", async (t) => {
  const page = await visit(t);
  await write(page, "one", "two");
  await button(page, "Delete step").click();
  await page.locator(".steps li > button").click();
  await press(page, "Control+z");
  assert.deepEqual(await notes(page), ["one", "two"]);
  await page.getByText("Title, file and drafts").click();
  await button(page, "Delete draft").focus();
  await press(page, "Enter", "Enter");
  await reload(page);
  await page.getByText("Title, file and drafts").click();
  await page.getByRole("button", { name: "Restore “one” (2 steps)" }).waitFor();
  await page.locator(".walkthrough-editor").getByRole("button", { name: "Undo" }).click();
  assert.deepEqual(await notes(page), ["one", "two"]);
  await page.getByLabel("Note or question").fill("replaced");
  for (const [key, note] of [["Control+z", "one"], ["Control+y", "replaced"], ["Control+z", "one"], ["Control+Shift+Z", "replaced"]]) {
    await press(page, key);
    assert.equal(await page.getByLabel("Note or question").inputValue(), note);
  }
});

test("a pasted column fills its column, and typed cells outlast an edit of the pasted logs", async (t) => {
  const page = await visit(t);
  await menu(page, "Custom initial state");
  await page.getByLabel("Paste logs").fill("S1: 1 1 2\nS2: 1 1\nS3: 1");
  await button(page, "More options").click();
  await paste(page, field(page, "S1: currentTerm"), "3\r\n3\r\n2\r\n");
  assert.deepEqual([await column(page, "currentTerm"), await column(page, "log")], [["3", "3", "2"], ["1 1 2", "1 1", "1"]]);
  await press(page, "Control+z");
  assert.deepEqual(await column(page, "currentTerm"), ["", "", ""]);
  await press(page, "Control+y");
  await moveToEnd(page.getByLabel("Paste logs"));
  await page.keyboard.type(" 1");
  assert.deepEqual([await column(page, "currentTerm"), await column(page, "log")], [["3", "3", "2"], ["1 1 2", "1 1", "1 1"]]);
  await button(page, "Remove last node").click();
  await press(page, "Control+z");
  assert.deepEqual(await column(page, "name"), ["S1", "S2", "S3"]);
});

test("with full storage, the draft survives a lesson, and the browser asks before it is lost", async (t) => {
  const page = await visit(t);
  await write(page, "saved");
  await page.evaluate(() => {
    for (let size = 1 << 23; size > 0; size >>= 1) {
      try { localStorage.neighbor = (localStorage.neighbor ?? "") + "x".repeat(size); } catch { /* Try half as much. */ }
    }
  });
  await page.keyboard.insertText(" and more");
  await page.getByText("could not save this draft").waitFor();
  await go(page, "Lessons");
  await page.locator("a[href*='lesson=log-repair']").first().click();
  await page.locator(".lesson").waitFor();
  await go(page, "Practice");
  await page.locator(".exercise").waitFor();
  const asked = page.waitForEvent("dialog").then(async (dialog) => { await dialog.dismiss(); return dialog.type(); });
  await page.evaluate(() => { location.reload(); });
  assert.equal(await asked, "beforeunload");
  await go(page, "Sandbox");
  await menu(page, "Walkthrough");
  assert.deepEqual(await notes(page), ["saved and more"]);
});

test("on a first visit, a received table survives Esc, Back and reloads, and Share offers it", async (t) => {
  const page = await visit(t, TABLE, { lessons: true });
  const received = await column(page, "log");
  await press(page, "Escape");
  await menu(page, "Custom initial state");
  assert.deepEqual(await column(page, "log"), received);
  await page.locator(".node-grid .log input").first().fill("1 1 9");
  const edited = ["1 1 9", ...received.slice(1)];
  await reload(page);
  assert.deepEqual(await column(page, "log"), edited);
  await page.goBack();
  await page.locator(".state-editor").waitFor({ state: "detached" });
  await reload(page);
  await menu(page, "Custom initial state");
  assert.deepEqual(await column(page, "log"), edited);
  await button(page, "Share").click();
  assert.deepEqual(await column(await visit(t, await field(page, "Link to this table").inputValue()), "log"), edited);
});

test("an edited copy and a dropped walkthrough return after a reload", async (t) => {
  const page = await visit(t, WALKTHROUGH, { lessons: true });
  await menu(page, "Walkthrough");
  await page.getByLabel("Note or question").fill("Edited");
  await reload(page);
  assert.equal((await notes(page))[0], "Edited");
  assert.equal(await page.locator(".drafts li").count(), 0);

  await dropFile(page, RELEASED.localStorage["raftwerk.walkthrough.1.1"]);
  await page.locator(".walkthrough").getByText("and no leader").waitFor();
  await button(page, "Continue").click();
  await page.waitForURL(/step=2/);
  await reload(page);
  await page.locator(".walkthrough").getByText("Who wins?").waitFor();
});

test("Share offers the lesson on screen, not the draft", async (t) => {
  const page = await visit(t);
  await write(page, "Secret");
  await page.goto(new URL("?lesson=two-leaders", page.url()).href);
  await page.locator(".lesson").waitFor();
  await button(page, "Share").click();
  assert.equal(await button(page, "this chapter").getAttribute("aria-pressed"), "true");
  const reader = await visit(t, await page.locator("#link").inputValue());
  await reader.locator(".lesson").getByText("Can there be two leaders?").waitFor();
  assert.equal(await reader.locator(".walkthrough").count(), 0);
});

test("the draft and the table that version 1.1 stored open in the same tab", async (t) => {
  const page = await visit(t);
  await page.evaluate((stored) => {
    addEventListener("pagehide", () => {
      for (const [area, items] of Object.entries(stored)) {
        globalThis[area].clear();
        Object.assign(globalThis[area], items);
      }
    });
  }, RELEASED);
  await reload(page);
  await button(page, "Edit walkthrough (2 steps)").click();
  await page.getByText("Choices and answer").click();
  assert.ok(await field(page, "Choice 3 is correct").isChecked());
  await menu(page, "Custom initial state");
  assert.deepEqual(await column(page, "log"), ["1 1 3", "1 1 2", "1"]);
});
