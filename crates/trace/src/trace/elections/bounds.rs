//! Computes lower and upper bounds on the length of an *outage*, the time without a leader before an election in an
//! imported log. They hold wherever the files were truncated. The [parent module](super) defines the terms.
//!
//! The shortest runs from a line that proves the end of the old leadership to one that proves that the new one has not
//! begun, and only if no other leader can have come between. One node without a leader proves nothing: it may be
//! isolated. The longest runs from the last line that shows the old leader in office to the first that shows the new
//! one.
//!
//! Both assume that the clocks agree, and that a leader which logs no problem remains leader until it shuts down,
//! transfers leadership, or writes its last line before a restart.

use super::cause::Explanation;
use super::election::{Cause, Interval};
use super::history::{History, TIMEOUT_MAX_US, is_start};
use super::signs::{ElectionEvidence, step_down_cause};
use super::victories::Victory;
use crate::raft::{ReplicaId, ReplicaSet, RoleKind};
use crate::trace::import::Format;
use crate::trace::line::{Event, EventKind, Note};

/// The facts that one node's own lines prove at the end of an outage.
#[derive(Clone, Copy, Default)]
struct Absence {
    /// Since this event, it has not supported the old leader.
    left: Option<usize>,
    /// Whether it has a later term, so that it cannot return to the old leader.
    is_final: bool,
    /// The event in which it lost the old leader, unless its own restart was the reason.
    lost: Option<usize>,
    /// Since this event, it has had no leader at all.
    searching: Option<usize>,
    /// Its previous search, if that ended without a sign of a leader: it restarted or became a quiet follower.
    searched: Option<Interval>,
    /// Whether its vote requests to the old leader failed.
    has_missed_leader: bool,
    /// The term of its first campaign since it had a leader.
    first_campaign: Option<u32>,
    last_event: usize,
}

impl Absence {
    /// Updates the facts from the node's next event.
    fn read(&mut self, history: &History<'_>, signs: &ElectionEvidence, place: usize) {
        let event = &history.events[place];
        let Event { what, now, .. } = event;
        let is_campaigning = matches!(now.role, Some(RoleKind::Prospective | RoleKind::Candidate));
        let had_leader = now.leader.is_some() && !is_campaigning
            || matches!(what, EventKind::Note(Note::Follows | Note::Timeout { leader: Some(_) }));
        if had_leader || *what == EventKind::Note(Note::Gap) && !self.is_final {
            *self = Self::default();
        }
        match *what {
            EventKind::Note(Note::Gap) => self.searching = None,
            // It reports a change of leader some time afterwards.
            EventKind::Note(Note::Announced) => {}
            EventKind::Note(Note::Unreachable(peer)) if signs.leader == Some(peer) => self.record_lost_leader(place),
            EventKind::Note(Note::Reachable(peer)) if signs.leader == Some(peer) && self.searching.is_none() => {
                *self = if self.is_final { *self } else { Self::default() };
            }
            EventKind::Note(Note::RequestFailed(peer)) => self.has_missed_leader |= signs.leader == Some(peer),
            EventKind::Note(Note::Timeout { .. }) => {
                self.record_lost_leader(place);
                self.record_leaderless(place);
            }
            _ if had_leader => {}
            EventKind::Stop | EventKind::Note(Note::LostLeader(_) | Note::QuorumLost) => self.record_leaderless(place),
            _ if is_campaigning => {
                self.first_campaign = self.first_campaign.or(now.term);
                self.record_leaderless(place);
            }
            _ if history.names_leaders && (is_start(event) || now.role == Some(RoleKind::Unattached)) => {
                self.record_leaderless(place);
            }
            _ if !history.names_leaders && (is_start(event) || now.role == Some(RoleKind::Follower)) => {
                // A hashicorp/raft candidate that becomes a follower without a leader has seen a later term.
                let was_candidate = self.searching.is_some() && !is_start(event);
                self.is_final |= was_candidate && history.format == Format::Hashicorp;
                self.end_search(history, if is_start(event) { self.last_event } else { place });
                *self = if self.is_final { *self } else { Self { searched: self.searched, ..Self::default() } };
            }
            _ => {}
        }
        // The term of a hashicorp/raft candidate may be that of a pre-vote.
        let is_real_term = history.format != Format::Hashicorp && now.role != Some(RoleKind::Prospective);
        if is_real_term && signs.term().is_some() && now.term > signs.term() {
            let has_returned = self.may_have_returned(history, signs, event.node, place);
            (self.left, self.is_final) = (self.left.filter(|_| !has_returned).or(Some(place)), true);
        }
        self.last_event = place;
    }

