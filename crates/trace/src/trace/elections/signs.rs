//! Collects the evidence for why a leadership ended, from the log lines between two elections.
//!
//! Each such line is a *sign*: for example, a follower times out, or the leader shuts down. Signs that a later line
//! revokes are forgotten. [`cause`](super::cause) chooses among the rest, and the [parent module](super) defines the
//! terms. Each `usize` is an index into the trace's events.

use super::election::Cause;
use super::history::{Electorate, History, TIMEOUT_MAX_US, blocking, is_start};
use super::victories::Victory;
use crate::raft::{ReplicaId, ReplicaSet, RoleKind};
use crate::trace::import::Format;
use crate::trace::line::{Event, EventKind, Note};
use std::collections::BTreeMap;

/// How many events a node may log between stepping down and its first vote request.
const CAMPAIGN_EVENTS: usize = 100;

/// The signs that one follower logged since it last had the leader.
#[derive(Clone, Copy, Default)]
pub(super) struct Witness {
    /// The event in which it lost its connection to the leader.
    pub disconnected: Option<usize>,
    /// The first event in which it timed out, campaigned or reported the loss of its leader.
    pub gave_up: Option<usize>,
    pub timeouts: u32,
    campaigns: u32,
    /// The epochs in which it was a Kafka candidate. Kafka 3 has no pre-vote, and logs few of its timeouts.
    pub candidacies: u32,
    /// After a restart, the time at which it gives up says nothing about the leader.
    pub has_restarted: bool,
    pub shut_down: Option<usize>,
    pub started: Option<usize>,
    /// Whether it failed in several elections before it restarted.
    pub was_stuck: bool,
    pub last_event: Option<usize>,
}

impl Witness {
    pub(super) fn first_sign(&self) -> Option<usize> {
        self.disconnected.into_iter().chain(self.gave_up).min()
    }

    /// The number of elections that it has attempted, by whichever count its system logs.
    pub(super) fn rounds(&self) -> u32 {
        self.timeouts.max(self.campaigns).max(self.candidacies)
    }
}

/// The signs between one election and the next.
#[derive(Default)]
pub(super) struct ElectionEvidence {
    /// The first event that concerns this leadership.
    pub start: usize,
    pub leader: Option<ReplicaId>,
    /// Its election, if the table has it.
    pub elected: Option<Victory>,
    /// Whether a line shows that a leader without a row was in office since the previous row.
    pub is_after_unlisted: bool,
    /// If so, the first sign that the leader of the previous row was out of office.
    pub listed_end: Option<usize>,
    pub electorate: Electorate,
    /// Indexed by node.
    pub witnesses: Vec<Witness>,
    /// The nodes that became followers, in a system where they then do not log whether they find a leader.
    pub quiet: ReplicaSet,
    /// The first line in which the leader steps down.
    pub abdication: Option<(usize, Cause)>,
    /// The leader's last line before it restarted, if it was still in office.
    pub pause: Option<usize>,
    pub leader_started: Option<usize>,
    /// Whether the leader could not reach a majority when it gave up.
    pub was_cut_off: bool,
    /// The start of a transfer that is not known to have failed.
    pub transfer: Option<usize>,
    pub is_transferred: bool,
    /// The first start with a configuration that an operator has forced.
    pub forced: Option<usize>,
    pub missing_quorum: Option<ReplicaSet>,
    pub has_startup: bool,
    /// The timeouts of an etcd leader since it stepped down for lack of a quorum.
    pub leader_timeouts: u32,
}

impl ElectionEvidence {
    pub(super) fn term(&self) -> Option<u32> {
        self.elected?.term
    }
}

/// The state of a node's peers according to its own log, across elections.
#[derive(Clone, Copy, Default)]
struct Peers {
    voters: ReplicaSet,
    unreachable: ReplicaSet,
    /// The peers whose connection it has logged. That outranks a health check, which may be older.
    connected: ReplicaSet,
    /// The votes that it counted in its latest campaign.
    tally: u32,
    /// The signs that it had logged before it returned to a leader that it may only remember.
    before_return: Option<Witness>,
}

impl Peers {
    /// The unreachable voters, if they are too many for a quorum.
    fn missing_quorum(&self, history: &History<'_>) -> Option<ReplicaSet> {
        let is_stated = !self.voters.is_empty() && history.format != Format::Hashicorp;
        let voters = if is_stated { self.voters } else { history.nodes };
        Some(self.unreachable.intersection(voters)).filter(|down| down.len() as usize >= blocking(voters))
    }
}

