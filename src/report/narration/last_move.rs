//! Says what one move by hand has done, and by which rule: a timeout, a delivery, a drop, a crash or a restart.

use super::statement::Statement;
use crate::decision::{FutileDelivery, NoEffect};
use crate::explain::{Change, change};
use crate::outcome::dropped::{DropCost, DroppedMessage};
use crate::raft::{Ballot, ReplicaId, RoleKind, Traffic, Verdict};
use crate::report::wording::phrases;
use crate::session::Session;
use crate::sim::{Command, Sim, TraceEventKind, command_of, notes_of};
use crate::text::{Phrases, Sentence};
use crate::tr;

pub(super) fn futile_delivery(phrases: Phrases, delivery: FutileDelivery) -> Sentence {
    let FutileDelivery { sender, receiver: node, reason } = delivery;
    let message_id = match reason {
        NoEffect::EarlierTerm(term) | NoEffect::EarlierElection(term) => {
            return tr!("late-earlier-term", node, sender, term = phrases.term(term)).capital();
        }
        NoEffect::ReceiverDown => "late-receiver-down",
        NoEffect::AlreadyWon => "late-after-win",
        NoEffect::RepeatedVote => "late-repeated-vote",
        NoEffect::NotAwaited | NoEffect::NoLongerLeader => "late-not-counted",
        NoEffect::OutdatedRejection => "late-rejection",
        NoEffect::KnownMatch | NoEffect::HasEntries | NoEffect::NothingNew => "late-response",
    };
    tr!(message_id, node, sender).capital()
}

fn crash(sim: &Sim, node: ReplicaId) -> Sentence {
    let has_votes_in_flight =
        sim.flights().any(|(key, flight)| key.from == node && flight.message.summary().traffic() == Traffic::Votes);
    tr!(if has_votes_in_flight { "election-crash-with-messages" } else { "election-crash" }, node)
}

/// Says what a node that has just restarted remembers.
fn restart(sim: &Sim, node: ReplicaId) -> Option<Sentence> {
    let status = sim.status(node)?;
    let message_id = match status.voted {
        Some(candidate) if candidate == node => "election-restarted-own-vote",
        Some(_) => "election-restarted-vote",
        None if status.epoch > 0 => "election-restarted-term",
        None => "election-restarted",
    };
    Some(tr!(message_id, node, term = status.epoch, candidate = status.voted.unwrap_or(node)))
}

fn dropped_message(DroppedMessage { from, to, summary, cost }: DroppedMessage) -> Vec<Sentence> {
    let message_id = match summary.verdict {
        Verdict::Request => "election-drop-request",
        Verdict::Granted => "election-drop-vote",
        _ => "election-drop-refusal",
    };
    let cost = cost.map(|cost| match cost {
        DropCost::Harmless => tr!("election-drop-harmless"),
        DropCost::KeepsLeader { leader, later_term } => {
            tr!("election-drop-keeps-leader", node = leader, term = later_term)
        }
        DropCost::Survivable(node) => tr!("election-drop-survivable", node),
        DropCost::Fatal(node) => tr!("election-drop-fatal", node),
    });
    [tr!(message_id, from, to)].into_iter().chain(cost).collect()
}

/// Says what will become of the vote that was cast in the last step.
fn cast_vote(session: &Session) -> Option<Sentence> {
    let (vote, term) = session.last_step().iter().find_map(|event| match event.kind {
        TraceEventKind::Sent { to, number, summary, .. } if summary.verdict == Verdict::Granted => {
            Some(((event.replica, to, number, /* is_copy */ false), summary.epoch))
        }
        _ => None,
    })?;
    let Some(FutileDelivery { receiver: node, reason, .. }) = FutileDelivery::if_delivered(session, vote) else {
        return Some(tr!("election-vote-in-flight"));
    };
    Some(match reason {
        NoEffect::EarlierTerm(_) | NoEffect::EarlierElection(_) => tr!("election-stale-vote", term),
        NoEffect::AlreadyWon => tr!("election-spare-vote", term),
        NoEffect::ReceiverDown | NoEffect::NotAwaited => tr!("election-orphaned-vote", node),
        _ => return None,
    })
}

/// States the rule by which a voter has refused a request in the last step.
fn refusal(session: &Session) -> Option<Sentence> {
    let trace = session.last_step();
    let (voter, request_term) = trace.iter().find_map(|event| match event.kind {
        TraceEventKind::Delivered { summary, .. } => Some((event.replica, summary.epoch)),
        _ => None,
    })?;
    let status = session.sim().status(voter)?;
    Some(match notes_of(trace).find_map(|note| note.ballot())? {
        Ballot::LogBehind => tr!("election-outdated-log"),
        Ballot::TermTaken if request_term < status.epoch => tr!("election-old-term"),
        Ballot::TermTaken if status.voted.is_some() => tr!("election-one-vote"),
        _ => return None,
    })
}

/// Says that a node has left its role or its term, because of the message that it has received.
fn later_term(session: &Session) -> Option<Sentence> {
    let (node, role_change) = session.last_step().iter().find_map(|event| match event.kind {
        TraceEventKind::Note(note) => Some((event.replica, note.role_change()?)),
        _ => None,
    })?;
    let has_answered = notes_of(session.last_step()).any(|note| note.ballot().is_some());
    Some(match role_change.from? {
        RoleKind::Leader => tr!("election-leader-steps-down", node),
        RoleKind::Candidate => tr!("election-candidate-gives-up", node),
        _ if has_answered => return None,
        _ => tr!("brief-term", node, term = phrases(session).term(role_change.epoch)),
    })
}

/// What a timeout or a delivery has done.
fn event(session: &Session, headline: &Statement) -> Vec<Sentence> {
    if let Some(delivery) = FutileDelivery::last(session) {
        return vec![futile_delivery(phrases(session), delivery)];
    }
    let sentence = match change(session.last_step(), /* is_commit */ false) {
        Some(Change::Campaigns(_)) if session.position() == 1 => tr!("election-first-term"),
        Some(Change::Campaigns(node)) => match session.sim().status(node).map_or(0, |status| status.epoch) {
            term @ 2.. => tr!("election-later-candidate", node, term),
            _ => tr!("election-candidate", node),
        },
        Some(Change::Elected { epoch, .. }) if headline.position == Some(session.position()) => {
            tr!("election-won", term = epoch)
        }
        Some(Change::Elected { leader, epoch }) => tr!("election-won-meanwhile", node = leader, term = epoch),
        Some(Change::Counted { candidate, from, is_granted }) => {
            tr!(if is_granted { "brief-vote-received" } else { "brief-rejection-received" }, candidate, from)
        }
        _ => return later_term(session).into_iter().chain(cast_vote(session).or_else(|| refusal(session))).collect(),
    };
    vec![sentence]
}

/// One or two sentences about the last step. `headline` stands above them.
pub(super) fn describe_last_move(session: &Session, headline: &Statement) -> Sentence {
    let sentences = match command_of(session.last_step()) {
        Some(Command::Crash { replica, .. }) => vec![crash(session.sim(), replica)],
        Some(Command::Restart { replica, .. }) => Vec::from_iter(restart(session.sim(), replica)),
        Some(Command::Drop { .. }) => DroppedMessage::last(session).map_or_default(dropped_message),
        _ => event(session, headline),
    };
    phrases(session).join(sentences.into_iter().map(Sentence::capital))
}