    fn end_search(&mut self, history: &History<'_>, to: usize) {
        let Some(since) = self.searching.take() else { return };
        let earlier = self.searched.filter(|it| continues(history, *it, since));
        self.searched = Some(Interval { from: earlier.map_or(since, |it| it.from), to });
    }

    /// Whether it had lost only its connection to the old leader, and logs a new one at the time of this event.
    fn may_have_returned(
        &self,
        history: &History<'_>,
        signs: &ElectionEvidence,
        node: ReplicaId,
        place: usize,
    ) -> bool {
        let mut now = history.events_from(node, place).take_while(|&(at, _)| history.elapsed_us(place, at) == 0);
        !self.is_final
            && self.searching.is_none()
            && signs.leader.is_some_and(|leader| now.any(|(_, it)| it.what == EventKind::Note(Note::Reachable(leader))))
    }

    fn record_lost_leader(&mut self, place: usize) {
        if self.left.is_none() {
            (self.left, self.lost) = (Some(place), Some(place));
        }
    }

    fn record_leaderless(&mut self, place: usize) {
        self.left.get_or_insert(place);
        self.searching.get_or_insert(place);
    }
}

/// Whether a search for a leader continues an earlier one. A campaign without a timeout was prompted by a leader.
fn continues(history: &History<'_>, earlier: Interval, since: usize) -> bool {
    history.is_near(earlier.to, since) && history.events[since].now.role != Some(RoleKind::Candidate)
}

/// The period before one row of the election table.
pub(super) struct Outage<'a> {
    history: &'a History<'a>,
    signs: &'a ElectionEvidence,
    explanation: &'a Explanation,
    victory: Option<Victory>,
    absences: Vec<Absence>,
}

impl<'a> Outage<'a> {
    pub(super) fn new(
        history: &'a History<'a>,
        signs: &'a ElectionEvidence,
        explanation: &'a Explanation,
        victory: Option<Victory>,
    ) -> Self {
        let mut absences = vec![Absence::default(); signs.witnesses.len()];
        for place in signs.start..victory.map_or(history.events.len(), |it| it.event) {
            absences[history.events[place].node.index()].read(history, signs, place);
        }
        Self { history, signs, explanation, victory, absences }
    }

    fn voters(&self) -> impl Iterator<Item = (ReplicaId, &Absence)> {
        self.signs.electorate.voters.iter().map(|node| (node, &self.absences[node.index()]))
    }

    fn is_next_term(&self) -> bool {
        let terms = self.signs.term().zip(self.victory.and_then(|it| it.term));
        terms.is_some_and(|(old, new)| old.checked_add(1) == Some(new))
    }

    /// Whether any leader between two events would have left a line in the log.
    fn would_log_any_leader(&self, from: usize, to: usize) -> bool {
        let sign = self.explanation.first_sign.map_or(from, |sign| sign.max(from));
        let electorate = self.signs.electorate;
        let covered: ReplicaSet =
            electorate.voters.iter().filter(|&node| self.history.covers(node, from, to)).collect();
        // The log of a leader that never restarted simply ends. It counts as covered if the winner kept trying to reach
        // it and failed.
        let is_first_to_campaign =
            |it: Absence| self.signs.term().is_some_and(|old| it.first_campaign == old.checked_add(1));
        let winner = self.victory.map(|it| self.absences[it.leader.index()]);
        let is_gone = winner.is_some_and(|it| {
            it.has_missed_leader
                && self.signs.leader_started.is_none()
                && is_first_to_campaign(it)
                && it.searching.is_some_and(|since| self.history.is_near(sign, since))
        });
        let is_known = |node: ReplicaId| covered.contains(node) || is_gone && self.signs.leader == Some(node);
        electorate.is_fully_named() && electorate.voters.iter().all(is_known)
            || self.history.names_leaders && covered.len() as usize >= electorate.blocking
    }

    /// Whether Consul told a server of this victory, and would have told it of any other since the previous one.
    fn is_announced(&self, victory: Victory) -> bool {
        let Event { node, what, .. } = &self.history.events[victory.event];
        self.history.format == Format::Hashicorp
            && *what == EventKind::Note(Note::Announced)
            && self.history.covers(*node, self.signs.start, victory.event)
    }

