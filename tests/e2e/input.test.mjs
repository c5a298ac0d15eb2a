// Repeated presses, focus, gestures, input methods and browser translation.

import assert from "node:assert/strict";
import { test } from "node:test";
import { action, ask, button, headline, inspector, menu, moment, node, pass, skipBeats, until } from "./browser.mjs";
import { DEVICES, centreOf, clickerOf } from "./pointer.mjs";
import { openScenario, setUp } from "./visitor.mjs";

const visit = setUp();

test("a double click answers once", async (t) => {
  const page = await visit(t, "?lesson=who-leads");
  await skipBeats(page);
  await node(page, 3).dblclick();
  await page.locator(".guess-flag").waitFor();
  assert.equal(await inspector(page).count(), 0);
});

/** Two clicks that the system counts as one double click. A user can set how slow that may be. */
async function pressTwice(page, target, gapMs = 120) {
  await page.mouse.move(...await centreOf(target));
  for (const clickCount of [1, 2]) {
    await page.mouse.down({ clickCount });
    await page.mouse.up({ clickCount });
    await pass(page, gapMs);
  }
}

/** Sends what Chromium does when assistive technology presses an element. In SVG, the position is (0, 0). */
const pressByAssistiveTechnology = (target) => target.evaluate((element) => {
  element.focus();
  for (const type of ["pointerdown", "mousedown", "pointerup", "mouseup", "click"]) {
    element.dispatchEvent(new PointerEvent(type, { bubbles: true, cancelable: true, detail: 1, isPrimary: true, pointerType: "mouse" }));
  }
});

test("assistive technology delivers the message whose arrow it presses", async (t) => {
  const page = await visit(t, "?election");
  await pressByAssistiveTechnology(node(page, 1));
  await pass(page, 700);
  await pressByAssistiveTechnology(page.locator(".message[aria-label*='from Node 1 to Node 2' i]"));
  await pass(page, 1_500);
  assert.equal(await page.locator(".message[aria-label*='from Node 2 to Node 1' i]").count(), 1);
});

test("in a presentation, a button keeps the focus after assistive technology has pressed it, but not after a click", async (t) => {
  const page = await visit(t, "?projector");
  const step = button(page, "Step");
  const hasFocus = () => pass(page, 100).then(() => step.evaluate((element) => element === document.activeElement));
  await pressByAssistiveTechnology(step);
  assert.equal(await hasFocus(), true);
  await step.click();
  assert.equal(await hasFocus(), false);
});

test("two quick presses of Play or Continue both count", async (t) => {
  const sandbox = await visit(t);
  await pressTwice(sandbox, button(sandbox, "Play"));
  assert.ok(await button(sandbox, "Play").isVisible());

  const [quick, slow] = [await visit(t, "?lesson=who-leads"), await visit(t, "?lesson=who-leads")];
  await pressTwice(quick, button(quick, "Continue"));
  for (let press = 0; press < 2; press += 1) {
    await button(slow, "Continue").click();
    await pass(slow, 120);
  }
  assert.equal(await quick.locator(".lesson").textContent(), await slow.locator(".lesson").textContent());
});

test("a double click on Skip does not skip the problem that has just appeared", async (t) => {
  const [twice, once] = [await visit(t, "?practice=vote&seed=1"), await visit(t, "?practice=vote&seed=1")];
  await pressTwice(twice, button(twice, "Skip"));
  await button(once, "Skip").click();
  assert.equal(await twice.locator(".exercise h1").textContent(), await once.locator(".exercise h1").textContent());
});

