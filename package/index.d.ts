import type { Condition, ProtocolName, Scenario, Simulation, Wanted } from "./raftwerk.js";

export { judgeTrace, Simulation } from "./raftwerk.js";
export type * from "./raftwerk.js";

/** How work that takes long can be watched and stopped. */
export interface Work<Progress> {
  /** Ends the work; the promise is rejected with the signal's reason. */
  signal?: AbortSignal;
  /** Is called often, with how far the work is. */
  progress?: (so: Progress) => void;
}

/** Looks for a run that breaks a safety property, or in which a condition holds. Without a signal it may go on for ever. */
export function hunt(options?: Wanted & Work<{ events: bigint; runs: bigint }>): Promise<Simulation>;

/** Makes a run small that shows something at its moment: as few acts, nodes and events as still show it. */
export function shrink(run: Simulation, options?: { condition?: Condition } & Work<{ acts: number }>): Promise<Simulation>;

export type Preset = "cold_start" | "leader_crash" | "steady_writes" | "lossy_network" | "log_repair" | "figure_16" | "current_moment";

/** How one of the compared clusters differs from the scenario. */
export interface Setting {
  protocol?: ProtocolName;
  nodes?: number;
  election_timeout_ms?: [number, number];
  latency_ms?: [number, number];
  loss_percent?: number;
  pre_vote?: boolean;
  /** A rule variant, or a rule to disable. */
  change?: string;
  quorum?: { election: number; commit: number };
}

/** A value is null if it depends on trials that reached the limit. */
export type Distribution = { trials: number } & Record<"mean" | "p50" | "p90" | "p99" | "max", number | null>;

/** A share of the trials, with its 95 % confidence interval. */
export type Share = Record<"count" | "share" | "low" | "high", number>;

export type Measure = "leaderless_ms" | "terms" | "candidates" | "commit_latency_ms" | "messages_per_write";

export interface SettingResult extends Record<Measure, Distribution | null>, Record<"limited" | "violated" | "one_candidate", Share> {
  setting: Setting;
  time_limit_ms: number;
  winners: (Share & { node: number })[];
  published: { statistic: "over" | "median" | "mean" | "worst"; ms: number } | null;
}

export interface ExperimentReport {
  preset: Preset;
  trials: number;
  seed: number;
  events: number;
  results: SettingResult[];
  /** One line per trial. */
  csv(): string;
  /** One trial as a run. Settings and trials count from 0. */
  open(setting: number, trial: number): Simulation;
}

/** Runs a preset over many seeds and compares up to six settings. */
export function experiment(
  options?: { scenario?: Scenario; preset?: Preset; trials?: number; seed?: number; settings?: Setting[] }
    & Work<{ played: number; total: number }>,
): Promise<ExperimentReport>;
