// What a release requires of the lessons, and a contributor need not provide.

import assert from "node:assert/strict";
import { existsSync, readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";

const inRepository = (path) => new URL(`../../${path}`, import.meta.url);
const readJson = (path) => JSON.parse(readFileSync(inRepository(path), "utf8"));
const lessons = readJson("lessons/all.json").filter(({ chapters }) => chapters?.length > 0).map(({ name }) => name);

test("at most 40 lessons are listed, including the story", () => {
  const english = readJson("lessons/en.json");
  const listed = ["invent-raft", ...lessons.filter((name) => !english[name].successor)];
  assert.ok(listed.length <= 40, `${listed.length} lessons are listed; retire one with LessonPlan::replaced_by`);
});

test("every lesson is written in every language", () => {
  const languages = readdirSync(inRepository("locales"));
  const paths = lessons.flatMap((name) => languages.map((code) => `crates/course/src/lessons/${name.replaceAll("-", "_")}/${code}.toml`));
  assert.deepEqual(paths.filter((path) => !existsSync(inRepository(path))), []);
});
