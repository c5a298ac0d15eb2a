//! The election table: which node became leader when, why, and how long the cluster had no leader.
//!
//! A crash leaves no line in the crashed node's log, so the end of a leadership is taken from the earliest sign of it
//! on any node. Signs that are later revoked, or that only an isolated minority saw, do not count.

use super::import::Trace;
use super::line::{Event, Note, What};
use crate::raft::{ReplicaId, ReplicaSet, RoleKind};
use std::collections::BTreeSet;
use std::ops::Range;

/// Signs that are further apart than this belong to different incidents.
const INCIDENT_US: u64 = 10_000_000;

/// Why an election was needed, as far as the log shows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Cause {
    Unknown,
    /// The cluster started.
    Startup,
    /// A follower timed out; the leader may have crashed, stalled or been partitioned.
    Timeout,
    /// The followers lost their connections to the leader.
    Unreachable,
    Transfer,
    Shutdown,
    ShutdownWithTransfer,
    /// The leader stepped down because it did not hear from a majority.
    QuorumLost,
    /// The leader stepped down because this node had a higher term.
    HigherTerm(ReplicaId),
    /// The leader restarted before any follower noticed.
    Restart,
}

/// A row of the election table. Its positions are indexes into the trace's events.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Election {
    /// `None` in a last row for a log that ends without a leader.
    pub leader: Option<ReplicaId>,
    pub term: Option<u32>,
    /// The first event that shows the leader, or the last event of a log that ends without one.
    pub event: usize,
    pub previous: Option<ReplicaId>,
    pub cause: Cause,
    /// The first sign that the previous leadership ended.
    pub cause_event: Option<usize>,
    /// The first event in which a node gave up on the previous leader.
    pub detection_event: Option<usize>,
    /// The unreachable voters, if they were too many for a quorum.
    pub missing_quorum: Option<ReplicaSet>,
}

impl Election {
    /// The time from the first sign of the cause to the election. The failure itself may have been earlier.
    #[must_use]
    pub fn leaderless_us(&self, events: &[Event]) -> Option<u64> {
        Some(events[self.event].at_us.saturating_sub(events[self.cause_event?].at_us))
    }

    /// The time from the first node's giving up on the previous leader to the election.
    #[must_use]
    pub fn since_detection_us(&self, events: &[Event]) -> Option<u64> {
        Some(events[self.event].at_us.saturating_sub(events[self.detection_event?].at_us))
    }
}

#[derive(Clone, Copy)]
struct Victory {
    leader: ReplicaId,
    term: Option<u32>,
    event: usize,
}

/// The first event that shows each leadership, in the leader's own log or in a follower's.
fn victories(trace: &Trace) -> Vec<Victory> {
    let logs_roles: ReplicaSet = trace.events.iter().filter(|it| it.now.role.is_some()).map(|it| it.node).collect();
    let (mut all, mut seen, mut leading) = (Vec::<Victory>::new(), BTreeSet::new(), ReplicaSet::default());
    let mut highest = None;
    for (event, Event { node, now, .. }) in trace.events.iter().enumerate() {
        let (claims, led) = (now.role == Some(RoleKind::Leader), leading.contains(*node));
        match now.role {
            Some(RoleKind::Leader) => leading.insert(*node),
            Some(_) => leading.remove(*node),
            None => {}
        }
        // Other programs may print a new term beside the old leader.
        let is_reliable = |leader: &ReplicaId| {
            (trace.format.is_known_system() && now.term.is_some() || !logs_roles.contains(*leader))
                && (now.term.is_none() || now.term >= highest)
        };
        let Some(leader) = claims.then_some(*node).or(now.leader.filter(is_reliable)) else { continue };
        let is_new = match now.term {
            Some(term) => seen.insert((term, leader)),
            None if claims => !led,
            None => all.last().is_none_or(|last| last.leader != leader),
        };
        if is_new {
            highest = highest.max(now.term);
            all.push(Victory { leader, term: now.term, event });
        }
    }
    all
}

/// What one follower logged about the current leader.
#[derive(Clone, Copy, Default)]
struct Witness {
    disconnected: Option<usize>,
    gave_up: Option<usize>,
    timeouts: u32,
    /// After a restart, the time at which it gives up says nothing about the leader.
    has_restarted: bool,
}

impl Witness {
    fn first_sign(&self) -> Option<usize> {
        self.disconnected.into_iter().chain(self.gave_up).min()
    }
}

/// The signs between one election and the next.
#[derive(Default)]
struct Signs {
    leader: Option<ReplicaId>,
    witnesses: Vec<Witness>,
    /// The first line in which the leader gives up its role.
    abdication: Option<(usize, Cause)>,
    transfer: Option<usize>,
    missing_quorum: Option<ReplicaSet>,
    has_startup: bool,
}