/// Reads a trace from election to election, and produces the [`ElectionEvidence`] for each period.
pub(super) struct Observer<'a> {
    history: &'a History<'a>,
    peers: Vec<Peers>,
    /// The leader before the current one.
    predecessor: Option<ReplicaId>,
    /// The quorum sizes that lines state, by line number.
    logged_quorums: &'a BTreeMap<u32, u32>,
    /// The latest of these, or any higher tally since then: a candidate stops counting when it has a majority.
    quorum: u32,
}

impl<'a> Observer<'a> {
    pub(super) fn new(history: &'a History<'a>, logged_quorums: &'a BTreeMap<u32, u32>) -> Self {
        let peers = vec![Peers::default(); history.nodes.len() as usize];
        Self { history, peers, predecessor: None, logged_quorums, quorum: 0 }
    }

    /// Reads the events from one victory to the next, or from the start or to the end of the log.
    pub(super) fn collect(&mut self, previous: Option<Victory>, next: Option<Victory>) -> ElectionEvidence {
        let events = self.history.events;
        let start = previous.map_or(0, |it| it.event);
        let mut signs =
            ElectionEvidence { leader: previous.map(|it| it.leader), elected: previous, ..self.empty_signs(start) };
        let before = previous.map(|it| self.electorate(Some(it)));
        let period = &events[start..next.map_or(events.len(), |it| it.event)];
        for (place, event) in (start..).zip(period) {
            self.track_peers(event);
            self.track_quorum(event);
            self.notice_leader(&mut signs, place, next);
            self.read(&mut signs, place);
        }
        let after = self.electorate(next);
        signs.electorate = Electorate { blocking: after.blocking.max(before.map_or(0, |it| it.blocking)), ..after };
        signs.missing_quorum = signs.missing_quorum.filter(|down| down.len() as usize >= self.blocking_by_quorum());
        signs.has_startup = signs.has_startup && self.is_cluster_start(period, signs.electorate);
        if next.is_some_and(|victory| self.steps_down_after(&signs, victory)) {
            signs.abdication = None;
        }
        self.peers.iter_mut().for_each(|peers| peers.before_return = None);
        self.predecessor = signs.leader;
        signs
    }

    fn empty_signs(&self, start: usize) -> ElectionEvidence {
        ElectionEvidence { start, witnesses: vec![Witness::default(); self.peers.len()], ..ElectionEvidence::default() }
    }

    /// The voters at a victory: the winner's configuration, or else the largest logged one, or else all nodes.
    fn electorate(&self, victory: Option<Victory>) -> Electorate {
        let History { format, nodes, events, .. } = *self.history;
        let winner = victory.map(|it| &self.peers[it.leader.index()]);
        let views = || self.peers.iter().map(|peers| peers.voters).max_by_key(|voters| voters.len());
        let own = victory.and_then(|it| events[it.event].now.voters).into_iter().chain(winner.map(|it| it.voters));
        // hashicorp/raft logs its configuration only at startup.
        match own.chain(views()).find(|voters| !voters.is_empty()).filter(|_| format != Format::Hashicorp) {
            Some(voters) => Electorate { voters, blocking: blocking(voters) },
            None => {
                // A real cluster has three voters unless its winner needed another number of votes.
                let assumed = if format.is_known_system() { blocking(nodes).max(2) } else { blocking(nodes) };
                let tally = winner.map(|it| it.tally as usize).filter(|&votes| votes > 0);
                Electorate { voters: nodes, blocking: tally.unwrap_or(assumed.max(self.blocking_by_quorum())) }
            }
        }
    }

    /// How many voters certainly block a majority, given that the log may not name them all. It is 0 if a logged
    /// configuration accounts for the quorum size.
    fn blocking_by_quorum(&self) -> usize {
        let quorum = self.quorum as usize;
        let is_stated = self.peers.iter().any(|it| !it.voters.is_empty() && it.voters.len() as usize / 2 + 1 >= quorum);
        if is_stated { 0 } else { quorum }
    }

    /// Whether the starts among these events are those of the cluster. A minority that starts in a later term may be
    /// rejoining a cluster that kept running.
    fn is_cluster_start(&self, period: &[Event], electorate: Electorate) -> bool {
        // A new etcd cluster starts in term 1. hashicorp/raft does too, but first logs the term of a campaign.
        let initial_term = match self.history.format {
            Format::Kafka => 0,
            Format::Hashicorp => 2,
            _ => 1,
        };
        let started: ReplicaSet = period.iter().filter(|it| is_start(it)).map(|it| it.node).collect();
        started.len() as usize >= electorate.blocking
            || period.iter().any(|it| it.what == EventKind::Note(Note::NewServer))
            || period.iter().filter_map(|it| it.now.term).min().is_none_or(|term| term <= initial_term)
    }

