//! Collects the evidence for why a leadership ended, from the log lines between two elections.
//!
//! Each such line is a *sign*: for example, a follower times out, or the leader shuts down. Signs that a later line
//! revokes are forgotten. [`cause`](super::cause) chooses among the rest, and the [parent module](super) defines the
//! terms. Positions, and names that end in `_at`, are indices into the trace's events.
//!
//! Each election in the log is a *row* of the election table. A leader whose election is not in the imported lines has
//! no row, and is called *unlisted*.

use super::election::Cause;
use super::trace_index::{Electorate, TraceIndex, blocking_size, had_leader, is_start};
use super::victories::Victory;
use crate::activity::TIMEOUT_MAX_US;
use crate::format::Format;
use crate::line::{Event, EventKind, Note};
use raftwerk_engine::raft::{ReplicaId, ReplicaSet, RoleKind};

/// How many events a node may log between stepping down and its first vote request.
const CAMPAIGN_EVENTS: usize = 100;
/// No election timeout is this short. A sole voter, for example, campaigns as soon as it starts.
const IMMEDIATE_CAMPAIGN_US: u64 = 10_000;
/// TiKV creates a region with this term and last index: its `RAFT_INIT_LOG_TERM` and `RAFT_INIT_LOG_INDEX`.
const NEW_REGION_TERM: u32 = 5;
const NEW_REGION_INDEX: u64 = 5;

/// The signs that one follower logged since it last had the leader.
#[derive(Clone, Copy, Default)]
pub(super) struct FollowerEvidence {
    /// The event in which it lost its connection to the leader.
    pub disconnected_at: Option<usize>,
    /// The first event in which it timed out, campaigned or reported the loss of its leader.
    pub gave_up_at: Option<usize>,
    pub timeouts: u32,
    /// The rounds of pre-votes that it began. For hashicorp/raft, it is 2 once the node has timed out again.
    pre_vote_rounds: u32,
    /// The epochs in which it was a Kafka candidate. Kafka 3 has no pre-vote, and logs few of its timeouts.
    pub candidacies: u32,
    /// Whether it restarted before it logged any sign. The time at which it then gives up says nothing about the
    /// leader.
    pub has_restarted: bool,
    pub shut_down_at: Option<usize>,
    pub started_at: Option<usize>,
    /// Whether it failed in several elections before it restarted.
    pub was_stuck: bool,
    pub last_event: Option<usize>,
}

impl FollowerEvidence {
    pub(super) fn first_sign(&self) -> Option<usize> {
        self.disconnected_at.into_iter().chain(self.gave_up_at).min()
    }

    /// The number of elections that it has attempted, by whichever count its system logs.
    pub(super) fn rounds(&self) -> u32 {
        self.timeouts.max(self.pre_vote_rounds).max(self.candidacies)
    }
}

/// The signs between one election and the next.
#[derive(Default)]
pub(super) struct ElectionEvidence {
    /// The first event that concerns this leadership.
    pub start: usize,
    /// The leader whose loss the signs are about, if it is known.
    pub leader: Option<ReplicaId>,
    /// Its election, if the table has it.
    pub leader_victory: Option<Victory>,
    /// Whether a line shows that a leader without a row was in office since the previous row.
    pub is_after_unlisted: bool,
    /// With `is_after_unlisted`: the first sign that the leader of the previous row was out of office.
    pub listed_leader_left_at: Option<usize>,
    pub electorate: Electorate,
    /// Indexed by node.
    pub followers: Vec<FollowerEvidence>,
    /// The nodes that became followers, in a system where they then do not log whether they find a leader.
    pub quiet_followers: ReplicaSet,
    /// The nodes that a leader has taken out of the configuration. They have no part in the cluster's outages.
    pub removed_nodes: ReplicaSet,
    /// The first line in which the leader steps down.
    pub step_down: Option<(usize, Cause)>,
    /// The leader's last line before it restarted, if it was still in office.
    pub last_before_restart: Option<usize>,
    /// The leader's first restart in this period.
    pub leader_started_at: Option<usize>,
    /// Whether the leader could not reach a majority when it gave up.
    pub was_cut_off: bool,
    /// The start of a transfer that is not known to have failed.
    pub transfer_started_at: Option<usize>,
    /// Whether the leader logged that the transfer is complete.
    pub is_transferred: bool,
    /// The first start with a configuration that an operator has forced.
    pub forced_new_cluster_at: Option<usize>,
    /// The voters that a node could not reach in its elections, if they were too many for a quorum.
    pub missing_quorum: Option<ReplicaSet>,
    /// Whether the cluster started in this period.
    pub has_startup: bool,
    /// The timeouts of an etcd leader since it stepped down for lack of a quorum.
    pub leader_timeouts: u32,
}

