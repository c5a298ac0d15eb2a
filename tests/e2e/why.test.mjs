// Causes, outcomes, histories and sweeps.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { axeViolations } from "./axe.mjs";
import { ask, button, chooseChange, forceTimeout, headline, menu, pass, position, until, whatIf } from "./browser.mjs";
import { findFaults } from "./layout.mjs";
import { logs, openScenario, setUp } from "./visitor.mjs";

/** Node 1 loses its disk, and is then elected without a committed write. */
const LOST_WRITE = "#1.AAEDAQAAAwECBQYeARQBAQEGwI23AQDAhD0AAAAGAAIADAMAAQEAAwAAAQABAQEBAgAAAAAGwmVhC3YjCEcA5PKNAwGA2on-AgzI2q0A";

const visit = setUp();
const real = { real: true, reducedMotion: "reduce", viewport: { width: 1366, height: 650 } };
const texts = (page, selector) => page.locator(selector).allTextContents();
const fire = (page, id) => forceTimeout(page, id);
const verdict = (page) => page.locator('[aria-busy="false"] > .chain').waitFor();

async function assertAccessible(page, selector) {
  assert.deepEqual(await axeViolations(page, { within: selector }), []);
}

test("a lost write names the wiped disk, leads to its events, and replays safely without it", async (t) => {
  const page = await visit(t, LOST_WRITE, { ...real, permissions: ["clipboard-read", "clipboard-write"] });
  await button(page, "Why?").click();
  assert.equal(await headline(page), "Why was x = 1 lost?");
  await verdict(page);
  const chain = await texts(page, ".chain li");
  assert.deepEqual(await texts(page, ".chain .cause"), ["Node 1 restarts with an empty disk and loses x = 1.Without this, safety holds."]);
  await assertAccessible(page, "main");
  await page.locator(".chain .cause button").click();
  assert.deepEqual([await position(page), await texts(page, ".chain li")], [54, chain]);

  await button(page, "Share").click();
  await button(page, "Copy link").first().click();
  const other = await visit(t, await page.evaluate(() => navigator.clipboard.readText()), real);
  await verdict(other);
  assert.deepEqual(await texts(other, ".chain li"), chain);
  await button(other, "Replay without the data loss on node 1").click();
  await other.getByText("The previous branch is saved.").first().waitFor();
  assert.equal(await other.locator(".chain").count(), 0);
});

test("two candidates have previews and outcomes with shares, and an outcome can be played", async (t) => {
  const page = await visit(t, "?view=protocol&tab=election", real);
  await openScenario(page, { title: "Example", replicas: 4 });
  await button(page, "Protocol").click();
  for (const id of [1, 2]) await fire(page, id);
  await button(page, "Events").click();
  assert.ok((await texts(page, ".preview")).includes("Node 3 votes for node 1"));
  await button(page, "Analysis").click();
  await button(page, "Outcomes").click();
  await page.getByText(/No other node can win\. The percentages come from 1,?000 runs/).waitFor();
  assert.deepEqual(await texts(page, ".outcomes b"), ["Node 1 can win", "Node 2 can win", "Split vote", "Nodes 3 and 4 cannot win"]);
  const sum = (await texts(page, ".outcomes .share")).reduce((total, text) => total + Number.parseInt(text), 0);
  assert.equal(sum, 100);
  await assertAccessible(page, ".outcomes");
  await button(page, "Show me: Node 2 can win").click();
  await page.getByRole("button", { name: /^Node 2, leader/ }).waitFor();
});

test("a link to the outcomes shows their shares, and why a term elects no node", async (t) => {
  const page = await visit(t, "?view=protocol&tab=election#1.ARWJwQ2AMAwDfU1QK_HgyQjMAazHIGwAwzAAX8QCTWTJPvkwXM_IPZe3TpJVx1jZ2N2gmKSSm5BH2MQBRZYgrkb09x9n6wlHAi1g", real);
  await page.locator(".outcomes progress").first().waitFor();
  assert.match((await texts(page, ".outcomes li"))[0], /^No winner · A requests votes but is rejected because of its log\. Next leader: B/);
});

