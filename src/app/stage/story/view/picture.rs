//! Removes from the cluster view whatever the story has not introduced, and renames the rest.

use super::events::who;
use crate::app::common::view::wording::language;
use crate::app::stage::cluster::view::badges::Badges;
use crate::app::stage::cluster::view::messages::{Flight, Manner};
use crate::app::stage::cluster::view::scene::{Node, Scene};
use crate::app::stage::node_table::view::columns::State;
use crate::app::stage::node_table::view::table::{Mark, NodeTable};
use crate::label;
use crate::lesson::story::{Flaw, Vocabulary, committed_values, values};
use crate::raft::{RoleKind, Traffic};
use crate::session::Session;
use crate::sim::Sim;
use crate::text::fluent::constant;
use std::rc::Rc;

/// A longer timeout means that the design has no takeover.
const TAKEOVER_MAX_US: u64 = 60_000_000;

fn role_word(node: &Node, vocabulary: Vocabulary) -> &'static str {
    let id = match node.role {
        _ if vocabulary >= Vocabulary::Roles => return node.word,
        None | Some(RoleKind::Candidate) => return node.word,
        _ if vocabulary == Vocabulary::Server => "story-role-server",
        Some(RoleKind::Leader) => "story-role-primary",
        // In the view of one node, another node has a word only if it was last heard as the primary.
        Some(_) if node.term == 0 && !node.word.is_empty() => "story-role-primary",
        Some(_) => "story-role-backup",
    };
    constant(language().code(), id)
}

fn node(node: &Node, vocabulary: Vocabulary, is_unsafe: bool) -> Node {
    let node = Node {
        is_broken: is_unsafe
            && (node.is_broken || vocabulary < Vocabulary::Logs && node.role == Some(RoleKind::Leader)),
        ..node.clone()
    };
    if vocabulary >= Vocabulary::Terms {
        return node;
    }
    let word = role_word(&node, vocabulary);
    let fuse = node.fuse.filter(|it| vocabulary >= Vocabulary::Roles || it.whole_us <= TAKEOVER_MAX_US);
    Node { name: format!("{}, {word}", who(node.id, vocabulary)), hint: String::new(), word, term: 0, fuse, ..node }
}

/// `None` for a message that the design does not have.
fn message_name(flight: &Flight, vocabulary: Vocabulary) -> Option<String> {
    let is_vote = flight.kind == Traffic::Votes as usize;
    let (needs, name) = match flight.manner {
        _ if flight.is_no => (Vocabulary::Votes, format!("\n✗ {}", label!("arrow-rejected"))),
        Manner::Heard => return None,
        Manner::Beat => (Vocabulary::Heartbeats, label!("arrow-heartbeat")),
        Manner::Ask if is_vote => (Vocabulary::Votes, label!("story-arrow-ask")),
        Manner::Answer if is_vote => {
            (Vocabulary::Votes, format!("\n✓ {}", label!("arrow-vote-for", node = flight.to.to_string())))
        }
        Manner::Ask => (Vocabulary::Backups, label!("story-arrow-copy")),
        Manner::Answer => (Vocabulary::Confirmations, format!("\n✓ {}", label!("story-arrow-confirmed"))),
    };
    (vocabulary >= needs).then_some(name)
}

/// The message cannot be selected, because the story has no inspector.
fn message(flight: &Flight, vocabulary: Vocabulary) -> Option<Flight> {
    let flight = Flight { name: flight.name.filter(|&(.., is_copy)| is_copy), ..flight.clone() };
    if vocabulary == Vocabulary::Rpcs {
        return Some(flight);
    }
    let says = message_name(&flight, vocabulary)?;
    let label = label!(
        "story-message",
        name = says.trim(),
        from = who(flight.from, vocabulary),
        to = who(flight.to, vocabulary)
    );
    Some(Flight { says, label, term: if vocabulary >= Vocabulary::Terms { flight.term } else { 0 }, ..flight })
}

pub fn simplify_scene(scene: &mut Scene, session: &Session, vocabulary: Vocabulary) {
    let is_unsafe = Flaw::UNSAFE.iter().any(|flaw| flaw.holds(session));
    scene.nodes = scene.nodes.iter().map(|it| Rc::new(node(it, vocabulary, is_unsafe))).collect();
    // A heartbeat gives way to a message that matters on the same link.
    let is_covering = |it: &Flight| {
        it.manner == Manner::Beat
            && scene.flights.iter().any(|other| !other.is_quiet && (other.from, other.to) == (it.from, it.to))
    };
    scene.flights = scene
        .flights
        .iter()
        .filter(|it| !is_covering(it))
        .filter_map(|it| message(it, vocabulary))
        .map(Rc::new)
        .collect();
    scene.altered.clear();
}

/// Until the story turns to elections, each server shows the last value that it has stored.
pub fn simplify_badges(badges: &mut [Badges], session: &Session, vocabulary: Vocabulary) {
    for (id, badges) in session.sim().ids().zip(badges) {
        if vocabulary < Vocabulary::Votes {
            *badges = Badges::default();
        }
        badges.vote.take_if(|_| vocabulary < Vocabulary::Terms);
        let value =
            || values(session.sim(), id).last().map_or_else(|| label!("story-empty"), |it| language().write(0, it));
        badges.value = (vocabulary < Vocabulary::Roles).then(value);
    }
}

/// The table with nothing but the logs, whose entries are either committed or not.
pub fn only_logs(mut table: NodeTable, sim: &Sim) -> NodeTable {
    for row in table.rows.iter_mut().map(Rc::make_mut) {
        row.trailing.clear();
        let known = committed_values(sim, row.id).count() as u64;
        for cell in &mut row.cells {
            cell.marks.retain(|&mark| mark == Mark::Changed);
            cell.slot.state = match cell.slot.state {
                State::Unannounced => State::Committed,
                State::Conflicting | State::Superseded | State::Extra if cell.column.last < known => State::Committed,
                State::Conflicting | State::Superseded | State::Extra => State::Uncommitted,
                State::Missing => State::Empty,
                state => state,
            };
        }
    }
    NodeTable { trailing: Vec::new(), notes: Vec::new(), ..table }
}
