//! Recognises a *routine write* during *Watch from the start*: it only prepares the shared moment, and is committed
//! without an incident. It gets one caption instead of a headline for each stage.

use super::recorded::actions_ahead;
use crate::milestone::Milestone;
use crate::moves::{SeriesKind, series_at, series_of};
use crate::report::entry_names::write_text;
use crate::session::Session;
use crate::sim::Command;

/// A write that needs more events than this to be committed is not routine.
const EVENTS_MAX: u64 = 300;

#[derive(Clone, Debug)]
pub(super) struct RoutineWrite {
    /// Such as "x = 1".
    pub name: String,
    /// The position at which the next move begins.
    pub end: u64,
}

impl RoutineWrite {
    /// The write that the last step has begun, if another move follows it before `shared_position`.
    pub fn begun(session: &Session, shared_position: u64) -> Option<Self> {
        let position = session.position();
        let last_move = series_at(session.commands(), position).filter(|series| series.end() == position)?;
        if !matches!(last_move.main_command(), Command::Append { .. } | Command::ClientRequest { .. }) {
            return None;
        }
        let mut later_moves = series_of(actions_ahead(session, shared_position));
        let end = later_moves.find(|series| series.kind != SeriesKind::Deliveries)?.start();
        for reached in session.milestones(position..=end.min(position + EVENTS_MAX)) {
            match reached.milestone {
                Milestone::LogChanged { deleted, .. } if deleted.is_empty() => {}
                Milestone::OnMajority { .. } | Milestone::CommitLearned { .. } => {}
                Milestone::Committed { entries, .. } => {
                    let [write] = &entries[..] else { return None };
                    return Some(Self { name: write_text(write.entry.payload)?, end });
                }
                _ => return None,
            }
        }
        None
    }
}
