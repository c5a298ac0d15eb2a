//! Works out what a node decided about one input, such as rejecting a vote, and which rule made it do so.
//!
//! The evidence is the node's [notes](AnyNote), which say what it did, and its [checks](Checks), the rules that it
//! evaluated. Each `find_*` method recognises one kind of decision. Where two similar rules or values are listed, they
//! are usually Raft's and KRaft's.

use super::checks::{Checks, NamedCheck, is_enforced};
use super::outcome::Outcome;
use crate::raft::checks::{RuleName, ValueName};
use crate::raft::{AnyNote, Ballot, NoteCategory, Replica, ReplicaId, RoleKind, Traffic, Verdict};
use crate::sim::{Sim, TraceEventKind, notes_of};

/// The conditions for a vote, in both protocols.
const VOTE_RULES: [RuleName; 8] = [
    RuleName::CurrentTerm,
    RuleName::CurrentEpoch,
    RuleName::LeaderContact,
    RuleName::PreVoteContact,
    RuleName::VoterKey,
    RuleName::OneVote,
    RuleName::NoLeader,
    RuleName::UpToDate,
];

/// A decision, and the check that settled it.
pub(super) struct Finding<'a> {
    pub outcome: Outcome,
    pub check: &'a NamedCheck,
}

impl<'a> Finding<'a> {
    const fn new(outcome: Outcome, check: &'a NamedCheck) -> Self {
        Self { outcome, check }
    }
}

/// The handling of one input, as seen by the node that handled it.
pub(super) struct Event<'a> {
    /// The cluster afterwards, with that input's trace.
    sim: &'a Sim,
    checks: &'a Checks,
    pub node: ReplicaId,
}

impl<'a> Event<'a> {
    /// `None` if no node did anything.
    pub fn new(sim: &'a Sim, checks: &'a Checks) -> Option<Self> {
        let first_note = sim.last_step().iter().find(|event| matches!(event.kind, TraceEventKind::Note(_)))?;
        Some(Self { sim, checks, node: first_note.replica })
    }

