//! Computes lower and upper bounds on the length of an *outage*, the time without a leader before an election in an
//! imported log. They hold wherever the files were truncated. The [parent module](super) defines the terms.
//!
//! `shortest` runs from a line that proves the end of the old leadership to one that proves that the new one has not
//! begun, and only if no other leader can have come between. One node without a leader proves nothing: it may be
//! isolated. `longest` runs from the last line that shows the old leader in office to the first that shows the new
//! one.
//!
//! Both assume that the clocks agree, and that a leader which logs no problem remains leader until it shuts down,
//! transfers leadership, or writes its last line before a restart.
//!
//! A node *searches* while it has no leader. Its log *covers* a period if none of its lines from then is missing. Each
//! event is given by its index in the trace. A *sign* is a line that suggests the loss of the leader, and an *unlisted*
//! leader is one whose election is not in the log.

use super::cause::Explanation;
use super::election::{Cause, Interval, Standing};
use super::evidence::{ElectionEvidence, step_down_cause};
use super::trace_index::{TraceIndex, had_leader, is_campaigning, is_start};
use super::victories::Victory;
use crate::activity::TIMEOUT_MAX_US;
use crate::format::Format;
use crate::line::{Event, EventKind, Note};
use raftwerk_engine::order::Order;
use raftwerk_engine::raft::{ReplicaId, ReplicaSet, RoleKind};

/// The facts that one node's own lines prove at the end of an outage.
#[derive(Clone, Copy, Default)]
struct LeaderAbsence {
    /// Since this event, it has not supported the old leader.
    left_at: Option<usize>,
    /// Whether it has a later term, so that it cannot return to the old leader.
    has_later_term: bool,
    /// The event in which it lost the old leader, unless its own restart was the reason.
    lost_at: Option<usize>,
    /// Since this event, it has had no leader at all.
    searching_since: Option<usize>,
    /// Its previous search, if that ended without a sign of a leader: it restarted or became a quiet follower.
    previous_search: Option<Interval>,
    /// Whether its vote requests to the old leader failed.
    failed_to_reach_leader: bool,
    /// The term of its first campaign since it had a leader.
    first_campaign_term: Option<u32>,
    /// Whether it has logged a shutdown, and no start since.
    has_stopped: bool,
    last_event: usize,
}

