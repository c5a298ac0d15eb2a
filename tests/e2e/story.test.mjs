// The first screen, and the story from its first part to Figure 2.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { button, load, pass, until } from "./browser.mjs";
import { setUp } from "./visitor.mjs";

const visit = setUp();
const read = (name) => JSON.parse(readFileSync(new URL(`../../lessons/${name}.json`, import.meta.url), "utf8"));
const chapters = read("story");
const PHONE = { viewport: { width: 390, height: 700 }, hasTouch: true };
const LAPTOP = { viewport: { width: 1366, height: 650 } };

/** The toolbar's actions with their targets. Most differ from the solution that the page shows. */
const ATTACKS = {
  "one-server": "write crash:1",
  "late-copy": "write partition write crash:1",
  "wait-for-both": "crash:1",
  "alone": "partition write:2 write:1",
  "free-voting": "timeout:3 timeout:2",
  "equal-timeouts": "crash:1",
  "anyone-wins": "crash:1 restart:3 timeout:3",
  "blind-appends": "write restart:3",
  "counting": "crash:1 restart:3 timeout:3 timeout:3",
  "limits": "crash:2 crash:1",
};

/** The words that nothing on the page may use before a chapter. */
const FIRST_USES = {
  "takeover": /heartbeat|timeout/i,
  "majority": /vote|candidate|majority/i,
  "election": /leader|follower|election|\bnode/i,
  "one-vote": /\bterm/i,
  "log": /\blog\b|index|entry|commit/i,
  "check": /consistency/i,
  "rematch": /RequestVote|AppendEntries|state machine/,
};

async function axeFindings(page) {
  await page.evaluate(load("axe-core").source);
  // A drawing's words are not in the order of its accessible name.
  const { violations } = await page.evaluate(() => globalThis.axe.run({ rules: { "label-content-name-mismatch": { enabled: false } } }));
  return violations.map((it) => `${it.id}: ${it.nodes[0].html}`);
}

/** The parts of the card and the picture that are not wholly in view. */
const outOfView = (page) => page.locator(".lesson :is(.says, .headline, .button), .story-clients li, .stored-value, .tools button, .node-table tr").evaluateAll((all) => all.filter((it) => {
  const own = it.getBoundingClientRect();
  const frames = [it.closest(".explanation"), it.closest(".words, .dock"), it.closest("main")].filter(Boolean).map((frame) => frame.getBoundingClientRect());
  return own.height > 0 && frames.some((frame) => own.bottom > frame.bottom + 1 || own.right > frame.right + 1 || own.left < frame.left - 1);
}).map((it) => it.textContent));

test("the first screen has at most 14 controls, and moves unless it is paused or motion is reduced", async (t) => {
  const moves = async (page) => {
    const before = await page.locator(".demo").innerHTML();
    await pass(page, 1_000);
    return before !== await page.locator(".demo").innerHTML();
  };
  const page = await visit(t, "", { ...LAPTOP, lessons: true });
  assert.ok(await page.locator("a:visible, button:visible, [tabindex='0']:not([inert] *)").count() <= 14);
  assert.ok(await moves(page));
  await until(page, "the write on all nodes", async () => await page.locator(".stored-value").count() === 5);
  await button(page, "Pause").click();
  assert.ok(!await moves(page));
  assert.ok(!await moves(await visit(t, "", { lessons: true, reducedMotion: "reduce" })));
});

for (const [language, screen, options, query = ""] of [["en", "laptop", LAPTOP], ["en", "phone", PHONE], ["zh", "phone", PHONE], ["en", "projector", {}, "&projector"]]) {
  test(`the story can be finished, with everything in view and nothing named early: ${language}, ${screen}`, { timeout: 400_000 }, async (t) => {
    const page = await visit(t, `?lang=${language}${query}`, { ...options, lessons: true, reducedMotion: "reduce" });
    const [text, problems] = [read(`${language}-story`), []];
    const press = async (selector) => {
      await page.locator(selector).first().click();
      await pass(page, 400);
    };
    const expectText = async (index, sentence) => {
      assert.ok((await page.locator(".lesson").textContent()).includes(sentence), `${chapters[index].id}: ${sentence}`);
      problems.push(...(await outOfView(page)).map((it) => `${chapters[index].id} hides: ${it.slice(0, 30)}`));
      const shown = await page.locator("main").ariaSnapshot();
      for (const { id } of chapters.slice(index + 1)) if (FIRST_USES[id]?.test(shown)) problems.push(`${chapters[index].id} names: ${shown.match(FIRST_USES[id])}`);
    };
    const skipRun = async () => { if (!await page.locator(".lesson .primary").count()) await press(".lesson .do > button"); };
    await page.getByRole("link", { name: text.title }).click();
    await page.locator(".lesson").waitFor();

    for (const [index, { id, activity }] of chapters.entries()) {
      const words = text.chapters[id];
      await expectText(index, words.says);
      if (activity === "summary") break;
      for (const action of ATTACKS[id]?.split(" ") ?? []) {
        const [tool, target] = action.split(":");
        await press(`[data-action=${tool}]`);
        if (target) await press(`.node[data-node="${target}"]`);
        await until(page, "the end of the turn", async () => !/Pause|暂停/.test(await page.locator("footer").textContent()));
      }
      if (activity === "watch" || activity.compare) {
        await press(".lesson .button");
        await skipRun();
      }
      // The wrong repairs come first, because the right one ends the chapter.
      for (const [choice, { flaw }] of [...(activity.repair ?? activity.rematch ?? []).entries()].sort(([, a], [, b]) => !a.flaw - !b.flaw)) {
        await press(`.choices > :nth-child(${choice + 1})`);
        await expectText(index, words.trials[choice].says);
        await press(".lesson .primary");
        await skipRun();
        await expectText(index, words.trials[choice].then);
        if (flaw || activity.rematch) await press(".lesson .primary");
      }
      if (words.then) await expectText(index, words.then);
      await press(".lesson .do > button");
    }
    assert.deepEqual(problems, []);
    await press(".story-figure a");
    await page.locator(".lesson").getByText(text.chapters[text.figure[0].rules[0].chapter].says).waitFor();
  });
}

test("in a figure, the rules so far leave room for the chapter's text", async (t) => {
  const page = await visit(t, "?embed&lesson=invent-raft&chapter=20", { viewport: { width: 800, height: 580 } });
  await page.locator(".lesson .says").waitFor();
  assert.deepEqual(await outOfView(page), []);
});

test("axe finds nothing on the first screen or in the story, in light and dark", async (t) => {
  const story = ["late-copy", "silence", "majority", "own-term", "figure-2"].map((id) => `?lesson=invent-raft&chapter=${chapters.findIndex((it) => it.id === id) + 1}`);
  for (const url of ["", ...story]) {
    const page = await visit(t, url, { real: true, lessons: true, reducedMotion: "reduce" });
    await page.locator("h1").first().waitFor();
    for (const colorScheme of ["light", "dark"]) {
      await page.emulateMedia({ colorScheme });
      assert.deepEqual(await axeFindings(page), [], url);
    }
  }
});
