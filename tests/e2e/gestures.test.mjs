// Follows the page's instructions with a mouse and with a finger, with motion on: each kind of gesture on each screen
// that asks for it.

import assert from "node:assert/strict";
import { test } from "node:test";
import { action, button, inspector, node } from "./browser.mjs";
import { DEVICES, arrowPoint, centreOf, loopAround, pointerOf } from "./pointer.mjs";
import { LINKS, setUp } from "./visitor.mjs";

const visit = setUp();
const FRAME_MS = 250;
const FRAMES_MAX = 400;
const PRESSES_MAX = 20;

/** A device's pointer, and the ways to wait for a text or an element. */
async function userOf(page, device) {
  const pointer = await pointerOf(page, device);
  const isShown = async (what) => await (typeof what === "string" ? page.getByText(what) : what).locator("visible=true").count() > 0;
  /** Skips the frames in between, which would take most of the test's time. */
  const sees = async (what) => {
    for (let frame = 0; !await isShown(what); frame += 1) {
      assert.ok(frame < FRAMES_MAX, `${what} does not appear`);
      await page.clock.fastForward(FRAME_MS);
    }
  };
  const readsOnTo = async (text) => {
    const forward = page.locator(".forward.primary, .lesson .primary").or(button(page, "Just show me"));
    for (let presses = 0; ; presses += 1) {
      await sees(forward.or(page.getByText(text)));
      if (await isShown(text)) return;
      assert.ok(presses < PRESSES_MAX, `the lesson does not say "${text}"`);
      await pointer.select(forward.first());
    }
  };
  return { page, ...pointer, sees, readsOnTo };
}

const nodeAs = (page, id, role) => page.getByRole("button", { name: `Node ${id}, ${role}` });

/** The screens that say "Select an arrow, or drag it to its receiver", each with node 2's requests in flight. */
const ELECTIONS = { "sandbox": LINKS.election, "protocol view": `?view=protocol${LINKS.election}`, "embed": `?embed${LINKS.election}` };

