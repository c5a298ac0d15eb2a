// Times each feature in the page, the npm package and the command, with an input of the usual size and with one ten times
// as large. A cost that grows faster than its input shows as a growth above 10.
//
// An optional argument names another checkout with dist/, pkg/ and a release build of the command. The builds take turns.

import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { button, go, importFile, launch, node, open, serve, site, whatIf } from "../e2e/browser.mjs";
import { gradeClass } from "../e2e/grading.mjs";
import { execute } from "../e2e/programs.mjs";
import { download, openShare } from "../e2e/visitor.mjs";
import { sized } from "./size.mjs";
import { timePress } from "./visit.mjs";

const SCALES = sized([1, 10], [1]);
const ROUNDS = sized(7, 1);
/** The usual sizes. */
const [WRITES, TRIALS, HUNTS, LOG_TERMS, STUDENTS] = sized([20, 1_000, 2, 1_000, 30], [2, 10, 1, 10, 2]);
const LAPTOP = { real: true, viewport: { width: 1366, height: 650 } };
const only = new RegExp(process.env.RAFTWERK_FEATURES ?? "");

const checkouts = [join(import.meta.dirname, "../.."), ...process.argv.slice(2, 3)];
const builds = await Promise.all(checkouts.map(async (checkout, index) => ({
  library: await importFile(checkout, "pkg/node.js"),
  server: await serve(index === 0 ? site : join(checkout, "dist")),
  command: join(checkout, "target/release/raftwerk"),
})));
const [browser, folder] = [await launch(), mkdtempSync(join(tmpdir(), "raftwerk-bench-"))];

/** A run made by hand, as in a lecture: writes, with a failover after every fifth. */
function lecture({ Simulation }, writes) {
  const run = new Simulation({ format: 1, behaviour: 3, protocol: { classic: {} }, replicas: 5 });
  let leader = 1;
  run.elect(leader);
  for (let write = 1; write <= writes; write += 1) {
    run.apply({ append: { replica: leader, key: 0, value: String(write), count: 1 } });
    run.settle();
    if (write % 5 === 0) {
      const previous = leader;
      leader = previous % 5 + 1;
      run.apply({ crash: { replica: previous } });
      run.elect(leader);
      run.apply({ restart: { replica: previous } });
    }
  }
  return run;
}

/** JSON lines in which five nodes elect one leader after another, and each leader commits an entry. */
function logText(terms) {
  const lines = [];
  for (let term = 1; term <= terms; term += 1) {
    const [leader, time] = [term % 5 + 1, term * 10];
    const line = (node, role, commit) => lines.push(JSON.stringify({ time: time + lines.length % 11 / 100, node, term, role, vote: leader, commit }));
    const followers = [1, 2, 3, 4, 5].filter((node) => node !== leader);
    line(leader, "candidate", term - 1);
    for (const node of followers) line(node, "follower", term - 1);
    line(leader, "leader", term - 1);
    for (const node of [leader, ...followers]) line(node, node === leader ? "leader" : "follower", term);
  }
  return `${lines.join("\n")}\n`;
}

/** The oldest build writes the inputs, because a newer version reads those of an older one but not the reverse. */
const inputs = SCALES.map((scale) => {
  const run = lecture(builds.at(-1).library, WRITES * scale);
  const [linkFile, logFile] = ["run.link", "run.log"].map((name) => join(folder, `${scale}-${name}`));
  const [link, log] = [run.link("http://localhost/"), logText(LOG_TERMS * scale)];
  writeFileSync(linkFile, link);
  writeFileSync(logFile, log);
  return { scale, link, linkFile, log, logFile };
});

async function timed(work) {
  const start = performance.now();
  await work();
  return performance.now() - start;
}

