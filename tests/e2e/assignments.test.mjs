// Assignments from the lecturer's form to the table. The correct answers come from the golden file, which native tests check.

import { test } from "node:test";
import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { submit, wrong } from "./answer.mjs";
import { axeViolations } from "./axe.mjs";
import { button, go, hurry, lessonList, open } from "./browser.mjs";
import { gradeClass } from "./grading.mjs";
import { startSite } from "./setup.mjs";

const { server, browser } = await startSite();

const golden = readFileSync(new URL("../golden/assignments.txt", import.meta.url), "utf8").trim().split("\n").slice(1).map((line) => {
  const [code, id, seeds, result] = line.split("\t");
  const answers = result.split("-")[1].split("X")[2].split("B");
  const problems = seeds.split(" ").map((text, index) => {
    const [kind, seed] = text.split(":");
    return { kind, seed, answer: answers[index].split("A").map((field) => [...field].map(Number)) };
  });
  return { code, id, problems, result };
});
const [BOND, ZHANG, MARKUP, FOREIGN] = golden;
const STUDENT = `?assignment=${BOND.code}`;

const start = (query, options) => open(browser, server.address + query, { real: true, ...options });
const sees = (page, text) => page.getByText(text).first().waitFor();
const resultText = (page) => page.getByRole("textbox", { name: "Result text" }).inputValue();

async function enter(page, id) {
  await page.locator("main input").fill(id);
  await page.keyboard.press("Enter");
  await page.locator(".assignment-steps").waitFor();
}

async function rows(page, name) {
  const table = page.getByRole("region", { name });
  await table.waitFor();
  return table.locator("tbody tr").evaluateAll((all) => all.map((row) => [...row.cells].map((cell) => cell.textContent)));
}

async function downloaded(page, name) {
  const [download] = await Promise.all([page.waitForEvent("download"), button(page, name).click()]);
  return readFileSync(await download.path());
}

async function choose(page, files) {
  const chooser = page.waitForEvent("filechooser");
  // Playwright starts to intercept the dialog asynchronously, and a click could overtake that.
  await button(page, "Choose files").hover();
  await button(page, "Choose files").click();
  await (await chooser).setFiles(Object.entries(files).map(([name, data]) => ({ name, mimeType: "text/plain", buffer: Buffer.from(data) })));
}

