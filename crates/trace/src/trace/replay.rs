//! Replays a trace, and provides the state of each node and the messages in flight at any position.

use super::calls::Calls;
use super::elections::{Election, listed_elections};
use super::import::Trace;
use super::judge::{FAULTS_MAX, Fault, judge};
use super::line::{Event, EventKind, Kind, Message, Note};
use super::mind::InferredNode;
use super::order::message_key;
use super::tracker::Tracker;
use crate::raft::{ReplicaId, ReplicaSet, RoleKind};
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// The number of events between checkpoints, which make seeking fast.
const CHECKPOINT_INTERVAL: usize = 2_000;
/// How long a message that never arrives is shown, in events.
const LOST_MESSAGE_EVENTS: usize = 12;
/// A later reaction is not attributed to a vote request.
const REACTION_US: u64 = 5_000_000;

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
    pub faults: Vec<Fault>,
    /// Every message of the trace, in the order of sending.
    pub flying: Vec<MessageInFlight>,
    /// Every change of a node's role or term, in order.
    pub turns: Vec<RoleTransition>,
    pub elections: Vec<Election>,
    /// For each node, the events that it logged, and those of them that state the end of its log.
    own_events: Vec<Vec<usize>>,
    log_end_events: Vec<Vec<usize>>,
    /// For each node, the position from which it is part of the cluster.
    joins: Vec<usize>,
    shows_replication: bool,
    /// The events at which a leader's set of voters changes.
    changes: Vec<usize>,
    /// Whether each event is notable: a role, term, commit index or set of voters changes, a node votes or violates a
    /// rule, or the election table refers to the event.
    moments: Vec<bool>,
    calls: Calls,
    kept: Vec<Tracker>,
    tracker: Tracker,
    position: usize,
}

impl Replay {
    /// Checks the whole trace, and positions the replay before its first event.
    #[must_use]
    pub fn new(trace: Trace) -> Self {
        let mut faults = judge(trace.names.len(), &trace.events);
        faults.truncate(FAULTS_MAX);
        Self::checked(trace, Calls::default(), faults)
    }

    /// Positions a replay before the first event of a trace that has already been checked.
    #[doc(hidden)]
    pub fn checked(trace: Trace, calls: Calls, faults: Vec<Fault>) -> Self {
        let mut tracker = Tracker::new(&trace, &calls);
        let (mut turns, mut changes) = (Vec::new(), Vec::new());
        let (mut moments, mut kept) = (Vec::new(), Vec::new());
        let mut own_events = vec![Vec::new(); trace.names.len()];
        let mut log_end_events = own_events.clone();
        for (place, event) in trace.events.iter().enumerate() {
            own_events[event.node.index()].push(place);
            log_end_events[event.node.index()].extend(event.now.last.map(|_| place));
            if place % CHECKPOINT_INTERVAL == 0 {
                kept.push(tracker.checkpoint());
            }
            let shown =
                |mind: &InferredNode| (mind.role.filter(|_| !mind.is_down), mind.term.unwrap_or(0), mind.commit);
            let voters = |mind: &InferredNode| mind.voters.filter(|_| mind.role == Some(RoleKind::Leader));
            let mind = &tracker.minds()[event.node.index()];
            let (before @ (old_role, old_term, _), voted) = (shown(mind), voters(mind));
            tracker.advance(&trace.events, &calls, place);
            let mind = &tracker.minds()[event.node.index()];
            let after @ (role, term, _) = shown(mind);
            let has_changed = voted.zip(voters(mind)).is_some_and(|(before, after)| before != after);
            if has_changed {
                changes.push(place);
            }
            if (old_role, old_term) != (role, term) {
                turns.push(RoleTransition { event: place, node: event.node, role, term });
            }
            let votes = matches!(&event.what, EventKind::Send(message) if message.is_answer && message.ok.is_some() && (message.kind == Kind::Vote || message.index.is_none()));
            moments.push(before != after || votes || has_changed);
        }
        faults.iter().for_each(|fault| moments[fault.event] = true);
        let elections = listed_elections(&trace, &calls);
        elections.iter().flat_map(|it| it.cause_event.into_iter().chain([it.event])).for_each(|it| moments[it] = true);
        let shows_replication = !trace.format.is_known_system()
            || trace
                .events
                .iter()
                .any(|it| matches!(&it.what, EventKind::Send(message) if message.kind == Kind::Append));
        let (flying, tracker) =
            (match_messages(&trace.events, &calls, shows_replication), Tracker::new(&trace, &calls));
        let joins = joins(&trace, &elections);
        Self {
            trace,
            faults,
            flying,
            turns,
            elections,
            own_events,
            log_end_events,
            joins,
            shows_replication,
            changes,
            moments,
            calls,
            kept,
            tracker,
            position: 0,
        }
    }

