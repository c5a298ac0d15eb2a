//! The cluster view [as one node sees it](crate::app::stage::viewpoint). That node is drawn in full. The others keep
//! their positions, but show only when they were last heard, and the role that their last message implied.

use crate::app::stage::cluster::view::badges::Badges;
use crate::app::stage::cluster::view::ballot::Ballot;
use crate::app::stage::cluster::view::captions::{Caption, LastHeard};
use crate::app::stage::cluster::view::messages::{Flight, basic_flight};
use crate::app::stage::cluster::view::scene::{Client, Node, Scene, blank_node, local_node};
use crate::app::stage::viewpoint::view::observations::Observations;
use crate::executor::NEVER;
use crate::label;
use crate::raft::{AnyKind, MessageSummary, ReplicaId, RoleKind, Rpc, Verdict};
use crate::report::flights::find_flight;
use crate::report::rpc::{MessageNamer, accessible_name};
use crate::report::wording;
use crate::session::Session;
use crate::sim::{FlightName, TraceEvent, TraceEventKind, client_number};
use std::rc::Rc;

/// The role that a message shows its sender to have had. For example, only a leader sends AppendEntries, or answers a
/// Fetch without an error.
fn claimed_role(message: &MessageSummary<AnyKind>) -> Option<RoleKind> {
    Some(match (message.verdict, message.kind.rpc()?) {
        (Verdict::Request, rpc) if rpc.asserts_leadership() => RoleKind::Leader,
        (Verdict::Granted | Verdict::Acknowledged, Rpc::Fetch) => RoleKind::Leader,
        (Verdict::Request, Rpc::RequestVote | Rpc::Vote) => RoleKind::Candidate,
        _ => return None,
    })
}

/// The role that a message implies for its sender: candidate or leader of a term. Claims are ordered by how recent they
/// are, so a term's leader comes after its candidates.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Claim {
    term: u32,
    is_leader: bool,
}

impl Claim {
    fn of(message: &MessageSummary<AnyKind>) -> Option<Self> {
        claimed_role(message).map(|role| Self { term: message.epoch, is_leader: role == RoleKind::Leader })
    }
}

/// The most recent claim that the viewing node has heard, and its own term and role.
#[derive(Clone, Copy, Default)]
struct LatestClaims {
    heard_claim: Option<Claim>,
    own_claim: Option<Claim>,
}

/// Another node, drawn from its last message and the time at which that arrived.
///
/// If a third node has made a later claim, the caption gives this node's role as past. If only the viewer's own claim
/// is later, the caption still gives the time, because that silence is why the viewer started an election.
fn other_node(
    session: &Session,
    id: ReplicaId,
    last_message: Option<(MessageSummary<AnyKind>, u64)>,
    latest_claims: LatestClaims,
) -> Node {
    let (terminology, name) = (wording::words(session), wording::node(session, id));
    let claim = last_message.and_then(|(message, _)| Claim::of(&message));
    let outdated_claim = claim.filter(|_| claim < latest_claims.heard_claim);
    let last_heard = match (outdated_claim, last_message) {
        (Some(Claim { term, is_leader: true }), _) => LastHeard::AsLeader(terminology.epoch, term),
        (Some(_), _) => LastHeard::AsCandidate,
        (None, Some((_, at_us))) => LastHeard::after(session.playhead_us().saturating_sub(at_us)),
        (None, None) => LastHeard::Never,
    };
    let last_heard_text = last_heard.text();
    // The role is written inside the node only while the viewer knows of no later claim.
    let role_word = last_message
        .and_then(|(message, _)| claimed_role(&message))
        .filter(|_| claim >= latest_claims.heard_claim.max(latest_claims.own_claim))
        .map_or("", |role| wording::phrases(session).node_state(Some(role), None));
    let mut name = format!("{name}, {}", format!("{role_word} {last_heard_text}").trim_start());
    if let Some((message, _)) = last_message {
        // A namer without history does not use the id of the message, so a placeholder will do.
        let rpc = MessageNamer::without_history(session).name_summary((id, id, 0), &message);
        name = label!("viewpoint-heard", node = name, message = rpc.line());
    }
    let badges =
        Badges { last_heard: Some(last_heard), name: session.names().get(id.index()).cloned(), ..Badges::default() };
    Node { state_word: role_word, badges, ..blank_node(session, id, name) }
}

fn own_node(session: &Session, id: ReplicaId) -> Node {
    let is_voter = session.sim().votes(id).is_none_or(|votes| votes.voters.contains(id));
    let mut node = local_node(session, id, is_voter);
    node.name = format!("{}, {}", node.name, label!("viewpoint-you"));
    node.badges = Badges {
        caption: Some(Caption::You),
        name: session.names().get(id.index()).cloned(),
        ..Badges::of_ballot(session, Ballot::in_progress(session.sim(), id))
    };
    node
}

