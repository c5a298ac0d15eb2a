//! Why a past election or pre-vote was lost, and why nobody has won a term.
//!
//! The reason is what [`candidate_status`] said during the campaign. A defeat keeps the reason with which it was first
//! proven, because later events hide it: after a partition has healed, its votes are merely missing.

use super::candidate_status::{CandidateStatus, candidate_status, wins_by_delivery};
use crate::explain::{Campaign, is_split_vote, reach};
use crate::raft::{Family, ReplicaId, ReplicaSet, RoleCause, RoleKind};
use crate::session::Session;
use crate::sim::{Command, Mark, MarkKind, TraceEvent, TraceEventKind, command_of, notes_of};
use std::ops::RangeInclusive;

/// How many of the last events of one campaign are examined. Only a campaign with a scripted timeout has more.
const CAMPAIGN_EVENTS_MAX: u64 = 600;

/// Why a node has not won its campaign.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LossReason {
    /// It could not win. This is [a defeat](CandidateStatus::is_defeat).
    Defeated(CandidateStatus),
    /// It crashed while the messages in flight could still elect it.
    Crashed,
    /// It timed out while the messages in flight could still elect it.
    TimedOut,
}

/// Why a term has no winner.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Vacancy {
    /// A candidate may still win it.
    Undecided,
    NoCandidate,
    SplitVote,
    /// Each of several candidates was cut off from a majority.
    AllCutOff,
    /// Each of several candidates had an outdated log.
    AllBehind,
    /// This node was the only candidate, or could have won.
    Lost(ReplicaId, LossReason),
    /// No reason is proven.
    Unexplained,
}

/// Consecutive terms that lack a winner for the same reason.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VacantTerms {
    pub first: u32,
    pub last: u32,
    pub reason: Vacancy,
}

/// One campaign of one node, and what is known about it.
struct Record {
    node: ReplicaId,
    campaign: Campaign,
    /// The positions at which the node holds it.
    positions: RangeInclusive<u64>,
    has_ended: bool,
    defeat: Option<CandidateStatus>,
    is_in_split_vote: bool,
    /// Whether it began while the voters ignored vote requests, because they still had a leader.
    is_ignored_at_first: bool,
    /// Whether the messages in flight at its last position elect it.
    could_win: bool,
    /// What ended it, if that was its crash or its timeout.
    interruption: Option<LossReason>,
}

const fn changes_role(mark: &Mark) -> bool {
    matches!(mark.kind, MarkKind::Became { .. } | MarkKind::Stopped)
}

impl Record {
    /// The campaign that begins with the first of these marks.
    fn starting_with(marks: &[Mark], present: u64) -> Option<Self> {
        let [start, later_marks @ ..] = marks else { return None };
        let MarkKind::Became { role, epoch } = start.kind else { return None };
        let campaign = Campaign::in_role(role, epoch)?;
        let end = later_marks.iter().find(|mark| mark.replica == start.replica && changes_role(mark));
        let last_position = end.map_or(present, |mark| mark.step - 1);
        Some(Self {
            node: start.replica,
            campaign,
            positions: start.step.max(last_position.saturating_sub(CAMPAIGN_EVENTS_MAX))..=last_position,
            has_ended: end.is_some(),
            defeat: None,
            is_in_split_vote: false,
            is_ignored_at_first: false,
            could_win: false,
            interruption: None,
        })
    }

    fn interruption_in(&self, trace: &[TraceEvent]) -> Option<LossReason> {
        trace.iter().filter(|event| event.replica == self.node).find_map(|event| match event.kind {
            TraceEventKind::Command(Command::Crash { .. }) | TraceEventKind::Failed(..) => Some(LossReason::Crashed),
            TraceEventKind::Note(note) if note.role_cause() == Some(RoleCause::Timeout) => Some(LossReason::TimedOut),
            _ => None,
        })
    }

    fn observe(&mut self, session: &Session) {
        let (position, trace) = (session.position(), session.sim().last_step());
        if position == self.positions.end() + 1 {
            self.interruption = self.interruption_in(trace);
        }
        if !self.positions.contains(&position) {
            return;
        }
        let is_boundary = [self.positions.start(), self.positions.end()].contains(&&position);
        let is_eventful = is_boundary || command_of(trace).is_some() || notes_of(trace).next().is_some();
        if !is_eventful {
            return;
        }
        if position == *self.positions.start() {
            let (sim, protocol) = (session.sim(), &session.base().protocol);
            self.is_ignored_at_first = protocol.family() == Family::Classic
                && protocol.has_check_quorum()
                && sim.leader().is_some_and(|(leader, _)| sim.voters().is_majority(reach(sim, leader, sim.voters())));
        }
        let status = candidate_status(session, self.node);
        // A repair can undo a defeat.
        self.defeat = status.is_defeat().then(|| self.defeat.take().unwrap_or(status));
        self.is_in_split_vote |= !self.campaign.is_pre_vote && is_split_vote(session.sim(), self.campaign.term);
        self.could_win = position == *self.positions.end() && wins_by_delivery(session, self.node);
    }

