// Prints the golden results of a released build; see "Recorded results" in docs/maintaining/stored-data.md. Run it in
// the repository root.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { DOUBLE_VOTE, LEADERLESS_LOG, results } from "./calls.mjs";
import { INCIDENTS } from "./moments.mjs";
import { links, read, typesOnly, withoutProse } from "./recording.mjs";
import { scenarios, withExtensions } from "./scenarios.mjs";

const SCENARIO = '{"format":1,"protocol":{"classic":{}},"replicas":3}';
const TWO_LEADERS = "1.AR2LsQ2AQAwDc7aIqJiAIZgSJKZhB9ahoKMl-StOlmUDLEQYTRk0GYN01VglUVlqWS0Yi_XZjuuc68D37rd_92Cikw";
const PAGE = JSON.parse(read("tests/golden/page-links-1.2.json"));
const LECTURE = JSON.parse(read("tests/golden/visits-1.4.json")).files.lecture.link;

/** @param {import("../../pkg/node.js").Causes} chain */
const verdict = ({ about, blame }) => withoutProse({ about, blame: blame && { ...blame, start: "<string>", end_us: "<string>", replays: blame.replays.map(typesOnly) } });

/** The arguments, the standard input, and the function that removes what may change. */
const COMMANDS = [
  ["run - --events 8", SCENARIO, withoutProse],
  ["run - --until-ms 200", links["least-kraft"], withoutProse],
  ["run -", TWO_LEADERS, withoutProse],
  ["run -", "{}", withoutProse],
  ["link -", SCENARIO, withoutProse],
  ["link - --base-url https://example.org/raft/", SCENARIO, withoutProse],
  ["trace -", DOUBLE_VOTE, withoutProse],
  [`trace ${[1, 2, 3].map((node) => `tests/trace/data/etcd-3.4/n${node}.log`).join(" ")}`, "", withoutProse],
  ["hunt --seconds 0", "", typesOnly],
  ["hunt --off compare_logs --seed 1 --seconds 600", "", typesOnly],
  ["hunt --all --seconds 0", "", withoutProse],
  ["hunt --change volatile_vote --seed 1 --seconds 600", "", typesOnly],
  ["hunt --quorum 2,2 --nodes 4 --seed 1 --seconds 600", "", typesOnly],
  ["trace tests/trace/data/cases/recorded-vote-for-older-log.log", "", withoutProse],
  ["run - --events 8", links["changed-quorum"], withoutProse],
  ...["run", "walkthrough", "table", "experiment"].flatMap((name) => [["link -", PAGE[name], withoutProse], ["run - --events 3", PAGE[name], withoutProse]]),
  ["run - --events 3", read("tests/golden/documents.txt").split("\n")[0], withoutProse],
  ["run -", PAGE.assignment, withoutProse],
  ["experiment -", PAGE.experiment, withoutProse],
  ["experiment - --open 1,3", PAGE.experiment, withoutProse],
  ["experiment --preset figure_16 --trials 3 --seed 7", "", withoutProse],
  ['experiment --preset lossy_network --trials 3 --setting {"change":"commit_if_on_all"} --setting {"quorum":{"election":4,"commit":2}}', "", withoutProse],
  ["why -", TWO_LEADERS, (chain) => ({ ...chain, question: "<string>", reason: "<string>", links: typesOnly(chain.links.map(({ step, code, text }) => ({ step, code, text }))) })],
  ["outcomes - --event 1 --runs 20", SCENARIO, (list) => ({ ...list, outcomes: list.outcomes.map(({ code, node }) => ({ code, node })) })],
  ["history 1 1 1", "", typesOnly],
  ...["classic", "kraft"].flatMap((protocol) => ["link -", "run - --events 3"].map((line) => [line, JSON.stringify(withExtensions(protocol)), withoutProse])),
  ['experiment --preset cold_start --trials 3 --sweep {"field":"nodes","from":3,"to":5}', "", withoutProse],
  ["experiment - --preset current_moment --trials 3 --keep-messages --keep-timers", links["changed-quorum"], withoutProse],
  ...Object.values(INCIDENTS).map(([topic, link]) => [`why - --about ${topic}`, link, verdict]),
  ["outcomes - --runs 20", INCIDENTS["four crashes"][1], (list) => withoutProse({ ...list, outcomes: list.outcomes.map((it) => ({ ...it, fragment: typesOnly(it.fragment) })) })],
  [`trace ${LEADERLESS_LOG}`, "", withoutProse],
  ...["link -", "run - --events 3"].map((line) => [line, LECTURE, withoutProse]),
  ["link -", '{"raftwerk_walkthrough":1,"title":"Logs","steps":[{"lesson":"log-repair","chapters":[2,4]}]}', withoutProse],
  ["recorder cli/recorder", "", withoutProse],
  ["serve --port 0 --no-open", "", typesOnly],
  ["site public", "", typesOnly],
  ["site --single-file raftwerk.html", "", typesOnly],
];

async function recordCommand(program, [line, input, reduce]) {
  const args = [...line.split(" "), "--json"];
  const cwd = args[0] === "site" ? mkdtempSync(join(tmpdir(), "raftwerk-")) : undefined;
  const child = spawn(program, args, { cwd, stdio: ["pipe", "pipe", "ignore"] });
  child.stdin.end(input);
  let text = "";
  child.stdout.setEncoding("utf8").on("data", (chunk) => {
    text += chunk;
    if (args[0] === "serve") child.kill();
  });
  const [status] = await once(child, "close");
  if (cwd) rmSync(cwd, { recursive: true });
  return { args, input, status, output: reduce(JSON.parse(text)) };
}

const [kind, path] = process.argv.slice(2);
if (kind === "package" && path) {
  const all = await results(await import(pathToFileURL(resolve(path, "node.js"))));
  for (const [name, result] of Object.entries(all)) console.log(JSON.stringify([name, withoutProse(result)]));
} else if (kind === "scenarios" && path) {
  for (const line of scenarios(await import(pathToFileURL(resolve(path, "node.js"))))) console.log(JSON.stringify(line));
} else if (kind === "cli" && path) {
  for (const command of COMMANDS) console.log(JSON.stringify(await recordCommand(resolve(path), command)));
} else {
  console.error("usage: node tests/package/record.mjs package DIRECTORY | scenarios DIRECTORY | cli PROGRAM");
  process.exitCode = 2;
}