/// The arrows for the messages in one event, numbered from `arrow_number`. A received message is drawn up to the node.
/// A sent one stops halfway, because the node cannot know whether it arrives.
fn arrows(session: &Session, trace: &[TraceEvent], arrow_number: u32) -> Vec<Rc<Flight>> {
    let namer = MessageNamer::without_history(session);
    let arrow = |(arrow_number, event): (u32, &TraceEvent)| {
        // The times of sending and arrival place the arrow: `(0, 0)` has long arrived, and `NEVER` never does.
        let (from, to, summary, flight_us) = match event.kind {
            TraceEventKind::Delivered { from, summary, .. } => (from, event.replica, summary, (0, 0)),
            TraceEventKind::Sent { to, summary, .. } => (event.replica, to, summary, (event.at_us, NEVER)),
            _ => return None,
        };
        let rpc = namer.name_summary((from, to, arrow_number), &summary);
        // The summary of an acknowledgement counts the entries that it confirms.
        let carries_entries = match summary.kind.rpc() {
            Some(Rpc::AppendEntries) => summary.verdict == Verdict::Request,
            Some(Rpc::Fetch) => summary.verdict != Verdict::Request,
            _ => false,
        };
        let entry_count = if carries_entries { summary.entries } else { 0 };
        Some(Rc::new(Flight {
            label: accessible_name(session, &rpc, from, to),
            is_routine: false,
            // A summary has only the number of entries, so they take the colour of their message.
            entries: (0..entry_count).map(|_| summary.epoch).collect(),
            ..basic_flight(&rpc, (from, to), arrow_number, &summary, flight_us)
        }))
    };
    (arrow_number..).zip(trace).filter_map(arrow).collect()
}

impl Scene {
    /// The node's view, with the messages of its last event.
    pub fn observed(session: &Session, observations: &Observations) -> Self {
        Self::with_messages(session, observations, &observations.last_trace(session), None)
    }

    /// The view with a message that has arrived, but is not yet handled. Its sender keeps the role that it claims,
    /// because the node has not judged that claim yet.
    pub fn receiving(
        session: &Session,
        observations: &Observations,
        name @ (from, to, ..): FlightName,
    ) -> Option<Self> {
        let summary = find_flight(session.sim(), name)?.message.summary();
        let kind = TraceEventKind::Delivered { from, number: 0, summary, is_wasted: false };
        let trace = [TraceEvent { at_us: session.playhead_us(), replica: to, kind }];
        Some(Self::with_messages(session, observations, &trace, Some(from)))
    }

    /// The node's view, with the messages in `trace`. The claim of `unhandled_sender` is shown even if it is outdated.
    fn with_messages(
        session: &Session,
        observations: &Observations,
        trace: &[TraceEvent],
        unhandled_sender: Option<ReplicaId>,
    ) -> Self {
        // The last message from a node, and when it arrived. A viewer that is down remembers none.
        let last_message_from = |id| {
            trace
                .iter()
                .find_map(|event| match event.kind {
                    TraceEventKind::Delivered { from, summary, .. } if from == id => Some((summary, event.at_us)),
                    _ => None,
                })
                .or_else(|| observations.last_heard(id))
                .filter(|_| session.sim().replica(observations.node).is_some())
        };
        let own_claim = session
            .sim()
            .status(observations.node)
            .map(|status| Claim { term: status.epoch, is_leader: status.role == RoleKind::Leader });
        let latest_claims = LatestClaims {
            heard_claim: session.sim().ids().filter_map(|id| Claim::of(&last_message_from(id)?.0)).max(),
            own_claim,
        };
        let node = |id| {
            let latest_claims = if Some(id) == unhandled_sender { LatestClaims::default() } else { latest_claims };
            if id == observations.node {
                own_node(session, id)
            } else {
                other_node(session, id, last_message_from(id), latest_claims)
            }
        };
        let nodes = session.sim().ids().map(node).map(Rc::new).collect();
        // Each event gets its own block of 128 arrow numbers, so that its arrows are animated as new ones.
        let flights = arrows(session, trace, u32::try_from(observations.events().len() * 128).unwrap_or(0));
        // The ids of clients are above those of nodes.
        let has_client = flights.iter().any(|flight| client_number(flight.from.max(flight.to)).is_some());
        let client = has_client.then(|| Client {
            next_write: String::new(),
            name: label!("page-client"),
            is_waiting: false,
            is_unsure: false,
        });
        let (short_notice, _) = wording::changed_rules_notice(session);
        Self { flights, client, changed_rules_notice: short_notice, ..Self::of_nodes(nodes) }
    }
}
