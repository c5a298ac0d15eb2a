//! The content of the cluster view at one moment, without positions or sizes.
//!
//! A [`Scene`] is built after each event. Messages and timers carry their start and end times, so the page can animate
//! them between events.

use super::badges::Badges;
use super::captions::{Caption, is_learner, is_voter};
use super::messages::{Flight, MessageStyle, flights};
use super::partitions::Group;
use crate::app::common::view::message_filter::TrafficKinds;
use crate::executor::NEVER;
use crate::raft::{Log, Payload, Replica, ReplicaId, RoleKind, Rpc, Timer, TimerKind};
use crate::report::wording::{self, language};
use crate::session::{Jump, Session};
use crate::sim::{ClientOperation, Outcome, Sim, client_id};
use std::rc::Rc;

/// The term before the first election, which is not drawn. The story also gives it to a node or a message whose term
/// it hides.
pub(crate) const NO_TERM: u32 = 0;
/// The longest name, in letters, that a node shows instead of its number.
const SHORT_NAME_MAX: usize = 4;
/// How many of the newest entries of a log are searched for the highest value written.
const RECENT_ENTRIES: u64 = 50;

/// The timer that is drawn as an arc around a node. It shows how much of a timeout remains.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimerRing {
    /// When the timeout ends, in global microseconds.
    pub due_us: u64,
    /// The longest timeout that the settings allow, in microseconds. It is drawn as a full circle.
    pub longest_us: u64,
}

