// Checks the layout of every screen and panel on four devices, and of exported slides. See layout-cases.mjs for the sample.

import assert from "node:assert/strict";
import { test } from "node:test";
import { button, forceTimeout, load, pass, until } from "./browser.mjs";
import { assertLayout, isSampled } from "./layout-cases.mjs";
import { findFaults } from "./layout.mjs";
import { QUESTION, SCREENS, openScreen, typeQuestion } from "./screens.mjs";
import { FIGURE_8, LINKS, RIVAL_WRITES, download, setUp, showShare } from "./visitor.mjs";

const visit = setUp();
const DEVICES = {
  laptop: { viewport: { width: 1366, height: 650 } },
  tablet: { viewport: { width: 820, height: 1180 }, hasTouch: true },
  phone: { viewport: { width: 390, height: 664 }, hasTouch: true },
  "short phone": { viewport: { width: 375, height: 548 }, hasTouch: true },
};

/** A short phone may have to scroll to each of the things that other devices show at once. */
async function findFaultsWhileScrolling(page, inView) {
  const faults = await findFaults(page, { minSize: 12, inView: [] });
  for (const selector of inView) {
    await page.locator(selector).evaluateAll((all) => all.forEach((element) => element.scrollIntoView({ block: "nearest" })));
    faults.push(...await findFaults(page, { minSize: 12, inView: [selector] }));
  }
  return [...new Set(faults)];
}

async function saveShot(page, name) {
  if (process.env.RAFTWERK_SHOTS) await page.screenshot({ path: `${process.env.RAFTWERK_SHOTS}/${name.replace(/\W+/g, "_")}.png` });
}

for (const [name, screen] of Object.entries(SCREENS)) {
  for (const [device, options] of Object.entries(DEVICES)) {
    const label = `${name}, ${device}`;
    if (!isSampled(label, 6)) continue;
    test(`a screen shows what it is about: ${label}`, async (t) => {
      const page = await visit(t, screen.url, options);
      await openScreen(page, screen);
      const evidence = screen.keepsLogs && device === "tablet" ? [".node .body", ".node-table tbody th"] : [];
      const faults = device === "short phone"
        ? await findFaultsWhileScrolling(page, screen.inView)
        : await findFaults(page, { minSize: 12, inView: [...screen.inView, ...evidence] });
      await saveShot(page, label);
      assertLayout(label, faults);
    });
  }
}

const SMALL_PHONES = [{ width: 375, height: 548 }, { width: 320, height: 480 }, { width: 568, height: 320 }];
const PLACES_WITH_BAR = {
  tour: "lesson=tour&chapter=3&beat=last",
  story: "lesson=invent-raft&chapter=2&beat=last",
  lesson: "lesson=log-repair&beat=last",
  task: "lesson=who-leads&chapter=6",
  election: "election",
  sandbox: `view=simple${RIVAL_WRITES}`,
  protocol: `view=protocol${RIVAL_WRITES}`,
};

/** Runs in the page. Finds what is wrong with the forward button, and with a sentence or a focused control above it. */
function barFaults() {
  const isUncovered = (element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return y + height <= innerHeight && element.contains(document.elementFromPoint(x + width / 2, y + height / 2));
  };
  const faults = [];
  const bar = document.querySelector(".page > footer");
  if (!isUncovered(bar.querySelector(".forward") ?? bar.querySelector(".transport .play"))) faults.push("the forward button is out of view");
  const startsAboveBar = (part) => part.checkVisibility() && part.getBoundingClientRect().top < bar.getBoundingClientRect().top - 1;
  if ([...bar.querySelectorAll(".transport, .forward")].some(startsAboveBar)) faults.push("the buttons overflow the bar");
  const beats = document.querySelector(".beats");
  if (innerHeight > innerWidth && beats?.scrollHeight > beats?.clientHeight + 1) faults.push("the sentence is cut");
  const scroller = document.querySelector("#page");
  const { scrollTop } = scroller;
  for (const control of bar.querySelectorAll(".back, .forward, .transport button")) control.focus();
  if (scroller.scrollTop !== scrollTop) faults.push("the focus in the bar scrolls the page");
  for (const control of document.querySelectorAll(".words .button, .page > footer :is(button, input, select, [tabindex])")) {
    control.focus();
    if (control === document.activeElement && !isUncovered(control)) faults.push(`the focused control is hidden: ${control.textContent}`);
  }
  return faults;
}

