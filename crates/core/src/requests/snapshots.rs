//! What has become of a snapshot that a leader has sent. The headline and *Why?* both ask this.

use crate::raft::{AnyKind, MessageSummary, ReplicaId, Rpc};
use crate::session::Session;
use crate::sim::{Command, SendOutcome, TraceEventKind};

/// How many events after the sending are searched for a loss.
const SEARCHED_EVENTS_MAX: u64 = 5_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SnapshotTransfer {
    /// One of its messages is in flight, or may be waiting at a busy node.
    UnderWay,
    /// A message with a part of it has vanished, and no other is on its way.
    Lost,
    /// It has paused or ended for another reason.
    Idle,
}

fn is_for_snapshot(summary: MessageSummary<AnyKind>) -> bool {
    matches!(summary.kind.rpc(), Some(Rpc::InstallSnapshot | Rpc::FetchSnapshot))
}

/// Whether the last part that `leader` has sent to `receiver` since `sent_step` has failed to arrive.
fn was_lost(session: &Session, [leader, receiver]: [ReplicaId; 2], sent_step: u64) -> bool {
    let (mut last_number, mut is_lost) = (None, false);
    session.visit_traces(sent_step, session.position().min(sent_step + SEARCHED_EVENTS_MAX), &mut |_, trace| {
        for event in trace {
            match event.kind {
                TraceEventKind::Sent { to, number, outcome, summary, .. }
                    if [event.replica, to] == [leader, receiver] && is_for_snapshot(summary) =>
                {
                    last_number = Some(number);
                    is_lost = matches!(outcome, SendOutcome::Lost | SendOutcome::Cut);
                }
                TraceEventKind::Command(Command::Drop { from, to, number, .. }) => {
                    is_lost |= [from, to] == [leader, receiver] && Some(number) == last_number;
                }
                _ => {}
            }
        }
    });
    is_lost
}

impl SnapshotTransfer {
    /// The present state of the transfer for which `leader` has sent a part in the event `sent_step`.
    pub fn of(session: &Session, leader: ReplicaId, receiver: ReplicaId, sent_step: u64) -> Self {
        let (sim, directions) = (session.sim(), [[leader, receiver], [receiver, leader]]);
        let has_message = sim
            .flights()
            .any(|(key, flight)| directions.contains(&[key.from, key.to]) && is_for_snapshot(flight.message.summary()));
        if has_message {
            Self::UnderWay
        } else if was_lost(session, [leader, receiver], sent_step) {
            Self::Lost
        } else if sim.has_unfinished_work(leader) || sim.has_unfinished_work(receiver) {
            Self::UnderWay
        } else {
            Self::Idle
        }
    }
}
