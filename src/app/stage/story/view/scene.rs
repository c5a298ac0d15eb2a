//! Simplifies a [scene](crate::app::stage::cluster::view::scene::Scene) for the [story](crate::app::stage::story),
//! which builds up Raft one concept at a time. Whatever is not yet in the [`Vocabulary`] is hidden or renamed: at
//! first, a leader is a "primary", AppendEntries is a "copy", and there are no terms.

use super::names::{node_name, price};
use crate::app::stage::cluster::view::carried_entries::CarriedEntriesByMessage;
use crate::app::stage::cluster::view::messages::{ArrowText, Flight, MessageStyle};
use crate::app::stage::cluster::view::scene::{NO_TERM, Node, Scene};
use crate::label;
use crate::lesson::story::{Flaw, Vocabulary};
use crate::raft::{Payload, ReplicaId, RoleKind, Traffic};
use crate::report::rpc::{Sign, carried_entries};
use crate::report::wording::language;
use crate::session::Session;
use crate::sim::client_number;
use std::rc::Rc;

/// Early chapters disable elections with a timeout longer than this. Such a timer is not drawn.
pub const DRAWN_TIMEOUT_MAX_US: u64 = 60_000_000;

/// The simplified text of an arrow; `None` if that kind of message has not been introduced.
pub fn arrow_text(flight: &Flight, vocabulary: Vocabulary) -> Option<ArrowText> {
    let (is_vote, is_rejection) = (flight.traffic == Traffic::Votes, flight.is_rejection);
    let (required_vocabulary, text) = match flight.style {
        _ if is_rejection && is_vote => (Vocabulary::Votes, ArrowText::response(Sign::No, label!("arrow-no-vote"))),
        _ if is_rejection => (Vocabulary::Votes, ArrowText::response(Sign::No, label!("arrow-rejected"))),
        MessageStyle::HeartbeatResponse => return None,
        _ if client_number(flight.from).is_some() => {
            (Vocabulary::Server, ArrowText::request(label!("story-arrow-write")))
        }
        _ if client_number(flight.to).is_some() => {
            (Vocabulary::Server, ArrowText::response(Sign::Yes, label!("story-arrow-saved")))
        }
        MessageStyle::Heartbeat => (Vocabulary::Heartbeats, ArrowText::request(label!("arrow-heartbeat"))),
        MessageStyle::Request if is_vote => (Vocabulary::Votes, ArrowText::request(label!("arrow-vote-request"))),
        MessageStyle::Response if is_vote => (Vocabulary::Votes, ArrowText::response(Sign::Yes, label!("arrow-vote"))),
        MessageStyle::Request => (Vocabulary::Backups, ArrowText::request(label!("story-arrow-copy"))),
        MessageStyle::Response => {
            (Vocabulary::Confirmations, ArrowText::response(Sign::Yes, label!("story-arrow-confirmed")))
        }
    };
    (vocabulary >= required_vocabulary).then_some(text)
}

/// The simplified message, or `None` to hide it. Its identifier (`name`) is removed so that it cannot be selected,
/// because the story has no inspector. Only a duplicate keeps it, to be told from its original.
fn simplify_message(flight: &Flight, vocabulary: Vocabulary) -> Option<Flight> {
    let flight = Flight { name: flight.name.filter(|&(.., is_copy)| is_copy), ..flight.clone() };
    if vocabulary == Vocabulary::Rpcs {
        return Some(flight);
    }
    Some(with_plain_text(&flight, arrow_text(&flight, vocabulary)?, vocabulary))
}

/// A message with this text instead of the name of its RPC.
pub fn with_plain_text(flight: &Flight, text: ArrowText, vocabulary: Vocabulary) -> Flight {
    let endpoint_name =
        |id| if client_number(id).is_some() { label!("page-client") } else { node_name(id, vocabulary) };
    let term = if vocabulary >= Vocabulary::Terms { flight.term } else { NO_TERM };
    // The picture gives the term as a colour. Two requests on one link may differ in nothing else.
    let name =
        if term == NO_TERM { text.summary() } else { label!("story-message-term", name = text.summary(), term = term) };
    let accessible_name =
        label!("story-message", name = name, from = endpoint_name(flight.from), to = endpoint_name(flight.to));
    Flight { text, label: accessible_name, term, rpc: None, ..flight.clone() }
}

