//! Lists what the user can do to the selected node, message, client or partition in its current state. For example, a
//! running node can crash, and a stopped one can restart. The caller removes what a
//! [challenge](crate::lesson::challenge::Challenge) forbids.

use super::offer::Offer;
use crate::app::stage::cluster::model::actions::{ClusterAction, Selected};
use crate::app::stage::cluster::model::description::partition_sides;
use crate::app::stage::cluster::view::scene::client;
use crate::label;
use crate::raft::{Replica, ReplicaId, ReplicaSet, RoleKind};
use crate::report::flights::{duplicate, find_flight};
use crate::report::wording::{self, language};
use crate::session::Session;
use crate::sim::{FlightName, Sim, Writes};

/// A node is offered to join one other side of a partition for each of these keys.
const JOIN_KEYS: [char; 2] = ['I', 'J'];

fn offer(label_id: &str, shortcut: char, action: ClusterAction) -> Offer<ClusterAction> {
    Offer::with_key(label!(label_id), shortcut, action)
}

pub fn possible_actions(session: &Session, subject: Selected) -> Vec<Offer<ClusterAction>> {
    match subject {
        Selected::Node(id) => node_actions(session, id),
        Selected::Message(name) => message_actions(session.sim(), name),
        Selected::Client(number) if client(session, number).is_some() => client_actions(session, number),
        Selected::Partition if partition_sides(session.sim()).len() > 1 => {
            vec![offer("page-heal-partition", 'M', ClusterAction::Heal)]
        }
        Selected::Client(_) | Selected::Partition | Selected::Entry(_) | Selected::EntryOn(..) | Selected::Link(..) => {
            Vec::new()
        }
    }
}

/// Adds or removes a voter. The leader does that, so the node itself may be down.
fn voter_change_offer(sim: &Sim, node: ReplicaId) -> Option<Offer<ClusterAction>> {
    let is_voter = sim.voters().contains(node);
    let label_id = if is_voter { "action-remove-voter" } else { "action-add-voter" };
    let is_possible = sim.leader().is_some() && sim.settings().protocol.changes_voters();
    is_possible.then(|| offer(label_id, 'V', ClusterAction::SetVoter { node, votes: !is_voter }))
}

fn stopped_node_actions(session: &Session, node: ReplicaId) -> Vec<Offer<ClusterAction>> {
    let sim = session.sim();
    let mut offers = vec![
        offer("action-restart", 'S', ClusterAction::Restart { node, is_wiped: false }),
        offer("action-restart-with-an-empty-disk", 'E', ClusterAction::Restart { node, is_wiped: true }),
    ];
    // A voter that is down can be removed. In Raft, it can also be replaced by a running node that is not a voter.
    if let Some(removal) = voter_change_offer(sim, node).filter(|_| sim.voters().contains(node)) {
        offers.push(removal);
        let spare_node = sim.ids().find(|&other| !sim.voters().contains(other) && sim.replica(other).is_some());
        let is_raft = sim.settings().protocol.answers_clients();
        if is_raft && let Some(replacement) = spare_node {
            let text = wording::plain(session, &language().replace_voter_label(replacement));
            offers.push(Offer::with_key(text, 'N', ClusterAction::Replace { node, by: replacement }));
        }
    }
    offers
}

fn node_actions(session: &Session, node: ReplicaId) -> Vec<Offer<ClusterAction>> {
    let sim = session.sim();
    let Some(replica) = sim.replica(node) else { return stopped_node_actions(session, node) };
    let mut offers = vec![offer("action-crash", 'C', ClusterAction::Crash(node))];
    if sim.is_paused(node) {
        offers.insert(0, offer("action-resume", 'G', ClusterAction::Resume(node)));
    } else if replica.campaigns_on().is_some() {
        // The node has a timer whose expiry starts an election.
        offers.push(offer("action-force-timeout", 'T', ClusterAction::TimeOut(node)));
    }
    let sides = partition_sides(sim);
    if sides.iter().any(|side| side.contains(node) && side.len() > 1) {
        let isolate = ClusterAction::Partition { nodes: ReplicaSet::only(node), with_client: false };
        offers.push(offer("action-isolate", 'X', isolate));
    }
    // Each other side is named after its first node.
    for (side_member, key) in
        sides.iter().filter(|side| !side.contains(node)).filter_map(|side| side.iter().next()).zip(JOIN_KEYS)
    {
        let text = wording::plain(session, &language().connect_label(side_member));
        offers.push(Offer::with_key(text, key, ClusterAction::Join { node, with: side_member }));
    }
    let is_leader = replica.status().role == RoleKind::Leader;
    if is_leader && !sim.is_paused(node) {
        offers.push(offer("action-write-here", 'W', ClusterAction::WriteHere(node)));
    }
    let is_raft = sim.settings().protocol.answers_clients();
    if is_raft && !is_leader && sim.voters().contains(node) && sim.leader().is_some() {
        offers.push(offer("action-transfer-leadership", 'O', ClusterAction::TransferLeadership(node)));
    }
    offers.extend(voter_change_offer(sim, node));
    offers
}

fn message_actions(sim: &Sim, message: FlightName) -> Vec<Offer<ClusterAction>> {
    let Some(flight) = find_flight(sim, message) else { return Vec::new() };
    let is_held = flight.held.is_some();
    let (hold_label_id, shortcut) = if is_held { ("action-release", 'L') } else { ("action-hold", 'H') };
    let mut offers = vec![
        offer("action-deliver", 'N', ClusterAction::Deliver(message)),
        offer(hold_label_id, shortcut, ClusterAction::Hold { message, is_held: !is_held }),
        offer("action-drop", 'D', ClusterAction::Drop(message)),
    ];
    offers.extend(duplicate(sim, message).map(|_| offer("action-duplicate", 'U', ClusterAction::Duplicate(message))));
    offers
}

/// Whether a client's writes increment x, instead of setting it.
pub fn is_counter_client(sim: &Sim, number: u8) -> bool {
    sim.clients().get(usize::from(number)).is_some_and(|client| client.options().writes != Writes::Set)
}

fn client_actions(session: &Session, number: u8) -> Vec<Offer<ClusterAction>> {
    let is_writing = session.sim().clients().get(usize::from(number)).is_some_and(|client| client.every_us() > 0);
    let toggle_label_id = if is_writing { "action-stop-writing" } else { "action-write-continuously" };
    let mut offers = vec![
        offer("action-write", 'W', ClusterAction::Write),
        offer(toggle_label_id, 'Y', ClusterAction::WriteContinuously(!is_writing)),
    ];
    if session.base().protocol.answers_clients() {
        offers.push(offer("action-read", 'R', ClusterAction::Read));
    }
    offers
}
