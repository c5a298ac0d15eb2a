//! Summarises how a log ends: when each node last had a leader, when it last started an election, and how the voters
//! responded.
//!
//! The report lists these facts. They also determine the last row of its election table, and its hints about a cluster
//! without a leader.

use crate::calls::{CallStage, Calls, stage_and_message};
use crate::format::Format;
use crate::import::Trace;
use crate::line::{Event, EventKind, Kind, Message, Note, ReportedState};
use raftwerk_engine::raft::{ReplicaId, ReplicaSet, RoleKind};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// A running voter without a leader times out within this time. etcd accepts timeouts of up to 100 s.
pub(crate) const TIMEOUT_MAX_US: u64 = 120_000_000;
/// A request that failed longer before a timeout does not belong to the election that timed out.
const ELECTION_MAX_US: u64 = 10_000_000;

/// An event that shows a node with a leader, which may be the node itself.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct Contact {
    pub event: usize,
    pub leader: Option<ReplicaId>,
    pub term: Option<u32>,
}

/// What became of a vote request to one voter. If several lines disagree, the later variant wins.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Reply {
    /// The log shows the request, but no result.
    None,
    Unreachable,
    /// The voter answered, but the recording does not show the response arriving.
    Undelivered,
    Rejected,
    Granted,
}

/// One attempt of a node to be elected: a round of vote or pre-vote requests.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Campaign {
    /// Its first event. For a node without lines, that is a voter's response.
    pub event: usize,
    pub term: Option<u32>,
    pub is_pre_vote: bool,
    pub replies: BTreeMap<ReplicaId, Reply>,
}

impl Campaign {
    pub fn voters_with_reply(&self, reply: Reply) -> ReplicaSet {
        self.replies.iter().filter(|&(_, &voter_reply)| voter_reply == reply).map(|(&voter, _)| voter).collect()
    }

    fn record_reply(&mut self, voter: ReplicaId, reply: Reply) {
        let recorded_reply = self.replies.entry(voter).or_insert(reply);
        *recorded_reply = reply.max(*recorded_reply);
    }
}

/// A repeated occurrence: its first and last event, and the number of repetitions.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct Repetitions {
    pub events: [usize; 2],
    pub count: u32,
}

impl Repetitions {
    fn extended(repetitions_so_far: Option<Self>, event_index: usize) -> Self {
        let (first_event, count) =
            repetitions_so_far.map_or((event_index, 0), |repetitions| (repetitions.events[0], repetitions.count));
        Self { events: [first_event, event_index], count: count + 1 }
    }
}

/// The state of one node at the end of a trace. Each `usize` is an index into the trace's events.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Activity {
    /// Whether the log has lines of this node. Otherwise it is known only from those of its peers.
    pub has_lines: bool,
    /// The last time that it had a leader.
    pub contact: Option<Contact>,
    pub campaign: Option<Campaign>,
    /// The node's last start.
    pub started: Option<usize>,
    /// Its last stop, unless it has restarted since.
    pub stopped: Option<usize>,
    /// The lines since it last had a leader which show that it has none.
    pub leaderless: Option<Repetitions>,
    /// The last timeout since then at which it started no election, because it knows no peers or is not a voter.
    pub aborted: Option<usize>,
    /// Since it last had a leader: its consecutive rejections of each candidate.
    rejections: BTreeMap<ReplicaId, Repetitions>,
    /// The last event at which a correct node resets its election timer.
    pub(crate) timer_reset: Option<usize>,
    /// Whether it has led or won its term, so that it needs no election timer.
    pub(crate) is_leading: bool,
    term: Option<u32>,
    /// The last term that `leaderless` has counted.
    leaderless_term: Option<u32>,
    /// The peers to which it has no connection. Only etcd logs both the loss and the return of one.
    #[serde(skip)]
    disconnected: ReplicaSet,
    /// The peers that it has logged as connected. A failed health check of one may be older than the connection.
    #[serde(skip)]
    connected: ReplicaSet,
    /// When a request to each peer last failed.
    #[serde(skip)]
    failed_requests_us: BTreeMap<ReplicaId, u64>,
    /// For hashicorp/raft: whether it has logged a pre-vote.
    #[serde(skip)]
    uses_pre_vote: bool,
    /// For hashicorp/raft: whether it has timed out since its last campaign.
    #[serde(skip)]
    has_timed_out: bool,
}

