// What people come for and the first lesson, in three browser engines and in each language; and that runs are the same everywhere.

import { after, test } from "node:test";
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { serve, site } from "./browser.mjs";
import { ask, closeBrowsers, engines, has, press, recordErrors, text, wait, withPage } from "./engines.mjs";

/** What stands on the page, language by language. */
const languages = {
  en: {
    begin: "Start the cluster", leads: /^Node (\d) is the (new )?leader/, crash: "Crash", undo: "Undo the crash", write: "Write here", done: "x = 1 is committed.",
    cut: "Isolate", two: /are leaders at the same time/, mend: "Heal",
    question: "Which node will time out first?", guessed: "You said node 2.", skip: "Skip to the",
    second: "Which node will be the next leader?", right: "You said node 2. Correct!", task: "Make it impossible to elect a leader.", did: "You did it.", challenge: "Make node 4 the leader.",
  },
  zh: {
    begin: "启动集群", leads: /^节点 (\d) (当选为|是(新|任期 \d )的)领导者。$/, crash: "崩溃", undo: "撤销崩溃", write: "在此写入", done: "x = 1 已提交。",
    cut: "隔离", two: /同时是领导者/, mend: "恢复",
    question: "哪个节点最先超时？", guessed: "你选了节点 2。", skip: "跳过，直接看",
    second: "哪个节点会成为下一任领导者？", right: "你选了节点 2，答对了！", task: "让集群无法选出领导者。", did: "你做到了。", challenge: "让节点 4 成为领导者。",
  },
};

const golden = readFileSync(new URL("../golden/links.txt", import.meta.url), "utf8").split("\n").filter((line) => line && !line.startsWith("#")).map((line) => line.split(" ")[1]);

const server = await serve(site, { prelude: recordErrors });
after(async () => { await closeBrowsers(); await server.close(); });

const headline = (page) => text(page, ".headline");
const seen = (page, what) => wait(what, () => page.run("(what) => document.body.innerText.includes(what)", what));
const leads = async (page, words) => {
  const [, node] = await wait("a leader", async () => (await headline(page)).match(words.leads));
  return Number(node);
};
/** Waits until the page itself is there, and its typefaces, which may move a button. From then on its time passes five times as fast. */
const ready = async (page) => {
  await wait("the page", () => page.run("() => document.fonts.status === 'loaded' && !!document.querySelector('main:not(.first) .stage .node')"));
  await page.run("() => { const frame = requestAnimationFrame.bind(window); window.requestAnimationFrame = (draw) => frame((now) => draw(5 * now)); }");
};
const skipBeats = (page, words) => press(page, "button", words.skip);
const node = (id) => `.node[data-node="${id}"]`;
const choose = async (page, id, what) => {
  await press(page, node(id));
  await press(page, ".inspector button", what);
  await wait("the closed inspector", () => page.run("() => !document.querySelector('.inspector.selected')"));
};
const crash = async (page, id, what) => {
  await choose(page, id, what);
  await wait(`the crash of node ${id}`, () => page.run("(it) => !!document.querySelector(it)?.classList.contains('down')", node(id)));
};

/** A link carries digests of its run. The page gives it back with those that it has worked out itself. */
async function opensGoldenLinks(page) {
  await page.go(`${server.address}?embed`);
  await ready(page);
  const opened = [];
  for (const open of golden) opened.push((await ask(page, { open })).link);
  assert.ok(golden.length > 70);
  assert.deepEqual(opened, golden);
}