test("an open question hides the previews and the outcomes", async (t) => {
  const page = await visit(t, "?view=protocol", { reducedMotion: "reduce" });
  await openScenario(page, { title: "Example", chapters: [{ position: "0", text: "Who wins?", choices: ["Node 1", "Node 2"], right: 0 }] });
  await page.locator(".next-events li").first().waitFor();
  assert.equal(await page.locator(".preview", { hasText: /\w/ }).count(), 0);
  await button(page, /Node 1$/).click();
  // The answer starts playback, during which there are no previews.
  await button(page, "Pause").click();
  await until(page, "a preview", async () => await page.locator(".preview", { hasText: /\w/ }).count() > 0);
});

test("the editor says why logs are unreachable, and plays a history of reachable ones", async (t) => {
  const page = await visit(t, "", { reducedMotion: "reduce" });
  await menu(page, "Custom initial state");
  await page.getByLabel("Paste logs").fill("S1: 1 2\nS2: 2 2\nS3: 1");
  await button(page, "How could these logs arise?").click();
  await page.getByText(/^Unreachable\. /).waitFor();
  await page.getByLabel("Paste logs").fill("S1: 5 6 7\nS2: 5 8\nS3: 5 8");
  await button(page, "How could these logs arise?").click();
  await page.getByText("All nodes start as followers in term 0, with empty logs.").waitFor();
  await until(page, "the last chapter", async () => {
    if (await button(page, "Play").isVisible()) await page.keyboard.press("PageDown");
    await pass(page, 1_000);
    return page.getByText("The cluster now matches the table.").isVisible();
  });
  assert.deepEqual((await logs(page)).map((log) => [...log].join("").replaceAll(" ", "")), ["567", "58", "58"]);
});

test("a counterexample marks where the standard rules differ", async (t) => {
  const page = await visit(t, "", real);
  await whatIf(page, "Change a rule");
  await chooseChange(page, "votedFor is not persisted");
  await button(page, "Find out").click();
  assert.match(await page.locator(".chain .cause b").textContent(), /^The standard rules first differ here: .*votedFor/);
  assert.match(await page.locator(".reason").textContent(), /can vote twice in one term/);
});

test("a sweep of one node's timeout states where that node stops winning", async (t) => {
  const page = await visit(t, "", real);
  await whatIf(page, "Experiment");
  await page.getByRole("combobox", { name: "Preset" }).selectOption({ label: "Cold start" });
  await button(page, "More options").click();
  await page.getByRole("combobox", { name: "Value to sweep" }).selectOption({ label: "One node’s timeout (ms)" });
  await page.getByLabel("From–to").fill("1000-3000");
  await page.getByLabel(/^Trials/).fill("50");
  await button(page, "Run the experiment").click();
  // The four other timeouts are uniform in 1,500 to 3,000 ms, so all exceed 1,739 ms in half of the trials.
  assert.match(await page.locator(".finding").textContent(), /at 1000–1[6-8]00, node 1 usually wins/);
  await assertAccessible(page, "main");
});

test("the chain and the reason of every counterexample are in view on a laptop", async (t) => {
  const read = (name) => JSON.parse(readFileSync(new URL(`../../lessons/rules/${name}.json`, import.meta.url), "utf8"));
  const page = await visit(t, "", real);
  const hidden = [];
  for (const [change, link] of ["variants", "raft", "kraft"].flatMap((name) => Object.entries(read(name)))) {
    if (["pre_vote_lease", "catch_up", "transfer_when_caught_up"].includes(change)) continue;
    await ask(page, { open: link });
    // A link opens shortly before its violation.
    for (let steps = 0; !await page.locator(".headline.alarm").isVisible(); steps += 1) {
      assert.ok(steps < 300, `${change} has no violation`);
      await ask(page, "step");
    }
    await button(page, "Why?").click();
    await page.locator(".reason").waitFor();
    const faults = await findFaults(page, { minSize: 12, inView: [".chain li", ".reason"] });
    hidden.push(...faults.map((fault) => `${change}: ${fault}`));
    await button(page, "Close").click();
  }
  assert.deepEqual(hidden, []);
});

test("on a phone, the chain stands below its diagram", async (t) => {
  const page = await visit(t, LOST_WRITE, { ...real, viewport: { width: 390, height: 700 } });
  await button(page, "Why?").click();
  await verdict(page);
  const [diagram, chain] = await Promise.all([".causes", ".chain"].map((it) => page.locator(it).boundingBox()));
  assert.ok(diagram.y + diagram.height <= chain.y && diagram.height > 180);
  await page.locator(".chain .cause button").click();
});
