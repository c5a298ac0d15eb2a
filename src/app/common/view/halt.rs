//! Explains an executor that has stopped or is paused.

use crate::label;
use crate::raft::{Fault, ReplicaId, ShutdownOutcome};
use crate::session::Session;

/// Why a node runs no tasks until the user restarts or resumes it.
pub fn halt_reason(session: &Session, node: ReplicaId) -> Option<String> {
    let sim = session.sim();
    if sim.raft_client(node).is_some() {
        return sim.is_paused(node).then(|| label!("executor-paused"));
    }
    Some(label!(match (sim.ended(node), sim.fault(node)) {
        (Some(ShutdownOutcome::Completed), _) => "executor-shutdown-completed",
        (Some(ShutdownOutcome::TimedOut), _) => "executor-shutdown-timed-out",
        (None, Some(failure)) if failure.fault == Fault::TaskFailed => "executor-fault-exception",
        (None, Some(_)) => "executor-fault",
        (None, None) => "executor-down",
    }))
}