    /// The latest election, and the next one if its cause has already occurred.
    fn elections_around(&self) -> (Option<&Election>, Option<&Election>) {
        let held = self.elections.partition_point(|it| it.event < self.position && it.leader.is_some());
        let next = self.elections.get(held).filter(|it| it.cause_event.is_some_and(|cause| cause < self.position));
        (self.elections[..held].last(), next)
    }

    /// The election whose winner is leading now.
    #[must_use]
    pub fn leadership(&self) -> Option<&Election> {
        let (latest, next) = self.elections_around();
        latest.filter(|it| next.is_none() && it.unknown_from.is_none_or(|event| event >= self.position))
    }

    /// The election that ends the current period without a leader.
    #[must_use]
    pub fn outage(&self) -> Option<&Election> {
        self.elections_around().1
    }

    fn latest(&self, events: &[usize]) -> Option<usize> {
        events[..events.partition_point(|&event| event < self.position)].last().copied()
    }

    /// Whether the node has logged nothing since others lost contact with it, so that its state is unknown.
    #[must_use]
    pub fn is_silent(&self, id: ReplicaId) -> bool {
        let mind = &self.minds()[id.index()];
        if mind.is_down || self.leadership().is_some_and(|it| it.leader == Some(id)) {
            return false;
        }
        let (latest, next) = self.elections_around();
        let deposed = next.or(latest).map(|it| it.cause_event.unwrap_or(it.event));
        let shares_term = latest.is_some_and(|it| it.term == mind.term && it.leader != Some(id));
        let is_deposed = mind.role == Some(RoleKind::Leader) && !shares_term;
        mind.is_unreachable || is_deposed && self.latest(&self.own_events[id.index()]) < deposed
    }

    /// Whether the end of the node's log is known now. Most systems log it only during elections.
    #[must_use]
    pub fn knows_log(&self, id: ReplicaId) -> bool {
        let stated = self.latest(&self.log_end_events[id.index()]);
        let just_won = self.leadership().filter(|it| it.event + 1 == self.position);
        let since = self.outage().or(just_won).and_then(|it| it.cause_event);
        let is_current = self.leadership() == just_won && stated >= since;
        self.minds()[id.index()].last.is_some() && (self.shows_replication || is_current)
    }

    /// Whether the log shows replication, and not only elections.
    #[must_use]
    pub const fn shows_replication(&self) -> bool {
        self.shows_replication
    }

    /// Whether a line shows that the message arrived. Otherwise its arrival is only the end of an animation.
    #[must_use]
    pub fn shows_arrival(&self, flying: &MessageInFlight) -> bool {
        let arrival = flying.arrives.map(|event| &self.trace.events[event]);
        arrival.is_some_and(|it| it.node == flying.message.to && it.what.peer() == Some(&flying.message.from))
    }

    /// False for a member that is added later.
    #[must_use]
    pub fn has_joined(&self, id: ReplicaId) -> bool {
        self.joins[id.index()] <= self.position
    }

    /// The number of events that have been replayed.
    #[must_use]
    pub const fn position(&self) -> usize {
        self.position
    }

    /// The known state of each node.
    #[must_use]
    pub fn minds(&self) -> &[InferredNode] {
        self.tracker.minds()
    }

