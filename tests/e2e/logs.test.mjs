// Importing logs in the browser, with real time and motion.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { button, go, headline, names, open, ready, serve } from "./browser.mjs";
import { startSite } from "./setup.mjs";

const { server, browser } = await startSite();

const data = (name) => readFileSync(new URL(`../trace/data/${name}`, import.meta.url));
const visit = () => open(browser, server.address, { real: true, reducedMotion: "no-preference" });

/** Drops files, given as contents by name. `repeat` multiplies each content in the browser. */
function drop(page, files, repeat = 1) {
  const contents = Object.entries(files).map(([name, content]) => [name, Buffer.from(content).toString("base64")]);
  return page.evaluate(([contents, repeat]) => {
    const dataTransfer = new DataTransfer();
    for (const [name, base64] of contents) {
      const blob = new Blob([Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0))]);
      dataTransfer.items.add(new File(Array(repeat).fill(blob), name));
    }
    document.dispatchEvent(new DragEvent("drop", { dataTransfer }));
  }, [contents, repeat]);
}

test("logs open on the election table, and a row leads to the protocol view and a simulation", async () => {
  const { page, done } = await visit();
  const log = (node) => data(`etcd-json/n${node}.log`);
  await drop(page, { "n4.log": log(4), "n3.log.gz": gzipSync(log(3)), "n2.log": log(2), "n1.log": log(1) });
  await page.getByRole("heading", { name: "No violations found" }).waitFor();
  assert.equal(await page.locator(".elections tbody tr").count(), 6);
  await page.getByRole("searchbox").fill("TRANSFER FINISHED");
  await page.locator(".log-lines").getByText(/^n1\.log:\d+$/).waitFor();
  await page.getByRole("row", { name: /12\.4 s to 14\.6 s.*no quorum/ }).getByRole("button").press("Enter");
  await page.locator(".diagram .call").first().waitFor({ state: "attached" });
  assert.equal(await page.locator(".headline:focus").textContent(), "n1 is the leader in term 6.");
  assert.match(await page.locator(".clock").textContent(), /23:01:31\.187/);
  assert.match(await page.locator(".time .outage").first().textContent(), /12\.4 s to 14\.6 s/);
  await page.keyboard.press("ArrowLeft");
  assert.equal(await headline(page), "There is no leader.");
  await button(page, "Play").click();
  await page.getByRole("heading", { name: "n1 is the leader in term 6." }).waitFor();
  await button(page, "Pause").click();
  await button(page, "Simulate from here").click();
  await page.locator(".log-replay").waitFor({ state: "detached" });
  assert.match((await names(page))[0], /^Node 1, leader/);
  await page.locator(".log-remarks").getByText("1 = n1").waitFor();
  await done();
});

test("a test run can be selected, and a violation quotes its evidence", async () => {
  const { page, done } = await visit();
  await go(page, "Check logs");
  await button(page, "Show an example").click();
  await page.getByRole("heading", { name: "1 violation" }).waitFor();
  await drop(page, { "out.log": data("cases/L05-several-tests.log") });
  await button(page, "out.log:10").waitFor();
  await button(page, "out.log:12").click();
  assert.match(await page.locator(".violation").textContent(), /^Node 3 becomes leader of term 2/);
  await page.keyboard.press("Escape");
  await page.getByRole("combobox").selectOption({ index: 0 });
  await page.getByRole("heading", { name: "No violations found" }).waitFor();
  await done();
});

test("a recording leads with its first violation, whose proof fits the first screen and links to a counterexample", async () => {
  const { page, context, done } = await open(browser, server.address, { real: true, viewport: { width: 1366, height: 650 } });
  await drop(page, { "run.log.gz": data("own-raft/rpc-bugs.log.gz") });
  await page.getByRole("combobox").selectOption({ index: 1 });
  await page.getByText(/^Node 1 votes for node 0, whose last entry \(term 1, index 5\)/).first().waitFor();
  assert.equal(await headline(page), "2 violations, and the test failed");
  assert.match(await page.locator(".first-violation dl").textContent(), /term 2, index 2.*§5\.4\.1.*RequestVote handler/);
  assert.deepEqual(await page.locator(".proof-arrows li button").allTextContents(), [1114, 1140, 1185, 1186].map((line) => `run.log.gz:${line}`));
  const [arrows, table] = await Promise.all([".proof-arrows", ".proof-table"].map((part) => page.locator(part).boundingBox()));
  assert.ok(arrows.y + arrows.height <= table.y && table.y + table.height <= 650);

  const [simulation] = await Promise.all([context.waitForEvent("page"), page.getByRole("link", { name: /^Simulate/ }).click()]);
  await simulation.locator(".headline.alarm").waitFor();
  await simulation.close();
  await button(page, "Show in the replay").click();
  assert.match(await page.locator(".violation").textContent(), /^Node 1 votes for node 0/);

  await drop(page, { "stall.log.gz": data("own-raft/rpc-stalls.log.gz") });
  await page.getByText(/^Node 2 rejects 386 consecutive AppendEntries/).waitFor();
  assert.equal(await headline(page), "The test failed, but no violation was found");
  await done();
});

