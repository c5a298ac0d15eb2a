// Stages replication in the sandbox's Simple view, with a mouse and with motion on.

import assert from "node:assert/strict";
import { test } from "node:test";
import { action, button, elect, headline, inspector, leaders, node, pass, position, ready, statement } from "./browser.mjs";
import { findFaults } from "./layout.mjs";
import { DEVICES, arrowPoint, centreOf, clickerOf, pointerOf } from "./pointer.mjs";
import { manualPage } from "./tutorials.mjs";
import { logs, setUp } from "./visitor.mjs";

const visit = setUp();
const TABLET = { viewport: { width: 820, height: 1180 } };
const PROJECTOR = { viewport: { width: 1280, height: 720 } };

/** Opens a page that counts its clicks. */
async function lecturer(t, url = "", device = DEVICES.laptop) {
  const script = () => addEventListener("click", () => { globalThis.clicks = (globalThis.clicks ?? 0) + 1; }, true);
  const page = await visit(t, url, { ...device, script });
  const { drag } = await pointerOf(page, device);
  return { page, click: await clickerOf(page, device), drag };
}

const election = (id) => ["Force timeout", id, "Deliver all"];

test("Figure 8 takes at most 45 clicks, and each part's headline states its point", async (t) => {
  const tutorial = manualPage("tutorials/lost-write.md");
  const { page, click } = await lecturer(t, tutorial.link("another new cluster"));
  const sees = async (terms, point) => {
    assert.deepEqual(await logs(page), terms);
    assert.ok((await statement(page)).replace(/\s/g, " ").startsWith(point), await statement(page));
    await tutorial.shows(page, point);
  };
  await click(...election(1), "Write", "Deliver all", "Write", "Partition", 1, 2, "Split", "Deliver all");
  await sees(["1 1", "1 1", "1", "1", "1"], "x = 2 has reached 2 nodes. It needs 3, but node 1 cannot reach a majority.");

  await click("Crash", 1, ...election(5), "Write", "Drop all");
  await sees(["1 1", "1 1", "1", "1", "1 2"], "x = 3 is only on node 5. Nodes 1 and 2 have x = 2 at the same index.");

  // A restarted node is a term behind, so it loses its first election.
  await click("Crash", 5, "Restart", 1, "Heal", 4, "Isolate", ...election(1), ...election(1));
  await sees(["1 1", "1 1", "1 1", "1", "1 2"], "x = 2 is on a majority, but is not committed.");

  await click("Crash", 1, "Restart", 5, "Heal", ...election(5), ...election(5));
  await sees(["1 1", "1 2", "1 2", "1 2", "1 2"], "x = 2 was overwritten, although a majority had it.");
  const clicks = await page.evaluate(() => globalThis.clicks);
  t.diagnostic(`${clicks} clicks`);
  assert.ok(clicks <= 45, `${clicks} clicks`);

  await click("x = 2 reached a majority", "Write", "Deliver all");
  const partE = [["1 1 3", "1 1 3", "1 1 3", "1", "1 2"], "x = 4 is committed, and that also commits x = 2."];
  await sees(...partE);
  assert.match(await page.locator(".node-table tbody tr").first().textContent(), /x=1.*x=2.*x=4/);
  await page.clock.resume();
  await page.reload();
  await ready(page);
  await button(page, "Client, x = 4: saved").waitFor();
  await sees(...partE);
});

test("a wave travels before it arrives", async (t) => {
  const { page, click } = await lecturer(t);
  await click("Force timeout", 1);
  const length = () => page.locator('.message[data-link="1→3"] .trail').evaluate((path) => path.getTotalLength());
  const lengthAtRest = await length();
  await button(page, "Deliver all").click();
  await pass(page, 350);
  assert.ok(await length() > 1.3 * lengthAtRest);
  assert.equal(await position(page), 1);
  await pass(page, 350);
  assert.equal(await position(page), 5);
});

test("a label is hidden until it has its place", async (t) => {
  const { page, click } = await lecturer(t);
  await click(...election(1), "Write", "Step");
  for (const selector of [".message-label", ".heads .message-mark", ".cargo:not([data-landed])"]) {
    const visibilities = await page.locator(selector).first().evaluate((element) => {
      const placed = getComputedStyle(element).visibility;
      element.removeAttribute("transform");
      return [placed, getComputedStyle(element).visibility];
    });
    assert.deepEqual(visibilities, ["visible", "hidden"], selector);
  }
});

for (const [name, url, device] of [["laptop", "", DEVICES.laptop], ["projector", "?projector", PROJECTOR], ["tablet", "", TABLET]]) {
  test(`on a ${name}, no button moves, a drag opens no card, and a card keeps the callout, Undo and the logs`, async (t) => {
    const { page, click, drag } = await lecturer(t, url, device);
    const places = () => page.locator(".tools > button, .round > button").evaluateAll((all) => all.map((it) => it.getBoundingClientRect().toJSON()));
    const atStart = await places();
    for (const label of ["Write", "Restart", "Deliver all", "Drop all"]) assert.ok(await button(page, label).isDisabled(), label);
    await click("Crash", 5, "Partition", 5, "Split", "Force timeout", 1, "Force timeout", 3);
    assert.deepEqual(await places(), atStart);

    await drag(await arrowPoint(page, "from node 3 to node 4"), await centreOf(node(page, 4)));
    await button(page, "Node 4 voted for node 3").or(page.locator(".callout")).first().waitFor();
    assert.equal(await inspector(page).count(), 0);

    await click([1, 2], action(page, "Deliver"));
    assert.deepEqual(await findFaults(page, { minSize: 12, inView: [".inspector .effect", ".callout", ".undo", ".node-table"] }), []);
  });
}

test("a card leads from a request to its response, and a staged split vote ends in a later term", async (t) => {
  const { page, click } = await lecturer(t);
  const roundTrip = ["Deliver", "Show response", "Deliver"].map((name) => action(page, name));
  await click("Force timeout", 1, [1, 3], ...roundTrip, [1, 4], ...roundTrip);
  assert.equal(await headline(page), "Node 1 is the leader.");

  await page.keyboard.press("Escape");
  await click("Force timeout", button(page, /^Split vote/));
  await elect(page);
  assert.match((await leaders(page))[0], /leader, term [3-9]/);
});
