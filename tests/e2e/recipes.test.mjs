// Follows the user guide's first run and its recipes for sections 6 to 8 of the paper, with a mouse and with motion on.

import assert from "node:assert/strict";
import { test } from "node:test";
import { action, headline, inspector } from "./browser.mjs";
import { DEVICES, clickerOf } from "./pointer.mjs";
import { manualPage } from "./tutorials.mjs";
import { setUp } from "./visitor.mjs";

const visit = setUp();
const guide = manualPage("guides/guide.md");
const election = (id) => ["Force timeout", id, "Deliver all"];
const COMMIT = ["Write", "Deliver all"];

/** Opens a blank sandbox, elects node 1, and checks at the end that no more clicks were needed than allowed. */
async function follow(t, clicksMax, recipe) {
  const script = () => addEventListener("click", () => { globalThis.clicks = (globalThis.clicks ?? 0) + 1; }, true);
  const page = await visit(t, "", { ...DEVICES.laptop, script });
  const click = await clickerOf(page);
  await click(...election(1));
  await recipe({
    page,
    click,
    sees: (quotation) => guide.shows(page, quotation),
    option: (name) => page.getByRole("menuitemcheckbox", { name }),
    endsLike: async (link) => assert.equal(await headline(await visit(t, guide.link(link))), await headline(page)),
  });
  const clicks = await page.evaluate(() => globalThis.clicks);
  t.diagnostic(`${clicks} clicks`);
  assert.ok(clicks <= clicksMax, `${clicks} clicks`);
}

test("the first run saves x = 1 in every log", (t) => follow(t, 5, async ({ page, click }) => {
  await click(...COMMIT);
  await page.locator(".request-receipt").getByText("saved").waitFor();
  assert.deepEqual(await page.locator(".node-table tbody .entry b").allTextContents(), Array(5).fill("x=1"));
}));

test("an old leader cannot answer a read, and with local reads returns a stale value", (t) => follow(t, 22, async (lecture) => {
  const { page, click, sees, option, endsLike } = lecture;
  await click(...COMMIT, "Partition", 1, "Split", ...election(3), "Write", 3, "Deliver all", "Read", 1);
  await sees("The read waits");
  await endsLike("Watch the read wait");
  await click("Set up", option("Local reads"));
  await sees("Node 1 returned the stale value");
  assert.deepEqual(await page.locator(".request-receipt text, .stage .altered text").allTextContents(), ["read x = 1", "stale", "Raft with local reads"]);
  await click("Back to the original run");
  await sees("The read waits");
}));

test("a rejoining node deposes the leader, and with PreVote does not", (t) => follow(t, 20, async ({ click, sees, option, endsLike }) => {
  await click("Partition", 4, "Split", "Force timeout", 4, "Force timeout", 4, "Heal", ...election(4));
  await sees("Its later term has deposed");
  await endsLike("Watch node 4 depose the leader");
  await click("Set up", option("PreVote"));
  await sees("Node 4 did not win its pre-vote");
}));

test("two nodes join, and the leader is removed", (t) => follow(t, 20, async ({ page, click, sees, endsLike }) => {
  await click(...COMMIT, "Add node", "Deliver all", "Add node", "Deliver all");
  await sees("Node 7 is now a voter");
  await click(1, action(page, "Remove voter"), "Deliver all");
  await sees("Node 1 stepped down");
  await endsLike("Watch the membership change");
  const entries = page.locator(".node-table tbody tr").nth(1).locator(".entry b");
  assert.deepEqual(await entries.allTextContents(), ["x=1", "add 6", "add 7", "remove 1"]);
}));

test("a follower catches up by a snapshot", (t) => follow(t, 20, async ({ page, click, sees, endsLike }) => {
  await click("Crash", 4, "Write", ...COMMIT, 1, action(page, "More"), action(page, "Take a snapshot"), "Restart", "Step", "Step");
  await sees("Node 4 has caught up");
  await endsLike("Watch the snapshot arrive");
  const blocks = page.locator('.node-table .snapshot[colspan="2"] b');
  assert.deepEqual(await blocks.allTextContents(), ["snapshot: x=2", "snapshot: x=2"]);
}));

test("a retry is applied twice", (t) => follow(t, 30, async ({ page, click, sees, endsLike }) => {
  const stepUntil = async (words) => {
    for (let steps = 0; !(await headline(page)).includes(words); steps += 1) {
      assert.ok(steps < 20, words);
      await click("Step");
    }
  };
  await click(page.locator(".client"), action(page, "Write with retries"));
  await stepUntil("is committed");
  await click("Drop all");
  await stepUntil("applied twice");
  await sees("x = 1 is applied twice");
  await endsLike("Watch the retry");
}));

test("an arrow blocks its link, whose wall can be selected and healed", (t) => follow(t, 20, async ({ page, click, sees, endsLike }) => {
  await click("Write", [1, 3], action(page, "Block link"), "Deliver all");
  await sees("x = 1 is committed. A majority");
  await endsLike("Watch the write commit");
  await click(page.locator(".link-wall"));
  await inspector(page).waitFor();
  await click("Heal");
  assert.equal(await page.locator(".link-wall").count(), 0);
}));

test("the example of the URL parameters opens a lesson in the Protocol view", async (t) => {
  const [, label] = manualPage("reference/parameters.md").text.match(/\[(`\?.+?`)\]/);
  const link = manualPage("reference/parameters.md").link(label);
  assert.equal(link, `index.html${label.slice(1, -1)}`);
  const page = await visit(t, link, { lessons: true });
  await page.locator(".lesson").waitFor();
  await page.locator(".tab-panel").waitFor();
});