impl LeaderAbsence {
    /// Updates the facts from the node's next event.
    fn apply_event(&mut self, trace_index: &TraceIndex<'_>, evidence: &ElectionEvidence, position: usize) {
        let event = &trace_index.events[position];
        let Event { what: event_kind, now: state, .. } = event;
        let has_stopped = matches!(event_kind, EventKind::Stop | EventKind::Note(Note::ShuttingDown))
            || self.has_stopped && !is_start(event) && !matches!(event_kind, EventKind::Note(Note::Timeout { .. }));
        let (is_campaigning, had_leader) = (is_campaigning(state.role), had_leader(event));
        // Missing lines (a `Gap`) may hide a return to the old leader, unless the node already has a later term.
        if had_leader || *event_kind == EventKind::Note(Note::Gap) && !self.has_later_term {
            *self = Self::default();
        }
        match *event_kind {
            EventKind::Note(Note::Gap) => self.searching_since = None,
            // The application reports a change of leader with a delay, so the time of its line proves nothing.
            EventKind::Note(Note::Announced) => {}
            EventKind::Note(Note::Unreachable(peer)) if evidence.leader == Some(peer) => {
                self.record_lost_leader(position);
            }
            EventKind::Note(Note::Reachable(peer))
                if evidence.leader == Some(peer) && self.searching_since.is_none() =>
            {
                *self = if self.has_later_term { *self } else { Self::default() };
            }
            EventKind::Note(Note::RequestFailed(peer, _)) => {
                self.failed_to_reach_leader |= evidence.leader == Some(peer);
            }
            EventKind::Note(Note::Timeout { .. }) => {
                self.record_lost_leader(position);
                self.record_leaderless(position);
            }
            _ if had_leader => {}
            EventKind::Stop | EventKind::Note(Note::LostLeader(_) | Note::QuorumLost) => {
                self.record_leaderless(position);
            }
            _ if is_campaigning => {
                self.first_campaign_term = self.first_campaign_term.or(state.term);
                self.record_leaderless(position);
            }
            // If the system logs each leader that it accepts, a node that starts has none until it says so. In other
            // systems, a node that starts or becomes a follower may have found one without a line.
            _ if trace_index.followers_log_leaders && (is_start(event) || state.role == Some(RoleKind::Unattached)) => {
                self.record_leaderless(position);
            }
            _ if !trace_index.followers_log_leaders && (is_start(event) || state.role == Some(RoleKind::Follower)) => {
                // A hashicorp/raft candidate that becomes a follower without a leader has seen a later term.
                let was_candidate = self.searching_since.is_some() && !is_start(event);
                self.has_later_term |= was_candidate && trace_index.format == Format::Hashicorp;
                self.end_search(trace_index, if is_start(event) { self.last_event } else { position });
                if !self.has_later_term {
                    *self = Self { previous_search: self.previous_search, ..Self::default() };
                }
            }
            _ => {}
        }
        // The term of a hashicorp/raft candidate may be that of a pre-vote.
        let is_real_term = trace_index.format != Format::Hashicorp && state.role != Some(RoleKind::Prospective);
        if is_real_term && evidence.term().is_some() && state.term > evidence.term() {
            let has_returned = self.may_have_returned(trace_index, evidence, event.node, position);
            (self.left_at, self.has_later_term) = (self.left_at.filter(|_| !has_returned).or(Some(position)), true);
        }
        (self.has_stopped, self.last_event) = (has_stopped, position);
    }

    /// Ends the current search at the event `to`, and merges it with the previous search if it continues that.
    fn end_search(&mut self, trace_index: &TraceIndex<'_>, to: usize) {
        let Some(search_start) = self.searching_since.take() else { return };
        let earlier_search =
            self.previous_search.filter(|interval| continues_search(trace_index, *interval, search_start));
        self.previous_search =
            Some(Interval { from: earlier_search.map_or(search_start, |interval| interval.from), to });
    }

    /// Whether the node may be following the old leader again at this event: it had lost only the connection, and logs
    /// a new connection with the same timestamp.
    fn may_have_returned(
        &self,
        trace_index: &TraceIndex<'_>,
        evidence: &ElectionEvidence,
        node: ReplicaId,
        position: usize,
    ) -> bool {
        let mut simultaneous_events =
            trace_index.events_from(node, position).take_while(|&(at, _)| trace_index.elapsed_us(position, at) == 0);
        !self.has_later_term
            && self.searching_since.is_none()
            && evidence.leader.is_some_and(|leader| {
                simultaneous_events.any(|(_, event)| event.what == EventKind::Note(Note::Reachable(leader)))
            })
    }

    fn record_lost_leader(&mut self, position: usize) {
        if self.left_at.is_none() {
            (self.left_at, self.lost_at) = (Some(position), Some(position));
        }
    }

    fn record_leaderless(&mut self, position: usize) {
        self.left_at.get_or_insert(position);
        self.searching_since.get_or_insert(position);
    }
}

/// Whether the search that starts at `search_start` continues an earlier one, with no leader in between. It does not
/// if it starts with a candidacy instead of a timeout, because only a leader's transfer causes that.
fn continues_search(trace_index: &TraceIndex<'_>, earlier_search: Interval, search_start: usize) -> bool {
    trace_index.is_same_incident(earlier_search.to, search_start)
        && trace_index.events[search_start].now.role != Some(RoleKind::Candidate)
}

/// The period before one row of the election table.
pub(super) struct Outage<'a> {
    trace_index: &'a TraceIndex<'a>,
    evidence: &'a ElectionEvidence,
    explanation: &'a Explanation,
    victory: Option<Victory>,
    absences: Vec<LeaderAbsence>,
}