struct Analysis<'a> {
    events: &'a [Event],
    /// The nodes that have lines in the log.
    authors: ReplicaSet,
    /// For each node, its voters and the peers that it cannot reach.
    voters: Vec<ReplicaSet>,
    unreachable: Vec<ReplicaSet>,
}

/// How many voters must fail for the others to lose their majority.
const fn blocking(voters: ReplicaSet) -> u32 {
    voters.len().div_ceil(2)
}

impl Analysis<'_> {
    fn collect(&mut self, previous: Option<Victory>, window: Range<usize>) -> Signs {
        let witnesses = vec![Witness::default(); self.voters.len()];
        let mut signs = Signs { leader: previous.map(|it| it.leader), witnesses, ..Signs::default() };
        let term = previous.and_then(|it| it.term);
        for place in window {
            let event = &self.events[place];
            self.track_peers(event);
            match event.what {
                What::Note(
                    Note::LostLeader(leader) | Note::Timeout { leader: Some(leader) } | Note::TimeoutNow(leader),
                ) => {
                    signs.leader.get_or_insert(leader);
                }
                What::Note(Note::Transfer | Note::QuorumLost) => signs.leader = signs.leader.or(Some(event.node)),
                What::Start | What::Note(Note::NewServer) => signs.has_startup = true,
                _ => signs.has_startup |= event.now.term == Some(0),
            }
            // A lagging node may still be reacting to the leadership before this one.
            if event.now.term.is_some() && event.now.term < term && event.what != What::Start {
                continue;
            }
            if matches!(event.what, What::Note(Note::Transfer | Note::TimeoutNow(_)))
                && signs.leader == Some(*event.what.peer().unwrap_or(&event.node))
            {
                signs.transfer = signs.transfer.filter(|&first| self.is_near(first, place)).or(Some(place));
            } else if signs.leader == Some(event.node) {
                signs.abdication = signs.abdication.or_else(|| Some((place, abdication(event)?)));
            } else {
                self.read_follower(&mut signs, place, term);
            }
        }
        signs
    }

    fn track_peers(&mut self, event: &Event) {
        let node = event.node.index();
        self.voters[node] = event.now.voters.filter(|voters| !voters.is_empty()).unwrap_or(self.voters[node]);
        match event.what {
            What::Note(Note::Unreachable(peer) | Note::RequestFailed(peer)) => self.unreachable[node].insert(peer),
            What::Note(Note::Reachable(peer)) => self.unreachable[node].remove(peer),
            What::Start | What::Note(Note::Gap | Note::Timeout { leader: Some(_) }) => {
                self.unreachable[node] = ReplicaSet::default();
            }
            _ => {}
        }
    }

    fn read_follower(&self, signs: &mut Signs, place: usize, term: Option<u32>) {
        let Event { node, what, now, .. } = &self.events[place];
        let witness = &mut signs.witnesses[node.index()];
        let is_leader = |peer: ReplicaId| signs.leader == Some(peer);
        let is_later_term = now.term.is_none() || now.term > term;
        let gives_up = match *what {
            What::Note(Note::Unreachable(peer)) if is_leader(peer) => {
                witness.disconnected.get_or_insert(place);
                false
            }
            What::Note(Note::Reachable(peer)) if is_leader(peer) && witness.gave_up.is_none() => {
                witness.disconnected = witness.disconnected.filter(|_| signs.abdication.is_some());
                false
            }
            What::Start => {
                witness.has_restarted |= witness.first_sign().is_none();
                false
            }
            What::Note(Note::Timeout { .. }) => {
                witness.timeouts += 1;
                let voters = self.voters[node.index()];
                let down = self.unreachable[node.index()].intersection(voters);
                if witness.timeouts > 1 && down.len() >= blocking(voters) {
                    signs.missing_quorum = Some(down);
                }
                true
            }
            What::Note(Note::LostLeader(leader)) => is_leader(leader) && (is_later_term || witness.timeouts > 0),
            _ => now.role == Some(RoleKind::Prospective) || now.role == Some(RoleKind::Candidate) && is_later_term,
        };
        if gives_up {
            witness.gave_up.get_or_insert(place);
        } else if now.leader.is_some_and(is_leader) && (now.term.is_none() || now.term == term) {
            (*witness, signs.missing_quorum) = (Witness::default(), None);
        }
    }

    fn is_near(&self, earlier: usize, later: usize) -> bool {
        self.events[later].at_us.saturating_sub(self.events[earlier].at_us) <= INCIDENT_US
    }

    /// The row for the end of a window; `None` if the log ends and the last leader may still be in office.
    fn row(&self, signs: &Signs, victory: Option<Victory>) -> Option<Election> {
        let event = victory.map_or(self.events.len().checked_sub(1)?, |it| it.event);
        let voters = self.voters[signs.leader.map_or(0, ReplicaId::index)];
        let needed = blocking(voters) as usize;
        let witnesses = || signs.witnesses.iter().filter(|it| !it.has_restarted || signs.leader.is_none());
        let first_signs: BTreeSet<usize> = witnesses().filter_map(Witness::first_sign).collect();
        let abdication = signs.abdication.filter(|&(_, cause)| cause != Cause::Restart).map(|(place, _)| place);
        // By this event the leadership was over. A follower that gave up long before was isolated.
        let by_majority = first_signs.iter().nth(needed.saturating_sub(1)).copied();
        let over = by_majority.into_iter().chain(abdication).min().or(first_signs.last().copied()).unwrap_or(event);
        let over = if signs.leader.is_none() { 0 } else { over };
        let transfer = signs.transfer.filter(|&place| self.is_near(place, over));
        // A leader that gives way while a majority still follows it was in office until then.
        let gave_way =
            signs.abdication.filter(|it| matches!(it.1, Cause::Shutdown | Cause::HigherTerm(_))).map(|it| it.0);
        let gave_way =
            gave_way.into_iter().chain(transfer).min().filter(|&it| by_majority.is_none_or(|lost| it < lost));
        let is_recent = |sign: usize| self.is_near(sign, over) && Some(sign) > gave_way;
        let recent = || witnesses().filter(|it| it.first_sign().is_some_and(is_recent));
        let gave_up = recent().filter_map(|it| it.gave_up).min();

        if victory.is_none() && signs.abdication.is_none() {
            let followers = signs.leader.map_or(self.authors, |it| self.authors.without(ReplicaSet::only(it)));
            let is_unanimous = followers == self.authors && first_signs.len() >= followers.len() as usize;
            gave_up.filter(|_| signs.leader.is_none() || is_unanimous || by_majority.is_some())?;
        }
        let timeout = if recent().any(|it| it.timeouts > 0) { Cause::Timeout } else { Cause::Unknown };
        let candidates = [
            recent().filter_map(|it| it.disconnected).min().map(|place| (place, Cause::Unreachable)),
            gave_up.map(|place| (place, timeout)),
            transfer.map(|place| (place, Cause::Transfer)),
            signs.abdication,
        ];
        let first = candidates.into_iter().flatten().min_by_key(|&(place, _)| place);
        let is_startup = signs.leader.is_none() && signs.has_startup;
        let cause = match (first.map(|(_, cause)| cause), signs.abdication.map(|(_, cause)| cause)) {
            _ if is_startup => Cause::Startup,
            (Some(Cause::Shutdown), _) if transfer.is_some() => Cause::ShutdownWithTransfer,
            (Some(Cause::Timeout | Cause::Unknown), Some(Cause::QuorumLost)) => Cause::QuorumLost,
            (cause, _) => cause.unwrap_or(Cause::Unknown),
        };
        let has_duration = victory.is_none() || !is_startup;
        Some(Election {
            leader: victory.map(|it| it.leader),
            term: victory.and_then(|it| it.term),
            event,
            previous: signs.leader,
            cause,
            cause_event: first.map(|(place, _)| place).filter(|_| has_duration),
            detection_event: gave_up.filter(|_| has_duration),
            missing_quorum: signs.missing_quorum.filter(|_| recent().any(|it| it.timeouts > 1)),
        })
    }
}

