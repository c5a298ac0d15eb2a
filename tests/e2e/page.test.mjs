// What people come for, as they do it.

import { test } from "node:test";
import assert from "node:assert/strict";
import { act, action, ask, button, elect, headline, inspector, leaders, menu, moment, names, node, open, pass, position, ready, setting, until } from "./browser.mjs";
import { startSite } from "./setup.mjs";

const { server, browser } = await startSite();

const says = (page) => page.locator(".says").first().textContent();

/** Draws a line around some nodes, beginning and ending on the paper. */
async function stroke(page, ids) {
  const boxes = [];
  for (const id of ids) boxes.push(await node(page, id).locator(".body").boundingBox());
  const left = Math.min(...boxes.map(({ x }) => x)) - 24;
  const top = Math.min(...boxes.map(({ y }) => y)) - 12;
  const right = Math.max(...boxes.map(({ x, width }) => x + width)) + 24;
  const bottom = Math.max(...boxes.map(({ y, height }) => y + height)) + 12;
  await page.mouse.move(left, top);
  await page.mouse.down();
  for (const [x, y] of [[right, top], [right, bottom], [left, bottom], [left, top]]) await page.mouse.move(x, y, { steps: 6 });
  await page.mouse.up();
}

test("a newcomer sees an election and what causes it, and reads who leads and why [quick]", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  assert.equal(await headline(page), "There is no leader.");
  assert.equal(await page.locator(".node .fuse").count(), 5, "each follower shows its patience");
  assert.equal(await page.locator(".primary, .play.next").count(), 1, "one black button");
  await button(page, "Start the cluster").click();
  await until(page, "somebody asks", async () => /is a candidate/.test(await headline(page)));
  assert.match(await says(page), /times out and starts/);
  await until(page, "a leader", async () => /^Node \d is the leader\.$/.test(await headline(page)));
  assert.match((await page.locator(".callout text").allTextContents()).join(" "), /I’ve won term 1. I have 3 votes, which is a majority/);
  const [leader] = await leaders(page);
  assert.equal(leader, `${(await headline(page)).match(/Node \d/)[0]}, leader, term 1`);
  await node(page, leader.match(/\d/)[0]).click();
  assert.match(await inspector(page).textContent(), /This leader can contact a majority/);
  await it.done();
});

test("the leader crashes, and the next one is elected; undo brings it back", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  const first = await elect(page);
  await node(page, 1).focus();
  for (let i = 1; i < first; i += 1) await page.keyboard.press("Tab");
  for (const key of ["Enter", "c"]) await page.keyboard.press(key);
  await node(page, first).and(page.getByRole("button", { name: /crashed/ })).waitFor();
  assert.match(await headline(page), /There is no leader/);
  assert.match(await page.evaluate(() => document.activeElement.getAttribute("aria-label")), new RegExp(`^Node ${first}, crashed`), "the focus is on the node");
  const second = await elect(page);
  assert.notEqual(second, first);
  assert.equal(await headline(page), `Node ${second} is the new leader.`);
  assert.equal(await button(page, "Undo the crash").count(), 0, "the crash is no longer the latest thing");
  await page.keyboard.press("Control+z");
  assert.deepEqual(await leaders(page), [`Node ${first}, leader, term 1`]);
  await it.done();
});

test("after a click on a node, Space plays, and does nothing to the node", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  const first = await elect(page);
  const pause = button(page, "Pause");
  // With its menu open, after the menu was closed, and after something was chosen there.
  const clicks = [() => node(page, first).click(), async () => { await node(page, first).click(); await node(page, first).click(); }, () => act(page, first, /^Crash/)];
  for (const click of clicks) {
    await click();
    await page.keyboard.press("Space");
    await pause.waitFor();
    assert.equal(await inspector(page).count(), 0);
    await pause.click();
  }
  assert.match((await names(page))[first - 1], /crashed/);
  await it.done();
});

test("a stroke partitions the cluster, and the old leader learns of the new one only after Heal", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  const first = await elect(page);
  // The leader and a neighbour on the ring.
  await stroke(page, [first, first % 5 + 1]);
  await button(page, "Heal").waitFor();
  await ask(page, "play");
  await until(page, "two leaders", async () => (await leaders(page)).length === 2);
  assert.match(await headline(page), /^Nodes \d and \d are leaders at the same time\.$/);
  await ask(page, "pause");
  await button(page, "Why?").click();
  assert.equal(await page.getByRole("link", { name: "Related lesson" }).getAttribute("href"), `${server.address}?lesson=two-leaders`);
  await page.keyboard.press("Escape");
  await node(page, first).click();
  assert.match(await inspector(page).textContent(), /This leader/);
  await page.keyboard.press("Escape");
  await button(page, "Heal").click();
  await ask(page, "play");
  await until(page, "one leader", async () => (await leaders(page)).length === 1);
  await it.done();
});

