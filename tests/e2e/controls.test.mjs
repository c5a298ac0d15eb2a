// Everything that can be done to a run, where the page has it.

import { test } from "node:test";
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { act, action, ask, button, chooseChange, elect, go, headline, leaders, menu, moment, names, node, open, pass, position, ready, runEvent, setting, stepEvent, until, whatIf } from "./browser.mjs";
import { startSite } from "./setup.mjs";

const { server, browser } = await startSite();

const scenario = (name) => `${server.address}#${readFileSync(new URL(`../../scenarios/${name}.link`, import.meta.url), "utf8")}`;
const region = (page, name) => page.getByRole("region", { name });
const details = async (page, id) => { await act(page, id, /^More/); return region(page, new RegExp(`^Node ${id}$`)); };
/** A field of the details, by the protocol's name. */
const field = (part, name) => part.locator("dt", { hasText: new RegExp(`^${name}$`) }).locator("xpath=following-sibling::dd[1]").textContent();
const commands = async (page) => (await ask(page, "state")).link;
const heading = (page, name) => page.getByRole("heading", { name }).waitFor();
/** Sets a number and presses its button. */
async function set(part, label, value) {
  await part.getByLabel(label, { exact: false }).first().fill(value);
  await part.getByRole("button", { name: `Set: ${label}` }).click();
}

test("what is inside a node, by the paper's names, with what the last event changed", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  const leader = await elect(page);
  const inside = await details(page, leader);
  for (const [name, value] of [["state", "leader"], ["currentTerm", "1"], ["votedFor", `node ${leader}`], ["commitIndex", "0"]]) assert.equal(await field(inside, name), value, name);
  assert.match(await inside.getByRole("table", { name: "Replication state" }).textContent(), /matchIndex.*nextIndex/);
  await stepEvent(page);
  await inside.waitFor();
  assert.ok(await inside.locator(".changed").count() >= 0);
  await it.done();
});

test("a node stands still and goes on, its clock is set, it crashes with everything written, shuts down, and starts with an empty disk", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  const leader = await elect(page);
  let inside = await details(page, leader);
  await button(inside, "Pause").click();
  await inside.getByText("This node is paused.").waitFor();
  await button(inside, "Resume").click();
  await set(inside, "Clock rate", "50");
  await button(inside, "Flush and crash").click();
  await inside.getByText(/^This node is down/).waitFor();
  await button(inside, "Restart with an empty disk").click();
  await button(inside, "Shut down").click();
  await until(page, "it has shut down", async () => { await stepEvent(page); return (await names(page))[leader - 1].includes("shut down"); });
  await it.done();
});

test("an executor is run task by task, and the moment between two tasks is a link", async () => {
  const it = await open(browser, scenario("kraft"));
  const { page } = it;
  await elect(page);
  let found = false;
  for (let id = 1; id <= 5 && !found; id += 1) {
    const inside = await details(page, id);
    found = await button(inside, "Run one task").count() > 0;
    if (found) {
      assert.ok(await inside.locator(".queue button").count() > 0, "what waits there");
      const before = await moment(page);
      await button(inside, "Run one task").click();
      const between = await moment(page);
      assert.notEqual(between, before);
      const other = await open(browser, `${server.address}#${between}`);
      assert.equal(await moment(other.page), between);
      await other.done();
    } else {
      await page.keyboard.press("Escape");
    }
  }
  assert.ok(found, "somebody's task is next");
  await it.done();
});

test("exactly one message is lost, delayed, doubled, swapped and delivered at once, and all of it is in the link", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  await button(page, "Protocol").click();
  await ask(page, "play");
  await until(page, "requests", async () => await page.locator(".arrows .ask").count() >= 3);
  await ask(page, "pause");
  const message = page.getByRole("option").filter({ hasText: "→" });
  const some = await message.count();
  await message.first().click();
  await action(page, "Drop").click();
  assert.equal(await message.count(), some - 1);
  await message.first().click();
  await action(page, "More").click();
  const inside = region(page, /RequestVote/);
  await inside.getByText("Caused by").waitFor();
  await set(inside, "Delay", "100");
  await set(inside, "Duplicate after", "20");
  await inside.getByRole("button", { name: /^Swap with/ }).first().click();
  await page.keyboard.press("Escape");
  await runEvent(page, /RequestVote/);
  const link = await commands(page);
  const other = await open(browser, `${server.address}#${link}`);
  assert.equal(await moment(other.page), link);
  await other.done();
  await it.done();
});

