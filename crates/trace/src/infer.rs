//! Completes a node's events with values that follow from its neighbouring lines. For example, a line "entering leader
//! state" without a term gets the term of the campaign before it.
//!
//! An event's `what` is its kind, and `now` is the state of the node that its line reports.

use crate::format::Format;
use crate::line::{Event, EventKind, Kind, Note, ReportedState};
use crate::silence::Silences;
use raftwerk_engine::raft::{ReplicaSet, RoleKind};
use std::collections::BTreeMap;

/// A node that obeys `TimeoutNow` campaigns in the same step. One that ignores it may time out much later.
const REACTION_MAX_US: u64 = 100_000;
const SECOND_MS: u64 = 1_000;

/// Completes the events of one node. `sequence` has their indexes, in order.
pub(crate) fn infer_missing_values(events: &mut [Event], sequence: &[usize], format: Format) {
    match format {
        Format::Lines | Format::Pattern => return infer_enclosed_terms(events, sequence),
        Format::Etcd | Format::RaftRs => {
            infer_initializations(events, sequence);
            infer_requested_campaigns(events, sequence);
        }
        Format::Hashicorp => infer_leader_terms(events, sequence),
        Format::Kafka => {}
    }
    // Membership changes in real systems, so the voters are unknown until a line states them.
    if let Some(&first_position) = sequence.first() {
        events[first_position].now.voters.get_or_insert(ReplicaSet::default());
    }
}

/// Drops the lines in which a Kafka controller announces a leader, from the node's first Raft line on. They repeat its
/// changes of state, but lag. `file_sequences` has the indexes of the node's events in each file.
pub(crate) fn drop_announcements(events: &[Event], file_sequences: &mut [Vec<usize>]) {
    let is_announcement = |position: usize| events[position].what == EventKind::Note(Note::Announced);
    let is_raft_line = |&&position: &&usize| events[position].now.term.is_some() && !is_announcement(position);
    let Some(first_raft_line_us) =
        file_sequences.iter().flatten().filter(is_raft_line).map(|&position| events[position].at_us).min()
    else {
        return;
    };
    for sequence in file_sequences {
        let has_announcements = sequence.iter().any(|&position| is_announcement(position));
        let has_raft_lines = sequence.iter().any(|position| is_raft_line(&position));
        // A file with announcements but no Raft lines is the controller's own log. Its other events, which mark pauses
        // in its output, are dropped too.
        let is_redundant = |position: usize| is_announcement(position) || has_announcements && !has_raft_lines;
        sequence.retain(|&position| events[position].at_us < first_raft_line_us || !is_redundant(position));
    }
}

/// Drops the connections that a server reports as lost while it shuts down. It is closing them itself.
pub(crate) fn drop_closed_connections(events: &[Event], sequence: &mut Vec<usize>) {
    let mut is_stopping = false;
    sequence.retain(|&position| {
        match events[position].what {
            EventKind::Note(Note::ShuttingDown) => is_stopping = true,
            EventKind::Start | EventKind::Note(Note::NewServer | Note::Gap | Note::Timeout { .. }) => {
                is_stopping = false;
            }
            EventKind::Note(Note::Unreachable(_) | Note::ProbeFailed(_) | Note::RequestFailed(..)) => {
                return !is_stopping;
            }
            _ => {}
        }
        true
    });
}

/// Decides for each [`Note::Returns`] whether the node reached its leader. It did if it then stayed a follower for longer
/// than its fetch timeout, to the second. Otherwise the event names no leader, unless it is the first to name any.
pub(crate) fn settle_returns(events: &mut [Event], silences: &Silences) {
    let first_leader_at = events.iter().position(|event| event.now.leader.is_some());
    let mut next_role_us = BTreeMap::new();
    for (position, event) in events.iter_mut().enumerate().rev().filter(|(_, event)| event.now.role.is_some()) {
        let follower_until_us =
            next_role_us.insert(event.node, event.at_us).or_else(|| silences.log_end_us(event.node));
        let EventKind::Note(Note::Returns { fetch_timeout_ms }) = event.what else { continue };
        if follower_until_us > Some(event.at_us + (fetch_timeout_ms + SECOND_MS) * 1_000)
            || Some(position) == first_leader_at
        {
            event.what = EventKind::State;
        } else {
            event.now.leader = None;
        }
    }
}

