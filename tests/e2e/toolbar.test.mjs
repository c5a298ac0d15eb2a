// The toolbar and the footer.

import assert from "node:assert/strict";
import { test } from "node:test";
import { axeViolations } from "./axe.mjs";
import { act, ask, button, deliverAll, elect, moment, names, node, pass, position } from "./browser.mjs";
import { LINKS, setUp } from "./visitor.mjs";

const visit = setUp();
const still = { reducedMotion: "reduce" };
const hint = (page) => page.locator(".toolbar-hint [data-announce]").textContent();
const focused = (page) => page.evaluate(() => document.activeElement.getAttribute("aria-label") ?? document.activeElement.textContent);

test("an action is done by keyboard, and the focus returns to its button", async (t) => {
  const page = await visit(t, "", still);
  await elect(page);
  await button(page, "Crash").press("Enter");
  assert.equal(await hint(page), "Select the node to crash.");
  assert.match(await focused(page), /^Node 1,/);
  await page.keyboard.press("Escape");
  assert.deepEqual([await hint(page), await focused(page)], ["", "Crash"]);
  await page.keyboard.press("Enter");
  await page.keyboard.press("3");
  assert.match(await focused(page), /^Node 3,/);
  await page.keyboard.press("Enter");
  assert.match((await names(page))[2], /crashed/);
  assert.equal(await focused(page), "Crash");

  await button(page, "Partition").press("Enter");
  assert.ok(await button(page, "Split").isDisabled());
  await page.keyboard.press("Space");
  await page.keyboard.press("2");
  await page.keyboard.press("Enter");
  assert.equal(await hint(page), "Selected: nodes 1 and 2.");
  await button(page, "Split").press("Enter");
  assert.equal(await focused(page), "Heal");
});

test("the Set up menu skips its hidden entries, and Escape returns to its button", async (t) => {
  const page = await visit(t, "", still);
  await button(page, "Set up").press("Enter");
  assert.equal(await focused(page), "PreVote");
  await page.keyboard.press("ArrowUp");
  assert.equal(await focused(page), "Step through an election from here");
  await page.keyboard.press("Escape");
  assert.equal(await page.getByRole("menu").count(), 0);
  assert.ok(await button(page, "Set up").evaluate((it) => it === document.activeElement));
});

for (const protocol of ["Raft", "KRaft"]) {
  test(`Add node waits for its messages in ${protocol}, and the run survives a reload`, async (t) => {
    const page = await visit(t, "", still);
    await button(page, protocol).click();
    await elect(page);
    await button(page, "Write").click();
    await deliverAll(page);
    await button(page, "Add node").click();
    await page.getByText("Node 6 is waiting to become a voter.").first().waitFor();
    await deliverAll(page);
    assert.match(await page.locator(".narration .headline").textContent(), /^Node 6 is now a voter\./);
    assert.match((await names(page))[5], /^Node 6, follower/);
    const before = await moment(page);
    await page.reload();
    await node(page, 6).waitFor();
    assert.equal(await moment(page), before);
    await ask(page, { seek: "3" });
    assert.deepEqual([(await names(page)).length, await page.locator(".node-table tbody tr").count()], [5, 5]);
  });
}

test("a refused action says why, and changes nothing", async (t) => {
  const page = await visit(t, "", still);
  await act(page, 2, /^Isolate/);
  const before = await moment(page);
  assert.ok(await button(page, "Add node").isDisabled());
  await button(page, "Add node").click({ force: true });
  assert.equal(await hint(page), "Heal the partition before you add a node.");
  await button(page.locator(".toolbar"), "Close").click();
  assert.deepEqual([await hint(page), await moment(page)], ["", before]);
});

test("the speed control names the speed, and the timeline shows a second branch", async (t) => {
  const page = await visit(t, "", still);
  await button(page, "Adaptive").click();
  await page.getByRole("menuitemradio", { name: "10× speed" }).click();
  await button(page, "Play").click();
  await pass(page, 2_000);
  await button(page, "10× speed").waitFor();
  assert.ok(parseFloat(await page.locator(".clock").textContent()) > 8);
  await ask(page, { seek: String(await position(page) >> 1) });
  assert.equal(await page.locator(".time .branch").count(), 0);
  await button(page, "Write").click();
  assert.equal(await page.locator(".time .branch").count(), 1);
  await button(page, "Branches 2").click();
  assert.equal(await page.locator(".futures li").count(), 2);
});

test("playback and the timeline are in view in tasks, embeds and presentations, on every screen", async (t) => {
  for (const url of ["?lesson=who-leads&chapter=5", `?embed${LINKS.write}`, `?projector${LINKS.write}`]) {
    const page = await visit(t, url, still);
    await page.locator(".node").first().waitFor();
    for (const [width, height] of [[1366, 650], [390, 760], [320, 640], [740, 360]]) {
      await page.setViewportSize({ width, height });
      await pass(page, 200);
      const boxes = await page.locator("footer :is(.transport > button, .speed > button, .time)").evaluateAll((all) => all.map((it) => it.getBoundingClientRect().toJSON()));
      assert.equal(boxes.length, 5);
      const isInView = (box) => box.width >= 24 && box.left >= 0 && box.right <= width && box.bottom <= height + 1;
      assert.deepEqual(boxes.filter((box) => !isInView(box)), [], `${url} at ${width}x${height}`);
    }
    await page.close();
  }
});

test("axe finds nothing with a hint or an open menu, on a laptop and on a phone", async (t) => {
  for (const viewport of [{ width: 1366, height: 650 }, { width: 390, height: 760 }]) {
    const page = await visit(t, LINKS.write, { ...still, real: true, viewport });
    for (const name of [/^(Set up|More)$/, "Adaptive", "Partition"]) {
      await button(page, name).click();
      assert.deepEqual(await axeViolations(page, { within: ".toolbar, footer" }), [], String(name));
      await page.keyboard.press("Escape");
    }
    await page.close();
  }
});