impl TimerRing {
    /// The time remaining at `at_us`, as a fraction of the longest timeout, from 0 to 1.
    #[must_use]
    #[expect(clippy::cast_precision_loss, reason = "a picture needs no more than 52 bits")]
    pub fn left(self, at_us: u64) -> f64 {
        (self.due_us.saturating_sub(at_us) as f64 / self.longest_us.max(1) as f64).min(1.0)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Node {
    pub id: ReplicaId,
    /// The text in the node: its number, or its name if that is short.
    pub label: String,
    /// Its accessible name.
    pub name: String,
    /// A description of its timeout and of its side of a partition.
    pub hint: String,
    /// Its role; `None` while it is down.
    pub role: Option<RoleKind>,
    /// The word for its state, such as `leader` or `crashed`.
    pub state_word: &'static str,
    /// Whether it is an observer, which replicates the log but does not vote.
    pub is_observer: bool,
    pub is_paused: bool,
    /// Whether the node is involved in a safety violation.
    pub is_in_violation: bool,
    pub term: u32,
    /// The protocol's word for a term.
    pub term_word: &'static str,
    /// Its timer, if one is running.
    pub timer: Option<TimerRing>,
    /// While it is requesting votes or pre-votes: the number that it has, and the number that it needs.
    pub votes: Option<(u32, u32)>,
    pub badges: Badges,
}

impl Node {
    /// Whether the word inside the node already says what a caption would.
    pub const fn implies(&self, caption: Caption) -> bool {
        match caption {
            Caption::Observer | Caption::Learner => {
                self.is_observer && matches!(self.role, Some(RoleKind::Follower | RoleKind::Unattached))
            }
            Caption::Spare => self.is_observer,
            _ => false,
        }
    }
}

impl Scene {
    /// A scene with nothing but these voters.
    pub(crate) const fn of_nodes(nodes: Vec<Rc<Node>>) -> Self {
        Self {
            nodes,
            observers: 0,
            flights: Vec::new(),
            groups: Vec::new(),
            links: Vec::new(),
            client: None,
            changed_rules_notice: String::new(),
            filtered_count: 0,
        }
    }

    /// The scene with new badges on every node.
    #[must_use]
    pub fn with_badges(mut self, badges_of: impl Fn(ReplicaId) -> Badges) -> Self {
        self.nodes_mut().for_each(|node| node.badges = badges_of(node.id));
        self
    }

    pub(crate) fn nodes_mut(&mut self) -> impl Iterator<Item = &mut Node> {
        self.nodes.iter_mut().map(Rc::make_mut)
    }

    pub(crate) fn badges_mut(&mut self, id: ReplicaId) -> Option<&mut Badges> {
        let node = self.nodes.iter_mut().find(|node| node.id == id)?;
        Some(&mut Rc::make_mut(node).badges)
    }

    /// The text in the node with this id.
    pub(crate) fn label_of(&self, id: ReplicaId) -> String {
        self.nodes.iter().find(|node| node.id == id).map_or_else(|| id.to_string(), |node| node.label.clone())
    }

    pub(crate) fn is_link_blocked(&self, from: ReplicaId, to: ReplicaId) -> bool {
        self.links.iter().any(|link| (link.from, link.to) == (from, to) && link.latency_text.is_none())
    }

    /// Whether a node is requesting votes while there is no leader.
    pub(crate) fn is_electing(&self) -> bool {
        self.nodes.iter().any(|node| node.votes.is_some())
            && self.nodes.iter().all(|node| node.role != Some(RoleKind::Leader))
    }

    /// Whether a message is a Fetch that is only looking for the leader, or the rejection of one.
    pub(crate) fn is_leader_search(&self, flight: &Flight) -> bool {
        let role_of = |id| self.nodes.iter().find(|node| node.id == id)?.role;
        let (fetcher, source) = match flight.style {
            _ if flight.rpc != Some(Rpc::Fetch) => return false,
            MessageStyle::Request => (flight.from, flight.to),
            _ if flight.is_rejection => (flight.to, flight.from),
            _ => return false,
        };
        role_of(fetcher) == Some(RoleKind::Unattached) || role_of(source).is_some_and(|role| role != RoleKind::Leader)
    }

    /// The scene without the messages of the hidden kinds.
    #[must_use]
    pub fn without(mut self, hidden_kinds: TrafficKinds) -> Self {
        self.filtered_count += self.flights.extract_if(.., |flight| hidden_kinds.has(flight.traffic)).count();
        self
    }

    /// The scene without timers and messages, as shown before the run starts.
    #[must_use]
    pub fn at_rest(mut self) -> Self {
        self.nodes_mut().for_each(|node| node.timer = None);
        self.flights.clear();
        self
    }
}

/// A link that is blocked or slow.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Link {
    pub from: ReplicaId,
    pub to: ReplicaId,
    /// Its maximum latency, as text; `None` if it is blocked.
    pub latency_text: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Client {
    /// The write that the client sends next.
    pub next_write: String,
    /// Its accessible name.
    pub name: String,
    /// Whether it is waiting for a response.
    pub is_waiting: bool,
    /// Whether the outcome of its last request is unknown.
    pub is_unsure: bool,
}

/// The content of the cluster view.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scene {
    /// The nodes, observers last.
    pub nodes: Vec<Rc<Node>>,
    /// How many of them are observers.
    pub observers: usize,
    /// The messages, in the order in which they arrive.
    pub flights: Vec<Rc<Flight>>,
    /// The sides of the partition; empty if there is none.
    pub groups: Vec<Group>,
    /// The links that are blocked or slow.
    pub links: Vec<Link>,
    /// The client. It appears once a leader has been elected or a client has been added.
    pub client: Option<Client>,
    /// The notice that a rule of the protocol is disabled; otherwise empty.
    pub changed_rules_notice: String,
    /// How many messages the user has filtered out.
    pub filtered_count: usize,
}

/// A node's log, which is read from its disk while it is down.
fn log_of(sim: &Sim, id: ReplicaId) -> Option<&Log> {
    sim.log(id).or_else(|| sim.disk_log(id))
}

/// The timer that is drawn around a node. For a leader, it is the CheckQuorum timer. For any other voter, it is the
/// timer that starts an election.
pub(super) fn node_timer(sim: &Sim, id: ReplicaId) -> Option<TimerRing> {
    let replica = sim.replica(id)?;
    let settings = &sim.settings().protocol;

    let kind = if replica.status().role == RoleKind::Leader { TimerKind::CheckQuorum } else { TimerKind::Election };
    let timer = replica.campaigns_on().unwrap_or(Timer::new(kind));
    let (timers, clock) = sim.timers(id)?;
    let at_us = timers.get(timer).at_us;
    let whole_us = settings.longest_timeout_us();
    (at_us != NEVER).then(|| TimerRing { due_us: clock.global_us(at_us), longest_us: whole_us })
}

/// Says in words when a node times out and, during a partition, which nodes are on its side.
fn hint(session: &Session, id: ReplicaId, timer: Option<TimerRing>) -> String {
    let sim = session.sim();
    let groups = sim.groups();
    let same_side = || sim.ids().filter(|other| groups.of(*other) == groups.of(id)).collect();
    let timeout_sentence = timer.map(|timer_ring| language().timeout_due(timer_ring.due_us));
    let is_partitioned = groups.last() > 0;
    let side_sentence = is_partitioned.then(|| language().same_side(same_side()));
    let sentences: Vec<String> =
        timeout_sentence.iter().chain(&side_sentence).map(|sentence| wording::plain(session, sentence)).collect();
    sentences.join(", ")
}

/// The text in a node: its number, or its name if that is short.
pub(crate) fn node_label(session: &Session, id: ReplicaId) -> String {
    let short_name =
        session.names().get(id.index()).filter(|name| (1..=SHORT_NAME_MAX).contains(&name.chars().count()));
    short_name.cloned().unwrap_or_else(|| id.to_string())
}

/// A node that shows nothing of its state. `name` is its accessible name.
pub(crate) fn blank_node(session: &Session, id: ReplicaId, name: String) -> Node {
    Node {
        badges: Badges::default(),
        id,
        label: node_label(session, id),
        name,
        hint: String::new(),
        role: Some(RoleKind::Follower),
        state_word: "",
        is_observer: false,
        is_paused: false,
        is_in_violation: false,
        term: NO_TERM,
        term_word: wording::words(session).epoch,
        timer: None,
        votes: None,
    }
}

/// Extends [`local_node`] with what the node cannot know itself: its side of a partition, and its part in a safety
/// violation.
fn node(session: &Session, id: ReplicaId) -> Node {
    let sim = session.sim();
    let timer = node_timer(sim, id).filter(|_| sim.voters().contains(id));
    let is_broken = sim.violations().iter().any(|violation| violation.replica == id || violation.other == Some(id));
    let member = member_node(session, id, is_voter(sim, id), is_learner(sim, id));
    Node { hint: hint(session, id, timer), is_in_violation: is_broken, timer, ..member }
}

/// A node, as far as its own state determines it.
pub(crate) fn local_node(session: &Session, id: ReplicaId, is_voter: bool) -> Node {
    let is_learner = session.sim().replica(id).is_some_and(|replica| replica.learners().contains(id));
    member_node(session, id, is_voter, is_learner)
}

/// The same, with its part in the configuration given.
fn member_node(session: &Session, id: ReplicaId, is_voter: bool, is_learner: bool) -> Node {
    let sim = session.sim();
    let phrases = language().for_family(session.sim().settings().protocol.family());
    let terminology = phrases.terminology();
    let replica = sim.replica(id);
    let role = replica.map(|replica| replica.status().role);
    let term = sim.status(id).map_or(0, |status| status.epoch);
    let is_observer = !is_voter;
    let state_word = match role {
        Some(RoleKind::Follower | RoleKind::Unattached) if is_observer && is_learner => {
            language().label("table-learner")
        }
        Some(RoleKind::Follower | RoleKind::Unattached) if is_observer => terminology.observer,
        None if sim.fault(id).is_some() => language().label("value-failed"),
        _ => phrases.node_state(role, sim.ended(id)),
    };
    let votes = match (role, replica) {
        (Some(RoleKind::Candidate | RoleKind::Prospective), Some(replica)) => {
            let tally = replica.votes();
            Some((tally.granted.intersection(tally.voters.all()).len(), tally.voters.needed_with(tally.granted)))
        }
        _ => None,
    };
    let name = phrases.replica_name(id, state_word, Some(term), sim.is_paused(id), None);
    Node {
        role,
        state_word,
        is_observer,
        is_paused: sim.is_paused(id),
        term,
        term_word: terminology.epoch,
        timer: node_timer(sim, id).filter(|_| is_voter),
        votes,
        ..blank_node(session, id, wording::plain(session, &name))
    }
}

/// The nodes in the order of the scene: first the voters, then the observers.
fn node_order(sim: &Sim) -> Vec<ReplicaId> {
    let voters = sim.voters().all();
    voters.iter().chain(sim.ids().filter(|&id| !voters.contains(id))).collect()
}

/// The groups of a partition; empty if there is none.
fn groups(sim: &Sim, ordered_ids: &[ReplicaId]) -> Vec<Group> {
    let groups = sim.groups();
    // Without a partition, the highest group number is 0.
    if groups.last() == 0 {
        return Vec::new();
    }
    let group = |group_number: u8| Group {
        nodes: (0..ordered_ids.len())
            .filter(|&node_index| groups.of(ordered_ids[node_index]) == group_number)
            .collect(),
        has_client: groups.of(client_id(0)) == group_number,
    };
    (0..=groups.last()).map(group).filter(|group| !group.nodes.is_empty()).collect()
}

/// The blocked links between nodes, and those whose minimum latency is more than twice the initial maximum.
fn links(session: &Session) -> Vec<Link> {
    let sim = session.sim();
    let initial_conditions = session.base().links;
    let mut links = Vec::new();
    for (from, to) in sim.ids().flat_map(|from| sim.ids().map(move |to| (from, to))).filter(|(from, to)| from != to) {
        let conditions = sim.link(from, to);
        if sim.is_cut(from, to) {
            links.push(Link { from, to, latency_text: None });
        } else if conditions.latency_min_us > initial_conditions.latency_max_us.saturating_mul(2) {
            links.push(Link { from, to, latency_text: Some(language().short_duration(conditions.latency_max_us)) });
        }
    }
    links
}

/// The next value to write to x, which is key 0: one more than the highest in the recent log entries and the clients'
/// requests.
#[must_use]
pub fn next_value(sim: &Sim) -> u64 {
    let logged_values = sim.ids().filter_map(|id| log_of(sim, id)).flat_map(|log| {
        let end = log.end_offset();
        (end.saturating_sub(RECENT_ENTRIES)..end).filter_map(|offset| match log.get(offset)?.payload {
            Payload::Set { key: 0, value } => Some(value),
            _ => None,
        })
    });
    let requests = sim.clients().iter().flat_map(|client| client.requests());
    logged_values.chain(requests.filter(|request| request.key == 0).map(|request| request.value)).max().unwrap_or(0) + 1
}

/// The client with this number, from 0. `None` until there has been a leader or a client has been added.
pub(crate) fn client(session: &Session, client_number: u8) -> Option<Client> {
    let sim = session.sim();
    let has_had_leader = session.last_before(Jump::Election).is_some()
        || sim.leader().is_some()
        || sim.ids().any(|id| log_of(sim, id).is_some_and(|log| log.end_offset() > 0));
    if !has_had_leader && sim.clients().is_empty() {
        return None;
    }
    let last_request = sim.clients().get(usize::from(client_number)).and_then(|client| client.requests().next_back());
    let outcome = last_request.map(|request| request.outcome);
    let next_write = language().write(0, next_value(sim));
    // For a screen reader, the client is described by its last request and what it knows of the outcome.
    let accessible_name = match last_request.map(|request| (request.operation, request)) {
        Some((ClientOperation::Read, _)) => crate::label!("client-last-read"),
        Some((ClientOperation::Register, _)) | None => language().client_status(None),
        Some((ClientOperation::Add { .. }, request)) => {
            language().client_status(Some((crate::label!("client-increment"), request.outcome)))
        }
        Some((ClientOperation::Set, request)) => {
            language().client_status(Some((language().write(request.key, request.value), request.outcome)))
        }
    };
    Some(Client {
        name: accessible_name,
        next_write,
        is_waiting: matches!(outcome, Some(Outcome::Asked | Outcome::Waits)),
        is_unsure: outcome == Some(Outcome::Unknown),
    })
}

/// The content of the cluster view, without badges. Logs and configurations are left to the node table.
#[must_use]
pub fn scene(session: &Session) -> Scene {
    let sim = session.sim();
    let ordered_ids = node_order(sim);
    let nodes: Vec<Rc<Node>> = ordered_ids.iter().map(|&id| Rc::new(node(session, id))).collect();
    let observer_count = nodes.iter().filter(|node| node.is_observer).count();
    let groups = groups(sim, &ordered_ids);
    let (changed_rules_notice, _) = wording::changed_rules_notice(session);
    let (flights, links, client) = (flights(session), links(session), client(session, 0));
    Scene { observers: observer_count, flights, groups, links, client, changed_rules_notice, ..Scene::of_nodes(nodes) }
}
