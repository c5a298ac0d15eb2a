//! Presents the replay of an imported log like a simulation: it builds the cluster view's [`Scene`], the narration and
//! the timeline of leaders from what the lines show.
//!
//! In a [`Replay`], `minds()` are the inferred states of the nodes, `turns` their role changes, and `faults` the
//! violations found.

use crate::app::stage::cluster::view::badges::Badges;
use crate::app::stage::cluster::view::messages::{Flight, MessageStyle};
use crate::app::stage::cluster::view::scene::{Node, Scene};
use crate::app::stage::timeline::view::leader_timeline::{Campaign, LeaderPeriod, LeaderTimeline};
use crate::order::Order;
use crate::raft::{ReplicaId, ReplicaSet, RoleKind, Rpc, Traffic};
use crate::report::logs::names::{node_name, plain, response_outcome, trace_family, trace_terminology};
use crate::report::logs::standing::listed_names;
use crate::report::narration::summary::Narration;
use crate::report::rpc::MessageName;
use crate::report::wording::language;
use crate::text::{Phrases, Terminology, log_event};
use crate::trace::{Format, InferredNode, Kind, Message, MessageInFlight, Replay, Standing, Trace};
use crate::{label, tr};
use std::rc::Rc;

/// The timeline has at most this many marks of each kind, however long the log is.
const MARKS_MAX: u64 = 400;
/// The scale divides the timeline into this many parts, each of whole seconds.
const SCALE_PARTS: u64 = 6;

/// The terminology of the protocol that wrote a trace.
#[must_use]
pub fn words(replay: &Replay) -> &'static Terminology {
    trace_terminology(&replay.trace)
}

/// The phrases for the protocol that wrote a trace.
pub(super) fn phrases(replay: &Replay) -> Phrases {
    language().for_family(trace_family(&replay.trace))
}

/// The word for a node that has logged nothing since the others lost contact with it.
pub(crate) fn silent_label() -> &'static str {
    language().label("trace-silent")
}

/// The word for a node that is down. A log does not always show whether it crashed or shut down.
pub(crate) fn stopped_label() -> &'static str {
    language().label("trace-stopped")
}

/// The nodes that have joined the cluster by now, each with the state that the log implies for it.
pub(crate) fn joined_nodes(replay: &Replay) -> impl Iterator<Item = (ReplicaId, &InferredNode)> {
    (0..).map(ReplicaId).zip(replay.minds()).filter(|&(id, _)| replay.has_joined(id))
}

/// A node's role and term, from its own lines or, for a leader, from those of its followers.
pub(crate) fn role_and_term(replay: &Replay, id: ReplicaId) -> (Option<RoleKind>, Option<u32>) {
    let inferred_node = &replay.minds()[id.index()];
    match replay.leadership() {
        Some(election) if election.leader == Some(id) => (Some(RoleKind::Leader), election.term),
        // A former leader that restarts or resumes logs a few lines before it logs its new role.
        current_leadership
            if replay.trace.format.is_known_system()
                && inferred_node.role == Some(RoleKind::Leader)
                && current_leadership.is_none_or(|election| election.term != inferred_node.term) =>
        {
            (None, inferred_node.term)
        }
        // A hashicorp/raft follower does not log the terms that it adopts.
        _ if replay.trace.format == Format::Hashicorp && inferred_node.role == Some(RoleKind::Follower) => {
            (inferred_node.role.filter(|_| !inferred_node.is_down && !replay.is_silent(id)), None)
        }
        _ => (inferred_node.role.filter(|_| !inferred_node.is_down && !replay.is_silent(id)), inferred_node.term),
    }
}

/// The voters according to the node with the highest term that has logged them; the leader takes precedence within a
/// term. If no node has logged them, all nodes are voters.
pub(crate) fn voters(replay: &Replay) -> ReplicaSet {
    let logged_voters = replay
        .minds()
        .iter()
        .filter(|node| node.voters.is_some_and(|voters| !voters.is_empty()))
        .max_by_key(|node| (node.term, node.role == Some(RoleKind::Leader), node.voters.map(ReplicaSet::len)))
        .and_then(|node| node.voters);
    // hashicorp/raft logs its configuration only at startup, so it may be outdated and is ignored.
    logged_voters
        .filter(|_| replay.trace.format != Format::Hashicorp)
        .unwrap_or_else(|| joined_nodes(replay).map(|(id, _)| id).collect())
}