    pub fn most_significant_finding(&self) -> Option<Finding<'a>> {
        let finders_by_significance = [
            Self::find_step_down,
            Self::find_vote_count,
            Self::find_vote,
            Self::find_append,
            Self::find_rejection,
            Self::find_commit,
            Self::find_other,
            Self::find_late_message,
        ];
        finders_by_significance.into_iter().find_map(|find| find(self))
    }

    /// A node's decision about the message that made it step down or end its election.
    pub fn finding_after_role_change(&self) -> Option<Finding<'a>> {
        [Self::find_vote, Self::find_append, Self::find_rejection, Self::find_follower_update]
            .into_iter()
            .find_map(|find| find(self))
    }

    fn notes(&self) -> impl Iterator<Item = AnyNote> {
        notes_of(self.sim.last_step())
    }

    fn has_left_role(&self, role: RoleKind) -> bool {
        self.notes().filter_map(|note| note.role_change()).any(|change| change.from == Some(role) && change.to != role)
    }

    fn find_step_down(&self) -> Option<Finding<'a>> {
        let step_down_rules = [
            RuleName::HigherTerm,
            RuleName::HigherEpoch,
            RuleName::CheckQuorum,
            RuleName::RemovedLeader,
            RuleName::Resign,
            RuleName::StepDown,
        ];
        // The cause is a condition that failed, or a rule that has no result because it only acts.
        let deciding_check =
            self.checks.of_rules(&step_down_rules).find(|check| check.recorded.passed != Some(true))?;
        self.has_left_role(RoleKind::Leader).then(|| Finding::new(Outcome::StepDown, deciding_check))
    }

    /// The result of a candidate's count of its votes.
    fn find_vote_count(&self) -> Option<Finding<'a>> {
        let check = self.checks.last(&[RuleName::MajorityVotes, RuleName::MajorityPreVotes])?;
        let outcome = match check.name {
            _ if check.has_failed() => Outcome::AwaitVotes,
            RuleName::MajorityVotes => Outcome::Win,
            _ => Outcome::WinPreVote,
        };
        Some(Finding::new(outcome, check))
    }

    fn find_vote(&self) -> Option<Finding<'a>> {
        let failed_check = self.checks.last_failed(&VOTE_RULES);
        Some(if self.notes().find_map(|note| note.ballot())? == Ballot::Granted {
            // A vote that is granted despite a failed check shows a changed rule, so that check takes precedence.
            let passed_check =
                || self.checks.last(&[RuleName::UpToDate]).or_else(|| self.checks.last(&[RuleName::RepeatVote]));
            Finding::new(Outcome::GrantVote, failed_check.or_else(passed_check)?)
        } else {
            Finding::new(Outcome::RejectVote, failed_check?)
        })
    }

    fn find_append(&self) -> Option<Finding<'a>> {
        if let Some(check) = self.checks.last(&[RuleName::Conflict, RuleName::Truncate]) {
            return Some(Finding::new(Outcome::Truncate, check));
        }
        let append_check = self.checks.last(&[RuleName::Append])?;
        // Report the condition that let the entries in, or the failed term check that a changed rule ignored.
        let condition_check =
            self.checks.last_failed(&[RuleName::LeaderTerm]).or_else(|| self.checks.last(&[RuleName::Consistency]));
        Some(Finding::new(Outcome::Append, condition_check.unwrap_or(append_check)))
    }

    fn find_rejection(&self) -> Option<Finding<'a>> {
        let check = self.checks.last_failed(&[RuleName::Consistency, RuleName::LeaderTerm, RuleName::CurrentEpoch])?;
        // KRaft also checks the epoch of a response, which it then merely ignores.
        let is_request = check.name != RuleName::CurrentEpoch
            || self.notes().any(|note| note.summary().category == NoteCategory::Refusal);
        (is_request && is_enforced(&self.sim.settings().protocol, &check.recorded))
            .then(|| Finding::new(Outcome::RejectRequest, check))
    }

    /// Whether a leader commits after an acknowledgement, and if not, what it waits for.
    fn find_commit(&self) -> Option<Finding<'a>> {
        let own_term_check = self
            .checks
            .of_rules(&[RuleName::OwnTerm, RuleName::OwnEpoch])
            .rfind(|check| check.recorded.passed.is_some());
        if let Some(commit_check) = self.checks.last(&[RuleName::Commit, RuleName::HighWatermark]) {
            // Under the standard rules, a failed check belongs to another attempt in the same event.
            let is_other_attempt = own_term_check?.has_failed() && self.sim.settings().protocol.changes().is_empty();
            return Some(Finding::new(Outcome::Commit, if is_other_attempt { commit_check } else { own_term_check? }));
        }
        // A new KRaft leader has no high watermark, but what it has applied is committed.
        let leader = self.sim.replica(self.node)?;
        let committed_end = leader.status().committed.unwrap_or_else(|| leader.listener().next_offset());
        // A leader repeats these checks for every Fetch. They are a decision only if the follower acknowledges an
        // uncommitted entry.
        let acknowledged_end = self
            .checks
            .last(&[RuleName::MatchIndex, RuleName::FetchOffset])?
            .number(&[ValueName::MatchIndex, ValueName::FetchOffset])?;
        let check = self.checks.last_failed(&[
            RuleName::MajorityMatch,
            RuleName::MajorityOffset,
            RuleName::OwnTerm,
            RuleName::OwnEpoch,
        ])?;
        // Raft checks an entry's term only once a majority stores it. KRaft records the majority's offset.
        let has_majority =
            check.name == RuleName::OwnTerm || check.number(&[ValueName::MajorityOffset]) > Some(committed_end);
        let outcome = if has_majority { Outcome::RefuseCommit } else { Outcome::AwaitReplicas };
        (acknowledged_end > committed_end).then(|| Finding::new(outcome, check))
    }

    /// Reports `outcome` if the node evaluated any of these rules, with the first such check.
    fn outcome_if_checked(&self, outcome: Outcome, rules: &[RuleName]) -> Option<Finding<'a>> {
        self.checks.of_rules(rules).next().map(|check| Finding::new(outcome, check))
    }

    fn find_follower_update(&self) -> Option<Finding<'a>> {
        self.outcome_if_checked(Outcome::InstallSnapshot, &[RuleName::InstallSnapshot]).or_else(|| {
            self.outcome_if_checked(Outcome::LearnCommit, &[RuleName::FollowerCommit, RuleName::FollowerWatermark])
        })
    }

    fn find_other(&self) -> Option<Finding<'a>> {
        // A node that a resigning KRaft leader prefers as its successor can end one election and start the next because
        // of one message. It has not conceded.
        let is_candidate = self.sim.status(self.node).is_some_and(|status| status.role == RoleKind::Candidate);
        self.outcome_if_checked(
            Outcome::Concede,
            &[RuleName::HigherTerm, RuleName::HigherEpoch, RuleName::FollowLeader],
        )
        .filter(|_| self.has_left_role(RoleKind::Candidate) && !is_candidate)
        .or_else(|| self.outcome_if_checked(Outcome::Backtrack, &[RuleName::NextIndex]))
        .or_else(|| self.find_follower_update())
    }

    /// A response that comes too late to matter, or entries that later ones have overtaken. Votes after a win and
    /// responses without entries are late too, but every election and every heartbeat has those.
    pub fn find_late_message(&self) -> Option<Finding<'a>> {
        let summary = self.sim.last_step().iter().find_map(|event| match event.kind {
            TraceEventKind::Delivered { summary, .. } => Some(summary),
            _ => None,
        })?;
        let status = self.sim.status(self.node)?;
        let (check, is_late) = if summary.verdict == Verdict::Request {
            let check = self.checks.last(&[RuleName::Consistency]).filter(|check| !check.has_failed())?;
            let last_sent_index = check.number(&[ValueName::PrevLogIndex])? + u64::from(summary.entries);
            (check, summary.entries > 0 && last_sent_index < status.end_offset)
        } else if summary.entries > 0
            && let Some(check) = self.checks.last_failed(&[RuleName::ExpectedResponse, RuleName::OnlyLeader])
        {
            (check, true)
        } else if let Some(check) = self.checks.last(&[RuleName::NoProgress]) {
            (check, summary.entries > 0 && summary.verdict == Verdict::Acknowledged)
        } else {
            let check =
                self.checks.last_failed(&[RuleName::CurrentElection, RuleName::CurrentTerm, RuleName::CurrentEpoch])?;
            let is_routine =
                check.name == RuleName::CurrentEpoch && summary.traffic() != Traffic::Votes && summary.entries == 0;
            (check, !is_routine && check.number(&[ValueName::Term, ValueName::Epoch])? < status.epoch.into())
        };
        (is_late && is_enforced(&self.sim.settings().protocol, &check.recorded))
            .then(|| Finding::new(Outcome::IgnoreLate, check))
    }
}
