// Teaching tasks in the protocol view. Motion is on, as it is for most users.

import { test } from "node:test";
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { axeViolations } from "./axe.mjs";
import { action, button, deliverAll, headline, menu, nextEvent, open, pass, position, runEvent, until } from "./browser.mjs";
import { findFaults } from "./layout.mjs";
import { startSite } from "./setup.mjs";
import { LINKS, logs, variable } from "./visitor.mjs";

const { server, browser } = await startSite();

const motion = { reducedMotion: "no-preference" };
const start = (query = "?view=protocol", options = {}) => open(browser, server.address + query, { ...motion, ...options });
const fire = (page, id) => runEvent(page, new RegExp(`^Node ${id}: election timeout`));
const deliver = (page, from, to) => runEvent(page, new RegExp(`from node ${from} to node ${to}$`));
const texts = (page, selector) => page.locator(selector).allTextContents();
const label = (page, link) => page.locator(`.message-label[data-link="${link}"]`);

/** The labels of the arrows, after checking that each arrow is drawn and that nothing covers or clips its label. */
async function visibleArrows(page) {
  await page.mouse.move(0, 0);
  const lengths = await page.locator(".arrows .trail").evaluateAll((paths) => paths.map((path) => path.getTotalLength()));
  assert.ok(lengths.every((length) => length > 12), String(lengths));
  assert.deepEqual(await findFaults(page, { minSize: 12, inView: [".message-label text"] }), []);
  const labels = await page.locator(".message-label").evaluateAll((all) => all.map((it) => [it.dataset.link, ...[...it.querySelectorAll("text")].map((text) => text.textContent)].join(" ")));
  assert.equal(await page.locator(".heads .message-mark:not(.routine)").count(), await page.locator(".message:not(.routine)").count(), "each message has a mark");
  // The label of a broadcast can stand on any of its arrows.
  return labels.map((text) => text.replace(/→\d+/, ""));
}

/** Asserts that the elements exist, and that no scrolling is needed to see all of them. */
async function assertInView(page, selector) {
  const ratios = await page.locator(selector).evaluateAll((all) => all.length === 0 ? [0] : new Promise((resolve) => {
    const observer = new IntersectionObserver((entries) => resolve(entries.map((entry) => entry.intersectionRatio)));
    for (const element of all) observer.observe(element);
  }));
  assert.ok(Math.min(...ratios) > 0.95, `${selector}: ${ratios}`);
}

test("a split vote is stepped by hand, seen, and shared [quick]", async () => {
  const { page, done } = await start("");
  await menu(page, /^New cluster/);
  await page.locator(".words .number input").first().fill("4");
  await button(page, "Start").click();
  await button(page, "Protocol").click();
  await fire(page, 1);
  await fire(page, 3);
  await pass(page, 600);
  assert.deepEqual(await visibleArrows(page), ["3 RequestVote"]);
  await nextEvent(page, /node 1 to node 2/).click();
  assert.deepEqual(await texts(page, ".inspector tbody td:nth-child(2)"), ["1", "for 1", "none"]);
  await page.keyboard.press("Escape");

  await deliver(page, 3, 2);
  const travelled = () => page.locator(".arriving .trail").evaluate((path) => path.getTotalLength());
  const atFirst = await travelled();
  await pass(page, 150);
  assert.ok(await travelled() > atFirst + 10, "a manual delivery is animated");
  await pass(page, 450);
  assert.equal(await page.locator(".arriving:visible").count(), 0);
  assert.deepEqual(await variable(page, "votedFor"), ["1", "none → 3", "3", "none"]);

  await page.locator('.message[aria-label$="from node 1 to node 4"]').press("Enter");
  await action(page, /^Deliver/).click();
  await deliver(page, 1, 2);
  await pass(page, 600);
  assert.match((await visibleArrows(page)).join(), /^2 RequestVote( rejected)?$/);
  assert.equal(await page.locator('[data-link="2→1"] .mark.no').count(), 1);
  assert.match(await page.locator(".inspector .rule-list li").last().textContent(), /voted for another node.*§5\.2.*votedFor 3, candidateId 1/);

  await label(page, "2→1").locator("rect").click();
  const screen = (it) => texts(it, ".headline, .says, .message-label.chosen, .tab-panel, .inspector, .dock");
  const sent = await screen(page);
  await button(page, "Share").click();
  const copy = await open(browser, await page.locator(".words input[readonly]").first().inputValue(), motion);
  assert.deepEqual(await screen(copy.page), sent);
  await copy.done();
  await page.keyboard.press("Escape");

  await deliverAll(page);
  assert.match(await headline(page), /vote is split/);
  assert.deepEqual(await variable(page, "votedFor"), ["1", "3", "3", "1"]);
  assert.deepEqual(await page.locator(".tally").evaluateAll((all) => all.map((tally) => [...tally.querySelectorAll(".granted")].map((vote) => vote.textContent).join(""))), ["14", "23"]);
  await button(page, "Sequence").click();
  await button(page, "Show more events").dblclick();
  assert.equal(await page.locator(".call .arrowhead").count(), 12);
  await button(page, "Event 3: RequestVote t1, from node 3 to node 2").press("Enter");
  assert.equal(await position(page), 3);
  await done();
});

