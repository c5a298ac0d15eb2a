//! Why a delivered message has changed nothing.

use super::checks::{Checks, NamedCheck};
use super::event::Event;
use super::replay::Replay;
use crate::raft::checks::{RuleName, ValueName};
use crate::raft::{
    AnyKind, Ballot, MessageSummary, NoteCategory, Replica, ReplicaId, RoleKind, Rpc, Traffic, Variant, Verdict,
};
use crate::session::Session;
use crate::sim::{FlightName, HandledInput, Sim, TraceEvent, TraceEventKind, notes_of};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NoEffect {
    ReceiverDown,
    /// The response is from this term, which its receiver has left.
    EarlierTerm(u32),
    /// The response answers a vote request for this term, which its receiver has left.
    EarlierElection(u32),
    AlreadyWon,
    /// The candidate has counted this vote before.
    RepeatedVote,
    /// The receiver has given up the election or the request that the response belongs to.
    NotAwaited,
    NoLongerLeader,
    /// The leader has moved on since the request that is rejected.
    OutdatedRejection,
    /// The leader already knows that the follower's log matches its own this far.
    KnownMatch,
    /// The follower already has the entries of the request.
    HasEntries,
    NothingNew,
}

/// A message that has arrived to no effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FutileDelivery {
    pub sender: ReplicaId,
    pub receiver: ReplicaId,
    pub reason: NoEffect,
}

/// The sender, the receiver and the summary of the message that the last step of a cluster has delivered.
fn delivered_message(sim: &Sim) -> Option<(ReplicaId, ReplicaId, MessageSummary<AnyKind>)> {
    sim.last_step().iter().find_map(|event| match event.kind {
        TraceEventKind::Delivered { from, summary, .. } => Some((from, event.replica, summary)),
        _ => None,
    })
}

/// What a message can change at a running node, apart from its timers.
fn state(sim: &Sim, id: ReplicaId) -> Option<impl PartialEq + use<>> {
    let replica = sim.replica(id)?;
    let match_offsets: Vec<_> = Replica::peers(replica).unwrap_or_default().iter().map(|peer| peer.matched).collect();
    Some((replica.status(), replica.votes(), replica.log().last(), match_offsets))
}

/// Whether a voter grants the same vote again in this trace, or a candidate counts it again. `before` is the cluster
/// before the trace.
#[must_use]
pub fn repeats_vote(before: &Sim, trace: &[TraceEvent]) -> bool {
    // Under this variant, the vote may be from an earlier term.
    let keeps_old_votes = before.settings().protocol.has(Variant::KeepVoteAcrossTerms);
    let changes_role = notes_of(trace).any(|note| note.role_change().is_some());
    let is_repetition = |event: &TraceEvent| {
        let TraceEventKind::Note(note) = event.kind else { return false };
        match (note.vote(), note.ballot()) {
            _ if note.is_pre_vote() => false,
            (Some((candidate, true)), Some(Ballot::Granted)) => {
                !keeps_old_votes && before.status(event.replica).is_some_and(|status| status.voted == Some(candidate))
            }
            (Some((voter, true)), None) => {
                before.votes(event.replica).is_some_and(|tally| tally.granted.contains(voter))
            }
            _ => false,
        }
    };
    !changes_role && trace.iter().any(is_repetition)
}

impl NoEffect {
    /// The reason of a node that has [ignored a message](super::Outcome::IgnoreLate) because of this check. `sim` is the
    /// cluster afterwards.
    #[must_use]
    pub fn by_check(check: &NamedCheck, sim: &Sim) -> Option<Self> {
        let (_, receiver, message) = delivered_message(sim)?;
        let checked_term = || u32::try_from(check.number(&[ValueName::Term, ValueName::Epoch])?).ok();
        Some(match check.name {
            RuleName::Consistency => Self::HasEntries,
            RuleName::NoProgress => Self::KnownMatch,
            RuleName::CurrentElection => Self::EarlierElection(checked_term()?),
            RuleName::ExpectedResponse | RuleName::OnlyLeader if message.epoch < sim.status(receiver)?.epoch => {
                Self::EarlierTerm(message.epoch)
            }
            RuleName::OnlyLeader => Self::NoLongerLeader,
            RuleName::ExpectedResponse => Self::NotAwaited,
            _ => Self::EarlierTerm(checked_term()?),
        })
    }

    /// The reason for a response that has left its receiver as it was. That to a heartbeat is routine, and has none.
    fn of_response(input: &HandledInput, receiver: ReplicaId, message: MessageSummary<AnyKind>) -> Option<Self> {
        let (sim, checks) = (&input.after, Checks::new(input.checks.clone()));
        if let Some(finding) = Event::new(sim, &checks).and_then(|event| event.find_late_message()) {
            return Self::by_check(finding.check, sim);
        }
        let (status, trace) = (sim.status(receiver)?, sim.last_step());
        let has_sent = trace.iter().any(|event| matches!(event.kind, TraceEventKind::Sent { .. }));
        let is_counted = notes_of(trace).any(|note| note.summary().category == NoteCategory::Count);
        let is_leader = status.role == RoleKind::Leader;
        Some(match (message.traffic(), message.verdict) {
            _ if message.epoch < status.epoch && !is_counted => Self::EarlierTerm(message.epoch),
            _ if has_sent => return None,
            (Traffic::Votes, _) if is_leader => Self::AlreadyWon,
            (Traffic::Votes, _) if repeats_vote(&input.before, trace) => Self::RepeatedVote,
            (Traffic::Votes, _) if !is_counted => Self::NotAwaited,
            (_, Verdict::Refused) if is_leader => Self::OutdatedRejection,
            _ if !is_leader && message.kind.rpc() == Some(Rpc::AppendEntries) => Self::NoLongerLeader,
            (Traffic::Heartbeats, _) => return None,
            _ => Self::NothingNew,
        })
    }
}

impl FutileDelivery {
    /// `None` unless the event has one input: a message for a node that is down, or a response that changes nothing.
    fn of(replay: &Replay) -> Option<Self> {
        let [input] = &replay.inputs[..] else { return None };
        let (sender, receiver, message) = delivered_message(&input.after)?;
        let is_node = |node| input.after.ids().any(|id| id == node);
        let reason = if !is_node(receiver) {
            return None;
        } else if input.before.replica(receiver).is_none() {
            NoEffect::ReceiverDown
        } else if message.verdict == Verdict::Request
            || !is_node(sender)
            || input.after.has_unfinished_work(receiver)
            || state(&input.before, receiver) != state(&input.after, receiver)
        {
            return None;
        } else {
            NoEffect::of_response(input, receiver, message)?
        };
        Some(Self { sender, receiver, reason })
    }

    /// The delivery in the last event.
    #[must_use]
    pub fn last(session: &Session) -> Option<Self> {
        if session.is_open() {
            return None;
        }
        Self::of(&Replay::past(session, session.position())?)
    }

    /// The delivery of a message in flight, if that happened now.
    #[must_use]
    pub fn if_delivered(session: &Session, message: FlightName) -> Option<Self> {
        Self::of(&Replay::of_pending_event(session, message.into())?)
    }
}