/// The content of the cluster view at the replay's position.
#[must_use]
pub fn scene(replay: &Replay) -> Scene {
    let (terminology, voters) = (words(replay), voters(replay));
    let has_violation =
        |id: ReplicaId| replay.faults.iter().any(|fault| fault.node == id && fault.event < replay.position());
    let node = |(id, inferred_node): (ReplicaId, &InferredNode)| {
        let (role, known_term) = role_and_term(replay, id);
        let is_unknown = role.is_none() && !inferred_node.is_down;
        let is_observer = !voters.contains(id);
        let status = if replay.is_silent(id) {
            silent_label()
        } else if inferred_node.is_down {
            stopped_label()
        } else if is_unknown {
            ""
        } else {
            phrases(replay).node_state(role, None)
        };
        let has_votes = role == Some(RoleKind::Candidate) && !inferred_node.granted.is_empty();
        let term = known_term.unwrap_or(0);
        let name = &replay.trace.names[id.index()];
        Rc::new(Node {
            badges: Badges { name: replay.trace.names.get(id.index()).cloned(), ..Badges::default() },
            id,
            label: crate::report::logs::names::label(&replay.trace.names, name),
            name: plain(&replay.trace, &phrases(replay).replica_name(id, status, known_term, false, None)),
            hint: String::new(),
            // A node whose role is unknown is drawn as unattached.
            role: role.or(is_unknown.then_some(RoleKind::Unattached)),
            state_word: status,
            is_observer,
            is_paused: false,
            is_in_violation: has_violation(id),
            term,
            term_word: terminology.epoch,
            // A log does not show the election timer, so the node has no timer ring.
            timer: None,
            // The votes that it has, including its own even if that was not logged, and the majority that it needs.
            votes: has_votes.then(|| {
                (inferred_node.granted.len() + u32::from(!inferred_node.granted.contains(id)), voters.len() / 2 + 1)
            }),
        })
    };
    let mut nodes: Vec<Rc<Node>> = joined_nodes(replay).map(node).collect();
    nodes.order_by_key(|node| node.is_observer);
    Scene {
        observers: nodes.iter().filter(|node| node.is_observer).count(),
        nodes,
        flights: replay
            .in_flight()
            .filter(|message| message.message.from != message.message.to)
            .map(|message| Rc::new(flight(replay, message)))
            .collect(),
        groups: Vec::new(),
        links: Vec::new(),
        client: None,
        changed_rules_notice: String::new(),
        filtered_count: 0,
    }
}

/// The label of a message, such as `RequestVote t3`, and the outcome if it is a response.
pub(crate) fn message_name(trace: &Trace, message: &Message) -> MessageName {
    let is_kafka = trace.format == Format::Kafka;
    let rpc = if is_kafka && message.kind == Kind::Vote { Some(Rpc::Vote) } else { log_event::rpc(message.kind) };
    let name = rpc.map_or_else(|| log_event::rpc_name(message.kind), Rpc::name);
    let term_prefix = if is_kafka { 'e' } else { 't' };
    // Systems log the node's own term with a pre-vote, not the term in the message.
    let term = message.term.filter(|_| message.kind != Kind::PreVote || !trace.format.is_known_system());
    let outcome = message.is_answer.then(|| response_outcome(message));
    MessageName {
        rpc,
        name: name.into(),
        title: term.map_or_else(|| name.into(), |term| format!("{name} {term_prefix}{term}")),
        has_term: term.is_some(),
        outcome,
    }
}

/// The accessible name of a message.
pub(crate) fn describe(trace: &Trace, message: &Message) -> String {
    let (from, to) = (node_name(trace, message.from), node_name(trace, message.to));
    label!("rpc-from-to", rpc = message_name(trace, message).line(), from = from, to = to)
}

/// A message as the cluster view animates it.
fn flight(replay: &Replay, in_flight: &MessageInFlight) -> Flight {
    let message = &in_flight.message;
    let name = &message_name(&replay.trace, message);
    let is_routine = matches!(message.kind, Kind::Append | Kind::Heartbeat) && message.ok != Some(false);
    let style = match (message.is_answer, is_routine && message.entries.unwrap_or(0) == 0) {
        (false, true) => MessageStyle::Heartbeat,
        (false, false) => MessageStyle::Request,
        (true, true) => MessageStyle::HeartbeatResponse,
        (true, false) => MessageStyle::Response,
    };
    let time_us = |event_index: usize| replay.trace.events.get(event_index).map_or(0, |event| event.at_us);
    let sent_us = time_us(in_flight.sent);
    let arrives_us = time_us(in_flight.ends()).max(sent_us + 1);
    let term = message.term.unwrap_or(0);
    // If the log gives only the number of entries, draw up to three, in the message's term.
    let entry_terms = if message.terms.is_empty() {
        vec![term; message.entries.unwrap_or(0).min(3) as usize]
    } else {
        message.terms.clone()
    };
    Flight {
        name: None,
        from: message.from,
        to: message.to,
        number: u32::try_from(in_flight.sent).unwrap_or(u32::MAX),
        style,
        text: name.into(),
        label: describe(&replay.trace, message),
        is_altered: false,
        entries: entry_terms,
        term,
        flight_us: (sent_us, arrives_us),
        is_rejection: message.ok == Some(false),
        // A message that never arrives is lost, but the log does not say how far it got.
        lost: in_flight.arrives.is_none().then_some(None),
        held: None,
        is_routine: message.kind == Kind::Heartbeat,
        traffic: if name.rpc.is_some_and(Rpc::is_vote) { Traffic::Votes } else { Traffic::Entries },
        rpc: name.rpc,
    }
}

