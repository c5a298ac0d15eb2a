// A lecture is written in the editor, and presented from its link with a clicker.

import { test } from "node:test";
import assert from "node:assert/strict";
import { axeViolations } from "./axe.mjs";
import { button, menu, pass, skipBeats } from "./browser.mjs";
import { setUp } from "./visitor.mjs";

const visit = setUp();

/** @param {import("playwright-core").Page} page */
async function assertAccessible(page) {
  // axe waits for timers.
  await page.clock.resume();
  assert.deepEqual(await axeViolations(page, { within: { exclude: [[".stage"]] } }), []);
  await page.clock.pauseAt(await page.evaluate(() => Date.now() + 60_000));
}

test("a lecture of lesson chapters and an own moment runs from one link and a clicker", async (t) => {
  const still = { reducedMotion: "reduce" };
  const author = await visit(t, "", still);
  await menu(author, "Walkthrough");
  await button(author, "Add lesson").click();
  await author.getByRole("combobox", { name: /^Lesson/ }).selectOption({ label: "How is a leader elected?" });
  await author.getByLabel("To chapter").selectOption({ index: 0 });
  await button(author, "Add step").click();
  await author.keyboard.type("My own run");
  await button(author, "Add lesson").click();
  await author.getByLabel("From chapter").selectOption({ label: "5. Challenge" });
  await assertAccessible(author);
  await button(author, "Get link").click();
  const { hash } = new URL(await author.locator("#link").inputValue());

  const page = await visit(t, `?projector${hash}`, still);
  const card = page.locator(".lesson");
  /** Presses a key, skips the animation, and checks the card. @param {string} key @param {RegExp} text */
  const press = async (key, text) => {
    do {
      await pass(page, 320);
      await page.keyboard.press(key);
    } while (await button(page, "Skip animation").isVisible());
    assert.match(await card.textContent(), text);
  };
  await skipBeats(page);
  await press("PageDown", /Which node will time out first\?The first node to time out/);
  await press("PageDown", /Which node will time out first\?The answer is node 1\..*candidate/);
  await press("b", /Which node will time out first\?The answer is node 1\.Agenda/);
  assert.equal(await page.locator(".lesson.prose-hidden").count(), 1);
  await assertAccessible(page);
  await button(page, "Show text").click();
  await press("PageDown", /2 of 3My own run/);
  await press("PageDown", /3 of 3.*Hint/);
  await press("PageDown", /Here is one solution/);
  await press("PageDown", /Here is one solution/);
  await press("PageUp", /3 of 3.*Hint/);
  await press("PageUp", /My own run/);
  await button(page, "Agenda").click();
  assert.equal(await page.locator(".agenda [aria-current]").textContent(), "My own run 2");
  await assertAccessible(page);
  await button(page, /^How is a leader elected/).click();
  await card.getByText("1 of 3").waitFor();

  const chinese = await visit(t, `?lang=zh${hash}`, still);
  await skipBeats(chinese);
  assert.match(await chinese.locator(".question h1").textContent(), /超时/);
});
