//! Says what the user can do about a run that is stuck.

use super::leadership::{has_working_leader, reaches_majority};
use super::stall::{self, Diagnosis, repair_advice};
use crate::app::common::view::wording::{self, language};
use crate::app::stage::run::model::membership::{awaited_voter, has_pending_change};
use crate::app::stage::run::model::repetition::is_refusal_for_leader;
use crate::explain::stall::Repair;
use crate::moves::is_forced_timeout;
use crate::raft::ReadWait;
use crate::session::Session;
use crate::sim::{Command, TraceEventKind};
use crate::text::Sentence;
use crate::tr;

/// Says that time must pass, if voters have refused a forced timeout for the sake of a leader that they can no
/// longer hear. While they can, waiting would not help.
fn for_early_timeout(session: &Session) -> Option<Sentence> {
    if has_working_leader(session.sim()) {
        return None;
    }
    let past_traces = session.traces().rev().skip_while(|&(position, _)| position > session.begun());
    let mut was_refused = false;
    for (_, trace) in past_traces.take_while(|(_, trace)| trace.at_us() == Some(session.playhead_us())) {
        let Some(TraceEventKind::Command(command)) = trace.events.first().map(|event| event.what) else { break };
        match command {
            _ if is_forced_timeout(command.into()) => return was_refused.then(|| tr!("advice-let-time-pass")),
            Command::RunNow { .. } => was_refused |= is_refusal_for_leader(trace.events),
            _ => break,
        }
    }
    None
}

/// What a read at a leader needs, if delivering the messages is not enough.
fn for_waiting_read(session: &Session) -> Option<Sentence> {
    let sim = session.sim();
    let (leader, wait) = sim.read_wait(*sim.reads().last().filter(|read| read.response.is_none())?)?;
    if matches!(wait, ReadWait::ReadIndex | ReadWait::Apply) || !sim.settings().protocol.changes().is_empty() {
        return None;
    }
    if !reaches_majority(sim, leader) {
        let is_partitioned = sim.ids().any(|id| sim.groups().are_apart(leader, id));
        let repair = if is_partitioned { Repair::HealPartition } else { Repair::RestoreLinks };
        return (!sim.is_whole()).then(|| repair_advice(wording::phrases(session), repair));
    }
    let has_own_entry = sim.log(leader)?.last_epoch() == sim.status(leader)?.epoch;
    (wait == ReadWait::FirstCommit && !has_own_entry).then(|| tr!("advice-commit-write"))
}

/// Says how to add a node again, if the change has ended without it.
fn for_abandoned_addition(session: &Session) -> Option<Sentence> {
    let (sim, node) = (session.sim(), awaited_voter(session)?);
    let is_pending = sim.ids().any(|id| has_pending_change(sim, id));
    (!is_pending).then(|| tr!("add-node-abandoned", node = language().who(node)).capital())
}

#[must_use]
pub fn advice(session: &Session) -> Option<Sentence> {
    if !session.sim().violations().is_empty() {
        return None;
    }
    if let Some(stall) = stall::current(session) {
        return Some(Diagnosis::of(session, stall).advice);
    }
    for_early_timeout(session).or_else(|| for_waiting_read(session)).or_else(|| for_abandoned_addition(session))
}
