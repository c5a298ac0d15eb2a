// Files in other encodings, and accents that are separate characters.

import assert from "node:assert/strict";
import { test } from "node:test";
import { menu, until } from "./browser.mjs";
import { dropFile, scenario, setUp } from "./visitor.mjs";

const visit = setUp();

/** @param {string} title */
const titled = (title) => JSON.stringify(scenario({ title }));

test("a scenario keeps its title in UTF-8, and in UTF-16 with a byte order mark", async (t) => {
  const page = await visit(t);
  for (const [title, bytes] of [
    ["Übung 1", Buffer.from(titled("U\u0308bung 1"))],
    ["Übung 2", Buffer.from(`\ufeff${titled("Übung 2")}`, "utf16le")],
    ["选举 3", Buffer.from(`\ufeff${titled("选举 3")}`, "utf16le").swap16()],
    ["Übung \ufffd", Buffer.from(titled("Übung \ufffd"))],
  ]) {
    await dropFile(page, new Uint8Array(bytes));
    await until(page, title, async () => (await page.title()).includes(title));
  }
});

test("a scenario that is not valid text is refused", async (t) => {
  for (const encoding of ["latin1", "utf16le"]) {
    const page = await visit(t);
    await dropFile(page, new Uint8Array(Buffer.from(titled("ELEIÇÃO"), encoding)));
    await page.getByText("Save it as UTF-8 and open it again").first().waitFor();
    assert.doesNotMatch(await page.title(), /ELEI/);
  }
});

test("a log that is not valid text is read, and its report says so", async (t) => {
  const page = await visit(t);
  await dropFile(page, new Uint8Array(Buffer.from('{"node":"ELEIÇÃO","role":"leader","term":1}', "latin1")));
  await page.getByText("One line has unreadable characters (first: run.json:1)").waitFor();
});

test("a name with a decomposed accent equals its composed form", async (t) => {
  const page = await visit(t);
  await menu(page, "Custom initial state");
  await page.getByLabel("Paste logs").fill("name,term,log\nZoe\u0308,3,1 1 3\nBravo,3,1 1");
  await until(page, "the row", async () => await page.getByLabel("Zoë: log").inputValue() === "1 1 3");
});
