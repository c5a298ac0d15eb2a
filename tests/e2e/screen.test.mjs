// The page as a screen: sizes, text, colours, motion and speech, in all its states.

import { test } from "node:test";
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { WITH_DRAWING, axeViolations, axeViolationsInBothThemes } from "./axe.mjs";
import { act, action, ask, button, elect, go, leaders, letters, menu, moment, node, open, pass, position, ready, tab, until, whatIf } from "./browser.mjs";
import { startSite } from "./setup.mjs";

const { server, browser } = await startSite();

/** What the page can show; each begins where the one before left it. */
const states = {
  "the start": async () => {},
  "a leader": elect,
  "the inspector of a node": async (page) => { await node(page, 1).click(); },
  "a node inside": async (page) => { await action(page, /^More/).click(); },
  "a link": async (page) => { await page.getByRole("region", { name: "Node 1" }).getByRole("button", { name: "To node 2" }).click(); },
  "the settings": (page) => go(page, "Settings"),
  "a new cluster": async (page) => { await page.keyboard.press("Escape"); await menu(page, "New cluster"); },
  "all settings": async (page) => { await button(page, "All settings").click(); },
  "connections": (page) => menu(page, /^Network and clients/),
  "other futures": (page) => menu(page, /^Branches/),
  "a hunt": (page) => whatIf(page, "Find a violation"),
  "a rule change": (page) => button(page, "Change a rule").click(),
  "an experiment": async (page) => {
    await button(page, "Experiment").click();
    await button(page, "Run the experiment").click();
    await page.locator(".results").waitFor();
  },
  "share": async (page) => { await go(page, "Sandbox"); await button(page, "Share").click(); await page.locator(".takes summary").last().click(); },
  "the protocol view": (page) => tab(page, "Events"),
  "safety": (page) => menu(page, /^Safety/),
  "a cut, with two runs": async (page) => {
    await tab(page, "Events");
    await act(page, 2, /^Isolate/);
    await menu(page, /^Compare with KRaft/);
    await page.keyboard.press("Escape");
  },
  "which logs can be opened": (page) => go(page, "Check logs"),
  "the log of a real cluster": async (page) => {
    const text = readFileSync(new URL("../trace/tikv.ndjson", import.meta.url), "utf8");
    await page.evaluate((text) => document.dispatchEvent(new CustomEvent("raftwerk:open", { detail: text })), text);
    await page.locator(".elections").waitFor();
  },
  "an election in that log": (page) => page.locator(".elections button").first().click(),
  "back from it": async (page) => {
    await button(page, "Back to the report").click();
    await go(page, "Sandbox");
  },
  "words, marks and keys": (page) => go(page, "Help"),
};

async function walk(page, look) {
  for (const [name, reach] of Object.entries(states)) {
    await reach(page);
    await pass(page, 500);
    await look(name);
  }
}

/** What is too wide or cut off, if anything. */
const overflows = (page) => page.evaluate(() => {
  const wide = document.documentElement.scrollWidth - innerWidth;
  const cut = [...document.querySelectorAll("main button")].filter((it) => {
    const { left, right, width } = it.getBoundingClientRect();
    return width > 0 && getComputedStyle(it).visibility === "visible" && (left < -1 || right > innerWidth + 1) && it.closest(".node-table") === null;
  });
  return [wide > 0 ? `${wide} px too wide` : "", ...cut.map((it) => `${it.textContent || it.ariaLabel} is cut`)].filter(Boolean);
});

