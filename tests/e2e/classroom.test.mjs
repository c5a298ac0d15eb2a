// Course questions and walkthroughs, as a lecturer sets them up. Motion is on.

import { test } from "node:test";
import assert from "node:assert/strict";
import { axeViolations } from "./axe.mjs";
import { ask, button, deliverAll, headline, menu, pass, ready, until } from "./browser.mjs";
import { manualPage } from "./tutorials.mjs";
import { download, dropFile, logs, setUp } from "./visitor.mjs";

const visit = setUp();
const QUIZ = "S1: 1 1 2 2 2 4\nS2: 1 1 3\nS3: 1 1 2 2\nS4: 1 1\nS5: 1 1 2 2 2";
const click = (page, name) => page.getByRole("button", { name }).first().click();
const shows = (page, text) => until(page, String(text), () => page.getByText(text).first().isVisible());

async function paste(page, text) {
  await menu(page, "Custom initial state");
  await page.getByLabel("Paste logs").fill(text);
}

/** The player ignores a key that follows a change of step too closely. */
async function pageDown(page, text) {
  await pass(page, 400);
  await page.keyboard.press("PageDown");
  await shows(page, text);
}

test("an impossible log is flagged at its cell, and the finding is shared", async (t) => {
  const page = await visit(t, "", { permissions: ["clipboard-read", "clipboard-write"] });
  await paste(page, "S1: 1 1 3 2\nS2: 1");
  await page.getByLabel("S1: name").fill("<b>");
  await page.getByLabel("Confirm table").check();
  assert.ok(await button(page, "Start from here").isDisabled());
  await click(page, "Copy link to table");
  await page.getByRole("button", { name: /copied/i }).waitFor();
  const reader = await visit(t, await page.evaluate(() => navigator.clipboard.readText()));
  assert.equal(await reader.getByLabel("<b>: log").getAttribute("aria-invalid"), "true");
  assert.match(await reader.locator(".node-grid .wrong").textContent(), /^Terms never decrease/);
});

test("an entry on a majority is overwritten in a new branch", async (t) => {
  const page = await visit(t);
  await paste(page, QUIZ);
  await click(page, "Start from here");
  await click(page, "Analysis");
  await click(page, "Safe entries");
  await shows(page, "Entries 1–2 (term 1): safe");
  await click(page, "Show me: Entries 3–4");
  await until(page, "the overwrite", async () => (await logs(page)).every((log) => !log.includes("2")));
  await click(page, "Go there");
  await until(page, "the original branch", async () => (await logs(page))[0] === "1 1 2 2 2 4");
});

test("a setting is changed without retyping the state", async (t) => {
  const page = await visit(t);
  const repair = async () => {
    await click(page, "Start from here");
    const sentences = [];
    while ((await logs(page))[1] !== "4 6 6 6") assert.ok(sentences.push((await ask(page, "step")).sentence) < 50);
    return sentences.filter((text) => text.includes("F rejects the AppendEntries request")).length;
  };
  await paste(page, manualPage("guides/state-editor.md").text.match(/```text\n(.*?)\n```/s)[1]);
  assert.equal(await repair(), 3);
  await click(page, "Edit state");
  await click(page, "More options");
  await click(page, "Load initial state");
  await page.locator(".state-editor").getByText("Settings", { exact: true }).click();
  await page.getByLabel("Backtracking").selectOption({ index: 1 });
  assert.equal(await repair(), 2);
});

test("typed timeouts and link delays split the vote", async (t) => {
  const page = await visit(t);
  await menu(page, "Custom initial state");
  await page.getByLabel("Node 1: state").selectOption("crashed");
  await click(page, "More options");
  await page.getByLabel("Node 2: timeout").fill("150");
  await page.getByLabel("Node 3: timeout").fill("170");
  await page.getByText("Link delays").click();
  for (const [from, to, ms] of [[2, 3, 25], [2, 4, 10], [2, 5, 30], [3, 4, 15], [3, 5, 5], [4, 5, 20]]) await page.getByLabel(`Node ${from} → Node ${to}`).fill(String(ms));
  await page.keyboard.press("Enter");
  await button(page, "Play").click();
  await until(page, "the split vote", async () => (await headline(page)).startsWith("The vote is split"));
});