test("Figure 8 is rebuilt from a new cluster in at most 40 actions", async (context) => {
  const { page, done } = await start("", { script: () => addEventListener("click", () => { globalThis.actions = (globalThis.actions ?? 0) + 1; }, true) });
  const press = async (...names) => { for (const name of names) await button(page, name).click(); };
  const onNode = async (id, name) => {
    await page.locator(`.node[data-node="${id}"] .body`).click({ force: true });
    await action(page, name).click();
  };
  await press("Protocol");
  await fire(page, 2);
  await deliverAll(page);
  await onNode(2, /^Write here/);
  await deliverAll(page);

  await fire(page, 1);
  await deliverAll(page);
  await onNode(1, /^Write here/);
  await deliver(page, 1, 2);
  await press("Drop all");
  assert.deepEqual(await logs(page), ["1 2", "1 2", "1", "1", "1"], "(a)");

  await onNode(1, /^Crash/);
  await fire(page, 5);
  await deliverAll(page);
  await onNode(5, /^Write here/);
  await press("Drop all");
  assert.deepEqual(await logs(page), ["1 2", "1 2", "1", "1", "1 3"], "(b)");

  await onNode(5, /^Crash/);
  await onNode(1, /^Restart/);
  await fire(page, 1);
  await fire(page, 1);
  await press("One wave", "One wave");
  await nextEvent(page, /AppendEntries.* to node 4$/).click();
  await action(page, "Drop").click();
  await deliverAll(page);
  await onNode(1, /^Write here/);
  assert.deepEqual(await logs(page), ["1 2 4", "1 2", "1 2", "1", "1 3"], "(c)");

  await press("Drop all");
  await onNode(5, /^Restart/);
  await fire(page, 5);
  await fire(page, 5);
  await deliverAll(page);
  assert.deepEqual(await logs(page), Array(5).fill("1 3"), "(d)");
  const actions = await page.evaluate(() => globalThis.actions);
  context.diagnostic(`${actions} actions`);
  assert.ok(actions <= 40, `${actions} actions`);
  await done();
});