impl ElectionEvidence {
    pub(super) fn term(&self) -> Option<u32> {
        self.leader_victory?.term
    }

    /// The step-down with which an excerpt begins. No earlier row of the table shows that this leader was in office.
    pub(super) fn opening_step_down(&self) -> Option<usize> {
        let (position, cause) = self.step_down?;
        let is_first_leader = self.leader_victory.is_none() && !self.is_after_unlisted;
        (is_first_leader && matches!(cause, Cause::SteppedDown | Cause::HigherTerm(_))).then_some(position)
    }
}

/// The state of a node's peers according to its own log, across elections.
#[derive(Clone, Copy, Default)]
struct Peers {
    voters: ReplicaSet,
    unreachable_peers: ReplicaSet,
    /// The peers that it has logged as reachable. A failed health check of one is ignored, because its result may be
    /// older than the connection.
    connected_peers: ReplicaSet,
    /// The votes that it counted in its latest campaign.
    tally: u32,
}

impl Peers {
    /// The unreachable voters, if they are too many for a quorum.
    fn missing_quorum(&self, trace_index: &TraceIndex<'_>) -> Option<ReplicaSet> {
        let has_logged_voters = !self.voters.is_empty() && trace_index.format != Format::Hashicorp;
        let voters = if has_logged_voters { self.voters } else { trace_index.nodes };
        Some(self.unreachable_peers.intersection(voters))
            .filter(|unreachable_voters| unreachable_voters.len() as usize >= blocking_size(voters))
    }
}

/// Reads a trace from election to election, and produces the [`ElectionEvidence`] for each period.
pub(super) struct EvidenceCollector<'a> {
    trace_index: &'a TraceIndex<'a>,
    peers: Vec<Peers>,
    /// The leader before the current one.
    predecessor: Option<ReplicaId>,
    /// The last logged quorum size, or any higher tally since then: a candidate stops counting when it has a majority.
    quorum_size: u32,
    removed_nodes: ReplicaSet,
}

impl<'a> EvidenceCollector<'a> {
    pub(super) fn new(trace_index: &'a TraceIndex<'a>) -> Self {
        let peers = vec![Peers::default(); trace_index.nodes.len() as usize];
        Self { trace_index, peers, predecessor: None, quorum_size: 0, removed_nodes: ReplicaSet::default() }
    }

    /// Reads the events from one victory to the next, or from the start or to the end of the log.
    pub(super) fn collect(
        &mut self,
        previous_victory: Option<Victory>,
        next_victory: Option<Victory>,
    ) -> ElectionEvidence {
        let events = self.trace_index.events;
        let start = previous_victory.map_or(0, |victory| victory.event);
        let mut evidence = ElectionEvidence {
            leader: previous_victory.map(|victory| victory.leader),
            leader_victory: previous_victory,
            ..self.empty_evidence(start)
        };
        let old_electorate = previous_victory.map(|victory| self.electorate(Some(victory)));
        let period_events = &events[start..next_victory.map_or(events.len(), |victory| victory.event)];
        for (position, event) in (start..).zip(period_events) {
            self.track_peers(event);
            self.track_quorum(event);
            self.track_leader(&mut evidence, position, next_victory);
            self.track_removals(&evidence, event);
            self.apply_event(&mut evidence, position);
        }
        evidence.removed_nodes = self.removed_nodes;
        if next_victory.is_none() {
            self.removed_nodes.iter().for_each(|node| evidence.followers[node.index()] = FollowerEvidence::default());
        }
        let new_electorate = self.electorate(next_victory);
        // The membership may have changed in this period, so the larger number of voters is required.
        evidence.electorate = Electorate {
            blocking_size: new_electorate
                .blocking_size
                .max(old_electorate.map_or(0, |electorate| electorate.blocking_size)),
            ..new_electorate
        };
        evidence.missing_quorum = evidence
            .missing_quorum
            .filter(|unreachable_voters| unreachable_voters.len() as usize >= self.blocking_by_quorum());
        evidence.has_startup = evidence.has_startup && self.is_cluster_start(period_events, evidence.electorate);
        if next_victory.is_some_and(|victory| self.steps_down_after(&evidence, victory)) {
            evidence.step_down = None;
        }
        self.predecessor = evidence.leader;
        evidence
    }