for (const [name, launch] of Object.entries(engines)) {
  const skip = !has[name] && `${name} is not installed`;

  for (const [language, words] of Object.entries(languages)) {
    test(`${name}, ${language}: an election, a crash, a way back, a write, a cut, a reload`, { skip }, (context) => withPage(context, launch, async (page) => {
      await page.go(`${server.address}?lang=${language}`);
      // Whoever has been here before sees no lesson first.
      await page.run("() => { localStorage.clear(); localStorage.setItem('raftwerk.lessons.1', ''); }");
      await page.go(`${server.address}?lang=${language}&again`);
      await ready(page);
      await press(page, "button", words.begin);
      const first = await leads(page, words);
      await ask(page, "pause");
      await crash(page, first, words.crash);
      await press(page, "button", words.undo);
      // WebKit's driver returns before the page has handled the click.
      await wait("the undo", () => page.run("() => !document.querySelector('.node.down')"));
      assert.equal(await leads(page, words), first);
      await crash(page, first, words.crash);
      await ask(page, "play");
      const second = await leads(page, words);
      assert.notEqual(second, first);
      // While the run plays, the narration can move a button between aiming and clicking.
      await ask(page, "pause");
      await choose(page, second, words.write);
      await ask(page, "play");
      await wait("the write", async () => (await headline(page)).startsWith(words.done));
      await ask(page, "pause");
      await choose(page, second, words.cut);
      await ask(page, "play");
      await wait("two leaders", async () => words.two.test(await headline(page)));
      await ask(page, "pause");
      await wait("the partition", () => page.run("() => Boolean(document.querySelector('.stage .partition'))"));
      await press(page, "button", words.mend);
      await wait("the healed network", () => page.run("() => !document.querySelector('.stage .partition')"));
      await ask(page, "play");
      await wait("one leader", () => page.run("() => document.querySelectorAll('.node.leader').length === 1"));
      await ask(page, "pause");
      const kept = await page.run("() => localStorage.getItem('raftwerk.run.2.' + sessionStorage.getItem('raftwerk.run'))");
      assert.match(kept, /"link":"1\./);
      await page.go(`${server.address}?lang=${language}`);
      await ready(page);
      await wait("the stored run", () => page.run("() => !!document.querySelector('.node.leader') && !!document.querySelector('.node-table [data-term]')"));
      assert.deepEqual(await page.faults(), []);
    }));

    test(`${name}, ${language}: the first lesson`, { skip }, (context) => withPage(context, launch, async (page) => {
      await page.go(`${server.address}?lang=${language}&lesson=who-leads`);
      await ready(page);
      await skipBeats(page, words);
      await wait("the question", async () => await headline(page) === words.question);
      assert.equal(await page.run("() => document.documentElement.lang"), language);
      await press(page, node(2));
      await skipBeats(page, words);
      await seen(page, words.guessed);
      await page.go(`${server.address}?lang=${language}&lesson=who-leads&chapter=4`);
      await skipBeats(page, words);
      await seen(page, words.second);
      await press(page, node(2));
      await skipBeats(page, words);
      await seen(page, words.right);
      await press(page, ".forward.primary");
      await press(page, ".choices.long button");
      await press(page, ".forward.primary");
      await seen(page, words.task);
      for (const id of [2, 3]) await crash(page, id, words.crash);
      await seen(page, words.did);
      await press(page, ".forward.primary");
      await seen(page, words.challenge);
      assert.deepEqual(await page.faults(), []);
    }));
  }

  test(`${name}: a dropped recording shows its first violation and opens in the replay`, { skip }, (context) => withPage(context, launch, async (page) => {
    await page.go(`${server.address}?lang=en`);
    await ready(page);
    await page.run(`(base64) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0))], "run.log.gz"));
      document.dispatchEvent(new DragEvent("drop", { dataTransfer }));
    }`, readFileSync(new URL("../trace/data/own-raft/rpc-bugs.log.gz", import.meta.url), "base64"));
    const finding = await wait("the first violation", () => text(page, ".first-violation .says"));
    assert.match(finding, /^Node \d+ /);
    assert.match(await text(page, ".proof-arrows .alarm"), /run\.log\.gz:\d+/);
    await press(page, "button", "Show in the replay");
    assert.ok((await wait("the replay", () => text(page, ".violation"))).startsWith(finding));
    assert.deepEqual(await page.faults(), []);
  }));

  test(`${name}: an uncaught error is reported, even after navigation`, { skip }, (context) => withPage(context, launch, async (page) => {
    const faulty = await serve(site, { prelude: `${recordErrors}; if (location.search === "?fail") throw new Error("planted")` });
    context.after(faulty.close);
    await page.go(`${faulty.address}?fail`);
    await page.go(faulty.address);
    assert.match((await page.faults()).join(), /planted/);
  }));

  test(`${name}: every link that must open for ever opens as the same run`, { skip }, (context) => withPage(context, launch, opensGoldenLinks));
}

const NEEDS_WEBKIT = { skip: !has.WebKit && "WebKit is not installed" };

// An iPhone has no JIT compiler on a site without HTTPS.
test("WebKit without its JIT compiler opens every released link as the same run", NEEDS_WEBKIT, (context) =>
  withPage(context, () => engines.WebKit({ JSC_useJIT: "false" }), opensGoldenLinks));

/** Runs `work` as a test's body. Returns the number of attempts, whether the last one passed, and the diagnostics. */
async function attempt(launch, work) {
  const reports = [];
  let count = 0;
  const hasPassed = await withPage({ diagnostic: (report) => reports.push(report) }, launch, (page) => {
    count += 1;
    return work(page, count);
  }).then(() => true, () => false);
  return { outcome: { count, hasPassed }, reports: reports.join("\n") };
}

test("a test is repeated once if its page's process has died, and not after an ordinary failure", NEEDS_WEBKIT, async () => {
  const die = async (page) => {
    await page.go(`${server.address}icon.svg`);
    page.killProcess();
    await page.run("() => true");
  };
  const once = await attempt(engines.WebKit, (page, count) => count === 1 && die(page));
  assert.deepEqual(once.outcome, { count: 2, hasPassed: true });
  assert.match(once.reports, /^The page crashed: [^]*repeated/);
  assert.deepEqual((await attempt(engines.WebKit, die)).outcome, { count: 2, hasPassed: false });
  assert.deepEqual(await attempt(engines.WebKit, () => assert.fail()), { outcome: { count: 1, hasPassed: false }, reports: "" });
});

test("a test is repeated after a trap in WebKit, but not after a panic or in another engine", NEEDS_WEBKIT, async () => {
  const trap = "() => reportError(new WebAssembly.RuntimeError('planted'))";
  const panic = "() => document.dispatchEvent(new CustomEvent('raftwerk:test-panic'))";
  const crashOnce = (script) => async (page, count) => {
    if (count > 1) return;
    await page.go(`${server.address}?lang=en`);
    await ready(page);
    await page.run(script);
    await seen(page, "internal error");
    assert.fail();
  };
  for (const [launch, script, outcome, report] of [
    [engines.WebKit, trap, { count: 2, hasPassed: true }, /RuntimeError: planted[^]*repeated/],
    [engines.WebKit, panic, { count: 1, hasPassed: false }, /a deliberate panic/],
    [engines.Chromium, trap, { count: 1, hasPassed: false }, /RuntimeError: planted/],
  ]) {
    const result = await attempt(launch, crashOnce(script));
    assert.deepEqual(result.outcome, outcome);
    assert.match(result.reports, report);
  }
});
