// The practice page, with motion on. The expected answers come from the golden file, which native tests also check.

import { after, before, test } from "node:test";
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { submit } from "./answer-form.mjs";
import { button, go, launch, load, open, pass, serve, setting, until } from "./browser.mjs";

let server;
let browser;
before(async () => { server = await serve(); browser = await launch(); });
after(async () => { await browser?.close(); await server?.close(); });

const KINDS = ["vote", "append", "election", "commit", "bug"];
const PHONE = { viewport: { width: 320, height: 640 }, isMobile: true, hasTouch: true };
const golden = readFileSync(new URL("../golden/practice.txt", import.meta.url), "utf8");
const answer = (kind, seed) => JSON.parse(golden.match(new RegExp(`^${kind} ${seed} \\S+ (\\[.*\\])`, "m"))[1]);
const start = (query, options) => open(browser, server.address + query, { real: true, reducedMotion: "no-preference", ...options });
const sees = (page, text) => page.getByText(text).first().waitFor();
const link = (page, name) => page.getByRole("link", { name });

for (const kind of KINDS) {
  test(`${kind}: the answer is hidden, then graded and played`, async () => {
    const seed = "18446744073709551615";
    const { page, done } = await start(`?practice=${kind}&seed=${seed}&view=protocol`, { real: false, lessons: true });
    await sees(page, `Problem ${seed}`);
    assert.equal(await page.locator(".stage, .solution, .reason, :checked, a[href*='#']").count(), 0);
    await submit(page, kind, answer(kind, seed));
    await sees(page, "Your answer is correct.");
    await button(page, "Pause").click();
    await pass(page, 5_000);
    await sees(page, "just before the event");
    await button(page, "Play").click();
    await until(page, "the end of the playback", () => button(page, "Replay").isVisible());
    await page.getByRole("list", { name: "Rules applied" }).getByText(/\d/).first().waitFor();
    assert.deepEqual(await page.evaluate(() => Object.keys(localStorage).map((key) => key.split(".")[1])), ["practice"]);
    await done();
  });
}

test("a problem can be solved by keyboard, and the back button returns to it [quick]", async () => {
  const { page, done } = await start("?practice=vote&seed=1");
  const press = async (...keys) => { for (const key of keys) await page.keyboard.press(key); };
  await button(page, "Check answer").press("Enter");
  await sees(page, "Select an option.");
  await page.locator("[type=radio]:focus").waitFor();
  await press("ArrowDown", "Tab", "0", "Enter");
  await page.locator("h2:focus", { hasText: "not correct" }).waitFor();
  await sees(page, "Your answer: 0");
  await press("Tab", "Enter");
  await page.locator("h1:focus").waitFor();
  await page.waitForURL(/seed=(?!1$)\d+$/);
  await page.goBack();
  await sees(page, /^Problem 1$/);
  await done();
});

test("the Lessons page offers practice and shows the progress of all tabs", async () => {
  const { page, context, done } = await start("");
  await go(page, "Lessons");
  await page.getByRole("searchbox").fill("practice commit");
  await link(page, "Up to which index can this leader commit?").click();
  await page.waitForURL(/\?practice=commit&seed=\d+$/);
  const other = await context.newPage();
  await other.goto(`${server.address}?practice=commit&seed=20261234567`);
  await submit(other, "commit", answer("commit", 20261234567));
  await submit(page, "commit", [[99]]);
  await page.getByText("Your progress: 1 of 2 correct").click();
  await sees(page, "This rule will come up more often.");
  const [simulator] = await Promise.all([context.waitForEvent("page"), link(page, "Open this run").click()]);
  await simulator.locator(".node-table").waitFor();
  await go(page, "Lessons");
  await page.getByRole("searchbox").clear();
  await sees(page, "Commitment · 1 of 2 correct");
  await done();
});