    fn empty_evidence(&self, start: usize) -> ElectionEvidence {
        let followers = vec![FollowerEvidence::default(); self.peers.len()];
        ElectionEvidence { start, followers, ..ElectionEvidence::default() }
    }

    /// The voters at a victory: the winner's configuration, or else the largest logged one, or else all nodes.
    fn electorate(&self, victory: Option<Victory>) -> Electorate {
        let TraceIndex { format, nodes, events, .. } = *self.trace_index;
        let winner_peers = victory.map(|victory| &self.peers[victory.leader.index()]);
        let largest_configuration = || self.peers.iter().map(|peers| peers.voters).max_by_key(|voters| voters.len());
        let voters_at_victory = victory.and_then(|victory| events[victory.event].now.voters);
        let winner_voters = voters_at_victory.into_iter().chain(winner_peers.map(|peers| peers.voters));
        let logged_voters = winner_voters.chain(largest_configuration()).find(|voters| !voters.is_empty());
        // hashicorp/raft logs its configuration only at startup, so it may be outdated.
        match logged_voters.filter(|_| format != Format::Hashicorp) {
            Some(voters) => Electorate { voters, blocking_size: blocking_size(voters) },
            None => {
                // A real cluster has three voters unless its winner needed another number of votes.
                let assumed_blocking_size =
                    if format.is_known_system() { blocking_size(nodes).max(2) } else { blocking_size(nodes) };
                let tally = winner_peers.map(|peers| peers.tally as usize).filter(|&votes| votes > 0);
                Electorate {
                    voters: nodes,
                    blocking_size: tally.unwrap_or(assumed_blocking_size.max(self.blocking_by_quorum())),
                }
            }
        }
    }

    /// How many failed voters certainly block a majority, judging by the logged quorum size alone. With a quorum of 3,
    /// there may be five voters even if the log names only three, so it takes 3. Returns 0 if a logged configuration is
    /// large enough to explain the quorum size.
    fn blocking_by_quorum(&self) -> usize {
        let quorum_size = self.quorum_size as usize;
        let is_quorum_explained = self
            .peers
            .iter()
            .any(|peers| !peers.voters.is_empty() && peers.voters.len() as usize / 2 + 1 >= quorum_size);
        if is_quorum_explained { 0 } else { quorum_size }
    }

    /// Whether the starts among these events are those of the cluster. A minority that starts in a later term may be
    /// rejoining a cluster that kept running.
    fn is_cluster_start(&self, period_events: &[Event], electorate: Electorate) -> bool {
        // A new etcd cluster starts in term 1. hashicorp/raft does too, but first logs the term of a campaign.
        let initial_term = match self.trace_index.format {
            Format::Kafka => 0,
            Format::Hashicorp => 2,
            _ => 1,
        };
        let started_nodes: ReplicaSet =
            period_events.iter().filter(|event| is_start(event)).map(|event| event.node).collect();
        started_nodes.len() as usize >= electorate.blocking_size
            || period_events.iter().any(|event| event.what == EventKind::Note(Note::NewServer))
            || period_events.iter().filter_map(|event| event.now.term).min().is_none_or(|term| term <= initial_term)
            || self.trace_index.format == Format::RaftRs && is_new_region(period_events)
    }

    /// Whether the leader stepped down on a message from its elected successor, so that the step-down did not cause
    /// the election. It then follows the sender at once, without logging a vote or the loss of its leader.
    fn steps_down_after(&self, evidence: &ElectionEvidence, victory: Victory) -> bool {
        let Some((position, _)) = evidence.step_down.filter(|_| !victory.is_exact) else { return false };
        let Event { node, what: event_kind, .. } = &self.trace_index.events[position];
        // The next two lines may be the change of role and the one that names the new leader.
        let next_events = self.trace_index.events_from(*node, position + 1).map(|(_, event)| event).take(2);
        let mut state_events =
            next_events.take_while(|event| event.what == EventKind::State && event.now.term == victory.term);
        victory.term.is_some_and(|term| *event_kind == EventKind::Note(Note::HigherTerm { from: victory.leader, term }))
            && state_events.any(|event| event.now.leader == Some(victory.leader))
    }

    /// A node counts as removed from when the leader lists the voters without it until it has a leader again.
    fn track_removals(&mut self, evidence: &ElectionEvidence, event: &Event) {
        let is_leader =
            evidence.leader == Some(event.node) && evidence.step_down.is_none() && event.what == EventKind::State;
        match event.now.voters {
            Some(voters) if is_leader && !voters.is_empty() => {
                self.removed_nodes = self.trace_index.nodes.without(voters);
            }
            _ if had_leader(event) || event.now.role == Some(RoleKind::Leader) => self.removed_nodes.remove(event.node),
            _ => {}
        }
    }