test("why a write is not done, at the write itself", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  const first = await elect(page);
  await stroke(page, [first, first % 5 + 1]);
  await act(page, first, /^Write here/);
  await ask(page, "play");
  await until(page, "the write waits", async () => /has reached 2 nodes\./.test(await headline(page)));
  await ask(page, "pause");
  await button(page, "Protocol").click();
  await page.getByRole("table", { name: "Logs" }).locator("button.entry").last().click();
  const details = page.getByRole("region", { name: /^Entry 1/i });
  assert.match(await details.locator(".effect").textContent(), /To be committed, entry 1 must be stored on 3 voters/);
  await it.done();
});

test("go back and try another way: both futures stay, and lie side by side", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  const first = await elect(page);
  const end = await moment(page);
  await page.keyboard.press("ArrowLeft");
  await page.keyboard.press("ArrowLeft");
  assert.equal((await leaders(page)).length, 0);
  await act(page, first, /^Crash/);
  await page.getByText("The previous branch is saved.").waitFor();
  await button(page, "Go there").click();
  await until(page, "the other future", async () => (await leaders(page)).length === 1 || (await ask(page, "state")).length > (await ask(page, "state")).position);
  await ask(page, { seek: String((await ask(page, "state")).length) });
  assert.equal((await leaders(page)).length, 1);
  assert.ok(end.length > 10);
  await menu(page, "Branches");
  await page.getByRole("button", { name: /^Compare: / }).click();
  const beside = page.getByRole("region", { name: "Branch 2" });
  await beside.getByRole("button", { name: new RegExp(`^Node ${first}, crashed`) }).waitFor();
  assert.equal(await beside.locator(".node-table").count(), await page.locator(".dock .node-table").count());
  await button(page, "Go to first difference").click();
  await beside.getByRole("button", { name: new RegExp(`^Node ${first}, crashed`) }).waitFor();
  await it.done();
});

test("stepping back and forward gives the same moment", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  await elect(page);
  const here = await moment(page);
  const at = await position(page);
  for (let i = 0; i < 5; i += 1) await page.keyboard.press("Shift+ArrowLeft");
  assert.equal(await position(page), at - 5);
  for (let i = 0; i < 5; i += 1) {
    await page.keyboard.press("Shift+ArrowRight");
    await until(page, "the next event", async () => await position(page) === at - 4 + i);
  }
  assert.equal(await moment(page), here);
  await it.done();
});

test("a reload restores the run", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  await elect(page);
  const here = await moment(page);
  await page.reload();
  await ready(page);
  assert.equal(await moment(page), here);
  await it.done();
});

test("an election by keyboard alone, from the first button to the crash of the leader", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  await page.keyboard.press("Enter");
  await until(page, "a leader", async () => (await leaders(page)).length === 1);
  await page.keyboard.press(" ");
  await button(page, "Play").waitFor();
  const id = (await leaders(page))[0].match(/\d/)[0];
  await page.keyboard.press(id);
  await page.keyboard.press("Enter");
  await inspector(page).waitFor();
  await page.keyboard.press("c");
  await node(page, id).and(page.getByRole("button", { name: /crashed/ })).waitFor();
  await page.keyboard.press("Control+z");
  assert.equal((await leaders(page)).length, 1);
  await page.keyboard.press("Control+Shift+z");
  assert.equal((await leaders(page)).length, 0);
  await page.keyboard.press("?");
  await page.getByRole("heading", { name: "Help" }).waitFor();
  await page.keyboard.press("Escape");
  await ready(page);
  // Letters do nothing elsewhere.
  const here = await moment(page);
  for (const key of "abcdefghijklmnopqrstuvwxyz") await page.keyboard.press(key);
  assert.equal(await moment(page), here);
  await it.done();
});

test("by touch: an election, and a write", async () => {
  const it = await open(browser, server.address, { viewport: { width: 390, height: 844 }, hasTouch: true });
  const { page } = it;
  await button(page, "Start the cluster").tap();
  await until(page, "a leader", async () => (await leaders(page)).length === 1);
  const [leader] = await leaders(page);
  await node(page, leader.match(/\d/)[0]).tap();
  await action(page, "Write here").tap();
  await until(page, "the write is done", async () => /^x = 1 is committed\./.test(await headline(page)));
  await it.done();
});

test("a leader looks like one in every language", async () => {
  const it = await open(browser, `${server.address}?lang=zh`);
  const { page } = it;
  await ask(page, "play");
  await until(page, "a leader", async () => await page.locator(".node.leader").count() === 1);
  await it.done();
});

