// The first screen, and the story from its first part to Figure 2.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { WITH_DRAWING, axeViolationsInBothThemes } from "./axe.mjs";
import { button, pass, ready, until, watchUntil } from "./browser.mjs";
import { centreOf, pointerOf } from "./pointer.mjs";
import { setUp } from "./visitor.mjs";

const visit = setUp();
const read = (name) => JSON.parse(readFileSync(new URL(`../../lessons/${name}.json`, import.meta.url), "utf8"));
const chapters = read("story");
const PHONE = { viewport: { width: 390, height: 700 }, hasTouch: true };
const LAPTOP = { viewport: { width: 1366, height: 650 } };

/** Each step selects a node or a bidder, and an entry of its menu by number. Most differ from the page's own solution. */
const ATTACKS = {
  "one-server": "alice:1 1:1",
  "late-copy": "bob:1 2:2 alice:1 1:1",
  "wait-for-both": "1:1",
  "alone": "1:2 bob:1 alice:1",
  "free-voting": "3:1 2:1",
  "equal-timeouts": "1:1",
  "anyone-wins": "1:1 3:1 3:2",
  "blind-appends": "alice:1 3:1",
  "counting": "1:1 3:1 3:2 3:2",
  "limits": "2:1 1:1",
};
const steps = (id) => ATTACKS[id]?.split(" ").map((step) => {
  const [subject, entry] = step.split(":");
  const client = ["alice", "bob"].indexOf(subject);
  return { subject: client < 0 ? `.node[data-node="${subject}"]` : `.named-client[data-client="${client}"]`, entry: Number(entry) };
}) ?? [];
const plain = (sentence) => sentence.replaceAll("*", "");
const turnEnds = (page) => until(page, "the end of the turn", async () => !/Pause|暂停/.test(await page.locator("footer").textContent()));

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

/** The parts of the card and the picture that are not wholly in view. */
const outOfView = (page) => page.locator(".lesson :is(.says, .headline, .request, .do > *, .button), .playback > .button, .receipt, .callout, .node .body, .stored-value, .story-rules mark, .node-table tr").evaluateAll((all) => all.filter((it) => {
  const own = it.getBoundingClientRect();
  // A callout that is positioned on the page is not clipped by the text's column.
  const region = it.matches(".callout.block") && getComputedStyle(it).position === "absolute" && !it.offsetParent?.matches(".words") ? null : it.closest(".words, .dock, .stage");
  const frames = [it.closest(".explanation"), region, it.closest("main")].filter(Boolean).map((frame) => frame.getBoundingClientRect());
  return own.height > 0 && frames.some((frame) => own.bottom > frame.bottom + 1 || own.top < frame.top - 1 || own.right > frame.right + 1 || own.left < frame.left - 1);
}).map((it) => it.textContent));

/** The words outside the picture and the header. */
const wordCount = async (page) => (await page.locator(".lesson, .story-rules").allInnerTexts()).join(" ").match(/\S*[\p{L}\d]\S*/gu).length;

test("the first screen shows a commit, a crash by one click and an election, in under 100 words [quick]", async (t) => {
  const page = await visit(t, "", { ...LAPTOP, lessons: true });
  const read = new Set();
  const watchFor = (text) => watchUntil(page, text, async () => {
    const lines = (await page.locator(".welcome-text, .demo-caption").allInnerTexts()).join("\n").split(/\n|(?<=\.) /);
    lines.forEach((line) => read.add(line));
    return lines.some((line) => line.includes(text));
  }, 20);
  assert.ok(await page.locator("a:visible, button:visible").count() <= 15);
  assert.ok((await page.locator(".welcome-text, .demo-caption").allInnerTexts()).join(" ").split(/\s+/).length < 70);
  await watchFor("have saved the value");
  await page.mouse.click(...await centreOf(page.getByRole("button", { name: "Node 1, leader" })));
  await watchFor("the value has survived");
  assert.ok([...read].join(" ").split(/\s+/).length <= 100, [...read].join(" "));

  await button(page, "Pause").click();
  const paused = await page.locator(".demo").innerHTML();
  await pass(page, 1_000);
  assert.equal(await page.locator(".demo").innerHTML(), paused);
  await button(page, "Open the sandbox").click();
  await page.locator(".page").getByRole("button", { name: /^Node 1, crashed/ }).waitFor();
});