    /// Whether the leader stepped down on a message from its elected successor, so that the step-down did not cause
    /// the election. It then follows the sender at once, without logging a vote or the loss of its leader.
    fn steps_down_after(&self, signs: &ElectionEvidence, victory: Victory) -> bool {
        let Some((place, _)) = signs.abdication.filter(|_| !victory.is_exact) else { return false };
        let Event { node, what, .. } = &self.history.events[place];
        let next = self.history.events_from(*node, place + 1).map(|(_, event)| event).take(2);
        let mut states = next.take_while(|it| it.what == EventKind::State && it.now.term == victory.term);
        victory.term.is_some_and(|term| *what == EventKind::Note(Note::HigherTerm { from: victory.leader, term }))
            && states.any(|it| it.now.leader == Some(victory.leader))
    }

    fn track_quorum(&mut self, event: &Event) {
        if let EventKind::Note(Note::Tally(votes) | Note::PreVoteTally(votes)) = event.what {
            self.quorum = self.logged_quorums.get(&event.line).copied().unwrap_or(self.quorum.max(votes));
        }
    }

    fn track_peers(&mut self, event: &Event) {
        let peers = &mut self.peers[event.node.index()];
        peers.voters = event.now.voters.filter(|voters| !voters.is_empty()).unwrap_or(peers.voters);
        match event.what {
            EventKind::Note(Note::Unreachable(peer) | Note::RequestFailed(peer)) => {
                peers.unreachable.insert(peer);
                peers.connected.remove(peer);
            }
            EventKind::Note(Note::ProbeFailed(peer)) if !peers.connected.contains(peer) => {
                peers.unreachable.insert(peer);
            }
            EventKind::Note(Note::Reachable(peer)) => {
                peers.unreachable.remove(peer);
                peers.connected.insert(peer);
            }
            EventKind::Receive(ref message) => peers.unreachable.remove(message.from),
            EventKind::Note(Note::Tally(votes)) => peers.tally = votes,
            EventKind::Start | EventKind::Note(Note::Gap | Note::Timeout { leader: Some(_) }) => {
                (peers.unreachable, peers.connected, peers.tally) = Default::default();
            }
            // Only etcd logs that a peer is reachable again.
            _ if self.history.format != Format::Etcd
                && matches!(event.now.role, Some(RoleKind::Follower | RoleKind::Leader)) =>
            {
                peers.unreachable = ReplicaSet::default();
            }
            _ => {}
        }
    }