impl<'a> Outage<'a> {
    pub(super) fn new(
        trace_index: &'a TraceIndex<'a>,
        evidence: &'a ElectionEvidence,
        explanation: &'a Explanation,
        victory: Option<Victory>,
    ) -> Self {
        let mut absences = vec![LeaderAbsence::default(); evidence.followers.len()];
        for position in evidence.start..victory.map_or(trace_index.events.len(), |victory| victory.event) {
            absences[trace_index.events[position].node.index()].apply_event(trace_index, evidence, position);
        }
        Self { trace_index, evidence, explanation, victory, absences }
    }

    fn voters(&self) -> impl Iterator<Item = (ReplicaId, &LeaderAbsence)> {
        let voters = self.evidence.electorate.voters.without(self.evidence.removed_nodes);
        voters.iter().map(|node| (node, &self.absences[node.index()]))
    }

    /// The two readings of a log that ends without proof of an outage.
    pub(super) fn open_standing(&self) -> Standing {
        let running_voters = || self.voters().filter(|(_, absence)| !absence.has_stopped);
        let searching_voters = running_voters().filter(|(_, absence)| absence.searching_since.is_some());
        let leaderless = searching_voters.map(|(node, _)| node).collect();
        Standing::Open {
            leaderless,
            others: running_voters().map(|(node, _)| node).collect::<ReplicaSet>().without(leaderless),
        }
    }

    /// Whether the winner's term directly follows the old leader's, so that no other leader can have come between.
    fn is_next_term(&self) -> bool {
        let terms = self.evidence.term().zip(self.victory.and_then(|victory| victory.term));
        terms.is_some_and(|(old_term, new_term)| old_term.checked_add(1) == Some(new_term))
    }

    /// Whether any leader between two events would have left a line in the log.
    fn would_log_any_leader(&self, from: usize, to: usize) -> bool {
        let sign_at = self.explanation.first_sign.map_or(from, |sign_at| sign_at.max(from));
        let electorate = self.evidence.electorate;
        let covered_voters: ReplicaSet =
            electorate.voters.iter().filter(|&node| self.trace_index.covers(node, from, to)).collect();
        // The log of a leader that never restarted simply ends. It counts as covered if the winner kept trying to reach
        // it and failed.
        let is_first_to_campaign = |absence: LeaderAbsence| {
            self.evidence.term().is_some_and(|old_term| absence.first_campaign_term == old_term.checked_add(1))
        };
        let winner_absence = self.victory.map(|victory| self.absences[victory.leader.index()]);
        let is_old_leader_gone = winner_absence.is_some_and(|absence| {
            absence.failed_to_reach_leader
                && self.evidence.leader_started_at.is_none()
                && is_first_to_campaign(absence)
                && absence
                    .searching_since
                    .is_some_and(|search_start| self.trace_index.is_same_incident(sign_at, search_start))
        });
        let is_accounted_for =
            |node: ReplicaId| covered_voters.contains(node) || is_old_leader_gone && self.evidence.leader == Some(node);
        // Either the log of every possible leader is there, or every majority includes a node that would have named it.
        electorate.is_fully_named() && electorate.voters.iter().all(is_accounted_for)
            || self.trace_index.followers_log_leaders && covered_voters.len() as usize >= electorate.blocking_size
    }

    /// Whether Consul told a server of this victory, and would have told it of any other since the previous one.
    fn is_announced(&self, victory: Victory) -> bool {
        let Event { node, what: event_kind, .. } = &self.trace_index.events[victory.event];
        self.trace_index.format == Format::Hashicorp
            && *event_kind == EventKind::Note(Note::Announced)
            && self.trace_index.covers(*node, self.evidence.start, victory.event)
    }

