// The scenario files that are recorded in tests/golden, with their links and digests. They omit what they can.

import { read } from "./recording.mjs";

export const VARIANTS = [
  "volatile_term", "volatile_vote", "volatile_log", "persistent_commit", "longest_log_wins", "last_term_only", "strictly_newer_log",
  "reset_on_any_vote_request", "no_reset_on_vote", "reset_on_higher_term", "keep_vote_across_terms", "clear_vote_on_append", "commit_to_log_end",
  "commit_before_check", "commit_if_on_all", "match_from_log_end", "match_can_decrease", "next_index_from_start", "count_stale_votes", "use_stale_responses",
];

const at = (seconds, command) => ({ at_us: String(seconds * 1e6), command });
const CLIENT = [at(1, { add_client: { timeout_ms: 900, backoff_ms: 50, attempts: 4 } }), at(2, { set_rate: { client: 101, every_us: 400_000 } })];
const restart = (seconds, replica, fields) => [at(seconds, { crash: { replica } }), at(seconds + 1, { restart: { replica, ...fields } })];

/** Files for each behaviour that leave out the optional fields of every object. */
function shortFiles() {
  const files = {};
  for (const [protocol, behaviour] of [["classic", 1], ["classic", 3], ["kraft", 1], ["kraft", 2], ["kraft", 4]]) {
    const least = { format: 1, behaviour, protocol: { [protocol]: {} } };
    const view = { position: "600" };
    files[`${protocol}-${behaviour}-least`] = least;
    files[`${protocol}-${behaviour}-wiped`] = { ...least, plans: [...CLIENT, ...restart(4, 1), ...restart(7, 2, { is_wiped: true })], view };
    files[`${protocol}-${behaviour}-empty-objects`] = {
      ...least, protocol: { [protocol]: { rules: {} } }, links: {}, raft_client: {}, replicas: 3, starts: [{}, { epoch: 2 }, { epoch: 1, log: [[1, 2]] }],
      commands: [{ step: "0", at_us: "0", command: { set_link: { conditions: { loss_ppm: 100_000 } } } }], chapters: [{ position: "5", text: "Five" }], view,
    };
  }
  return files;
}

/**
 * A file with slow disks, every disk action and a reserve node.
 * @param {string} protocol
 */
export const withExtensions = (protocol) => ({
  format: 1, behaviour: protocol === "kraft" ? 4 : 3, protocol: { [protocol]: {} }, replicas: 3, reserve_nodes: 1, disk: { sync_us: 10_000 },
  plans: [
    ...CLIENT, at(3, { take_backup: { replica: 2 } }), at(3, { set_durations: { replica: 1, sync_us: 50_000, sync_mode: "background" } }),
    at(4, { stall_disk: { replica: 3, duration_us: 500_000 } }), at(5, { crash: { replica: 2 } }), at(6, { restart_from_backup: { replica: 2 } }),
    at(6, { set_sync_interval: { replica: 3, interval_us: 2_000_000 } }), at(7, { restart: { replica: 4 } }),
    at(8, { crash: { replica: 3 } }), at(9, { restart_truncated: { replica: 3, offset: 1 } }),
  ],
  view: { position: "1000" },
});

/** Files with extensions, and files that name no behaviour and hold no recorded run. */
function otherFiles() {
  const plans = restart(5, 1, { is_wiped: true });
  const upgradable = { format: 1, protocol: { kraft: { voters_from: "upgradable" } }, replicas: 3, seed: "1", plans };
  return {
    "classic-extensions": withExtensions("classic"),
    "kraft-extensions": withExtensions("kraft"),
    "kraft-4-upgradable": { ...upgradable, behaviour: 4, view: { position: "600" } },
    "kraft-unspecified": upgradable,
    "classic-unspecified": { format: 1, protocol: { classic: {} }, plans },
    "classic-unspecified-disabled-rule": { format: 1, protocol: { classic: { off: ["one_vote"] } }, plans },
  };
}

/** Runs that differ between behaviours, as files in which only the digest identifies the behaviour. */
function behaviours(Simulation) {
  const kraft = { ...JSON.parse(read("tests/golden/kraft-1.0-without-behaviour.json")), commands: [], view: { position: "1000" } };
  const files = [{ ...kraft, behaviour: 1 }, { ...kraft, behaviour: 2 }, ...[1, 3].map((behaviour) => shortFiles()[`classic-${behaviour}-wiped`])];
  return files.map(({ behaviour, ...file }) => {
    const { view } = new Simulation({ ...file, behaviour }).scenario();
    return [`${Object.keys(file.protocol)}-${behaviour}-by-digest`, { ...file, view }];
  });
}

/** Restarts and changing partitions on a lossy network. */
function troubled(classic, seed) {
  const partitions = [[3, [[1, 2]]], [7, [[3, 4]]], [11, [[5, 1]]], [15, []]].map(([seconds, groups]) => at(seconds, { partition: { groups } }));
  const plans = [...CLIENT, ...partitions, ...[1, 2, 3, 4, 5].flatMap((replica) => restart(2 + 3 * replica, replica))];
  const links = { loss_ppm: 100_000, duplicate_ppm: 100_000, reorder_ppm: 300_000, latency_min_us: 20_000, latency_max_us: 700_000 };
  return { format: 1, behaviour: 3, protocol: { classic }, seed: String(seed), links, plans: plans.sort((a, b) => a.at_us - b.at_us), view: { position: "1000" } };
}

/** A file whose run differs from that of standard Raft, so that its digest depends on the change. */
function affectedBy(change, Simulation) {
  for (let seed = 1; seed <= 2_000; seed += 1) {
    const [changed, standard] = [change, {}].map((classic) => new Simulation(troubled({ batch: 1, ...classic }, seed)));
    if (changed.digest().state !== standard.digest().state) return troubled({ batch: 1, ...change }, seed);
  }
  throw new Error(`${JSON.stringify(change)} has no effect`);
}

/** Opens all files with the given module. */
export function scenarios({ Simulation }) {
  const changes = [...VARIANTS.map((name) => [name, { variants: [name] }]), ...[[4, 3], [3, 2]].map(([election, commit]) => [`quorum-${election}-${commit}`, { quorum: { election, commit } }])];
  const files = [...Object.entries({ ...shortFiles(), ...otherFiles() }), ...behaviours(Simulation), ...changes.map(([name, change]) => [`changed-${name}`, affectedBy(change, Simulation)])];
  return files.map(([name, file]) => {
    const run = new Simulation(file);
    return { name, file, link: run.link(), digest: run.digest() };
  });
}