    /// Whether a leader whose election is not in the log may have been in office since the previous row.
    pub(super) fn may_follow_unlisted(&self) -> bool {
        let has_room = match self.signs.elected.zip(self.victory).map(|(old, new)| old.term.zip(new.term)) {
            Some(Some((old, new))) => new.saturating_sub(old) > 1,
            Some(None) => {
                self.history.format.is_known_system() && !self.victory.is_some_and(|it| self.is_announced(it))
            }
            None => false,
        };
        self.signs.is_after_unlisted
            || self.victory.is_some_and(|it| it.follows_unlisted)
            || has_room && !self.would_log_any_leader(self.signs.start, self.explanation.event)
    }

    /// Whether this sign may belong to an earlier outage: an unlisted leader is possible, and the nodes did not search
    /// for a leader throughout. One node's search may continue another's.
    pub(super) fn is_stale(&self, sign: usize) -> bool {
        let (history, end) = (self.history, self.explanation.event);
        let mut search = self.absences.iter().filter_map(|it| it.searching).min().unwrap_or(end);
        let earlier = || self.absences.iter().filter_map(|it| it.searched);
        while let Some(it) = earlier().find(|it| it.from < search && continues(history, *it, search)) {
            search = it.from;
        }
        let falls_silent = || (sign..end).any(|place| history.elapsed_us(place, place + 1) > TIMEOUT_MAX_US);
        !self.is_next_term()
            && !self.would_log_any_leader(sign, end)
            && (!history.is_near(sign, search) || falls_silent())
    }

    /// The lower bound: an interval in which the cluster certainly had no leader.
    pub(super) fn shortest(&self) -> Option<Interval> {
        let Some(victory) = self.victory else { return self.shortest_at_end() };
        self.explanation.first_sign?;
        let to = if victory.is_exact { victory.event } else { self.before_any_vote(victory)? };
        let from = [self.leader_left(), self.followers_left(to), self.leader_crashed()].into_iter().flatten().min()?;
        let is_only_outage = victory.is_exact && self.is_next_term() || self.would_log_any_leader(from, to);
        (from < to && is_only_outage && !victory.follows_unlisted).then_some(Interval { from, to })
    }

    /// The first event in the winner's term. The election comes later if the logs of enough voters to block a majority
    /// are complete.
    fn before_any_vote(&self, victory: Victory) -> Option<usize> {
        let events = self.history.events;
        let first = (self.signs.start..=victory.event).find(|&place| events[place].now.term >= victory.term)?;
        let is_prompt = self.history.names_leaders && events[first].what != EventKind::Note(Note::Announced);
        (is_prompt && victory.term.is_some()).then_some(first)
    }

    /// The interval in which enough voters to block a majority had no leader.
    fn shortest_at_end(&self) -> Option<Interval> {
        let mut all: Vec<_> = self.voters().filter_map(|(_, it)| Some((it.last_event, it.searching?))).collect();
        all.sort();
        let latest = &all[all.len().checked_sub(self.signs.electorate.blocking)?..];
        let (from, (to, _)) = (latest.iter().map(|&(_, since)| since).max()?, latest[0]);
        (from < to).then_some(Interval { from, to })
    }

    /// The old leader's first line after its leadership. While it shuts down, it leads until its output ends.
    fn leader_left(&self) -> Option<usize> {
        let (first, _) = self.signs.abdication?;
        let own = self.history.events_from(self.signs.leader?, first);
        let has_left = |event: &Event| match event.what {
            EventKind::Note(Note::ShuttingDown) => false,
            EventKind::Note(Note::Pause { .. }) => true,
            _ => step_down_cause(event).is_some(),
        };
        own.take_while(|&(at, _)| at < self.explanation.event).find(|(_, event)| has_left(event)).map(|(at, _)| at)
    }

    /// The event from which enough voters to block a majority no longer supported the old leader.
    fn followers_left(&self, to: usize) -> Option<usize> {
        let (history, signs) = (self.history, self.signs);
        let left = |(node, it): (ReplicaId, &Absence)| {
            let left = it.left.filter(|_| !it.may_have_returned(history, signs, node, to))?;
            // It may have left one leader for another whose election is not in the log.
            let is_same_outage = match signs.elected {
                Some(_) => self.is_next_term() || history.covers(node, signs.start, left),
                None => Some(left) >= self.explanation.first_sign,
            };
            let left = if is_same_outage { left } else { it.searching? };
            (it.is_final || history.covers(node, left, to)).then_some(left)
        };
        let mut all: Vec<_> = self.voters().filter_map(left).collect();
        all.sort();
        all.get(self.signs.electorate.blocking.checked_sub(1)?).copied()
    }