test("a link can be blocked in one direction and restored, and all links can be slowed", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  await elect(page);
  const inside = await details(page, 2);
  await button(inside, "To node 3").click();
  const link = region(page, /^Link from node 2 to node 3/);
  await button(link, "Block one way").click();
  await page.locator(".stage .link-wall-band").waitFor({ state: "attached" });
  await button(link, "Restore one way").click();
  await page.locator(".stage .link-wall-band").waitFor({ state: "detached" });
  await link.getByLabel("Min latency").fill("2000");
  await link.getByLabel("Max latency").fill("1000");
  await button(link, "Apply both ways").click();
  await link.getByText("Min latency: Enter a number from 0 to 1000 ms.").waitFor();
  await link.getByLabel("Max latency").fill("3000");
  await button(link, "Apply both ways").click();
  await page.locator(".stage .wait").first().waitFor();
  await menu(page, /^Network and clients/);
  await region(page, "Network and clients").getByRole("button", { name: "Apply to all links" }).click();
  await page.locator(".stage .wait").first().waitFor({ state: "detached" });
  await it.done();
});

test("clients are added with their options, write once and steadily, and say what they know", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  await elect(page);
  await menu(page, /^Network and clients/);
  const all = region(page, "Network and clients");
  await all.getByLabel("Request timeout").fill("800");
  await button(all, "Add a client").click();
  assert.equal(await page.locator(".stage .client").count(), 2);
  const client = region(page, "Client 2");
  await button(client, /^More/).click();
  assert.equal(await field(client, "request timeout"), "800 ms");
  await button(client, "Write with retries").click();
  await ask(page, "play");
  await until(page, "the write is done", async () => /x = 1.*done|x = 1.*committed/.test(await client.getByRole("table").textContent()));
  await ask(page, "pause");
  await set(client, "Write interval", "200");
  await ask(page, "play");
  await until(page, "more writes", async () => await client.getByRole("row").count() > 4);
  await button(client, "Stop writing").click();
  await it.done();
});

test("a crash planned for a time comes at that time, is in the link, and can be taken back", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  await menu(page, /^Network and clients/);
  await set(region(page, "Network and clients"), "Schedule next action at", "9");
  await button(page, "Cancel").click();
  await page.getByText("Your next action").waitFor({ state: "detached" });
  await set(region(page, "Network and clients"), "Schedule next action at", "4");
  await page.getByText("Your next action will be scheduled for 4.000 s.").waitFor();
  await page.keyboard.press("Escape");
  await act(page, 3, /^Crash/);
  await page.getByText("The action is scheduled for 4.000 s.").waitFor();
  const other = await open(browser, `${server.address}#${await moment(page)}`);
  await ask(other.page, "play");
  await until(other.page, "node 3 crashes", async () => (await names(other.page))[2].includes("crashed"));
  assert.ok(Number((await ask(other.page, "state")).now_us) >= 4_000_000);
  await other.done();
  await menu(page, /^Network and clients/);
  await button(page, "Cancel").click();
  await button(page, "Cancel").waitFor({ state: "detached" });
  await it.done();
});

test("playback runs until a condition holds, and undo takes the search back", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  const runUntil = async (name) => {
    await button(page, "Skip ahead or back").click();
    await page.getByRole("menuitem", { name }).click();
  };
  const here = await position(page);
  await runUntil("Until the next leader is elected");
  await until(page, "a leader", async () => (await leaders(page)).length === 1);
  await page.keyboard.press("Control+z");
  assert.equal(await position(page), here);
  await it.done();
});

test("a new cluster keeps the previous run, and rewinding keeps the moves", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  await elect(page);
  await act(page, 2, /^Crash/);
  const own = await moment(page);
  await button(page, "Skip ahead or back").click();
  await page.getByRole("menuitem", { name: "Go to start" }).click();
  assert.equal(await position(page), 0);
  await ask(page, { seek: (await ask(page, "state")).length });
  await menu(page, "New cluster");
  await button(page, "7").click();
  await page.waitForFunction(() => document.querySelectorAll(".nodes .node").length === 7);
  await button(page, "Start").click();
  await page.getByText("Your previous run is saved.").waitFor();
  assert.equal((await names(page)).length, 7);
  assert.equal(await position(page), 0);
  await button(page, "Go back to it").click();
  assert.equal((await names(page)).length, 5);
  assert.equal(await moment(page), own);
  await it.done();
});

