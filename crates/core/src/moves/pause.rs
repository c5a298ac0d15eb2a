//! The time between two repeated moves. Events may be due at the very instant of the next move, and as many of them must
//! precede it as in the original run.

use super::derive::Move;
use crate::session::Session;

/// How far a session has come in the pause before its next move.
#[derive(Clone, Copy, Debug)]
pub(super) struct Pause {
    /// How many events have run at the instant of that move.
    preceding_event_count: u32,
}

/// A move's place among the events.
#[derive(Clone, Copy)]
pub(super) struct Place {
    at_us: u64,
    preceding_event_count: u32,
}

impl Place {
    /// Where a move belongs in a run that is `delay_us` behind the original.
    pub(super) fn of(next_move: Option<&Move>, delay_us: u64) -> Self {
        Self {
            at_us: next_move.map_or(u64::MAX, |next| next.at_us().saturating_add(delay_us)),
            preceding_event_count: next_move.map_or(0, |next| next.preceding_event_count),
        }
    }
}

impl Pause {
    pub(super) const START: Self = Self { preceding_event_count: 0 };

    /// Calls `step` for each event up to and including `end_us`, but for none that comes after `next_move`. `None` if
    /// the budget ends first; another call then continues.
    pub(super) fn run_until(
        &mut self,
        session: &mut Session,
        end_us: u64,
        next_move: Place,
        event_budget: &mut u64,
        mut step: impl FnMut(&mut Session) -> bool,
    ) -> Option<()> {
        let end_us = end_us.min(next_move.at_us);
        loop {
            let due_us = session.next_due_us();
            let is_at_move = due_us == next_move.at_us;
            if due_us > end_us || is_at_move && self.preceding_event_count >= next_move.preceding_event_count {
                break;
            }
            *event_budget = event_budget.checked_sub(1)?;
            if !step(session) {
                break;
            }
            self.preceding_event_count += u32::from(is_at_move);
        }
        session.set_playhead(end_us);
        Some(())
    }
}
