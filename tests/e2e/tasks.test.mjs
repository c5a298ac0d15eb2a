// Ten typical tasks, done in a row as a new user would: only by selecting what is visible.

import assert from "node:assert/strict";
import { test } from "node:test";
import { button, headline, leaders, names, node, pass, position, until } from "./browser.mjs";
import { logs, setUp } from "./visitor.mjs";

const visit = setUp();
const ACTIONS_MAX = 32;

/** Does the tasks, and returns the number of clicks or taps that each took. */
async function doTasks(t, options) {
  const page = await visit(t, "", { lessons: true, reducedMotion: "reduce", permissions: ["clipboard-read", "clipboard-write"], ...options });
  const counts = {};
  let current;
  const task = (name) => { counts[current = name] = 0; };
  const press = async (target, where) => {
    counts[current] += 1;
    await (options.hasTouch ? target.tap(where) : target.click(where));
    await pass(page, 100);
  };
  const toolbar = page.locator(".toolbar");
  const openMenu = () => press(button(toolbar, /^(Set up|More)$/));
  const entry = (name) => toolbar.getByRole("menu").getByText(name, { exact: true });
  /** A narrow toolbar has some of its controls in the menu. */
  const tool = async (name) => {
    if (await button(toolbar, name).isVisible()) return press(button(toolbar, name));
    await openMenu();
    await press(entry(name));
  };
  const setUpEntry = async (name) => { await openMenu(); await press(entry(name)); };
  const play = async () => { if (await button(page, "Play").isVisible()) await press(button(page, "Play")); };
  /** On a phone, a panel covers the toolbar and the cluster. */
  const uncover = async () => { if (!await toolbar.isVisible()) await press(button(page.locator(".drawer"), "Close")); };
  const says = (pattern) => until(page, String(pattern), async () => pattern.test(await headline(page)), 120);
  const leaderIds = async () => (await leaders(page)).map((name) => Number(name.match(/\d+/)[0]));

  task("free cluster");
  if (await page.locator(".places-toggle").isVisible()) await press(page.locator(".places-toggle"));
  await press(button(page.locator(".places"), "Sandbox"));
  await play();
  await says(/is the leader/);

  task("crash the leader");
  const [crashed] = await leaderIds();
  await tool("Crash");
  await press(node(page, crashed));
  await says(/is the new leader/);

  task("partition, and write on both sides");
  const [old] = await leaderIds();
  await tool("Partition");
  await press(node(page, old));
  await press(button(toolbar, "Split"));
  await tool("Write");
  await until(page, "two leaders", async () => (await leaderIds()).length === 2, 120);
  await tool("Write");
  await press(node(page, (await leaderIds()).find((id) => id !== old)));
  await says(/^x = 1 will be lost when the partition heals\.$/);

  task("heal, and watch the repair");
  await tool("Heal");
  await says(/^x = 1 was lost\.$/);
  assert.equal(new Set((await logs(page)).filter(Boolean)).size, 1);

  task("add a node");
  await tool("Write");
  await says(/ is committed\./);
  await tool("Add node");
  await says(/^Node 6 is now a voter\./);
  assert.match((await names(page))[5], /^Node 6, follower/);

  task("go back in time");
  const end = await position(page);
  await press(page.locator(".time"), { position: { x: 12, y: 24 } });
  assert.ok(await position(page) < end / 10);

  task("split vote");
  await tool("Force timeout");
  await press(button(toolbar, "All at once"));
  await until(page, "a split vote", async () => (await names(page)).filter((name) => name.includes("candidate")).length === 5);
  assert.match(await page.locator(".narration .headline").textContent(), /^The vote is split/);

  task("share");
  await press(button(page, "Share"));
  await press(button(page, "Copy link"));
  const shared = await visit(t, await page.evaluate(() => navigator.clipboard.readText()), { reducedMotion: "reduce" });
  await uncover();
  assert.deepEqual(await names(shared), await names(page));

  task("seven nodes");
  await setUpEntry("New cluster");
  await press(button(page, "7"));
  await press(button(page, "Start"));
  assert.equal((await names(page)).length, 7);

  task("KRaft executor");
  await tool("KRaft");
  await tool("Protocol");
  await press(button(page, "Executor"));
  await button(page, /^Run node \d’s next task$/).waitFor();
  assert.match((await names(page))[0], /unattached/);
  return counts;
}

test(`ten tasks take at most ${ACTIONS_MAX} actions on a laptop`, async (t) => {
  const counts = await doTasks(t, { viewport: { width: 1366, height: 650 } });
  const total = Object.values(counts).reduce((sum, count) => sum + count);
  t.diagnostic(`${total} actions: ${JSON.stringify(counts)}`);
  assert.equal(Object.keys(counts).length, 10);
  assert.ok(total <= ACTIONS_MAX, `${total} actions`);
});

test("all ten tasks can be done on a phone", async (t) => {
  await doTasks(t, { viewport: { width: 390, height: 760 }, hasTouch: true, isMobile: true });
});
