// What if?: predictions, changed runs and experiments.

import { test } from "node:test";
import assert from "node:assert/strict";
import { button, chooseChange, elect, leaders, open, whatIf } from "./browser.mjs";
import { startSite } from "./setup.mjs";
import { download, openScenario } from "./visitor.mjs";

const { server, browser } = await startSite();

async function visit(t, query = "", options = {}) {
  const { page, done } = await open(browser, server.address + query, options);
  t.after(done);
  return page;
}

const select = (page, name, label) => page.getByRole("combobox", { name }).first().selectOption({ label });

async function verdict(page) {
  await button(page, "Find out").click();
  return page.locator(".verdict").textContent();
}

test("quorum sizes are safe exactly if they intersect", async (t) => {
  const page = await visit(t);
  await whatIf(page, "Change a rule");
  await chooseChange(page, "Separate quorum sizes for elections and commits");
  await select(page, "Nodes", "4");
  await select(page, "Votes to elect", "3");
  await button(page, "Unsafe").click();
  assert.equal(await verdict(page), "Safe");
  await page.getByText("Your guess: Unsafe").waitFor();
  await page.getByText(/every commit quorum \(3 \+ 2 > 4\)/).waitFor();
  await page.getByRole("rowheader", { name: "4 nodes; 3 to elect, 2 to commit" }).first().waitFor();
  await select(page, "Nodes to commit", "1");
  assert.equal(await verdict(page), "Unsafe");
  await page.getByText(/^Leader Completeness: /).first().waitFor();
  await page.locator(".counterexample .entry").first().waitFor();
  assert.equal(await page.locator(".verdict.alarm").count(), 1);
  await button(page, "Step through it").click();
  await page.locator(".headline.alarm").waitFor();
  await page.getByText("This run deviates from Raft. 3 to elect, 1 to commit.").waitFor();

  await whatIf(page, "Experiment");
  await page.getByLabel(/^Trials/).fill("10");
  await button(page, "Run the experiment").click();
  // The experiment has neither the four nodes nor the quorum sizes of the counterexample.
  assert.doesNotMatch(await page.getByText(/^Unless a setting differs: Raft; 5 nodes/).textContent(), /to elect/);
});

test("a variant is chosen at its rule, and the changed run lists the changed rule", async (t) => {
  const page = await visit(t, "?view=protocol&tab=all-rules");
  await page.locator(".rule-list summary", { hasText: "To grant a vote" }).click();
  await button(page, "What if? Every RequestVote resets the election timer").click();
  assert.equal(await verdict(page), "Slower");
  const medians = page.locator(".figure tbody td:nth-of-type(2)");
  await medians.first().waitFor();
  const [standard, changed] = (await medians.allTextContents()).map(Number);
  assert.ok(changed > standard, `${changed} > ${standard}`);
  await button(page, "Start a run with this change").click();
  await page.locator(".rule-list", { hasText: "Changed rule: A node also resets" }).waitFor();
  await elect(page);
});

test("an experiment opens its trials, exports its results and reopens from its link", async (t) => {
  const page = await visit(t, "", { permissions: ["clipboard-read", "clipboard-write"] });
  await whatIf(page, "Experiment");
  await select(page, "Preset", "Figure 16 of the paper");
  await page.getByLabel(/^Trials/).fill("20");
  await button(page, "Run the experiment").click();
  await page.getByRole("cell", { name: "median 287" }).waitFor();
  const table = await page.locator(".figure table").textContent();
  assert.equal(await page.locator(".chart .published").count(), 4);
  assert.equal((await download(page, "Download CSV")).bytes.toString().trim().split("\n").length, 101);
  const svg = (await download(page, "Download SVG")).bytes.toString();
  const errors = await page.evaluate((text) => new DOMParser().parseFromString(text, "image/svg+xml").querySelectorAll("parsererror").length, svg);
  assert.deepEqual([errors, svg.includes("timeout 150–155 ms")], [0, true]);
  await button(page, "Copy link to experiment").click();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  await page.locator(".chart circle").last().click();
  assert.match((await leaders(page)).join(), /^Node [23], leader/);

  const other = await visit(t, link.slice(server.address.length));
  assert.equal(await other.locator(".figure table").textContent(), table);
});

test("a running experiment can be stopped, and an oversized one is refused, also in a link", async (t) => {
  const page = await visit(t, `?experiment=${encodeURIComponent(JSON.stringify({ trials: 1e6 }))}`);
  await page.getByRole("alert").filter({ hasText: "trials: Enter a number from 1 to 10000." }).waitFor();
  await page.getByRole("textbox", { name: "Latency (ms)" }).fill("fast");
  await button(page, "Run the experiment").click();
  await page.getByRole("alert").filter({ hasText: "Setting 1, Latency (ms)" }).waitFor();
  await page.getByRole("textbox", { name: "Latency (ms)" }).fill("5000");
  await page.getByLabel(/^Trials/).fill("10000");
  await button(page, "Run the experiment").click();
  await page.getByText(/^[1-9][\d,]* of 10,?000 trials/).waitFor();
  await button(page, "Stop").click();
  assert.equal(await page.locator("progress, .results").count(), 0);
});

test("the result is wider than the list, and its picture is in view on a laptop", async (t) => {
  const page = await visit(t, "?screen=what-if", { viewport: { width: 1366, height: 650 } });
  assert.equal(await verdict(page), "Unsafe");
  const [cluster, logs, result, list] = await Promise.all([".still", ".counterexample", ".prediction", ".changes"].map((it) => page.locator(it).boundingBox()));
  assert.ok(result.width > 2 * list.width && [cluster, logs].every((it) => it.y + it.height < 650), JSON.stringify({ cluster, logs, result, list }));
  assert.match(await page.locator(".still .callout").textContent(), /I’ve won term 1/);
});

test("the current moment has labelled checkboxes, and a sweep lists the nodes by name", async (t) => {
  const page = await visit(t);
  await openScenario(page, { title: "Named", names: ["P1", "P2", "P3", "P4", "P5"] });
  await whatIf(page, "Experiment");
  await button(page, "More options").click();
  await select(page, "Preset", "The current moment");
  assert.deepEqual(await page.locator(".experiment-option").evaluateAll((all) => all.map((it) => it.scrollWidth <= it.clientWidth && it.clientHeight < 48)), [true, true]);
  await select(page, "Value to sweep", "One node’s timeout (ms)");
  await select(page, /^Node/, "P3");
  await page.getByLabel("From–to").fill("10-300");
  await page.getByLabel(/^Trials/).fill("2");
  await button(page, "Run the experiment").click();
  await page.locator(".results").waitFor();
  await button(page, "Share").click();
  const design = new URL(await page.locator("#link").inputValue()).searchParams.get("experiment");
  assert.equal(JSON.parse(design).sweep.node, 3);
});