    /// Follows a line that shows who was leader without being a victory. A change of leader voids all earlier signs.
    fn notice_leader(&self, signs: &mut ElectionEvidence, place: usize, next: Option<Victory>) {
        let history = self.history;
        let event = &history.events[place];
        let witness = signs.witnesses[event.node.index()];
        // Whether the leader that the node had just now cannot be the one that the signs are about.
        let has_outlived = signs.abdication.is_some_and(|(_, cause)| match witness.gave_up {
            _ if signs.leader == Some(event.node) => true,
            gave_up => gave_up.is_some() && cause != Cause::Shutdown,
        });
        // A quiet follower starts a campaign without a timeout only if a leader tells it to.
        let is_prompted = event.now.role == Some(RoleKind::Candidate)
            && signs.quiet.contains(event.node)
            && witness.started.or(signs.leader_started).is_none()
            && signs.abdication.is_none_or(|(_, cause)| cause != Cause::QuorumLost);
        // Whether a line that shows this leader in office is about a later leadership than the signs are.
        let is_successor = |leader: ReplicaId| {
            signs.leader.is_some_and(|it| it != leader)
                && Some(leader) != self.predecessor
                && event.now.term.map_or(signs.abdication.is_some(), |term| Some(term) > signs.term())
                && !history.covers(leader, signs.start, place)
        };
        let is_later_term = signs.term().is_some() && event.now.term > signs.term();
        let (named, is_another) = match event.what {
            _ if is_prompted => (None, has_outlived || witness.gave_up.is_some() && signs.transfer.is_none()),
            EventKind::Note(Note::Timeout { leader: Some(leader) }) if leader != event.node => {
                let others_noticed = || signs.witnesses.iter().filter_map(Witness::first_sign);
                let is_lagging = Some(leader) == self.predecessor
                    && witness.last_event.is_none()
                    && others_noticed().any(|sign| history.is_near(sign, place));
                (Some(leader), has_outlived || signs.leader.is_some_and(|it| it != leader) && !is_lagging)
            }
            EventKind::Note(Note::Timeout { leader: Some(_) } | Note::Follows) => (None, has_outlived),
            EventKind::Note(Note::LostLeader(leader)) => (Some(leader), leader == event.node && is_successor(leader)),
            EventKind::Note(Note::TimeoutNow(leader)) => (Some(leader), is_later_term),
            EventKind::Note(Note::Transfer | Note::Transferred | Note::QuorumLost | Note::NewerTerm(_)) => {
                (Some(event.node), is_later_term || is_successor(event.node))
            }
            EventKind::Note(Note::SteppedDown) => {
                if signs.leader.is_none() {
                    signs.abdication = witness.shut_down.map(|first| (first, Cause::Shutdown));
                }
                (Some(event.node), false)
            }
            _ => return,
        };
        if is_another && self.may_have_unlisted_leader(signs, named, place, next) {
            let first_signs = signs.witnesses.iter().filter_map(Witness::first_sign);
            let end = first_signs.chain(signs.abdication.map(|(at, _)| at)).min().unwrap_or(place);
            let listed_end = signs.listed_end.or(Some(end));
            let transfer = Some(place).filter(|_| is_prompted);
            *signs = ElectionEvidence {
                leader: named,
                is_after_unlisted: true,
                listed_end,
                transfer,
                ..self.empty_signs(place)
            };
        } else if signs.leader.is_none() && matches!(event.what, EventKind::Note(Note::Timeout { .. } | Note::Follows))
        {
            let is_after_unlisted = signs.is_after_unlisted || witness.gave_up.is_some() || signs.has_startup;
            if is_after_unlisted && witness.last_event.is_some() {
                *signs =
                    ElectionEvidence { is_after_unlisted, listed_end: signs.listed_end, ..self.empty_signs(place) };
            }
            (signs.leader, signs.has_startup) = (named, false);
        } else {
            signs.leader = signs.leader.or(named);
        }
    }

    /// Whether a leader without a row can have been in office. A follower that was frozen handles old heartbeats when
    /// it resumes, and so names a leader that has stepped down.
    fn may_have_unlisted_leader(
        &self,
        signs: &ElectionEvidence,
        named: Option<ReplicaId>,
        place: usize,
        next: Option<Victory>,
    ) -> bool {
        let Some((left, Cause::QuorumLost)) = signs.abdication else { return true };
        let next_term = next.filter(|it| it.is_exact).and_then(|it| it.term);
        let is_next_term = signs.term().zip(next_term).is_some_and(|(old, new)| old.checked_add(1) == Some(new));
        // A node's own log would show its election.
        let is_covered = |node: ReplicaId| self.history.covers(node, left, place);
        let electorate = self.electorate(signs.elected);
        let is_excluded = match named {
            Some(node) => is_covered(node),
            None => electorate.is_fully_named() && electorate.voters.iter().all(is_covered),
        };
        !is_next_term && !is_excluded
    }

    /// Adds one event to the evidence.
    fn read(&mut self, signs: &mut ElectionEvidence, place: usize) {
        let history = self.history;
        let event = &history.events[place];
        let Event { node, what, now, .. } = event;
        signs.has_startup |= matches!(what, EventKind::Start | EventKind::Note(Note::NewServer)) || now.term == Some(0);
        if *what == EventKind::Note(Note::ForcedNewCluster) {
            signs.forced.get_or_insert(place);
        }
        // A lagging node may still be reacting to the leadership before this one.
        if now.term.is_some() && now.term < signs.term() && *what != EventKind::Start {
            return;
        }
        match *what {
            EventKind::Note(Note::TimeoutNow(leader)) if signs.leader == Some(leader) => {
                self.start_transfer(signs, place);
            }
            _ if signs.leader == Some(*node) => self.read_leader(signs, place),
            _ => self.read_follower(signs, place),
        }
        match now.role.or((*what == EventKind::Note(Note::SteppedDown)).then_some(RoleKind::Follower)) {
            Some(RoleKind::Follower) if history.format == Format::Hashicorp => signs.quiet.insert(*node),
            Some(_) => signs.quiet.remove(*node),
            None if matches!(what, EventKind::Note(Note::Timeout { .. })) => signs.quiet.remove(*node),
            None => {}
        }
    }