test("practice continues without storage, and a change of language keeps the draft", async () => {
  const script = () => { Storage.prototype.setItem = () => { throw new DOMException("full", "QuotaExceededError"); }; };
  const { page, done } = await start("?practice=commit&seed=1", { script });
  await submit(page, "commit", [[99]]);
  await sees(page, "could not be saved");
  await button(page, "Next problem").click();
  await page.getByRole("textbox").fill("99");
  await setting(page, "Language", "中文");
  await button(page, "检查答案").click();
  await sees(page, "你的进度：共 2 题，答对 0 题");
  await done();
});

test("invalid links are explained, and trailing punctuation is ignored", async () => {
  const { page, done } = await start("?practice=<b>x</b>");
  await sees(page, "“<b>x</b>” is not a problem type.");
  await link(page, "Elections").click();
  await sees(page, "Which nodes can become leader?");
  for (const [seed, text] of [["1.5", "“1.5” is not a valid"], ["7).", /^Problem 7$/], ["8。", /^Problem 8$/], ["1&worksheet=999", "from 1 to 30"]]) {
    await page.goto(`${server.address}?practice=vote&seed=${seed}`);
    await sees(page, text);
  }
  await done();
});

test("a worksheet prints without answers, and its key has the native answers [quick]", async () => {
  const { page, done } = await start("?practice=append");
  await link(page, "Create a worksheet").click();
  await page.getByLabel("First problem number").fill("0");
  await page.getByLabel("Number of problems").fill("31");
  await button(page, "Update").click();
  await sees(page, "from 1 to 30");
  await page.getByLabel("Number of problems").fill("30");
  await button(page, "Update").click();
  await sees(page, /^Problem 29$/);
  assert.equal(await page.locator(".solution, .reason").count(), 0);
  await link(page, "Answer key").click();
  await page.waitForURL(/seed=0&worksheet=30&key$/);
  await page.reload();
  await page.locator(".solution").nth(29).waitFor();
  const expected = Array.from({ length: 30 }, (_, seed) => answer("append", seed))
    .flatMap(([[accepts], ...rest]) => [accepts ? "Accept" : "Reject", ...rest.map((values) => values.join(" "))]);
  assert.deepEqual(await page.locator(".solution dd").allTextContents(), expected);
  await page.emulateMedia({ media: "print" });
  await button(page, "Print").waitFor({ state: "hidden" });
  await done();
});

test("on a phone, playback waits until it is scrolled into view", async () => {
  const { page, done } = await start("?practice=append&seed=1", { ...PHONE, real: false });
  await submit(page, "append", answer("append", 1));
  await pass(page, 5_000);
  await page.getByText("just before the event").scrollIntoViewIfNeeded();
  await until(page, "the end of the playback", () => button(page, "Replay").isVisible());
  await done();
});

for (const [name, lang, options] of [["light desktop", "zh", {}], ["dark phone", "en", { ...PHONE, colorScheme: "dark" }]]) {
  test(`axe finds nothing and nothing overflows: ${name}, ${lang}`, async () => {
    const { page, done } = await start(`?practice=none&lang=${lang}`, options);
    const check = async (selector) => {
      await page.locator(selector).first().waitFor();
      await page.evaluate(load("axe-core").source);
      // Colours are judged at the end of their transitions.
      await page.evaluate(() => document.getAnimations().forEach((animation) => animation.finish()));
      const violations = await page.evaluate(async () => (await globalThis.axe.run()).violations);
      assert.deepEqual(violations.map((it) => `${it.id}: ${it.nodes[0].html}`), [], page.url());
      assert.ok(await page.evaluate(() => document.documentElement.scrollWidth) <= page.viewportSize().width, page.url());
    };
    await check("main [role=alert]");
    for (const kind of KINDS) {
      await page.goto(`${server.address}?practice=${kind}&seed=2`);
      await page.locator("[type=submit]").click();
      await check(".invalid");
      await submit(page, kind, answer(kind, kind === "election" ? 2 : 3));
      await check(".playback .node");
    }
    for (const query of ["election&worksheet=10", "bug&worksheet=2&key"]) {
      await page.goto(`${server.address}?seed=1&practice=${query}`);
      await check("article");
    }
    await done();
  });
}
