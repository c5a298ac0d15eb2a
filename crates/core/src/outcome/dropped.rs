//! What the loss of a message has cost, found by delivering it on a copy of the cluster instead.

use super::candidate_status::{CandidateStatus, candidate_status};
use crate::decision::Replay;
use crate::explain::{Campaign, is_leader};
use crate::raft::{AnyKind, MessageSummary, ReplicaId, Traffic, Verdict};
use crate::session::Session;
use crate::sim::{Command, Sim, TraceEventKind, command_of};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DropCost {
    /// Neither the message nor the response to it could have changed a term, a role or a vote.
    Harmless,
    /// The message would have deposed this leader, by telling it of this term.
    KeepsLeader { leader: ReplicaId, later_term: u32 },
    /// This candidate can win without it.
    Survivable(ReplicaId),
    /// This candidate could win with it, and now cannot.
    Fatal(ReplicaId),
}

/// A message that the user has dropped in the last step.
#[derive(Clone, Copy, Debug)]
pub struct DroppedMessage {
    pub from: ReplicaId,
    pub to: ReplicaId,
    pub summary: MessageSummary<AnyKind>,
    /// `None` if nothing is proven.
    pub cost: Option<DropCost>,
}

impl DroppedMessage {
    #[must_use]
    pub fn last(session: &Session) -> Option<Self> {
        let Command::Drop { from, to, number, is_copy } = command_of(session.last_step())? else { return None };
        let mut before = session.clone();
        before.seek(session.position() - 1);
        let name = (from, to, number, is_copy);
        let (_, flight) =
            before.sim().flights().find(|(key, _)| (key.from, key.to, key.number, key.is_copy) == name)?;
        let message = Self { from, to, summary: flight.message.summary(), cost: None };
        let delivery = Replay::of_pending_event(&before, name.into());
        Some(Self { cost: delivery.and_then(|delivery| message.cost(&before, session, delivery.after())), ..message })
    }

    /// Whether its receiver would have stayed as it was, and would at most have sent a refusal that changes nothing either.
    fn is_without_consequence(self, before: &Sim, delivered: &Sim) -> bool {
        let state = |sim: &Sim| Some((sim.status(self.to)?, sim.votes(self.to)?.granted));
        let sender_term = before.status(self.from).map_or(0, |status| status.epoch);
        let sends_news = delivered.last_step().iter().any(|event| {
            matches!(event.kind, TraceEventKind::Sent { summary, .. }
                if summary.verdict != Verdict::Refused || summary.epoch > sender_term)
        });
        before.replica(self.to).is_some() && state(before) == state(delivered) && !sends_news
    }

    /// `delivered` is the cluster if the message had arrived instead.
    fn cost(self, before: &Session, after: &Session, delivered: &Sim) -> Option<DropCost> {
        if is_leader(before.sim(), self.to) && !is_leader(delivered, self.to) {
            let later_term = delivered.status(self.to)?.epoch;
            return (later_term > before.sim().status(self.to)?.epoch)
                .then_some(DropCost::KeepsLeader { leader: self.to, later_term });
        }
        if self.summary.traffic() != Traffic::Votes {
            return None;
        }
        if self.is_without_consequence(before.sim(), delivered) {
            return Some(DropCost::Harmless);
        }
        let candidate = if self.summary.verdict == Verdict::Request { self.from } else { self.to };
        if Campaign::of(before.sim(), candidate)?.term != self.summary.epoch {
            return None;
        }
        match (candidate_status(before, candidate), candidate_status(after, candidate)) {
            (_, CandidateStatus::CanWin) => Some(DropCost::Survivable(candidate)),
            (CandidateStatus::CanWin, status) if status.is_defeat() => Some(DropCost::Fatal(candidate)),
            _ => None,
        }
    }
}
