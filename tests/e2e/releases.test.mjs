// The assignment and the experiment that released versions stored and shared. src/app/shell/model/tests/storage/releases.rs opens the rest.

import assert from "node:assert/strict";
import { test } from "node:test";
import { button, moment, ready } from "./browser.mjs";
import { recorded, relative, restoring } from "./recordings.mjs";
import { download, setUp } from "./visitor.mjs";

const open = setUp({ isCold: true });
const visit = (t, url, options) => open(t, url, { real: true, reducedMotion: "reduce", ...options });

function rows(page, name) {
  return page.getByRole("region", { name }).locator("tbody tr").evaluateAll((all) => all.map((row) => [...row.cells].map((cell) => cell.textContent)));
}

for (const [version, wrongTerm] of [["1.2", 99], ["1.3", 99], ["1.4", 6], ["1.5", 6], ["1.6", 6], ["1.7", 6], ["1.8", 6], ["1.9", 6], ["1.10", 6], ["2.0", 6], ["2.1", 6], ["2.2", 6]]) {
  const [storage, links] = [recorded(`storage-${version}`), recorded(`page-links-${version}`)];

  test(`the run, the student's answers and the collected results of ${version} open`, async (t) => {
    const page = await visit(t, "", { script: restoring(storage), lessons: true });
    const savedRun = JSON.parse(storage.localStorage[`raftwerk.run.2.${storage.sessionStorage["raftwerk.run"]}`]).run;
    assert.equal(await moment(page), savedRun.raftwerk_branches[0].link);

    const site = new URL(".", page.url()).href;
    await page.goto(site + relative(links.assignment));
    await ready(page);
    await page.getByText("Problem 3 of 10").waitFor();
    await button(page, "Problem 1, correct").waitFor();
    await button(page, "Problem 2, wrong").click();
    await page.getByText(`Your answer: ${wrongTerm}`).waitFor();
    await button(page, "Your result").click();
    assert.match(await page.getByRole("textbox", { name: "Result text" }).inputValue(), new RegExp(`RWRESULT1-303037X0202020202482913X1A4B0A${wrongTerm}B{8}-`));

    await page.goto(`${site}?assignment`);
    await page.getByRole("link", { name: "Week 3 作业" }).click();
    await page.getByText("By student (2)").waitFor();
    assert.deepEqual(await rows(page, "By student"), ["007", "张伟"].map((id) => [id, "10", "10", "2", "2", "2", "2", "2", "", "", "Answers Remove"]));
    assert.deepEqual((await rows(page, "Results to check")).map(([id, note]) => [id, note.split(/[:.]/)[0]]), [["Zoë Weiß", "Other assignment"]]);
  });

  test(`the experiment link of ${version} gives the same trials`, async (t) => {
    const page = await visit(t, relative(links.experiment));
    await button(page, "Download CSV").waitFor();
    assert.deepEqual(String((await download(page, "Download CSV")).bytes).trim().split(/\r?\n/), links.experiment_csv);
  });
}
