// The main uses with the keyboard alone: where the focus is after each key, and what a screen reader is given.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { button, moment, node, pass, setting } from "./browser.mjs";
import { setUp } from "./visitor.mjs";

const visit = setUp();
const read = (name) => JSON.parse(readFileSync(new URL(`../../lessons/${name}.json`, import.meta.url), "utf8"));

/** Runs in the page. */
function recordAnnouncements() {
  globalThis.announced = [];
  const observer = new MutationObserver((records) => {
    const added = records.filter(({ target }) => target.ariaLive === "polite").flatMap((it) => [...it.addedNodes]);
    globalThis.announced.push(...added.map((it) => it.textContent));
  });
  observer.observe(document, { subtree: true, childList: true });
}

/** Checks the focus, and that the announcements since the last check match, one per line. Returns them. */
async function expectFocus(page, selector, announcement = /^$/) {
  await page.locator(selector).and(page.locator(":focus")).waitFor({ state: "attached" });
  // A lesson ignores keys just after its controls change.
  await pass(page, 350);
  if (!announcement.test("")) await page.waitForFunction(() => globalThis.announced.length > 0);
  const lines = await page.evaluate(() => globalThis.announced.splice(0));
  assert.match(lines.join("\n"), announcement);
  return lines;
}

async function press(page, key, selector, announcement) {
  await page.keyboard.press(key);
  return expectFocus(page, selector, announcement);
}

async function tabTo(page, target) {
  const isBehind = await target.evaluate((it) => it.compareDocumentPosition(document.activeElement) & Node.DOCUMENT_POSITION_FOLLOWING);
  while (!await target.evaluate((it) => it === document.activeElement)) {
    await page.keyboard.press(isBehind ? "Shift+Tab" : "Tab");
    assert.equal(await page.locator("#page :focus").count(), 1);
  }
}

test("the keyboard alone follows the tour, steps through an election, shares it and answers a lesson", async (t) => {
  const options = { script: recordAnnouncements, lessons: true, reducedMotion: "reduce", permissions: ["clipboard-read", "clipboard-write"] };
  let page = await visit(t, "", options);
  const select = async (target, selector, announcement) => {
    await tabTo(page, target);
    return press(page, "Enter", selector, announcement);
  };
  const link = (name) => page.getByRole("link", { name });
  await expectFocus(page, ".welcome h1", /./);

  const heard = await select(link("Raft in three minutes"), ".lesson h1", /^An online auction runs on one server\.$/);
  while (await link("Step through an election").count() === 0) heard.push(...await press(page, "Enter", ".lesson h1, .forward", /./));
  const { chapters } = read("en-tour");
  const sentences = read("tour").flatMap(({ id }) => chapters[id].says).map((it) => it.replaceAll("*", ""));
  assert.deepEqual(heard.map((it) => it.replaceAll("\u00a0", " ")).filter((it) => sentences.includes(it)), sentences);

  await select(link("Step through an election"), ".by-hand h1", /^These 5 servers.*\nSelect .*$/);
  await select(node(page, 3), "[data-node='3']", /^Node 3 is a candidate with 1 vote.*\n.*\nSelect an arrow.*\nNode 3: “I’ve timed out.*$/);
  await select(button(page, /from Node 3 to Node 5/), ".message.answer", /^.*\nSelect an arrow to deliver its message\.\nNode 5: “Node 3 gets my vote.*$/);
  // The instruction stays the same, and is not repeated.
  await press(page, "Enter", ".message.ask", /^Node 3 is a candidate with 2 votes.*\n(?!.*Select).*\nNode 3: “I haven’t won yet.*$/);
  await press(page, "Enter", ".message.answer", /^.*\nNode \d: “Node 3 gets my vote.*$/);
  await press(page, "Enter", ".message", /^Node 3 is the leader.*\n.*\nDeliver its heartbeats.*\nNode 3: “I’ve won.*$/);

  await select(button(page, "Share"), ".drawer h1");
  await select(button(page, "Copy link"), "button:has-text('Copied')", /^Copied$/);
  await press(page, "Escape", ".header .share");
  const [url, shared] = [await page.evaluate(() => navigator.clipboard.readText()), await moment(page)];
  page = await visit(t, url, options);
  await expectFocus(page, "h1:has-text('Node 3 is the leader')", /I’ve won/);
  assert.equal(await moment(page), shared);
  await select(button(page, "Sandbox"), ".narration > h1", /^These 5 nodes.*$/);

  page = await visit(t, "?lesson=log-repair", options);
  await expectFocus(page, ".lesson h1", /^Each entry is.*$/);
  await select(button(page, "Skip to the question"), ".question h1:has-text('Will the first request')", /^.+$/);
  await select(button(page, "yes"), ".forward", /^To test its guess.*$/);
  await select(button(page, "Skip to the result"), ".forward", /^The answer is “no”.*You said “yes”/s);
});

test("single-character shortcuts can be turned off, and the other keys still work", async (t) => {
  const page = await visit(t, "", { script: recordAnnouncements });
  await expectFocus(page, "h1", /^These 5 nodes/);
  await press(page, "2", "[data-node='2']");
  await setting(page, "Single-character shortcuts", "Off");
  for (const key of ["2", "?"]) await press(page, key, ".header .settings");
  await press(page, "ArrowRight", ".header .settings", /is a candidate/);
});

test("a scrolling element keeps the focus that the browser gives it", async (t) => {
  const page = await visit(t, "?election", { real: true });
  const text = page.locator(".by-hand .says");
  await text.evaluate((it) => Object.assign(it.style, { minHeight: 0, height: "1em", overflow: "auto" }));
  for (const key of ["Tab", "Shift"]) await page.keyboard.press(key);
  assert.ok(await text.evaluate((it) => it.matches(":focus")));
});