impl Activity {
    /// The first event that shows this node without a leader since it last had one, if it has `leaderless` lines. Its
    /// step-down, timeout or campaign may precede them.
    #[must_use]
    pub fn leaderless_since(&self, trace: &Trace, node: ReplicaId) -> Option<usize> {
        let first_report = self.leaderless?.events[0];
        let last_contact = self.contact.map_or(0, |contact| contact.event);
        let mut has_led = self.contact.is_some_and(|contact| contact.leader == Some(node));
        let (mut since, mut previous_us) = (None, 0);
        // A hashicorp/raft follower does not log whether it finds a leader. It may have one after a start, a lost
        // election or a long silence.
        let is_hashicorp = trace.format == Format::Hashicorp;
        let events = trace.events.iter().enumerate().take(first_report + 1).skip(last_contact);
        for (event_index, event) in events.filter(|(_, event)| event.node == node) {
            if is_hashicorp && event.at_us.saturating_sub(previous_us) > TIMEOUT_MAX_US {
                since = None;
            }
            previous_us = event.at_us;
            let first_sign = since.or(Some(event_index));
            (since, has_led) = match (&event.what, event.now.role) {
                (EventKind::Note(Note::Gap), _) => (None, false),
                (EventKind::Start | EventKind::Note(Note::NewServer), _) if is_hashicorp => (None, false),
                // It led until this line, even if its election is not in the log.
                (EventKind::Note(Note::QuorumLost), _) => (Some(event_index), true),
                (EventKind::Note(Note::SteppedDown | Note::NewerTerm(_)), _) => (first_sign, true),
                (EventKind::Note(Note::Timeout { .. }), _) | (_, Some(RoleKind::Prospective | RoleKind::Candidate)) => {
                    (first_sign, false)
                }
                (_, Some(role)) if has_led && role != RoleKind::Leader => (first_sign, true),
                (_, Some(RoleKind::Follower)) if is_hashicorp => (None, false),
                _ => (since, has_led),
            };
        }
        since.or(Some(first_report))
    }

    /// The candidate that it has rejected most often while it had no leader. Single rejections are part of any
    /// election.
    pub(crate) fn rejected_candidate(&self) -> Option<(ReplicaId, Repetitions)> {
        let (&candidate, &repetitions) = self.rejections.iter().max_by_key(|(_, repetitions)| repetitions.count)?;
        (repetitions.count > 1 && self.leaderless.is_some()).then_some((candidate, repetitions))
    }

    /// Adopts a higher term. That deposes a leader, whose election timer then starts again.
    fn observe_term(&mut self, term: Option<u32>, event_index: usize) {
        if term > self.term {
            self.term = term;
            if std::mem::take(&mut self.is_leading) {
                self.timer_reset = Some(event_index);
            }
        }
    }

    fn record_leader_contact(&mut self, contact: Contact) {
        (self.contact, self.timer_reset) = (Some(contact), Some(contact.event));
        (self.leaderless, self.leaderless_term, self.aborted) = (None, None, None);
        self.rejections.clear();
        self.failed_requests_us.clear();
    }

    /// Records a line which shows that the node has no leader. Several lines about one term count once.
    fn record_no_leader(&mut self, event_index: usize, term: Option<u32>) {
        if self.leaderless.is_none() {
            // It rejected the earlier candidates because it still had a leader, so those rejections explain nothing.
            self.rejections.retain(|_, repetitions| repetitions.events[0] == event_index);
        }
        match &mut self.leaderless {
            Some(repetitions) if term.is_some() && term == self.leaderless_term => repetitions.events[1] = event_index,
            repetitions => *repetitions = Some(Repetitions::extended(*repetitions, event_index)),
        }
        self.leaderless_term = term.or(self.leaderless_term);
    }

    fn start_campaign(&mut self, event_index: usize, term: Option<u32>, is_pre_vote: bool) {
        let replies = self.disconnected.iter().map(|peer| (peer, Reply::Unreachable)).collect();
        (self.campaign, self.timer_reset) =
            (Some(Campaign { event: event_index, term, is_pre_vote, replies }), Some(event_index));
    }

