//! A refusal that one rule has decided, and the run in which that rule is disabled.

use super::replay::Event;
use super::{Decision, Outcome, Replay};
use crate::raft::{Ballot, ProtocolSettings, Replica, ReplicaId, RoleKind, Rule, Verdict};
use crate::scenario::Run;
use crate::session::Session;
use crate::sim::{Command, HandledInput, Placed, Sim, TraceEventKind, notes_of};

/// The rules whose refusals a user can cause by hand. The vote on disk refuses nothing itself, but keeps a vote known.
const RULES: [Rule; 6] =
    [Rule::OneVote, Rule::CompareLogs, Rule::RefuseOldTerm, Rule::CheckPrev, Rule::CountOwnTerm, Rule::OwnEpoch];
/// A longer run is not repeated, so that the page stays responsive.
const POSITION_MAX: u64 = 200_000;
/// How far back a leader's refusal to commit is looked for.
const SEARCHED_EVENTS_MAX: u64 = 300;

/// In the event that leads to `position`, `node` would have decided differently without `rule`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Refusal {
    pub position: u64,
    pub node: ReplicaId,
    pub rule: Rule,
}

/// What the last event has decided: its refusals and votes, and every node's role, term, log and commit index.
fn result(sim: &Sim) -> impl PartialEq + use<> {
    let refusals = sim.last_step().iter().filter_map(|event| match event.kind {
        TraceEventKind::Sent { to, summary, .. } if summary.verdict == Verdict::Refused => Some(to),
        _ => None,
    });
    // On a slow disk, a vote is sent in a later event.
    let votes = notes_of(sim.last_step()).filter_map(|note| note.ballot()).map(|ballot| ballot == Ballot::Granted);
    let nodes = sim.ids().filter_map(|id| sim.replica(id)).map(|replica| {
        let status = replica.status();
        (status.role, status.epoch, status.committed.unwrap_or(0), replica.log().last())
    });
    (Vec::from_iter(refusals), Vec::from_iter(votes), Vec::from_iter(nodes))
}

/// Whether a node has restarted since it entered its term.
fn has_restarted_in_term(session: &Session, node: ReplicaId, position: u64) -> bool {
    let term_at = |step| session.after_step(step)?.status(node).map(|status| status.epoch);
    let last_restart = session.commands().iter().rfind(|placed| {
        placed.step < position && matches!(placed.command, Command::Restart { replica, .. } if replica == node)
    });
    last_restart.is_some_and(|restart| term_at(restart.step + 1) == term_at(position))
}

impl Refusal {
    /// The refusal in the event that leads to a position, if disabling one rule would change it.
    #[must_use]
    pub fn at(session: &Session, position: u64) -> Option<Self> {
        let protocol = &session.base().protocol;
        if position > POSITION_MAX.min(session.position()) || protocol.quorum().is_some() {
            return None;
        }
        let replay = Replay::past(session, position)?;
        let has_failed_check = |input: &&HandledInput| input.checks.iter().any(|check| check.passed == Some(false));
        let node = replay.inputs.iter().filter(has_failed_check).find_map(Decision::about)?.node;
        let results = |inputs: &[HandledInput]| Vec::from_iter(inputs.iter().map(|input| result(&input.after)));
        let is_enforced =
            |rule: &Rule| ProtocolSettings::rules(protocol.family()).contains(rule) && !protocol.has(*rule);
        let is_decisive = |&rule: &Rule| {
            let trial = replay.event.replay(&replay.start.without_rule(node, rule));
            trial.is_some_and(|inputs| results(&inputs) != results(&replay.inputs))
        };
        let refusal = Self { position, node, rule: RULES.into_iter().filter(is_enforced).find(is_decisive)? };
        let is_remembered_vote = refusal.rule == Rule::OneVote
            && is_enforced(&Rule::VoteOnDisk)
            && has_restarted_in_term(session, node, position)
            && run_without(session, Rule::VoteOnDisk, position).is_some_and(|run| run.position() == position);
        Some(if is_remembered_vote { Self { rule: Rule::VoteOnDisk, ..refusal } } else { refusal })
    }

    /// The latest refusal of a leader to commit an entry of an earlier term, while that entry is still uncommitted.
    #[must_use]
    pub fn of_commit(session: &Session, offset: u64) -> Option<Self> {
        let sim = session.sim();
        let withholds = |node| {
            sim.replica(node).is_some_and(|replica| {
                let status = replica.status();
                status.role == RoleKind::Leader
                    && status.committed.unwrap_or(0) <= offset
                    && replica.log().get(offset).is_some_and(|entry| entry.epoch < status.epoch)
            })
        };
        if !sim.ids().any(withholds) {
            return None;
        }
        let decisions = Decision::since(session, session.position().saturating_sub(SEARCHED_EVENTS_MAX));
        let (position, _) = decisions
            .iter()
            .rfind(|(_, decision)| decision.outcome == Outcome::RefuseCommit && withholds(decision.node))?;
        Self::at(session, *position)
    }
}

/// The same run without a rule, up to its first event that goes differently. `None` if there is none up to `end`.
///
/// Until then the two runs are alike, so every move is replayed exactly as it was recorded.
#[must_use]
pub fn run_without(original: &Session, rule: Rule, end: u64) -> Option<Session> {
    let start = original.base().at_start(original.base().seed);
    let mut run = start.clone();
    run.protocol.switch(rule, /* is_on */ false);
    let first_state = |run: Run| Session::from_run(run).ok().map(|session| session.sim().clone());
    let (mut standard, mut changed) = (first_state(start)?, first_state(run.clone())?);
    while result(&changed) == result(&standard) {
        let event = Event::at(original, standard.steps());
        if standard.steps() >= end.min(POSITION_MAX) || !event.run(&mut standard) || !event.run(&mut changed) {
            return None;
        }
    }
    run.position = changed.steps();
    let past_commands = original.commands().iter().take_while(|placed| placed.step < run.position);
    // A command's hash is that of a state under the original's rules.
    run.commands = past_commands.map(|&placed| Placed { check: None, ..placed }).collect();
    Session::from_run(run).ok()
}
