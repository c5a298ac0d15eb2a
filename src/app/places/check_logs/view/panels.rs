//! Builds the state table, the sequence diagram and the time axis for the replay of an imported log, in the same types
//! as for a simulation.

use super::replay::{describe, joined_nodes, message_name, phrases, role_and_term, silent_label, stopped_label};
use crate::app::panels::sequence::view::content::{End, Event, Lifeline, Message, Sequence};
use crate::app::stage::node_table::view::variables::{StateCell, StateTable, Variable};
use crate::app::stage::timeline::view::leader_timeline::{Axis, LeaderTimeline};
use crate::label;
use crate::raft::{ReplicaId, RoleKind};
use crate::report::logs::duration::duration;
use crate::report::logs::names::heading;
use crate::trace::{self, Clock, EventKind, Format, InferredNode, Kind, MessageInFlight, Note, Replay};

const UNKNOWN: &str = "?";

fn node_name(replay: &Replay, id: ReplicaId) -> String {
    heading(&replay.trace.names, &replay.trace.names[id.index()])
}

/// The variables that the log shows at the current moment. Cells that differ from `previous_table` are marked.
#[must_use]
pub fn state_table(replay: &Replay, previous_table: &StateTable) -> StateTable {
    let nodes: Vec<_> = joined_nodes(replay).map(|(id, _)| (id, node_name(replay, id))).collect();
    let mut variables = Vec::new();
    let mut add_row = |name: &str, read_value: &dyn Fn(ReplicaId, &InferredNode) -> Option<String>| {
        let old_variable: Option<&Variable> =
            previous_table.variables.get(variables.len()).filter(|_| previous_table.nodes == nodes);
        let cell = |(column, (id, inferred_node)): (usize, _)| {
            let value = read_value(id, inferred_node).unwrap_or_else(|| UNKNOWN.to_owned());
            StateCell {
                old: old_variable
                    .map(|old_variable| old_variable.cells[column].value.clone())
                    .filter(|old_value| *old_value != value),
                value,
            }
        };
        variables.push(Variable { name: name.to_owned(), cells: joined_nodes(replay).enumerate().map(cell).collect() });
    };
    let [term_label, vote_label, leader_label, last_index_label, commit_label] = match replay.trace.format {
        Format::Kafka => ["leaderEpoch", "votedId", "leaderId", "logEndOffset", "highWatermark"],
        _ => ["currentTerm", "votedFor", "leaderId", "lastLogIndex", "commitIndex"],
    };
    let role_of = |id| role_and_term(replay, id).0;
    let term_of = |id| role_and_term(replay, id).1;
    // A vote or a leader is stored with its term, and is shown only while the node is still in that term.
    let name_if_current = |id, value: Option<(u32, ReplicaId)>| {
        value.filter(|&(term, _)| Some(term) == term_of(id)).map(|(_, node)| node_name(replay, node))
    };
    add_row(&label!("state-role"), &|id, inferred_node| match role_of(id) {
        None if replay.is_silent(id) => Some(silent_label().to_owned()),
        None if inferred_node.is_down => Some(stopped_label().to_owned()),
        role => Some(phrases(replay).node_state(Some(role?), None).to_owned()),
    });
    add_row(term_label, &|id, _| Some(term_of(id)?.to_string()));
    add_row(vote_label, &|id, inferred_node| name_if_current(id, inferred_node.voted));
    add_row(leader_label, &|id, inferred_node| {
        name_if_current(id, inferred_node.leader.filter(|_| role_of(id).is_some()))
    });
    add_row(last_index_label, &|id, inferred_node| {
        let last_index = inferred_node.last.filter(|_| replay.knows_log(id))?;
        Some(if inferred_node.may_have_more { format!("≥{last_index}") } else { last_index.to_string() })
    });
    add_row(commit_label, &|_, inferred_node| {
        Some(inferred_node.commit.filter(|_| replay.shows_replication())?.to_string())
    });
    StateTable { nodes, variables }
}

/// The label beside an event on its node's lifeline, for a start, a timeout and the like.
fn lifeline_note(replay: &Replay, event: &trace::Event) -> Option<String> {
    Some(match event.what {
        EventKind::Start | EventKind::Note(Note::NewServer) => label!("trace-note-start"),
        EventKind::Stop => label!("trace-note-stop"),
        EventKind::Note(Note::ShuttingDown) => label!("trace-note-shutdown"),
        EventKind::Note(Note::Timeout { .. }) => label!("trace-note-timeout"),
        EventKind::Note(Note::Transfer) => label!("trace-note-transfer"),
        EventKind::Note(Note::TimeoutNow(_)) => "TimeoutNow".to_owned(),
        EventKind::Note(Note::Unreachable(peer)) => label!("trace-note-unreachable", peer = node_name(replay, peer)),
        _ => return None,
    })
}

