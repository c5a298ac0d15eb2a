// Files in other encodings, and accents that are separate characters.

import { test } from "node:test";
import { menu, until } from "./browser.mjs";
import { dropFile, scenario, setUp } from "./visitor.mjs";

const visit = setUp();

test("a scenario keeps its title in each encoding, and a guess is named", async (t) => {
  const page = await visit(t);
  for (const [title, written, encoding, guess] of [
    ["Übung 1", "U\u0308bung 1", "utf8"],
    ["Übung 2", "Übung 2", "utf16le"],
    ["Größe", "Größe", "latin1", "windows-1252"],
    ["Raft选举", "Raft\xd1\xa1\xbe\xd9", "latin1", "GBK"],
    ["Übung \ufffd", "\xc3\x9cbung \xff", "latin1", "UTF-8"],
  ]) {
    await dropFile(page, new Uint8Array(Buffer.from(JSON.stringify(scenario({ title: written })), encoding)));
    await until(page, title, async () => (await page.title()).includes(title));
    if (guess) await until(page, guess, async () => await page.getByText(`read as ${guess}`).count() > 0);
  }
});

test("a name with a decomposed accent equals its composed form", async (t) => {
  const page = await visit(t);
  await menu(page, "Custom initial state");
  await page.getByLabel("Paste logs").fill("name,term,log\nZoe\u0308,3,1 1 3\nBravo,3,1 1");
  await until(page, "the row", async () => await page.getByLabel("Zoë: log").inputValue() === "1 1 3");
});