    fn start_transfer(&self, signs: &mut ElectionEvidence, place: usize) {
        signs.transfer = signs.transfer.filter(|&first| self.history.is_near(first, place)).or(Some(place));
    }

    /// Whether a leader's line has the term that it led. In an excerpt, that is the term of its last entry.
    fn is_in_own_term(&self, signs: &ElectionEvidence, place: usize) -> bool {
        let Event { node, now, .. } = &self.history.events[place];
        let later = self.history.events_from(*node, place).take(CAMPAIGN_EVENTS).map(|(_, event)| &event.now);
        let last_term = || later.take_while(|it| it.leader.is_none()).find_map(|it| it.last_term);
        now.term.is_some() && now.term == signs.term().or_else(last_term)
    }

    /// The line in which a node learned of the term that it has just entered. In an excerpt, only etcd's later
    /// `lost leader` shows that the node was the leader until then.
    fn higher_term_before(&self, place: usize) -> Option<(usize, Cause)> {
        let (history, lost) = (self.history, &self.history.events[place]);
        let recent = (0..place).rev().take_while(|&it| history.is_near(it, place));
        let mut own = recent.filter(|&it| history.events[it].node == lost.node);
        let first = own.find(|&it| history.events[it].now.term.is_some_and(|term| Some(term) != lost.now.term))?;
        let EventKind::Note(Note::HigherTerm { from, term }) = history.events[first].what else { return None };
        let has_won = (first..place).any(|it| history.events[it].now.role == Some(RoleKind::Leader));
        (Some(term) == lost.now.term && !has_won).then_some((first, Cause::HigherTerm(from)))
    }

    /// Records what a line of the leader shows: a transfer, a pause, a step-down or a restart.
    fn read_leader(&self, signs: &mut ElectionEvidence, place: usize) {
        let event = &self.history.events[place];
        let is_in_office = signs.abdication.is_none();
        if is_in_office && signs.transfer.is_none() {
            let Peers { voters, unreachable, .. } = self.peers[event.node.index()];
            let voters = if voters.is_empty() { self.history.nodes } else { voters };
            signs.was_cut_off = unreachable.intersection(voters).len() as usize >= blocking(voters);
        }
        if is_in_office && event.what == EventKind::Note(Note::LostLeader(event.node)) {
            signs.abdication = self.higher_term_before(place);
        }
        match event.what {
            EventKind::Note(Note::Transfer) => self.start_transfer(signs, place),
            EventKind::Note(Note::Transferred) => {
                self.start_transfer(signs, place);
                signs.is_transferred = true;
            }
            EventKind::Note(Note::TransferFailed) => (signs.transfer, signs.is_transferred) = (None, false),
            EventKind::Note(Note::Pause { .. }) if is_in_office && !signs.was_cut_off => {
                signs.pause = signs.pause.or(Some(place).filter(|_| self.history.starts_next(event.node, place)));
            }
            // Without a later term, only the lack of a quorum makes a leader step down.
            EventKind::Note(Note::LostLeader(lost)) if lost == event.node && self.is_in_own_term(signs, place) => {
                let (first, cause) = signs.abdication.unwrap_or((place, Cause::Unknown));
                signs.abdication = Some((first, if cause == Cause::Unknown { Cause::QuorumLost } else { cause }));
            }
            _ => signs.abdication = signs.abdication.or_else(|| Some((place, step_down_cause(event)?))),
        }
        if let (Format::Etcd, Some((_, Cause::QuorumLost))) = (self.history.format, signs.abdication) {
            signs.leader_timeouts += u32::from(matches!(event.what, EventKind::Note(Note::Timeout { .. })));
            let missing = self.peers[event.node.index()].missing_quorum(self.history);
            signs.missing_quorum = missing.filter(|_| signs.leader_timeouts > 1).or(signs.missing_quorum);
        }
        if is_start(event) {
            signs.leader_started.get_or_insert(place);
        }
    }

