// The documentation in the npm package.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { posix } from "node:path";
import { test } from "node:test";
import { execute } from "../e2e/programs.mjs";

const pkg = new URL("../../pkg/", import.meta.url);
const prose = (name) => readFileSync(new URL(name, pkg), "utf8").replace(/^```[^]*?^```/gm, "");
const anchors = (name) => prose(name).match(/(?<=^#+ ).+/gm).map((heading) => heading.toLowerCase().replaceAll(" ", "-").replace(/[^\p{L}\p{N}_-]/gu, ""));

test("no link or anchor is dead in the files that npm packs", () => {
  const files = JSON.parse(execute("npm", ["pack", "--dry-run", "--json"], { cwd: pkg }))[0].files.map(({ path }) => path);
  const links = files.filter((name) => name.endsWith(".md")).flatMap((from) =>
    [...prose(from).replace(/`[^`]*`/g, "").matchAll(/\]\((?!\w+:)([^)#]*)#?([^)]*)\)/g)].map(([, path, anchor]) => ({ from, to: path ? posix.join(from, "..", path) : from, anchor })));
  assert.ok(links.length > 100);
  assert.deepEqual(links.filter(({ to, anchor }) => !files.includes(to) || anchor && !anchors(to).includes(anchor)), []);
});
