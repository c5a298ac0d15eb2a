//! The final [challenge](ChallengeSpec) and the exercises of the lesson “Why can no attack work?”
//!
//! Node 1 leads term 2, and replicates x = 7 to nodes 2 and 3. Node 5 lacks that entry, and needs the vote of node 3.
//! In each exercise, the student tries one way to get around that, until a rule of Raft stops the attempt.
//!
//! Steps name nodes by number: `Write(1, 8)` gives node 1 the value 8, and `Hold(1, 3)` holds back a message from node
//! 1 to node 3.

use crate::challenges::prelude::*;
use crate::script::Script;
use raftwerk::internal::lesson::majorities::ENTRY_VALUE;
use raftwerk::raft::Rule;

/// The starting state of one attempt to elect a leader that lacks x = 7.
pub struct Attack {
    /// The term of each entry in node 5's initial log.
    node_5_log: &'static [u32],
    /// The steps of the setup, in groups that the attacks share.
    setup_phases: &'static [&'static [Step]],
}

const ELECTION: &[Step] = &[WaitMs(10), ForceTimeout(1), WaitMs(1_000)];
/// Node 1 writes x = 7, and its requests to nodes 4 and 5 are lost.
const WRITE: &[Step] = &[Write(1, ENTRY_VALUE), WaitMs(1), DropMessage(1, 4), DropMessage(1, 5)];
const SETTLE: &[Step] = &[WaitMs(1_000)];

pub const EARLY_VOTE: Attack = Attack {
    node_5_log: &[1],
    setup_phases: &[
        ELECTION,
        WRITE,
        &[Hold(1, 3)],
        SETTLE,
        &[Partition(&[&[3, 4, 5], &[1, 2]]), ForceTimeout(5)],
        SETTLE,
        &[Heal],
    ],
};
pub const CRASH: Attack =
    Attack { node_5_log: &[1], setup_phases: &[ELECTION, WRITE, SETTLE, &[Crash(1), Crash(2), Crash(3)]] };
pub const LONGER_LOG: Attack =
    Attack { node_5_log: &[1, 1, 1, 1], setup_phases: &[ELECTION, WRITE, SETTLE, &[Crash(1), Crash(2)]] };
pub const SAME_TERM: Attack = Attack { node_5_log: &[1], setup_phases: &[ELECTION, WRITE, SETTLE] };
pub const LATER_TERM: Attack = Attack { node_5_log: &[1], setup_phases: &[ELECTION, WRITE, SETTLE, &[Crash(1)]] };

impl Attack {
    /// Nothing happens by itself, not even a heartbeat, and the leader does not wait for responses.
    fn cluster(&self) -> Run {
        let mut run = raft_with_manual_elections(5, |raft| {
            raft.heartbeat_ms = 55_000;
            raft.options.set_pipelining(true);
        });
        // All nodes start in term 1, with index 1 committed.
        run.starts = [&[1], &[1], &[1], &[1], self.node_5_log].map(|log| initial_state(log, 1, 1)).into();
        // Record the command that gives the initial entries distinct values, so that each attempt replays it.
        let mut script = Script::from_run(run.clone());
        script.assign_entry_values();
        run.commands = script.session.run().commands;
        run
    }

    /// The same cluster as a script for the lesson's chapters, before the steps of the setup.
    pub fn script(&self, seed: u64) -> Script {
        let mut run = self.cluster();
        (run.seed, run.commands) = (seed, Vec::new());
        let mut script = Script::from_run(run);
        script.assign_entry_values();
        script
    }

    pub fn setup(&self) -> &'static [Step] {
        self.setup_phases.concat().leak()
    }

    fn spec(&self, tools: &'static [Tool], goal: Vec<Check>, solution: &'static [Step]) -> ChallengeSpec {
        ChallengeSpec { setup: self.setup(), allowed_tools: tools, goal, solution, ..defaults_for(self.cluster()) }
    }
}

/// Holds when a node has just rejected a request because of this rule.
fn refusal(rule: RuleName) -> Check {
    Refusal(rule.as_str().to_owned())
}

const NODE_5_IS_CANDIDATE: Check = Is(Role { node: 5, role: RoleKind::Candidate });

/// Node 3 has voted before x = 7 reaches it. It then rejects the old leader's request.
pub fn early_vote() -> ChallengeSpec {
    ChallengeSpec {
        max_actions: 1,
        ..EARLY_VOTE.spec(&[Tool::Messages], vec![refusal(RuleName::LeaderTerm)], &[Release(1, 3)])
    }
}

/// Every node with x = 7 has crashed. Node 3 restarts with the entry, and refuses its vote.
pub fn crash() -> ChallengeSpec {
    let goal = vec![not(Down(3)), NODE_5_IS_CANDIDATE, refusal(RuleName::UpToDate)];
    ChallengeSpec {
        failures: vec![leader(ANY_NODE)],
        ..CRASH.spec(&[Tool::Restart, Tool::Timeout], goal, &[Restart(3), ForceTimeout(5)])
    }
}

/// Node 5 has a longer log, but it ends in an earlier term.
pub fn longer_log() -> ChallengeSpec {
    let goal = vec![NODE_5_IS_CANDIDATE, refusal(RuleName::UpToDate)];
    ChallengeSpec { failures: vec![leader(ANY_NODE)], ..LONGER_LOG.spec(&[Tool::Timeout], goal, &[ForceTimeout(5)]) }
}

/// Node 5 is sent the entry after x = 7, but the consistency check does not let it skip one.
pub fn same_term() -> ChallengeSpec {
    SAME_TERM.spec(&[Tool::Write], vec![refusal(RuleName::Consistency)], &[Write(1, 8)])
}

/// Node 5 receives an entry from a later leader, but only together with x = 7.
pub fn later_term() -> ChallengeSpec {
    LATER_TERM.spec(
        &[Tool::Timeout, Tool::Write],
        vec![leader(ANY_NODE), Is(Entries { node: 5, count: 3 }), Is(EntryTerm { node: 5, offset: 1, term: 2 })],
        &[ForceTimeout(2), Write(2, 8)],
    )
}

/// The lesson's challenge, in which a restart does erase the entry.
pub fn spec() -> ChallengeSpec {
    let goal = vec![Is(SAFETY_VIOLATED)];
    let tools = &[Tool::Crash, Tool::Restart, Tool::Timeout];
    let spec = SAME_TERM.spec(tools, goal, &[Crash(3), Restart(3), ForceTimeout(5)]);
    ChallengeSpec {
        clusters: vec![without_rule(SAME_TERM.cluster(), Rule::EntriesOnDisk)],
        allows_violation: true,
        max_actions: 5,
        on_screen: "entry-2",
        ..spec
    }
}