test("the pointer leads from the first screen through each sentence of the tour to an election [quick]", async (t) => {
  const page = await visit(t, "", { ...LAPTOP, lessons: true });
  const pointer = await pointerOf(page, LAPTOP);
  const texts = read("en-tour").chapters;
  await pointer.select(page.getByRole("link", { name: "Raft in three minutes" }));
  await page.locator(".lesson .says").waitFor();
  await pass(page, 400);
  await pointer.select(button(page, "Pause"));
  for (const [index, sentence] of read("tour").flatMap(({ id }) => texts[id].says).entries()) {
    if (index > 0) await pointer.select(page.locator(".forward"));
    await until(page, sentence, () => page.locator(".lesson").getByText(sentence.replaceAll("*", "")).isVisible(), 10);
  }
  await pointer.select(page.getByRole("link", { name: "Step through an election" }));
  await page.locator(".election-text").waitFor();
});

for (const [language, query, options] of [["en", "", PHONE], ["zh", "", PHONE], ["en", "&embed", { viewport: { width: 800, height: 580 } }]]) {
  test(`every beat of the tour is in view: ${language}${query}`, async (t) => {
    const page = await visit(t, `?lesson=tour&lang=${language}${query}`, { ...options, reducedMotion: "reduce" });
    const end = page.locator(".lesson a.primary");
    await page.locator(".lesson .says").waitFor();
    while (!await end.isVisible()) {
      await pass(page, 400);
      await page.locator(".forward").click();
      assert.deepEqual(await outOfView(page), []);
    }
    assert.match(await end.getAttribute("href"), /lesson=invent-raft/);
    await page.locator(".lesson a[href*=election]").click();
    await page.locator(".election-text").waitFor();
  });
}

test("a click on the leader before the wasm has loaded crashes it", async (t) => {
  let release;
  const isReleased = new Promise((resolve) => { release = resolve; });
  const delayWasm = (page) => page.route("**/*.wasm", async (route) => { await isReleased; await route.continue(); });
  const page = await visit(t, "", { ...LAPTOP, real: true, lessons: true, before: delayWasm });
  await page.locator('.first .stage:visible [data-node="1"]').click();
  release();
  await ready(page);
  await page.getByRole("button", { name: "Node 1, crashed" }).waitFor();
  assert.equal(await page.locator(".receipt").textContent(), "✓ x = 1 saved");
});