/** Each has a name, a URL, the steps, and perhaps options of the visit. */
const GESTURES = [
  ["first screen: selecting a server crashes it, and then restarts it", "", async ({ page, select, sees }) => {
    await sees("Select the leader to crash it.");
    await select(nodeAs(page, 1, "leader"));
    await sees("Select any server to crash or restart it.");
    await select(nodeAs(page, 1, "crashed"));
    await sees(nodeAs(page, 1, "follower"));
  }, { lessons: true }],

  ...Object.entries(ELECTIONS).map(([screen, url]) => [`${screen}: selecting an arrow inspects it, and dragging one delivers it`, url, async ({ page, select, drag, sees }) => {
    await select(await arrowPoint(page, "node 2 to node 5"));
    await sees("RequestVote from 2 to 5");
    await drag(await arrowPoint(page, "node 2 to node 4"), await centreOf(node(page, 4)));
    await sees(page.locator('.message[data-link="4→2"]'));
    assert.equal(await inspector(page).count(), 0);
  }]),

  ["sandbox: a tool acts on the selected node", "", async ({ page, select, sees }) => {
    await select(button(page, "Force timeout"));
    await sees("Select a node to time out.");
    await select(node(page, 4));
    await sees(nodeAs(page, 4, "candidate"));
  }],

  ["sandbox: a line around a node partitions it", "", async ({ page, select, drag, sees }) => {
    await select(button(page, "Partition"));
    await sees("draw a line around them");
    await drag(...await loopAround(node(page, 3)));
    await sees(button(page, "Heal"));
  }],

  ["sandbox: selecting the client offers its actions", LINKS.write, async ({ page, select, sees }) => {
    await select(page.locator(".client"));
    await sees(action(page, "Read"));
  }],

  ["inspector: selecting a queued task runs it", `?select=node-2-details${LINKS.kraft}`, async ({ page, select, sees }) => {
    await sees("select a task to run it now");
    const queued = await action(page, /^BeginQuorumEpoch round/).textContent();
    await select(action(page, queued));
    await action(page, queued).waitFor({ state: "detached" });
  }],

  ["story: selecting a server or a bidder opens its menu", "?lesson=invent-raft&chapter=7", async ({ page, select, sees, readsOnTo }) => {
    const menu = page.locator(".action-menu");
    await readsOnTo("Select a server or a bidder.");
    await select(page.locator('[data-node="2"]'), button(menu, /^Crash/));
    await sees(page.locator("footer", { hasNotText: "Pause" }));
    await select(page.locator('[data-client="0"]'), button(menu, /^Bid/));
    await sees("You broke it.");
  }],

  ["lesson: selecting a node answers a question", "?lesson=who-leads&beat=last", async ({ page, select, readsOnTo }) => {
    await readsOnTo("Select that node.");
    await select(node(page, 2));
    await readsOnTo("You said node 2.");
  }],

  ...Object.entries({
    "an entry": (page) => page.locator('[data-row="1"] .slot[data-term]'),
    "a message": (page) => arrowPoint(page, "node 1 to node 2"),
  }).map(([thing, find]) => [`lesson: selecting ${thing} answers a question`, "?lesson=two-leaders&chapter=2&beat=last", async ({ page, select, readsOnTo }) => {
    await readsOnTo("Select its entry or its message.");
    await select(await find(page));
    await readsOnTo("You said “node 1’s”");
  }]),

  ["lesson: selecting nodes gathers a majority", "?lesson=safety-argument&beat=last", async ({ page, select, sees, readsOnTo }) => {
    await readsOnTo("Select three nodes.");
    await select(node(page, 1), node(page, 4));
    await sees("Select 1 more.");
  }],

  ["lesson: lines around nodes partition them", "?lesson=two-leaders&chapter=4", async ({ page, drag, sees }) => {
    await sees("draw a line around some nodes");
    for (const id of [1, 2, 3]) await drag(...await loopAround(node(page, id)));
    await sees("You did it.");
  }],

  ["lesson: the button below the tasks advances the clock and runs the next one", "?lesson=graceful-shutdown&chapter=3", async ({ page, select, sees, readsOnTo }) => {
    await readsOnTo("Try it yourself");
    await select(button(page, "Run node 1’s next task"));
    await sees("The graceful shutdown timed out.");
  }],

  ["challenge: selecting a node offers its actions", "?lesson=restart&chapter=5", async ({ page, select, sees }) => {
    await select(node(page, 1), action(page, "Shut down"));
    await sees("You did it.");
  }],

  ["challenge: selecting an arrow offers its actions", "?lesson=two-ask-at-once&chapter=4", async ({ page, select, sees }) => {
    await sees("Select an arrow to act on it.");
    await select(await arrowPoint(page, "node 2 to node 4"), action(page, "Drop"));
    await sees("You did it.");
  }],

  ["practice: selecting a node in the ring gives the answer", "?practice=election&seed=1", async ({ page, select, sees }) => {
    await sees("Select every node that can win");
    await select(page.locator('.node[data-node="4"]'), button(page, "Check answer"));
    await sees(page.locator(".feedback"));
  }],

  ["practice: selecting an entry edits the log, and selecting it again undoes that", "?practice=append&seed=1", async ({ page, select, sees }) => {
    await select(button(page, "Accept"), button(page, "Next"), page.locator(".answer-field button").first(), button(page, "Next"));
    await sees("Select an entry in the request");
    const logs = page.locator(".logs");
    const before = await logs.ariaSnapshot();
    for (const row of [1, 2]) {
      const entry = logs.locator(`[data-row="${row}"] button`).first();
      await select(entry);
      assert.notEqual(await logs.ariaSnapshot(), before);
      await select(entry);
      assert.equal(await logs.ariaSnapshot(), before);
    }
  }],

  ["state editor: selecting a part of the pasted text asks for its meaning", "?screen=state-editor", async ({ page, select, sees }) => {
    await select(page.getByLabel("Paste logs"));
    await page.keyboard.insertText("S1: 1 1 2\nS2: 1 1");
    await sees("select a part to correct it");
    await select(button(page, /^2, /));
    await sees("Meaning of “2”");
  }],

  ["experiment: selecting a point opens its run", `?experiment=${encodeURIComponent('{"trials":5}')}`, async ({ page, select, sees }) => {
    await page.getByText("Select a point or a percentile").waitFor();
    await select(page.locator(".chart circle").last());
    await sees(page.locator(".node.leader"));
  }],

  ["list of lessons: a link that is pasted into the search field opens", "?screen=lessons", async ({ page, select, sees }) => {
    await page.evaluate((link) => navigator.clipboard.writeText(link), `raftwerk.html${LINKS.election}`);
    await select(page.getByRole("searchbox"));
    // A test cannot reach the system's Paste menu.
    await page.keyboard.press("ControlOrMeta+V");
    await sees(nodeAs(page, 2, "candidate"));
  }, { permissions: ["clipboard-read", "clipboard-write"] }],

  ["log import: the button asks for several files", "?screen=logs", async ({ page, select }) => {
    const [chooser] = await Promise.all([page.waitForEvent("filechooser"), select(button(page, "Choose files"))]);
    assert.ok(chooser.isMultiple());
  }],

  ["article: the link that the introduction names opens the simulator", "read/en/who-leads.html", async ({ page, select }) => {
    const [, name] = (await page.getByText("This lesson follows a simulated cluster.").textContent()).match(/Select “(.+)”/);
    await select(page.getByRole("link", { name }).first());
    await page.frameLocator("iframe").locator(".node").first().waitFor();
  }],
];

for (const [deviceName, device] of Object.entries(DEVICES)) {
  for (const [name, url, follow, options] of GESTURES) {
    test(`${deviceName}, ${name}`, async (t) => {
      const page = await visit(t, url, { ...device, ...options });
      if (url.includes("lesson=")) await page.locator(".lesson").waitFor();
      // Arrows grow to their length, and a lesson ignores input just after it opens.
      for (let frame = 0; frame < 3; frame += 1) await page.clock.fastForward(FRAME_MS);
      await follow(await userOf(page, device));
    });
  }
}