    fn track_quorum(&mut self, event: &Event) {
        self.quorum_size = match event.what {
            EventKind::Note(Note::QuorumSize(votes)) => votes,
            EventKind::Note(Note::Tally(votes) | Note::PreVoteTally(votes)) => self.quorum_size.max(votes),
            _ => self.quorum_size,
        };
    }

    fn track_peers(&mut self, event: &Event) {
        let peers = &mut self.peers[event.node.index()];
        peers.voters = event.now.voters.filter(|voters| !voters.is_empty()).unwrap_or(peers.voters);
        match event.what {
            EventKind::Note(Note::Unreachable(peer) | Note::RequestFailed(peer, _)) => {
                peers.unreachable_peers.insert(peer);
                peers.connected_peers.remove(peer);
            }
            EventKind::Note(Note::ProbeFailed(peer)) if !peers.connected_peers.contains(peer) => {
                peers.unreachable_peers.insert(peer);
            }
            EventKind::Note(Note::Reachable(peer)) => {
                peers.unreachable_peers.remove(peer);
                peers.connected_peers.insert(peer);
            }
            EventKind::Receive(ref message) => peers.unreachable_peers.remove(message.from),
            EventKind::Note(Note::Tally(votes)) => peers.tally = votes,
            EventKind::Start | EventKind::Note(Note::Gap | Note::Timeout { leader: Some(_) }) => {
                (peers.unreachable_peers, peers.connected_peers, peers.tally) = Default::default();
            }
            EventKind::Note(Note::Returns { .. }) => {}
            // Only etcd logs that a peer is reachable again.
            _ if self.trace_index.format != Format::Etcd
                && matches!(event.now.role, Some(RoleKind::Follower | RoleKind::Leader)) =>
            {
                peers.unreachable_peers = ReplicaSet::default();
            }
            _ => {}
        }
    }