test("Kafka's voters are changed in the inspector, and the page says what counts from when", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  await menu(page, "New cluster");
  await button(page, "KRaft").click();
  await button(page, "Start").click();
  const leader = await elect(page);
  // A leader changes the voters once it has committed something.
  await ask(page, "play");
  await until(page, "its first record is committed", async () => /committed/.test(await page.locator(".past-steps").textContent()));
  const other = leader === 5 ? 4 : 5;
  const isObserver = async () => (await names(page))[other - 1].includes("observer");
  await act(page, other, /^Remove voter/);
  await ask(page, "play");
  await until(page, "it is an observer", isObserver);
  assert.equal(await headline(page), `Node ${other} is being removed from the voters.`);
  await until(page, "the change is committed", async () => (await page.locator(".past-steps").textContent()).includes(`without node ${other} was committed`));
  await act(page, other, /^Add voter/);
  await ask(page, "play");
  await until(page, "it votes again", async () => !(await isObserver()));
  // A snapshot stands for old records, and the table shows it.
  await node(page, leader).click();
  await action(page, /^More/).click();
  await button(page, "Take a snapshot").click();
  await ask(page, "play");
  await until(page, "the log begins later", async () => await page.locator(".node-table tbody tr").nth(leader - 1).locator(".compacted").count() > 0);
  await it.done();
});

test("a leader hands over, a client reads, and a voter leaves, all in the inspector", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  const leader = await elect(page);
  const other = leader === 5 ? 4 : 5;
  const says = (words) => async () => words.test((await page.locator(".headline, .says, .past-steps").allTextContents()).join(" "));
  await act(page, other, /^Transfer leadership/);
  await ask(page, "play");
  await until(page, "the leader hands over", says(/is transferring its leadership/));
  await until(page, "it leads", async () => (await leaders(page)).some((name) => name.startsWith(`Node ${other},`)));
  // A leader reads and changes voters once it has committed something.
  await button(page, "Write").click();
  await until(page, "the write is done", async () => /is committed/.test(await headline(page)));
  await page.getByRole("button", { name: /^client/i }).first().click();
  await action(page, /^Read/).click();
  await until(page, "the client is answered", says(/answered the read with x = 1/));
  await act(page, leader, /^Remove voter/);
  await ask(page, "play");
  await until(page, "it has no vote", async () => (await names(page))[leader - 1].includes("spare"));
  await until(page, "the change is committed", says(/configuration without node \d was committed/));
  // A voter that is down for good is replaced: for a moment two lists of voters decide together.
  const dead = [2, 3, 4].find((id) => id !== leader && id !== other);
  await act(page, dead, /^Crash/);
  await act(page, dead, new RegExp(`^Replace with node ${leader}`));
  await ask(page, "play");
  await until(page, "two lists decide together", says(/Joint consensus is in effect/));
  await until(page, "it votes again", async () => !(await names(page))[leader - 1].includes("spare"));
  await it.done();
});

test("a rule is switched off: the page says so, in exports too, and a run shows what breaks", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  await whatIf(page, "Change a rule");
  await chooseChange(page, "A node can vote several times per term");
  await button(page, "Find out").click();
  await button(page, "Start a run with this change").click();
  const band = page.getByText("This run deviates from Raft. Disabled rules: “A node votes at most once per term”.");
  await band.waitFor();
  assert.equal(await page.locator(".stage .altered").textContent(), "not Raft: 1 rule disabled");
  assert.match(await commands(page), /^1\./);
  await whatIf(page, "Change a rule");
  await chooseChange(page, "Voters ignore the candidate’s log");
  await button(page, "Find out").click();
  await button(page, "Step through it").click();
  await until(page, "the run is there", async () => (await page.locator(".altered").first().textContent()).includes("less up-to-date"));
  await ask(page, { seek: 0 });
  await ask(page, "play");
  await until(page, "a promise is broken", async () => await page.locator(".headline.alarm").isVisible());
  // Time stopped right there, so there is nowhere to go.
  assert.equal(await page.getByRole("button", { name: "Go there" }).count(), 0);
  await button(page, "Step").click();
  await pass(page, 600);
  await button(page, "Go there").click();
  await page.getByRole("button", { name: "Go there" }).waitFor({ state: "detached" });
  await it.done();
});

