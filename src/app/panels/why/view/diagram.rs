//! The sequence diagram of the *Why?* panel. It shows only the events of one [`Chain`] of causes, each as a numbered
//! marker, and the messages ([`Hop`]s) that they depend on.

use crate::app::panels::sequence::view::content::{self, End, Message, Sequence, lifelines};
use crate::app::panels::sequence::view::geometry::Marker;
use crate::cause::{Chain, Event, Hop, Link, Topic};
use crate::order::Order;
use crate::report::rpc::{MessageNamer, accessible_name};
use crate::report::why::text::{action_at, entry_name};
use crate::report::wording;
use crate::session::Session;
use crate::sim::Command;
use crate::text::Sentence;
use crate::tr;

/// The few words beside an event's marker; empty if it needs none.
fn caption(session: &Session, chain_link: &Link) -> Sentence {
    let (phrases, name_entry) = (wording::phrases(session), |entry| entry_name(session, entry));
    match chain_link.event {
        Event::StartedElection { term, .. } => tr!("caption-candidate", term = phrases.term(term)),
        Event::Voted { is_second: true, .. } => tr!("caption-voted-again"),
        Event::Voted { .. } => tr!("caption-voted"),
        Event::Elected { lacks: Some(entry), .. } => tr!("caption-leader-without", entry = name_entry(entry)),
        Event::Elected { term, .. } => tr!("caption-leader", term = phrases.term(term)),
        Event::SteppedDown { .. } | Event::Resigned { .. } => tr!("caption-stepped-down"),
        Event::Appended { entry, .. } | Event::Stored { entry, .. } => {
            tr!("caption-appended", entry = name_entry(entry))
        }
        Event::Committed { entry, .. } | Event::LearnedCommit { entry, .. } => {
            tr!("caption-committed", entry = name_entry(entry))
        }
        Event::Lost { entry, .. } => tr!("caption-lost", entry = name_entry(entry)),
        Event::Rejected { .. } => tr!("caption-rejected"),
        Event::Defeated { .. } => tr!("caption-defeated"),
        Event::Conceded { .. } => tr!("caption-conceded"),
        Event::FetchedFromItself { .. }
        | Event::Sent { .. }
        | Event::Unheard { .. }
        | Event::Voters { .. }
        | Event::Leaderless => Sentence::default(),
        Event::RequestedPreVotes { .. } => tr!("caption-pre-vote"),
        Event::Waiting { .. } | Event::Pending { .. } => tr!("caption-waiting"),
        Event::GaveUp { .. } => tr!("caption-gives-up"),
        Event::Request { .. } => tr!("caption-request"),
        Event::Setting { .. } | Event::Premise { .. } => tr!("caption-setting"),
        Event::Repaired { .. } => tr!("caption-repair"),
        Event::Read { .. } => tr!("caption-read"),
        Event::Violated => tr!("caption-violated"),
        Event::Stalled => tr!("caption-stalled"),
        Event::Fault { .. } | Event::Other => match action_at(session, chain_link.step) {
            Some(Command::Crash { .. }) => tr!("sequence-crash"),
            Some(Command::Restart { .. }) => tr!("sequence-restart"),
            Some(Command::Pause { .. }) => tr!("sequence-pause"),
            Some(Command::Resume { .. }) => tr!("sequence-resume"),
            Some(Command::Partition { .. }) => tr!("caption-partition"),
            _ if chain_link.is_cause => tr!("caption-fault"),
            _ => Sentence::default(),
        },
    }
}

/// The diagram, and a marker for each event of the chain.
#[must_use]
pub fn diagram(session: &Session, cause_chain: &Chain, cursor_position: u64) -> (Sequence, Vec<Marker>) {
    // The delivered messages come first in this list, and then the lost ones.
    let mut hops: Vec<Hop> = Vec::new();
    for &hop in cause_chain.links.iter().flat_map(|chain_link| &chain_link.hops) {
        if !hops.contains(&hop) {
            hops.push(hop);
        }
    }
    // Of the messages that were lost between two nodes, only the last is drawn.
    let delivered_count = hops.len();
    for &hop in cause_chain.links.iter().flat_map(|chain_link| chain_link.lost_hops.iter().rev()) {
        if hops[delivered_count..].iter().all(|drawn_hop| (drawn_hop.from, drawn_hop.to) != (hop.from, hop.to)) {
            hops.push(hop);
        }
    }
    let message_steps = hops.iter().flat_map(|hop| [hop.sent_step, hop.delivered_step]);
    let mut drawn_steps: Vec<u64> =
        cause_chain.links.iter().map(|chain_link| chain_link.step).chain(message_steps).collect();
    drawn_steps.order();
    drawn_steps.dedup();

    let mut lifelines = lifelines(session, drawn_steps[0], drawn_steps[drawn_steps.len() - 1]);
    let is_involved = |id| {
        let mentions_node = |chain_link: &Link| match chain_link.event {
            Event::Unheard { nodes, to, .. } => nodes.union(to).iter().any(|node| node == id),
            _ => false,
        };
        cause_chain.links.iter().any(|chain_link| chain_link.node == Some(id) || mentions_node(chain_link))
            || hops.iter().any(|hop| hop.from == id || hop.to == id)
    };
    // With more than three nodes, hide the uninvolved ones, provided that at least two remain. A stall depends on how
    // many nodes are available, so its diagram keeps all lifelines.
    if lifelines.len() > 3
        && cause_chain.topic != Topic::Stall
        && lifelines.iter().filter(|lifeline| is_involved(lifeline.id)).count() > 1
    {
        lifelines.retain(|lifeline| is_involved(lifeline.id));
    }
    for lifeline in &mut lifelines {
        lifeline.name = wording::node(session, lifeline.id);
        // A role that began between two events of the diagram is drawn from the later one.
        for (step, _) in lifeline.phases.iter_mut().filter(|(step, _)| *step >= drawn_steps[0]) {
            *step = drawn_steps[drawn_steps.partition_point(|drawn_step| drawn_step < step)];
        }
    }

    let namer = MessageNamer::since(session, 0);
    let message_of_hop = |(index, hop): (usize, &Hop)| {
        let id = (hop.from, hop.to, hop.number);
        let rpc = namer.name_summary(id, &hop.summary);
        let description = accessible_name(session, &rpc, hop.from, hop.to);
        let end =
            if index < delivered_count { End::Delivered(hop.delivered_step) } else { End::Lost(hop.delivered_step) };
        Message { id, rpc, description, term: hop.summary.epoch, is_heartbeat: false, sent: Some(hop.sent_step), end }
    };
    let sequence = Sequence {
        lifelines,
        events: drawn_steps.iter().map(|&step| content::Event { step, at_us: 0, note: None }).collect(),
        messages: hops.iter().enumerate().map(message_of_hop).collect(),
        omitted: 0,
        here: cursor_position,
    };
    let marker_of_link = |chain_link: &Link| Marker {
        step: chain_link.step,
        node: chain_link.node,
        caption: wording::plain(session, &caption(session, chain_link)),
        is_cause: chain_link.is_cause || chain_link.remark.is_some(),
    };
    (sequence, cause_chain.links.iter().map(marker_of_link).collect())
}