test("nothing is cut at any width from 320 to 2560, and the stage is always there", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  await elect(page);
  for (const [width, height] of [[320, 568], [360, 640], [390, 844], [500, 800], [700, 900], [720, 450], [740, 700], [844, 390], [1024, 768], [1280, 400], [1280, 720], [1440, 900], [1920, 1080], [2560, 1440]]) {
    await page.setViewportSize({ width, height });
    await pass(page, 100);
    assert.deepEqual(await overflows(page), [], `${width} x ${height}`);
    const stage = await page.locator(".stage").boundingBox();
    assert.ok(stage.width >= 300 && stage.height >= Math.min(200, 0.24 * height), `${width} x ${height}: a stage of ${stage.width} x ${stage.height}`);
    const play = await button(page, "Play").boundingBox();
    assert.ok(play.width >= 36 && play.height >= 36 && play.y + play.height <= height, `${width} x ${height}: Play is ${play.width} x ${play.height}`);
    const nodes = await page.locator(".node .body").evaluateAll((all) => all.map((it) => it.getBoundingClientRect()).map(({ left, top, right, bottom }) => [left, top, right, bottom]));
    for (const [left, top, right, bottom] of nodes) assert.ok(left >= 0 && top >= 0 && right <= width && bottom <= height, `${width} x ${height}: a node is cut`);
  }
  await it.done();
});

for (const [width, height] of [[320, 568], [390, 844], [844, 390], [1280, 720]]) {
  test(`no state of the page is wider than ${width} px`, async () => {
    const it = await open(browser, server.address, { viewport: { width, height } });
    await walk(it.page, async (name) => assert.deepEqual(await overflows(it.page), [], name));
    await it.done();
  });
}

test("nothing is cut when the text is twice as large", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  const size = () => page.locator(".headline").first().evaluate((it) => Number.parseFloat(getComputedStyle(it).fontSize));
  const before = await size();
  await letters(page, 32);
  await page.reload();
  await ready(page);
  assert.ok(await size() >= before * 1.5, `${await size()} px`);
  await elect(page);
  assert.deepEqual(await overflows(page), []);
  await it.done();
});

test("text on terms has a contrast of 4.5, and their lines of 3, light and dark", async () => {
  for (const colorScheme of ["light", "dark"]) {
    const it = await open(browser, server.address, { colorScheme });
    const colours = await it.page.evaluate(() => [1, 2, 3, 4, 5].map((term) => {
      const probe = document.createElement("span");
      probe.className = `t${term}`;
      document.body.append(probe);
      const read = (name) => {
        probe.style.color = `var(${name})`;
        return getComputedStyle(probe).color.match(/[\d.]+/g).slice(0, 3).map(Number);
      };
      const all = Object.fromEntries(["--solid", "--tint", "--on", "--paper", "--ink"].map((name) => [name, read(name)]));
      probe.remove();
      return all;
    }));
    const light = (rgb) => rgb.map((it) => it / 255).map((it) => (it <= 0.04045 ? it / 12.92 : ((it + 0.055) / 1.055) ** 2.4)).reduce((sum, it, i) => sum + it * [0.2126, 0.7152, 0.0722][i], 0);
    const contrast = (one, other) => { const [a, b] = [light(one), light(other)].sort((x, y) => y - x); return (a + 0.05) / (b + 0.05); };
    for (const [i, it] of colours.entries()) {
      assert.ok(contrast(it["--on"], it["--solid"]) >= 4.5, `${colorScheme}, term ${i + 1}: text ${contrast(it["--on"], it["--solid"])}`);
      assert.ok(contrast(it["--ink"], it["--tint"]) >= 4.5, `${colorScheme}, term ${i + 1}: text on tint`);
      assert.ok(contrast(it["--solid"], it["--paper"]) >= 3, `${colorScheme}, term ${i + 1}: lines ${contrast(it["--solid"], it["--paper"])}`);
    }
    await it.done();
  }
});

test("forced colours keep shapes and text apart", async () => {
  const it = await open(browser, server.address, { forcedColors: "active" });
  const { page } = it;
  await elect(page);
  const [ink, ground] = await page.evaluate(() => {
    const probe = document.createElement("span");
    document.body.append(probe);
    const read = (colour) => { probe.style.color = colour; return getComputedStyle(probe).color; };
    const both = [read("CanvasText"), read("Canvas")];
    probe.remove();
    return both;
  });
  assert.notEqual(ink, ground);
  assert.equal(await page.locator(".node .body").first().evaluate((it) => getComputedStyle(it).stroke), ink);
  assert.equal(await page.locator(".node .id").first().evaluate((it) => getComputedStyle(it).fill !== getComputedStyle(it.parentNode.querySelector(".body")).fill), true);
  await it.done();
});