    /// Records whether a follower loses the leader, gives up on it, returns to it or restarts.
    fn read_follower(&mut self, signs: &mut ElectionEvidence, place: usize) {
        let history = self.history;
        let event = &history.events[place];
        let (Event { node, what, now, .. }, term) = (event, signs.term());
        let (witness, peers) = (&mut signs.witnesses[node.index()], &mut self.peers[node.index()]);
        let is_leader = |peer: ReplicaId| signs.leader == Some(peer);
        let is_later_term = now.term.is_none() || now.term > term;

        // A running node that stopped timing out had found a leader.
        let was_quiet = !history.names_leaders
            && witness.last_event.is_some_and(|last| history.elapsed_us(last, place) > TIMEOUT_MAX_US)
            && witness.shut_down.is_none_or(|it| Some(it) < witness.started)
            && !history.starts_next(*node, place);
        if was_quiet || matches!(what, EventKind::Note(Note::Timeout { leader: Some(_) } | Note::Follows)) {
            (*witness, signs.missing_quorum) = (Witness::default(), None);
        }
        let gives_up = match *what {
            EventKind::Note(Note::Unreachable(peer)) if is_leader(peer) => {
                witness.disconnected.get_or_insert(place);
                false
            }
            EventKind::Note(Note::Reachable(peer)) if is_leader(peer) && witness.gave_up.is_none() => {
                witness.disconnected = witness.disconnected.filter(|_| signs.abdication.is_some());
                false
            }
            EventKind::Note(Note::RequestFailed(peer)) if is_leader(peer) => {
                let is_prompt = witness.last_event.is_some_and(|last| history.is_near(last, place));
                *witness = peers.before_return.take().filter(|_| is_prompt).unwrap_or(*witness);
                false
            }
            EventKind::Stop | EventKind::Note(Note::ShuttingDown) => {
                witness.shut_down = witness.shut_down.filter(|&it| Some(it) > witness.started).or(Some(place));
                false
            }
            EventKind::Note(Note::Timeout { .. }) => {
                witness.timeouts += 1;
                true
            }
            EventKind::Note(Note::LostLeader(leader)) => is_leader(leader) && (is_later_term || witness.timeouts > 0),
            EventKind::Note(Note::Announced) => now.leader.is_none() && is_later_term,
            _ => now.role == Some(RoleKind::Prospective) || now.role == Some(RoleKind::Candidate) && is_later_term,
        };
        if gives_up {
            if history.format != Format::Hashicorp {
                witness.campaigns += u32::from(now.role == Some(RoleKind::Prospective));
            } else if witness.gave_up.is_some() && matches!(what, EventKind::Note(Note::Timeout { .. })) {
                // An excerpt may lack the timeout that began the first round.
                witness.campaigns = 2;
            }
            witness.gave_up.get_or_insert(place);
            witness.candidacies += u32::from(history.format == Format::Kafka && now.role == Some(RoleKind::Candidate));
        } else if now.leader.is_some_and(is_leader) && (now.term.is_none() || now.term == term) {
            // After a failed pre-vote, a Kafka node returns to its last leader, even to one that is down.
            peers.before_return = Some(*witness).filter(|it| history.format == Format::Kafka && it.gave_up.is_some());
            *witness = Witness::default();
            signs.missing_quorum = signs.missing_quorum.filter(|_| peers.before_return.is_some());
        }
        if is_start(event) {
            witness.has_restarted |= witness.first_sign().is_none() && now.leader.is_none();
            witness.was_stuck |= witness.rounds() > 1 && witness.started.is_none();
            witness.started = witness.started.filter(|&it| history.is_near(it, place)).or(Some(place));
        }
        let is_failure =
            matches!(what, EventKind::Note(Note::Timeout { .. } | Note::RequestFailed(_) | Note::ProbeFailed(_)));
        if (witness.rounds() > 1 || witness.candidacies > 0) && (is_failure || gives_up && witness.candidacies > 0) {
            signs.missing_quorum = peers.missing_quorum(history).or(signs.missing_quorum);
        } else if is_failure && witness.timeouts > 0 && history.format == Format::Kafka {
            // An excerpt without a change of state may not name all voters, so one peer is too few.
            signs.missing_quorum = peers.missing_quorum(history).filter(|it| it.len() > 1).or(signs.missing_quorum);
        }
        witness.last_event = Some(place);
    }
}

/// The reason, if a leader's line shows that it steps down.
pub(super) fn step_down_cause(event: &Event) -> Option<Cause> {
    match event.what {
        _ if is_start(event) => Some(Cause::Restart),
        EventKind::Stop | EventKind::Note(Note::ShuttingDown) => Some(Cause::Shutdown),
        EventKind::Note(Note::QuorumLost) => Some(Cause::QuorumLost),
        EventKind::Note(Note::SteppedDown) => Some(Cause::SteppedDown),
        EventKind::Note(Note::HigherTerm { from, .. } | Note::NewerTerm(from)) => Some(Cause::HigherTerm(from)),
        _ => event.now.role.filter(|&role| role != RoleKind::Leader).map(|_| Cause::Unknown),
    }
}
