// Checks the layout of every lesson chapter and of five hard cases, with motion on, in both languages.
//
// The recommended path always runs, with a sample of the rest; see layout-cases.mjs. RAFTWERK_SHOTS=DIR saves each screen.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { act, ask, button, deliverAll, elect, finishAnimations, forceTimeout, inspector, menu, pass, until } from "./browser.mjs";
import { assertLayout, isSampled } from "./layout-cases.mjs";
import { findCrossedWords, findFaults, findStageFaults, nodePlaces } from "./layout.mjs";
import { LINKS, openScenario, scenario, setUp } from "./visitor.mjs";

const visit = setUp();
const read = (path) => JSON.parse(readFileSync(new URL(`../../${path}`, import.meta.url), "utf8"));
const [lessons, references] = [read("lessons/all.json"), read("src/app/stage/run/model/references.json")];
const LAPTOP = { width: 1366, height: 650 };
const PHONE = { width: 390, height: 760 };
const TABLET = { width: 820, height: 1180 };
const RECOMMENDED_PATH = readFileSync(new URL("../../crates/core/src/lesson/path.rs", import.meta.url), "utf8")
  .match(/const STEPS.*= \[([^\]]*)/)[1].match(/(?<=")[\w-]+(?=")/g);

const CLUSTER = {
  timers: ".node .fuse",
  votes: ".tally",
  partition: ".partition .partition-line",
  client: ":is(.client, .named-client) .figure",
  receipts: ".named-client .figure",
  delay: ".wait",
  clock: ".clock-rate",
  held: ".message.yours .trail",
  heartbeat: ".message.heartbeat .trail",
  response: ".message:is(.answer, .heard) .trail",
};
const EXECUTOR = ".executor :is(.mock-clock, .marked)";
const PANELS = {
  log: ".node-table tbody :is(th, .entry)",
  // The marker is in view even where the column of numbers has to be scrolled to.
  nextIndex: ".slot .next-index",
  quorums: ".legend .statement",
  states: ".state-diagram .state rect",
  sequence: ".diagram .lifeline",
  executor: EXECUTOR,
  modes: EXECUTOR,
};

/** The selectors for a chapter's references. "<" marks one that exists only before the answer, and ">" only after it. */
function selectors(words, isAnswered) {
  const current = words.split(" | ")[0].split(" ").filter((word) => word && !word.startsWith("without-") && word[0] !== (isAnswered ? "<" : ">")).map((word) => word.replace(/^[<>]/, ""));
  return current.flatMap((word) => {
    if (word.startsWith("as-")) return ".viewpoint > :is(.switch, b)";
    if (word === "pair") return ".comparison-stage .node .body";
    if (word in CLUSTER || word in PANELS) return CLUSTER[word] ?? PANELS[word];
    if (/^[A-Z]/.test(word)) return `.message[aria-label^="${word}"] .trail`;
    return [PANELS.log, word.startsWith("entry-") ? `.position[data-entry="${word.slice(6)}"]` : `[data-variable="${word}"]`];
  });
}

const figures = new Map();

/** The fragment of a walkthrough in the list of scenarios, which carries its text. */
async function figure(t, name, lang) {
  if (!figures.has(name + lang)) {
    const list = await visit(t, `?lang=${lang}`);
    await menu(list, lang === "en" ? "New cluster" : "新建集群");
    figures.set(name + lang, await list.getByRole("link", { name: read(`lessons/${lang}.json`)[name].title }).evaluate((link) => link.hash));
    await list.close();
  }
  return figures.get(name + lang);
}

/** The least height of an entry in the simple view on a laptop, for up to three, five and nine nodes. */
const ENTRY_HEIGHTS = [[3, 48], [5, 40], [9, 28]];

