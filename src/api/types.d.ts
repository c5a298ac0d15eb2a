/** A non-negative integer below 2^64, as a decimal string, because a JavaScript number would round it. */
export type Big = string;

/** A non-negative integer below 2^64: a bigint, a number below 2^53, or a decimal string. */
export type Whole = bigint | number | string;

/** Condition names of the preview release, which `run` still accepts. */
export type PreviewCondition = "two_leaders" | "election" | "role_change" | "commit" | "timer" | "delivery";

/** The error that the package throws. */
export interface RaftwerkError extends Error {
  name: "RaftwerkError";
  /** The category of the error. */
  code: "shape" | "range" | "too_much" | "no_such" | "contradiction" | "version" | "cannot_be_done" | "damaged" | "empty";
  /** The path of the invalid field; may be empty. */
  path: string;
}

export type Topic = "violation" | "stall" | "loss" | "read" | "commit" | "step_down" | "leader" | "event" | "uncommitted" | "election" | "defeat";

export interface CauseLink {
  /** The position after the event. */
  step: string;
  node: number | null;
  code: string;
  args: Record<string, unknown>;
  text: string;
  /** The result of a replay without the causes, or how the standard rules differ here. */
  remark: string | null;
  is_cause: boolean;
  is_deviation: boolean;
  messages: { from: number; to: number; number: number; sent: string; delivered: string }[];
}

export interface Blame {
  code: "each_needed" | "each_sufficient" | "some_sufficient" | "together" | "sufficient";
  /** `steps` are the positions after a cause's actions, or "0" for an initial setting. */
  causes: { code: string; steps: string[]; text: string }[];
  /** Any subset of the causes of this size produces the effect without another fault. */
  sufficient: number | null;
  effect: { code: string; args: Record<string, unknown> };
  /** The position at which the replays leave the run, and the time at which they end. */
  start: string;
  end_us: string;
  /** The fragments of the runs without each cause for `each_needed`, none for `sufficient`, and else one without all. */
  replays: string[];
}

export interface Causes {
  about: Topic;
  /** All topics of the current state, the most important first. */
  topics: Topic[];
  question: string;
  links: CauseLink[];
  blame: Blame | null;
  has_untested_faults: boolean;
  reason: string | null;
}

export interface Outcomes {
  /** The term of the election in progress. */
  term: number | null;
  /** `nodes` are voters that can elect the winner, or the candidates of a split vote. `fragment` plays the outcome. */
  outcomes: {
    code: "wins" | "split_vote" | "no_winner";
    node: number | null;
    nodes: number[];
    /** Set for `no_winner`, which is listed once for each reason. */
    reason: "unreachable" | "log_rejected" | "leader_active" | "votes_missing" | null;
    text: string;
    /** These counts and `no_election` add up to `runs`. */
    count: number;
    /** Without a winner: the nodes that were elected next, the most frequent first. */
    next_leaders: { node: number; count: number }[];
    fragment: string | null;
  }[];
  excluded: { node: number; code: string; args: Record<string, unknown>; text: string; count: number }[];
  is_exhaustive: boolean;
  runs: number;
  no_election: number;
}

/** An omitted value may be anything. A vote of 0 is no vote. */
export interface NodeState {
  log: number[];
  term?: number;
  vote?: number;
  commit?: number;
  role?: "follower" | "candidate" | "leader" | "crashed";
}

export interface History {
  code: "found" | "unreachable" | "not_found" | "unsupported" | "invalid";
  text: string;
  reason: { code: string; node: number | null } | null;
  terms: { step: string; term: number; leader: number | null; voters: number[]; appended: number; receivers: number[]; text: string }[];
  /** The link fragment that opens the run at its end. */
  fragment: string | null;
}