    /// Whether a leader whose election is not in the log may have been in office since the previous row.
    pub(super) fn may_follow_unlisted(&self) -> bool {
        // Whether there is a term between the two victories, or may be one because their terms are not logged.
        let has_spare_term =
            match self.evidence.leader_victory.zip(self.victory).map(|(old, new)| old.term.zip(new.term)) {
                Some(Some((old_term, new_term))) => new_term.saturating_sub(old_term) > 1,
                Some(None) => {
                    self.trace_index.format.is_known_system()
                        && !self.victory.is_some_and(|victory| self.is_announced(victory))
                }
                None => false,
            };
        self.evidence.is_after_unlisted
            || self.victory.is_some_and(|victory| victory.follows_unlisted)
            || has_spare_term && !self.would_log_any_leader(self.evidence.start, self.explanation.event)
    }

    /// Whether this sign may belong to an earlier outage: an unlisted leader is possible, and the nodes did not search
    /// for a leader throughout. One node's search may continue another's.
    pub(super) fn is_stale_sign(&self, sign_at: usize) -> bool {
        let (trace_index, end) = (self.trace_index, self.explanation.event);
        // Goes back from the last searches through those that they continue, to the start of the unbroken chain.
        let mut search_start = self.absences.iter().filter_map(|absence| absence.searching_since).min().unwrap_or(end);
        let previous_searches = || self.absences.iter().filter_map(|absence| absence.previous_search);
        while let Some(interval) = previous_searches()
            .find(|interval| interval.from < search_start && continues_search(trace_index, *interval, search_start))
        {
            search_start = interval.from;
        }
        let falls_silent =
            || (sign_at..end).any(|position| trace_index.elapsed_us(position, position + 1) > TIMEOUT_MAX_US);
        !self.is_next_term()
            && !self.would_log_any_leader(sign_at, end)
            && (!trace_index.is_same_incident(sign_at, search_start) || falls_silent())
    }

    /// The lower bound: an interval in which the cluster certainly had no leader.
    pub(super) fn shortest(&self) -> Option<Interval> {
        let Some(victory) = self.victory else { return self.shortest_at_end() };
        self.explanation.first_sign?;
        let to = if victory.is_exact { victory.event } else { self.first_event_in_winning_term(victory)? };
        let from =
            [self.leader_left_at(), self.followers_left_at(to), self.crash_noticed_at()].into_iter().flatten().min()?;
        let is_only_outage = victory.is_exact && self.is_next_term() || self.would_log_any_leader(from, to);
        (from < to && is_only_outage && !victory.follows_unlisted).then_some(Interval { from, to })
    }

    /// Stands in for an election that is not in the log: the first event in the winner's term. The election cannot be
    /// earlier, provided that the log of one of its voters is complete, which the caller checks.
    fn first_event_in_winning_term(&self, victory: Victory) -> Option<usize> {
        let events = self.trace_index.events;
        let term_started_at =
            (self.evidence.start..=victory.event).find(|&position| events[position].now.term >= victory.term)?;
        let is_logged_promptly =
            self.trace_index.followers_log_leaders && events[term_started_at].what != EventKind::Note(Note::Announced);
        (is_logged_promptly && victory.term.is_some()).then_some(term_started_at)
    }

    /// For a log that ends without a leader: an interval in which enough voters to block a majority had none, or had
    /// stopped. It is the overlap of those periods that end last.
    fn shortest_at_end(&self) -> Option<Interval> {
        let period = |(_, absence): (ReplicaId, &LeaderAbsence)| {
            let from = absence.searching_since.or(absence.has_stopped.then_some(absence.last_event))?;
            Some(Interval { from, to: if absence.has_stopped { self.explanation.event } else { absence.last_event } })
        };
        let mut periods: Vec<_> = self.voters().filter_map(period).collect();
        periods.order_by_key(|period| period.to);
        let latest_periods = &periods[periods.len().checked_sub(self.evidence.electorate.blocking_size)?..];
        let (from, to) = (latest_periods.iter().map(|period| period.from).max()?, latest_periods[0].to);
        (from < to).then_some(Interval { from, to })
    }

