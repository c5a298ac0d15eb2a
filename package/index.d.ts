import type { Condition, ProtocolName, Scenario, Simulation, Wanted } from "./raftwerk.js";

export { history, judgeTrace, Simulation } from "./raftwerk.js";
export type * from "./raftwerk.js";

/** Options for cancelling a long call and for following its progress. */
export interface Work<Progress> {
  /** Cancels the call. Its promise is then rejected with the signal's reason. */
  signal?: AbortSignal;
  /** Called repeatedly with the progress so far. */
  progress?: (so: Progress) => void;
}

/**
 * Searches random runs for one that violates a safety property or, if `condition` is given, for one in which the
 * condition holds. Resolves to a simulation at that moment. A search that finds nothing continues until you abort it
 * through `signal`. `progress` receives the numbers of events and runs tried so far.
 */
export function hunt(options?: Wanted & Work<{ events: bigint; runs: bigint }>): Promise<Simulation>;

/**
 * Shrinks a run to a short example of the same violation, by removing the actions, nodes and time that it does not
 * need. The run must have violated a safety property by its current position. If you give a `condition`, it must hold
 * at that position, and is preserved instead. Resolves to a new simulation, and leaves `run` unchanged. `progress`
 * receives the number of actions left.
 */
export function shrink(run: Simulation, options?: { condition?: Condition } & Work<{ acts: number }>): Promise<Simulation>;

/** The situation that each trial of an experiment simulates. See `docs/methods.md` in this package. */
export type Preset = "cold_start" | "leader_crash" | "steady_writes" | "lossy_network" | "log_repair" | "figure_16" | "current_moment";

/** One of the clusters that an experiment compares, described by how it differs from the scenario. */
export interface Setting {
  protocol?: ProtocolName;
  nodes?: number;
  /** The range of the election timeout, as `[min, max]`. */
  election_timeout_ms?: [number, number];
  /** The range of a message's one-way latency, as `[min, max]`. */
  latency_ms?: [number, number];
  /** The percentage of messages that are lost. */
  loss_percent?: number;
  /** How long a disk sync takes on every node. */
  sync_ms?: number;
  /** Makes one node's election timer expire `ms` milliseconds after the measurement starts. */
  node_timeout?: { node: number; ms: number };
  pre_vote?: boolean;
  /** The name of a rule variant, such as `longest_log_wins`, or of a rule to disable, such as `one_vote`. */
  change?: string;
  /** The number of votes that elect a leader, and the number of copies that commit an entry. */
  quorum?: { election: number; commit: number };
}

/**
 * The distribution of a measure over the trials. A statistic is `null` if it depends on trials that were stopped at the
 * limit on time or events.
 */
export type Distribution = { trials: number } & Record<"mean" | "p50" | "p90" | "p99" | "max", number | null>;

/**
 * The number of trials with some outcome (`count`), their fraction of all trials (`share`), and the bounds of its 95%
 * confidence interval (`low` and `high`).
 */
export type Share = Record<"count" | "share" | "low" | "high", number>;

/** A number that is recorded for each trial. */
export type Measure = "leaderless_ms" | "terms" | "candidates" | "commit_latency_ms" | "messages_per_write";

/**
 * The statistics of one setting. A measure is `null` if the preset does not use it, or if no trial recorded it.
 * `limited` is the share of trials that reached the limit on time or events, and `violated` the share that violated a
 * safety property. `one_candidate` is the share that had only one candidate, and `split_vote` the share that had a
 * split vote.
 */
export interface SettingResult extends Record<Measure, Distribution | null>, Record<"limited" | "violated" | "one_candidate" | "split_vote", Share> {
  setting: Setting;
  /** The virtual time after which an unfinished trial is stopped. */
  time_limit_ms: number;
  /** The share of trials that each node won. */
  winners: (Share & { node: number })[];
  /**
   * For the preset `figure_16`, the time without a leader that the Raft paper reports for this setting; `over` marks a
   * lower bound. `null` if the paper has no comparable figure.
   */
  published: { statistic: "over" | "median" | "mean" | "worst"; ms: number } | null;
}

/** Repeats an experiment that has a single setting, with up to 21 values of `field` between `from` and `to`. */
export interface Sweep {
  field: "node_timeout_ms" | "election_timeout_ms" | "timeout_range_ms" | "latency_ms" | "loss_percent" | "sync_ms" | "nodes";
  /** The node whose timeout is varied, if `field` is `node_timeout_ms`. */
  node?: number;
  from: number;
  to: number;
}

/** The results of an experiment. */
export interface ExperimentReport {
  preset: Preset;
  /** The number of trials per setting. */
  trials: number;
  /** The seed of each setting's first trial. */
  seed: number;
  events: number;
  /** One result for each setting, or for each value of a sweep. */
  results: SettingResult[];
  /**
   * Present if the experiment was a sweep. `values[i]` is the value used for `results[i]`. Each of `stretches` is a
   * range of values at which more than half of the trials end in the same way. Its `ending` is `null` if no ending is
   * that common.
   */
  sweep?: {
    field: Sweep["field"];
    values: number[];
    stretches: { from: number; to: number; ending: { code: "winner" | "split_vote" | "limit"; node?: number } | null }[];
  };
  /** Returns the results as CSV, with one line per trial. */
  csv(): string;
  /** Returns one trial as a simulation. `setting` and `trial` both count from 0. */
  open(setting: number, trial: number): Simulation;
}

/**
 * Simulates one situation (the preset) with many seeds, and compares up to six settings. By default, it uses five Raft
 * nodes with election timeouts of 1 to 2 s, the preset `leader_crash` and 1,000 trials per setting, with seeds from 0.
 * `progress` receives the number of finished trials (`played`) and their `total`.
 *
 * The preset `current_moment` starts each trial from the scenario's current state. It discards the messages in flight
 * unless you pass `keep_messages`. It also draws new election timeouts, but `keep_timers` keeps those that you set or
 * moved with a command such as `set_timeout`.
 */
export function experiment(
  options?: { scenario?: Scenario; preset?: Preset; trials?: number; seed?: number; settings?: Setting[] }
    & { sweep?: Sweep; keep_messages?: boolean; keep_timers?: boolean }
    & Work<{ played: number; total: number }>,
): Promise<ExperimentReport>;