    /// The node's latest campaign, if a message of this kind and term belongs to it. A pre-vote may carry the
    /// candidate's current term or the next, depending on the system. If either term is unknown, it is assumed to
    /// match.
    fn matching_campaign(&mut self, kind: Kind, term: Option<u32>) -> Option<&mut Campaign> {
        self.campaign.as_mut().filter(|campaign| match campaign.term.zip(term) {
            Some((campaign_term, term)) if campaign.is_pre_vote => kind == Kind::PreVote && term >= campaign_term,
            Some((campaign_term, term)) => kind == Kind::Vote && term == campaign_term,
            None => true,
        })
    }

    fn record_unreachable(&mut self, peer: ReplicaId, event_index: usize) {
        // A campaign is over once the node has had a leader after it.
        let contact_event_index = self.contact.map(|contact_event_index| contact_event_index.event);
        if let Some(campaign) = self.campaign.as_mut().filter(|campaign| Some(campaign.event) >= contact_event_index) {
            campaign.record_reply(peer, Reply::Unreachable);
        }
        if self.leaderless.is_some() {
            self.record_no_leader(event_index, None);
        }
    }

    fn read_note(&mut self, node: ReplicaId, note: Note, event_index: usize, at_us: u64, term: Option<u32>) {
        // The line in which it gives up on a leader may be the only one that names it.
        match note {
            Note::Timeout { leader: Some(leader) } => {
                self.record_leader_contact(Contact { event: event_index, leader, term: None });
            }
            Note::LostLeader(leader) if self.contact.is_none() => {
                self.record_leader_contact(Contact { event: event_index, leader: Some(leader), term: None });
            }
            Note::SteppedDown if self.contact.is_none() => {
                self.record_leader_contact(Contact { event: event_index, leader: Some(node), term: None });
            }
            _ => {}
        }
        match note {
            Note::Follows => self.record_leader_contact(Contact { event: event_index, leader: None, term }),
            Note::NoLeader => self.record_no_leader(event_index, None),
            Note::ElectionAborted { .. } => {
                if self.aborted.is_none() {
                    self.record_no_leader(event_index, None);
                }
                self.aborted = Some(event_index);
            }
            Note::LostLeader(_) => self.record_no_leader(event_index, term),
            Note::ProbeFailed(peer) if self.connected.contains(peer) => {}
            Note::Unreachable(peer) | Note::ProbeFailed(peer) => {
                self.connected.remove(peer);
                self.disconnected.insert(peer);
                self.record_unreachable(peer, event_index);
            }
            // A failed request says nothing about later campaigns, even if it is logged during one.
            Note::RequestFailed(_, Some(request_term)) if Some(request_term) < self.term => {}
            Note::RequestFailed(peer, _) => {
                self.failed_requests_us.insert(peer, at_us);
                self.record_unreachable(peer, event_index);
            }
            Note::Reachable(peer) => {
                self.connected.insert(peer);
                self.disconnected.remove(peer);
            }
            // An excerpt may lack the line in which the node became a candidate.
            Note::Timeout { .. } if self.campaign.as_ref().is_none_or(|campaign| campaign.term.is_none()) => {
                self.start_campaign(event_index, None, false);
                self.failed_requests_us.retain(|_, failed_us| at_us.saturating_sub(*failed_us) <= ELECTION_MAX_US);
                if let Some(campaign) = &mut self.campaign {
                    campaign.replies.extend(self.failed_requests_us.keys().map(|&peer| (peer, Reply::Unreachable)));
                }
            }
            Note::Gap => (self.leaderless, self.connected, self.disconnected) = Default::default(),
            _ => {}
        }
    }

    /// Tracks the campaigns of a hashicorp/raft node. It enters the candidate state for a pre-vote too, so other lines
    /// must tell the two apart.
    fn read_hashicorp_campaign(&mut self, event_index: usize, event_kind: &EventKind, state: &ReportedState) {
        match (event_kind, state.role) {
            (EventKind::Note(Note::Timeout { .. }), _) => self.has_timed_out = true,
            (_, Some(RoleKind::Candidate)) => {
                // A real election increments the term, so a second campaign for the same term must be a pre-vote. A
                // campaign without a timeout follows a leadership transfer, which skips the pre-vote.
                let repeats_term =
                    state.term.is_some() && self.campaign.as_ref().is_some_and(|campaign| campaign.term == state.term);
                let has_timed_out = std::mem::take(&mut self.has_timed_out);
                self.start_campaign(event_index, state.term, has_timed_out && (self.uses_pre_vote || repeats_term));
            }
            (EventKind::Note(note @ (Note::PreVoteTally(_) | Note::Tally(_))), role) => {
                // Only the tally of a failed pre-vote has this role. After any other, the campaign is a real election.
                let has_failed = role == Some(RoleKind::Prospective);
                self.uses_pre_vote |= matches!(note, Note::PreVoteTally(_));
                match &mut self.campaign {
                    Some(campaign) => campaign.is_pre_vote = has_failed,
                    None if has_failed => self.start_campaign(event_index, None, true),
                    None => {}
                }
            }
            _ => {}
        }
    }

