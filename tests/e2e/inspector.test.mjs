// Steps through elections in the picture, by mouse, finger and keyboard.

import assert from "node:assert/strict";
import { test } from "node:test";
import { WITH_DRAWING, axeViolations } from "./axe.mjs";
import { action, button, forceTimeout, headline, inspector, moment, nextEvent, node, onArrow, pass, position } from "./browser.mjs";
import { LINKS, setUp, variable } from "./visitor.mjs";

const visit = setUp();
const LAPTOP = { viewport: { width: 1366, height: 650 } };
const PHONE = { viewport: { width: 390, height: 700 }, hasTouch: true, isMobile: true };
const title = (page) => inspector(page).locator("h2").textContent();

async function withCandidates(t, ids, options, query = "") {
  const page = await visit(t, query, options);
  for (const id of ids) await forceTimeout(page, id);
  if (!options.real) await pass(page, 600);
  return page;
}

const centre = (page, id) => node(page, id).evaluate((it) => [it.getScreenCTM().e, it.getScreenCTM().f]);

async function drag(page, from, to, target = to) {
  await page.mouse.move(...await onArrow(page, from, to));
  await page.mouse.down();
  await page.mouse.move(...await centre(page, target), { steps: 3 });
  await page.mouse.up();
  await pass(page, 600);
}

test("node 4 is elected by dragging, and its deciding vote is rewound and dropped", async (t) => {
  const page = await withCandidates(t, [4], LAPTOP);
  const firstColumn = () => page.locator(".node-table .position").first().boundingBox();
  const place = await firstColumn();
  await drag(page, 4, 1, 3);
  assert.equal(await position(page), 1, "only the receiver takes a message");
  for (const [from, to] of [[4, 1], [1, 4], [4, 3]]) await drag(page, from, to);
  assert.equal(await inspector(page).count(), 0);
  assert.deepEqual(await page.locator(".node-notes .caption").allTextContents(), ["voted for 4", "voted for 4"]);
  assert.deepEqual(await variable(page, "role"), ["follower", "follower", "follower", "candidate", "follower"]);
  // A card that is already open follows its message.
  await page.mouse.click(...await onArrow(page, 3, 4));
  await drag(page, 3, 4);
  assert.match(await headline(page), /^Node 4 is the leader/);
  assert.ok(Math.abs((await firstColumn()).x - place.x) < 1, "the columns hold still");

  await action(page, "Rewind").click();
  await action(page, "Drop").click();
  assert.match(await headline(await visit(t, `#${await moment(page)}`)), /^Node 4 is a candidate with 2/);
});

test("a finger reaches each of two overlapping arrows, and drags one", async (t) => {
  const page = await withCandidates(t, [1, 2], PHONE);
  const [one, other] = [await onArrow(page, 1, 2, 1), await onArrow(page, 2, 1, 1)];
  const [at, titles] = [[0, 1].map((axis) => (one[axis] + other[axis]) / 2), []];
  for (let tap = 0; tap < 2; tap += 1) {
    await page.touchscreen.tap(...at);
    titles.push(await title(page));
  }
  assert.deepEqual(titles.sort(), ["RequestVote from 1 to 2", "RequestVote from 2 to 1"]);
  const devtools = await page.context().newCDPSession(page);
  for (const [type, ...points] of [["touchStart", await onArrow(page, 1, 4)], ["touchMove", await centre(page, 4)], ["touchEnd"]]) {
    await devtools.send("Input.dispatchTouchEvent", { type, touchPoints: points.map(([x, y]) => ({ x, y })) });
  }
  await page.locator('.message[data-link="4→1"]').waitFor();
});