/// The diagram of up to `event_count` events around the current one.
#[must_use]
pub fn sequence(replay: &Replay, event_count: usize) -> Sequence {
    let events = &replay.trace.events;
    // A sixth of the diagram shows what comes after the current event.
    let end = (replay.position() + event_count / 6).max(event_count).min(events.len());
    // The diagram numbers its steps from 1, so that step 0 is the time before the first event.
    let (start, step_of) = (end.saturating_sub(event_count), |event_index: usize| event_index as u64 + 1);
    // The changes of role up to the diagram's end.
    let transitions = &replay.turns[..replay.turns.partition_point(|transition| transition.event < end)];
    let lifeline = |(id, _): (ReplicaId, &InferredNode)| {
        // Each phase is its first step, with a role and a term. They are collected backwards from the diagram's end.
        let mut phases = Vec::new();
        for transition in transitions.iter().rev().filter(|transition| transition.node == id) {
            // A crashed leader logs no change of role, so its phase ends at the cause of the next election.
            let next_election =
                replay.elections.get(replay.elections.partition_point(|election| election.event <= transition.event));
            let deposed_step = next_election
                .filter(|_| transition.role == Some(RoleKind::Leader))
                .and_then(|election| election.cause_event)
                .map(step_of);
            let phase_end_step = phases.last().map_or(step_of(end), |&(next_phase_step, _)| next_phase_step);
            phases.extend(
                deposed_step
                    .filter(|&first_step| first_step < phase_end_step)
                    .map(|first_step| (first_step, (None, transition.term))),
            );
            phases.push((step_of(transition.event), (transition.role, transition.term)));
            if transition.event < start {
                break;
            }
        }
        // Before its first transition, a node's role is unknown. Of the phases that began before the diagram, only the
        // latest is kept.
        phases.push((0, (None, 0)));
        phases.truncate(
            phases.iter().position(|&(first_step, _)| first_step < step_of(start)).map_or(0, |first| first + 1),
        );
        phases.reverse();
        Lifeline { id, name: node_name(replay, id), phases }
    };
    let message = |in_flight: &MessageInFlight| {
        let message = &in_flight.message;
        let arrival = in_flight.arrives.filter(|&event_index| event_index < end && replay.shows_arrival(in_flight));
        Message {
            id: (message.from, message.to, u32::try_from(in_flight.sent).unwrap_or(u32::MAX)),
            rpc: message_name(&replay.trace, message),
            description: describe(&replay.trace, message),
            term: message.term.unwrap_or(0),
            is_heartbeat: message.kind == Kind::Heartbeat,
            sent: Some(step_of(in_flight.sent)),
            end: match in_flight.arrives {
                None => End::Lost(step_of(in_flight.sent)),
                Some(_) => arrival.map_or(End::InFlight, |event_index| End::Delivered(step_of(event_index))),
            },
        }
    };
    let sent_messages = replay.flying[replay.flying.partition_point(|in_flight| in_flight.sent < start)..]
        .iter()
        .take_while(|in_flight| in_flight.sent < end);
    let is_drawn = |in_flight: &&MessageInFlight| {
        in_flight.message.from != in_flight.message.to
            && replay.has_joined(in_flight.message.from)
            && replay.has_joined(in_flight.message.to)
    };
    let event = |index: usize| {
        let event = &events[index];
        let note = lifeline_note(replay, event).filter(|_| replay.has_joined(event.node));
        Event { step: step_of(index), at_us: event.at_us, note: note.map(|note| (event.node, note)) }
    };
    Sequence {
        lifelines: joined_nodes(replay).map(lifeline).collect(),
        events: (start..end).map(event).collect(),
        messages: sent_messages.filter(is_drawn).map(message).collect(),
        omitted: 0,
        here: replay.position() as u64,
    }
}

/// The labels of the timeline: the time at each tick, and the length of each outage that is wide enough for a label.
#[must_use]
pub fn axis(replay: &Replay, clock: Option<Clock>, timeline: &LeaderTimeline) -> Axis {
    const DAY_US: u64 = 86_400_000_000;
    // `23:01:02`, or `03-04 23:01` if the timeline spans more than a day.
    let tick_label = |at_us: u64| {
        let time = clock?.time(at_us);
        let time = if time.contains(':') { time[..8].to_owned() } else { time };
        Some(match clock?.date(at_us).filter(|_| timeline.until_us > DAY_US) {
            Some(date) => format!("{} {}", &date[date.len() - 5..], &time[..5]),
            None => time,
        })
    };
    let outages = replay.elections.iter().filter_map(|election| {
        // An outage is normally measured from the first line that shows it. If the whole cluster was down, that line is
        // near its end, so use its longest possible extent if it begins where the logs fall silent.
        let upper_bound = election.longest.filter(|_| matches!(election.cause, trace::Cause::ClusterRestart(_)));
        let upper_bound = upper_bound.filter(|interval| replay.trace.events[interval.from].what.is_pause());
        let length_us = upper_bound
            .map(|interval| interval.length_us(&replay.trace.events))
            .or(election.leaderless_us(&replay.trace.events));
        // An outage gets a label if the log proves a bound for it, and it covers more than 1/40 of the timeline.
        let length_us =
            length_us.filter(|&us| us > timeline.until_us / 40 && election.shortest.or(election.longest).is_some())?;
        let (end_us, text) = (replay.trace.events[election.event].at_us, duration(&replay.trace, clock, election)?);
        Some(((end_us - length_us, end_us), [label!("trace-outage", duration = text.as_str()), text]))
    });
    let tick_times_us =
        (0..).map(|tick_index| tick_index * timeline.tick_interval_us).take_while(|&us| us <= timeline.until_us);
    Axis { ticks: tick_times_us.filter_map(tick_label).collect(), outages: outages.collect() }
}
