//! Replays a trace, and provides the state of each node and the messages in flight at any position.

use crate::calls::Calls;
use crate::elections::{Election, Standing, is_campaigning, listed_elections};
use crate::import::Trace;
use crate::inferred_node::InferredNode;
use crate::line::{Event, EventKind, Kind, Message, Note};
use crate::order::message_key;
use crate::state_checker::Fault;
use crate::tracker::Tracker;
use raftwerk_engine::raft::{ReplicaId, ReplicaSet, RoleKind};
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// The number of events between checkpoints, which make seeking fast.
const CHECKPOINT_INTERVAL: usize = 2_000;
/// How long a message that never arrives is shown, in events.
const LOST_MESSAGE_EVENTS: usize = 12;
/// A node's response counts as the arrival of a vote request only if it follows within this time.
const REACTION_MAX_US: u64 = 5_000_000;

/// A message in flight, with the indexes of the events that send and receive it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageInFlight {
    pub sent: usize,
    /// `None` if it never arrives.
    pub arrives: Option<usize>,
    pub message: Message,
}

impl MessageInFlight {
    /// The last position at which the message is shown. A lost message is shown for a fixed number of events.
    #[must_use]
    pub fn ends(&self) -> usize {
        self.arrives.unwrap_or(self.sent + LOST_MESSAGE_EVENTS)
    }
}

/// A change of a node's role or term.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RoleTransition {
    pub event: usize,
    pub node: ReplicaId,
    /// `None` if the node stopped, or if its role is unknown.
    pub role: Option<RoleKind>,
    pub term: u32,
}

/// A checked trace and a position in it.
#[derive(Clone, Debug)]
pub struct Replay {
    pub trace: Trace,
    /// The violations of Raft's rules that the trace proves.
    pub faults: Vec<Fault>,
    /// Every message of the trace, in the order of sending.
    pub flying: Vec<MessageInFlight>,
    /// Every change of a node's role or term, in order.
    pub turns: Vec<RoleTransition>,
    pub elections: Vec<Election>,
    /// For each node, the events that it logged, and those of them that state the end of its log.
    events_by_node: Vec<Vec<usize>>,
    log_end_events: Vec<Vec<usize>>,
    /// For each node, the events that show it as a candidate or a pre-candidate.
    campaign_events: Vec<Vec<usize>>,
    /// For each node, the position from which it is part of the cluster.
    join_positions: Vec<usize>,
    shows_replication: bool,
    /// The events at which a leader's set of voters changes.
    voter_changes: Vec<usize>,
    /// Whether each event is notable: a role, term, commit index or set of voters changes, a node votes or violates a
    /// rule, or the election table refers to the event.
    notable_flags: Vec<bool>,
    /// Links the lines that belong to the same RPC.
    calls: Calls,
    checkpoints: Vec<Tracker>,
    tracker: Tracker,
    position: usize,
}

impl Replay {
    /// Positions a replay before the first event of a trace that has already been checked.
    #[must_use]
    pub fn new(trace: Trace, calls: Calls, faults: Vec<Fault>) -> Self {
        let mut tracker = Tracker::new(&trace, &calls);
        let (mut transitions, mut voter_changes) = (Vec::new(), Vec::new());
        let (mut notable_flags, mut checkpoints) = (Vec::new(), Vec::new());
        let mut events_by_node = vec![Vec::new(); trace.names.len()];
        let mut log_end_events = events_by_node.clone();
        let mut campaign_events = events_by_node.clone();
        for (index, event) in trace.events.iter().enumerate() {
            events_by_node[event.node.index()].push(index);
            log_end_events[event.node.index()].extend(event.now.last.map(|_| index));
            campaign_events[event.node.index()].extend(is_campaigning(event.now.role).then_some(index));
            if index % CHECKPOINT_INTERVAL == 0 {
                checkpoints.push(tracker.checkpoint());
            }
            let displayed_state =
                |node: &InferredNode| (node.role.filter(|_| !node.is_down), node.term.unwrap_or(0), node.commit);
            let voters_if_leader = |node: &InferredNode| node.voters.filter(|_| node.role == Some(RoleKind::Leader));
            let inferred_node = &tracker.inferred_nodes()[event.node.index()];
            let (before @ (old_role, old_term, _), voters_before) =
                (displayed_state(inferred_node), voters_if_leader(inferred_node));
            tracker.advance(&trace.events, &calls, index);
            let inferred_node = &tracker.inferred_nodes()[event.node.index()];
            let after @ (role, term, _) = displayed_state(inferred_node);
            let have_voters_changed =
                voters_before.zip(voters_if_leader(inferred_node)).is_some_and(|(before, after)| before != after);
            if have_voters_changed {
                voter_changes.push(index);
            }
            if (old_role, old_term) != (role, term) {
                transitions.push(RoleTransition { event: index, node: event.node, role, term });
            }
            // Any other response with a result but no log index counts too, such as that to a pre-vote.
            let is_vote = matches!(&event.what, EventKind::Send(message)
                if message.is_answer && message.ok.is_some()
                    && (message.kind == Kind::Vote || message.index.is_none()));
            notable_flags.push(before != after || is_vote || have_voters_changed);
        }
        faults.iter().for_each(|fault| notable_flags[fault.event] = true);
        let elections = listed_elections(&trace, &calls);
        for event in elections.iter().flat_map(|election| election.cause_event.into_iter().chain([election.event])) {
            notable_flags[event] = true;
        }
        let sends_append = |event: &Event| matches!(event.what, EventKind::Send(Message { kind: Kind::Append, .. }));
        let shows_replication = !trace.format.is_known_system() || trace.events.iter().any(sends_append);
        let (messages, tracker) =
            (match_messages(&trace.events, &calls, shows_replication), Tracker::new(&trace, &calls));
        let join_positions = join_positions(&trace, &elections);
        Self {
            trace,
            faults,
            flying: messages,
            turns: transitions,
            elections,
            events_by_node,
            log_end_events,
            campaign_events,
            join_positions,
            shows_replication,
            voter_changes,
            notable_flags,
            calls,
            checkpoints,
            tracker,
            position: 0,
        }
    }