test("a lecturer creates an assignment, three students solve it, and the table is right", async () => {
  // The serial number of the golden file.
  const { page, done } = await start("?practice=vote&seed=1", { script: () => { Math.random = () => 0.4829135; } });
  await lessonList(page);
  await page.getByRole("link", { name: /^Create an assignment/ }).click();
  await page.getByLabel("Title").fill("Week 3 & <i>4</i>");
  await page.getByRole("textbox", { name: "Elections" }).fill("43");
  await button(page, "Create link").click();
  await sees(page, "1 to 50 problems in total, but this one has 51");
  await page.getByRole("textbox", { name: "Elections" }).fill("2");
  await button(page, "Create link").click();
  const link = await page.getByRole("textbox", { name: "Link for students" }).inputValue();
  assert.ok(link.endsWith(`&assignment=${BOND.code}`), link);

  const solve = async ({ id, problems }, { count = 10, wrongTerm = -1 } = {}) => {
    const student = await open(browser, link, { real: true, lessons: true });
    await sees(student.page, "Week 3 & <i>4</i>");
    await sees(student.page, "practice, not a secure exam");
    await enter(student.page, id);
    for (const [index, { kind, seed, answer }] of problems.slice(0, count).entries()) {
      if (index === 2) await student.page.reload();
      await sees(student.page, `Problem ${index + 1} of 10`);
      assert.equal(await student.page.locator(".solution, .reason, .deciding, main a").count(), 0);
      assert.ok(!(await student.page.content() + student.page.url()).includes(seed));
      await submit(student.page, kind, index === wrongTerm ? answer.with(1, wrong(answer[1])) : answer);
      await button(student.page, index === 9 ? "Show my result" : "Next problem").click();
    }
    await button(student.page, "Your result").click();
    assert.equal(await student.page.locator("a[href*='lesson=two-leaders']").count(), Number(wrongTerm >= 0));
    const text = await resultText(student.page);
    assert.equal(String(await downloaded(student.page, "Download as a file")).trim(), text);
    await student.done();
    return text;
  };
  const texts = [await solve(BOND), await solve(ZHANG, { wrongTerm: 0 }), await solve(MARKUP, { count: 3 })];
  assert.ok(texts[0].endsWith(BOND.result));

  await page.getByLabel("Paste results").fill(`Dear lecturer,\n> ${texts[0].replace(/.{40}/g, "$&\n> ")}\nRegards`);
  await button(page, "Add results").dblclick();
  await sees(page, "Found 1 result.");
  // A file in UTF-16 and one in UTF-8 have been joined.
  const exported = Buffer.from(`\ufeffName,Text\r\nZhang,"${texts[1]}"\r\n`, "utf16le");
  await choose(page, { "export.csv": Buffer.concat([exported, Buffer.from(texts[2])]) });
  await sees(page, "Found 2 results.");
  const expected = [
    ["007", "10", "10", "2", "2", "2", "2", "2", "", "", "Answers Remove"],
    ["=1+<b>x</b>", "3", "3", "2", "1", "0", "0", "0", "", "Incomplete: 3 of 10 answered.", "Answers Remove"],
    ["张伟", "9", "10", "1", "2", "2", "2", "2", "Higher term", "", "Answers Remove"],
  ];
  assert.deepEqual(await rows(page, "By student"), expected);
  // The students gave 4, 4 and 3 terms.
  assert.deepEqual((await rows(page, "By rule")).filter((row) => row[2] !== "0").map((row) => row.slice(0, 4)), [["Higher term", "10", "1", "1"]]);
  const csv = String(await downloaded(page, "Download CSV: By student")).split("\r\n");
  assert.deepEqual(csv.map((line) => line.split(",")[0]), ['\ufeff"Student id"', '"=""007"""', '"=""=1+<b>x</b>"""', '"=""张伟"""', ""]);
  assert.match(String(await downloaded(page, "CSV with plain ids: By student")), /\r\n"007",10,/);
  await button(page, "Answers").last().click();
  await page.getByText("Problem 1, wrong").click();
  await sees(page, /Your answer: \d/);
  // This student has answered three problems, and only those have a solution.
  await button(page, "Answers").nth(1).click();
  await sees(page, "Problem 4, not answered");
  assert.equal(await page.locator(".assignment-answers > details").count(), 3);

  await lessonList(page);
  await page.getByRole("link", { name: /^Create an assignment/ }).click();
  await page.getByRole("link", { name: "Week 3 & <i>4</i>" }).click();
  assert.deepEqual(await rows(page, "By student"), expected);
  // The next row moves beneath the pointer.
  await button(page.getByRole("region", { name: "By student" }), "Remove").first().dblclick();
  assert.deepEqual(await rows(page, "By student"), expected.slice(1));
  await done();
});

test("a student solves a challenge in a new tab and in the same one, and the lecturer opens the run", async () => {
  const { page, done } = await start("?assignment");
  for (const field of await page.locator("fieldset input").all()) await field.fill("0");
  await page.getByText("Challenges (0)").click();
  await page.getByLabel("Elect a leader that lasts three seconds.").check();
  await button(page, "Create link").click();
  const link = await page.getByRole("textbox", { name: "Link for students" }).inputValue();

  const student = await open(browser, link, { real: true, lessons: true });
  await enter(student.page, "008");
  const tab = await student.context.newPage();
  await tab.goto(await student.page.getByRole("link", { name: "Start the challenge" }).getAttribute("href"));
  await button(tab, "Continue as 008").click();
  await button(tab, "2–4 s").waitFor();
  await tab.reload();
  await tab.getByRole("link", { name: "Back to the assignment" }).waitFor();
  await hurry(tab);
  await button(tab, "2–4 s").click();
  await tab.locator("a.primary", { hasText: "Back to the assignment" }).waitFor();
  await tab.close();
  await button(student.page, "Problem 1, correct").waitFor();
  await button(student.page, "Use another id").click();
  await enter(student.page, "007");
  await sees(student.page, "Problem 1 of 1 · not solved");
  await student.page.getByRole("link", { name: "Start the challenge" }).click();
  await button(student.page, "Hint").click();
  await hurry(student.page);
  await button(student.page, "2–4 s").click();
  await student.page.locator("a.primary", { hasText: "Back to the assignment" }).click();
  await button(student.page, "Show my result").click();
  await sees(student.page, "Answered: 1 of 1. Correct: 1.");
  await page.getByLabel("Paste results").fill(await resultText(student.page));
  await student.done();

  await button(page, "Add results").click();
  assert.deepEqual(await rows(page, "By student"), [["007", "1", "1", "1", "1", "0", "0", "", "", "Answers Remove"]]);
  await button(page, "Answers").click();
  await sees(page, "Hints read: 1. Solutions shown: 0. Failed attempts: 0.");
  await page.getByRole("link", { name: "Elect a leader that lasts three seconds." }).click();
  await page.getByRole("button", { name: /, leader,/ }).first().waitFor();
  await done();
});

