// The package calls whose results are recorded in tests/golden. Add cases under new names; never change an existing one.

import { INCIDENTS, conclusion, sequels } from "./moments.mjs";
import { links, read } from "./recording.mjs";
import { VARIANTS, withExtensions } from "./scenarios.mjs";

export const DOUBLE_VOTE = `{"node":1,"event":"send","message":{"type":"vote_answer","to":2,"term":4,"ok":true}}
{"node":1,"event":"send","message":{"type":"vote_answer","to":3,"term":4,"ok":true}}
{"node":1,"event":"send","message":{"type":"vote_answer"}}
`;

/** Recorded runs with many kinds of commands, messages and reason codes. */
const VARIED = ["every-option-kraft", "every-option-classic", "commands-186", "commands-378", "commands-744", "commands-139", "commands-515", "commands-947",
  "run-1000", "run-1001", "run-1002", "run-1003", "run-1004", "run-1005", "run-1006", "run-1007"];

const append = (replica) => ({ append: { replica, key: 0, value: "7", count: 1 } });

function thrown(call) {
  try {
    call();
    return null;
  } catch ({ name, code, path, message }) {
    return { name, code, path, message };
  }
}

/** Calls every method of a simulation, in order. */
function methods(Simulation, protocol) {
  const run = new Simulation({ format: 1, behaviour: 1, protocol: { [protocol]: {} }, replicas: 3, seed: "1" });
  const replication = protocol === "kraft" ? [1, { fetch: { from: 2, term: 1 } }] : [2, { append: { from: 1, term: 1, prev: 9, prev_term: 1 } }];
  return {
    "ask before the election": run.ask("why_nobody_elected"),
    elect: [typeof run.elect(1), run.position()],
    settle: run.settle(),
    apply: [run.apply(append(1)), run.apply(append(2))],
    ask: [{ why_not_committed: { offset: 1 } }, { why_not_elected: { node: 1 } }].map((question) => run.ask(question)),
    deliverAll: run.deliverAll({ to: 2 }),
    "apply with a client": [run.apply({ add_client: { timeout_ms: 900, backoff_ms: 50, attempts: 4 } }), run.apply({ set_rate: { client: 101, every_us: 700_000 } })],
    run: [{ until: 2_000_000 }, { maxEvents: 3 }, { condition: { next: "commit" } }].map((options) => run.run(options)),
    state: run.state(),
    entries: [run.entries(1), run.entries(2, 2)],
    wouldAnswer: [[2, { vote: { from: 3, term: 1 } }], [2, { vote: { from: 3, term: 5, last_term: 4, last: 9 } }], replication].map((args) => run.wouldAnswer(...args)),
    pending: run.pending(),
    step: [run.step(), run.step(run.pending().at(-1).name), run.position()],
    onlyLinks: [typeof run.onlyLinks([[1, 2], [2, 1]]), run.position()],
    costs: [run.costs(), run.costs(1_000_000)],
    trace: run.trace(1, 6),
    explain: run.explain(1),
    mermaid: run.mermaid(1, 6).split("\n").map((line) => line.replace(/(:| as ).*/, "")),
    needs: run.needs().slice(0, 2),
    scenario: run.scenario(),
    link: run.link("https://example.org/"),
    digest: run.digest(),
    difference: [Simulation.fromLink(run.link()).difference(), new Simulation({ ...run.scenario(), view: { digest: 1 } }).difference()],
    stepBack: [typeof run.stepBack(), run.position()],
    seek: [typeof run.seek(5), run.position(), run.length(), run.now()],
    errors: [() => run.apply({ crash: { replica: 9 } }), () => run.apply({ restart: { replica: 1 } }), () => run.step("x"), () => run.explain(0), () => run.trace(1, 20_000)].map(thrown),
    free: typeof run.free(),
  };
}