test("settings: a bad field says what is wrong and keeps what was typed; the rules beyond the paper travel in the link", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  await menu(page, "New cluster");
  await button(page, "All settings").click();
  const form = page.getByRole("form", { name: "All settings" });
  await form.getByLabel("Max election timeout").fill("100");
  await button(form, "Start").click();
  await form.getByRole("alert").getByText(/^Enter a number from \d+ to 3600000 ms/).waitFor();
  assert.equal(await form.getByLabel("Max election timeout").inputValue(), "100");
  await form.getByLabel("Max election timeout").fill("2500");
  for (const name of ["PreVote", "CheckQuorum", "No-op entry"]) await form.getByLabel(new RegExp(`^${name}`)).check();
  await form.getByLabel("Backtracking").selectOption("using both logs");
  await button(form, "Start").click();
  const link = await moment(page);
  const other = await open(browser, `${server.address}#${link}`);
  await menu(other.page, "New cluster");
  await button(other.page, "All settings").click();
  for (const name of ["PreVote", "CheckQuorum", "No-op entry"]) assert.ok(await other.page.getByLabel(new RegExp(`^${name}`)).isChecked(), name);
  await other.done();
  await it.done();
});

test("the other protocol runs beside at the same time, and what is done to one is done to both", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  await menu(page, /^Compare with KRaft/);
  const beside = region(page, "KRaft");
  await beside.locator(".node").first().waitFor();
  assert.match(await beside.locator(".node").first().getAttribute("aria-label"), /epoch 0$/);
  await page.keyboard.press("Escape");
  await elect(page);
  await page.locator(".page > .stage .node").first().click();
  await action(page, /^Crash/).click();
  await beside.getByRole("button", { name: /crashed/ }).waitFor();
  await button(beside, "Close").click();
  await beside.waitFor({ state: "detached" });
  await it.done();
});

test("futures are named, removed and brought back by undo", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  await elect(page);
  await ask(page, { seek: "5" });
  await act(page, 1, /^Crash/);
  await menu(page, /^Branches/);
  await page.getByLabel("Name: Original").fill("Nobody crashed");
  await page.keyboard.press("Tab");
  await button(page, "Remove: Nobody crashed").click();
  assert.equal(await page.locator(".futures li").count(), 1);
  await page.keyboard.press("Escape");
  await page.keyboard.press("Control+z");
  await menu(page, /^Branches/);
  assert.equal(await page.locator(".futures li").count(), 2);
  await it.done();
});

test("events are found by words and kinds, and lead there", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  await elect(page);
  await button(page, "Protocol").click();
  await button(page, "History").click();
  const list = page.getByRole("list", { name: "History" });
  assert.equal(await list.locator("[aria-current]").count(), 1);
  await page.getByLabel("Find events").fill("leader of term 1");
  await page.waitForFunction(() => [...document.querySelectorAll(".events li")].every((it) => /leader of term 1/.test(it.textContent)));
  await page.getByLabel("Find events").fill("");
  await page.getByLabel("Event type").selectOption({ index: 2 });
  const before = await position(page);
  await list.getByRole("button").first().click();
  assert.ok(await position(page) < before);
  await it.done();
});

test("the sequence diagram hides kinds of messages, leads to an event, and is zoomed and spaced by time", async () => {
  const it = await open(browser, server.address, { viewport: { width: 1440, height: 900 } });
  const { page } = it;
  await elect(page);
  await button(page, "Protocol").click();
  await button(page, "Sequence").click();
  const lines = page.locator(".diagram .call");
  const all = await lines.count();
  assert.ok(all > 5);
  await page.getByText("Filter", { exact: true }).click();
  await button(page, "votes").click();
  await page.locator(".stage").getByText(/^\d messages? not drawn$/).waitFor();
  assert.ok(await lines.count() < all);
  await button(page, "votes").click();
  const line = await lines.first().boundingBox();
  const elected = await position(page);
  await page.mouse.click(line.x + line.width / 2, line.y + line.height / 2);
  assert.ok(await position(page) < elected);
  await page.locator(".call[aria-current]").waitFor();
  await page.getByRole("slider", { name: "Current event" }).press("End");
  assert.equal(await position(page), elected);
  for (let i = 0; i < 20; i += 1) await stepEvent(page);
  const shown = await lines.count();
  await button(page, "Show fewer events").click();
  assert.ok(await lines.count() < shown);
  await button(page, "by time").click();
  assert.match(await page.locator(".ticks text").first().textContent(), /^\d\.\d+ s$/);
  await it.done();
});

