/** A non-negative integer below 2^64, as a decimal string, because a JavaScript number would round it. */
export type Big = string;

/** A non-negative integer below 2^64: a bigint, a number below 2^53, or a decimal string. */
export type Whole = bigint | number | string;

/** The error that the package throws. */
export interface RaftwerkError extends Error {
  name: "RaftwerkError";
  /** The category of the error. */
  code: "shape" | "range" | "too_much" | "no_such" | "contradiction" | "version" | "cannot_be_done" | "damaged" | "empty";
  /** The path of the invalid field; may be empty. */
  path: string;
}

/** What `causes` should explain, such as `leader` for the last election. */
export type Topic = "violation" | "stall" | "loss" | "read" | "commit" | "step_down" | "leader" | "event" | "uncommitted" | "election" | "defeat";

/** One event or circumstance in a chain of causes. */
export interface CauseLink {
  /** The position after the event. */
  step: string;
  node: number | null;
  code: string;
  args: Record<string, unknown>;
  text: string;
  /** What happens in a replay without the causes, or how the standard rules would have handled this event. */
  remark: string | null;
  /** Whether this is one of the causes in `blame`, or a protocol setting that is at fault. */
  is_cause: boolean;
  /** In a run with changed rules, marks the first event that the standard rules would handle differently. */
  is_deviation: boolean;
  messages: { from: number; to: number; number: number; sent: string; delivered: string }[];
}

/** The faults, requests or settings that were responsible for an effect, found by replaying the run without them. */
export interface Blame {
  code: "each_needed" | "each_sufficient" | "some_sufficient" | "together" | "sufficient";
  /** A cause's `steps` are the positions after its actions, or "0" for a setting with which the run began. */
  causes: { code: string; steps: string[]; text: string }[];
  /**
   * How many of the causes are enough to produce the effect without any other fault. `null` if `code` is `each_needed`
   * or `together`.
   */
  sufficient: number | null;
  effect: { code: string; args: Record<string, unknown> };
  /** The position at which the replays branch off the run. */
  start: string;
  /** The virtual time at which the replays end, in microseconds. */
  end_us: string;
  /**
   * Link fragments that open the replays in `Simulation.fromLink`. For `each_needed`, each replay omits one cause. For
   * `sufficient`, there are none. Otherwise, a single replay omits all the causes.
   */
  replays: string[];
}

/** The chain of events that explains a topic. */
export interface Causes {
  about: Topic;
  /** All topics that apply to the current state, the most important first. */
  topics: Topic[];
  question: string;
  /** The events of the chain, in order. */
  links: CauseLink[];
  blame: Blame | null;
  /** Whether the search for causes gave up, because the run has too many events or faults. */
  has_untested_faults: boolean;
  /** The protocol rule behind the chain, or what is wrong with a changed rule. */
  reason: string | null;
}

/** The ways in which the current or next election can end. */
export interface Outcomes {
  /** The term of the election in progress; `null` if none has begun. */
  term: number | null;
  /** The possible outcomes. */
  outcomes: {
    code: "wins" | "split_vote" | "no_winner";
    node: number | null;
    /** Voters that can elect the winner, or the candidates of a split vote. */
    nodes: number[];
    /** Why nobody wins, if `code` is `no_winner`. That outcome is listed once for each reason. */
    reason: "unreachable" | "log_rejected" | "leader_active" | "votes_missing" | null;
    text: string;
    /** The number of random continuations that ended this way. These counts and `no_election` add up to `runs`. */
    count: number;
    /** If this outcome has no winner, the nodes that were elected afterwards, the most frequent first. */
    next_leaders: { node: number; count: number }[];
    /** A link fragment that opens a run with this outcome in `Simulation.fromLink`. */
    fragment: string | null;
  }[];
  /** The nodes for which no way to win this election was found, each with the reason. */
  excluded: { node: number; code: string; args: Record<string, unknown>; text: string; count: number }[];
  /** Whether the list of outcomes is known to be complete. */
  is_exhaustive: boolean;
  /** The number of random continuations of the run. */
  runs: number;
  /** The number of continuations in which no election began. */
  no_election: number;
}

/** The state that a node must reach in `history`. A field that you omit may have any value. */
export interface NodeState {
  /** The term of each entry, such as `[1, 1, 3]`. */
  log: number[];
  term?: number;
  /** The node that it voted for in its current term, or 0 if it has not voted. */
  vote?: number;
  /** Its commit index. */
  commit?: number;
  role?: "follower" | "candidate" | "leader" | "crashed";
}

/** The result of searching for a Raft run that produces the given state. */
export interface History {
  code: "found" | "unreachable" | "not_found" | "unsupported" | "invalid";
  text: string;
  /** What is wrong with the state, if `code` is `unreachable` or `invalid`. */
  reason: { code: string; node: number | null } | null;
  /** What happens in each term of the run that was found. */
  terms: { step: string; term: number; leader: number | null; voters: number[]; appended: number; receivers: number[]; text: string }[];
  /** A link fragment that opens the run at its end in `Simulation.fromLink`; `null` if no run was found. */
  fragment: string | null;
}