test("a second tab shows the first answer, and a second student has their own work", async () => {
  const { page, context, done } = await start(STUDENT);
  const [{ kind, answer }] = BOND.problems;
  await enter(page, "007");
  const other = await context.newPage();
  await other.goto(server.address + STUDENT);
  await enter(other, " ００７");
  await submit(page, kind, answer.with(1, wrong(answer[1])));
  await sees(other, /Your answer: \d/);
  await button(page, "Use another id").click();
  await page.reload();
  await enter(page, "7");
  await button(page, "Problem 1, not answered").waitFor();
  await button(page, "Use another id").click();
  await enter(page, "007");
  await button(page, "Problem 1, wrong").waitFor();
  await sees(page, "Problem 2 of 10");
  await done();
});

test("without storage, a student is warned, is asked before a reload, and can still hand in", async () => {
  const script = () => { Storage.prototype.setItem = () => { throw new DOMException("full", "QuotaExceededError"); }; };
  const { page, done } = await start(STUDENT, { script });
  await enter(page, "007");
  await submit(page, "vote", BOND.problems[0].answer);
  await sees(page, "could not be saved");
  // Playwright dismisses the confirmation.
  await button(page, "Use another id").click();
  for (const move of [() => go(page, "Sandbox"), () => page.goBack()]) {
    await move();
    const asked = page.waitForEvent("dialog").then(async (dialog) => { await dialog.dismiss(); return dialog.type(); });
    await page.evaluate(() => location.reload());
    assert.equal(await asked, "beforeunload");
  }
  await button(page, "Your result").click();
  assert.match(await resultText(page), /1 of 10 answered/);
  await done();
});

test("a dropped folder is read, its faulty results are named, and a removal can be undone", async (t) => {
  const folder = mkdtempSync(join(tmpdir(), "results-"));
  t.after(() => rmSync(folder, { recursive: true }));
  const files = { a: `<p>${BOND.result}</p>`, b: BOND.result, c: ZHANG.result.slice(0, -20), d: FOREIGN.result, e: "Sorry!" };
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(join(folder, name));
    writeFileSync(join(folder, name, "text.html"), text);
  }
  const { page, context, done } = await start(`${STUDENT}&collect`);
  const cdp = await context.newCDPSession(page);
  for (const type of ["dragEnter", "dragOver", "drop"]) {
    await cdp.send("Input.dispatchDragEvent", { type, x: 200, y: 100, data: { items: [], files: [folder], dragOperationsMask: 1 } });
  }
  const notices = async () => (await rows(page, "Results to check")).map(([id, note]) => `${id} ${note.split(/[:.]/)[0]}`);
  const expected = [" No result was found in this file, mail or attachment", "Zoë Weiß Other assignment", "张伟 Damaged", "007 Duplicate"];
  assert.deepEqual(await notices(), expected);
  await button(page, "Remove").nth(1).click();
  assert.deepEqual(await notices(), expected.toSpliced(1, 1));
  await button(page, "Remove all").click();
  await page.keyboard.press("Enter");
  await page.keyboard.press("Enter");
  await page.reload();
  assert.deepEqual(await notices(), expected);
  await page.getByLabel("Paste results").fill("no result");
  await button(page, "Add results").click();
  await sees(page, "A result starts with RWRESULT");
  assert.equal(await page.getByLabel("Paste results").inputValue(), "no result");
  await done();
});

test("the page draws its progress while it grades a class", async () => {
  const { updates } = await gradeClass(browser, server.address, 40);
  assert.ok(updates >= 4, `${updates} updates`);
});

test("a truncated link is explained, and trailing punctuation is ignored", async () => {
  const { page, done } = await start(STUDENT.slice(0, -1));
  await sees(page, "The assignment code is incomplete");
  await page.goto(`${server.address}${STUDENT}).`);
  await sees(page, "Assignment 482913");
  await lessonList(page);
  await page.getByRole("link", { name: /^Create an assignment/ }).click();
  await button(page, "Create link").waitFor();
  await done();
});

