//! The sequence diagram of the *Why?* panel. It shows only the events of one [`Chain`] of causes, each as a numbered
//! marker, and the messages ([`Hop`]s) that they depend on.

use super::text::{action_at, entry_name};
use crate::app::common::view::rpc::{MessageNamer, describe};
use crate::app::common::view::wording;
use crate::app::panels::sequence::view::content::{self, End, Message, Sequence, lifelines};
use crate::app::panels::sequence::view::geometry::Marker;
use crate::cause::{Chain, Event, Hop, Link, Topic};
use crate::session::Session;
use crate::sim::{Action, Command};
use crate::text::Sentence;
use crate::tr;

/// The few words beside an event's marker; empty if it needs none.
fn caption(session: &Session, chain_link: &Link) -> Sentence {
    let (phrases, name) = (wording::phrases(session), |entry| entry_name(session, entry));
    match chain_link.event {
        Event::StartedElection { term, .. } => tr!("caption-candidate", term = phrases.term(term)),
        Event::Voted { is_second: true, .. } => tr!("caption-voted-again"),
        Event::Voted { .. } => tr!("caption-voted"),
        Event::Elected { lacks: Some(entry), .. } => tr!("caption-leader-without", entry = name(entry)),
        Event::Elected { term, .. } => tr!("caption-leader", term = phrases.term(term)),
        Event::SteppedDown { .. } | Event::Resigned { .. } => tr!("caption-stepped-down"),
        Event::Appended { entry, .. } | Event::Stored { entry, .. } => tr!("caption-appended", entry = name(entry)),
        Event::Committed { entry, .. } | Event::LearnedCommit { entry, .. } => {
            tr!("caption-committed", entry = name(entry))
        }
        Event::Lost { entry, .. } => tr!("caption-lost", entry = name(entry)),
        Event::Sent { .. } | Event::Unheard { .. } | Event::Voters { .. } | Event::Leaderless => Sentence::default(),
        Event::RequestedPreVotes { .. } => tr!("caption-pre-vote"),
        Event::Waiting { .. } => tr!("caption-waiting"),
        Event::Request { .. } => tr!("caption-request"),
        Event::Setting { .. } | Event::Premise { .. } => tr!("caption-setting"),
        Event::Repaired { .. } => tr!("caption-repair"),
        Event::Read { .. } => tr!("caption-read"),
        Event::Violated => tr!("caption-violated"),
        Event::Stalled => tr!("caption-stalled"),
        Event::Fault { .. } | Event::Other => match action_at(session, chain_link.step) {
            Some(Action::Command(Command::Crash { .. })) => tr!("sequence-crash"),
            Some(Action::Command(Command::Restart { .. })) => tr!("sequence-restart"),
            Some(Action::Command(Command::Pause { .. })) => tr!("sequence-pause"),
            Some(Action::Command(Command::Resume { .. })) => tr!("sequence-resume"),
            Some(Action::Command(Command::Partition { .. })) => tr!("caption-partition"),
            _ if chain_link.is_cause => tr!("caption-fault"),
            _ => Sentence::default(),
        },
    }
}

/// The diagram, and a marker for each event of the chain.
#[must_use]
pub fn diagram(session: &Session, chain: &Chain, cursor_position: u64) -> (Sequence, Vec<Marker>) {
    // The delivered messages come first in this list, and then the lost ones.
    let mut hops: Vec<Hop> = Vec::new();
    for &hop in chain.links.iter().flat_map(|chain_link| &chain_link.hops) {
        if !hops.contains(&hop) {
            hops.push(hop);
        }
    }
    // Of the messages that were lost between two nodes, only the last is drawn.
    let delivered_count = hops.len();
    for &hop in chain.links.iter().flat_map(|chain_link| chain_link.lost.iter().rev()) {
        if hops[delivered_count..].iter().all(|drawn| (drawn.from, drawn.to) != (hop.from, hop.to)) {
            hops.push(hop);
        }
    }
    let message_steps = hops.iter().flat_map(|hop| [hop.sent, hop.delivered]);
    let mut steps: Vec<u64> = chain.links.iter().map(|chain_link| chain_link.step).chain(message_steps).collect();
    steps.sort();
    steps.dedup();

    let mut lifelines = lifelines(session, steps[0], steps[steps.len() - 1]);
    let is_involved = |id| {
        let mentions_node = |chain_link: &Link| match chain_link.event {
            Event::Unheard { nodes, to, .. } => nodes.union(to).iter().any(|node| node == id),
            _ => false,
        };
        chain.links.iter().any(|chain_link| chain_link.node == Some(id) || mentions_node(chain_link))
            || hops.iter().any(|hop| hop.from == id || hop.to == id)
    };
    // With more than three nodes, hide the uninvolved ones, provided that at least two remain. A stall depends on how
    // many nodes are available, so its diagram keeps all lifelines.
    if lifelines.len() > 3
        && chain.topic != Topic::Stall
        && lifelines.iter().filter(|lifeline| is_involved(lifeline.id)).count() > 1
    {
        lifelines.retain(|lifeline| is_involved(lifeline.id));
    }
    for lifeline in &mut lifelines {
        lifeline.name = wording::node(session, lifeline.id);
        // A role that began between two events of the diagram is drawn from the later one.
        for (step, _) in lifeline.phases.iter_mut().filter(|(step, _)| *step >= steps[0]) {
            *step = steps[steps.partition_point(|drawn_step| drawn_step < step)];
        }
    }

    let namer = MessageNamer::since(session, 0);
    let message = |(index, hop): (usize, &Hop)| {
        let id = (hop.from, hop.to, hop.number);
        let rpc = namer.name_summary(id, &hop.summary);
        let description = describe(session, &rpc, hop.from, hop.to);
        let end = if index < delivered_count { End::Delivered(hop.delivered) } else { End::Lost(hop.delivered) };
        Message { id, rpc, description, term: hop.summary.epoch, is_heartbeat: false, sent: Some(hop.sent), end }
    };
    let sequence = Sequence {
        lifelines,
        events: steps.iter().map(|&step| content::Event { step, at_us: 0, note: None }).collect(),
        messages: hops.iter().enumerate().map(message).collect(),
        omitted: 0,
        here: cursor_position,
    };
    let marker = |chain_link: &Link| Marker {
        step: chain_link.step,
        node: chain_link.node,
        caption: wording::plain(session, &caption(session, chain_link)),
        is_cause: chain_link.is_cause || chain_link.remark.is_some(),
    };
    (sequence, chain.links.iter().map(marker).collect())
}