/// The narration at the replay's position.
#[must_use]
pub fn narration(replay: &Replay) -> Narration {
    let leader_and_term = |(id, _): (ReplicaId, &InferredNode)| match role_and_term(replay, id) {
        (Some(RoleKind::Leader), term) => Some((id, term?)),
        _ => None,
    };
    let mut leaders: Vec<_> = joined_nodes(replay).filter_map(leader_and_term).collect();
    leaders.order_by_key(|&(_, term)| std::cmp::Reverse(term));
    let headline = match replay.leadership().and_then(|election| Some((election.leader?, election.term))) {
        // Two nodes lead the highest term, which violates Election Safety.
        _ if matches!(leaders[..], [(_, highest_term), (_, second_term), ..] if highest_term == second_term) => {
            phrases(replay).leaders(&leaders)
        }
        Some((leader, Some(epoch))) => {
            let phrases = phrases(replay);
            tr!(for phrases, "headline-leads", leader, term = phrases.term(epoch)).capital()
        }
        Some((leader, None)) => tr!("trace-event-is-leader", node = log_event::node(leader)),
        None if replay.assumes_outage() => match replay.outage().and_then(|election| election.standing) {
            Some(Standing::Open { leaderless, .. }) if !leaderless.is_empty() => {
                tr!("trace-assumed-not-cut-off", nodes = listed_names(&replay.trace, leaderless))
            }
            _ => tr!("trace-assumed-no-leader"),
        },
        None if replay.outage().is_some() => tr!("trace-no-leader"),
        None => tr!("trace-leader-unknown"),
    };
    let last_event_sentence = replay.last().map(|event| match replay.new_voters() {
        Some(voters) if !voters.is_empty() => language().new_voters(event.node, voters),
        _ => log_event::describe(language(), words(replay).epoch, event),
    });
    Narration { headline, brief: last_event_sentence.unwrap_or_default(), ..Narration::default() }
}

/// The timeline. Marks that would be drawn on top of each other are merged.
#[must_use]
pub fn leadership_timeline(replay: &Replay) -> LeaderTimeline {
    let time_us = |event_index: usize| replay.trace.events[event_index].at_us;
    let log_end_us = replay.trace.events.last().map_or(0, |event| event.at_us);
    let tick_interval_us = log_end_us.div_ceil(SCALE_PARTS).max(1).next_multiple_of(1_000_000);
    let mut timeline = LeaderTimeline {
        known_us: log_end_us,
        tick_interval_us,
        until_us: tick_interval_us * SCALE_PARTS,
        ..LeaderTimeline::default()
    };
    let resolution_us = log_end_us / MARKS_MAX + 1;
    for (index, election) in replay.elections.iter().enumerate() {
        let (Some(node), term) = (election.leader, election.term.unwrap_or(0)) else { continue };
        // A leadership ends where the log loses track of it, or else with the cause of the next election.
        let next_election_start = replay.elections.get(index + 1).map(|next| next.cause_event.unwrap_or(next.event));
        let end_us = election.unknown_from.or(next_election_start).map_or(log_end_us, time_us);
        match timeline.periods.last_mut() {
            // If this leadership and the previous one together are too short to draw apart, extend the previous one.
            Some(previous_period) if end_us.saturating_sub(previous_period.span_us.0) < 2 * resolution_us => {
                previous_period.span_us.1 = end_us;
            }
            _ => {
                let labels = match election.term {
                    Some(term) => {
                        phrases(replay).leadership_labels(node, term).map(|labels| plain(&replay.trace, &labels))
                    }
                    None => std::array::from_fn(|_| node_name(&replay.trace, node)),
                };
                let span_us = (time_us(election.event), end_us);
                timeline.periods.push(LeaderPeriod { node, texts: labels, term, span_us, row: 0 });
            }
        }
    }
    let campaigns = replay.turns.iter().filter(|transition| transition.role == Some(RoleKind::Candidate));
    timeline.campaigns = campaigns
        .map(|transition| Campaign { at_us: time_us(transition.event), term: transition.term, row: 0 })
        .collect();
    timeline.campaigns.dedup_by_key(|campaign| campaign.at_us / resolution_us);
    timeline.violation_us = replay.faults.first().map(|fault| time_us(fault.event));
    timeline
}
