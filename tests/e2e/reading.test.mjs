// The story and the lessons as pages to read, and their figures.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { axeViolations } from "./axe.mjs";
import { button, site } from "./browser.mjs";
import { FOLDER, LANGUAGES, describe, figureUrl, figures, screenOf, showFigure } from "./figures.mjs";
import { setUp } from "./visitor.mjs";

const visit = setUp();
const STATIC = { real: true, before: () => {} };
const read = (path) => readFileSync(`${site}/${path}`, "utf8");
const text = (name) => JSON.parse(readFileSync(new URL(`../../lessons/${name}.json`, import.meta.url), "utf8"));
const recorded = (language) => JSON.parse(readFileSync(new URL(`${language}.json`, FOLDER), "utf8"));
const letters = (html) => html.replace(/<\/?[a-z][^>]*>|&\w+;|[^\p{L}\d]/gu, "");

/** The chapters of each lesson, by name. */
const lessons = (language, words = text(language)) => text("all").filter(({ chapters }) => chapters).map(({ name }) => [name, words[name].chapters]);
const withoutFolds = (html) => html.replace(/<details>.*?<\/details>/gs, "");

for (const language of LANGUAGES) {
  test(`each lesson is listed or names its successor, and has its pictures and its whole text, with the answers folded: ${language}`, () => {
    for (const [name, chapters] of lessons(language)) {
      const html = read(`read/${language}/${name}.html`);
      const [whole, unfolded] = [html, withoutFolds(html)].map(letters);
      const { successor, note_chapter } = text(language)[name];
      assert.equal(read(`read/${language}/index.html`).includes(`href="${name}.html"`), !successor, name);
      if (successor) assert.ok(html.includes(`href="${successor.name}.html"`), name);
      assert.equal(withoutFolds(html).match(/<img /g)?.length, chapters.length - (note_chapter ? 1 : 0), `every chapter of ${name} has a picture`);
      for (const { says, asks, then } of chapters.flatMap((it) => [it, it.why ?? []].flat())) {
        for (const part of [says, asks, then].flatMap((it) => it?.split(/Rule:|规则：/) ?? [])) assert.ok(whole.includes(letters(part)), `${name}: ${part}`);
        if (then) assert.equal(unfolded.includes(letters(then).slice(0, 60)), !asks, `${name}: ${then}`);
      }
      assert.doesNotMatch(html, /\{\w+\}|>(reading|lessons|story)-[-a-z]+</, name);
    }
  });

  test(`the story reads straight through, folds only the wrong repairs, and has no instructions: ${language}`, () => {
    const html = read(`read/${language}/invent-raft.html`);
    const [whole, unfolded] = [html, withoutFolds(html)].map(letters);
    for (const { id, activity } of text("story")) {
      const { says, shows = [], rule = "", hints = [], trials = [] } = text(`${language}-story`).chapters[id];
      for (const sentence of [...says, ...shows, rule]) assert.ok(unfolded.includes(letters(sentence)), sentence);
      for (const hint of hints) assert.ok(!whole.includes(letters(hint)), hint);
      for (const [index, trial] of trials.entries()) {
        const told = letters(trial.shows.join(""));
        assert.deepEqual([whole.includes(told), unfolded.includes(told)], [true, !activity.repair?.trials[index].flaw], trial.choice);
      }
    }
  });

  test(`the figures were drawn from the current runs, and each is on its page: ${language} [quick]`, () => {
    const drawn = Object.entries(recorded(language)).map(([name, { source }]) => [name, source]);
    assert.deepEqual(drawn, figures(language).map(({ name, source }) => [name, source]), "run `cargo xtask fix figures`");
    for (const { name, lesson } of figures(language)) assert.ok(read(`read/${language}/${lesson}.html`).includes(`figures/${name}.svg`), name);
  });

  test(`a sample of the figures shows what the simulator shows: ${language}`, async (t) => {
    for (const figure of figures(language).filter((_, index) => index % 40 === 20 * LANGUAGES.indexOf(language))) {
      const page = await visit(t, figureUrl(language, figure), screenOf(figure));
      await showFigure(page, figure);
      const drawn = letters(read(`read/${language}/figures/${figure.name}.svg`));
      assert.equal(await describe(page), recorded(language)[figure.name].description, figure.name);
      for (const label of await page.locator(".stage .node text:visible").allTextContents()) assert.ok(drawn.includes(letters(label)), `${figure.name}: ${label}`);
      await page.close();
    }
  });
}