    /// The old leader's first line after its leadership. While it shuts down, it leads until its output ends.
    fn leader_left_at(&self) -> Option<usize> {
        let (stepped_down_at, _) = self.evidence.step_down?;
        let leader_events = self.trace_index.events_from(self.evidence.leader?, stepped_down_at);
        let has_left = |event: &Event| match event.what {
            EventKind::Note(Note::ShuttingDown) => false,
            EventKind::Note(Note::Pause { .. }) => true,
            _ => step_down_cause(event).is_some(),
        };
        leader_events
            .take_while(|&(at, _)| at < self.explanation.event)
            .find(|(_, event)| has_left(event))
            .map(|(at, _)| at)
    }

    /// The event from which enough voters to block a majority no longer supported the old leader.
    fn followers_left_at(&self, to: usize) -> Option<usize> {
        let (trace_index, evidence) = (self.trace_index, self.evidence);
        let left = |(node, absence): (ReplicaId, &LeaderAbsence)| {
            let left_at = absence.left_at.filter(|_| !absence.may_have_returned(trace_index, evidence, node, to))?;
            // It may have left one leader for another whose election is not in the log.
            let is_same_outage = match evidence.leader_victory {
                Some(_) => self.is_next_term() || trace_index.covers(node, evidence.start, left_at),
                None => Some(left_at) >= self.explanation.first_sign,
            };
            let left_at = if is_same_outage { left_at } else { absence.searching_since? };
            (absence.has_later_term || trace_index.covers(node, left_at, to)).then_some(left_at)
        };
        let mut departures: Vec<_> = self.voters().filter_map(left).collect();
        departures.order();
        departures.get(self.evidence.electorate.blocking_size.checked_sub(1)?).copied()
    }

    /// The event in which a follower lost a leader that logged nothing more until it restarted.
    ///
    /// A running leader of hashicorp/raft would have logged the loss too, and one of etcd a lost connection. Kafka's
    /// leader does not.
    fn crash_noticed_at(&self) -> Option<usize> {
        let trace_index = self.trace_index;
        let paused_at = self.evidence.last_before_restart.filter(|_| trace_index.format != Format::Kafka)?;
        let EventKind::Note(Note::Pause { ms }) = trace_index.events[paused_at].what else { return None };
        let is_during_pause = |node: ReplicaId, lost_at: usize| {
            paused_at < lost_at
                && trace_index.elapsed_us(paused_at, lost_at) / 1000 < ms
                && trace_index.covers(node, paused_at, lost_at)
                && (trace_index.format != Format::Etcd
                    || matches!(trace_index.events[lost_at].what, EventKind::Note(Note::Unreachable(_))))
        };
        let has_restarted = |node: ReplicaId| self.evidence.followers[node.index()].started_at.is_some();
        self.voters()
            .filter_map(|(node, absence)| {
                absence.lost_at.filter(|&lost_at| is_during_pause(node, lost_at) && !has_restarted(node))
            })
            .min()
    }

    /// The upper bound: an interval that contains the whole outage.
    pub(super) fn longest(&self) -> Option<Interval> {
        let (to, sign_at) = (self.victory?.event, self.explanation.first_sign);
        let from = self.voluntary_end().or_else(|| self.last_seen_as_leader(sign_at.unwrap_or(to)))?;
        // Followers that were running would have noticed earlier. The bound is then true, but far too wide to be of
        // use.
        let was_down = self.explanation.cause == Cause::Restart || self.explanation.cause.is_cluster_wide();
        (was_down || self.trace_index.elapsed_us(from, sign_at.unwrap_or(to)) <= TIMEOUT_MAX_US)
            .then_some(Interval { from, to })
    }

