//! What a node decided about an [input](crate::sim::Input), and which [`Check`] of a protocol rule settled it. For
//! example: node 2 rejected a vote request, because the candidate's log was not up-to-date.
//!
//! If one input leads to several results, the most significant one counts. A node that steps down may then also grant a
//! vote, for example, which [`Decision::follow_up`] reports. The page puts decisions into words, and the scripts of the
//! lessons state the ones that they expect.

mod checks;
mod event;
mod no_effect;
mod outcome;
mod reason;
mod refusal;
mod replay;
mod standard;
mod twin;

pub use checks::{Checks, Compared, NamedCheck, is_enforced};
pub use no_effect::{FutileDelivery, NoEffect, repeats_vote};
pub use outcome::Outcome;
pub use reason::{deciding_check, verdict};
pub use refusal::{Refusal, run_without};
pub use replay::Replay;
pub use standard::Departure;

use crate::explain::seeks_votes;
use crate::raft::checks::{Check, RuleName, ValueName, record};
use crate::raft::{ChangeError, ReplicaId, RequestError, Rpc, Verdict, Votes};
use crate::session::Session;
use crate::sim::{HandledInput, InputSource, Sim, TraceEvent, TraceEventKind, inputs_of};
use event::{Event, Finding};

/// The leader that has rejected a membership change in the last event, because an earlier one is unfinished. That is
/// decided before any check is recorded.
pub fn leader_rejecting_change(sim: &Sim) -> Option<ReplicaId> {
    let is_rejection = |event: &&TraceEvent| {
        matches!(
            event.kind,
            TraceEventKind::Refused(RequestError::Change(ChangeError::Busy | ChangeError::LastNotCommitted))
        )
    };
    sim.last_step().iter().find(is_rejection).map(|event| event.replica)
}

#[derive(Clone, Debug)]
pub struct Decision {
    pub node: ReplicaId,
    /// The node whose message it responds to.
    pub peer: Option<ReplicaId>,
    pub outcome: Outcome,
    /// The deciding check.
    pub check: NamedCheck,
    /// All checks for the input.
    pub checks: Checks,
    /// Whether it rejects a Fetch from an earlier epoch, whose sender is still looking for the leader.
    pub rejects_leader_search: bool,
}

impl Decision {
    pub fn about(input: &HandledInput) -> Option<Self> {
        Self::of(&input.after, input.source, input.checks.clone())
    }

    /// The last trace of `sim` must have only one input.
    fn of(sim: &Sim, source: InputSource, checks: Vec<Check>) -> Option<Self> {
        let checks = Checks::new(checks);
        let event = Event::new(sim, &checks)?;
        let Finding { outcome, check } = event.most_significant_finding()?;
        let peer = if let InputSource::Message(sender) = source { Some(sender) } else { None };
        let answers_fetch = |event: &TraceEvent| {
            matches!(event.kind, TraceEventKind::Sent { summary, .. }
                if summary.verdict == Verdict::Refused && summary.kind.rpc() == Some(Rpc::Fetch))
        };
        let rejects_leader_search = (outcome, check.name) == (Outcome::RejectRequest, RuleName::CurrentEpoch)
            && sim.last_step().iter().any(answers_fetch);
        Some(Self { node: event.node, peer, outcome, check: check.clone(), checks, rejects_leader_search })
    }

    /// The input's second result, after the node has stepped down or ended its election. `sim` is the cluster after it.
    pub fn follow_up(&self, sim: &Sim) -> Option<Self> {
        let event =
            Event::new(sim, &self.checks).filter(|_| matches!(self.outcome, Outcome::StepDown | Outcome::Concede))?;
        let Finding { outcome, check } = event.finding_after_role_change()?;
        Some(Self { outcome, check: check.clone(), ..self.clone() })
    }

    /// Takes a step. Returns whether there was one, and its decision. Of several, this is the last notable one, or
    /// else the last.
    pub fn step(session: &mut Session) -> (bool, Option<Self>) {
        let (has_stepped, checks) = record(|| session.step());
        let decision = match &inputs_of(session.last_step())[..] {
            [input] => Self::of(session.sim(), input.source, checks),
            _ => Replay::past(session, session.begun())
                .and_then(|replay| replay.inputs.iter().filter_map(Self::about).max_by_key(Self::is_notable)),
        };
        (has_stepped, decision.filter(|_| has_stepped))
    }

    /// The decisions after a position and up to the current one, each with the position after its event.
    pub fn since(session: &Session, position: u64) -> Vec<(u64, Self)> {
        let (mut replay, mut decisions) = (session.clone(), Vec::new());
        replay.seek(position);
        while replay.position() < session.position()
            && let (true, decision) = Self::step(&mut replay)
        {
            decisions.extend(decision.map(|decision| (replay.position(), decision)));
        }
        decisions
    }

    /// Whether the node went ahead although the check failed, because the run changes or disables that rule.
    pub fn ignores_rule(&self) -> bool {
        self.check.has_failed() && matches!(self.outcome, Outcome::GrantVote | Outcome::Append | Outcome::Commit)
    }

    /// Whether a candidate knows from the responses that it has lost. `sim` is the cluster after the decision.
    pub fn knows_defeat(&self, sim: &Sim) -> bool {
        let can_win = |tally: Votes| tally.voters.is_majority(tally.voters.all().without(tally.refused));
        self.outcome == Outcome::AwaitVotes
            && !(seeks_votes(sim, self.node) && sim.votes(self.node).is_some_and(can_win))
    }

    /// Whether the node has rejected a request from an earlier term, and left its election timer running.
    pub fn keeps_timer(&self, before: &Sim, after: &Sim) -> bool {
        let is_stale =
            self.check.compared(&[ValueName::Term, ValueName::Epoch]).is_some_and(|terms| terms.theirs < terms.own);
        let timeout = before.campaign(self.node);
        is_stale && self.outcome.is_refusal() && timeout.is_some() && timeout == after.campaign(self.node)
    }

    /// Whether the decision is important enough to interrupt playback.
    pub fn is_notable(&self) -> bool {
        self.outcome.is_notable() || self.ignores_rule()
    }
}