/** The first note with each code, and the first message of each kind, in the varied runs. */
function samples(Simulation) {
  const first = {};
  for (const name of VARIED) {
    const run = Simulation.fromLink(links[name]);
    const [{ protocol }, end] = [run.state(), Math.min(Number(run.position()), 600)];
    for (const note of run.trace(1, end).flatMap(({ notes }) => notes)) first[`${protocol} note ${note.code}`] ??= note;
    run.seek(0);
    for (let position = 0; position < end; position += 10) {
      run.run({ maxEvents: 10 });
      const { nodes, messages } = run.state();
      for (const node of nodes) first[`${protocol} node ${node.role}`] ??= node;
      for (const message of messages) first[`${protocol} message ${message.text.replace(/\d+/g, "N")}`] ??= message;
    }
  }
  return first;
}

/** The run that a search finds may change, so only its outcome and the types of its progress are recorded. */
async function searches({ hunt, shrink }) {
  const [condition, types] = [{ leaders: 2 }, {}];
  const progress = (report) => { for (const [key, value] of Object.entries(report)) types[key] = typeof value; };
  const leaders = (run) => run.state().nodes.filter(({ role }) => role === "leader").length;
  const found = await hunt({ protocol: "classic", condition, seed: 1, progress });
  return { hunt: leaders(found), shrink: leaders(await shrink(found, { condition, progress })), progress: types };
}

async function experiments({ experiment }) {
  const settings = [{ nodes: 3, election_timeout_ms: [150, 300], latency_ms: [1, 3] }, { protocol: "kraft" }];
  const report = await experiment({ preset: "leader_crash", trials: 5, seed: 1, settings });
  return { experiment: { results: report.results, lines: report.csv().split("\n"), opened: report.open(0, 1).digest() } };
}

/** Every preset, every field of a setting and every variant, with the link to one trial. */
async function comparisons({ experiment, Simulation }) {
  const both = [{}, { protocol: "kraft" }];
  const designs = {
    ...Object.fromEntries(["cold_start", "steady_writes", "lossy_network"].map((preset) => [preset, { preset, settings: both }])),
    figure_16: { preset: "figure_16" },
    current_moment: { preset: "current_moment", scenario: Simulation.fromLink(links["changed-quorum"]).scenario() },
    "other fields": { settings: [{ nodes: 4, quorum: { election: 3, commit: 2 } }, { loss_percent: 10, pre_vote: true }, { change: "one_vote" }] },
    ...Object.fromEntries(VARIANTS.map((change) => [change, { settings: [{ change, loss_percent: 20 }] }])),
  };
  const all = {};
  for (const [name, design] of Object.entries(designs)) {
    const report = await experiment({ trials: 2, seed: 7, ...design });
    all[`experiment ${name}`] = { report: JSON.parse(JSON.stringify(report)), lines: report.csv().split("\n"), trial: report.open(0, 1).link() };
  }
  return all;
}

/** Two candidates win the same term, because a node votes twice. */
function violatingRun(Simulation) {
  const run = new Simulation({ format: 1, protocol: { classic: { off: ["one_vote"] } }, replicas: 3, seed: "1" });
  for (const node of [1, 2]) run.step(run.pending().find(({ name }) => name.startsWith(`timer ${node} election`)).name);
  run.deliverAll({ to: 3 });
  run.deliverAll({ from: 3 });
  return run;
}

/** Causes, outcomes, histories and sweeps, in the versions that have them. The runs that they find may change. */
async function explanations({ Simulation, experiment, history }) {
  if (!history) return {};
  const withoutRuns = (result) => JSON.parse(JSON.stringify(result, (key, value) => (key === "fragment" ? typeof value : value)));
  const split = violatingRun(Simulation);
  // The choice of the earlier links may change too.
  const causes = ["violation", "leader", "read"].map((topic) => split.causes(topic)).map((it) => it && { ...it, question: typeof it.question, reason: typeof it.reason, links: it.links.slice(-1) });
  split.seek(2);
  const logs = [[[1, 1, 3], [1, 2], [1, 1]], [[2, 1], [], []], [[1, 2], [2, 2], []]];
  const sweep = { field: "node_timeout_ms", node: 1, from: 0, to: 4 };
  const { results: swept, sweep: stretches } = await experiment({ preset: "cold_start", trials: 3, sweep });
  return {
    causes,
    outcomes: withoutRuns(split.outcomes(20)),
    history: logs.map((all) => history(all.map((log) => ({ log })))).map(({ code, reason }) => ({ code, reason })),
    "experiment with a sweep": { first: swept[0], sweep: stretches },
  };
}