test("the keyboard alone elects a node, and the focus returns to the picture", async (t) => {
  const page = await visit(t, "", LAPTOP);
  await button(page, "Force timeout").press("Enter");
  await page.keyboard.press("4");
  await page.keyboard.press("Enter");
  await page.locator(".message").first().press("Enter");
  const first = await title(page);
  await page.keyboard.press("ArrowDown");
  assert.notEqual(await title(page), first);
  for (let press = 0; press < 7; press += 1) await page.keyboard.press("Enter");
  assert.match(await headline(page), /^Node 4 is the leader/);
  await page.keyboard.press("Escape");
  assert.equal(await page.locator(":focus").getAttribute("data-node"), "4");
});

test("the protocol view has at most 50 buttons, and a row and its arrow mark each other", async (t) => {
  const page = await withCandidates(t, [1, 2], LAPTOP, "?view=protocol");
  const count = await page.locator("button:visible").count();
  t.diagnostic(`${count} buttons`);
  assert.ok(count <= 50, `${count} buttons`);
  await nextEvent(page, /node 2 to node 3/).hover();
  assert.match(await page.locator(".message.pointed").getAttribute("aria-label"), /node 2 to node 3/);
  await page.mouse.move(...await onArrow(page, 1, 5));
  assert.match(await page.locator(".next-events .pointed").textContent(), /^1→5/);
});

test("released values of tab and select show their content", async (t) => {
  for (const [query, expected] of [["view=protocol&tab=rules", /To start an election/], ["select=node-2", /^Node 2.*Crash/], ["select=node-2-details", /currentTerm/], ["select=link-1-2", /Block one way/]]) {
    const page = await visit(t, `?${query}${LINKS.election}`, LAPTOP);
    assert.match(await page.locator(".inspector").textContent(), expected);
    await page.close();
  }
});

test("with reduced motion, a paused picture has the exact timers", async (t) => {
  const timers = async (reducedMotion) => {
    const page = await visit(t, "", { reducedMotion });
    await pass(page, 600);
    return page.locator(".node .fuse").evaluateAll((all) => all.map((it) => it.getAttribute("d")));
  };
  const exact = await timers("no-preference");
  assert.equal(new Set(exact).size, 5);
  assert.deepEqual(await timers("reduce"), exact);
});

for (const [colorScheme, screen] of [["light", LAPTOP], ["dark", PHONE]]) {
  test(`axe finds nothing in the inspector: ${colorScheme}`, async (t) => {
    const page = await withCandidates(t, [1, 2], { ...screen, colorScheme, real: true, reducedMotion: "reduce" });
    for (const target of [page.locator(".message").first(), action(page, "Deliver"), action(page, "More"), node(page, 3), action(page, /^Times out/)]) {
      await target.press("Enter");
      assert.deepEqual(await axeViolations(page, WITH_DRAWING), [], await title(page));
    }
  });
}

test("in an embed, a finger drags a message, and elsewhere leaves the gesture to the browser", async (t) => {
  const sender = await withCandidates(t, [4], LAPTOP);
  const page = await visit(t, `?embed#${await moment(sender)}`, { ...PHONE, viewport: { width: 800, height: 600 } });
  await node(page, 4).waitFor();
  await pass(page, 600);
  await page.evaluate(() => document.addEventListener("pointercancel", () => { globalThis.isCancelled = true; }));
  const cdp = await page.context().newCDPSession(page);
  const swipe = async ([x, y], [toX, toY]) => {
    for (let step = 0; step <= 8; step += 1) {
      const touchPoints = [{ x: x + (toX - x) * step / 8, y: y + (toY - y) * step / 8 }];
      await cdp.send("Input.dispatchTouchEvent", { type: step === 0 ? "touchStart" : "touchMove", touchPoints });
    }
    await cdp.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
    await pass(page, 600);
    return page.evaluate(() => globalThis.isCancelled);
  };
  const before = await position(page);
  assert.equal(await swipe(await onArrow(page, 4, 1), await centre(page, 1)), undefined);
  assert.equal(await position(page), before + 1);
  const { x, y } = await page.locator(".stage").boundingBox();
  assert.equal(await swipe([x + 4, y + 4], [x + 4, y + 120]), true);
});
