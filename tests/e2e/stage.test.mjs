// The cluster and the logs, frame by frame: nothing jumps, and an entry can be followed from log to log.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";
import { act, action, ask, button, elect, forceTimeout, pass } from "./browser.mjs";
import { findFaults, findStageFaults, nodePlaces } from "./layout.mjs";
import { LINKS, logs, openScenario, setUp } from "./visitor.mjs";

const visit = setUp();
const LAPTOP = { width: 1366, height: 650 };
const FRAME_MS = 32;

/** Runs in the page. The rows of the table, and the entries that are on their way. */
function snapshot() {
  const centre = (element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return [x + width / 2, y + height / 2];
  };
  const cellAt = ([x, y]) => [...document.querySelectorAll(".slot[data-offset]")].find((cell) => {
    const { left, right, top, bottom } = cell.getBoundingClientRect();
    return x > left && x < right && y > top && y < bottom;
  });
  const cargo = [...document.querySelectorAll(".cargo:not([data-landed])")].map((it) => {
    window.cargoCount ??= 0;
    it.number ??= (window.cargoCount += 1);
    return { number: it.number, text: it.textContent, at: centre(it), row: cellAt(centre(it))?.parentElement.dataset.row };
  });
  return { rows: [...document.querySelectorAll(".node-table tbody th")].map(centre), cargo };
}

/** Plays until a condition holds, checks that the nodes and the rows hold still, and returns each entry's positions. */
async function film(page, isOver) {
  const [places, { rows }, paths] = [await page.evaluate(nodePlaces), await page.evaluate(snapshot), new Map()];
  await ask(page, "play");
  for (let frame = 0; !(await isOver()); frame += 1) {
    assert.ok(frame < 1_500, "the run does not get there");
    await pass(page, FRAME_MS);
    const now = await page.evaluate(snapshot);
    assert.deepEqual([await page.evaluate(nodePlaces), now.rows], [places, rows], `frame ${frame}`);
    for (const cargo of now.cargo) paths.set(cargo.number, [...paths.get(cargo.number) ?? [], cargo]);
  }
  await ask(page, "pause");
  for (const path of paths.values()) {
    const steps = path.slice(1).map(({ at }, index) => Math.hypot(at[0] - path[index].at[0], at[1] - path[index].at[1]));
    assert.ok(steps.every((step) => step < 160), `${path[0].text} jumps by ${Math.max(...steps)} px`);
  }
  return [...paths.values()];
}

test("an entry leaves the leader's log, travels with its arrow and lands in each follower's", async (t) => {
  const page = await visit(t, "", { viewport: LAPTOP });
  const atStart = await page.evaluate(nodePlaces);
  const leader = String(await elect(page));
  await button(page, "Write").click();
  const paths = await film(page, async () => await page.locator(".slot > .committed").count() > 0 && await page.locator(".cargo:not([data-landed])").count() === 0);
  assert.deepEqual(await page.evaluate(nodePlaces), atStart);
  const landed = paths.filter((path) => path.at(-1).row);
  assert.deepEqual(landed.map((path) => path.at(-1).row).sort(), Object.keys(atStart).filter((id) => id !== leader));
  for (const path of landed) {
    assert.deepEqual([path[0].text, path[0].row], ["x=1", leader]);
    assert.ok(path.some(({ row }) => !row), "it leaves the table");
  }
  assert.equal(await page.locator("[data-awaited]").count(), 0);
});

test("nothing jumps while a partition heals and a log is repaired", async (t) => {
  const page = await visit(t, "", { viewport: LAPTOP });
  const write = (replica, value) => ask(page, { apply: { append: { replica, key: 0, value, count: 1 } } });
  const atStart = await page.evaluate(nodePlaces);
  const deposed = await elect(page);
  await write(deposed, "0");
  while (await page.locator(".slot > .committed").count() < 5) await ask(page, "step");
  await act(page, deposed, /^Isolate/);
  await write(deposed, "1");
  const successor = page.locator(`.node.leader:not([data-node="${deposed}"])`);
  while (await successor.count() === 0) await ask(page, "step");
  await write(Number(await successor.getAttribute("data-node")), "2");
  while (await page.locator(".slot > .committed").count() < 9) await ask(page, "step");
  assert.equal(await page.locator(".slot > .conflict").count(), 1);
  assert.deepEqual(await page.evaluate(nodePlaces), atStart);
  await page.locator(".partition").focus();
  await page.keyboard.press("Enter");
  await action(page, /^Heal/).click();
  const statements = new Set();
  await film(page, async () => {
    for (const text of await page.locator(".legend .statement").allTextContents()) statements.add(text);
    return new Set(await logs(page)).size === 1 && await page.locator(".cargo:not([data-landed])").count() === 0;
  });
  assert.ok(statements.has("Consistency check at index 1: term 1 = term 1 ✓"), [...statements].join("\n"));
});