/// Fills in the term of a vote or a victory that states none. If the lines before and after it both state term 5, it
/// happened in term 5 too, since terms never decrease.
fn infer_enclosed_terms(events: &mut [Event], sequence: &[usize]) {
    // The last line that stated a term: its index in `sequence`, and that term.
    let mut last_stated_term = None;
    for (end, &position) in sequence.iter().enumerate() {
        let Some(term) = events[position].now.term else { continue };
        let Some((start, _)) = last_stated_term.replace((end, term)).filter(|&(_, earlier_term)| earlier_term == term)
        else {
            continue;
        };
        for &enclosed_position in &sequence[start + 1..end] {
            let Event { what: event_kind, now: state, .. } = &mut events[enclosed_position];
            match event_kind {
                EventKind::Send(vote) if vote.kind == Kind::Vote && vote.is_answer => {
                    vote.term = vote.term.or(Some(term));
                }
                EventKind::State if state.vote.is_some() || state.role == Some(RoleKind::Leader) => {
                    state.term = Some(term);
                }
                _ => {}
            }
        }
    }
}

/// Marks a "became follower" just before a start as part of that start. etcd and raft-rs log it with the stored term.
fn infer_initializations(events: &mut [Event], sequence: &[usize]) {
    for pair in sequence.windows(2) {
        let (previous_event, next_event) = (&events[pair[0]], &events[pair[1]]);
        let is_transition =
            previous_event.what == EventKind::State && previous_event.now.role == Some(RoleKind::Follower);
        let restates_stored_term = previous_event.now.term == next_event.now.term && previous_event.now.last.is_none();
        if is_transition && next_event.what == EventKind::Start && restates_stored_term {
            (events[pair[0]].what, events[pair[0]].now) =
                (EventKind::Note(Note::Initializing), ReportedState::default());
        }
    }
}

/// Takes the timeout out of a "starting a new election" that follows `TimeoutNow`. etcd and raft-rs log that line for
/// every campaign, but this one is the old leader's request.
fn infer_requested_campaigns(events: &mut [Event], sequence: &[usize]) {
    for pair in sequence.windows(2) {
        let (request, campaign) = (&events[pair[0]], &events[pair[1]]);
        if matches!(request.what, EventKind::Note(Note::TimeoutNow(_)))
            && matches!(campaign.what, EventKind::Note(Note::Timeout { .. }))
            && campaign.at_us.abs_diff(request.at_us) <= REACTION_MAX_US
        {
            events[pair[1]].what = EventKind::State;
        }
    }
}

/// Gives each victory the term of its campaign. hashicorp/raft logs no term when a node enters the leader state. If that
/// line is missing, the tally before it is the victory, since it says "election won".
fn infer_leader_terms(events: &mut [Event], sequence: &[usize]) {
    let mut campaign_term = None;
    for (index, &position) in sequence.iter().enumerate() {
        let next_role = || sequence[index + 1..].iter().find_map(|&next| events[next].now.role);
        if matches!(events[position].what, EventKind::Note(Note::Tally(_))) && next_role() != Some(RoleKind::Leader) {
            events[position].now.role = Some(RoleKind::Leader);
        }
        let Event { what: event_kind, now: state, .. } = &mut events[position];
        match (state.role, event_kind) {
            (Some(RoleKind::Leader), _) => state.term = state.term.or(campaign_term.take()),
            (Some(RoleKind::Follower), _)
            | (_, EventKind::Start | EventKind::Note(Note::Gap | Note::Timeout { .. })) => {
                campaign_term = None;
            }
            _ => campaign_term = state.term.or(campaign_term),
        }
    }
}
