//! The ring as one node sees it. Every node keeps its position.

use crate::app::common::view::flights::find;
use crate::app::common::view::rpc::{Namer, describe};
use crate::app::common::view::wording;
use crate::app::common::view::wording::language;
use crate::app::stage::cluster::view::badges::Badges;
use crate::app::stage::cluster::view::captions::{Caption, LastHeard};
use crate::app::stage::cluster::view::messages::{Flight, flight};
use crate::app::stage::cluster::view::picture::Picture;
use crate::app::stage::cluster::view::scene::{Client, Node, Scene, blank_node, local_node};
use crate::app::stage::viewpoint::view::observations::Observations;
use crate::executor::NEVER;
use crate::label;
use crate::raft::{AnyKind, MessageSummary, ReplicaId, RoleKind, Verdict};
use crate::session::Session;
use crate::sim::{FlightName, TraceEvent, What, client_number};
use std::rc::Rc;

/// The role that a request shows its sender to have had.
fn claimed_role(message: &MessageSummary<AnyKind>) -> Option<RoleKind> {
    Some(match (message.verdict, message.kind.rpc()?) {
        (Verdict::Asks, "AppendEntries" | "InstallSnapshot" | "BeginQuorumEpoch")
        | (Verdict::Granted | Verdict::Plain, "Fetch") => RoleKind::Leader,
        (Verdict::Asks, "RequestVote" | "Vote") => RoleKind::Candidate,
        _ => return None,
    })
}

/// Another node, drawn from the last message that it sent and the time at which that arrived.
fn other_node(session: &Session, id: ReplicaId, heard: Option<(MessageSummary<AnyKind>, u64)>) -> (Node, Badges) {
    let (words, name) = (wording::words(session), wording::node(session, id));
    let last_heard =
        heard.map_or(LastHeard::Never, |(_, at_us)| LastHeard::after(session.playhead_us().saturating_sub(at_us)));
    let when = last_heard.text();
    let word = heard
        .and_then(|(message, _)| claimed_role(&message))
        .map_or("", |role| language().condition(words, Some(role), None));
    let mut name = format!("{name}, {}", format!("{word} {when}").trim_start());
    if let Some((message, _)) = heard {
        name = label!(
            "viewpoint-heard",
            node = name,
            message = Namer::without_history(session).summary((id, id, 0), &message).line()
        );
    }
    (Node { word, ..blank_node(session, id, name) }, Badges { last_heard: Some(last_heard), ..Badges::default() })
}

fn own_node(session: &Session, id: ReplicaId) -> (Node, Badges) {
    let tally = session.sim().votes(id);
    let mut node = local_node(session, id, tally.is_none_or(|it| it.voters.contains(id)));
    node.name = format!("{}, {}", node.name, label!("viewpoint-you"));
    let votes = tally.filter(|_| node.votes.is_some()).map(|it| it.granted.intersection(it.voters.all()));
    (node, Badges { caption: Some(Caption::You), ..Badges::of_votes(session, votes.unwrap_or_default()) })
}

/// A received message is drawn up to the node. A sent one stops halfway, because the node cannot know whether it arrives.
fn arrows(session: &Session, trace: &[TraceEvent], number: u32) -> Vec<Rc<Flight>> {
    let namer = Namer::without_history(session);
    let arrow = |(number, event): (u32, &TraceEvent)| {
        let (from, to, summary, flight_us) = match event.what {
            What::Delivered { from, summary, .. } => (from, event.replica, summary, (0, 0)),
            What::Sent { to, summary, .. } => (event.replica, to, summary, (event.at_us, NEVER)),
            _ => return None,
        };
        let rpc = namer.summary((from, to, number), &summary);
        Some(Rc::new(Flight {
            label: describe(session, &rpc, from, to),
            is_quiet: false,
            ..flight(&rpc, (from, to), number, &summary, flight_us)
        }))
    };
    (number..).zip(trace).filter_map(arrow).collect()
}

impl Picture {
    /// With the messages of the node's last event.
    pub fn observed(session: &Session, seen: &Observations) -> Self {
        Self::with_messages(session, seen, &seen.last_trace(session))
    }

    /// With a message that the node has received, but has yet to handle.
    pub fn receiving(session: &Session, seen: &Observations, name @ (from, to, ..): FlightName) -> Option<Self> {
        let what = What::Delivered {
            from,
            number: 0,
            summary: find(session.sim(), name)?.message.summary(),
            is_wasted: false,
        };
        Some(Self::with_messages(session, seen, &[TraceEvent { at_us: session.playhead_us(), replica: to, what }]))
    }

    fn with_messages(session: &Session, seen: &Observations, trace: &[TraceEvent]) -> Self {
        let heard = |id| {
            trace
                .iter()
                .find_map(|event| match event.what {
                    What::Delivered { from, summary, .. } if from == id => Some((summary, event.at_us)),
                    _ => None,
                })
                .or_else(|| seen.last_heard(id))
                .filter(|_| session.sim().replica(seen.node).is_some())
        };
        let node = |id| if id == seen.node { own_node(session, id) } else { other_node(session, id, heard(id)) };
        let (nodes, badges) = session.sim().ids().map(node).map(|(node, badges)| (Rc::new(node), badges)).unzip();
        // The arrows of each event have numbers of their own, so that they are animated as new ones.
        let flights = arrows(session, trace, u32::try_from(seen.events().len() * 128).unwrap_or(0));
        let has_client = flights.iter().any(|it| client_number(it.from.max(it.to)).is_some());
        let client = has_client.then(|| Client {
            next: String::new(),
            name: label!("page-client"),
            waits: false,
            is_unsure: false,
        });
        let scene = Scene { flights, client, altered: wording::altered(session).0, ..Scene::of_nodes(nodes) };
        Self { scene, badges }
    }
}
