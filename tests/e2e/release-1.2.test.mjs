// The assignment and the experiment that version 1.2.0 stored and shared. tests/app/storage/release_1_2.rs opens the rest.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { button, moment, ready } from "./browser.mjs";
import { download, setUp } from "./visitor.mjs";

const open = setUp();
const golden = (name) => JSON.parse(readFileSync(new URL(`../golden/${name}-1.2.json`, import.meta.url), "utf8"));
const [STORED, LINKS] = [golden("storage"), golden("page-links")];
const relative = (link) => link.replace("https://example.org/raft/", "");
const visit = (t, url, options) => open(t, url, { real: true, reducedMotion: "reduce", ...options });

function rows(page, name) {
  return page.getByRole("region", { name }).locator("tbody tr").evaluateAll((all) => all.map((row) => [...row.cells].map((cell) => cell.textContent)));
}

test("the run, the student's answers and the collected results of 1.2 open [quick]", async (t) => {
  const script = `if (!localStorage.length) for (const [area, items] of Object.entries(${JSON.stringify(STORED)})) Object.assign(window[area], items);`;
  const page = await visit(t, "", { script, lessons: true });
  assert.equal(await moment(page), new URL(LINKS.run).hash.slice(1));

  const site = page.url();
  await page.goto(site + relative(LINKS.assignment));
  await ready(page);
  await page.getByText("Problem 3 of 10").waitFor();
  await button(page, "Problem 1, correct").waitFor();
  await button(page, "Problem 2, wrong").click();
  await page.getByText("Your answer: 99").waitFor();
  await button(page, "Your result").click();
  assert.match(await page.getByRole("textbox", { name: "Result text" }).inputValue(), /RWRESULT1-303037X0202020202482913X1A4B0A99B{8}-/);

  await page.goto(`${site}?assignment`);
  await page.getByRole("link", { name: "Week 3 作业" }).click();
  await page.getByText("By student (2)").waitFor();
  assert.deepEqual(await rows(page, "By student"), ["007", "张伟"].map((id) => [id, "10", "10", "2", "2", "2", "2", "2", "", "", "Answers Remove"]));
  assert.deepEqual((await rows(page, "Results to check")).map(([id, note]) => [id, note.split(/[:.]/)[0]]), [["Zoë Weiß", "Other assignment"]]);
});

test("the experiment link of 1.2 gives the same trials [quick]", async (t) => {
  const page = await visit(t, relative(LINKS.experiment));
  await button(page, "Download CSV").waitFor({ timeout: 60_000 });
  assert.deepEqual(String((await download(page, "Download CSV")).bytes).trim().split(/\r?\n/), LINKS.experiment_csv);
});
