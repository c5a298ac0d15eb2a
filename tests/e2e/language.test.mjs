// Changing the language, the layout of Settings, and the lesson search.

import assert from "node:assert/strict";
import { test } from "node:test";
import { ask, button, chooseChange, elect, go, setting, skipBeats, until } from "./browser.mjs";
import { setUp } from "./visitor.mjs";

const visit = setUp();

async function switchToChinese(page) {
  await page.evaluate(() => { window.isSameDocument = true; });
  await setting(page, "Language", "中文");
  assert.deepEqual(await page.evaluate(() => [window.isSameDocument, document.documentElement.lang]), [true, "zh"]);
}

test("a change of language keeps the run, translates every panel and is remembered", async (t) => {
  const page = await visit(t, "?view=protocol");
  await elect(page);
  const before = await ask(page, "state");
  await switchToChinese(page);
  assert.equal((await ask(page, "state")).position, before.position);
  const names = await page.locator("[aria-label]").evaluateAll((all) => all.map((it) => it.getAttribute("aria-label")));
  assert.doesNotMatch([await page.locator("main").textContent(), ...names].join("\n"), /\b(the|node|step|play|follower)\b/i);
  await page.goto(page.url().split("?")[0]);
  await button(page, "设置").waitFor();
});

test("a change of language keeps the chapter and the answer", async (t) => {
  const page = await visit(t, "?lesson=two-leaders");
  await skipBeats(page);
  await button(page, "one").click();
  await skipBeats(page);
  await until(page, "the answer", () => page.getByText("The answer is “two”.").isVisible());
  await switchToChinese(page);
  await page.getByText("两个。节点 3 是").waitFor();
  assert.match(await page.locator(".choices .yours").textContent(), /^1 个/);
});

test("all settings are visible at 1280x720", async (t) => {
  for (const [url, name] of [["", "Settings"], ["?view=protocol", "Settings"], ["?lang=zh", "设置"]]) {
    const page = await visit(t, url, { viewport: { width: 1280, height: 720 } });
    await go(page, name);
    await page.locator(".languages").waitFor();
    const hidden = await page.locator(".header .switch button").evaluateAll((all) => all.filter((it) => {
      const { left, bottom } = it.getBoundingClientRect();
      return !it.contains(document.elementFromPoint(left + 8, bottom - 4));
    }).map((it) => it.textContent));
    assert.deepEqual(hidden, [], url);
    await page.close();
  }
});

test("the lesson search finds a variable of the paper", async (t) => {
  const page = await visit(t);
  await go(page, "Lessons");
  await page.getByLabel("What do you want to know?").fill("votedFor");
  await page.getByRole("link", { name: /^Why must votedFor be persisted/ }).waitFor();
  assert.equal(await page.getByRole("link", { name: /How is a leader elected/ }).count(), 0);
});

test("a counterexample is in the language of the page", async (t) => {
  const page = await visit(t);
  await switchToChinese(page);
  await button(page, /^如果/).click();
  await chooseChange(page, "投票时只比较日志长度");
  await button(page, "查看结果").click();
  await page.locator(".chain li").first().waitFor({ state: "attached" });
  assert.doesNotMatch(await page.locator("main").textContent(), /\b(the|node|violated)\b/i);
});