    /// The event in which a follower lost a leader that logged nothing more until it restarted.
    ///
    /// A running leader of etcd or hashicorp/raft would have logged the loss too. Kafka's leader does not.
    fn leader_crashed(&self) -> Option<usize> {
        let history = self.history;
        let pause = self.signs.pause.filter(|_| history.format != Format::Kafka)?;
        let EventKind::Note(Note::Pause { ms }) = history.events[pause].what else { return None };
        let is_during = |node: ReplicaId, lost: usize| {
            pause < lost && history.elapsed_us(pause, lost) / 1000 < ms && history.covers(node, pause, lost)
        };
        let has_restarted = |node: ReplicaId| self.signs.witnesses[node.index()].started.is_some();
        self.voters()
            .filter_map(|(node, it)| it.lost.filter(|&lost| is_during(node, lost) && !has_restarted(node)))
            .min()
    }

    /// The upper bound: an interval that contains the whole outage.
    pub(super) fn longest(&self) -> Option<Interval> {
        let (to, sign) = (self.victory?.event, self.explanation.first_sign);
        let from = self.decision().or_else(|| self.last_seen_as_leader(sign.unwrap_or(to)))?;
        // Followers that were running would have noticed earlier. The bound is then true, but far too wide to be of
        // use.
        let was_down = self.explanation.cause == Cause::Restart || self.explanation.cause.is_of_cluster();
        (was_down || self.history.elapsed_us(from, sign.unwrap_or(to)) <= TIMEOUT_MAX_US)
            .then_some(Interval { from, to })
    }

    /// The line in which the leader began to shut down or to transfer leadership, or the shutdown of a follower just
    /// before it.
    fn decision(&self) -> Option<usize> {
        let (history, signs) = (self.history, self.signs);
        let place = self.explanation.first_sign.filter(|_| self.explanation.is_voluntary && !signs.was_cut_off)?;
        // A shutdown line without a timestamp may have the time of the next start.
        if signs.leader_started.is_some_and(|start| history.elapsed_us(place, start) == 0) {
            return None;
        }
        let down =
            signs.witnesses.iter().filter_map(|it| it.shut_down.filter(|_| it.started.is_none_or(|up| up > place)));
        down.filter(|&earlier| history.is_near(earlier, place)).chain([place]).min()
    }

    /// The last line before `end` that shows the old leader in office.
    fn last_seen_as_leader(&self, end: usize) -> Option<usize> {
        let (history, signs) = (self.history, self.signs);
        let elected = signs.elected?;
        let shows_leader = |&place: &usize| {
            let Event { node, what, now, .. } = &history.events[place];
            let is_same_term = now.term.is_none() || now.term == elected.term;
            // A node may name a leader that it only remembers, except where it logs this on the leader's message.
            let is_contact = matches!(history.format, Format::Etcd | Format::Hashicorp) && *what == EventKind::State;
            // Only in a small cluster does one follower complete the leader's majority.
            let is_majority = signs.electorate.voters.len() <= 3 && signs.electorate.blocking <= 2;
            let is_contact = is_contact && (is_majority || place == elected.event);
            signs.pause == Some(place)
                || is_same_term
                    && *node == elected.leader
                    && now.role == Some(RoleKind::Leader)
                    && place == elected.event
                || is_same_term && is_contact && now.leader == Some(elected.leader)
        };
        (elected.event..end).rev().find(shows_leader)
    }

    /// The interval from the step-down to the election or to the end of the log. A line that only names the winner
    /// does not date its election, which may even precede the step-down.
    pub(super) fn since_step_down(&self) -> Option<Interval> {
        let (from, _) = self.signs.abdication.filter(|(_, cause)| matches!(cause, Cause::QuorumLost | Cause::HigherTerm(_)))?;
        self.victory.is_none_or(|it| it.is_exact).then_some(Interval { from, to: self.explanation.event })
    }

    /// The longest interval in which one node's own lines show that it had no leader.
    pub(super) fn on_one_node(&self) -> Option<Interval> {
        let is_same_outage = self.explanation.cause != Cause::Unknown || self.is_next_term();
        let sign = self.explanation.first_sign.filter(|_| is_same_outage)?;
        let interval = |(node, it): (ReplicaId, &Absence)| {
            let victory = self.victory.filter(|victory| self.history.events[victory.event].node == node);
            let to = if self.victory.is_some() { victory?.event } else { it.last_event };
            // The candidate became a follower when the winner asked for its vote, and learned the result only now.
            let campaign = it.lost.filter(|_| victory.is_some_and(|it| self.is_announced(it)));
            Some(Interval { from: it.searching.or(campaign)?, to }).filter(|it| sign <= it.from && it.from < to)
        };
        (0..).map(ReplicaId).zip(&self.absences).filter_map(interval).max_by_key(|it| it.length_us(self.history.events))
    }
}
