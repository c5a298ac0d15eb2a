//! Says what the last step of an election by hand has done, and by which rule: a timeout, a delivery or a fault.

use super::statement::Statement;
use crate::cause::Topic;
use crate::decision::{FutileDelivery, NoEffect};
use crate::explain::{Change, change};
use crate::outcome::dropped::{DropCost, DroppedMessage};
use crate::outcome::lost_campaigns::conceded_rivals;
use crate::raft::{AnyKind, Ballot, MessageSummary, ReplicaId, RoleCause, RoleKind, Rpc, Traffic, Verdict};
use crate::report::wording::{describe, phrases};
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

fn is_heartbeat(message: MessageSummary<AnyKind>) -> bool {
    (message.traffic(), message.verdict) == (Traffic::Heartbeats, Verdict::Request)
}

/// The sender, the receiver and the summary of the message that the last step has delivered.
fn delivery(session: &Session) -> Option<(ReplicaId, ReplicaId, MessageSummary<AnyKind>)> {
    session.last_step().iter().find_map(|event| match event.kind {
        TraceEventKind::Delivered { from, summary, .. } => Some((from, event.replica, summary)),
        _ => None,
    })
}

fn crash(sim: &Sim, node: ReplicaId) -> Sentence {
    let has_messages_in_flight = sim.flights().any(|(key, _)| key.from == node);
    tr!(if has_messages_in_flight { "election-crash-with-messages" } else { "election-crash" }, node)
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
    let message_id = match (summary.kind.rpc(), summary.verdict) {
        _ if is_heartbeat(summary) => "election-drop-heartbeat",
        (_, Verdict::Request) => "election-drop-request",
        (Some(Rpc::RequestVote), Verdict::Granted) => "election-drop-vote",
        (_, Verdict::Refused) => "election-drop-refusal",
        _ => "election-drop-response",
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
    let (_, voter, request) = delivery(session)?;
    let status = session.sim().status(voter)?;
    Some(match notes_of(session.last_step()).find_map(|note| note.ballot())? {
        Ballot::LogBehind => tr!("election-outdated-log"),
        Ballot::TermTaken if request.epoch < status.epoch => tr!("election-old-term"),
        Ballot::TermTaken if status.voted.is_some() => tr!("election-one-vote"),
        _ => return None,
    })
}

/// Says that a node has left its role or its term, because of the message that it has received.
fn new_role(session: &Session) -> Option<Sentence> {
    let (node, role_change, cause) = session.last_step().iter().find_map(|event| match event.kind {
        TraceEventKind::Note(note) => Some((event.replica, note.role_change()?, note.role_cause())),
        _ => None,
    })?;
    let (is_later_term, term) = (cause == Some(RoleCause::LaterTerm), role_change.epoch);
    let has_answered = notes_of(session.last_step()).any(|note| note.ballot().is_some());
    let has_heartbeat = delivery(session).is_some_and(|(.., message)| is_heartbeat(message));
    Some(match role_change.from? {
        RoleKind::Leader if is_later_term => tr!("election-leader-steps-down", node),
        RoleKind::Candidate if is_later_term => tr!("election-candidate-gives-up", node),
        RoleKind::Candidate if has_heartbeat => tr!("election-candidate-concedes", node, term),
        _ if is_later_term && !has_answered => tr!("election-learns-term", node, term),
        _ => return None,
    })
}

/// Says what the last step has done with a heartbeat: sent it, handled it, or received the response. `is_node_named`
/// says that the previous sentence is about the same node.
fn heartbeat(session: &Session, is_node_named: bool) -> Option<Sentence> {
    let sent = session.last_step().iter().find_map(|event| match event.kind {
        TraceEventKind::Sent { summary, .. } => Some((event.replica, summary)),
        _ => None,
    });
    let Some((sender, node, message)) = delivery(session) else {
        let (node, _) = sent.filter(|&(_, message)| is_heartbeat(message))?;
        return Some(tr!("election-heartbeats", node));
    };
    if !is_heartbeat(message) {
        let is_confirmation = (message.traffic(), message.verdict) == (Traffic::Heartbeats, Verdict::Acknowledged);
        return is_confirmation.then(|| tr!("election-heartbeat-confirmed", node, sender));
    }
    match sent? {
        (_, response) if response.epoch > message.epoch => {
            Some(tr!("election-heartbeat-rejected", node, sender, term = message.epoch))
        }
        (_, response) => (response.verdict == Verdict::Acknowledged).then(|| {
            if is_node_named {
                tr!("election-heartbeat-also-received", sender)
            } else {
                tr!("election-heartbeat-received", node, sender)
            }
        }),
    }
}

/// What a timeout or a delivery has done. Empty if that is no part of a plain election.
fn event(session: &Session, headline: &Statement) -> Vec<Sentence> {
    if let Some(delivery) = FutileDelivery::last(session) {
        return vec![futile_delivery(phrases(session), delivery)];
    }
    if notes_of(session.last_step()).any(|note| note.is_pre_vote()) {
        return Vec::new();
    }
    let has_standard_rules = session.base().protocol.changes().is_empty();
    let sentence = match change(session.last_step(), /* is_commit */ false) {
        Some(Change::Campaigns(node)) => match session.sim().status(node).map(|status| (status.role, status.epoch)) {
            Some((RoleKind::Candidate, 1)) if session.position() == 1 => tr!("election-first-term"),
            Some((RoleKind::Candidate, 1)) => tr!("election-candidate", node),
            Some((RoleKind::Candidate, term)) if has_standard_rules => tr!("election-later-candidate", node, term),
            _ => return Vec::new(),
        },
        Some(Change::Elected { epoch, .. }) if has_standard_rules && headline.position == Some(session.position()) => {
            tr!("election-won", term = epoch)
        }
        Some(Change::Elected { leader, epoch }) => tr!("election-won-meanwhile", node = leader, term = epoch),
        Some(Change::Counted { candidate, from, is_granted }) => {
            tr!(if is_granted { "brief-vote-received" } else { "brief-rejection-received" }, candidate, from)
        }
        _ => {
            let is_in_headline =
                headline.focus.topic == Topic::StepDown && headline.position == Some(session.position());
            let new_role = new_role(session).filter(|_| !is_in_headline);
            let answer =
                cast_vote(session).or_else(|| refusal(session)).or_else(|| heartbeat(session, new_role.is_some()));
            // An empty sentence says that the headline has left nothing to add.
            return new_role.into_iter().chain(answer).chain(is_in_headline.then(Sentence::default)).collect();
        }
    };
    vec![sentence]
}

/// Whether the last step has nothing to add to the result: it is routine, and the user has not asked for it or has
/// nothing left to deliver.
fn is_aftermath(session: &Session) -> bool {
    let trace = session.last_step();
    let change = change(trace, /* is_commit */ false);
    let is_routine = matches!(change, None | Some(Change::Counted { is_granted: false, .. }));
    match command_of(trace) {
        None => change.is_none(),
        Some(Command::RunNow { .. }) => {
            session.sim().flights().next().is_none() && (is_routine || FutileDelivery::last(session).is_some())
        }
        Some(_) => false,
    }
}

/// Says why the leader's rivals have given up.
fn end_of_election(session: &Session, headline: &Statement) -> Option<Sentence> {
    let (_, term) = session.leader().filter(|_| headline.focus.topic == Topic::Leader)?;
    let rivals = Some(conceded_rivals(session)).filter(|rivals| !rivals.is_empty())?;
    Some(tr!("election-rivals-conceded", nodes = phrases(session).nodes(rivals), count = rivals.len(), term))
}

/// One or two sentences about the last step, or else about how the election has ended. `headline` stands above them.
pub(super) fn describe_last_move(session: &Session, headline: &Statement) -> Sentence {
    if is_aftermath(session) {
        return end_of_election(session, headline).unwrap_or_default().capital();
    }
    let sentences = match command_of(session.last_step()) {
        Some(Command::Crash { replica, .. }) => vec![crash(session.sim(), replica)],
        Some(Command::Restart { replica, .. }) => Vec::from_iter(restart(session.sim(), replica)),
        Some(Command::Drop { .. }) => DroppedMessage::last(session).map_or_default(dropped_message),
        Some(Command::Partition { .. }) => vec![tr!("election-partition")],
        Some(Command::Heal) => vec![tr!("election-heal")],
        Some(Command::RunNow { .. }) | None => event(session, headline),
        Some(_) => Vec::new(),
    };
    if sentences.is_empty() {
        return describe(session, session.last_step(), /* is_step_unfinished */ false).first_sentence();
    }
    phrases(session).join(sentences.into_iter().map(Sentence::capital))
}
