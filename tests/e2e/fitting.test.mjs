// What has to be whole on the sandbox's screen: the rows of the steps, the table and its legend.

import assert from "node:assert/strict";
import { test } from "node:test";
import { ask, button, deliverAll, forceTimeout, inspector, onArrow, pass, until } from "./browser.mjs";
import { findFaults } from "./layout.mjs";
import { FIGURE_8, RIVAL_WRITES_QUESTION, setUp } from "./visitor.mjs";

const visit = setUp();
const LAPTOP = { width: 1366, height: 650 };

/** @param {{ width: number, height: number }} viewport */
const still = (viewport) => ({ viewport, reducedMotion: "reduce" });

test("a presentation has the entries and the timeline of a laptop, and lists the steps that fit", async (t) => {
  const sights = [];
  for (const [url, viewport] of [["", LAPTOP], ["?projector", { width: 1920, height: 1080 }]]) {
    const page = await visit(t, url, still(viewport));
    await forceTimeout(page, 1);
    await deliverAll(page);
    for (let count = 0; count < 6; count += 1) await button(page, "Write").click();
    await deliverAll(page);
    await pass(page, 300);
    assert.deepEqual(await findFaults(page, { minSize: url ? 16 : 12, inView: [".dock .entry"] }), []);
    sights.push({
      entries: await page.locator(".dock [data-entry]").count(),
      timeline: (await page.locator(".time").boundingBox()).width,
      steps: await page.locator(".past-steps li > button:visible").count(),
    });
    await page.close();
  }
  const [laptop, projector] = sights;
  assert.ok(projector.entries >= laptop.entries && projector.timeline >= laptop.timeline, JSON.stringify(sights));
  assert.ok(projector.steps > 1, JSON.stringify(sights));
});

test("no row of the steps is cut, however high the rows and the list are and wherever it is scrolled", async (t) => {
  const page = await visit(t, FIGURE_8, still(LAPTOP));
  await until(page, "the steps", async () => await page.locator(".past-steps li").count() > 10);
  const list = page.locator(".past-steps > ol");
  // Narrow rows wrap, whatever their wording.
  await list.evaluate((it) => { it.style.maxWidth = "9rem"; });
  for (const [height, scrollTop] of [[650, 0], [670, 0], [670, 25], [800, 130]]) {
    await page.setViewportSize({ ...LAPTOP, height });
    await list.evaluate((it, top) => { it.scrollTop = top; }, scrollTop);
    const rows = await list.evaluate(async (it) => {
      // Observers of one frame report in any order, so only the second frame's is sure to follow the page's own.
      for (let frame = 0; frame < 2; frame += 1) await new Promise((done) => { new IntersectionObserver(done).observe(it); });
      const edges = it.getBoundingClientRect();
      return [...it.children].map((row) => {
        const { top, bottom } = row.getBoundingClientRect();
        const hiddenPx = Math.max(edges.top - top, bottom - edges.bottom);
        return { hiddenPx, isTouched: top < edges.bottom && bottom > edges.top, isDrawn: getComputedStyle(row).opacity === "1" };
      });
    });
    assert.deepEqual(rows.filter(({ hiddenPx, isTouched, isDrawn }) => isDrawn ? isTouched && hiddenPx > 4 : hiddenPx <= 0), [], `${height} ${scrollTop}`);
  }
});

test("Share and Why? appear with their heading, which stays in its place and keeps the focus as they fill in", async (t) => {
  for (const viewport of [LAPTOP, { width: 390, height: 664 }]) {
    for (const [name, panel, content] of [["Share", ".drawer", "#link"], ["Why?", ".explaining > .narration", ".chain"]]) {
      const page = await visit(t, FIGURE_8, still(viewport));
      await page.evaluate(([panel, content]) => {
        window.look = () => ({
          places: [...document.querySelectorAll(`${panel} :is(h1, .close)`)].map((it) => it.getBoundingClientRect().toJSON()),
          isFilled: Boolean(document.querySelector(content)),
        });
        new MutationObserver(() => {
          if (document.querySelector(panel)) window.firstLook ??= window.look();
        }).observe(document.body, { subtree: true, childList: true });
      }, [panel, content]);
      await button(page, name).click();
      await page.locator(content).waitFor();
      const [first, last] = await page.evaluate(() => [window.firstLook, window.look()]);
      assert.deepEqual(first, { ...last, isFilled: false }, `${name} ${viewport.width}`);
      assert.equal(await page.locator(`${panel} h1:focus`).count(), 1);
      await page.close();
    }
  }
});

test("a legend of two lines is whole in an embed and in the protocol view", async (t) => {
  for (const [url, viewport] of [[`?embed${RIVAL_WRITES_QUESTION}`, { width: 640, height: 460 }], [`?view=protocol${FIGURE_8}`, LAPTOP]]) {
    const page = await visit(t, url, still(viewport));
    let hasWrapped = false;
    for (let step = 0; step < 20; step += 1) {
      await ask(page, "step");
      await pass(page, 100);
      const { height, cutPx } = await page.locator(".dock .legend").evaluate((it) => ({ height: it.offsetHeight, cutPx: it.offsetHeight - it.parentElement.clientHeight }));
      hasWrapped ||= height > 32;
      assert.ok(cutPx <= 0, `${cutPx} px are cut at step ${step} of ${url}`);
    }
    assert.ok(hasWrapped, url);
    await page.close();
  }
});

test("on a tablet, Deliver is close to the text of its card", async (t) => {
  const page = await visit(t, "", still({ width: 820, height: 1180 }));
  await forceTimeout(page, 1);
  await page.mouse.click(...await onArrow(page, 1, 3));
  const [text, deliver] = [await inspector(page).locator(".effect").boundingBox(), await button(inspector(page), "Deliver").boundingBox()];
  const gap = deliver.y - text.y - text.height;
  assert.ok(gap < 60, `${gap} px`);
});
