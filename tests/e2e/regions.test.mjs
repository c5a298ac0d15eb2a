// The regions around the cluster view: they hold still, and a small screen shows the logs before the controls.

import assert from "node:assert/strict";
import { test } from "node:test";
import { ask, button, elect, forceTimeout, node, pass, skipBeats, until } from "./browser.mjs";
import { setUp } from "./visitor.mjs";

const visit = setUp();
const LAPTOP = { width: 1366, height: 650 };
const PHONE = { width: 390, height: 664 };
const SCREENS = [["laptop", "", LAPTOP], ["projector", "&projector", { width: 1280, height: 720 }], ["phone", "", PHONE]];
const [STAGE, ROWS, LEGEND] = [".page > .stage", ".dock tbody th", ".dock .legend li"];
/** Asks which of two writes survives a partition. */
const QUESTION = "#1.AAEDAQQA3AsBuBcC6AcPAAAFBwMFBA0PARIE28ty-oB8ANvNQQQXAQIBAgwBAAEBDAQAAgEYAAAABDUbP10HATAVV2hpY2ggd3JpdGUgc3Vydml2ZXM_AAgwALCasAIBmpzr6gslgJ9kg";

async function show(t, url, viewport) {
  const page = await visit(t, url, { viewport, reducedMotion: "reduce", hasTouch: viewport === PHONE });
  await page.locator(".node").first().waitFor();
  await pass(page, 350);
  return page;
}

const boxes = (page, selector) => page.locator(selector).evaluateAll((all) => all.map((element) => {
  const { x, y, width, height } = element.getBoundingClientRect();
  return [x, y, width, height].map(Math.round).join(" ");
}));

/** Checks that the elements exist, and are neither cut nor covered at their top or bottom. */
async function assertInView(page, selector) {
  const elements = page.locator(`${selector}:visible`);
  assert.ok(await elements.count() > 0, selector);
  const hiddenTexts = await elements.evaluateAll((all) => all.filter((element) => {
    const { x, width, top, bottom } = element.getBoundingClientRect();
    return [top + 2, bottom - 2].some((y) => !element.closest("tbody, ul, summary").contains(document.elementFromPoint(x + width / 2, y)));
  }).map((element) => element.textContent));
  assert.deepEqual(hiddenTexts, [], selector);
}

for (const [screen, query, viewport] of SCREENS) {
  test(`the cluster view has one place in the sandbox, in both protocols: ${screen}`, async (t) => {
    const page = await show(t, `?${query}`, viewport);
    const place = await boxes(page, STAGE);
    for (const protocol of ["classic", "kraft"]) {
      await ask(page, { scenario: { format: 1, protocol: { [protocol]: {} } } });
      const replica = await elect(page);
      for (const action of [
        () => ask(page, { apply: { append: { replica, key: 0, value: "7", count: 9 } } }),
        () => button(page, "Partition").click(),
        () => button(page, "Cancel").click(),
        () => node(page, 1).click(),
        () => page.locator("footer .branches").dispatchEvent("click"),
        () => page.locator(".drawer .close").click(),
      ]) {
        await action();
        await pass(page, 100);
        assert.deepEqual(await boxes(page, STAGE), place, `${protocol}: ${action}`);
      }
    }
  });

  test(`the cluster view has one place from a lesson's first beat to its challenge: ${screen}`, async (t) => {
    const page = await show(t, `?lesson=write-done${query}`, viewport);
    const place = await boxes(page, STAGE);
    await until(page, "the challenge", async () => {
      await page.keyboard.press("PageDown");
      assert.deepEqual(await boxes(page, STAGE), place);
      return await page.locator(".lesson .title").getByText("5 of 5").count() > 0;
    });
  });

  test(`a callout outside the picture moves nothing: ${screen}`, async (t) => {
    for (const subject of ["", "election", "lesson=old-entry", "lesson=tour"]) {
      const page = await show(t, `?${subject}${query}`, viewport);
      const regions = `${STAGE}, .dock, .narration :is(.headline, .says, .button, .past-steps)`;
      const places = await boxes(page, regions);
      // Whether a real callout fits into the picture depends on the ring, so the test adds one.
      await page.locator(".narration").evaluate((narration) => {
        const textContent = "Node 2: I replace my log from index 1. It conflicts there: the leader has term 2.";
        narration.prepend(Object.assign(document.createElement("p"), { className: "callout block", textContent }));
      });
      assert.deepEqual(await boxes(page, regions), places, subject);
      await page.close();
    }
  });
}

test("a phone shows every row throughout a contested election", async (t) => {
  const page = await show(t, "", PHONE);
  for (const id of [1, 3]) await forceTimeout(page, id);
  for (let step = 0; step < 12; step += 1) {
    await assertInView(page, ROWS);
    await page.keyboard.press("ArrowRight");
  }
});

for (const viewport of [LAPTOP, PHONE, { width: 844, height: 340 }]) {
  test(`a shared question shows every row, the playback buttons with its answer, and the tools on request: ${viewport.width}`, async (t) => {
    const page = await show(t, QUESTION, viewport);
    const [place, controls] = [await boxes(page, STAGE), page.locator(":is(.tools, .transport):visible")];
    const check = async () => {
      for (const selector of [ROWS, LEGEND]) await assertInView(page, selector);
      assert.deepEqual([await boxes(page, STAGE), await controls.count()], [place, 0]);
    };
    await check();
    await button(page, "See what happens").click();
    await check();
    await until(page, "the answer", () => button(page, "Open in sandbox").isVisible());
    for (const selector of [ROWS, LEGEND]) await assertInView(page, selector);
    assert.equal(await controls.count(), 1);
    // A phone on its side has no height to reserve for the playback buttons.
    if ([LAPTOP, PHONE].includes(viewport)) assert.deepEqual(await boxes(page, STAGE), place);
    await button(page, "Open in sandbox").click();
    assert.equal(await controls.count(), 2);
  });
}

test("a phone shows all old and new voters at the answer about joint consensus", async (t) => {
  const page = await show(t, "?lesson=joint-consensus&chapter=2", PHONE);
  await skipBeats(page);
  await page.locator(".choices button").first().click();
  await pass(page, 350);
  await skipBeats(page);
  await assertInView(page, ROWS);
});

test("a proof keeps the legend, and on a phone the current line of its outline", async (t) => {
  await assertInView(await show(t, "?lesson=safety-argument&chapter=4", LAPTOP), LEGEND);
  const page = await show(t, "?lesson=safety-argument&chapter=7", PHONE);
  for (const selector of [LEGEND, ".outline summary"]) await assertInView(page, selector);
  assert.match(await page.locator(".outline summary").textContent(), /What if the last terms are the same\?$/);
});

test("the table's columns hold still while votes are cast", async (t) => {
  const page = await show(t, "?lesson=who-leads&projector", { width: 1280, height: 720 });
  const places = await boxes(page, ".dock thead th");
  await until(page, "a vote", async () => {
    await page.keyboard.press("PageDown");
    return await page.locator(".dock").getByText("none → 1").count() > 0;
  });
  assert.deepEqual(await boxes(page, ".dock thead th"), places);
});

test("a very narrow window has one column, and a very large one has larger text", async (t) => {
  const page = await show(t, "", { width: 320, height: 256 });
  for (const selector of [STAGE, ".narration"]) assert.equal((await page.locator(selector).boundingBox()).width, 320);
  await page.setViewportSize({ width: 2560, height: 1440 });
  assert.equal(await page.evaluate(() => getComputedStyle(document.documentElement).fontSize), "28px");
});