async function inspect(page, name, viewport, options) {
  await page.setViewportSize(viewport);
  await page.evaluate(() => dispatchEvent(new Event("resize")));
  await pass(page, 550);
  await finishAnimations(page);
  const label = `${name} ${viewport.width}x${viewport.height}`;
  if (process.env.RAFTWERK_SHOTS) await page.screenshot({ path: `${process.env.RAFTWERK_SHOTS}/${label.replaceAll(" ", "_")}.png` });
  const isDesigned = viewport === LAPTOP || viewport === PHONE;
  const entryHeights = viewport === LAPTOP && await page.locator(".page:is(.protocol, .with-outline)").count() === 0 ? ENTRY_HEIGHTS : [];
  const faults = [...await findFaults(page, { minSize: 12, ...options }), ...await findStageFaults(page, { entryHeights, wholeText: isDesigned })];
  if (isDesigned) faults.push(...await findCrossedWords(page));
  return faults.map((fault) => `${label}: ${fault}`);
}

/** The same screens, starting with the page's own, which saves laying the page out once more. */
function currentFirst(page, viewports) {
  const isCurrent = ({ width }) => width === page.viewportSize().width;
  return [...viewports.filter(isCurrent), ...viewports.filter((viewport) => !isCurrent(viewport))];
}

/** Whether a phone can scroll to show the whole text with everything that it refers to. Only the ring may leave the screen. */
async function fitsAfterScrolling(page, inView) {
  await page.evaluate(() => document.querySelector(".dock")?.scrollIntoView({ block: "nearest" }));
  const faults = await findFaults(page, { minSize: 12, inView: [".lesson", ...inView.filter((selector) => selector !== ".node .body")] });
  await page.evaluate(() => document.getElementById("page").scrollTo(0, 0));
  return faults.length === 0;
}