test("axe finds nothing in any state, light and dark", async () => {
  const look = async (page, what) => {
    await page.clock.resume();
    const namesOutsideDrawing = { within: { exclude: [[".stage"]] }, runOnly: ["label-content-name-mismatch"] };
    const found = [...await axeViolationsInBothThemes(page, WITH_DRAWING), ...await axeViolations(page, namesOutsideDrawing)];
    all.push(...found.map((it) => `${what}: ${it}`));
  };
  const all = [];
  for (const viewport of [{ width: 1280, height: 720 }, { width: 390, height: 844 }]) {
    const it = await open(browser, server.address, { viewport });
    await walk(it.page, (name) => look(it.page, name));
    await it.done();
  }
  const bad = await open(browser, `${server.address}#0.damaged`);
  await look(bad.page, "a bad link");
  await bad.done();
  assert.deepEqual(all, []);
});

test("nothing runs while nothing moves", async () => {
  const it = await open(browser, server.address, { reducedMotion: "no-preference" });
  const { page } = it;
  await elect(page);
  await pass(page, 2_000);
  await page.evaluate(() => {
    globalThis.asked = 0;
    const { requestAnimationFrame, setTimeout } = globalThis;
    globalThis.requestAnimationFrame = (f) => { globalThis.asked += 1; return requestAnimationFrame(f); };
    globalThis.setTimeout = (...args) => { globalThis.asked += 1; return setTimeout(...args); };
  });
  await pass(page, 5_000);
  assert.equal(await page.evaluate(() => globalThis.asked), 0);
  await it.done();
});

test("with reduced motion no message moves, and every event is still shown", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  await ask(page, "play");
  await until(page, "a message", async () => await page.locator(".arrows .message").count() > 0);
  const places = () => page.locator(".heads .arrowhead").first().getAttribute("d");
  const before = await places();
  await pass(page, 32);
  assert.equal(await places(), before);
  await until(page, "a leader", async () => (await leaders(page)).length === 1);
  await it.done();
});

test("a screen reader announces the headline politely, and no heartbeats", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  // Whoever steps hears the sentence about the step too; while time goes on, only the headline speaks.
  const polite = page.locator("main :is([aria-live=polite], [data-announce=true])", { hasText: /./ });
  assert.equal(await polite.count(), 2);
  await page.evaluate(() => {
    globalThis.said = [];
    const live = document.querySelector(".headline[data-announce=true]");
    new MutationObserver(() => { if (globalThis.said.at(-1) !== live.textContent) globalThis.said.push(live.textContent); })
      .observe(live, { childList: true, characterData: true, subtree: true });
  });
  await elect(page);
  await ask(page, "play");
  await pass(page, 1_000);
  assert.equal(await polite.count(), 1);
  await pass(page, 19_000);
  const said = await page.evaluate(() => globalThis.said);
  assert.ok(said.length >= 2 && said.length <= 8, JSON.stringify(said));
  assert.match(said.at(-1), /is the leader/);
  await it.done();
});

test("every part of the page shows the same moment", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  await button(page, "Protocol").click();
  await ask(page, "play");
  for (let i = 0; i < 20; i += 1) {
    await pass(page, 500);
    const { now_us: now } = await ask(page, "state");
    const first = parseFloat(await page.locator(".next-events small", { hasText: /^[\d.]+ s$/ }).first().textContent()) * 1_000;
    assert.ok(first >= Math.floor(Number(now) / 1_000) - 1, `what comes next came at ${first} ms, and it is ${now / 1_000} ms`);
  }
  await it.done();
});