/** Times a call on the run, without opening it. */
const onRun = (work) => ({ library }, input) => {
  const run = library.Simulation.fromLink(input.link);
  return timed(() => work(run, input)).finally(() => run.free());
};
const inPackage = (work) => ({ library }, input) => timed(() => work(library, input));
const inCommand = (argumentLists) => ({ command }, input) => timed(() => {
  for (const args of argumentLists(input)) execute(command, args.map(String), { maxBuffer: Infinity });
});
const seeds = ({ scale }) => Array.from({ length: HUNTS * scale }, (_, index) => index * 1_000);

/** Opens the run in the page, and times `work` after `prepare`. */
const inPage = (prepare, work) => async ({ server }, input) => {
  const { page, done } = await open(browser, server.address + new URL(input.link).hash, LAPTOP);
  await page.locator(".past-steps li").first().waitFor();
  await prepare(page, input);
  return timed(() => work(page, input)).finally(done);
};
const openSetUp = (page) => page.locator(".set-up > button").click();
const pressUntil = (locate, result) => (page) => timePress(locate(page), result);
const menuItem = (name) => (page) => page.getByRole("menuitem", { name }).or(page.getByRole("menuitemcheckbox", { name }));
const nothing = () => {};

/** @param {string} tool A button of the toolbar, which is then applied to the leader. */
const useOnLeader = (tool) => async (page) => {
  await button(page, tool).click();
  await page.locator(".node[aria-label*=leader]").click();
};

async function askWhyWithoutLeader(page) {
  await useOnLeader("Crash")(page);
  await button(page, "Why?").click();
  await page.locator("[aria-busy=false] .chain").waitFor();
}

async function showQuestionField(page) {
  await useOnLeader("Crash")(page);
  await button(page, "Share").click();
  await page.locator("#question").waitFor();
}

async function previewAnswer(page) {
  await page.locator("#question").fill("Who leads next?");
  await page.locator(".answer-preview").waitFor();
}

/** Each timeout leaves four more requests in flight. */
async function contestByHand(page, { scale }) {
  await page.goto(new URL("?election", page.url()).href);
  for (let timeout = 0; timeout < 2 * scale; timeout += 1) await node(page, timeout % 5 + 1).press("Enter");
}

async function prepareExperiment(page, { scale }) {
  await whatIf(page, "Experiment");
  await button(page, "More options").click();
  await page.getByLabel(/^Trials/).fill(String(TRIALS * scale));
}

async function prepareHunt(page) {
  await whatIf(page, "Find a violation");
  await page.getByRole("combobox", { name: "Change" }).selectOption("A node can vote several times per term");
}

/** The page draws the seed of each hunt at random. */
async function huntInPage(page, input) {
  for (const seed of seeds(input)) {
    await page.evaluate((fraction) => { Math.random = () => fraction; }, seed / 1e6);
    await button(page, "Search").click();
    await button(page, "Show me").waitFor();
  }
}