for (const lang of ["en", "zh"]) {
  for (const { name, chapters, beats } of lessons.filter((lesson) => lesson.name in references)) {
    const isRequired = lang === "en" && RECOMMENDED_PATH.includes(name);
    if (!isRequired && !isSampled(`${name} ${lang}`, 24)) continue;
    test(`each chapter shows what it refers to, and no node moves: ${name} ${lang}`, async (t) => {
      const faults = [];
      /** The first places of the nodes in the lesson, for each screen and number of nodes. */
      const firstPlaces = new Map();
      const check = async (page, label, viewport, inView) => {
        const found = await inspect(page, label, viewport, { inView });
        const isBelowScreen = viewport === PHONE && found.length > 0 && found.every((fault) => fault.includes("out of view"));
        if (!isBelowScreen || !await fitsAfterScrolling(page, inView)) faults.push(...found);
        // The comparison of executor modes covers the nodes.
        if (await page.locator(".dock-only").count() > 0) return;
        const places = await page.evaluate(nodePlaces);
        // A second run, a second client and the protocol view each need another arrangement.
        const key = `${viewport.width} ${Object.keys(places).length} ${await page.locator(".pair, .page.protocol, [data-client='1']").count()}`;
        if (!firstPlaces.has(key)) firstPlaces.set(key, places);
        const moved = Object.keys(places).filter((id) => places[id] !== firstPlaces.get(key)[id]);
        faults.push(...moved.map((id) => `${label} ${viewport.width}: node ${id} moved from ${firstPlaces.get(key)[id]} to ${places[id]}`));
      };
      for (const [index, words] of references[name].entries()) {
        const label = `${name} ${index + 1} ${lang}`;
        const page = await visit(t, chapters ? `?lang=${lang}&lesson=${name}&chapter=${index + 1}` : `?lang=${lang}&step=${index + 1}${await figure(t, name, lang)}`, { viewport: LAPTOP, reducedMotion: beats ? "reduce" : "no-preference" });
        await page.locator(".lesson").waitFor();
        const isChallenge = index === chapters?.length;
        const { why, exercise } = read(`lessons/${lang}.json`)[name].chapters[index] ?? {};
        const asks = isChallenge ? {} : chapters?.[index].asks;
        const hasCluster = await page.locator(".dock-only").count() === 0;
        const controls = [".lesson .do > *, .playback > .button", ...(hasCluster ? [".node .body"] : [])];
        // With reduced motion, each beat waits to be checked.
        const { opening = [], answer = [] } = beats?.[0][index] ?? {};
        const declared = [PANELS.states, PANELS.sequence, EXECUTOR].filter((selector) => selectors(words, false).includes(selector));
        const panel = declared.length > 0 || await page.locator(".node-table").count() === 0 ? declared : [PANELS.log];
        const checkBeats = async (passage) => {
          for (const beat of passage) {
            const inView = [...controls, ".beats .says", ...panel, ...(beat.is_decision ? [".callout"] : []), ...("offset" in beat ? [".framed"] : [])];
            for (const viewport of currentFirst(page, [PHONE, LAPTOP])) await check(page, `${label} beat ${beat.position}`, viewport, inView);
            await page.keyboard.press("PageDown");
          }
        };
        await checkBeats(opening.slice(0, -1));
        for (const viewport of currentFirst(page, [LAPTOP, TABLET, PHONE])) {
          await check(page, label, viewport, [...controls, ...(asks ? [".question h1"] : []), ...(asks?.choices ? [".choices button"] : []), ...selectors(words, false)]);
        }
        for (const hint of isChallenge ? [1, 2] : []) {
          // A real click would first scroll to the button, which would count as moving the nodes.
          await page.locator(".lesson .do button").first().dispatchEvent("click");
          for (const viewport of currentFirst(page, [LAPTOP, PHONE])) await check(page, `${label} hint ${hint}`, viewport, [...controls, ".premise", ".question h1"]);
        }
        if (asks) {
          // The first press plays towards the answer, and the second skips to it.
          for (let presses = 0; presses < 2 && (presses === 0 || await page.locator(".forward.primary, .lesson .primary").count() === 0); presses += 1) {
            await page.keyboard.press("PageDown");
            await pass(page, 320);
          }
          await checkBeats(answer);
          for (const viewport of currentFirst(page, [PHONE, TABLET, LAPTOP])) await check(page, `${label} answer`, viewport, [...controls, ...selectors(words, true)]);
        }
        if (why) {
          await page.keyboard.press("PageDown");
          await until(page, "the follow-up question", async () => await page.locator(".choices.long").count() > 0);
          for (const viewport of currentFirst(page, [LAPTOP, PHONE])) await check(page, `${label} why`, viewport, [...controls, ".choices.long button", ...selectors(words, true)]);
          const lengths = why.wrong.map((text) => text.length);
          await page.locator(".choices button").nth(lengths.indexOf(Math.max(...lengths))).click();
          for (const viewport of currentFirst(page, [PHONE, LAPTOP])) await check(page, `${label} why answer`, viewport, [...controls, ".mistake"]);
        }
        if (exercise) {
          // An exercise has a cluster of its own.
          await page.keyboard.press("PageDown");
          for (const viewport of currentFirst(page, [LAPTOP, PHONE])) faults.push(...await inspect(page, `${label} exercise`, viewport, { inView: [...controls, ".question h1"] }));
        }
        await page.close();
      }
      assertLayout(`${name} ${lang}`, faults);
    });
  }

  const SCREENS = {
    page: ["", 12, [LAPTOP, PHONE, { width: 1920, height: 1080 }, TABLET, { width: 375, height: 548 }, { width: 320, height: 568 }, { width: 683, height: 325 }]],
    embed: ["&embed", 12, [{ width: 640, height: 400 }]],
    presentation: ["&projector", 16, [{ width: 1024, height: 768 }]],
  };
  for (const [link, fragment] of Object.entries(LINKS)) {
    for (const view of ["simple", "protocol"]) {
      for (const [screen, [query, minSize, viewports]] of Object.entries(SCREENS)) {
        const label = `${link} ${view} ${screen} ${lang}`;
        if (!isSampled(label, 10)) continue;
        test(`a hard case fits: ${label}`, async (t) => {
          const page = await visit(t, `?lang=${lang}&view=${view}${query}${fragment}`, { viewport: viewports[0] });
          const faults = [];
          for (const viewport of viewports) {
            faults.push(...await inspect(page, label, viewport, { minSize, inView: [".transport > button", ".node .body", ".narration .headline"] }));
          }
          assertLayout(label, faults);
        });
      }
    }
  }
}