    /// The latest election, and the next one if its cause has already occurred.
    fn elections_around(&self) -> (Option<&Election>, Option<&Election>) {
        let past_count =
            self.elections.partition_point(|election| election.event < self.position && election.leader.is_some());
        let has_begun = |election: &&Election| election.cause_event.is_some_and(|cause| cause < self.position);
        (self.elections[..past_count].last(), self.elections.get(past_count).filter(has_begun))
    }

    /// The election whose winner is in office according to the election table.
    fn listed_leadership(&self) -> Option<&Election> {
        let (latest_election, next_election) = self.elections_around();
        latest_election.filter(|election| {
            next_election.is_none() && election.unknown_from.is_none_or(|event| event >= self.position)
        })
    }

    /// Whether the winner logs nothing while a voter campaigns against it. The table has no row for that if the winner
    /// is heard from again.
    fn is_unheard(&self, election: &Election) -> bool {
        let is_silent = |node| self.trace.silences.is_silent(node, self.now_us());
        let voters = election.leader.and_then(|leader| self.minds()[leader.index()].voters);
        let campaigns = |(node, inferred_node): (ReplicaId, &InferredNode)| {
            is_campaigning(inferred_node.role)
                && voters.is_none_or(|voters| voters.is_empty() || voters.contains(node))
                && self.last_replayed(&self.campaign_events[node.index()]) > Some(election.event)
                && !is_silent(node)
        };
        election.leader.is_some_and(is_silent) && (0..).map(ReplicaId).zip(self.minds()).any(campaigns)
    }

    /// The election whose winner is leading now.
    #[must_use]
    pub fn leadership(&self) -> Option<&Election> {
        self.listed_leadership().filter(|election| !self.is_unheard(election))
    }

    /// The election that ends the current period without a leader.
    #[must_use]
    pub fn outage(&self) -> Option<&Election> {
        let (_, next_election) = self.elections_around();
        next_election
    }

    /// Whether the replay shows no leader, although the lines allow that the cluster has one.
    #[must_use]
    pub fn assumes_outage(&self) -> bool {
        match self.outage() {
            Some(election) => election.standing != Some(Standing::Established),
            None => self.listed_leadership().is_some_and(|election| self.is_unheard(election)),
        }
    }

    /// The last of these ascending event indexes that has been replayed.
    fn last_replayed(&self, events: &[usize]) -> Option<usize> {
        events[..events.partition_point(|&event| event < self.position)].last().copied()
    }

    /// Whether the node has logged nothing since others lost contact with it, so that its state is unknown.
    #[must_use]
    pub fn is_silent(&self, id: ReplicaId) -> bool {
        let inferred_node = &self.tracker.inferred_nodes()[id.index()];
        if inferred_node.is_down {
            return false;
        }
        if let Some(election) = self.listed_leadership().filter(|election| election.leader == Some(id)) {
            return self.is_unheard(election);
        }
        let (latest_election, next_election) = self.elections_around();
        // A node that still appears as leader is silent if its last line precedes the event that ended its leadership.
        // A second leader of the same term was not deposed: that is a violation, and stays visible.
        let deposed_at =
            next_election.or(latest_election).map(|election| election.cause_event.unwrap_or(election.event));
        let shares_term =
            latest_election.is_some_and(|election| election.term == inferred_node.term && election.leader != Some(id));
        let is_deposed = inferred_node.role == Some(RoleKind::Leader) && !shares_term;
        // A node that campaigns while the others have a leader is probably the one that is cut off.
        let is_witness =
            |peer: ReplicaId| !is_campaigning(self.minds()[peer.index()].role) || self.leadership().is_none();
        inferred_node.unreached_by.iter().any(is_witness)
            || is_deposed && self.last_replayed(&self.events_by_node[id.index()]) < deposed_at
    }