    /// Updates the activity from the role, term and leader in one of the node's own events.
    fn read_state(
        &mut self,
        format: Format,
        event_index: usize,
        Event { node, what: event_kind, now: state, at_us, .. }: &Event,
    ) {
        self.has_lines = true;
        match *event_kind {
            EventKind::Start | EventKind::Note(Note::NewServer) => {
                (self.started, self.stopped, self.timer_reset) = (Some(event_index), None, Some(event_index));
                (self.is_leading, self.term, self.connected, self.disconnected) = Default::default();
            }
            EventKind::Stop => self.stopped = Some(event_index),
            EventKind::Note(note) => self.read_note(*node, note, event_index, *at_us, state.term),
            _ => {}
        }
        self.observe_term(state.term, event_index);
        let term = state.term;
        if format == Format::Hashicorp {
            self.read_hashicorp_campaign(event_index, event_kind, state);
        }
        match (state.role, state.leader) {
            (Some(RoleKind::Candidate | RoleKind::Prospective), _) if format == Format::Hashicorp => {}
            (Some(role @ (RoleKind::Candidate | RoleKind::Prospective)), _) => {
                let is_pre_vote = role == RoleKind::Prospective;
                // etcd and Kafka log a role when it changes, so each such line is a new campaign. A user's own program
                // may repeat its role in every line, so there the term must differ, if it is stated.
                let is_same_campaign = self
                    .campaign
                    .as_ref()
                    .is_some_and(|campaign| (campaign.term, campaign.is_pre_vote) == (term, is_pre_vote));
                if !is_same_campaign || *event_kind == EventKind::State && (format.is_known_system() || term.is_none())
                {
                    self.start_campaign(event_index, term, is_pre_vote);
                }
            }
            (Some(RoleKind::Leader), _) => {
                self.record_leader_contact(Contact { event: event_index, leader: Some(*node), term });
            }
            (_, leader @ Some(_)) => {
                self.record_leader_contact(Contact { event: event_index, leader, term });
            }
            (Some(RoleKind::Unattached), _) => self.record_no_leader(event_index, term),
            // A hashicorp/raft follower does not log whether it finds a leader, so it may have one from now on.
            (Some(RoleKind::Follower), _) if format == Format::Hashicorp => {
                (self.leaderless, self.aborted) = (None, None);
            }
            _ => {}
        }
    }

    /// Reads an append, heartbeat or snapshot message. A request that is not from an old term shows that its sender
    /// leads, whether this node sends it or receives it.
    fn read_replication(&mut self, stage: CallStage, message: &Message, event_index: usize) {
        let is_request = matches!(stage, CallStage::Request | CallStage::HandlerStart);
        if is_request && (message.term.is_none() || message.term >= self.term) {
            self.record_leader_contact(Contact { event: event_index, leader: Some(message.from), term: message.term });
            self.is_leading = stage == CallStage::Request;
        }
    }

    /// Adds a vote request to the node's campaign, or starts a new campaign with it. `logs_roles` says that the system
    /// logs the start of each campaign as a change of role.
    fn record_vote_request(&mut self, request: &Message, event_index: usize, is_link_disabled: bool, logs_roles: bool) {
        let (term, is_pre_vote) = (request.term, request.kind == Kind::PreVote);
        // Rounds of pre-votes have the same term, so a new round shows only in that a voter is asked again.
        let is_next_round =
            |campaign: &mut Campaign| is_pre_vote && !logs_roles && campaign.replies.contains_key(&request.to);
        // A late request must not replace a newer campaign: a pre-vote request may leave after the election for its
        // term has begun.
        let is_earlier =
            |campaign: &Campaign| campaign.term < term || campaign.term == term && (campaign.is_pre_vote || logs_roles);
        if self.matching_campaign(request.kind, term).is_none_or(is_next_round)
            && self.campaign.as_ref().is_none_or(is_earlier)
        {
            self.start_campaign(event_index, term, is_pre_vote);
        }
        if let Some(campaign) = self.matching_campaign(request.kind, term) {
            campaign.term = campaign.term.or(term);
            campaign.record_reply(request.to, if is_link_disabled { Reply::Unreachable } else { Reply::None });
        }
    }

