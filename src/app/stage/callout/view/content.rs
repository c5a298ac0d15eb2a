//! Builds the [callout](crate::app::stage::callout) for the last event: the speech bubble in which a node states a
//! result and its reason. The event is replayed on a copy of the cluster, to record the checks behind the node's
//! [`Decision`].

use super::speaker::{Reason, Speaker};
use super::{commits, elections, logs, lost_log};
use crate::app::common::view::replay::standard_behaviours;
use crate::decision::{Decision, Outcome, Replay, leader_rejecting_change};
use crate::label;
use crate::raft::ReplicaId;
use crate::report::inputs::SHORT_TEXT_INPUTS_MAX;
use crate::report::wording::{self, language};
use crate::session::Session;
use crate::sim::{HandledInput, Sim};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Callout {
    /// The node that speaks.
    pub node: ReplicaId,
    /// How a sentence names that node.
    pub speaker_name: String,
    /// The node whose message it responds to.
    pub peer: Option<ReplicaId>,
    pub outcome: Outcome,
    /// The changes of role that preceded the result in the same event.
    pub role_change: Option<String>,
    /// What it has decided, such as granting a vote.
    pub result: String,
    pub reason: Reason,
    /// If the run changes a rule of the protocol: what the standard rules would have decided. `None` if the reason
    /// already mentions the change.
    pub standard_outcome: Option<String>,
    /// What it says about each later input of the same event.
    pub later_statements: Vec<String>,
}

impl Callout {
    /// The callout for the last event. Its result is the first decision, and the other inputs are told around that.
    /// `None` if the last event decided nothing.
    pub fn for_last_event(session: &Session) -> Option<Self> {
        let replay = Replay::past(session, session.begun())?;
        let callouts = Self::by_input(session, &replay);
        let first_index = callouts.iter().position(Option::is_some)?;
        let first = callouts[first_index].clone()?;
        let statement = |index: usize| match &callouts[index] {
            Some(callout) => {
                Some(language().join_texts(&callout.with_role_change(callout.result.clone()), &callout.explanation()))
            }
            None => elections::new_role(session, &replay.inputs[index], first.node),
        };
        let mut earlier_statements: Vec<_> = (0..first_index).filter_map(statement).collect();
        earlier_statements.extend(first.role_change.clone());
        Some(Self {
            role_change: earlier_statements.into_iter().reduce(|text, next| language().join_texts(&text, &next)),
            later_statements: (first_index + 1..callouts.len()).filter_map(statement).collect(),
            ..first
        })
    }

    /// The callout that each input of an event would have on its own.
    pub fn by_input(session: &Session, replay: &Replay) -> Vec<Option<Self>> {
        let mut callouts: Vec<_> = replay.inputs.iter().map(|input| Self::for_input(session, input)).collect();
        let Some(node) = callouts.iter().flatten().next().map(|callout| callout.node) else { return callouts };
        for (callout, standard_outcome) in callouts.iter_mut().zip(standard_behaviours(session, replay, node)) {
            if let Some(callout) = callout
                && !callout.cites_changed_rule()
            {
                callout.standard_outcome = standard_outcome;
            }
        }
        callouts
    }

    /// If the node changed its role and then decided something else, it states both.
    fn for_input(session: &Session, input: &HandledInput) -> Option<Self> {
        if let Some(leader) = leader_rejecting_change(&input.after) {
            return Some(Self::membership_change_rejection(session, leader));
        }
        // A KRaft node can reject its own Fetch, but the picture does not show that message.
        let decision = Decision::about(input)
            .filter(|decision| decision.outcome != Outcome::RejectRequest || decision.peer != Some(decision.node))?;
        let mut callout = match Self::for_follow_up(session, input, &decision) {
            Some((callout, _)) => callout,
            None => Self::for_decision(session, input, &decision)?,
        };
        if callout.outcome == Outcome::GrantVote {
            callout.reason.lost_log = lost_log::describe(session, &input.before, callout.node);
        }
        Some(callout)
    }

    /// If `decision` is a change of role that led to a second decision: the callout for both, and the second one.
    fn for_follow_up(session: &Session, input: &HandledInput, decision: &Decision) -> Option<(Self, Decision)> {
        let follow_up = decision.follow_up(&input.after)?;
        let callout = Self::for_decision(session, input, &follow_up)?;
        let speaker = Speaker { session, sim_before: &input.before, sim_after: &input.after, decision };
        Some((Self { role_change: elections::role_change(speaker), ..callout }, follow_up))
    }

    /// The callout of a leader that rejects a membership change, because the previous one is unfinished.
    fn membership_change_rejection(session: &Session, node: ReplicaId) -> Self {
        Self {
            node,
            speaker_name: wording::node(session, node),
            peer: None,
            outcome: Outcome::RejectRequest,
            role_change: None,
            result: label!("callout-reject-change"),
            reason: label!("callout-change-unfinished").into(),
            standard_outcome: None,
            later_statements: Vec::new(),
        }
    }

