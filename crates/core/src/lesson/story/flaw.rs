//! Detects how a protocol has failed its clients. In the [story](super), the student provokes these flaws in incomplete
//! versions of Raft.
//!
//! A write is *saved* once a leader has committed it, and so has promised the client to keep it.

use super::receipt::{Status, committed_values, latest_term, receipts};
use crate::explain::leaders;
use crate::raft::RoleKind;
use crate::session::Session;
use crate::sim::{MarkKind, Sim};
use serde::{Deserialize, Serialize};

/// How long a cluster gets to recover by itself. It is enough for at least ten elections.
const RECOVERY_US: u64 = 30_000_000;
/// How many terms must pass without a leader for [`Flaw::NoWinner`].
const FAILED_ELECTIONS: u32 = 2;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Flaw {
    /// No running node has a saved write.
    Unavailable,
    /// The latest leader lacks a saved write.
    Erased,
    /// Two nodes have committed different writes at one index.
    Disagreement,
    /// One term has two leaders.
    TwoLeaders,
    /// There is no leader or a write is waiting, and the cluster will not recover by itself.
    Stuck,
    /// Two terms have passed without a leader, and the responses of the last one have arrived.
    NoWinner,
}

/// Whether a leader will be elected or a write committed without any further command.
fn recovers(sim: &Sim) -> bool {
    let (mut lookahead, current_leaders) = (sim.clone(), leaders(sim).collect::<Vec<_>>());
    while lookahead.next_due_us() <= sim.now_us() + RECOVERY_US && lookahead.step() {
        if lookahead.committed_log().end_offset() > sim.committed_log().end_offset()
            || leaders(&lookahead).any(|leader| !current_leaders.contains(&leader))
        {
            return true;
        }
    }
    false
}

fn is_stuck(session: &Session) -> bool {
    let sim = session.sim();
    let has_uncommitted_write = |id| super::values_in_log(sim, id).count() > committed_values(sim, id).count();
    // An entry of an earlier term waits for the next write, which does not make its leader stuck.
    let ends_in_term = |id, term| {
        sim.log(id).and_then(|log| log.get(log.end_offset().checked_sub(1)?)).is_some_and(|entry| entry.epoch == term)
    };
    let latest_leader = leaders(sim).max_by_key(|&(_, term)| term);
    latest_leader.is_none_or(|(id, term)| has_uncommitted_write(id) && ends_in_term(id, term)) && !recovers(sim)
}

fn last_won_term(session: &Session) -> u32 {
    let past_marks = session.marks().iter().take_while(|mark| mark.step <= session.position());
    past_marks
        .filter_map(|mark| match mark.kind {
            MarkKind::Became { role: RoleKind::Leader, epoch } => Some(epoch),
            _ => None,
        })
        .max()
        .unwrap_or(0)
}

impl Flaw {
    /// The flaws that Raft never has, whatever fails.
    pub const UNSAFE: [Self; 3] = [Self::Erased, Self::Disagreement, Self::TwoLeaders];

    #[must_use]
    pub fn holds(self, session: &Session) -> bool {
        let sim = session.sim();
        match self {
            Self::Unavailable => receipts(session).iter().any(|receipt| receipt.status == Status::Unavailable),
            Self::Erased => receipts(session).iter().any(|receipt| matches!(receipt.status, Status::MissingOn(_))),
            Self::Disagreement => sim.ids().any(|id| {
                sim.ids().any(|other| committed_values(sim, id).zip(committed_values(sim, other)).any(|(a, b)| a != b))
            }),
            Self::TwoLeaders => {
                leaders(sim).any(|(id, term)| leaders(sim).any(|(other, other_term)| id != other && term == other_term))
            }
            Self::Stuck => is_stuck(session),
            Self::NoWinner => {
                latest_term(sim) >= last_won_term(session) + FAILED_ELECTIONS && sim.flights().next().is_none()
            }
        }
    }
}
