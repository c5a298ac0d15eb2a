//! Interleaves the events of nodes whose clocks may disagree.
//!
//! A node's own order is kept. Between nodes the earlier time goes first, but no event precedes its cause: a message
//! is sent before it arrives, and a leader is elected before another node names it.
//!
//! An event's `what` is its kind, and its `now` is the state that the node reported on that line.

use crate::calls::Calls;
use crate::format::Format;
use crate::line::{Event, EventKind, Kind, Message, Note};
use raftwerk_engine::raft::{ReplicaId, RoleKind};
use std::collections::BTreeMap;

/// The fields that identify a message: its kind, whether it is a response, its sender and receiver, and its numeric
/// fields. Messages with equal keys are assumed to arrive in the order of sending.
pub type MessageKey = (Kind, bool, [u8; 2], [Option<u64>; 5]);

pub fn message_key(message: &Message) -> MessageKey {
    let Message { kind, is_answer, from, to, term, index, log_term, entries, ok, .. } = *message;
    // Only one of the two nodes logs the candidate's last entry, so it cannot identify a vote message.
    let (index, log_term) = if matches!(kind, Kind::Vote | Kind::PreVote) { (None, None) } else { (index, log_term) };
    let numeric_fields =
        [term.map(u64::from), index, log_term.map(u64::from), entries.map(u64::from), ok.map(u64::from)];
    (kind, is_answer, [from.0, to.0], numeric_fields)
}

/// A node's progress within a term.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum TermProgress {
    Entered,
    Won,
    Transferred,
}

/// A node, a term, and how far the node has got in that term.
type Milestone = (ReplicaId, u32, TermProgress);

/// The milestones that an event reaches. Only role changes count, because a truncated log may first mention a term long
/// after the node entered it.
fn milestones(event: &Event) -> impl Iterator<Item = Milestone> {
    let progress_made: &[TermProgress] = match (&event.what, event.now.role) {
        (EventKind::State, Some(RoleKind::Leader)) => &[TermProgress::Entered, TermProgress::Won],
        (EventKind::State, Some(RoleKind::Follower | RoleKind::Candidate)) => &[TermProgress::Entered],
        (EventKind::Note(Note::Transfer), _) => &[TermProgress::Transferred],
        _ => &[],
    };
    progress_made.iter().filter_map(|&progress| Some((event.node, event.now.term?, progress)))
}

/// The milestone that another node must have reached before this event. For example, a vote for a candidate follows the
/// candidate's entry into that term.
fn required_milestone(event: &Event) -> Option<Milestone> {
    let milestone @ (node, ..) = match &event.what {
        EventKind::Note(Note::HigherTerm { from, term }) => (*from, *term, TermProgress::Entered),
        EventKind::Note(Note::TimeoutNow(from)) => (*from, event.now.term?, TermProgress::Transferred),
        EventKind::Send(vote) if vote.kind == Kind::Vote && vote.ok == Some(true) => {
            (vote.to, vote.term?, TermProgress::Entered)
        }
        _ => (event.now.leader?, event.now.term?, TermProgress::Won),
    };
    (node != event.node).then_some(milestone)
}

