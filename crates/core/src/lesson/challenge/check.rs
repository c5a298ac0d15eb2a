//! The conditions that decide whether a student has solved or failed a [challenge](super), such as "node 2 is down".
//! They add to the general-purpose [`Condition`]s, which [`Check::Is`] wraps.

use crate::decision::Decision;
use crate::lesson::story::{Flaw, Status, receipts};
use crate::raft::{Replica, ReplicaId, ShutdownOutcome, Verdict};
use crate::session::{Condition, Session};
use crate::sim::{ClientOperation, MarkKind, TraceEventKind};
use serde::{Deserialize, Serialize};

const SECOND_US: u64 = 1_000_000;
/// The period over which [`Check::Commits`] counts.
const RATE_WINDOW_US: u64 = 5 * SECOND_US;

/// A condition on a run at its current position. A `u8` is a node's number, from 1. Only events after the start of the
/// challenge count.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Check {
    Is(Condition),
    Not(Box<Self>),
    Down(u8),
    Voter(u8),
    /// The node knows of every commit, except perhaps the last one.
    CaughtUp(u8),
    HasSnapshot(u8),
    /// The node's graceful shutdown timed out.
    TimedOut(u8),
    /// The last fault was followed by a commit.
    Progress,
    /// The current leader has led for this many seconds.
    Steady(u64),
    /// The commit index advanced at least this many times in the last five seconds.
    Commits(u64),
    /// A client's read returned this value.
    Returned(u64),
    /// More than this many messages have been sent in the whole run.
    Sent(u64),
    /// This many seconds have passed.
    Elapsed(u64),
    /// The protocol has failed its clients in this way.
    Flaw(Flaw),
    /// Exactly this many nodes are running.
    Running(usize),
    /// The node is alone on its side of a partition.
    Isolated(u8),
    /// In the [story](crate::lesson::story), a leader has a client's write that it has not committed.
    BidWaits,
    /// In the last event, a node refused something because of the rule with this name.
    Refusal(String),
}

/// The decision of the last event, if a node refused a request in it.
fn last_refusal(session: &Session) -> Option<Decision> {
    let is_refusal = |kind| matches!(kind, TraceEventKind::Sent { summary, .. } if summary.verdict == Verdict::Refused);
    // Finding the decision is costly, because it replays the event. So this first checks that a refusal was sent at
    // all.
    session.sim().last_step().iter().find(|event| is_refusal(event.kind))?;
    let (_, decision) = Decision::since(session, session.position().checked_sub(1)?).pop()?;
    Some(decision).filter(|decision| decision.outcome.is_refusal())
}

impl Check {
    /// Whether the condition holds now, in a challenge that started at `start_us`.
    #[must_use]
    pub fn holds(&self, session: &Session, start_us: u64) -> bool {
        let (sim, now_us) = (session.sim(), session.sim().now_us());
        let id_of = |node_number: u8| ReplicaId(node_number.saturating_sub(1));
        // Marks are the run's notable events, such as commits and role changes. After a rewind, some lie in the future.
        let marks = session.marks();
        let marks = &marks[..marks.partition_point(|mark| mark.step <= session.position())];
        // The student's first action can happen at the start time itself, and the setup ends before it.
        let (setup_marks, marks) = marks.split_at(marks.partition_point(|mark| mark.at_us < start_us));
        let marks_newest_first = || marks.iter().rev();
        let is_commit = |kind| matches!(kind, MarkKind::Committed { .. });
        match *self {
            Self::Is(condition) => session.holds(condition, setup_marks.last().map_or(0, |mark| mark.step)),
            Self::Not(ref check) => !check.holds(session, start_us),
            Self::Down(node_number) => sim.replica(id_of(node_number)).is_none(),
            Self::Voter(node_number) => sim.voters().contains(id_of(node_number)),
            Self::CaughtUp(node_number) => {
                (sim.replica(id_of(node_number)).and_then(|replica| replica.status().committed))
                    .is_some_and(|committed_end| committed_end + 1 >= sim.committed_log().end_offset())
            }
            Self::HasSnapshot(node_number) => sim.latest_snapshot(id_of(node_number)).is_some(),
            Self::TimedOut(node_number) => sim.ended(id_of(node_number)) == Some(ShutdownOutcome::TimedOut),
            Self::Progress => marks_newest_first()
                .take_while(|mark| !matches!(mark.kind, MarkKind::Fault | MarkKind::Stopped))
                .any(|mark| is_commit(mark.kind)),
            Self::Steady(seconds) => session.leader().is_some_and(|(leader, _)| {
                let election = marks_newest_first()
                    .find(|mark| mark.replica == leader && matches!(mark.kind, MarkKind::Became { .. }));
                now_us >= election.map_or(start_us, |mark| mark.at_us) + seconds * SECOND_US
            }),
            Self::Commits(count) => {
                let recent_marks = marks_newest_first().take_while(|mark| mark.at_us + RATE_WINDOW_US > now_us);
                recent_marks.filter(|mark| is_commit(mark.kind)).count() as u64 >= count
            }
            Self::Returned(value) => (sim.clients().iter()).any(|client| {
                client
                    .requests()
                    .any(|request| request.operation == ClientOperation::Read && request.result == Some(value))
            }),
            Self::Sent(count) => u64::from(sim.sent().iter().sum::<u32>()) > count,
            Self::Elapsed(seconds) => now_us >= start_us + seconds * SECOND_US,
            Self::Flaw(flaw) => flaw.holds(session),
            Self::Running(count) => sim.ids().filter_map(|id_of| sim.replica(id_of)).count() == count,
            Self::Isolated(node_number) => {
                sim.ids().all(|other| other == id_of(node_number) || sim.groups().are_apart(other, id_of(node_number)))
            }
            Self::BidWaits => receipts(session).iter().any(|receipt| receipt.status == Status::Waiting),
            Self::Refusal(ref rule_name) => {
                last_refusal(session).is_some_and(|decision| decision.check.name.as_str() == rule_name)
            }
        }
    }
}