for (const lang of ["en", "zh"]) {
  for (const [query, minSize, viewport] of [["", 12, LAPTOP], ["", 12, PHONE], ["&projector", 16, { width: 1280, height: 720 }]]) {
    test(`a callout at any node is whole, has one size, and covers no node, arrow or label: ${viewport.width} ${lang}`, async (t) => {
      const [page, faults] = [await visit(t, `?lang=${lang}${query}`, { viewport, reducedMotion: "reduce" }), []];
      const sizes = new Set();
      for (const replicas of [3, 5, 9]) {
        for (let voter = 1; voter <= replicas; voter += 1) {
          // The response to the opposite node crosses the free middle of the ring.
          const candidate = (voter - 1 + Math.floor(replicas / 2)) % replicas + 1;
          const starts = Array.from({ length: replicas }, (_, index) => ({ epoch: 1, log: [[1, index + 1 === voter ? 2 : 1]] }));
          await ask(page, { scenario: scenario({ replicas, starts }) });
          await forceTimeout(page, candidate);
          await page.locator(".message[role=button]").nth(voter - (voter > candidate ? 2 : 1)).dispatchEvent("click");
          await inspector(page).locator(".primary").click();
          await page.keyboard.press("Escape");
          assert.match(await page.locator(".quotation").textContent(), new RegExp(`^\\D+${voter}\\D+${candidate}`));
          const options = { minSize, inView: [".callout", ".message.answer .trail", ".tally"] };
          faults.push(...await inspect(page, `callout ${voter} of ${replicas} ${lang}`, viewport, options));
          sizes.add(await page.locator(".callout.block, .callout text").first().evaluate((text) => parseFloat(getComputedStyle(text).fontSize).toFixed(0)));
        }
      }
      assert.deepEqual(faults, []);
      assert.equal(sizes.size, 1, [...sizes].join());
    });
  }
}

const DEVICES = {
  laptop: ["", 12, LAPTOP],
  projector: ["?projector", 16, { width: 1280, height: 720 }],
  phone: ["", 12, { width: 390, height: 664 }],
};

for (const [device, [query, minSize, viewport]] of Object.entries(DEVICES)) {
  for (const replicas of [3, 5, 9]) {
    test(`a contested election, a write and a partition are clean in both protocols: ${replicas} nodes, ${device}`, async (t) => {
      const [page, faults, places] = [await visit(t, query, { viewport, reducedMotion: "reduce" }), [], new Set()];
      const checkSteps = async (phase, count) => {
        for (let step = 0; step < count; step += 1) {
          await pass(page, 140);
          const found = await findFaults(page, { minSize, inView: [".node .body"] });
          found.push(...await findCrossedWords(page));
          faults.push(...found.map((fault) => `${phase} ${step}: ${fault}`));
          places.add(JSON.stringify(await page.evaluate(nodePlaces)));
          await page.keyboard.press("ArrowRight");
        }
      };
      for (const protocol of ["classic", "kraft"]) {
        await ask(page, { scenario: scenario({ replicas, protocol: { [protocol]: {} } }) });
        for (const id of [1, 3]) await forceTimeout(page, id);
        await checkSteps(`${protocol} election`, 12);
        const leader = await elect(page);
        await page.locator("[data-action=write]").click();
        await checkSteps(`${protocol} write`, 8);
        await act(page, leader, /^Isolate/);
        await checkSteps(`${protocol} partition`, 10);
      }
      assert.deepEqual(faults, []);
      assert.equal(places.size, 1, [...places].join("\n"));
    });
  }
}

test("the check finds words under an arrow and outside the picture", async (t) => {
  const page = await visit(t, "", { viewport: LAPTOP, reducedMotion: "reduce" });
  await forceTimeout(page, 1);
  assert.deepEqual(await findCrossedWords(page), []);
  await page.evaluate(() => {
    const { x, y } = document.querySelector(".message .trail").getPointAtLength(10);
    document.querySelector(".vote").setAttribute("transform", `translate(${x} ${y + 7})`);
    document.querySelector(".mark-key").setAttribute("transform", "translate(0 30)");
  });
  assert.deepEqual(await findCrossedWords(page), ["under 1→2: 1", "outside: asks for a vote"]);
});