    /// Whether the end of the node's log is known now. Most systems log it only during elections.
    #[must_use]
    pub fn knows_log(&self, id: ReplicaId) -> bool {
        // Without replication lines, a stated end is outdated as soon as a leader can append. It therefore holds only
        // if it was stated in the current election, and only up to the moment of victory.
        let stated_at = self.last_replayed(&self.log_end_events[id.index()]);
        let election_just_won = self.leadership().filter(|election| election.event + 1 == self.position);
        let election_start = self.outage().or(election_just_won).and_then(|election| election.cause_event);
        let is_current = self.leadership() == election_just_won && stated_at >= election_start;
        self.tracker.inferred_nodes()[id.index()].last.is_some() && (self.shows_replication || is_current)
    }

    /// Whether the log shows replication, and not only elections.
    #[must_use]
    pub const fn shows_replication(&self) -> bool {
        self.shows_replication
    }

    /// Whether a line shows that the message arrived. Otherwise its arrival is only the end of an animation.
    #[must_use]
    pub fn shows_arrival(&self, in_flight: &MessageInFlight) -> bool {
        let arrival = in_flight.arrives.map(|event| &self.trace.events[event]);
        arrival.is_some_and(|event| {
            event.node == in_flight.message.to && event.what.peer() == Some(&in_flight.message.from)
        })
    }

    /// False for a member that is added later.
    #[must_use]
    pub fn has_joined(&self, id: ReplicaId) -> bool {
        self.join_positions[id.index()] <= self.position
    }

    /// The number of events that have been replayed.
    #[must_use]
    pub const fn position(&self) -> usize {
        self.position
    }

    /// The known state of each node.
    #[must_use]
    pub fn minds(&self) -> &[InferredNode] {
        self.tracker.inferred_nodes()
    }

    pub const fn calls(&self) -> &Calls {
        &self.calls
    }

    /// The last event that was replayed.
    #[must_use]
    pub fn last(&self) -> Option<&Event> {
        self.trace.events.get(self.position.checked_sub(1)?)
    }

    /// The leader's new voters, if the last event changed them.
    #[must_use]
    pub fn new_voters(&self) -> Option<ReplicaSet> {
        let last_index = self.position.checked_sub(1)?;
        self.voter_changes.binary_search(&last_index).ok()?;
        self.tracker.inferred_nodes()[self.trace.events[last_index].node.index()].voters
    }

    /// The time of the last event, in microseconds since the start of the trace.
    #[must_use]
    pub fn now_us(&self) -> u64 {
        self.last().map_or(0, |event| event.at_us)
    }

    /// Seeks to the state after `position` events, or to the end if the trace has fewer.
    pub fn go_to(&mut self, position: usize) {
        let position = position.min(self.trace.events.len());
        if position < self.position || position - self.position > CHECKPOINT_INTERVAL {
            let index = (position / CHECKPOINT_INTERVAL).min(self.checkpoints.len().saturating_sub(1));
            (self.tracker, self.position) = (self.checkpoints[index].clone(), index * CHECKPOINT_INTERVAL);
        }
        (self.position..position).for_each(|event| self.tracker.advance(&self.trace.events, &self.calls, event));
        self.tracker.refresh_logs();
        self.position = position;
    }

    /// The position after the next notable event, or after the previous one. Without one, it is the end or the start.
    #[must_use]
    pub fn moment(&self, is_next: bool) -> usize {
        if is_next {
            let next_distance = self.notable_flags[self.position..].iter().position(|is_notable| *is_notable);
            return next_distance.map_or(self.notable_flags.len(), |index| self.position + index + 1);
        }
        let earlier_flags = &self.notable_flags[..self.position.saturating_sub(1)];
        earlier_flags.iter().rposition(|is_notable| *is_notable).map_or(0, |index| index + 1)
    }

    /// Whether the last event was notable, such as a role change, a vote, a commit or a violation.
    #[must_use]
    pub fn is_moment(&self) -> bool {
        self.position.checked_sub(1).is_some_and(|last_index| self.notable_flags[last_index])
    }