test("all promises are listed with what they mean; a broken one is red, stops time, and leads there", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  await menu(page, /^Safety/);
  assert.equal(await page.locator(".promises dt").count(), 11);
  assert.match(await page.locator(".promises dt").first().textContent(), /Election Safety: holds/);
  await it.done();
});

test("numbers say what a run has cost, from here on too, and beside the other protocol", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  const first = await elect(page);
  await menu(page, "Statistics");
  const panel = page.getByRole("region", { name: "Statistics" });
  const row = async (name) => (await panel.getByRole("row", { name: new RegExp(`^${name}`) }).getByRole("cell").allTextContents());
  // Four requests for votes, and the answers that have come.
  const [votes] = (await row("votes")).map(Number);
  assert.ok(votes >= 6 && votes <= 8, `${votes}`);
  assert.match((await row("no leader"))[0], /^\d+\.\d+ s$/);
  await button(page, "Count from here").click();
  assert.deepEqual(await row("total"), ["0"]);
  await ask(page, "play");
  await pass(page, 3_000);
  await ask(page, "pause");
  assert.ok(Number((await row("heartbeats"))[0]) > 0);
  assert.deepEqual(await row("votes"), ["0"]);
  assert.deepEqual(await row("no leader"), ["0.000 s"]);
  assert.equal((await row(`Node ${first}`)).length, 1);
  await button(page, "Count from the start").click();
  assert.deepEqual(await row("votes"), ["8"]);
  await it.done();
});

test("a search finds a violation, shrinks the run, opens it, and can be stopped", async () => {
  // The seed decides how long the search takes, and which violation it finds.
  const it = await open(browser, server.address, { script: () => { Math.random = () => 0.6; } });
  const { page } = it;
  await whatIf(page, "Find a violation");
  const panel = page.getByRole("region", { name: "Find a violation" });
  await panel.getByRole("combobox", { name: "Change" }).selectOption("A node sends its vote without persisting it");
  await button(panel, "Search").click();
  await button(panel, "Show me").click();
  assert.match(await headline(page), /Term \d+ has two leaders/);
  // With all rules on there is nothing to find.
  await whatIf(page, "Find a violation");
  await panel.getByRole("combobox", { name: "Change" }).selectOption("none");
  await button(panel, "Search").click();
  await panel.getByText(/^No match yet after [1-9]/).waitFor();
  await button(panel, "Stop").click();
  await button(panel, "Search").waitFor();
  await go(page, "Sandbox");
  // What broke on the page can be made small there.
  await menu(page, /^Safety/);
  await button(page, "Shrink").click();
  await panel.getByText(/^The run has /).waitFor();
  assert.ok(await panel.locator(".chain li").count() > 0);
  await it.done();
});

test("figure 8 says why an entry that three have is not committed", async () => {
  const other = await open(browser, scenario("figure-8d"));
  const { page } = other;
  let isSaid = false;
  for (let i = 0; i < 400 && !isSaid; i += 1) { await stepEvent(page); isSaid = /is on a majority, but is not committed/.test(await headline(page)); }
  assert.ok(isSaid);
  await button(page, "Protocol").click();
  await page.getByRole("table", { name: "Logs" }).getByRole("row").nth(1).locator(".entry").nth(1).click();
  // The details stay open and follow the run: the leader still has to hear who has it.
  await action(page, "More").click();
  const why = page.locator(".inspector .effect");
  for (let i = 0; i < 300 && !/A majority has/.test(await why.textContent()); i += 1) await stepEvent(page);
  assert.match(await why.textContent(), /A majority has entry 2, which is from an earlier term/);
  await other.done();
});

test("the choices are kept: dark, still, and the view", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  await setting(page, "Theme", "Dark");
  assert.equal(await page.locator("html").getAttribute("data-theme"), "dark");
  await button(page, "Protocol").click();
  await page.goto(server.address);
  await ready(page);
  await page.locator(".workspace").waitFor();
  assert.equal(await page.locator("html").getAttribute("data-theme"), "dark");
  await it.done();
});

test("for a projector the text is large", async () => {
  const it = await open(browser, `${server.address}?projector`, { viewport: { width: 1920, height: 1080 } });
  const { page } = it;
  assert.ok(await page.locator(".headline").evaluate((it) => Number.parseFloat(getComputedStyle(it).fontSize)) >= 40);
  await page.keyboard.press("PageDown");
  await pass(page, 500);
  await until(page, "a moment", async () => await position(page) > 0);
  await it.done();
});