/// Labels the entries in flight with the auction prices that they hold.
pub fn with_prices(mut entries_by_message: CarriedEntriesByMessage, session: &Session) -> CarriedEntriesByMessage {
    for (key, flight) in session.sim().flights() {
        if let Some(entries) = entries_by_message.get_mut(&(key.from, key.to, key.number))
            && let Some(records) = carried_entries(&flight.message, key.from)
        {
            let prices = records.entries().iter().filter_map(|entry| match entry.payload {
                Payload::Set { value, .. } => Some(price(value)),
                _ => None,
            });
            entries.text = prices.collect::<Vec<_>>().join(" ");
        }
    }
    entries_by_message
}

pub struct SceneSimplifier {
    vocabulary: Vocabulary,
    /// Whether the run shows a safety failure, so that the nodes involved are marked.
    is_unsafe: bool,
    /// The node whose view the scene shows.
    viewer: Option<ReplicaId>,
}

impl SceneSimplifier {
    pub fn new(session: &Session, vocabulary: Vocabulary, viewer: Option<ReplicaId>) -> Self {
        Self { vocabulary, is_unsafe: Flaw::UNSAFE.iter().any(|flaw| flaw.holds(session)), viewer }
    }

    pub fn simplify(&self, scene: Scene) -> Scene {
        let Scene { nodes, observers, flights, groups, links, client, .. } = scene;
        // A heartbeat is hidden if its link has a more important message.
        let is_hidden = |flight: &Flight| {
            flight.style == MessageStyle::Heartbeat
                && flights.iter().any(|other| !other.is_routine && (other.from, other.to) == (flight.from, flight.to))
        };
        let visible_flights = flights.iter().filter(|flight| !is_hidden(flight));
        let flights =
            visible_flights.filter_map(|flight| simplify_message(flight, self.vocabulary)).map(Rc::new).collect();
        let nodes = nodes.iter().map(|node| Rc::new(self.simplify_node(node))).collect();
        Scene { observers, flights, groups, links, client, ..Scene::of_nodes(nodes) }
    }

    fn simplify_node(&self, node: &Node) -> Node {
        let vocabulary = self.vocabulary;
        // Marks the nodes involved in a safety failure. Until logs are introduced, that includes every leader.
        let is_in_violation = self.is_unsafe
            && (node.is_in_violation || vocabulary < Vocabulary::Logs && node.role == Some(RoleKind::Leader));
        if vocabulary >= Vocabulary::Terms {
            return Node { is_in_violation, ..node.clone() };
        }
        let role_word = self.role_word(node);
        let name = format!("{}, {role_word}", node_name(node.id, vocabulary));
        let timer_ring = node
            .timer
            .filter(|timer_ring| vocabulary >= Vocabulary::Roles || timer_ring.longest_us <= DRAWN_TIMEOUT_MAX_US);
        Node {
            name,
            hint: String::new(),
            state_word: role_word,
            is_in_violation,
            term: NO_TERM,
            timer: timer_ring,
            ..node.clone()
        }
    }

    /// The word inside a node, such as "server", "primary" or "backup".
    fn role_word(&self, node: &Node) -> &'static str {
        let is_other_node = self.viewer.is_some_and(|viewer| viewer != node.id);
        let message_id = match node.role {
            _ if self.vocabulary >= Vocabulary::Roles => return node.state_word,
            None | Some(RoleKind::Candidate) => return node.state_word,
            _ if self.vocabulary == Vocabulary::Server => "story-role-server",
            Some(RoleKind::Leader) => "story-role-primary",
            // In one node's view, another node has a word only while it is believed to be the primary. Otherwise its
            // role is unknown.
            Some(_) if is_other_node && node.state_word.is_empty() => "story-role-server",
            Some(_) if is_other_node => "story-role-primary",
            Some(_) => "story-role-backup",
        };
        language().label(message_id)
    }
}