    /// Like [`Self::for_last_event`], but only for the event's last decision, which it returns too. Of the
    /// decisions that can follow a change of role, it tells only a granted vote.
    pub(crate) fn with_decision(session: &Session) -> Option<(Self, Decision)> {
        let replay = Replay::past(session, session.begun())?;
        let (input, decision) = replay.inputs.iter().rev().find_map(|input| Some((input, Decision::about(input)?)))?;
        match Self::for_follow_up(session, input, &decision) {
            Some((callout, vote)) if vote.outcome == Outcome::GrantVote => Some((callout, vote)),
            _ => Some((Self::for_decision(session, input, &decision)?, decision)),
        }
    }

    fn for_decision(session: &Session, input: &HandledInput, decision: &Decision) -> Option<Self> {
        let speaker = Speaker { session, sim_before: &input.before, sim_after: &input.after, decision };
        let (result, reason) = match decision.outcome {
            Outcome::GrantVote | Outcome::RejectVote => elections::vote(speaker),
            Outcome::AwaitVotes | Outcome::WinPreVote | Outcome::Win => elections::tally(speaker),
            Outcome::Concede | Outcome::StepDown => elections::step_down(speaker),
            Outcome::Append => logs::append(speaker),
            Outcome::RejectRequest => logs::rejection(speaker),
            Outcome::Backtrack => logs::backtrack(speaker),
            Outcome::Truncate => logs::truncation(speaker),
            Outcome::InstallSnapshot => logs::snapshot_installation(speaker),
            Outcome::AwaitReplicas | Outcome::RefuseCommit | Outcome::Commit => commits::leader_commit(speaker),
            Outcome::LearnCommit => commits::follower_commit(speaker),
            Outcome::IgnoreLate => logs::late_message(speaker),
        }?;
        let Decision { node, peer, outcome, .. } = *decision;
        let speaker_name = wording::node(session, node);
        Some(Self {
            node,
            speaker_name,
            peer,
            outcome,
            role_change: None,
            result,
            reason: Reason { is_ignored: decision.ignores_rule(), ..reason },
            standard_outcome: None,
            later_statements: Vec::new(),
        })
    }

    /// Whether it only says that a new leader cannot tell what its predecessor has committed, and nothing waits for that.
    pub(crate) fn is_harmless_doubt(&self, sim: &Sim) -> bool {
        let offset = self.reason.entries.first().map(|&(_, offset)| offset);
        offset.is_some_and(|offset| commits::is_harmless_doubt(sim, self.node, self.outcome, offset))
    }

    /// The voter and the candidate, if it grants or denies a vote.
    pub(crate) fn stated_vote(&self) -> Option<(ReplicaId, ReplicaId)> {
        matches!(self.outcome, Outcome::GrantVote | Outcome::RejectVote).then_some((self.node, self.peer?))
    }

    fn cites_changed_rule(&self) -> bool {
        self.reason.is_ignored || self.reason.text.starts_with(&label!("callout-changed-rule"))
    }

    /// Whether the result would mislead without its reason, because a changed rule, a lost log, or a late or repeated
    /// message is behind it.
    pub(super) fn needs_reason(&self) -> bool {
        self.cites_changed_rule()
            || self.standard_outcome.is_some()
            || self.reason.lost_log.is_some()
            || self.reason.is_repetition
            || self.outcome == Outcome::IgnoreLate
    }

    /// Puts the change of role, if there is one, before `result`.
    fn with_role_change(&self, result: String) -> String {
        self.role_change
            .as_ref()
            .map_or_else(|| result.clone(), |role_change| language().join_texts(role_change, &result))
    }

    /// The results, with a check mark or a cross before a plain yes or no.
    pub fn heading(&self) -> String {
        self.with_role_change(match self.outcome {
            Outcome::GrantVote | Outcome::Win | Outcome::Append | Outcome::Commit => format!("✓ {}", self.result),
            outcome if outcome.is_refusal() => format!("✗ {}", self.result),
            _ => self.result.clone(),
        })
    }

    /// The text below the heading.
    pub fn explanation(&self) -> String {
        let told = self.later_statements.iter().take(SHORT_TEXT_INPUTS_MAX - 1);
        let untold_count = self.later_statements.len() - told.len();
        let told = told.map(|statement| label!("callout-then", statement = statement.as_str()));
        let untold = (untold_count > 0).then(|| label!("callout-more", count = untold_count));
        let excuse = self.reason.is_ignored.then(|| label!("callout-ignores-rule"));
        let additions = excuse
            .into_iter()
            .chain(self.reason.lost_log.clone())
            .chain(self.standard_outcome.clone())
            .chain(told)
            .chain(untold);
        additions.fold(self.reason.text.clone(), |text, addition| language().join_texts(&text, &addition))
    }

    /// The callout with its speaker, for use outside the picture.
    pub fn quotation(&self) -> String {
        let (node, result) = (self.speaker_name.as_str(), self.with_role_change(self.result.clone()));
        label!("callout-quotation", node = node, result = result, reason = self.explanation())
    }
}