test("a failed consistency check marks both entries, and its response names the index", async (t) => {
  const page = await visit(t, "?lesson=log-repair&chapter=2", { viewport: LAPTOP });
  await page.locator(".lesson").waitFor();
  const statement = page.locator(".quotation", { hasText: "Our logs differ" });
  for (let steps = 0; await statement.count() === 0; steps += 1) {
    assert.ok(steps < 40);
    await ask(page, "step");
  }
  assert.match(await statement.textContent(), /Our logs differ: the leader has term 6 at index 3; I have term 5/);
  assert.equal(await page.locator(".slot[data-offset='2'] > .checked").count(), 2);
  await page.locator(".message-label", { hasText: "no match at index 3" }).waitFor();
});

test("nine nodes have clear links and readable entries, and 25 nodes show all their logs", async (t) => {
  const page = await visit(t, "", { viewport: LAPTOP });
  await openScenario(page, { title: "Nine", replicas: 9 });
  await act(page, await elect(page), /^Write here/);
  await pass(page, 700);
  assert.deepEqual(await findStageFaults(page, { entryHeights: [[9, 28]] }), []);
  for (const view of ["simple", "protocol"]) {
    const many = await visit(t, `?view=${view}${LINKS.many}`, { viewport: LAPTOP });
    await pass(many, 700);
    assert.equal(await many.locator(".node-table tbody th").count(), 25);
    assert.deepEqual(await findFaults(many, { minSize: 12, inView: [".node-table tbody th", ".node .body"] }), []);
    await many.close();
  }
});

test("among 25 nodes, arrows share their paths and can still be selected", async (t) => {
  const page = await visit(t, `?view=protocol${LINKS.many}`, { viewport: LAPTOP });
  await forceTimeout(page, 1);
  await pass(page, 700);
  assert.ok(await page.locator(".stage .trail").count() < 10);
  const [x, y] = await page.locator(".bundle:not(.answer) .trail").last().evaluate((path) => {
    const points = [0.45, 0.46, 0.47, 0.48].map((part) => path.getPointAtLength(part * path.getTotalLength()).matrixTransform(path.getScreenCTM()));
    return points.map((at) => [at.x, at.y]).find((at) => document.elementFromPoint(...at).matches(".stage"));
  });
  await page.mouse.click(x, y);
  assert.equal(await page.locator(".message.chosen").count(), 1);
});

/** The selectors that use `:has()` on a screen. */
function selectorsWithHas() {
  const folder = new URL("../../www/styles/", import.meta.url);
  const sheets = readdirSync(folder).map((name) => readFileSync(new URL(name, folder), "utf8").replace(/^@media print \{[^]*?^\}/gm, ""));
  return sheets.flatMap((sheet) => sheet.match(/^.*:has\(.*[{,]$/gm) ?? []);
}

// Such a rule makes Chromium restyle the page whenever any element is added or removed. Set a class instead.
test("no :has() rule searches the whole page for a descendant", () => {
  assert.deepEqual(selectorsWithHas().filter((it) => /(:root|^\s*body|[#.]page)(:not\([^)]*\))?:has\([^>]/.test(it)), []);
});

// Chromium shares the dependants of all :has() rules. One whose subject has no class or tag, such as `*` or
// `:not(…)`, restyles the whole page for each new arrow.
test("no :has() rule has a universal subject", () => {
  const selectors = selectorsWithHas();
  assert.ok(selectors.length > 10);
  assert.deepEqual(selectors.filter((it) => /[\s>+~](\*|:(not|first|last|nth)\S*)\s*[{,]$/.test(it)), []);
});
