//! Finds how nodes react to something out of the ordinary, such as a late, repeated or missing message. A reaction is not
//! a result, so *Step* does not stop for it, but it often explains one.

use super::observation::{Event, NodeState};
use crate::explain::is_forced_timeout;
use crate::raft::{
    AnyKind, Family, MessageSummary, NoteCategory, Rejection, ReplicaId, RoleCause, RoleKind, Traffic, Verdict,
};
use crate::sim::{ClientNote, TraceEventKind};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reaction {
    /// A late message is one of the next two reactions instead.
    Rejected(Rejection),
    /// Raft only: it has ignored a vote or an acknowledgement from an earlier term.
    IgnoredEarlierTerm { sender: ReplicaId, message: MessageSummary<AnyKind> },
    /// KRaft only: it has ignored records in a response that it was no longer waiting for.
    IgnoredRecords,
    /// It already had all the entries in an AppendEntries.
    KnewEntries,
    /// It has granted its vote to the same candidate again.
    RepeatedVote { candidate: ReplicaId },
    /// It is a candidate, and has received a vote that it had already counted.
    KnewVote { voter: ReplicaId },
    /// It has timed out by itself, although its leader was running.
    TimedOut { leader: ReplicaId },
    /// It has learned who leads.
    FoundLeader,
}

/// A reaction, its node, and the position after its event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NodeReaction {
    pub position: u64,
    pub node: ReplicaId,
    pub reaction: Reaction,
}

fn rejections(event: &Event<'_>, node: ReplicaId) -> impl Iterator<Item = Rejection> {
    let own_events = event.trace.events.iter().filter(move |trace_event| trace_event.replica == node);
    own_events.filter_map(|trace_event| match trace_event.what {
        TraceEventKind::Note(note) => Rejection::of_note(note),
        TraceEventKind::Refused(error) => Rejection::of_request(error),
        TraceEventKind::Call(ClientNote::Declined { .. }) => Some(Rejection::NotLeader),
        _ => None,
    })
}

const fn is_assent(message: MessageSummary<AnyKind>) -> bool {
    matches!(message.verdict, Verdict::Granted | Verdict::ACKNOWLEDGED)
}

/// The reaction to a message that has changed nothing, if that is remarkable.
fn reaction_to_message(event: &Event<'_>, old: &NodeState, new: &NodeState) -> Option<Reaction> {
    let (sender, message) = event.trace.events.iter().find_map(|trace_event| match trace_event.what {
        TraceEventKind::Delivered { from, summary, .. } if trace_event.replica == new.id => Some((from, summary)),
        _ => None,
    })?;
    let has_note = |category| event.notes_of(new.id).any(|note| note.summary().theme == category);
    let is_late = rejections(event, new.id).any(|rejection| rejection == Rejection::LateMessage { sender });
    let has_entries = message.traffic() == Traffic::Entries && message.entries > 0;
    let followers_fetch = event.sim.settings().protocol.family() != Family::PAPER;
    let is_same_term = old.status.epoch == new.status.epoch;
    let is_vote = event.notes_of(new.id).any(|note| note.vote() == Some((sender, true)) && !note.is_pre_vote());
    let is_accepted = event.trace.events.iter().any(|trace_event| {
        matches!(trace_event.what, TraceEventKind::Sent { to, summary, .. } if to == sender && is_assent(summary))
    });
    let reaction = match message.verdict {
        // A KRaft node ignores responses to its pre-vote and its Fetch requests in every election.
        _ if is_late && followers_fetch => has_entries.then_some(Reaction::IgnoredRecords)?,
        _ if is_late
            && is_assent(message)
            && message.epoch < old.status.epoch
            && message.traffic() != Traffic::HEARTBEATS =>
        {
            Reaction::IgnoredEarlierTerm { sender, message }
        }
        Verdict::REQUEST if has_entries && is_accepted && !has_note(NoteCategory::Snapshot) => {
            (old.log.last() == new.log.last() && !has_note(NoteCategory::TRUNCATION))
                .then_some(Reaction::KnewEntries)?
        }
        Verdict::REQUEST if is_vote && is_same_term && old.status.voted == Some(sender) => {
            Reaction::RepeatedVote { candidate: sender }
        }
        Verdict::Granted if is_vote && old.supporters.contains(sender) && new.campaign == old.campaign => {
            Reaction::KnewVote { voter: sender }
        }
        _ => return None,
    };
    // Among several inputs, the notes could be about another message.
    (event.trace.inputs().len() == 1).then_some(reaction)
}

fn timeout(event: &Event<'_>, old: &NodeState, new: &NodeState) -> Option<Reaction> {
    let has_stopped_following = old.status.role == RoleKind::Follower && new.status.role != RoleKind::Follower;
    let leader = old.status.leader.filter(|_| has_stopped_following)?;
    let has_timed_out = event.notes_of(old.id).any(|note| note.role_cause() == Some(RoleCause::Timeout));
    let was_leading = event.before.nodes.get(leader.index())?.led_term() == Some(old.status.epoch);
    (has_timed_out && was_leading && !is_forced_timeout(event.trace.events)).then_some(Reaction::TimedOut { leader })
}

fn has_found_leader(old: &NodeState, new: &NodeState) -> bool {
    new.status.leader.is_some_and(|leader| leader != new.id)
        && (old.status.leader, old.status.epoch) != (new.status.leader, new.status.epoch)
}

pub(super) fn detect(event: &Event<'_>) -> Vec<NodeReaction> {
    let position = event.sim.steps();
    let mut reactions = Vec::new();
    let has_acted = |node| event.trace.events.iter().any(|trace_event| trace_event.replica == node);
    for (old, new) in event.nodes().filter(|(old, new)| old.is_running && new.is_running && has_acted(new.id)) {
        let rejections =
            rejections(event, new.id).filter(|rejection| !matches!(rejection, Rejection::LateMessage { .. }));
        let own_reactions = rejections
            .map(Reaction::Rejected)
            .chain(reaction_to_message(event, old, new))
            .chain(timeout(event, old, new))
            .chain(has_found_leader(old, new).then_some(Reaction::FoundLeader));
        reactions.extend(own_reactions.map(|reaction| NodeReaction { position, node: new.id, reaction }));
    }
    reactions
}