test("the known future stays on the timeline, which stands still under the pointer", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  await elect(page);
  await ask(page, "play");
  await pass(page, 6_000);
  await ask(page, "pause");
  const end = Number((await ask(page, "state")).now_us);
  const bars = await page.locator(".time .axis").count();
  const line = await page.locator(".time").boundingBox();
  const x = async () => { const box = await page.locator(".time .now").boundingBox(); return box.x + box.width / 2; };
  const right = await x();
  await page.mouse.move(line.x + 60, line.y + 30);
  await page.mouse.down();
  await page.mouse.up();
  assert.ok(Number((await ask(page, "state")).now_us) < end / 2);
  assert.equal(await page.locator(".time .axis").count(), bars);
  await page.mouse.move(right, line.y + 30);
  await page.mouse.down();
  await page.mouse.up();
  assert.ok(Math.abs(Number((await ask(page, "state")).now_us) - end) < 100_000, "one lands where one stood");
  await it.done();
});

test("a stroke ends wherever the pointer is let go, Escape drops it, and no text is selected", async () => {
  const it = await open(browser, server.address);
  const { page } = it;
  const here = await moment(page);
  const stage = await page.locator(".stage").boundingBox();
  await page.mouse.move(stage.x + 20, stage.y + 300);
  await page.mouse.down();
  await page.mouse.move(stage.x + 400, stage.y + 320, { steps: 5 });
  await page.keyboard.press("Escape");
  await page.mouse.up();
  assert.equal(await moment(page), here);
  const one = await node(page, 1).locator(".body").boundingBox();
  await page.mouse.move(one.x - 30, one.y + one.height + 20);
  await page.mouse.down();
  await page.mouse.move(one.x - 30, one.y - 10, { steps: 5 });
  await page.mouse.move(one.x + one.width + 30, one.y - 10, { steps: 5 });
  await page.mouse.move(one.x + one.width + 30, one.y + one.height + 20, { steps: 5 });
  // Over the line of time.
  await page.mouse.move(one.x + one.width + 30, 700, { steps: 3 });
  await page.mouse.up();
  await button(page, "Heal").waitFor();
  assert.equal(await page.evaluate(() => getSelection().toString()), "");
  await it.done();
});

test("a message is one target, and what was done to it can be seen", async () => {
  const it = await open(browser, server.address, { reducedMotion: "no-preference" });
  const { page } = it;
  await ask(page, "play");
  const message = page.locator(".message-label.ask").first();
  await until(page, "a request in flight", async () => await message.count() > 0);
  await ask(page, "pause");
  // The label appears once its arrow has grown clear of the sender.
  await pass(page, 600);
  await message.click();
  await action(page, "More").click();
  await action(page, /^Hold/).click();
  await page.locator(".message-label.yours", { hasText: "held" }).waitFor();
  await it.done();
});

test("on paper there are the picture, its words, all logs, the time and the link, in dark ink", async () => {
  const it = await open(browser, server.address, { colorScheme: "dark" });
  const { page } = it;
  await elect(page);
  await ask(page, { apply: { append: { replica: Number((await leaders(page))[0].match(/\d+/)), key: 0, value: "7", count: 1 } } });
  await page.emulateMedia({ media: "print" });
  assert.equal(await page.locator("main button:visible").count(), await page.locator("main .words button.art:visible, main .words .more:visible").count());
  assert.ok(await page.locator(".stage").isVisible() && await page.locator(".headline").isVisible());
  const ring = () => page.locator(".nodes .node").evaluateAll((nodes) => nodes.map((it) => it.getAttribute("transform")));
  const onScreen = await ring();
  await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
  assert.deepEqual(await ring(), onScreen);
  const sheet = page.locator(".sheet");
  assert.equal(await sheet.locator("tbody th").count(), 5);
  assert.match(await sheet.textContent(), /\d s.*http:\/\/127\.0\.0\.1.*#1\./s);
  await page.evaluate(() => dispatchEvent(new Event("afterprint")));
  await sheet.waitFor({ state: "detached" });
  await it.done();
});

test("the run follows real time, and a page that was held up goes on where it stopped", async () => {
  const it = await open(browser, server.address, { reducedMotion: "no-preference" });
  const { page } = it;
  await ask(page, "play");
  await pass(page, 500);
  const before = await position(page);
  await page.clock.fastForward(60_000);
  assert.ok(await position(page) - before < 10, "a minute's pause is no minute of the run");
  await it.done();
});