/**
 * Slow and faulty disks, a reserve node, and the experiment options of 1.3.
 * @param {typeof import("../../pkg/node.js")} raftwerk
 */
async function extensions({ Simulation, experiment }) {
  const all = {};
  for (const protocol of ["classic", "kraft"]) {
    const run = new Simulation(withExtensions(protocol));
    const notes = Object.fromEntries(run.trace(1, run.position()).flatMap((line) => line.notes).map((note) => [note.code, note]));
    all[`${protocol} with extensions`] = { state: run.state(), pending: run.pending(), scenario: run.scenario(), notes };
  }
  const designs = {
    log_repair: { preset: "log_repair" },
    "with a disk and a timeout": { preset: "cold_start", settings: [{ sync_ms: 20 }, { node_timeout: { node: 2, ms: 5 } }] },
    "that keeps messages and timers": { preset: "current_moment", scenario: withExtensions("classic"), keep_messages: true, keep_timers: true },
  };
  for (const [name, design] of Object.entries(designs)) {
    const report = await experiment({ trials: 2, seed: 7, ...design });
    all[`experiment ${name}`] = { results: report.results, trial: report.open(0, 1).link() };
  }
  return all;
}

/** A failed test in which no node starts an election. */
export const LEADERLESS_LOG = "tests/trace/data/endings/nobody-campaigns.log";

/**
 * The topics, verdicts, reasons for a failed election and log endings of 1.4, and the default topic.
 * @param {typeof import("../../pkg/node.js")} raftwerk
 */
function diagnoses({ Simulation, judgeTrace }) {
  const all = { "judgeTrace without a leader": judgeTrace(read(LEADERLESS_LOG)) };
  for (const [name, [topic, link]] of Object.entries(INCIDENTS)) all[`causes of ${name}`] = conclusion(Simulation.fromLink(link).causes(topic));
  const runs = sequels(Simulation);
  for (const [name, run] of Object.entries(runs)) all[`default topic after ${name}`] = run.causes().about;
  for (const name of ["the leader's crash", "two crashes"]) {
    const list = runs[name].outcomes(20);
    all[`outcomes after ${name}`] = { ...list, outcomes: list.outcomes.map((it) => ({ ...it, fragment: typeof it.fragment })) };
  }
  return all;
}

/** Makes all calls with the given module, and returns the results by name. */
export async function results(raftwerk) {
  const { Simulation, judgeTrace } = raftwerk;
  const all = {
    "default scenario": new Simulation().scenario(),
    violations: violatingRun(Simulation).violations(),
    "judgeTrace with a fault": judgeTrace(DOUBLE_VOTE),
    "judgeTrace with patterns": judgeTrace("S1 leads T2\nS2 leads T2\n", "S{node} leads T{term} => leader"),
    "judgeTrace of etcd": judgeTrace([1, 2, 3].map((node) => read(`tests/trace/data/etcd-text/n${node}.log`)).join("")),
    "judgeTrace of a recording": judgeTrace(read("tests/trace/data/cases/recorded-vote-for-older-log.log")),
    "scenario with quorum sizes": Simulation.fromLink(links["changed-quorum"]).scenario(),
    "scenario with a variant": Simulation.fromLink(links["changed-volatile_vote"]).scenario(),
    errors: [
      ...[{ replicas: 30 }, { nodes: 3 }, { format: 9 }, { names: ["a"] }].map((fields) => () => new Simulation({ format: 1, protocol: { classic: {} }, ...fields })),
      () => Simulation.fromLink("#1.AAEB"), () => Simulation.fromLink("https://example.org/"), () => judgeTrace("nothing"),
    ].map(thrown),
    ...await searches(raftwerk),
    ...await experiments(raftwerk),
    ...await comparisons(raftwerk),
    ...await explanations(raftwerk),
    ...await extensions(raftwerk),
    ...diagnoses(raftwerk),
    ...samples(Simulation),
  };
  for (const protocol of ["classic", "kraft"]) {
    for (const [name, result] of Object.entries(methods(Simulation, protocol))) all[`${protocol} ${name}`] = result;
  }
  return all;
}