    /// Updates `evidence.leader` from a line that reveals a leader in passing, such as a timeout that names the leader
    /// that was lost. If that is an unlisted successor, the signs so far concern an earlier outage, and are discarded.
    fn track_leader(&self, evidence: &mut ElectionEvidence, position: usize, next_victory: Option<Victory>) {
        let trace_index = self.trace_index;
        let event = &trace_index.events[position];
        let follower = evidence.followers[event.node.index()];
        // Whether the known leader has stepped down, and this node has already seen that leadership end. Any leader
        // that the node has had since then must be a new one.
        let saw_leadership_end = evidence.step_down.is_some_and(|(_, cause)| {
            evidence.leader == Some(event.node) || follower.gave_up_at.is_some() && cause != Cause::Shutdown
        });
        // A leader that campaigns right after stepping down has hardly had a successor, even if its timeout is missing.
        let has_just_stepped_down = evidence.leader == Some(event.node)
            && evidence.step_down.is_some_and(|(stepped_down_at, cause)| {
                cause == Cause::SteppedDown && trace_index.is_same_incident(stepped_down_at, position)
            });
        // A quiet follower starts a campaign without a timeout only if a leader tells it to.
        let is_told_to_campaign = event.now.role == Some(RoleKind::Candidate)
            && evidence.quiet_followers.contains(event.node)
            && !has_just_stepped_down
            && follower.started_at.or(evidence.leader_started_at).is_none()
            && evidence.step_down.is_none_or(|(_, cause)| cause != Cause::QuorumLost);
        // Whether a line that shows this leader in office is about a later leadership than the signs are.
        let is_successor = |leader: ReplicaId| {
            evidence.leader.is_some_and(|node| node != leader)
                && Some(leader) != self.predecessor
                && event.now.term.map_or(evidence.step_down.is_some(), |term| Some(term) > evidence.term())
                && !trace_index.covers(leader, evidence.start, position)
        };
        let is_later_term = evidence.term().is_some() && event.now.term > evidence.term();
        // The leader that the line names, if any, and whether it shows a later leadership than the known one.
        let (named_leader, is_later_leadership) = match event.what {
            _ if is_told_to_campaign => {
                (None, saw_leadership_end || follower.gave_up_at.is_some() && evidence.transfer_started_at.is_none())
            }
            EventKind::Note(Note::Timeout { leader: Some(Some(leader)) }) => {
                let first_signs = || evidence.followers.iter().filter_map(FollowerEvidence::first_sign);
                // A follower that never heard of the current leader still names the one before.
                let is_lagging = Some(leader) == self.predecessor
                    && follower.last_event.is_none()
                    && first_signs().any(|sign| trace_index.is_same_incident(sign, position));
                (Some(leader), saw_leadership_end || evidence.leader.is_some_and(|node| node != leader) && !is_lagging)
            }
            EventKind::Note(Note::Timeout { leader: Some(None) } | Note::Follows) => (None, saw_leadership_end),
            EventKind::Note(Note::LostLeader(leader)) => (Some(leader), leader == event.node && is_successor(leader)),
            EventKind::Note(Note::TimeoutNow(leader)) => (Some(leader), is_later_term),
            EventKind::Note(Note::Transfer | Note::Transferred | Note::QuorumLost | Note::NewerTerm(_)) => {
                (Some(event.node), is_later_term || is_successor(event.node))
            }
            _ if states_step_down(event) => (Some(event.node), false),
            _ => return,
        };
        let new_leader = named_leader.filter(|_| named_leader != evidence.leader);
        let shutdown = new_leader.and_then(|leader| self.shutdown_in_office(evidence, leader, position));
        if is_later_leadership && self.may_have_unlisted_leader(evidence, named_leader, position, next_victory) {
            let first_signs = evidence.followers.iter().filter_map(FollowerEvidence::first_sign);
            let first_sign_at = first_signs.chain(evidence.step_down.map(|(at, _)| at)).min().unwrap_or(position);
            let listed_leader_left_at = evidence.listed_leader_left_at.or(Some(first_sign_at));
            let transfer_started_at = is_told_to_campaign.then_some(position);
            *evidence = ElectionEvidence {
                leader: named_leader,
                is_after_unlisted: true,
                listed_leader_left_at,
                transfer_started_at,
                ..self.empty_evidence(position)
            };
        } else if evidence.leader.is_none()
            && matches!(event.what, EventKind::Note(Note::Timeout { .. } | Note::Follows))
        {
            // No leader was known, but this node had one. After a startup or a timeout, an election must be missing.
            let is_after_unlisted = evidence.is_after_unlisted || follower.gave_up_at.is_some() || evidence.has_startup;
            if is_after_unlisted && follower.last_event.is_some() {
                *evidence = ElectionEvidence {
                    is_after_unlisted,
                    listed_leader_left_at: evidence.listed_leader_left_at,
                    ..self.empty_evidence(position)
                };
            }
            (evidence.leader, evidence.has_startup) = (named_leader, false);
        } else {
            evidence.leader = evidence.leader.or(named_leader);
        }
        if let Some(shut_down_at) = shutdown.filter(|_| evidence.leader == new_leader) {
            evidence.step_down = Some((shut_down_at, Cause::Shutdown));
        }
    }

    /// The shutdown of a node that only the later line at `position` reveals as the leader. An excerpt may lack its
    /// election, so its lines have been read as a follower's until then.
    fn shutdown_in_office(&self, evidence: &ElectionEvidence, leader: ReplicaId, position: usize) -> Option<usize> {
        let (trace_index, signs) = (self.trace_index, evidence.followers[leader.index()]);
        let shut_down_at = signs.shut_down_at?;
        let is_recent = trace_index.elapsed_us(shut_down_at, position) <= TIMEOUT_MAX_US;
        if trace_index.events[position].node == leader {
            let is_same_process = signs.started_at < signs.shut_down_at
                && (is_recent || trace_index.covers(leader, shut_down_at, position));
            return is_same_process.then_some(shut_down_at);
        }
        // A follower may name a leader that had already stepped down when it was stopped.
        let has_left_office = || {
            let mut earlier_events =
                trace_index.events_from(leader, evidence.start).take_while(|&(at, _)| at < shut_down_at);
            earlier_events.any(|(_, event)| event.now.role.is_some())
        };
        (is_recent && !has_left_office()).then_some(shut_down_at)
    }

    /// Whether a leader without a row can have been in office. A follower that was frozen handles old heartbeats when
    /// it resumes, and so names a leader that has stepped down.
    fn may_have_unlisted_leader(
        &self,
        evidence: &ElectionEvidence,
        named_leader: Option<ReplicaId>,
        position: usize,
        next_victory: Option<Victory>,
    ) -> bool {
        let Some((stepped_down_at, Cause::QuorumLost)) = evidence.step_down else { return true };
        let next_term = next_victory.filter(|victory| victory.is_exact).and_then(|victory| victory.term);
        let is_next_term = evidence
            .term()
            .zip(next_term)
            .is_some_and(|(old_term, new_term)| old_term.checked_add(1) == Some(new_term));
        // A node's own log would show its election.
        let is_covered = |node: ReplicaId| self.trace_index.covers(node, stepped_down_at, position);
        let electorate = self.electorate(evidence.leader_victory);
        let is_excluded = match named_leader {
            Some(node) => is_covered(node),
            None => electorate.is_fully_named() && electorate.voters.iter().all(is_covered),
        };
        !is_next_term && !is_excluded
    }

