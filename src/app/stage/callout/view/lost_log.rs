//! What a voter adds to its [callout](crate::app::stage::callout) if a restart has cost it entries. Its comparison of
//! the logs would otherwise look like any other, although such a vote can elect a leader without a committed entry.

use crate::explain::durability::has_guarantees;
use crate::explain::stored_log;
use crate::label;
use crate::raft::ReplicaId;
use crate::session::Session;
use crate::sim::{MarkKind, Sim};

/// Each restart that is examined takes up to two replays.
const RESTARTS_MAX: usize = 4;

/// Says that a node has lost entries, unless its log in `sim` is as up-to-date again as it was.
pub(super) fn describe(session: &Session, sim: &Sim, node: ReplicaId) -> Option<String> {
    if has_guarantees(sim) {
        return None;
    }
    let current_end = sim.log(node)?.last();
    let own_marks = || session.marks().iter().filter(|mark| mark.replica == node && mark.step <= sim.steps());
    for stop in own_marks().rev().filter(|mark| mark.kind == MarkKind::Stopped).take(RESTARTS_MAX) {
        let former_end = stored_log(&session.after_step(stop.step.checked_sub(1)?)?, node)?.last();
        if former_end <= current_end {
            continue;
        }
        // If the node came back with its entries, a leader has removed them since.
        let start = own_marks().find(|mark| mark.step >= stop.step && matches!(mark.kind, MarkKind::Became { .. }))?;
        let restarted = session.after_step(start.step)?;
        let kept_log = stored_log(&restarted, node)?;
        if kept_log.last() < former_end {
            return Some(label!(if kept_log.end_offset() == 0 { "callout-lost-log" } else { "callout-lost-entries" }));
        }
    }
    None
}