test("a refused file is named and loses nothing, patterns apply, and a fenced scenario is not a log", async () => {
  const { page, done } = await visit();
  await drop(page, { "out.txt": "S4 votes for S1 at T1\rS4 votes for S2 at T1" });
  await page.getByText("Unknown log format").waitFor();
  await drop(page, { "empty.log": "" });
  await page.getByText("empty.log is empty").waitFor();
  await page.getByRole("textbox").pressSequentially("S{nod");
  await page.getByText("pattern 1:").waitFor();
  await page.keyboard.type("e} votes for S{to} at T{term} => grants");
  await page.locator(".proof-arrows").getByText("out.txt:2").waitFor();
  assert.equal(await page.locator("textarea:focus").count(), 1);
  const scenario = readFileSync(new URL("../../scenarios/figure-7.json", import.meta.url), "utf8");
  await drop(page, { "notes.md": `Try this:\n\`\`\`json\n${scenario}\n\`\`\`\n` });
  await page.locator(".stage .node").nth(6).waitFor();
  await drop(page, { "a.png": readFileSync(new URL("../../docs/picture.png", import.meta.url)) });
  await page.getByText("a.png has unreadable characters, and no line").waitFor();
  await done();
});

test("a large import shows progress and can be cancelled", async () => {
  const { page, done } = await visit();
  const before = await headline(page);
  await drop(page, { "big.log.gz": gzipSync(`${"unrelated ".repeat(20)}\n`.repeat(10_000)) }, 900);
  await page.getByRole("progressbar").waitFor();
  await button(page, "Cancel").click();
  await page.getByRole("progressbar").waitFor({ state: "detached" });
  assert.equal(await headline(page), before);
  await drop(page, { "big.log": `${"unrelated ".repeat(10_000)}\na became leader at term 2\n` }, 250);
  await page.getByText("Recognized 250 of 500 lines.").waitFor();
  await done();
});

test("the log readers load on first use, and then work offline", async () => {
  const own = await serve();
  const { page, context } = await open(browser, own.address, { real: true, serviceWorkers: "allow" });
  try {
    await page.evaluate(() => navigator.serviceWorker.ready);
    const cached = await page.evaluate(async () => {
      const cache = await caches.open((await caches.keys())[0]);
      return (await cache.keys()).map(({ url }) => url);
    });
    assert.deepEqual(cached.join().match(/raftwerk-(page|logs)/g), ["raftwerk-page", "raftwerk-page"]);
    await page.reload();
    await ready(page);
    await drop(page, { "online.log": "a became leader at term 2" });
    await page.getByText("online.log:1").waitFor();
  } finally {
    await own.close();
  }
  await drop(page, { "offline.log": "a became leader at term 2" });
  await page.getByText("offline.log:1").waitFor();
  await context.close();
});

for (const serviceWorkers of ["allow", "block"]) {
  test(`the first import without a server says that it needs one (service workers: ${serviceWorkers})`, async () => {
    const own = await serve();
    const { page, context } = await open(browser, own.address, { real: true, serviceWorkers });
    try {
      if (serviceWorkers === "allow") {
        await page.evaluate(() => navigator.serviceWorker.ready);
        await page.reload();
        await ready(page);
      }
    } finally {
      await own.close();
    }
    await drop(page, { "offline.log": "a became leader at term 2" });
    await page.getByText("The program that reads logs could not be downloaded.").waitFor();
    await context.close();
  });
}

test("logs that are dropped on the practice page open their report, and the problem remains", async () => {
  const { page, done } = await open(browser, `${server.address}?practice=vote&seed=1`, { real: true });
  const log = (node) => data(`etcd-json/n${node}.log`);
  for (const files of [{ "n1.log": log(1) }, { "n1.log.gz": gzipSync(log(1)), "n2.log": log(2) }]) {
    await drop(page, files);
    await page.getByRole("heading", { name: "No violations found" }).waitFor();
    await go(page, "Practice");
    await page.getByText("Problem 1").first().waitFor();
  }
  await done();
});

test("a failed test says how the log ends for each node, and a cited line opens the replay", async () => {
  const { page, done } = await visit();
  await drop(page, { "run.log": data("endings/nobody-campaigns.log") });
  await page.getByRole("heading", { name: "How the log ends" }).waitFor();
  const node = page.locator(".log-ending > div").nth(1);
  assert.match(await node.textContent(), /^Node 1Last heard from node 0 as the leader in term 1, 5\.4 s before the end/);
  await node.getByRole("button", { name: "run.log:14" }).press("Enter");
  await page.locator(".log-replay").waitFor();
  await done();
});

test("a phone pastes logs into a field, and stored patterns read them", async () => {
  const viewport = { width: 375, height: 667 };
  const { page, done } = await open(browser, server.address, { real: true, viewport });
  await drop(page, { "out.txt": "S4 votes for S1 at T1" });
  await page.getByRole("textbox", { name: "Patterns" }).fill("S{node} votes for S{to} at T{term} => grants");
  await page.getByRole("heading", { name: "No violations found" }).waitFor();
  await page.reload();
  await page.getByRole("textbox", { name: "Paste log lines" }).fill("S4 votes for S1 at T1\nS4 votes for S2 at T1");
  await button(page, "Check these lines").click();
  await page.getByRole("heading", { name: "1 violation" }).waitFor();
  await done();
});