test("the second half of a double click hits nothing that has appeared beneath it, but repeats an unchanged button", async (t) => {
  const page = await visit(t, "", DEVICES.laptop);
  const click = await clickerOf(page);
  const doubleClick = (target, gapMs) => pressTwice(page, target, gapMs).then(() => pass(page, 600));
  await click("Force timeout", 1, "Deliver all", "Write", [1, 3]);
  await doubleClick(action(page, "Block link"));
  assert.equal(await page.locator(".link-wall").count(), 1);
  await doubleClick(button(page, "Heal"));
  assert.ok(await button(page, "Partition").isVisible() && !await button(page, "Split").isVisible());
  await click("Crash");
  await doubleClick(node(page, 5), 650);
  assert.equal(await inspector(page).count(), 0);
  await doubleClick(button(page, "Write"));
  assert.match(await headline(page), /x = 3/);
});

test("a quick press on another spot counts, even if the system reports a double click", async (t) => {
  const page = await visit(t, "", DEVICES.laptop);
  for (const [clickCount, target] of [[1, button(page, "Force timeout")], [2, node(page, 1)]]) {
    await page.mouse.move(...await centreOf(target));
    await page.mouse.down({ clickCount });
    await page.mouse.up({ clickCount });
    await pass(page, 120);
  }
  assert.match(await headline(page), /^Node\s1 /);
});

for (const viewport of [{ width: 1366, height: 650 }, { width: 390, height: 664 }]) {
  test(`neither late clicks on Continue nor a held key answer a question: ${viewport.width}`, async (t) => {
    for (const chapter of ["invent-raft&chapter=8", "log-repair&chapter=2"]) {
      const page = await visit(t, `?lesson=${chapter}`, { viewport });
      const { x, y, width, height } = await button(page, "Continue").boundingBox();
      const assertOpen = async () => assert.ok(await page.locator(".choices button").first().isEnabled(), chapter);
      assert.equal(await page.locator(".transport").isVisible(), false);
      for (let click = 0; click < 4; click += 1) {
        await page.mouse.click(x + width / 2, y + height / 2);
        await pass(page, 600);
      }
      await assertOpen();
      for (const key of ["PageDown", "ArrowRight", "Enter"]) {
        await page.keyboard.press("PageUp");
        await button(page, "Continue").focus();
        for (let repeat = 0; repeat < 3; repeat += 1) {
          await pass(page, 400);
          await page.keyboard.down(key);
        }
        await page.keyboard.up(key);
        await assertOpen();
      }
      await page.close();
    }
  });
}

test("Back and Continue keep their place and size from a lesson's first sentence to its challenge", async (t) => {
  for (const viewport of [{ width: 1366, height: 650 }, { width: 320, height: 568 }, { width: 390, height: 844 }]) {
    const page = await visit(t, "?lesson=who-leads&chapter=4", { viewport, reducedMotion: "reduce" });
    const places = () => page.locator("footer > :is(.back, .forward)").evaluateAll((all) => all.map((it) => it.getBoundingClientRect().toJSON()));
    await page.locator(".lesson").waitFor();
    const first = await places();
    assert.ok(first[0].right < first[1].left && first[1].bottom <= viewport.height);
    while (await page.locator(".limits").count() === 0) {
      await pass(page, 400);
      await page.keyboard.press("PageDown");
      assert.deepEqual(await places(), first, `${viewport.width}: ${await page.locator(".lesson").textContent()}`);
      assert.equal(await button(page, "Back").count(), 1);
    }
    await page.close();
  }
});

test("Enter leads to the end of the tour, and no further", async (t) => {
  const page = await visit(t, "?lesson=tour&chapter=6", { reducedMotion: "reduce" });
  await button(page, "Continue").focus();
  for (let presses = 0; presses < 12; presses += 1) {
    await pass(page, 400);
    await page.keyboard.press("Enter");
  }
  assert.match(await page.locator(".lesson a.primary").getAttribute("href"), /lesson=invent-raft/);
  assert.match(page.url(), /lesson=tour/);
  assert.equal(await page.locator(".lesson h1:focus").count(), 1);
});