const FEATURES = {
  "page: open a link": ({ server }, { link }) => timed(async () => {
    const { page, done } = await open(browser, server.address + new URL(link).hash, LAPTOP);
    await page.locator(".past-steps li").first().waitFor();
    await done();
  }),
  "page: Write": inPage(nothing, pressUntil((page) => page.locator("[data-action=write]"), ".undo")),
  "page: Why?": inPage(nothing, pressUntil((page) => page.getByText("Why?", { exact: true }), "[aria-busy=false] .chain")),
  "page: who can become leader": inPage(askWhyWithoutLeader, pressUntil((page) => button(page, "Who can become leader?"), ".outcomes li")),
  "page: partition": inPage(useOnLeader("Partition"), pressUntil((page) => button(page, "Split"), ".stage .partition")),
  "page: Share": inPage(nothing, pressUntil((page) => page.locator(".header .share"), "#link")),
  "page: preview a question's answer": inPage(showQuestionField, previewAnswer),
  "page: deliver a message by hand": inPage(contestByHand, pressUntil((page) => page.locator("footer .forward"), ".past-steps li")),
  "page: executor tab": inPage((page) => button(page, "Protocol").click(), pressUntil((page) => button(page, "Executor"), ".task-queue")),
  "page: compare with KRaft": inPage(openSetUp, pressUntil(menuItem("Compare with KRaft"), ".difference")),
  "page: repeat with PreVote": inPage(openSetUp, pressUntil(menuItem("PreVote"), ".difference")),
  "page: experiment": inPage(prepareExperiment, pressUntil((page) => button(page, "Run the experiment"), "body:not(:has(progress)) .results")),
  "page: hunt and shrink": inPage(prepareHunt, huntInPage),
  "page: export the events": inPage(openShare, (page) => download(page, "Events as text")),
  "page: export an image": inPage(openShare, (page) => download(page, "Image (PNG)")),
  "page: import a log": inPage((page) => go(page, "Check logs"), async (page, { logFile }) => {
    const [chooser] = await Promise.all([page.waitForEvent("filechooser"), button(page, "Choose files").click()]);
    await chooser.setFiles(logFile);
    await page.locator(".elections").waitFor();
  }),
  "page: grade a class": async ({ server }, { scale }) => (await gradeClass(browser, server.address, STUDENTS * scale)).seconds * 1_000,

  "package: script a run": inPackage((library, { scale }) => lecture(library, WRITES * scale).free()),
  "package: open a link": inPackage(({ Simulation }, { link }) => Simulation.fromLink(link).free()),
  "package: make a link": onRun((run) => run.link()),
  "package: causes": onRun((run) => run.causes("leader")),
  "package: outcomes": onRun((run, { scale }) => run.outcomes(TRIALS * scale)),
  "package: export the events": onRun((run) => run.trace(0, run.length())),
  "package: experiment": inPackage(({ experiment }, { scale }) => experiment({ trials: TRIALS * scale })),
  "package: hunt and shrink": inPackage(async ({ hunt, shrink }, input) => {
    for (const seed of seeds(input)) await shrink(await hunt({ off: "one_vote", seed }));
  }),
  "package: check a log": inPackage(({ judgeTrace }, { log }) => judgeTrace(log)),

  "command: export the events": inCommand(({ linkFile }) => [["run", linkFile]]),
  "command: why": inCommand(({ linkFile }) => [["why", linkFile, "--about", "leader"]]),
  "command: outcomes": inCommand(({ linkFile, scale }) => [["outcomes", linkFile, "--runs", TRIALS * scale]]),
  "command: experiment": inCommand(({ scale }) => [["experiment", "--trials", TRIALS * scale]]),
  "command: hunt and shrink": inCommand((input) => seeds(input).map((seed) => ["hunt", "--off", "one_vote", "--seed", seed])),
  "command: check a log": inCommand(({ logFile }) => [["trace", logFile]]),
};

const median = (times) => times.toSorted((first, second) => first - second)[times.length >> 1];
const hasCommand = builds.every(({ command }) => existsSync(command));
console.log(`Milliseconds, median of ${ROUNDS}: usual size, ten times that, growth${builds.length > 1 ? "; ratios to the other build" : ""}`);
for (const [name, measure] of Object.entries(FEATURES)) {
  if (!only.test(name) || name.startsWith("command") && !hasCommand) continue;
  const medians = [];
  for (const input of inputs) {
    const times = builds.map(() => []);
    // The builds alternate in going first, because the first one runs with colder caches.
    const order = [...builds.keys()];
    for (let round = 0; round < ROUNDS; round += 1) {
      for (const index of order.reverse()) times[index].push(await measure(builds[index], input));
    }
    medians.push(times.map(median));
  }
  const [usual, large = usual] = medians.map(([own]) => own);
  const ratios = builds.length > 1 ? `; ${medians.map(([own, other]) => (own / other).toFixed(2)).join(", ")}` : "";
  console.log(`  ${name}: ${usual.toFixed(1)}, ${large.toFixed(1)}, ${(large / usual).toFixed(1)}${ratios}`);
}
await browser.close();
await Promise.all(builds.map(({ server }) => server.close()));
rmSync(folder, { recursive: true });
