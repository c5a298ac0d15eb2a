// A note and a comparison, as the recipient of a link sees them. Motion is on.

import assert from "node:assert/strict";
import { test } from "node:test";
import { WITH_DRAWING, axeViolations } from "./axe.mjs";
import { button, deliverAll, headline, menu, pass, position, until } from "./browser.mjs";
import { DEVICES, centreOf, clickerOf } from "./pointer.mjs";
import { FIGURE_8_NOTE, SPLIT_VOTE_NOTE, setUp, showShare } from "./visitor.mjs";

const visit = setUp();
const NOTE = "A majority is enough to replace a leader.";
const FAILOVER = ["Force timeout", 1, "Deliver all", "Write", "Deliver all", "Crash", 1, "Force timeout", 2, "Deliver all"];

async function share(page, text) {
  await button(page, "Share").click();
  await page.locator("#question").fill(text);
  await pass(page, 100);
  return page.locator("#link").inputValue();
}

async function failover(t) {
  const page = await visit(t, "", DEVICES.laptop);
  const click = await clickerOf(page);
  await click(...FAILOVER);
  return { page, click };
}

test("a note stands above the headline, and Watch from the start stays beside an open card", async (t) => {
  const { page, click } = await failover(t);
  const link = await share(page, NOTE);
  const recipient = await visit(t, link, DEVICES.phone);
  assert.equal(await headline(recipient), NOTE);
  assert.equal(await recipient.locator(".narration .result").textContent(), "Node 2 is the new leader.");
  await centreOf(button(recipient, "Why?"));

  await click("Share", 3);
  for (const device of Object.values(DEVICES)) {
    const withCard = await visit(t, await share(page, NOTE), device);
    await withCard.locator(".inspector.selected").waitFor();
    await centreOf(button(withCard, "Watch from the start"));
    await click("Share", 3);
  }
});

test("on a phone, a shared comparison shows its note, both headlines and the difference, and Why? gets the whole width", async (t) => {
  const { page } = await failover(t);
  await menu(page, "Compare with KRaft");
  const recipient = await visit(t, await share(page, NOTE), { ...DEVICES.phone, real: true });
  const texts = recipient.locator(".side-headline, .difference");
  await texts.nth(2).waitFor();
  assert.match((await texts.allTextContents()).join(" "), /^In KRaft, the voters refuse .* Raft: Node 2 is the new leader\. KRaft: Node \d is the new leader\.$/);
  for (const text of await texts.all()) await centreOf(text);
  const box = (selector) => recipient.locator(selector).boundingBox();
  const [caption, difference, buttons] = [await box(".sender-note"), await box(".difference"), await box(".narration > .do")];
  assert.ok(caption.y >= (await box(".narration")).y && difference.y + difference.height <= buttons.y + 1);
  assert.deepEqual(await axeViolations(recipient, WITH_DRAWING), []);
  await button(recipient, "Why?").click();
  assert.ok((await box(".causes")).width > 0.8 * DEVICES.phone.viewport.width);
});

test("before a class, the answer of a question is folded, and a screen reader is not told it", async (t) => {
  const page = await visit(t, "?projector", DEVICES.laptop);
  await (await clickerOf(page))("Force timeout", 3);
  await share(page, "Who wins?");
  assert.doesNotMatch(await page.locator(".share-panel").textContent() + await page.locator("#announcer").textContent(), /won/);
  await page.locator(".ending > summary").press("Enter");
  assert.match(await page.locator(".answer-preview").textContent(), /Node 3 won/);
});

test("an author writes the answer and shows its ending, and a phone gets both as text", async (t) => {
  const answer = "Node 3, with <b>three</b> votes.\nIt timed out first.";
  const page = await visit(t, "", DEVICES.laptop);
  await (await clickerOf(page))("Force timeout", 3);
  await share(page, "Who wins?");
  await page.getByLabel("Answer", { exact: true }).fill(answer);
  await page.locator(".drawer .close").click();
  await deliverAll(page);
  await showShare(page);
  await button(page, "End the answer here").click();
  assert.equal(await page.locator(":focus").getAttribute("aria-pressed"), "true");

  const reader = await visit(t, await page.locator("#link").inputValue(), DEVICES.phone);
  assert.doesNotMatch(await reader.locator("body").textContent(), /timed out first/);
  await button(reader, "See what happens").click();
  await until(reader, "the answer", () => reader.getByText("The author’s answer").first().isVisible());
  assert.equal(await reader.locator(".sender-note").innerText(), answer);
  assert.equal(await position(reader), await position(page));
});

test("a reader has few controls and a large ring, and Open in sandbox brings the tools at the same moment", async (t) => {
  const page = await visit(t, SPLIT_VOTE_NOTE, DEVICES.phone);
  const controls = await page.locator(":is(.narration, .toolbar, footer) button:visible").allTextContents();
  assert.deepEqual(controls, ["Watch from the start", "Why?", "See what happens", "Open in sandbox", "Back", "Play", "Step"]);
  assert.ok((await page.locator(".page > .stage").boundingBox()).height >= DEVICES.phone.viewport.height / 2);
  assert.equal(await page.locator(".node-table").count(), 0);
  const shared = await position(page);
  await (await clickerOf(page, DEVICES.phone))("Open in sandbox");
  await centreOf(button(page, "Force timeout"));
  assert.equal(await position(page), shared);
  assert.equal(await page.getByRole("timer").isVisible(), false, "the clock has never moved");
});

test("on a phone, a question that was shared with a message selected can be answered", async (t) => {
  const page = await visit(t, "", DEVICES.laptop);
  await (await clickerOf(page))("Force timeout", 1, [1, 2]);
  const recipient = await visit(t, await share(page, "Will node 2 vote?"), DEVICES.phone);
  await recipient.locator(".inspector.selected").waitFor();
  await centreOf(button(recipient, "See what happens"));
});

test("the election, a lesson, the tour and the sandbox have one text margin, and open Share on the right", async (t) => {
  const margins = new Set();
  for (const url of ["?election", "?lesson=who-leads", "?lesson=tour", "", SPLIT_VOTE_NOTE]) {
    const page = await visit(t, url, DEVICES.laptop);
    margins.add((await page.locator(".narration :is(.title:not(:empty), .headline)").first().boundingBox()).x);
    await button(page, "Share").click();
    assert.ok((await page.locator(".words.drawer").boundingBox()).x > DEVICES.laptop.viewport.width / 2, url);
  }
  assert.equal(margins.size, 1);
});

test("the first page's Kafka link shows the executor's lesson, on a phone too", async (t) => {
  const page = await visit(t, "", { ...DEVICES.phone, lessons: true, real: true });
  await button(page, /Kafka/).tap();
  await page.locator("#kraft-lessons:focus").waitFor();
  const { y, height } = await page.getByRole("link", { name: /event executor/ }).first().boundingBox();
  assert.ok(y > 0 && y + height <= DEVICES.phone.viewport.height);
});

test("an embed of the usual size shows its whole table", async (t) => {
  const page = await visit(t, `?embed${FIGURE_8_NOTE}`, { viewport: { width: 640, height: 460 } });
  const hidden = await page.locator(".node-table").evaluate((table) => [table.scrollWidth - table.clientWidth, table.scrollHeight - table.clientHeight]);
  assert.deepEqual(hidden, [0, 0]);
});