for (const [language, screen, options, query = ""] of [["en", "laptop", LAPTOP], ["en", "phone", PHONE], ["zh", "phone", PHONE], ["en", "projector", {}, "&projector"]]) {
  test(`the story can be finished, with everything in view and nothing named early: ${language}, ${screen}`, async (t) => {
    const page = await visit(t, `?lang=${language}${query}`, { ...options, lessons: true, reducedMotion: "reduce" });
    const [text, problems] = [read(`${language}-story`), []];
    const press = async (selector) => {
      await page.locator(selector).first()[options.hasTouch ? "tap" : "click"]();
      await pass(page, 550);
    };
    const expectText = async (index, sentence) => {
      const report = (problem) => problems.push(`${chapters[index].id}, ${sentence.slice(0, 25)}: ${problem}`);
      assert.ok((await page.locator(".lesson").textContent()).includes(plain(sentence)), `${chapters[index].id}: ${sentence}`);
      for (const hidden of await outOfView(page)) report(`hides ${hidden.slice(0, 30)}`);
      if (screen === "laptop" && await wordCount(page) > 70) report(`has ${await wordCount(page)} words`);
      const laterWords = chapters.slice(index + 1).flatMap(({ id }) => FIRST_USES[id] ?? []);
      if (laterWords.length === 0) return;
      // The progress bar names the later parts.
      const shown = (await page.locator("main").ariaSnapshot()).replace(/button "\d+\. .*/g, "");
      for (const words of laterWords) if (words.test(shown)) report(`names ${shown.match(words)}`);
    };
    const readBeats = async (index, sentences) => {
      for (const [beat, sentence] of sentences.entries()) {
        if (beat > 0) await press(".forward.primary");
        await expectText(index, sentence);
      }
    };
    await page.getByRole("link", { name: text.title }).click();
    await page.locator(".lesson").waitFor();

    for (const [index, { id, activity }] of chapters.entries()) {
      const words = text.chapters[id];
      await readBeats(index, words.says);
      if (activity === "summary") break;
      for (const { subject, entry } of steps(id)) {
        await press(`${subject} .target`);
        await press(`.action-menu > :nth-child(${entry})`);
        await turnEnds(page);
      }
      if (activity.compare) await press(".choices .button");
      // The wrong repairs come first, because the right one ends the chapter.
      for (const [choice, { flaw }] of [...(activity.repair?.trials ?? activity.rematch ?? []).entries()].sort(([, a], [, b]) => !a.flaw - !b.flaw)) {
        await press(`.choices > :nth-child(${choice + 1})`);
        await readBeats(index, words.trials[choice].shows);
        if (flaw || activity.rematch) await press(".lesson .primary");
      }
      if (words.shows) await expectText(index, words.shows.at(-1));
      await press(".forward:not([aria-disabled])");
    }
    assert.deepEqual(problems, []);
    await press(".story-figure summary");
    await press(".story-figure details a");
    await page.locator(".lesson").getByText(text.chapters[text.figure[0].rules[0].chapter].says[0]).waitFor();
  });
}

test("by keyboard, the focus goes to each task, then to the way forward, and Enter never gives up", async (t) => {
  const page = await visit(t, "?lesson=invent-raft", { ...LAPTOP, reducedMotion: "reduce" });
  const text = read("en-story").chapters;
  const key = async (name) => {
    await page.keyboard.press(name);
    await pass(page, 350);
    await page.locator("#page :focus").waitFor({ state: "attached" });
  };
  const hasFocus = async (selector) => await page.locator(`${selector}:focus`).count() > 0;
  const tabTo = async (selector, direction = "Tab") => {
    for (let presses = 0; !await hasFocus(selector); presses += 1) {
      assert.ok(presses < 10, `${selector} is too far away`);
      await page.keyboard.press(direction);
    }
  };
  await page.locator(".lesson").waitFor();
  for (const { id, activity } of chapters.slice(0, -1)) {
    for (let beat = 1; beat < text[id].says.length; beat += 1) await key("Enter");
    if (text[id].asks && !activity.rematch) await page.locator(".question h1:focus").waitFor();
    if (activity.attack) {
      await key("Enter");
      assert.equal(await page.locator(".question h1").textContent(), text[id].asks);
    }
    for (const { subject, entry } of steps(id)) {
      const isBehind = await page.locator(subject).evaluate((it) => it.compareDocumentPosition(document.activeElement) & Node.DOCUMENT_POSITION_FOLLOWING);
      await tabTo(subject, isBehind ? "Shift+Tab" : "Tab");
      await key("Enter");
      await tabTo(`.action-menu > :nth-child(${entry})`);
      await key("Enter");
      await turnEnds(page);
    }
    const choice = activity.compare ? 2 : activity.repair?.trials.findIndex(({ flaw }) => !flaw);
    if (choice !== undefined) {
      await tabTo(`.choices > :nth-child(${choice + 1})`);
      for (let beat = 0; beat < (text[id].trials?.[choice].shows.length ?? 1); beat += 1) await key("Enter");
    }
    if (activity.explore) await tabTo(".forward");
    if (activity.attack || activity.repair) await page.locator(".forward.primary:focus").waitFor();
    await key("Enter");
  }
  await page.locator(".story-figure").waitFor();
});

test("in a figure, the rules so far leave room for the chapter's text", async (t) => {
  const page = await visit(t, "?embed&lesson=invent-raft&chapter=20", { viewport: { width: 800, height: 580 } });
  await page.locator(".lesson .says").waitFor();
  await pass(page, 400);
  assert.deepEqual(await outOfView(page), []);
});

test("axe finds nothing on the first screen or in the story, in light and dark", async (t) => {
  const story = ["late-copy", "silence", "majority", "own-term", "figure-2"].map((id) => `?lesson=invent-raft&chapter=${chapters.findIndex((it) => it.id === id) + 1}`);
  for (const url of ["", ...story]) {
    const page = await visit(t, url, { real: true, lessons: true, reducedMotion: "reduce" });
    await page.locator("h1").first().waitFor();
    assert.deepEqual(await axeViolationsInBothThemes(page, WITH_DRAWING), [], url);
    await page.close();
  }
});