    /// Adds one event to the evidence.
    fn apply_event(&self, evidence: &mut ElectionEvidence, position: usize) {
        let trace_index = self.trace_index;
        let event = &trace_index.events[position];
        let Event { node, what: event_kind, now: state, .. } = event;
        evidence.has_startup |=
            matches!(event_kind, EventKind::Start | EventKind::Note(Note::NewServer)) || state.term == Some(0);
        if *event_kind == EventKind::Note(Note::ForcedNewCluster) {
            evidence.forced_new_cluster_at.get_or_insert(position);
        }
        // A lagging node may still be reacting to the leadership before this one.
        if state.term.is_some() && state.term < evidence.term() && *event_kind != EventKind::Start {
            return;
        }
        match *event_kind {
            EventKind::Note(Note::TimeoutNow(leader)) if evidence.leader == Some(leader) => {
                self.start_transfer(evidence, position);
            }
            _ if evidence.leader == Some(*node) => self.read_leader(evidence, position),
            _ => self.read_follower(evidence, position),
        }
        match state.role.or((*event_kind == EventKind::Note(Note::SteppedDown)).then_some(RoleKind::Follower)) {
            Some(RoleKind::Follower) if trace_index.format == Format::Hashicorp => {
                evidence.quiet_followers.insert(*node);
            }
            Some(_) => evidence.quiet_followers.remove(*node),
            None if matches!(event_kind, EventKind::Note(Note::Timeout { .. })) => {
                evidence.quiet_followers.remove(*node);
            }
            None => {}
        }
    }

    /// Records the start of a transfer. Of several lines about one transfer, the first counts.
    fn start_transfer(&self, evidence: &mut ElectionEvidence, position: usize) {
        evidence.transfer_started_at = evidence
            .transfer_started_at
            .filter(|&started_at| self.trace_index.is_same_incident(started_at, position))
            .or(Some(position));
    }

    /// Whether a leader's line has the term that it led. In an excerpt, that is the term of its last entry.
    fn is_in_own_term(&self, evidence: &ElectionEvidence, position: usize) -> bool {
        let Event { node, now: state, .. } = &self.trace_index.events[position];
        let later_states =
            self.trace_index.events_from(*node, position).take(CAMPAIGN_EVENTS).map(|(_, event)| &event.now);
        let last_term = || {
            later_states
                .take_while(|later_state| later_state.leader.is_none())
                .find_map(|later_state| later_state.last_term)
        };
        state.term.is_some() && state.term == evidence.term().or_else(last_term)
    }

    /// The line in which a node learned of the term that it has just entered. In an excerpt, only etcd's later
    /// `lost leader` shows that the node was the leader until then.
    fn higher_term_before(&self, position: usize) -> Option<(usize, Cause)> {
        let (trace_index, lost_leader_event) = (self.trace_index, &self.trace_index.events[position]);
        let recent_positions = (0..position)
            .rev()
            .take_while(|&earlier_position| trace_index.is_same_incident(earlier_position, position));
        let mut node_positions = recent_positions
            .filter(|&earlier_position| trace_index.events[earlier_position].node == lost_leader_event.node);
        let higher_term_at = node_positions.find(|&earlier_position| {
            trace_index.events[earlier_position].now.term.is_some_and(|term| Some(term) != lost_leader_event.now.term)
        })?;
        let EventKind::Note(Note::HigherTerm { from, term }) = trace_index.events[higher_term_at].what else {
            return None;
        };
        let has_won = (higher_term_at..position)
            .any(|earlier_position| trace_index.events[earlier_position].now.role == Some(RoleKind::Leader));
        (Some(term) == lost_leader_event.now.term && !has_won)
            .then_some((higher_term_at, Cause::HigherTerm(Some(from))))
    }

