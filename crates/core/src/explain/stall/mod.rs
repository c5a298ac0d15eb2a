//! Detects that a cluster makes no progress, and finds the cause.
//!
//! A cluster without a connected majority is reported at once. Any other stall is reported only after it has been
//! observed for some time, and only if a cause is found.

mod connectivity;
mod diagnosis;
mod protocol;
mod symptom;
mod timing;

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
