// Links that are pasted or dropped, and experiments across Back and a reload.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { button, menu, node, whatIf } from "./browser.mjs";
import { LINKS, dropFile, openScenario, setUp } from "./visitor.mjs";

const visit = setUp();
const REAL = { real: true, reducedMotion: "reduce" };
const HOST = "https://example.org/raft/";
const released = JSON.parse(readFileSync(new URL("../golden/page-links-1.2.json", import.meta.url), "utf8"));
const RESULTS = ".figure table";
const ASSIGNMENT = "main:has(h1:text('Week 3 作业')) input";

/** Each link, and something that only its screen shows. */
const SCREENS = [
  [released.experiment, RESULTS],
  [released.assignment, ASSIGNMENT],
  [`${released.assignment}&collect`, ".collect"],
  [released.table, ".node-grid"],
  [released.walkthrough.replace("#", "?step=2#"), ".lesson progress[value='2']"],
  [`${HOST}?lesson=two-leaders&chapter=3&variant=4`, ".lesson progress[value='3']"],
  [`${HOST}?practice=append&seed=42`, "main :text('Problem 42')"],
  [`${HOST}?view=protocol&tab=all-rules${LINKS.write}`, ".rule-list"],
  [`${HOST}?goal=two-leaders${LINKS.write}`, ".with-task"],
  [`${HOST}?screen=logs`, ".log-start"],
  [HOST + LINKS.many, ".node[aria-label^='Node 25,']"],
];

const paste = (page, text, selector = "body") => page.locator(selector).first().evaluate((target, content) => {
  const clipboardData = new DataTransfer();
  clipboardData.setData("text/plain", content);
  target.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
}, text);

const shows = (page, selector) => page.locator(selector).first().waitFor();

for (const [place, query, selector, give] of [
  ["a lesson", "?lesson=who-leads", ".lesson progress[value='1']", paste],
  ["the practice page", "?practice=vote&seed=1", "main :text('Problem 1')", dropFile],
]) {
  test(`every kind of link opens its screen from ${place}`, async (t) => {
    const page = await visit(t, query, REAL);
    for (const [link, screen] of SCREENS) {
      await shows(page, selector);
      await give(page, link);
      await shows(page, screen);
      await give(page, HOST + query);
    }
  });
}

test("a link opens from a sentence, markup, a shortcut file and a mail filter's redirect", async (t) => {
  const page = await visit(t, "", REAL);
  const link = released.assignment;
  for (const text of [
    `Please solve this (${link}).`,
    `作业：${link}。谢谢`,
    `[Homework #1](${link})`,
    `<iframe src="${link.replace("&", "&amp;embed&amp;")}"></iframe>`,
    `[InternetShortcut]\r\nURL=${link}\r\n`,
    `https://filter.example.org/?url=${encodeURIComponent(link)}&data=1`,
  ]) {
    await paste(page, text);
    await shows(page, ASSIGNMENT);
    await page.goBack();
    await node(page, 1).waitFor();
  }
  await paste(page, link);
  await shows(page, ASSIGNMENT);
  await openScenario(page, { title: `See ${HOST}?lesson=timing` });
});

test("the fields for logs and results open a link, but keep a mail that quotes one", async (t) => {
  const page = await visit(t, "", REAL);
  await menu(page, "Custom initial state");
  await paste(page, `${released.assignment}&collect`, ".setting-up textarea");
  await shows(page, ".collect");
  await dropFile(page, `I could not open ${released.assignment}`);
  await page.getByText("No result was found in this file").waitFor();
  await paste(page, released.experiment, "textarea:not([readonly])");
  await shows(page, RESULTS);
});

test("a damaged link changes nothing, and Back returns from an intact one", async (t) => {
  const page = await visit(t, LINKS.many, REAL);
  await paste(page, released.experiment.slice(0, -3));
  await page.getByText("No changes were made").waitFor();
  await paste(page, released.experiment);
  await shows(page, RESULTS);
  await page.goBack();
  await node(page, 25).waitFor();
});

test("Back returns from a trial to the results and their link", async (t) => {
  const page = await visit(t, released.experiment.slice(HOST.length), REAL);
  const [table, url] = [await page.locator(RESULTS).textContent(), page.url()];
  await page.locator(".figure tbody td:nth-of-type(2) button").click();
  await node(page, 4).waitFor();
  await page.goBack();
  assert.deepEqual([await page.locator(RESULTS).textContent(), page.url()], [table, url]);
});

for (const [origin, url] of [["a new experiment", ""], ["an edited link", released.experiment.slice(HOST.length)]]) {
  test(`a reload keeps the form and the results of ${origin}`, async (t) => {
    const page = await visit(t, url, REAL);
    await (url ? shows(page, RESULTS) : whatIf(page, "Experiment"));
    const [trials, latency] = [page.getByLabel(/^Trials/), page.getByRole("textbox", { name: "Latency (ms)" })];
    await button(page, "More options").click();
    await trials.fill("12");
    await latency.fill("20-30 ms");
    await button(page, "Run the experiment").click();
    await page.getByRole("heading", { name: /12 trials/ }).waitFor();
    const table = await page.locator(RESULTS).textContent();
    await latency.fill("40-");
    await page.reload();
    assert.equal(await page.locator(RESULTS).textContent(), table);
    await button(page, "More options").click();
    assert.deepEqual([await trials.inputValue(), await latency.inputValue()], ["12", "40-"]);
  });
}