test("without scripts, the first screen leads to the story, whose wrong repairs unfold and print", async (t) => {
  const page = await visit(t, "", { ...STATIC, javaScriptEnabled: false });
  await page.locator("noscript a").first().click();
  await page.getByRole("link", { name: "Invent Raft" }).click();
  const { trials } = text("en-story").chapters.copy;
  const shown = () => Promise.all(trials.map(async ({ shows }) => letters(await page.locator("main").innerText()).includes(letters(shows.at(-1)))));
  await page.getByText(trials[1].choice).click();
  assert.deepEqual(await shown(), [false, true, true]);
  await page.emulateMedia({ media: "print" });
  assert.deepEqual(await shown(), [true, true, true]);
});

test("one click on a figure of the story plays its run to the moment that the figure shows", async (t) => {
  const page = await visit(t, "read/en/invent-raft.html", STATIC);
  await page.locator("#chapter-21 > .scene figure").click();
  await page.frameLocator("iframe").locator(".callout", { hasText: "I won’t vote for node 3." }).waitFor();
});

test("a selected figure runs its chapter in place, and nothing loads the simulator earlier", async (t) => {
  const requests = [];
  const page = await visit(t, "read/zh/log-repair.html", { real: true, before: (it) => it.on("request", (request) => requests.push(request.url())) });
  assert.deepEqual(requests.filter((url) => !/(\.html|\.svg|\.woff2|reading\.(css|js))$/.test(url)), []);
  const expectFirstBeat = (index) => page.frameLocator("iframe").locator(".lesson").getByText(text("zh")["log-repair"].chapters[index].says.split("。")[0]).waitFor();
  await page.locator("#chapter-2 > .scene figure").click();
  await expectFirstBeat(1);
  await page.locator("#chapter-1 > .scene figure a").press("Enter");
  await expectFirstBeat(0);
  await button(page, "关闭模拟器").click();
  assert.equal(await page.locator("iframe").count(), 0);
  await page.locator("#chapter-1 > .scene figure a:focus").waitFor();
});

test("an exercise runs in place, with the controls that it needs", async (t) => {
  const page = await visit(t, "read/en/leader-reads.html", STATIC);
  await page.locator("#chapter-4 > figure a").click();
  await page.frameLocator("iframe").getByRole("button", { name: "Heal", exact: true }).waitFor();
});

test("the list of lessons and a lesson's Share lead to the reading pages", async (t) => {
  const titleAfter = async (page, name) => {
    const [tab] = await Promise.all([page.context().waitForEvent("page"), page.getByRole("link", { name }).click()]);
    return tab.locator("h1").textContent();
  };
  assert.equal(await titleAfter(await visit(t, "?screen=lessons&lang=zh"), "以文章形式阅读"), "学习 Raft");
  const page = await visit(t, "?lesson=snapshots");
  await page.locator(".lesson").waitFor();
  await button(page, "Share").click();
  await page.getByText("For a class").click();
  assert.equal(await titleAfter(page, "Read as an article"), text("en").snapshots.title);
});

test("axe finds nothing on a reading page of any kind, and none is wider than a phone", async (t) => {
  const page = await visit(t, "read/en/", { ...STATIC, viewport: { width: 320, height: 740 } });
  const errors = [];
  page.on("console", (message) => errors.push(message.text()));
  for (const [language, colorScheme] of [["en", "light"], ["zh", "dark"]]) {
    await page.emulateMedia({ colorScheme });
    for (const name of ["index", "invent-raft", "log-repair", "slow-disk", "leader-dies"]) {
      await page.goto(new URL(`../${language}/${name}.html`, page.url()).href);
      if (name !== "index") await page.getByRole("checkbox").check();
      assert.equal(await page.locator("details:not([open])").count(), 0);
      const violations = await axeViolations(page, { preload: false });
      errors.push(...violations.map((violation) => `${name}: ${violation}`));
      if (await page.evaluate(() => document.documentElement.scrollWidth > innerWidth)) errors.push(`${name} is too wide`);
    }
  }
  assert.deepEqual(errors, []);
});
