//! Gives a rerun the time to reach a result that the original has: a leader, or a commit.

use super::Rerun;
use crate::explain::connected_leader;
use crate::moves::deviation::DeviationKind;
use crate::moves::series::is_forced_timeout;
use crate::moves::turns::{Takeover, is_configuration};
use crate::raft::{Payload, ReplicaId};
use crate::requests::{Request, open_requests};
use crate::session::Session;
use crate::sim::Sim;

/// A wait for a result ends after this many of the cluster's longest timeouts, or after this many events.
const WAITED_TIMEOUTS_MAX: u64 = 10;
const WAITED_EVENTS_MAX: u64 = 20_000;

fn running_leader_near(sim: &Sim, node: ReplicaId) -> Option<ReplicaId> {
    connected_leader(sim, node).filter(|&leader| !sim.is_paused(leader))
}

/// Whether a leader is working on a write, or on any membership change, and nothing blocks it.
fn is_under_way(sim: &Sim, payload: Payload) -> bool {
    open_requests(sim).iter().any(|open| {
        let is_same = match open.request {
            Request::Write(write) => write.entry.payload == payload,
            Request::Membership { .. } => is_configuration(payload),
            Request::Read(_) | Request::Transfer { .. } => false,
        };
        is_same && !open.obstacles(sim).is_blocked()
    })
}

impl Rerun {
    /// Lets time pass until the cluster has a result. If it does not come, no time passes.
    pub(super) fn await_result(
        &mut self,
        session: &mut Session,
        event_budget: &mut u64,
        has_result: impl Fn(&Sim) -> bool,
    ) -> Option<()> {
        let (start_us, start_delay_us) = (session.playhead_us(), self.delay_us);
        let deadline_us = start_us.saturating_add(WAITED_TIMEOUTS_MAX * session.base().protocol.longest_timeout_us());
        let mut trial = session.sim().clone();
        let last_position = trial.steps() + WAITED_EVENTS_MAX;
        while !has_result(&trial) {
            *event_budget = event_budget.saturating_sub(1);
            if trial.next_due_us() > deadline_us || trial.steps() >= last_position || !trial.step() {
                return None;
            }
        }
        while session.position() < trial.steps() && session.step() {
            // The original's clock stands still meanwhile.
            self.delay_us = start_delay_us + session.playhead_us() - start_us;
            self.examine_last_step(session, None);
        }
        Some(())
    }

    /// Lets time pass until a running leader is near `node`, and returns that leader.
    pub(super) fn await_leader(
        &mut self,
        session: &mut Session,
        node: ReplicaId,
        event_budget: &mut u64,
    ) -> Option<ReplicaId> {
        self.await_result(session, event_budget, |sim| running_leader_near(sim, node).is_some())?;
        running_leader_near(session.sim(), node)
    }

    /// Lets time pass for a request that is under way, until it is committed.
    pub(super) fn await_commit(&mut self, session: &mut Session, payload: Payload, event_budget: &mut u64) {
        let start_offset = session.sim().committed_log().end_offset();
        let is_committed = |sim: &Sim| {
            let log = sim.committed_log();
            let mut new_entries = (start_offset..log.end_offset()).filter_map(|offset| log.get(offset));
            new_entries
                .any(|entry| entry.payload == payload || is_configuration(entry.payload) && is_configuration(payload))
        };
        if is_under_way(session.sim(), payload) {
            self.await_result(session, event_budget, is_committed);
        }
    }

    pub(super) fn complete_takeover(
        &mut self,
        session: &mut Session,
        takeover: Takeover,
        position: u64,
        event_budget: &mut u64,
    ) {
        let winner = self.correspondence.node(takeover.winner);
        if running_leader_near(session.sim(), winner).is_some()
            || self.await_leader(session, winner, event_budget).is_none()
        {
            return;
        }
        // After a resignation, the wait needs no sentence of its own.
        if let Some(cause) = takeover.cause.filter(|cause| self.was_vote_refused && is_forced_timeout(cause.command)) {
            self.record(session, cause, position, DeviationKind::VotersWaited(winner));
        }
        if takeover.ends_round {
            self.deliver_all(session);
        }
    }
}