    /// Records what a line of the leader shows: a transfer, a pause, a step-down or a restart.
    fn read_leader(&self, evidence: &mut ElectionEvidence, position: usize) {
        let event = &self.trace_index.events[position];
        let is_in_office = evidence.step_down.is_none();
        if is_in_office && evidence.transfer_started_at.is_none() {
            let Peers { voters, unreachable_peers: unreachable, .. } = self.peers[event.node.index()];
            let voters = if voters.is_empty() { self.trace_index.nodes } else { voters };
            evidence.was_cut_off = unreachable.intersection(voters).len() as usize >= blocking_size(voters);
        }
        if is_in_office && event.what == EventKind::Note(Note::LostLeader(event.node)) {
            evidence.step_down = self.higher_term_before(position);
        }
        match event.what {
            EventKind::Note(Note::Transfer) => self.start_transfer(evidence, position),
            EventKind::Note(Note::Transferred) => {
                self.start_transfer(evidence, position);
                evidence.is_transferred = true;
            }
            EventKind::Note(Note::TransferFailed) => {
                (evidence.transfer_started_at, evidence.is_transferred) = (None, false);
            }
            EventKind::Note(Note::Pause { .. }) if is_in_office && !evidence.was_cut_off => {
                evidence.last_before_restart = evidence
                    .last_before_restart
                    .or(self.trace_index.starts_next(event.node, position).then_some(position));
            }
            // Without a later term, only the lack of a quorum makes a leader step down.
            EventKind::Note(Note::LostLeader(lost_leader))
                if lost_leader == event.node && self.is_in_own_term(evidence, position) =>
            {
                let (stepped_down_at, cause) = evidence.step_down.unwrap_or((position, Cause::Unknown));
                evidence.step_down =
                    Some((stepped_down_at, if cause == Cause::Unknown { Cause::QuorumLost } else { cause }));
            }
            _ => evidence.step_down = evidence.step_down.or_else(|| Some((position, step_down_cause(event)?))),
        }
        if let (Format::Etcd, Some((_, Cause::QuorumLost))) = (self.trace_index.format, evidence.step_down) {
            evidence.leader_timeouts += u32::from(matches!(event.what, EventKind::Note(Note::Timeout { .. })));
            let unreachable_voters = self.peers[event.node.index()].missing_quorum(self.trace_index);
            evidence.missing_quorum =
                unreachable_voters.filter(|_| evidence.leader_timeouts > 1).or(evidence.missing_quorum);
        }
        if is_start(event) {
            evidence.leader_started_at.get_or_insert(position);
        }
    }