for (const [lang, viewports] of [["en", SMALL_PHONES], ["zh", SMALL_PHONES.slice(0, 1)]]) {
  test(`the bottom bar is in view on a small phone, and hides no focused control: ${lang}`, async (t) => {
    const faults = [];
    for (const [place, query] of Object.entries(PLACES_WITH_BAR)) {
      for (const viewport of viewports) {
        const page = await visit(t, `?lang=${lang}&${query}`, { viewport, hasTouch: true, reducedMotion: "reduce" });
        await page.locator(".page > footer").waitFor();
        faults.push(...(await page.evaluate(barFaults)).map((fault) => `${place} ${viewport.width}x${viewport.height}: ${fault}`));
        await page.close();
      }
    }
    assert.deepEqual(faults, []);
  });
}

test("Share fits a laptop without scrolling, for a run and a lesson in both languages", async (t) => {
  for (const url of [RIVAL_WRITES, `?lang=zh${RIVAL_WRITES}`, "?lesson=log-repair", "?lang=zh&lesson=who-leads"]) {
    const page = await visit(t, url, DEVICES.laptop);
    await page.locator(".node").first().waitFor();
    await showShare(page);
    assert.equal(await page.locator(".drawer").evaluate((drawer) => drawer.scrollHeight - drawer.clientHeight), 0, url);
    if (url.includes("#")) {
      // The answer to a question moves the other sections down, but never the link.
      await page.locator("#question").fill(QUESTION);
      assert.deepEqual(await findFaults(page, { inView: [".answer-preview", ".share-panel .primary"] }), [], url);
    }
    await page.close();
  }
});

/** Runs in an exported SVG. Finds text in the slide's margins, and text that leaves the cell of the table behind it. */
function slideFaults() {
  const MARGIN = 40;
  const cells = [...document.querySelectorAll("svg > g:nth-of-type(3) rect")].map((cell) => cell.getBoundingClientRect());
  return [...document.querySelectorAll("text")].flatMap((text) => {
    const { left, right, top, bottom, width, height } = text.getBoundingClientRect();
    const isBehind = (cell) => cell.left < left + width / 2 && left + width / 2 < cell.right && cell.top < top + height / 2 && top + height / 2 < cell.bottom;
    const cell = cells.findLast(isBehind);
    if (cell && (left < cell.left - 1 || right > cell.right + 1)) return [`outside its cell: ${text.textContent}`];
    const gap = Math.min(left, innerWidth - right, top + height / 4, innerHeight - bottom + height / 4);
    return width > 0 && gap < MARGIN ? [`in the margin: ${text.textContent}`] : [];
  });
}

/** Exports the slide from the open Share panel, and opens it in a page of its own. */
async function openSlide(page) {
  await page.locator("details:has(.slide-preview) > summary").click();
  const { bytes } = await download(page, /SVG/);
  const viewer = await page.context().newPage();
  await viewer.setViewportSize({ width: 1920, height: 1080 });
  await viewer.setContent(`<body style="margin: 0"><main>${bytes}</main>`);
  await viewer.evaluate(() => document.fonts.ready);
  return viewer;
}

for (const [name, link] of Object.entries({ ...LINKS, rivals: RIVAL_WRITES, lesson: "&lesson=log-repair&beat=last" })) {
  for (const query of ["lang=en", "lang=zh", "lang=en&view=protocol", "lang=zh&view=protocol"]) {
    const label = `slide ${name} ${query}`;
    if (!isSampled(label, 6)) continue;
    test(`an exported slide is legible and has margins: ${label}`, async (t) => {
      const page = await visit(t, `?${query}${link}`, DEVICES.phone);
      await page.locator(".node").first().waitFor();
      await showShare(page);
      const slide = await openSlide(page);
      await saveShot(slide, label);
      assertLayout(label, [...await findFaults(slide, { minSize: 18, inView: ["svg"] }), ...await slide.evaluate(slideFaults)]);
    });
  }
}

