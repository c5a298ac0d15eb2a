/** A non-negative integer below 2^64, as a decimal string, because a JavaScript number would round it. */
export type Big = string;

/** A non-negative integer below 2^64: a bigint, a number below 2^53, or a decimal string. */
export type Whole = bigint | number | string;

/**
 * The error that the package throws. A call that throws changes nothing. Two mistakes throw a plain JavaScript error
 * instead: using a simulation after `free()`, and passing another type where a string is required.
 */
export interface RaftwerkError extends Error {
  name: "RaftwerkError";
  /**
   * The category of the error:
   *
   * - `shape`: A field is missing, unknown or of the wrong type, or a shared link has content that this version does
   *   not know.
   * - `range`: A number is out of range.
   * - `too_much`: A string, a list or the whole input is too long.
   * - `no_such`: The node, client, event or network link does not exist.
   * - `contradiction`: Two fields contradict each other, or a log mixes the lines of several servers.
   * - `version`: The input has an unknown format version.
   * - `cannot_be_done`: The command cannot be applied in this state.
   * - `damaged`: The shared link is incomplete or damaged.
   * - `empty`: The URL contains no run.
   */
  code: "shape" | "range" | "too_much" | "no_such" | "contradiction" | "version" | "cannot_be_done" | "damaged" | "empty";
  /** The path of the invalid field; may be empty. */
  path: string;
}

/**
 * What `causes` should explain, such as `leader` for the last election. The default is the first topic that applies to
 * the current state, in the following order, which can differ from the page's.
 *
 * Problems come first: a safety `violation`, a `stall` of the cluster, and the `loss` of a write that conflicts with
 * the committed log but is still in a running voter's log.
 *
 * Past events follow, the most recent first: any other `loss`, a `read`, a `commit`, a leader's `step_down`, and the
 * election of a `leader`. After them comes `event`, which explains whatever happened last. If that was a decision on a
 * vote, or if there is no leader, `event` moves ahead of everything that happened earlier.
 *
 * Last come a write that is still `uncommitted`, the `election` in progress, and a candidate's `defeat`.
 */
export type Topic = "violation" | "stall" | "loss" | "read" | "commit" | "step_down" | "leader" | "event" | "uncommitted" | "election" | "defeat";