test("with forced colours, every label and mark differs from its background", async (t) => {
  for (const colorScheme of ["light", "dark"]) {
    const page = await visit(t, "", { viewport: LAPTOP, reducedMotion: "reduce", forcedColors: "active", colorScheme });
    for (const id of [2, 4]) await forceTimeout(page, id);
    const seen = new Set();
    for (let step = 0; step < 24; step += 1) {
      await ask(page, "step");
      await finishAnimations(page);
      const signs = await page.locator(".stage :is(text, .mark path, .vote path)").evaluateAll((all) => all.map((sign) => {
        const shape = (sign.closest(".callout") ?? sign.parentElement).querySelector(":scope > :is(rect, .body, circle:not(.target))");
        const background = shape ? getComputedStyle(shape).fill : getComputedStyle(document.body).backgroundColor;
        const colour = getComputedStyle(sign)[sign.matches("text") ? "fill" : "stroke"];
        const [one, other] = [colour, background].map((rgb) => Number(rgb.match(/\d+/g)[1]));
        return { name: sign.closest("g[class]").getAttribute("class"), contrast: Math.abs(one - other) };
      }));
      assert.deepEqual(signs.filter(({ contrast }) => contrast < 200), []);
      for (const { name } of signs) seen.add(name);
    }
    assert.deepEqual(["term-tag", "mark asks", "mark yes", "mark no", "vote rejected"].filter((name) => !seen.has(name)), []);
  }
});

/** The distance between the outermost nodes, and their radius. */
async function ringSize(page) {
  const places = Object.values(await page.evaluate(nodePlaces)).map((place) => place.split(" ").map(Number));
  const [xs, [[, , radius]]] = [places.map(([x]) => x), places];
  return { width: Math.max(...xs) - Math.min(...xs) + 2 * radius, radius };
}

test("the ring and the table keep their sizes as the logs grow, and presentation mode makes the ring no smaller", async (t) => {
  for (const viewport of [LAPTOP, { width: 1280, height: 720 }, { width: 1920, height: 1080 }, PHONE]) {
    const widths = [];
    for (const query of viewport === PHONE ? [""] : ["", "?projector"]) {
      const page = await visit(t, query, { viewport, reducedMotion: "reduce" });
      await pass(page, 300);
      const [empty, before] = [await ringSize(page), await page.locator(".dock").boundingBox()];
      await elect(page);
      await ask(page, { apply: { append: { replica: Number(await page.locator(".node.leader").getAttribute("data-node")), key: 0, value: "7", count: 9 } } });
      await pass(page, 300);
      const [full, after] = [await ringSize(page), await page.locator(".dock").boundingBox()];
      assert.ok(Math.abs(full.width - empty.width) <= 1 && full.radius === empty.radius, `${viewport.width}${query}: ${empty.width}, then ${full.width}`);
      assert.ok(before.width === after.width, `${viewport.width}${query}: ${before.width}, then ${after.width}`);
      widths.push(full.width);
      await page.close();
    }
    assert.ok(widths.at(-1) >= widths[0], `${viewport.width}: ${widths}`);
  }
});

test("Events shows six rows on a laptop, also with nine nodes and with History open", async (t) => {
  const page = await visit(t, "?view=protocol", { viewport: LAPTOP });
  const wholeRows = () => page.locator(".event-list li").evaluateAll((rows) => rows.filter((row) => {
    const [box, list] = [row, row.closest(".scrolls")].map((element) => element.getBoundingClientRect());
    return box.top >= list.top - 1 && box.bottom <= list.bottom + 1;
  }).length);
  for (const replicas of [5, 9]) {
    await ask(page, { scenario: scenario({ replicas }) });
    for (const id of [1, 3]) await forceTimeout(page, id);
    for (let event = 0; event < 6; event += 1) await ask(page, "step");
    for (const history of ["closed", "open"]) {
      assert.ok(await wholeRows() >= 6, `${await wholeRows()} rows with ${replicas} nodes and History ${history}`);
      await button(page, "History").click();
    }
  }
});

/** Selects a message if one is in flight, or else a node. */
async function openInspector(page) {
  const message = page.locator(".message[role=button]");
  await (await message.count() > 0 ? message : page.locator(".node")).first().dispatchEvent("click");
}

const INSPECTOR = [".inspector h2", ".inspector .actions > :first-child", ".node .body"];