test("a slide and its preview show the question instead of the answer", async (t) => {
  const page = await visit(t, RIVAL_WRITES, DEVICES.laptop);
  await typeQuestion(page);
  const slide = await openSlide(page);
  const text = (await slide.locator("text").allTextContents()).join(" ");
  assert.ok(text.includes(QUESTION), text);
  assert.doesNotMatch(text, /lost|conflict|saved/);
  assert.deepEqual(await slide.evaluate(slideFaults), []);
  await slide.locator("text", { hasText: "x=1" }).first().evaluate((entry) => entry.setAttribute("textLength", 200));
  assert.deepEqual(await slide.evaluate(slideFaults), ["outside its cell: x=1"]);

  const { width, height } = load("pngjs").PNG.sync.read((await download(page, "Image (PNG)")).bytes);
  assert.deepEqual([width, height], [1920, 1080]);
  const preview = () => page.locator(".slide-preview").evaluate((canvas) => canvas.toDataURL());
  const withQuestion = await preview();
  await page.locator("#question").fill("");
  await until(page, "the preview changes", async () => await preview() !== withQuestion);
});

test("a class scans a question from the projector, and neither screen answers it before See what happens", async (t) => {
  const projector = await visit(t, `?projector${RIVAL_WRITES}`, { hasTouch: true });
  const assertNoAnswer = async (page) => assert.doesNotMatch(await page.locator("main").ariaSnapshot(), /lost|conflict/);
  await button(projector, "Share").tap();
  await projector.locator("#question").fill(QUESTION);
  await assertNoAnswer(projector);
  await button(projector, "Show QR code").tap();
  await projector.getByText("other devices cannot open it").waitFor();
  await pass(projector, 500);
  const { data, width, height } = load("pngjs").PNG.sync.read(await projector.screenshot());
  const phone = await visit(t, load("jsqr")(new Uint8ClampedArray(data), width, height).data, DEVICES.phone);
  assert.equal(await button(phone, "Exit").count(), 0);
  await button(projector, "Show the cluster").tap();

  for (const page of [projector, phone]) {
    await pass(page, 500);
    assert.equal(await page.locator("h1").textContent(), QUESTION);
    assert.match(await page.locator(".recap").textContent(), /Nodes 1 and 2 were cut off.*healed/);
    assert.deepEqual(await findFaults(page, { minSize: 12, inView: [".recap li", ".node .body", ".entry", ".lesson .primary"] }), []);
    await assertNoAnswer(page);
    await button(page, "See what happens").tap();
    await until(page, "the answer", () => button(page, "Back to the question").isVisible());
    assert.match(await page.locator("h1").textContent(), /x\s=\s1 was lost/);
  }
  await button(projector, "Exit").tap();
  await button(projector, "Settings").waitFor();
});

test("the code of a long question about Figure 8 decodes at two thirds of a projector's size, and one press shows the cluster", async (t) => {
  const page = await visit(t, `?projector${FIGURE_8}`, { viewport: { width: 1280, height: 720 }, deviceScaleFactor: 2 / 3 });
  const question = "Node 1 copied x = 2 to a majority in term 3, and then it crashed. Node 5, which has x = 3 from term 2 at that same index, has since won the election for term 4. Which of the two writes will be committed?".slice(-200);
  await typeQuestion(page, question);
  await button(page, "Show QR code").click();
  const code = page.getByRole("img", { name: "QR code" });
  assert.ok((await code.boundingBox()).height > 0.95 * 720);
  const { data, width, height } = load("pngjs").PNG.sync.read(await page.screenshot());
  assert.equal(height, 480);
  const phone = await visit(t, load("jsqr")(new Uint8ClampedArray(data), width, height).data, DEVICES.phone);
  assert.match(await phone.locator("h1").textContent(), /Which of the two writes will be committed\?$/);

  await page.keyboard.press("ArrowRight");
  await code.waitFor({ state: "detached" });
  await button(page, "See what happens").waitFor();
  await page.keyboard.press("ArrowLeft");
  await code.waitFor();
});

for (const [width, height] of [[640, 460], [800, 580]]) {
  test(`an embed of ${width} by ${height} shows the button that its text recommends`, async (t) => {
    const page = await visit(t, "?embed", { viewport: { width, height } });
    await forceTimeout(page, 1);
    assert.deepEqual(await findFaults(page, { minSize: 12, inView: [".headline", ".node .body", ".playback > .round > :first-child"] }), []);
  });
}