test("joint consensus replaces all voters, and the old leader steps down", async (t) => {
  const page = await visit(t);
  await menu(page, "Custom initial state");
  await click(page, "Add node");
  for (const [id, role] of [[1, "leader"], [4, "spare"], [5, "spare"], [6, "spare"]]) await page.getByLabel(`Node ${id}: state`).selectOption(role);
  await click(page, "Start from here");
  await menu(page, "Membership");
  for (const box of await page.locator(".membership input").all()) await box.click();
  await click(page, "Start joint change");
  await button(page, "Play").click();
  await shows(page, /of 3 old voters/);
  await until(page, "a new leader", async () => /Node [456] is the (new )?leader/.test(await headline(page)), 120);
  // The new leader accepts another change once its no-op has committed the new configuration.
  await button(page, "Pause").click();
  await deliverAll(page);
  await menu(page, "Membership");
  await click(page, "Make learner: Node 1");
  await menu(page, "Membership");
  await shows(page, "Node 1 · learner");
});

test("a walkthrough is written, reloaded, and played from a link, a file, an embed and presentation mode", async (t) => {
  const page = await visit(t);
  const notes = ["First <img src=x> { $note }", "Second note", "Third note", "Who won?"];
  await menu(page, "Walkthrough");
  for (const note of [notes[0], notes[2], notes[1], "Unwanted", notes[3]]) {
    await button(page, "Step").click();
    await click(page, "Add step");
    await page.keyboard.type(note);
    if (note === notes[1]) await click(page, "Move up");
    if (note === "Unwanted") await click(page, "Delete step");
  }
  await page.getByText("Choices and answer").click();
  await page.getByLabel("Choice 1", { exact: true }).fill("Node one");
  await page.getByLabel("Choice 2", { exact: true }).fill("Node two");
  await page.getByLabel("Choice 1 is correct").check();
  await page.getByLabel("Explanation").fill("It timed out first.");
  await page.clock.resume();
  await page.reload();
  await ready(page);
  await button(page, "Share").click();
  const { hash } = new URL(await page.locator("#link").inputValue());
  const { bytes } = await download(page, "Download walkthrough");
  await click(page, "Show QR code");
  await page.getByRole("img", { name: "QR code" }).waitFor();
  await page.keyboard.press("Escape");
  await page.locator(".qr").waitFor({ state: "detached" });

  for (const url of [hash, `?embed${hash}`, `?projector${hash}`, ""]) {
    const reader = await visit(t, url, url.includes("?embed") ? { viewport: { width: 640, height: 460 } } : {});
    if (!url) await dropFile(reader, bytes.toString());
    await reader.getByText(notes[0]).waitFor();
    for (const note of notes.slice(1)) await pageDown(reader, note);
    await reader.keyboard.press("2");
    await shows(reader, "It timed out first.");
    assert.match(await reader.locator(".choices .so").textContent(), /^Node one/);
    assert.equal(new URL(reader.url()).searchParams.get("step"), "4");
    await reader.close();
  }
  await shows(await visit(t, `?step=3${hash}`), notes[2]);
});

test("the walkthrough of Figure 8 shows the logs of the paper", async (t) => {
  const list = await visit(t, "", { real: true });
  await menu(list, "New cluster");
  await list.getByRole("link", { name: "Figure 8 (a)" }).click();
  await list.getByText("(a) S1").waitFor();
  const page = await visit(t, list.url());
  const expected = { b: "1 2,1 2,1,1,1 3", c: "1 2 4,1 2,1 2,1,1 3", d: "1 3,1 3,1 3,1 3,1 3", e: "1 2 4,1 2 4,1 2 4,1,1 3" };
  for (const [part, terms] of Object.entries(expected)) {
    await pageDown(page, `(${part}) S`);
    assert.equal((await logs(page)).join(), terms);
  }
});

for (const [colorScheme, width, height] of [["light", 1280, 720], ["dark", 320, 700]]) {
  test(`the editors are accessible and fit, ${colorScheme} at ${width} px`, async (t) => {
    const page = await visit(t, "", { real: true, colorScheme, viewport: { width, height } });
    const check = async (selector) => {
      await page.locator(selector).waitFor();
      assert.deepEqual(await axeViolations(page, { within: selector }), []);
      assert.ok(await page.locator(selector).evaluate((it) => it.scrollWidth <= it.clientWidth + 1), selector);
    };
    await paste(page, "Quiz 3\nLeader: 1 1 3\nS2: 1 1 2\nS3: 1 2");
    await click(page, "2, term of an entry");
    await page.getByLabel("Confirm table").check();
    for (const summary of await page.locator(".state-editor > details > summary").all()) await summary.click();
    await check(".state-editor");
    await click(page, "Start anyway");
    await button(page, "Analysis").click();
    await click(page, "Safe entries");
    await check(".panel:has(.outcomes)");
    await menu(page, "Membership");
    await check(".membership");
    await menu(page, "Walkthrough");
    await click(page, "Add step");
    await page.keyboard.insertText("long".repeat(50));
    await page.getByText("Choices and answer").click();
    await check(".walkthrough-editor");
    await click(page, "Preview");
    await check(".walkthrough");
  });
}