const PHONE = { viewport: { width: 320, height: 640 }, isMobile: true, hasTouch: true, colorScheme: "dark" };
for (const [name, lang, options] of [["light desktop", "zh", {}], ["dark phone", "en", PHONE]]) {
  test(`axe finds nothing and nothing overflows: ${name}, ${lang}`, async () => {
    const { page, done } = await start(`?assignment&lang=${lang}`, options);
    const check = async (selector) => {
      await page.locator(selector).first().waitFor();
      assert.deepEqual(await axeViolations(page), [], selector);
      assert.ok(await page.evaluate(() => document.documentElement.scrollWidth) <= page.viewportSize().width, selector);
    };
    await check("fieldset");
    await page.goto(`${server.address}${STUDENT}&lang=${lang}`);
    await page.locator("[type=submit]").click();
    await check("main [role=alert]");
    await enter(page, "W".repeat(64));
    await submit(page, "vote", [[0]]);
    await check(".feedback");
    await page.locator(".assignment-steps button").last().click();
    await check("textarea");
    const text = await page.locator("textarea").inputValue();
    await page.goto(`${server.address}${STUDENT}&collect&lang=${lang}`);
    await page.locator("textarea:not([readonly])").fill(`${text} ${BOND.result} RWCLOSE`);
    await page.locator("button.primary").last().click();
    await check("table");
    await done();
  });
}

test("a title may contain what looks like the start of a link", async () => {
  for (const title of ["Homework #1. Elections", "#1.AAEBAQECyAEBAAEDrAID"]) {
    const { page, done } = await start(`?title=${encodeURIComponent(title)}&assignment=${BOND.code}`);
    await page.getByRole("heading", { name: title }).waitFor();
    await done();
  }
});

test("a complete result can be removed from the table of students", async () => {
  const { page, done } = await start(`${STUDENT}&collect`);
  await choose(page, { "all.txt": `${ZHANG.result}\n${BOND.result}` });
  await button(page.getByRole("row", { name: /^007/ }), "Remove").click();
  assert.deepEqual((await rows(page, "By student")).map(([id]) => id), ["张伟"]);
  assert.equal((await rows(page, "By rule")).find(([rule]) => rule === "Higher term")[1], "4");
  await done();
});

const mail = (type, text) => [
  "From - Mon Jan  5 10:00:00 2026", "From: a@example.org", `Content-Type: ${type}`, "Content-Transfer-Encoding:base64",
  "", btoa(text), "",
].join("\r\n");

test("only mail loads the reader, and an attachment without a result is named", async () => {
  const { page, done } = await start(`${STUDENT}&collect`);
  let workers = 0;
  page.on("worker", () => { workers += 1; });
  await choose(page, { "plain.txt": MARKUP.result });
  await sees(page, "By student (1)");
  await choose(page, { inbox: mail("text/plain", BOND.result) + mail("application/msword; name=a.docx", "PK") });
  await sees(page, "File inbox, line 8 › a@example.org › a.docx");
  assert.equal(workers, 1);
  await page.getByLabel("Paste results").fill(mail("text/html", ZHANG.result));
  await button(page, "Add results").click();
  await sees(page, "By student (3)");
  assert.equal(await page.getByLabel("Paste results").inputValue(), "");
  await done();
});

test("without a network, plain results are graded and each mail is named until Try again reads it", async () => {
  const { page, context } = await open(browser, `${server.address}${STUDENT}&collect`, { real: true });
  await context.route("**/log-worker*", (route) => route.abort(), { times: 1 });
  const files = { "a.eml": mail("text/plain", MARKUP.result), "b.eml": `MIME-Version: 1.0\n\n${ZHANG.result}` };
  await choose(page, { ...files, "c.txt": BOND.result });
  const notices = (await rows(page, "Results to check")).map(([, note, source]) => [note.split(",")[0], source]);
  assert.deepEqual(notices, Object.keys(files).map((name) => ["This mail was not decoded", `File ${name}`]));
  assert.deepEqual((await rows(page, "By student")).map(([id]) => id), ["007", "张伟"]);
  await button(page, "Try again").click();
  await sees(page, "By student (3)");
  assert.equal(await page.getByText("This mail was not decoded").count(), 0);
  await context.close();
});
