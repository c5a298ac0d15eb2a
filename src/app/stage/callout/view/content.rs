//! Builds the [callout](crate::app::stage::callout) for the last event: the speech bubble in which a node states a
//! result and its reason. The event is replayed on a copy of the cluster, to record the checks behind the node's
//! [`Decision`].

use super::speaker::{Reason, Speaker};
use super::{commits, elections, logs};
use crate::app::common::view::replay::Replay;
use crate::app::common::view::wording::{self, language};
use crate::decision::{Decision, Outcome, leader_rejecting_change};
use crate::label;
use crate::raft::ReplicaId;
use crate::session::Session;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Callout {
    /// The node that speaks.
    pub node: ReplicaId,
    /// How a sentence names that node.
    pub speaker_name: String,
    /// The node whose message it responds to.
    pub peer: Option<ReplicaId>,
    pub outcome: Outcome,
    /// The change of role that preceded the result in the same event.
    pub role_change: Option<String>,
    /// What it has decided, such as granting a vote.
    pub result: String,
    pub reason: Reason,
    /// If the run changes a rule of the protocol: what the standard rules would have decided. `None` if the result or
    /// the reason already mentions the change.
    pub standard_outcome: Option<String>,
}

impl Callout {
    /// The callout for the last event. If the node changed its role and then decided something else, it states both.
    /// `None` if the last event decided nothing.
    pub fn for_last_event(session: &Session) -> Option<Self> {
        if let Some(leader) = leader_rejecting_change(session.sim()) {
            return Some(Self::membership_change_rejection(session, leader));
        }
        let replay = Replay::past(session, session.begun())?;
        let decision = replay.decision()?;
        let follow_up =
            decision.follow_up(session.sim()).and_then(|follow_up| Self::for_decision(session, &replay, &follow_up));
        let mut callout = match follow_up {
            Some(follow_up) => {
                let speaker = Speaker { session, sim_before: &replay.before, decision: &decision };
                Self { role_change: elections::role_change(speaker), ..follow_up }
            }
            None => Self::for_decision(session, &replay, &decision)?,
        };
        // Unless the text already begins with "Changed rule:", add what the standard rules would have done instead.
        let changed_rule_prefix = label!("callout-changed-rule");
        if !callout.result.starts_with(&changed_rule_prefix) && !callout.reason.text.starts_with(&changed_rule_prefix) {
            callout.standard_outcome = replay.standard_behaviour(session, callout.node);
        }
        Some(callout)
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
        }
    }

    /// Like [`Self::for_last_event`], but only for the event's most significant decision, which it returns too.
    pub(crate) fn with_decision(session: &Session) -> Option<(Self, Decision)> {
        let replay = Replay::past(session, session.begun())?;
        let decision = replay.decision()?;
        Some((Self::for_decision(session, &replay, &decision)?, decision))
    }

    fn for_decision(session: &Session, replay: &Replay, decision: &Decision) -> Option<Self> {
        let speaker = Speaker { session, sim_before: &replay.before, decision };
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
        }?;
        let Decision { node, peer, outcome, .. } = *decision;
        let speaker_name = wording::node(session, node);
        Some(Self { node, speaker_name, peer, outcome, role_change: None, result, reason, standard_outcome: None })
    }

    /// Puts the change of role, if there is one, before `result`.
    fn with_role_change(&self, result: String) -> String {
        self.role_change.as_ref().map_or_else(|| result.clone(), |role_change| language().both(role_change, &result))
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
        let reason = &self.reason.text;
        self.standard_outcome
            .as_ref()
            .map_or_else(|| reason.clone(), |standard_outcome| language().both(reason, standard_outcome))
    }

    /// The callout with its speaker, for use outside the picture.
    pub fn quotation(&self) -> String {
        let (node, result) = (self.speaker_name.as_str(), self.with_role_change(self.result.clone()));
        label!("callout-quotation", node = node, result = result, reason = self.explanation())
    }
}