test("a KRaft election is stepped task by task, in both executor modes", async () => {
  const { page, done } = await start();
  await button(page, "KRaft").click();
  await button(page, "Drop all").click();
  await fire(page, 1);
  await pass(page, 600);
  assert.deepEqual(await visibleArrows(page), ["1 PreVote"]);
  await button(page, "Executor").click();
  await button(page.getByRole("group", { name: "Node to follow" }), "5").press("Enter");
  await button(page.locator(".waiting-tasks"), /^election timeout/).press("Enter");
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  assert.deepEqual(await texts(page, ".task.cancelled b"), ["election timeout"]);
  assert.equal(await page.locator(".waiting-tasks:focus").count(), 1);
  await page.keyboard.press("Control+z");
  await page.locator('.stage [data-node="1"]').click();
  await page.locator("summary.task", { hasText: "4 request timeouts" }).press("Enter");
  assert.equal(await button(page.locator(".waiting-tasks"), /^request timeout/).count(), 4);
  await button(page, "Run node 1’s next task").focus();
  for (let presses = 0; await page.locator('.node.leader[data-node="1"]').count() === 0; presses += 1) {
    assert.ok(presses < 35);
    await page.keyboard.press("Enter");
  }
  assert.match((await texts(page, ".task.ran")).at(-1), /Vote response: Became the leader of epoch 1/);
  await page.keyboard.press("ArrowRight");
  await button(page, "Compare modes").click();
  assert.match((await texts(page, ".task.marked b")).join(), /^handle message,poll,inbound-message from node \d$/);
  assert.equal(await page.locator(".tab-panel .executor > [data-announce]").count(), 0, "both modes are in the same state");
  await done();
});

for (const [width, height, query] of [[1280, 720, ""], [1280, 720, "&projector"], [1920, 1080, "&projector"], [390, 844, ""]]) {
  test(`two candidates of five are readable at ${width}x${height}${query}`, async () => {
    const { page, done } = await start(`?view=protocol${query}`, { viewport: { width, height } });
    await fire(page, 1);
    await fire(page, 3);
    await deliver(page, 3, 2);
    await pass(page, 600);
    assert.equal((await visibleArrows(page)).length, 1);
    // Selecting a row may have scrolled the list.
    await page.locator(".next-events").evaluate((list) => list.scrollTo(0, 0));
    const panels = width > 1000 && !query ? ", .node-table .slot, [data-variable=votedFor], .rule-list li:nth-child(-n+3), .next-events li:nth-child(-n+6)" : ", .next-events li:nth-child(-n+3)";
    await assertInView(page, `.stage, .says, .transport${panels}`);
    await done();
  });
}

test("the logs of Figure 7 fit whole", async () => {
  const { page, done } = await start(`?view=protocol#${readFileSync(new URL("../../scenarios/figure-7.link", import.meta.url), "utf8")}`);
  assert.equal((await logs(page))[4], "1 1 1 4 4 5 5 6 6 6 7 7");
  await assertInView(page, ".node-table .entry");
  await done();
});

for (const view of ["simple", "protocol"]) {
  test(`a step in the ${view} view happens at once and is at rest after 0.6 s`, async () => {
    const { page, done } = await start(`?view=${view}`);
    for (let press = 0; press < 10; press += 1) {
      const previous = await position(page);
      await button(page, "Step").click();
      assert.ok(await position(page) > previous);
    }
    if (view === "protocol") assert.equal(await position(page), 10);
    await pass(page, 600);
    const drawing = await page.locator(".stage").innerHTML();
    await pass(page, 500);
    assert.equal(await page.locator(".stage").innerHTML(), drawing);
    await done();
  });
}

test("messages, bulk actions and rules work by keyboard", async () => {
  const { page, done } = await start();
  await page.getByRole("listbox").focus();
  for (const key of ["ArrowDown", "Enter", "ArrowDown", "Enter"]) await page.keyboard.press(key);
  assert.equal(await position(page), 2, "the list keeps the focus");
  await button(page, "By node").press("Enter");
  await button(page, "Deliver all from 1").press("Enter");
  assert.equal(await position(page), 5);
  await button(page, "Drop all from 2").press("Enter");
  assert.equal(await page.locator(".arrows [role=button]").count(), 3);
  await button(page, "Rules").press("Enter");
  const rule = (text) => page.locator(".tab-panel .rule-list li", { hasText: text });
  await rule("The winner becomes the leader").locator("summary").press("Enter");
  await button(rule("The winner becomes the leader"), "Run until it applies").press("Enter");
  await until(page, "the breakpoint", async () => await rule("The winner becomes the leader").getAttribute("aria-current") === "true");
  assert.equal(await page.locator(".node.leader").getAttribute("data-node"), "1");
  await rule("voted for another node").locator("summary").press("Enter");
  await button(rule("voted for another node"), "What breaks without it?").press("Enter");
  await rule("voted for another node").getByText("This rule is disabled.").waitFor();
  await done();
});