/// The reason, if a leader's line shows that it no longer leads.
fn abdication(event: &Event) -> Option<Cause> {
    match event.what {
        What::Stop | What::Note(Note::ShuttingDown) => Some(Cause::Shutdown),
        What::Start | What::Note(Note::Initializing | Note::NewServer) => Some(Cause::Restart),
        What::Note(Note::QuorumLost) => Some(Cause::QuorumLost),
        What::Note(Note::HigherTerm { from, .. }) => Some(Cause::HigherTerm(from)),
        _ => event.now.role.filter(|&role| role != RoleKind::Leader).map(|_| Cause::Unknown),
    }
}

/// The elections of a trace, in order.
#[must_use]
pub fn elections(trace: &Trace) -> Vec<Election> {
    let (events, nodes) = (trace.events.as_slice(), trace.names.len());
    let mut analysis = Analysis {
        events,
        authors: events.iter().map(|event| event.node).collect(),
        voters: vec![(0..).map(ReplicaId).take(nodes).collect(); nodes],
        unreachable: vec![ReplicaSet::default(); nodes],
    };
    let (mut rows, mut previous) = (Vec::new(), None::<Victory>);
    for victory in victories(trace).into_iter().map(Some).chain([None]) {
        let window = previous.map_or(0, |it| it.event)..victory.map_or(events.len(), |it| it.event);
        let signs = analysis.collect(previous, window);
        rows.extend(analysis.row(&signs, victory));
        previous = victory;
    }
    rows
}