    /// The line in which the leader began to shut down or to transfer leadership, or the shutdown of a follower just
    /// before it.
    fn voluntary_end(&self) -> Option<usize> {
        let (trace_index, evidence) = (self.trace_index, self.evidence);
        let position =
            self.explanation.first_sign.filter(|_| self.explanation.is_voluntary && !evidence.was_cut_off)?;
        // A shutdown line without a timestamp may have the time of the next start.
        if evidence.leader_started_at.is_some_and(|start| trace_index.elapsed_us(position, start) == 0) {
            return None;
        }
        let shutdowns = evidence.followers.iter().filter_map(|follower| {
            follower.shut_down_at.filter(|_| follower.started_at.is_none_or(|started_at| started_at > position))
        });
        shutdowns.filter(|&shut_down_at| trace_index.is_same_incident(shut_down_at, position)).chain([position]).min()
    }

    /// The last line before `end` that shows the old leader in office.
    fn last_seen_as_leader(&self, end: usize) -> Option<usize> {
        let (trace_index, evidence) = (self.trace_index, self.evidence);
        let old_victory = evidence.leader_victory?;
        let shows_leader = |&position: &usize| {
            let Event { node, what: event_kind, now: state, .. } = &trace_index.events[position];
            let is_same_term = state.term.is_none() || state.term == old_victory.term;
            // etcd and hashicorp/raft name a leader on receiving its message. Others may name one that they only
            // remember.
            let is_contact =
                matches!(trace_index.format, Format::Etcd | Format::Hashicorp) && *event_kind == EventKind::State;
            // Only in a cluster of up to three does one follower complete the leader's majority.
            let is_majority = evidence.electorate.voters.len() <= 3 && evidence.electorate.blocking_size <= 2;
            let is_contact = is_contact && (is_majority || position == old_victory.event);
            let is_victory =
                position == old_victory.event && *node == old_victory.leader && state.role == Some(RoleKind::Leader);
            // When a partition heals, heartbeats arrive that the leader sent before it stepped down.
            let has_timed_out = || {
                let mut earlier_events =
                    trace_index.events_from(*node, old_victory.event).take_while(|&(at, _)| at < position);
                earlier_events.any(|(_, event)| matches!(event.what, EventKind::Note(Note::Timeout { .. })))
            };
            let is_followed = is_contact && state.leader == Some(old_victory.leader) && !has_timed_out();
            evidence.last_before_restart == Some(position) || is_same_term && (is_victory || is_followed)
        };
        (old_victory.event..end).rev().find(shows_leader)
    }

    /// The interval from the step-down to the election or to the end of the log. A line that only names the winner
    /// does not date its election, which may even precede the step-down.
    pub(super) fn since_step_down(&self) -> Option<Interval> {
        let (from, _) =
            self.evidence.step_down.filter(|(_, cause)| matches!(cause, Cause::QuorumLost | Cause::HigherTerm(_)))?;
        self.victory.is_none_or(|victory| victory.is_exact).then_some(Interval { from, to: self.explanation.event })
    }

    /// The longest interval in which one node's own lines show that it had no leader.
    pub(super) fn longest_on_one_node(&self) -> Option<Interval> {
        let is_same_outage = self.explanation.cause != Cause::Unknown || self.is_next_term();
        let sign_at = self.explanation.first_sign.filter(|_| is_same_outage)?;
        let interval = |(node, absence): (ReplicaId, &LeaderAbsence)| {
            // Both ends must be the node's own lines, so after a victory, only the node that logged it qualifies.
            let victory = self.victory.filter(|victory| self.trace_index.events[victory.event].node == node);
            let to = if self.victory.is_some() { victory?.event } else { absence.last_event };
            // The candidate became a follower when the winner asked for its vote, and learned the result only now.
            let campaign_started_at =
                absence.lost_at.filter(|_| victory.is_some_and(|victory| self.is_announced(victory)));
            Some(Interval { from: absence.searching_since.or(campaign_started_at)?, to })
                .filter(|interval| sign_at <= interval.from && interval.from < to)
        };
        (0..)
            .map(ReplicaId)
            .zip(&self.absences)
            .filter(|&(node, _)| self.victory.is_some() || !self.evidence.removed_nodes.contains(node))
            .filter_map(interval)
            .max_by_key(|interval| interval.length_us(self.trace_index.events))
    }
}
