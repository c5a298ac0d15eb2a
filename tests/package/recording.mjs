// The format of recorded results in tests/golden. A recording is JSON with placeholders for values that may change:
// "<string>" and "<number>" match any value of that type, and { "<each>": item } matches any list of such items.

import { readFileSync } from "node:fs";

/** Reads a text file, by its path in the repository. */
export const read = (path) => readFileSync(new URL(`../../${path}`, import.meta.url), "utf8");

export const readRecording = (name) => read(`tests/golden/${name}`).trim().split("\n").map((line) => JSON.parse(line));

/** The fragments of the golden links, by name. Of two links with one name, the older counts. */
export const links = Object.fromEntries(read("tests/golden/links.txt").trim().split("\n").reverse().map((line) => line.split(" ")));

const isObject = (value) => typeof value === "object" && value !== null;
const mapValues = (object, change) => Object.fromEntries(Object.entries(object).map(([key, value]) => [key, change(value, key)]));
const scalar = (value) => (typeof value === "bigint" ? `${value}n` : value);

/** The fields that hold sentences; see "Stable keys and values" in docs/reference/api.md. */
const PROSE = new Set([
  "act", "advice", "cause_text", "evidence_text", "handler", "message", "notes", "notice", "reference", "rule",
  "standing_text", "text", "why", "without",
]);

/** Whether an object is a message, a client request or a log entry, whose `text` is stable. */
const hasStableText = (object) => "fields" in object || "offset" in object;

/** Replaces the sentences in a result with placeholders. */
export function withoutProse(value, isProse = false) {
  if (Array.isArray(value)) return value.map((item) => withoutProse(item, isProse));
  if (!isObject(value)) return isProse && typeof value === "string" ? "<string>" : scalar(value);
  return mapValues(value, (item, key) => {
    if (key === "args" || key === "fields") return item;
    if (key === "values" && "handler" in value) return item.map((compared) => mapValues(compared, () => "<string>"));
    return withoutProse(item, PROSE.has(key) && !hasStableText(value));
  });
}

/** Replaces all strings, numbers and list lengths in a result with placeholders. */
export function typesOnly(value) {
  if (Array.isArray(value)) return { "<each>": typesOnly(value[0]) };
  if (isObject(value)) return mapValues(value, typesOnly);
  return ["string", "number"].includes(typeof value) ? `<${typeof value}>` : value;
}

/** Lists where a result differs from its recording. Added fields are not differences. */
export function differences(recorded, actual, path = "") {
  if (recorded?.["<each>"] && Array.isArray(actual)) {
    return actual.flatMap((item) => differences(recorded["<each>"], item, path));
  }
  const length = (value) => Array.isArray(value) && value.length;
  if (isObject(recorded) && isObject(actual) && length(recorded) === length(actual)) {
    return Object.keys(recorded).flatMap((key) => differences(recorded[key], actual[key], `${path}.${key}`));
  }
  if (recorded === scalar(actual) || recorded === `<${typeof actual}>`) return [];
  return [`${path} was ${JSON.stringify(recorded)}, is ${JSON.stringify(withoutProse(actual))}`];
}