test("Escape closes a panel and gives the focus back, and ends the view for a projector", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  const focused = () => page.evaluate(() => document.activeElement.textContent);
  for (const name of ["Lessons", "Share", "Settings"]) {
    await button(page, name).press("Enter");
    await page.locator(".lessons, .header [aria-expanded=true]").waitFor();
    // On a busy machine, the page moves the focus some time after the panel appears.
    await until(page, "the focus settles", async () => await page.locator("[data-focus-pending]").count() === 0);
    await page.keyboard.press("Escape");
    await until(page, `the focus on ${name}`, async () => await focused() === name);
  }
  for (const name of ["Protocol", "Simple"]) {
    await button(page, name).press("Enter");
    assert.equal(await focused(), name);
  }
  // With nothing open, the focus stays where it is.
  await page.evaluate(() => document.activeElement.blur());
  await page.keyboard.press("Escape");
  assert.notEqual(await focused(), "Sandbox");
  await setting(page, /^Presentation mode/, "On");
  await button(page, "Settings").waitFor({ state: "hidden" });
  await page.keyboard.press("Escape");
  await button(page, "Settings").waitFor();
  await it.done();
});

test("the focus stays on the button of a closed screen when the page next renders", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  await button(page, "Lessons").press("Enter");
  await page.locator(".lessons").waitFor();
  // Closing the screen goes back in the history, which the browser reports later.
  const report = await page.evaluateHandle(() => ({ arrival: new Promise((done) => { addEventListener("popstate", () => done(true)); }) }));
  await page.keyboard.press("Escape");
  await report.evaluate(({ arrival }) => arrival);
  // Any render would do, such as the one after a slow download of the lessons.
  await page.evaluate(() => dispatchEvent(new Event("resize")));
  assert.equal(await page.evaluate(() => document.activeElement.textContent), "Lessons");
  await it.done();
});

test("nothing moves when the typefaces come", async () => {
  const places = async (viewport, before) => {
    const { page, context } = await open(browser, server.address, { viewport, before });
    await ready(page);
    await page.evaluate(() => document.fonts.ready);
    const all = await page.evaluate(() => [...document.querySelectorAll("button:not(.says .art), .headline, .says")]
      .map((thing) => [thing.textContent, thing.getBoundingClientRect()]).filter(([, { width }]) => width > 0).map(([text, { x, y, height }]) => [text, x, y, height]));
    await context.close();
    return all;
  };
  for (const viewport of [{ width: 1280, height: 720 }, { width: 390, height: 844 }]) {
    const without = await places(viewport, (page) => page.route("**/*.woff2", (route) => route.abort()));
    const whole = await places(viewport);
    assert.ok(whole.length > 5);
    for (const [nth, [text, ...place]] of whole.entries()) {
      // Words are a little wider or narrower, so what stands beside them may shift by some pixels.
      assert.ok(place.every((at, which) => Math.abs(at - without[nth][which + 1]) <= 8), `${text}: ${without[nth].slice(1)} without the typefaces, ${place} with them`);
    }
  }
});

test("the policy is strict: no inline script, no inline style", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  const policy = await page.locator("meta[http-equiv=Content-Security-Policy]").getAttribute("content");
  assert.doesNotMatch(policy, /unsafe-inline|unsafe-eval'(?<!wasm-unsafe-eval')/);
  assert.equal(await page.locator("script:not([src]), style").count(), 0);
  await it.done();
});

test("after a failure the page offers the run, and a restart brings back the keys too", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  await elect(page);
  const here = await moment(page);
  await page.evaluate(() => document.dispatchEvent(new CustomEvent("raftwerk:test-panic")));
  await page.getByRole("alert").getByRole("heading", { name: /internal error/ }).waitFor();
  assert.match(await page.getByRole("link", { name: "Link to this run" }).getAttribute("href"), /^#1\./);
  await button(page, "Start again").click();
  await ready(page);
  assert.equal(await moment(page), here);
  const at = await position(page);
  await page.keyboard.press("Shift+ArrowLeft");
  assert.equal(await position(page), at - 1);
  it.faults.length = 0;
  await it.done();
});

test("a hidden tab pauses and says so; the run is the same as without the break", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  await button(page, "Play").click();
  await pass(page, 1_000);
  const hide = (isHidden) => page.evaluate((it) => {
    Object.defineProperty(document, "hidden", { value: it, configurable: true });
    document.dispatchEvent(new Event("visibilitychange"));
  }, isHidden);
  await hide(true);
  const here = await position(page);
  await pass(page, 5_000);
  assert.equal(await position(page), here);
  await hide(false);
  await page.getByText("The simulation was paused while this tab was hidden.").waitFor();
  await until(page, "a leader", async () => (await leaders(page)).length === 1);
  assert.equal((await names(page)).length, 5);
  await it.done();
});