    /// The position after all events up to and including `at_us`.
    #[must_use]
    pub fn at(&self, at_us: u64) -> usize {
        self.trace.events.partition_point(|event| event.at_us <= at_us)
    }

    /// The messages in flight at the current position.
    pub fn in_flight(&self) -> impl Iterator<Item = &MessageInFlight> {
        let position = self.position;
        // Few messages are in flight for more events than this.
        let from = self.flying.partition_point(|message| message.sent + CHECKPOINT_INTERVAL < position);
        let until = self.flying.partition_point(|message| message.sent < position);
        self.flying[from..until].iter().filter(move |message| message.ends() >= position)
    }
}

/// The position from which each node is shown. It is 0, unless a configuration without the node was in force at an
/// earlier election; the node then joins when it is first mentioned.
fn join_positions(trace: &Trace, elections: &[Election]) -> Vec<usize> {
    let (mut join_positions, mut seen_nodes) = (vec![0; trace.names.len()], ReplicaSet::default());
    let mut knows_voters = false;
    for (index, event) in trace.events.iter().enumerate() {
        let voters = event.now.voters.unwrap_or_default();
        let named_nodes: ReplicaSet =
            event.what.peer().copied().into_iter().chain(event.now.leader).chain([event.node]).collect();
        if knows_voters && elections.first().is_some_and(|first| first.event < index) {
            named_nodes.union(voters).without(seen_nodes).iter().for_each(|id| join_positions[id.index()] = index + 1);
        }
        seen_nodes = seen_nodes.union(named_nodes).union(voters);
        knows_voters |= !voters.is_empty();
    }
    join_positions
}

/// Pairs each sent message with its arrival. A message counts as lost only if the log would have shown that arrival.
/// `logs_all_arrivals` is false for a server's own log, which shows only parts of elections.
fn match_messages(events: &[Event], calls: &Calls, logs_all_arrivals: bool) -> Vec<MessageInFlight> {
    // The maps hold indexes into `messages`.
    let (mut messages, mut undelivered_by_content): (Vec<MessageInFlight>, BTreeMap<_, VecDeque<usize>>) =
        (Vec::new(), BTreeMap::new());
    // The kinds of message whose arrival each node logs, and the last open vote request between each pair of nodes.
    let (mut logged_kinds, mut open_vote_requests) = (BTreeSet::new(), BTreeMap::new());
    for (index, event) in events.iter().enumerate() {
        // A reaction to a vote request shows that it arrived.
        let is_reaction = matches!(
            event.what,
            EventKind::Send(Message { is_answer: true, .. })
                | EventKind::Note(Note::HigherTerm { .. } | Note::IgnoredVote(_))
        );
        if is_reaction
            && let Some(sent) = event.what.peer().and_then(|&peer| open_vote_requests.remove(&(peer, event.node)))
        {
            let request: &mut MessageInFlight = &mut messages[sent];
            request.arrives = (event.at_us <= events[request.sent].at_us + REACTION_MAX_US).then_some(index);
        }
        match &event.what {
            EventKind::Send(message) => {
                if calls.has_id(index) {
                    // The arrival is matched by the call's id.
                } else if logs_all_arrivals {
                    undelivered_by_content.entry(message_key(message)).or_default().push_back(messages.len());
                } else if message.is_answer {
                    undelivered_by_content.insert(message_key(message), [messages.len()].into());
                } else {
                    open_vote_requests.insert((message.from, message.to), messages.len());
                }
                messages.push(MessageInFlight { sent: index, arrives: None, message: message.clone() });
            }
            EventKind::Receive(message) => {
                logged_kinds.insert((message.to, message.kind, message.is_answer));
                let message_sent_at =
                    |sent: usize| messages.binary_search_by_key(&sent, |in_flight| in_flight.sent).ok();
                let sent = match calls.previous(index) {
                    Some(sent) => message_sent_at(sent)
                        .filter(|&message_index| messages[message_index].message.is_answer == message.is_answer),
                    None => undelivered_by_content.get_mut(&message_key(message)).and_then(VecDeque::pop_front),
                };
                if let Some(sent) = sent {
                    messages[sent].arrives = Some(index);
                }
            }
            EventKind::State | EventKind::Start | EventKind::Stop | EventKind::Apply(_) | EventKind::Note(_) => {}
        }
    }
    for MessageInFlight { sent, arrives, message } in &mut messages {
        let may_be_lost =
            calls.has_only_messages() || logged_kinds.contains(&(message.to, message.kind, message.is_answer));
        if !logs_all_arrivals || !may_be_lost {
            // The arrival is unknown, so the animation ends two events after the message was sent.
            arrives.get_or_insert((*sent + 2).min(events.len() - 1));
        }
    }
    messages
}