/// For each event, the event on another node that must precede it.
fn causes(events: &[Event], calls: &Calls, node_sequences: &[Vec<usize>], format: Format) -> Vec<Option<usize>> {
    // An event with an RPC id follows the previous line of its call. Only the others are matched by their content.
    let positions_without_id = || node_sequences.iter().flatten().filter(|&&position| !calls.has_id(position));
    let events_without_id = || positions_without_id().map(|&position| (position, &events[position]));
    // First list the causes that some event needs: the messages that arrive, and the required milestones.
    let mut send_positions: BTreeMap<MessageKey, Vec<usize>> = BTreeMap::new();
    let mut milestone_positions: BTreeMap<Milestone, Option<usize>> = BTreeMap::new();
    for (_, event) in events_without_id() {
        match &event.what {
            // Pre-votes repeat without anything that identifies the round.
            EventKind::Receive(message) if format.is_known_system() && message.kind == Kind::PreVote => {}
            EventKind::Receive(message) if message.from != message.to => {
                send_positions.insert(message_key(message), Vec::new());
            }
            _ if format.is_known_system() => {
                milestone_positions.extend(required_milestone(event).map(|milestone| (milestone, None)));
            }
            _ => {}
        }
    }
    // A node can become a follower without changing its term, so such a line enters a term only if the term has risen.
    let mut stays_in_term = vec![false; events.len()];
    for sequence in node_sequences {
        let mut term = None;
        for &position in sequence {
            let Event { what: event_kind, now: state, .. } = &events[position];
            stays_in_term[position] = state.role == Some(RoleKind::Follower)
                && term.is_none_or(|previous_term| Some(previous_term) >= state.term);
            term = state.term.or(term).filter(|_| *event_kind != EventKind::Note(Note::Gap));
        }
    }
    // Then find these causes. Going backwards leaves the earliest event of each milestone, and lets `pop` return the
    // earliest send of each message.
    let mut victories_by_term = BTreeMap::new();
    for (position, event) in events_without_id().rev() {
        if let EventKind::Send(message) = &event.what {
            send_positions.entry(message_key(message)).and_modify(|send_positions| send_positions.push(position));
        }
        for milestone @ (_, term, progress) in milestones(event).filter(|_| !stays_in_term[position]) {
            victories_by_term.extend((progress == TermProgress::Won).then_some((term, position)));
            milestone_positions.entry(milestone).and_modify(|first_position| *first_position = Some(position));
        }
    }
    let mut causes: Vec<_> = (0..events.len()).map(|position| calls.previous(position)).collect();
    for (position, event) in events_without_id() {
        causes[position] = match &event.what {
            EventKind::Receive(message) => send_positions.get_mut(&message_key(message)).and_then(Vec::pop),
            _ => required_milestone(event).and_then(|milestone @ (_, term, progress)| {
                // The log may lack the victory of the leader that this event names. The event must then still follow
                // the victory of an earlier term that has the same timestamp.
                let earlier_victory = victories_by_term.range(..term).next_back().map(|(_, &position)| position);
                let is_tied = |&earlier_victory: &usize| {
                    progress == TermProgress::Won && events[earlier_victory].at_us == event.at_us
                };
                milestone_positions.get(&milestone)?.or(earlier_victory.filter(is_tied))
            }),
        };
    }
    causes
}

/// Sorts `events` by merging `node_sequences`, which list the indexes of each node's events, and drops those in no
/// sequence. Returns the number of events that had an earlier time than their cause. If the log has only whole seconds
/// (`is_coarse`), a difference of up to one second is not counted.
pub(crate) fn interleave(
    events: &mut Vec<Event>,
    calls: &mut Calls,
    node_sequences: &[Vec<usize>],
    format: Format,
    is_coarse: bool,
) -> usize {
    let causes = causes(events, calls, node_sequences, format);
    let mut queues: Vec<&[usize]> = node_sequences.iter().map(Vec::as_slice).collect();
    // The new position of each event that has been placed.
    let mut new_positions: Vec<Option<usize>> = vec![None; events.len()];
    let (mut placed_count, mut now_us) = (0, 0);
    let tolerance_us = if is_coarse { 1_000_000 } else { 0 };
    let precedes_cause = |(event, cause): &(&Event, &Option<usize>)| {
        cause.is_some_and(|cause| event.at_us + tolerance_us < events[cause].at_us)
    };
    let moved_count = events.iter().zip(&causes).filter(precedes_cause).count();
    loop {
        // If every node waits for another, the lines contradict each other, and the earliest goes first.
        let awaits_cause = |position: usize| causes[position].is_some_and(|cause| new_positions[cause].is_none());
        let nonempty_queues = queues.iter_mut().filter(|queue| !queue.is_empty());
        let next_queue = nonempty_queues.min_by_key(|queue| (awaits_cause(queue[0]), events[queue[0]].at_us, queue[0]));
        let Some(&position) = next_queue.and_then(|queue| queue.split_off_first()) else { break };
        let event = &mut events[position];
        now_us = now_us.max(event.at_us);
        event.at_us = now_us;
        new_positions[position] = Some(placed_count);
        placed_count += 1;
    }
    drop(causes);
    calls.reorder(&new_positions, placed_count);
    // Permuted in place, because the events are most of an import's memory.
    for position in 0..events.len() {
        while let Some(new_position) = new_positions[position].filter(|&new_position| new_position != position) {
            events.swap(position, new_position);
            new_positions.swap(position, new_position);
        }
    }
    events.truncate(placed_count);
    moved_count
}