    /// Records a response that this node sends as a voter. Granting a real vote resets its election timer.
    fn record_vote_response(&mut self, response: &Message, event_index: usize) {
        if response.ok == Some(false) {
            let earlier_rejections = self.rejections.get(&response.to).copied();
            self.rejections.insert(response.to, Repetitions::extended(earlier_rejections, event_index));
            if earlier_rejections.is_some() && self.leaderless.is_some() {
                self.record_no_leader(event_index, None);
            }
        } else if response.kind == Kind::Vote {
            self.rejections.remove(&response.to);
            self.timer_reset = Some(event_index);
        }
    }
}

/// Updates the candidate and the voter from one line of a vote or pre-vote RPC.
fn read_vote(
    activities: &mut [Activity],
    trace: &Trace,
    calls: &Calls,
    event_index: usize,
    (stage, message): (CallStage, &Message),
) {
    let Message { kind, from, to, ok, .. } = *message;
    let is_known_system = trace.format.is_known_system();
    let term = calls.request(&trace.events, event_index).map_or(message.term, |(_, request)| request.term);
    let mut reply = ok.map_or(Reply::None, |ok| if ok { Reply::Granted } else { Reply::Rejected });
    match stage {
        CallStage::Request => {
            return activities[from.index()].record_vote_request(
                message,
                event_index,
                calls.is_cut(event_index),
                is_known_system,
            );
        }
        CallStage::HandlerStart => return,
        CallStage::HandlerEnd => {
            let voter = &mut activities[from.index()];
            voter.record_vote_response(message, event_index);
            // etcd and Kafka log each leader that they accept. A voter that has entered a later term thus has none yet.
            let is_new_term = term == voter.term && term > voter.contact.and_then(|contact| contact.term);
            if matches!(trace.format, Format::Etcd | Format::Kafka) && kind == Kind::Vote && is_new_term {
                voter.record_no_leader(event_index, term);
            }
            // If the candidate's log is missing, a higher term or a voter's second response reveals its next campaign.
            let candidate = &mut activities[to.index()];
            let starts_next_campaign = |campaign: &Campaign| {
                campaign.term < term || campaign.term == term && campaign.replies.contains_key(&from)
            };
            if !candidate.has_lines && candidate.campaign.as_ref().is_none_or(starts_next_campaign) {
                candidate.start_campaign(event_index, term, kind == Kind::PreVote);
            }
            // This recording numbers its lines, so a response without a line for its arrival was really not delivered.
            if calls.numbering().counts_lines && !calls.is_continued(event_index) {
                reply = Reply::Undelivered;
            }
        }
        CallStage::Response => activities[to.index()].disconnected.remove(from),
    }
    let (peer_votes_needed, candidate) = (activities.len() / 2, &mut activities[to.index()]);
    let Some(campaign) = candidate.matching_campaign(kind, term) else { return };
    campaign.record_reply(from, reply);
    let has_won = kind == Kind::Vote && campaign.voters_with_reply(Reply::Granted).len() as usize >= peer_votes_needed;
    candidate.is_leading |= has_won && candidate.term == term;
}

/// Returns the activity of each node, indexed by node.
pub(crate) fn activities(trace: &Trace, calls: &Calls) -> Vec<Activity> {
    let mut activities = vec![Activity::default(); trace.names.len()];
    for (event_index, event) in trace.events.iter().enumerate() {
        let activity = &mut activities[event.node.index()];
        activity.read_state(trace.format, event_index, event);
        let Some((stage, message)) = stage_and_message(event).filter(|(_, message)| message.from != message.to) else {
            continue;
        };
        if message.kind != Kind::PreVote {
            activity.observe_term(message.term, event_index);
        }
        match message.kind {
            Kind::Vote | Kind::PreVote => read_vote(&mut activities, trace, calls, event_index, (stage, message)),
            Kind::Append | Kind::Heartbeat | Kind::Snapshot => activity.read_replication(stage, message, event_index),
        }
    }
    activities
}