    #[doc(hidden)]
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
        let last = self.position.checked_sub(1)?;
        self.changes.binary_search(&last).ok()?;
        self.minds()[self.trace.events[last].node.index()].voters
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
            let place = (position / CHECKPOINT_INTERVAL).min(self.kept.len().saturating_sub(1));
            (self.tracker, self.position) = (self.kept[place].clone(), place * CHECKPOINT_INTERVAL);
        }
        (self.position..position).for_each(|event| self.tracker.advance(&self.trace.events, &self.calls, event));
        self.tracker.show_logs();
        self.position = position;
    }

    /// The position after the next notable event, or after the previous one. Without one, it is the end or the start.
    #[must_use]
    pub fn moment(&self, is_next: bool) -> usize {
        if is_next {
            let next = self.moments[self.position..].iter().position(|is_one| *is_one);
            return next.map_or(self.moments.len(), |place| self.position + place + 1);
        }
        let before = &self.moments[..self.position.saturating_sub(1)];
        before.iter().rposition(|is_one| *is_one).map_or(0, |place| place + 1)
    }

    /// Whether the last event was notable, such as a role change, a vote, a commit or a violation.
    #[must_use]
    pub fn is_moment(&self) -> bool {
        self.position.checked_sub(1).is_some_and(|last| self.moments[last])
    }

    /// The position after all events up to and including `at_us`.
    #[must_use]
    pub fn at(&self, at_us: u64) -> usize {
        self.trace.events.partition_point(|event| event.at_us <= at_us)
    }

    /// The messages in flight at the current position.
    pub fn in_flight(&self) -> impl Iterator<Item = &MessageInFlight> {
        let here = self.position;
        // Few messages are in flight for more events than this.
        let from = self.flying.partition_point(|it| it.sent + CHECKPOINT_INTERVAL < here);
        let until = self.flying.partition_point(|it| it.sent < here);
        self.flying[from..until].iter().filter(move |it| it.ends() >= here)
    }
}

/// The position from which each node is shown. It is 0, unless a configuration without the node was in force at an
/// earlier election; the node then joins when it is first mentioned.
fn joins(trace: &Trace, elections: &[Election]) -> Vec<usize> {
    let (mut joins, mut seen) = (vec![0; trace.names.len()], ReplicaSet::default());
    let mut knows_voters = false;
    for (place, event) in trace.events.iter().enumerate() {
        let voters = event.now.voters.unwrap_or_default();
        let named: ReplicaSet =
            event.what.peer().copied().into_iter().chain(event.now.leader).chain([event.node]).collect();
        if knows_voters && elections.first().is_some_and(|first| first.event < place) {
            named.union(voters).without(seen).iter().for_each(|id| joins[id.index()] = place + 1);
        }
        seen = seen.union(named).union(voters);
        knows_voters |= !voters.is_empty();
    }
    joins
}

/// Each message that was sent, with its arrival. A message is lost only if its receiver logs all such arrivals.
fn match_messages(events: &[Event], calls: &Calls, logs_all_arrivals: bool) -> Vec<MessageInFlight> {
    let (mut flying, mut waiting): (Vec<MessageInFlight>, BTreeMap<_, VecDeque<usize>>) = (Vec::new(), BTreeMap::new());
    let (mut logged, mut requests) = (BTreeSet::new(), BTreeMap::new());
    for (place, event) in events.iter().enumerate() {
        // A reaction to a vote request shows that it arrived.
        let reacts = matches!(
            event.what,
            EventKind::Send(Message { is_answer: true, .. })
                | EventKind::Note(Note::HigherTerm { .. } | Note::IgnoredVote(_))
        );
        if reacts && let Some(sent) = event.what.peer().and_then(|&peer| requests.remove(&(peer, event.node))) {
            let request: &mut MessageInFlight = &mut flying[sent];
            request.arrives = Some(place).filter(|_| event.at_us <= events[request.sent].at_us + REACTION_US);
        }
        match &event.what {
            EventKind::Send(message) => {
                if calls.has_id(place) {
                    // The arrival is matched by the call's id.
                } else if logs_all_arrivals {
                    waiting.entry(message_key(message)).or_default().push_back(flying.len());
                } else if message.is_answer {
                    waiting.insert(message_key(message), [flying.len()].into());
                } else {
                    requests.insert((message.from, message.to), flying.len());
                }
                flying.push(MessageInFlight { sent: place, arrives: None, message: message.clone() });
            }
            EventKind::Receive(message) => {
                logged.insert((message.to, message.kind, message.is_answer));
                let by_id = |sent: usize| flying.binary_search_by_key(&sent, |it| it.sent).ok();
                let sent = match calls.previous(place) {
                    Some(sent) => by_id(sent).filter(|&it| flying[it].message.is_answer == message.is_answer),
                    None => waiting.get_mut(&message_key(message)).and_then(VecDeque::pop_front),
                };
                if let Some(sent) = sent {
                    flying[sent].arrives = Some(place);
                }
            }
            EventKind::State | EventKind::Start | EventKind::Stop | EventKind::Apply(_) | EventKind::Note(_) => {}
        }
    }
    for MessageInFlight { sent, arrives, message } in &mut flying {
        let may_be_lost = calls.is_recording() || logged.contains(&(message.to, message.kind, message.is_answer));
        if !logs_all_arrivals || !may_be_lost {
            arrives.get_or_insert((*sent + 2).min(events.len() - 1));
        }
    }
    flying
}