test("three quick presses advance one chapter", async (t) => {
  const page = await visit(t, "?lesson=leader-dies");
  await page.locator(".lesson").waitFor();
  for (let press = 0; press < 3; press += 1) {
    await page.keyboard.press("PageDown");
    await pass(page, 80);
  }
  assert.equal(await page.locator(".lesson progress").getAttribute("value"), "2");
});

test("the focus stays in the lesson", async (t) => {
  const page = await visit(t, "?lesson=how-many-may-fail&beat=last");
  await button(page, "yes").focus();
  const [forward, giveUp] = [page.locator(".forward.primary"), button(page, "Just show me")];
  do {
    await page.keyboard.press("Enter");
    await until(page, "the next control", () => forward.or(giveUp).count());
    await page.locator(".lesson:focus-within, .forward:focus").waitFor();
    await forward.or(giveUp).focus();
    await pass(page, 400);
  } while (await giveUp.count() === 0);
});

test("a field accepts input methods and dropped files", async (t) => {
  const page = await visit(t);
  await menu(page, /^Custom initial state/);
  const field = page.locator(".node-grid .log input").first();
  await field.fill("１\u3000１\u3000２");
  await field.dispatchEvent("keydown", { key: "Escape", keyCode: 229 });
  assert.deepEqual([await field.getAttribute("aria-invalid"), await field.getAttribute("inputmode")], ["false", "text"]);
  await openScenario(page, { title: "Dropped" }, ".node-grid .log input >> nth=0");
});

test("pinching zooms and does not partition the cluster", async (t) => {
  const page = await visit(t, "", { real: true, viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });
  await node(page, 1).waitFor();
  const before = await moment(page);
  const cdp = await page.context().newCDPSession(page);
  for (let step = 1; step <= 12; step += 1) {
    const touchPoints = [-1, 1].map((side, id) => ({ id, x: 195 + side * step * 14, y: 300 + side * step * 10 }));
    await cdp.send("Input.dispatchTouchEvent", { type: step === 1 ? "touchStart" : "touchMove", touchPoints });
  }
  await cdp.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
  await page.waitForFunction(() => window.visualViewport.scale > 1);
  assert.equal(await moment(page), before);
});

/** Translates all new text outside SVG to upper case, with the DOM changes that translators make. */
function translate(method) {
  const root = document.getElementById("page");
  document.documentElement.lang = "de";
  if (method === "merge") root.normalize();
  const texts = [...root.querySelectorAll(":not(svg, svg *, font)")].flatMap(({ childNodes }) => [...childNodes]).filter((child) => child.data?.trim());
  for (const text of texts) {
    const font = Object.assign(document.createElement("font"), { textContent: text.data.toUpperCase() });
    if (method === "script") {
      text.parentNode.insertBefore(font, text);
      text.parentNode.removeChild(text);
    } else {
      text.replaceWith(font);
    }
  }
  if (method === "merge") {
    for (const inline of root.querySelectorAll(".says > span")) inline.replaceWith(inline.cloneNode(true));
  }
}

for (const [method, url] of [["replace", "?view=protocol"], ["script", ""], ["merge", ""], ["replace", "?lesson=who-leads"]]) {
  test(`a translated page shows the same text as an untranslated one: ${method} ${url}`, async (t) => {
    const pages = [await visit(t, url), await visit(t, url)];
    for (const page of pages) await node(page, 1).waitFor();
    const seen = new Set();
    for (let step = 0; step < 9; step += 1) {
      await pages[0].evaluate(translate, method);
      const [translated, original] = await Promise.all(pages.map(async (page) => {
        await (url.includes("lesson") ? page.keyboard.press("PageDown") : ask(page, "step"));
        await page.clock.fastForward(400);
        return (await page.locator("#page").textContent()).toUpperCase();
      }));
      assert.equal(translated, original);
      seen.add(original);
    }
    assert.ok(seen.size > 4, "the text changed");
    assert.ok(await pages[0].locator("font").count() > 0, "unchanged text stays translated");
  });
}