for (const [link, lang] of [["election", "en"], ["repair", "zh"], ["kraft", "en"]]) {
  test(`an open inspector is whole, and covers and moves no node: ${link} ${lang}`, async (t) => {
    const page = await visit(t, `?lang=${lang}${LINKS[link]}`, { viewport: LAPTOP });
    for (const viewport of [LAPTOP, PHONE]) {
      await inspect(page, `${link} closed`, viewport, { inView: [] });
      const places = await page.evaluate(nodePlaces);
      await openInspector(page);
      assert.deepEqual(await inspect(page, `${link} inspector`, viewport, { inView: INSPECTOR }), []);
      assert.deepEqual(await page.evaluate(nodePlaces), places);
      const [card, stage] = [await inspector(page).boundingBox(), await page.locator(".page > .stage").boundingBox()];
      assert.ok(card.x + card.width <= stage.x || card.y >= stage.y + stage.height);
      await page.keyboard.press("Escape");
    }
  });
}

for (const name of ["figure-7", "figure-8"]) {
  test(`a presentation shows the ring and all logs at every step, also beside the inspector: ${name}`, async (t) => {
    const [fragment, faults] = [await figure(t, name, "en"), []];
    for (const index of references[name].keys()) {
      const page = await visit(t, `?projector&step=${index + 1}${fragment}`);
      for (const inView of [[".node .body", ".lesson .do > *, .playback > .button"], INSPECTOR]) {
        if (inView === INSPECTOR) await openInspector(page);
        for (const viewport of [{ width: 1920, height: 1080 }, { width: 1280, height: 720 }]) {
          const label = `${name} ${index + 1} presentation${inView === INSPECTOR ? " inspector" : ""}`;
          faults.push(...await inspect(page, label, viewport, { minSize: 16, inView: [...inView, PANELS.log] }));
          if (await page.locator(".node-table:has(.conflicting) .position button").count() > 0) faults.push(`${label}: diverging logs are folded`);
        }
      }
      await page.close();
    }
    assert.deepEqual(faults, []);
  });
}

test("the protocol view never cuts its narration during an election, also at 200 % zoom", async (t) => {
  for (const viewport of [LAPTOP, { width: 683, height: 325 }, PHONE]) {
    const page = await visit(t, "?view=protocol", { viewport, reducedMotion: "reduce" });
    for (const id of [1, 2]) await forceTimeout(page, id);
    for (let event = 2; event < 22; event += 1) {
      const faults = await findFaults(page, { minSize: 12, inView: [".narration > :is(.headline, .says)"] });
      assert.deepEqual(faults.filter((it) => it.includes(".narration")), [], `event ${event} at ${viewport.width}`);
      await page.keyboard.press("ArrowRight");
    }
    await page.close();
  }
});

test("the check finds small, cut, overlapping and missing text", async (t) => {
  const page = await visit(t, "", { viewport: LAPTOP });
  await page.evaluate(() => {
    const [one, other, third] = document.querySelectorAll(".node");
    other.setAttribute("transform", one.getAttribute("transform"));
    third.setAttribute("transform", "translate(-400 100)");
    document.querySelector(".says").style.fontSize = "11px";
  });
  const faults = await findFaults(page, { minSize: 12, inView: [".tally"] });
  assert.deepEqual([...new Set(faults.map((fault) => fault.split(":")[0]))].sort(), ["absent", "cut", "overlap", "small"]);
});

test("the check judges fading text by how it ends", async (t) => {
  const page = await visit(t, "", { viewport: LAPTOP });
  await page.evaluate(() => {
    const timing = { delay: 60_000, duration: 100, fill: "both" };
    document.querySelector(".headline").animate({ opacity: [0, 1] }, timing);
    document.querySelector(".says").animate({ opacity: [1, 0] }, timing);
  });
  assert.deepEqual(await findFaults(page, { minSize: 12, inView: [".headline", ".says"] }), ["absent: .says"]);
});

test("the check finds a crossed node, a low entry, cut narration and a node that moves", async (t) => {
  const page = await visit(t, LINKS.write, { viewport: LAPTOP });
  const [options, places] = [{ entryHeights: ENTRY_HEIGHTS }, await page.evaluate(nodePlaces)];
  assert.deepEqual(await findStageFaults(page, options), []);
  await page.evaluate(() => {
    const [one, other, third] = document.querySelectorAll(".node");
    const [a, b] = [one, third].map((node) => node.transform.baseVal.consolidate().matrix);
    other.setAttribute("transform", `translate(${(a.e + b.e) / 2} ${(a.f + b.f) / 2})`);
    document.querySelector(".slot > .entry").style.height = "39px";
    document.querySelector(".narration .headline").style.paddingBottom = "800px";
  });
  const faults = await findStageFaults(page, options);
  assert.deepEqual([...new Set(faults.map((fault) => fault.split(":")[0]))].sort(), ["crossed", "low", "narration"]);
  assert.notDeepEqual(await page.evaluate(nodePlaces), places);
});