    /// Records whether a follower loses the leader, gives up on it, returns to it or restarts.
    fn read_follower(&self, evidence: &mut ElectionEvidence, position: usize) {
        let trace_index = self.trace_index;
        let event = &trace_index.events[position];
        let (Event { node, what: event_kind, now: state, .. }, term) = (event, evidence.term());
        let (follower, peers) = (&mut evidence.followers[node.index()], &self.peers[node.index()]);
        let is_leader = |peer: ReplicaId| evidence.leader == Some(peer);
        let is_later_term = state.term.is_none() || state.term > term;

        // Some systems do not log that they find a leader. A running node that stopped timing out must have found one.
        let was_quiet = !trace_index.followers_log_leaders
            && follower
                .last_event
                .is_some_and(|last_position| trace_index.elapsed_us(last_position, position) > TIMEOUT_MAX_US)
            && follower.shut_down_at.is_none_or(|earlier_position| Some(earlier_position) < follower.started_at)
            && !trace_index.starts_next(*node, position);
        if was_quiet || matches!(event_kind, EventKind::Note(Note::Timeout { leader: Some(_) } | Note::Follows)) {
            (*follower, evidence.missing_quorum) = (FollowerEvidence::default(), None);
        }
        let gives_up = match *event_kind {
            EventKind::Note(Note::Unreachable(peer)) if is_leader(peer) => {
                follower.disconnected_at.get_or_insert(position);
                false
            }
            EventKind::Note(Note::Reachable(peer)) if is_leader(peer) && follower.gave_up_at.is_none() => {
                // A new connection revokes the sign, unless the leader has stepped down meanwhile.
                follower.disconnected_at = follower.disconnected_at.filter(|_| evidence.step_down.is_some());
                false
            }
            EventKind::Stop | EventKind::Note(Note::ShuttingDown) => {
                // Keeps the first shutdown line since its last start.
                follower.shut_down_at = follower
                    .shut_down_at
                    .filter(|&earlier_position| Some(earlier_position) > follower.started_at)
                    .or(Some(position));
                false
            }
            EventKind::Note(Note::Timeout { .. }) => {
                // etcd and raft-rs log the same line for a campaign that did not wait for a timeout.
                let is_immediate = evidence.leader.is_none()
                    && follower
                        .started_at
                        .is_some_and(|started_at| trace_index.elapsed_us(started_at, position) < IMMEDIATE_CAMPAIGN_US);
                follower.timeouts += u32::from(!is_immediate);
                true
            }
            EventKind::Note(Note::LostLeader(leader)) => is_leader(leader) && (is_later_term || follower.timeouts > 0),
            EventKind::Note(Note::Announced) => state.leader.is_none() && is_later_term,
            _ => state.role == Some(RoleKind::Prospective) || state.role == Some(RoleKind::Candidate) && is_later_term,
        };
        if gives_up {
            if trace_index.format != Format::Hashicorp {
                follower.pre_vote_rounds += u32::from(state.role == Some(RoleKind::Prospective));
            } else if follower.gave_up_at.is_some() && matches!(event_kind, EventKind::Note(Note::Timeout { .. })) {
                // An excerpt may lack the timeout that began the first round.
                follower.pre_vote_rounds = 2;
            }
            follower.gave_up_at.get_or_insert(position);
            follower.candidacies +=
                u32::from(trace_index.format == Format::Kafka && state.role == Some(RoleKind::Candidate));
        } else if state.leader.is_some_and(is_leader) && (state.term.is_none() || state.term == term) {
            (*follower, evidence.missing_quorum) = (FollowerEvidence::default(), None);
        }
        if is_start(event) {
            follower.has_restarted |= follower.first_sign().is_none() && state.leader.is_none();
            follower.was_stuck |= follower.rounds() > 1 && follower.started_at.is_none();
            follower.started_at = follower
                .started_at
                .filter(|&earlier_position| trace_index.is_same_incident(earlier_position, position))
                .or(Some(position));
        }
        // Once its elections keep failing, the peers that it cannot reach may be the reason.
        let is_failure = matches!(
            event_kind,
            EventKind::Note(Note::Timeout { .. } | Note::RequestFailed(..) | Note::ProbeFailed(_))
        );
        if (follower.rounds() > 1 || follower.candidacies > 0) && (is_failure || gives_up && follower.candidacies > 0) {
            evidence.missing_quorum = peers.missing_quorum(trace_index).or(evidence.missing_quorum);
        } else if is_failure && follower.timeouts > 0 && trace_index.format == Format::Kafka {
            // An excerpt without a change of state may not name all voters, so one peer is too few.
            evidence.missing_quorum =
                peers.missing_quorum(trace_index).filter(|nodes| nodes.len() > 1).or(evidence.missing_quorum);
        }
        follower.last_event = Some(position);
    }
}

/// Whether a TiKV region is created in these events, and has no leader until their end. Its followers do not log their
/// leader, so one that times out in a later term may have had one.
fn is_new_region(period_events: &[Event]) -> bool {
    let (mut is_created, mut later_followers) = (false, ReplicaSet::default());
    for Event { node, what: event_kind, now: state, .. } in period_events {
        match event_kind {
            EventKind::Start => {
                is_created |= (state.term, state.last) == (Some(NEW_REGION_TERM), Some(NEW_REGION_INDEX));
            }
            EventKind::Note(Note::Timeout { .. }) if later_followers.contains(*node) => return false,
            _ => {}
        }
        if state.role == Some(RoleKind::Follower) && state.term > Some(NEW_REGION_TERM) {
            later_followers.insert(*node);
        }
    }
    is_created
}

/// Whether a line says that its node was the leader and no longer is, without saying why.
fn states_step_down(event: &Event) -> bool {
    match event.what {
        EventKind::Note(Note::SteppedDown) => true,
        EventKind::Note(Note::LostLeader(leader)) => leader == event.node,
        EventKind::Note(Note::Announced) => event.now.role == Some(RoleKind::Resigned),
        _ => false,
    }
}

/// The reason, if a leader's line shows that it steps down.
pub(super) fn step_down_cause(event: &Event) -> Option<Cause> {
    match event.what {
        _ if is_start(event) => Some(Cause::Restart),
        EventKind::Stop | EventKind::Note(Note::ShuttingDown) => Some(Cause::Shutdown),
        EventKind::Note(Note::QuorumLost) => Some(Cause::QuorumLost),
        _ if states_step_down(event) => Some(Cause::SteppedDown),
        EventKind::Note(Note::HigherTerm { from, .. }) => Some(Cause::HigherTerm(Some(from))),
        EventKind::Note(Note::NewerTerm(peer)) => Some(Cause::HigherTerm(peer)),
        _ => event.now.role.filter(|&role| role != RoleKind::Leader).map(|_| Cause::Unknown),
    }
}
