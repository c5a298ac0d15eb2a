//! Detects that a cluster makes no progress, and finds the cause.
//!
//! A cluster without a connected majority is reported at once. Any other stall is reported only after it has been
//! observed for some time, and only if a cause is found.

mod connectivity;
mod diagnosis;
mod protocol;
mod symptom;
mod timing;

use super::pause::{paused_nodes, resumed};
use crate::raft::ReplicaSet;
use crate::sim::Sim;
pub(crate) use connectivity::abandoned_leader;
pub use diagnosis::{Cause, JointSet, Past, Repair, Stall, Symptom};
pub(crate) use symptom::WINDOW_TIMEOUTS;

/// The stall of a cluster in which no voter is connected to a majority, if that is the case.
pub fn without_quorum(sim: &Sim) -> Option<Stall> {
    connectivity::cause(sim).map(|cause| Stall { symptom: Symptom::CannotCommit, cause })
}

/// Whether a cluster makes no progress, for whatever reason.
pub(crate) fn has_symptom(sim: &Sim, past: Past<'_>) -> bool {
    connectivity::prevents_commits(sim) || symptom::detect_symptom(sim, past).is_some()
}

/// What is wrong with a cluster, and why. `None` if it makes progress, or no cause is found.
pub fn diagnose(sim: &Sim, past: Past<'_>) -> Option<Stall> {
    if connectivity::prevents_commits(sim) {
        return without_quorum(sim);
    }
    let symptom = symptom::detect_symptom(sim, past)?;
    // `protocol::cause` reasons from the standard rules, so its result does not hold if a rule is replaced by a
    // variant.
    let has_standard_rules = sim.settings().protocol.variants().next().is_none();
    let cause =
        connectivity::cause(sim).or_else(|| protocol::cause(sim, past, symptom).filter(|_| has_standard_rules))?;
    Some(Stall { symptom, cause })
}

/// The paused nodes that a cause depends on: the leader that it names, or else those whose resume removes it.
pub fn pauses_behind(sim: &Sim, now_us: u64, cause: Cause) -> ReplicaSet {
    let after_resume = |test: &dyn Fn(&Sim) -> bool| resumed(sim, now_us).is_some_and(|resumed| test(&resumed));
    let is_removed = match cause {
        Cause::IsolatedLeader { leader, .. } | Cause::NoSuccessor { leader, .. } => {
            if sim.is_paused(leader) {
                return ReplicaSet::only(leader);
            }
            after_resume(&|sim| connectivity::is_connected(sim, leader))
        }
        Cause::TooFewRunning { .. } | Cause::Partitioned | Cause::Disconnected(_) => {
            after_resume(&|sim| connectivity::cause(sim).is_none())
        }
        Cause::OutdatedLog { .. } | Cause::UnawareVoters(_) => {
            after_resume(&|sim| protocol::candidate_cause(sim, now_us).is_none())
        }
        _ => false,
    };
    let paused = if is_removed { paused_nodes(sim) } else { ReplicaSet::default() };
    // A node that is being removed can still matter, as the leader or as a voter of an outdated configuration.
    Some(paused.intersection(sim.voters().all())).filter(|voters| !voters.is_empty()).unwrap_or(paused)
}
