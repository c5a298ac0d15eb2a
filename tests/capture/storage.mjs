// Uses a released page as a person would, and writes its storage and the links that it offers to tests/golden.
// See "Recorded results" in docs/maintaining/stored-data.md.

import { readFileSync } from "node:fs";
import { submit, wrong } from "../e2e/answer.mjs";
import { act, ask, button, launch, menu, node, open, ready, serve, setting, skipBeats, whatIf } from "../e2e/browser.mjs";
import { SITE, golden, record, storageOf } from "../e2e/recordings.mjs";
import { download, openScenario } from "../e2e/visitor.mjs";

const [directory, version] = process.argv.slice(2);
const results = readFileSync(golden("assignments.txt"), "utf8").trim().split("\n").slice(1).map((line) => line.split("\t")[3]);

const [server, browser] = [await serve(directory), await launch()];
// The serial number of the assignment in assignments.txt.
const script = () => { Math.random = () => 0.4829135; };
const { page, done } = await open(browser, server.address, { real: true, lessons: true, script, permissions: ["clipboard-read", "clipboard-write"] });
const links = {};
const keep = (name, url) => { links[name] = url.replace(server.address, SITE); };
const go = async (query) => { await page.goto(server.address + query); await ready(page); };
const field = (label) => page.getByLabel(label, { exact: true });
const click = (name) => page.getByRole("button", { name }).first().click();
const press = (key) => page.keyboard.press(key);

async function copied(name) {
  await click(name);
  await page.getByText(/copied/i).first().waitFor();
  return page.evaluate(() => navigator.clipboard.readText());
}

async function shared() {
  await button(page, "Share").click();
  const url = await page.locator("#link").inputValue();
  await press("Escape");
  return url;
}

async function takeLessons() {
  await go("?lesson=who-leads");
  await skipBeats(page);
  await page.getByText("Select that node.").waitFor();
  await node(page, 2).click();
  await skipBeats(page);
  await page.getByText("You said node 2.").waitFor();
  await go("?lesson=how-many-may-fail&chapter=3");
  await button(page, "Just show me").click();
  while (await page.locator(".lesson").count() > 0) {
    await button(page, "Just show me").or(button(page, "Explore this run")).or(page.locator(".forward.primary, .lesson .primary")).last().click({ timeout: 60_000 });
  }
}

async function practise() {
  const problems = readFileSync(golden("practice.txt"), "utf8");
  await go("?practice=vote&seed=1");
  await submit(page, "vote", JSON.parse(problems.match(/^vote 1 \S+ (\[.*\])/m)[1]));
  await go("?practice=commit&seed=1");
  await submit(page, "commit", JSON.parse(problems.match(/^commit 1 \S+ (\[.*\])/m)[1]).map(wrong));
}

async function setAssignment() {
  await go("?assignment");
  await page.getByLabel("Title").fill("Week 3 作业");
  await button(page, "Create link").click();
  const link = await page.getByRole("textbox", { name: "Link for students" }).inputValue();
  keep("assignment", link);
  await page.getByLabel("Paste results").fill(`${results[0]}\n${results[3]}`);
  await button(page, "Add results").click();
  await page.getByText("By student (1)").waitFor();
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), button(page, "Choose files").click()]);
  await chooser.setFiles({ name: "zhang.txt", mimeType: "text/plain", buffer: Buffer.from(`Hello\n${results[1]}`) });
  await page.getByText("By student (2)").waitFor();
  await page.goto(link);
  await page.locator("main input").fill("007");
  await press("Enter");
  await submit(page, "vote", [[1], [4]]);
  await button(page, "Next problem").click();
  await submit(page, "vote", [[0], wrong([4])]);
  await button(page, "Next problem").click();
}

async function runExperiment() {
  await go("");
  await openScenario(page, { title: "KRaft", protocol: { kraft: {} }, replicas: 3, seed: "5", view: { position: "40" } });
  await act(page, 2, /^Crash/);
  await openScenario(page, { title: "Base", seed: "9", links: { latency_min_us: 5_000, latency_max_us: 9_000 } });
  await whatIf(page, "Experiment");
  await button(page, "More options").click();
  await page.getByLabel(/^Trials/).fill("10");
  await page.getByLabel(/^Nodes/).first().fill("4");
  await page.getByLabel(/^Quorum/).first().fill("3/2");
  await button(page, "Run the experiment").click();
  keep("experiment", await copied("Copy link to experiment"));
  links.experiment_csv = String((await download(page, "Download CSV")).bytes).trim().split(/\r?\n/);
  await press("Escape");
}

async function branch() {
  const classic = { variants: ["no_reset_on_vote", "commit_if_on_all"], quorum: { election: 4, commit: 2 } };
  await openScenario(page, { title: "Lecture 5 分支", protocol: { classic }, seed: "3", view: { position: "60" } });
  await act(page, 3, /^Crash/);
  await ask(page, { seek: "20" });
  await act(page, 1, /^Crash/);
  for (let step = 0; step < 5; step += 1) await ask(page, "step");
  await menu(page, /^Branches/);
  await page.getByLabel("Name: Original").fill("Node 3 fails");
  await press("Tab");
  await press("Escape");
  keep("run", await shared());
}

async function editTable() {
  await menu(page, "Custom initial state");
  await page.getByLabel("Paste logs").fill("Leader: 1 1 3\nS2: 1 1 2\nS3: 1");
  await button(page, "More options").click();
  await field("S2: currentTerm").fill("3");
  await page.getByLabel("S3: timeout").fill("150");
  await page.locator(".state-editor summary", { hasText: "Settings" }).click();
  await page.getByLabel("Backtracking").selectOption({ index: 1 });
  keep("table", await copied("Copy link to table"));
  await button(page, "Remove last node").click();
  await press("Control+z");
  await press("Escape");
}

async function writeWalkthroughs() {
  const addStep = async (note) => { await button(page, "Add step").click(); await page.keyboard.insertText(note); };
  await menu(page, "Walkthrough");
  await addStep("Deleted");
  await page.getByText("Title, file and drafts").click();
  await button(page, "Delete draft").click();
  await addStep('Five "followers" 选举');
  await ask(page, "step");
  await addStep("Who wins?");
  await page.getByText("Choices and answer").click();
  await field("Choice 1").fill("Node 1");
  await field("Choice 2").fill("Node 2");
  await field("Choice 2 is correct").check();
  await page.getByLabel("Explanation").fill("It timed out first.");
  await button(page, "Delete step").click();
  await press("Control+z");
  keep("walkthrough", await shared());
}

try {
  for (const part of [takeLessons, practise, setAssignment, runExperiment, branch, editTable]) await part();
  await setting(page, "Theme", "Dark");
  await press("Escape");
  await writeWalkthroughs();
  await page.reload();
  await ready(page);
  const storage = await storageOf(page);
  await done();
  record(`storage-${version}`, storage);
  record(`page-links-${version}`, links);
} finally {
  await browser.close();
  await server.close();
}