    fn loss_reason(&self) -> Option<LossReason> {
        if self.could_win { self.interruption.clone() } else { self.defeat.clone().map(LossReason::Defeated) }
    }
}

/// Replays the part of the run that has these campaigns, once for all of them.
fn examine(session: &Session, records: &mut [Record]) {
    let first = records.iter().map(|record| *record.positions.start()).min();
    let last = records.iter().map(|record| record.positions.end() + 1).max();
    let Some((first, last)) = first.zip(last) else { return };
    let mut replay = session.clone();
    replay.seek(first);
    loop {
        let position = replay.position();
        records.iter_mut().for_each(|record| record.observe(&replay));
        if position >= last.min(session.position()) || !replay.step_unseen() {
            return;
        }
    }
}

/// Why a node has lost the campaign that it held before the event that leads to `position`. `None` if nothing is proven.
#[must_use]
pub fn loss_reason(session: &Session, node: ReplicaId, position: u64) -> Option<LossReason> {
    let marks = session.past_marks();
    let start = marks.iter().rposition(|mark| mark.step < position && mark.replica == node && changes_role(mark))?;
    let mut records = [Record::starting_with(&marks[start..], position)?];
    // A candidate that waits for its timeout after too many rejections has lost already.
    let [record] = &mut records;
    record.positions = *record.positions.start()..=position.min(*record.positions.end());
    examine(session, &mut records);
    let [record] = records;
    record.loss_reason()
}

/// Why the candidates of one term have not won it.
fn vacancy(records: &[&Record]) -> Vacancy {
    let are_all = |is_wanted: fn(&CandidateStatus) -> bool| {
        records.iter().all(|record| record.defeat.as_ref().is_some_and(is_wanted))
    };
    let lost_by = |record: &Record| {
        record.loss_reason().map_or(Vacancy::Unexplained, |reason| Vacancy::Lost(record.node, reason))
    };
    match records {
        [] => Vacancy::NoCandidate,
        _ if records.iter().any(|record| !record.has_ended && record.defeat.is_none()) => Vacancy::Undecided,
        _ if let Some(record) = records.iter().rfind(|record| record.could_win) => lost_by(record),
        // A lone candidate would have been ignored too.
        [first, _, ..] if first.is_ignored_at_first => Vacancy::Unexplained,
        _ if records.iter().any(|record| record.is_in_split_vote) => Vacancy::SplitVote,
        [only] => lost_by(only),
        _ if are_all(|status| matches!(status, CandidateStatus::CutOff(_))) => Vacancy::AllCutOff,
        _ if are_all(|status| *status == CandidateStatus::LogBehind) => Vacancy::AllBehind,
        _ => Vacancy::Unexplained,
    }
}

/// Why nobody has won these terms. The campaigns that begin after the position `end` have no part in that.
#[must_use]
pub fn vacant_terms(session: &Session, terms: RangeInclusive<u32>, end: u64) -> Vec<VacantTerms> {
    let marks = session.past_marks();
    let is_election = |mark: &Mark| match mark.kind {
        MarkKind::Became { role, epoch } => {
            terms.contains(&epoch) && Campaign::in_role(role, epoch).is_some_and(|campaign| !campaign.is_pre_vote)
        }
        _ => false,
    };
    let starts = (0..marks.len()).filter(|&index| marks[index].step <= end && is_election(&marks[index]));
    let mut records: Vec<Record> =
        starts.filter_map(|index| Record::starting_with(&marks[index..], session.position())).collect();
    examine(session, &mut records);
    let mut stretches: Vec<VacantTerms> = Vec::new();
    for term in terms {
        let reason = vacancy(&Vec::from_iter(records.iter().filter(|record| record.campaign.term == term)));
        match stretches.last_mut() {
            Some(stretch) if stretch.reason == reason => stretch.last = term,
            _ => stretches.push(VacantTerms { first: term, last: term, reason }),
        }
    }
    stretches
}

/// The followers that were candidates in the leader's term until they heard from it.
#[must_use]
pub fn conceded_rivals(session: &Session) -> ReplicaSet {
    let Some((leader, term)) = session.leader() else { return ReplicaSet::default() };
    let became = |role| MarkKind::Became { role, epoch: term };
    let has_conceded = |&node: &ReplicaId| {
        let mut marks = session.past_marks().iter().rev().filter(|mark| mark.replica == node && changes_role(mark));
        let Some((concession, campaign)) = marks.next().zip(marks.next()) else { return false };
        (concession.kind, campaign.kind) == (became(RoleKind::Follower), became(RoleKind::Candidate))
            && session
                .after_step(concession.step)
                .is_some_and(|sim| sim.status(node).and_then(|status| status.leader) == Some(leader))
    };
    session.sim().ids().filter(has_conceded).collect()
}