for (const [colorScheme, width, height, tabs] of [
  ["light", 1280, 720, ["By node", "Rules", "Analysis", "Safety", "Statistics", "Sequence", "Executor", "Compare modes", "Events", "History"]],
  ["dark", 390, 844, ["Events", "State", "Rules", "Sequence", "Executor", "Analysis"]],
]) {
  test(`axe finds nothing in any panel, ${colorScheme} at ${width}x${height}`, async () => {
    const { page, done } = await start("?view=protocol", { colorScheme, viewport: { width, height }, real: true });
    await fire(page, 1);
    await deliver(page, 1, 2);
    for (const tab of tabs) {
      await button(page, tab).click();
      // The name of a node is a sentence, which does not repeat the digits and words of its drawing literally.
      const isDrawing = (violation) => /^label-content-name-mismatch: .*data-node=/.test(violation);
      assert.deepEqual((await axeViolations(page)).filter((violation) => !isDrawing(violation)), [], tab);
    }
    await done();
  });
}

test("the panel is maximised and restored, and the cluster holds still", async () => {
  const { page, done } = await start(`?view=protocol${LINKS.repair}`, { viewport: { width: 1366, height: 650 } });
  const boxes = () => Promise.all([".tab-panel", ".stage"].map((selector) => page.locator(selector).boundingBox()));
  const before = await boxes();
  await button(page, "Maximise").press("Enter");
  assert.ok((await boxes())[0].height > 450);
  await deliver(page, 4, 1);
  await button(page, "Restore").click();
  assert.deepEqual(await boxes(), before);
  await done();
});

test("a selected AppendEntries is marked in the table, and its entries travel with it", async () => {
  const { page, done } = await start(`?view=protocol${LINKS.repair}`, { viewport: { width: 1920, height: 1080 } });
  await nextEvent(page, /^AppendEntries t2 \[5–12\], from node 4 to node 1/).click();
  const marked = (mark) => page.locator(`.slot > .${mark}`).evaluateAll((all) => all.map(({ parentElement: cell }) => `${cell.parentElement.cells[0].textContent}:${cell.closest("table").rows[0].cells[cell.cellIndex].textContent}`));
  assert.deepEqual(await marked("checked"), ["1:4", "4:4"]);
  const carried = await marked("carried");
  assert.deepEqual([carried[0], carried.at(-1)], ["4:5", "4:12"]);
  assert.deepEqual(await variable(page, "machine"), ["y=10", ...Array(4).fill("x=8 y=10")]);
  await deliver(page, 4, 1);
  const place = () => page.locator(".cargo").first().getAttribute("transform");
  const atFirst = await place();
  await pass(page, 150);
  assert.notEqual(await place(), atFirst);
  assert.equal(await page.locator(".node-table .conflicting").count(), 0);
  await done();
});

test("the table follows the last event among 25 nodes, and stepping continues beside the walkthrough editor", async () => {
  const { page, done } = await start(`?view=protocol${LINKS.many}`, { viewport: { width: 1366, height: 650 } });
  await pass(page, 100);
  assert.equal(await page.locator("tr.active > th").textContent(), "14");
  await assertInView(page, "tr.active > th");
  await menu(page, "Walkthrough");
  await page.keyboard.press("ArrowRight");
  assert.equal(await position(page), 2);
  await assertInView(page, "tr.active > th");
  await button(page, "Add step").waitFor();
  await done();
});

test("a notice names the parameters that have no effect, but not those of the host", async () => {
  for (const [query, expected] of [["?view=protocol&tab=logs&chapter=2&utm_source=mail", ["tab=logs, chapter=2"]], ["?view=protocol&tab=rules&utm_source=mail", []]]) {
    const { page, done } = await start(query);
    const notices = await page.getByText("This part of the link has no effect").allTextContents();
    assert.deepEqual(notices.map((text) => text.split(": ")[1]), expected);
    await done();
  }
});