test("seven next events fit on a laptop, and no control moves from the start to the first write", async (t) => {
  const page = await visit(t, "?view=protocol", { viewport: LAPTOP });
  const places = () => page.locator(".panel, .panel-tabs, .tab-panel .buttons, .transport > button:not(.clock)").evaluateAll((all) => all.map((it) => JSON.stringify(it.getBoundingClientRect())));
  const atStart = await places();
  for (const id of [1, 3]) await forceTimeout(page, id);
  assert.deepEqual(await findFaults(page, { minSize: 12, inView: [".next-events li:nth-child(7)", ".next-events li:nth-child(-n+7)"] }), []);
  assert.deepEqual(await places(), atStart);
  await deliverAll(page);
  await ask(page, { apply: { append: { replica: Number(await page.locator(".node.leader").getAttribute("data-node")), key: 0, value: "7", count: 1 } } });
  await button(page, "Step").click();
  await page.locator(".node-table [data-term]").first().waitFor();
  assert.deepEqual(await places(), atStart);
});

for (const [replicas, lang] of [[3, "en"], [5, "zh"], [9, "en"]]) {
  test(`a node's tasks, the three modes and the state diagram are whole: ${replicas} nodes, ${lang}`, async (t) => {
    const faults = [];
    for (const [device, [query, minSize, viewport]] of Object.entries(DEVICES)) {
      const page = await visit(t, `?view=protocol&tab=executor&lang=${lang}&${query.slice(1)}`, { viewport, reducedMotion: "reduce" });
      await openScenario(page, { title: "Tasks", protocol: { kraft: {} }, replicas });
      const check = async (name, inView) => {
        faults.push(...(await findFaults(page, { minSize, inView })).map((fault) => `${device}, ${name}: ${fault}`));
      };
      await forceTimeout(page, 1);
      const clockTops = new Set();
      for (let presses = 1; presses <= 6; presses += 1) {
        await page.locator(".run-task").click();
        clockTops.add((await page.locator(".mock-clock").boundingBox()).y);
        await check(`press ${presses}`, [".node .body", ".past-tasks li:last-child", ".mock-clock", ".run-task"]);
      }
      assert.equal(clockTops.size, 1, `${device}: the clock line moved`);
      await page.locator(".run-task + button").click();
      await check("modes", [".task-queue:first-child .mock-clock", ".run-task"]);
      await button(page, /^(Rules|规则)$/).click();
      await button(page, /^(State diagram|状态图)$/).click();
      if (device !== "phone") await page.locator(".maximise").click();
      await check("states", [".state-diagram text"]);
      await page.close();
    }
    assert.deepEqual(faults, []);
  });
}

test("Protocol keeps the changed variables and the commit position in view, and its events in columns", async (t) => {
  for (const [link, key] of [["", "highWatermark"], [LINKS.repair, "commitIndex"]]) {
    const page = await visit(t, `?view=protocol${link}`, { viewport: LAPTOP, reducedMotion: "reduce" });
    if (!link) {
      // The sandbox's KRaft leader starts its log with three wide control records.
      await button(page, "KRaft").click();
      await elect(page);
    }
    let changeCount = 0;
    for (let step = 0; step < 16; step += 1) {
      await ask(page, "step");
      await pass(page, 70);
      const changes = await page.locator(".node-table mark").count() > 0 ? [".node-table mark"] : [];
      changeCount += changes.length;
      assert.deepEqual(await findFaults(page, { minSize: 12, inView: [`[data-variable=${key}]`, ...changes] }), [], `${key}, step ${step}`);
      assert.equal(await page.locator(".next-events .preview").evaluateAll((cells) => new Set(cells.map((cell) => cell.offsetLeft)).size), 1);
    }
    assert.ok(changeCount > 0);
  }
});