/** One event or circumstance in a chain of causes. */
export interface CauseLink {
  /** The position after the event. */
  step: string;
  node: number | null;
  /**
   * What happened, usually at `node`:
   *
   * - `requested_pre_votes`, `started_election`: The node asked for pre-votes, or became a candidate.
   * - `voted`: The node granted its vote.
   * - `elected`: The node became the leader.
   * - `defeated`: The node can no longer win its election or pre-vote.
   * - `conceded`: The node gave up an election or a pre-vote that it had lost.
   * - `stepped_down`: A leader learned of a later term and stepped down.
   * - `leaderless`: No running node is a leader or is seeking votes.
   * - `appended`, `sent`, `stored`: A leader created an entry, a leader sent an AppendEntries, or a follower stored an
   *   entry.
   * - `waiting`: The leader cannot commit an entry yet.
   * - `committed`, `learned_commit`: A leader committed an entry, or a follower marked one as committed.
   * - `lost`: The node lost an entry, through truncation, a crash or a disk fault.
   * - `read`: The node answered a read.
   * - `unheard`: Something, such as a crash or a partition, kept a node from hearing from others.
   * - `voters`: The item states which nodes were voters at that point.
   * - `fault`: You injected a fault.
   * - `request`: You asked for a leadership transfer, a resignation or a membership change.
   * - `setting`: The item states a setting with which the run began.
   * - `violated`, `stalled`: A safety property was violated, or the cluster stopped making progress.
   * - `other`: Something else happened, which the item's `text` describes.
   */
  code: string;
  /**
   * The values involved. For a `fault`, `request` or `setting`, `kind` is one of the codes of `Blame.causes`. A setting
   * can also be one of these, which are fixed for the whole run:
   *
   * - `local_reads`, `lease_reads`: Any node answers reads from its own state, or the leader answers them under a
   *   lease.
   * - `idle_interval`: The heartbeat interval or, in KRaft, the time for which a Fetch waits at the leader.
   * - `timeout_range`: The range from which election timeouts are drawn.
   * - `changed_rules`: A rule of the protocol has been changed.
   */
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
  /**
   * A cause's `steps` are the positions after its actions, or "0" for a setting with which the run began. Its `code` is
   * one of these:
   *
   * - `crash`, `shutdown`, `pause`: A node crashed, was shut down gracefully, or was paused.
   * - `partition`, `blocked_links`: The network was partitioned, or individual links were blocked.
   * - `held_message`, `dropped_messages`, `delayed_message`: You held back, dropped or delayed particular messages.
   * - `message_loss`, `latency`: Network links lost messages at random, or were slow.
   * - `clock`: A node's clock ran fast or slow.
   * - `sync_time`, `apply_time`, `snapshot_time`: A node was slow to sync its disk, to apply entries, or to take or
   *   install a snapshot.
   * - `disk_stall`: A node's disk stopped completing writes for a while.
   * - `sync_interval`: A node synced its disk only periodically, and so acknowledged unsynced writes.
   * - `data_loss`: A node restarted with an empty disk, from a backup, or with a truncated log.
   * - `cancelled_task`: You cancelled a task that a node had queued.
   * - `forced_timeout`: You made an election timer or a KRaft fetch timer expire at once.
   * - `changed_timer`: You moved a timer's deadline, or fired a timer other than an election or fetch timer.
   * - `transfer`, `resignation`, `membership_change`: You asked for a leadership transfer, a leader's resignation or a
   *   membership change.
   */
  causes: { code: string; steps: string[]; text: string }[];
  /**
   * How many of the causes are enough to produce the effect without any other fault. `null` if `code` is `each_needed`
   * or `together`.
   */
  sufficient: number | null;
  /**
   * What the causes led to. Its `code` is one of these:
   *
   * - `violation`: A safety property was violated.
   * - `no_quorum`: No voter is connected to a majority.
   * - `stall`: The cluster cannot keep a leader or commit writes.
   * - `loss`: An entry was lost.
   * - `wait`: An entry is still waiting to be committed.
   * - `election`: A leader stopped leading, or a later leader was elected.
   * - `timeout`: A node began to seek votes, or moved to a later term.
   * - `step_down`: A leader stepped down.
   */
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
    /** With `wins`, `node` is elected. With `split_vote`, the votes are divided among the candidates. */
    code: "wins" | "split_vote" | "no_winner";
    node: number | null;
    /** Voters that can elect the winner, or the candidates of a split vote. */
    nodes: number[];
    /**
     * Why the candidate that comes closest loses, if `code` is `no_winner`. That outcome is listed once for each
     * reason.
     *
     * - `unreachable`: It cannot exchange messages with enough voters.
     * - `log_rejected`: Too many voters have logs that are more up-to-date than its own.
     * - `leader_active`: Too many voters ignore it, because they still hear from a leader.
     * - `votes_missing`: Its requests or the votes for it are late or lost.
     */
    reason: "unreachable" | "log_rejected" | "leader_active" | "votes_missing" | null;
    text: string;
    /** The number of random continuations that ended this way. These counts and `no_election` add up to `runs`. */
    count: number;
    /** If this outcome has no winner, the nodes that were elected afterwards, the most frequent first. */
    next_leaders: { node: number; count: number }[];
    /** A link fragment that opens a run with this outcome in `Simulation.fromLink`. */
    fragment: string | null;
  }[];
  /**
   * The nodes for which no way to win this election was found, each with a `code`:
   *
   * - `down`, `paused`, `not_a_voter`: It is down, is paused, or is not a voting member of the cluster.
   * - `shutting_down`: It has begun a graceful shutdown.
   * - `voted`: It has voted for another node in the election's term.
   * - `past_term`: It can no longer become a candidate in the election's term, for example because it is already a
   *   follower in that term. Its next election would be for a later term.
   * - `too_few_votes`: Too many voters have voted for others, or cannot exchange messages with it.
   * - `log_behind`: Too many voters have logs that are more up-to-date than its own.
   * - `not_found`: The search found neither a run in which it wins nor a proof that it cannot.
   *
   * If no election has begun, the code can also be one that `ask({ why_not_elected: { node } })` returns. It then says
   * what would keep the node from winning an election now.
   */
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
  /** `unsupported` means that the state is too large to search. */
  code: "found" | "unreachable" | "not_found" | "unsupported" | "invalid";
  text: string;
  /**
   * What is wrong with the state, if it is `unreachable` or `invalid`. The reason's `code` is one of these:
   *
   * - `gap`: A log lacks an entry, but has later ones.
   * - `term_decreases`: An entry has a lower term than the entry before it.
   * - `term_below_log`: A node's current term is lower than the term of its last entry.
   * - `log_matching`: Two logs have the same term at one index but differ earlier, or one term's entries start at
   *   different indexes in them.
   * - `two_leaders`: Two nodes lead the same term.
   * - `role`: A leader lacks an entry of its own term that another node has, or a candidate already has an entry of its
   *   own term.
   * - `vote`: A leader or a candidate has not voted for itself, or a vote is for a node that cannot have been a
   *   candidate in that term.
   * - `no_majority`: No majority can have elected a term's leader, because too many nodes are in earlier terms or voted
   *   for others.
   * - `election_restriction`: A term's leader cannot have been elected, because too many nodes had more up-to-date
   *   logs.
   * - `commit`: A commit index is past the end of its log, or committed entries conflict, are stored only by a minority
   *   or could still be lost.
   * - `match_index`: A leader's matchIndex covers an entry that the follower cannot have acknowledged.
   * - `cell`: A value is invalid in some other way, such as a vote for a node that does not exist.
   */
  reason: { code: string; node: number | null } | null;
  /** What happens in each term of the run that was found. */
  terms: { step: string; term: number; leader: number | null; voters: number[]; appended: number; receivers: number[]; text: string }[];
  /** A link fragment that opens the run at its end in `Simulation.fromLink`; `null` if no run was found. */
  fragment: string | null;
}
