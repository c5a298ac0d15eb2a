//! Repeats a run's moves literally, each at its original time, so that *Why?* can leave out one fault and change
//! nothing else. Under other rules, a [`Rerun`](super::Rerun) follows what the user meant instead.

use super::derive::Move;
use super::perform::{Hindrance, adapt, chosen_actions, drop_crossing_messages, perform};
use crate::session::Session;
use crate::sim::{Action, Placed};
use std::sync::Arc;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FailedMove {
    /// The action of the original run.
    pub action: Placed<Action>,
    pub hindrance: Hindrance,
}

/// Gives the action to perform in place of an original one, or `None` to leave it out.
type Substitution<'a> = &'a dyn Fn(&Session, Placed<Action>) -> Option<Action>;

/// How far a session has come in repeating some moves. That session must be at its end whenever it is passed in.
#[derive(Clone, Debug)]
pub struct Repetition {
    moves: Arc<[Move]>,
    made_count: usize,
    failures: Vec<FailedMove>,
    /// How many events have run at the instant of the next move, since the previous one.
    preceding_event_count: u32,
}

impl Repetition {
    /// Repeats some moves of a run in a copy that ends before them.
    pub const fn new(moves: Arc<[Move]>) -> Self {
        Self { moves, made_count: 0, failures: Vec::new(), preceding_event_count: 0 }
    }

    pub fn next_move(&self) -> Option<&Move> {
        self.moves.get(self.made_count)
    }

    pub fn failures(&self) -> &[FailedMove] {
        &self.failures
    }

    /// Runs the events up to and including `end_us`, but none that comes after the next move. `None` if the budget ends
    /// first; another call then continues.
    pub fn wait_until(&mut self, session: &mut Session, end_us: u64, event_budget: &mut u64) -> Option<()> {
        let (move_us, event_count) =
            self.next_move().map_or((u64::MAX, 0), |next| (next.at_us(), next.preceding_event_count));
        let end_us = end_us.min(move_us);
        loop {
            let due_us = session.next_due_us();
            if due_us > end_us || due_us == move_us && self.preceding_event_count >= event_count {
                break;
            }
            *event_budget = event_budget.checked_sub(1)?;
            if !session.step_unseen() {
                break;
            }
            self.preceding_event_count += u32::from(due_us == move_us);
        }
        session.set_playhead(end_us);
        Some(())
    }

    /// Makes the next move at the playhead.
    pub fn make_next_move(&mut self, session: &mut Session, substitute: Substitution<'_>) {
        let Some(next) = self.moves.get(self.made_count) else { return };
        let originals = chosen_actions(next);
        let walls: Vec<_> = originals.iter().filter_map(|&action| substitute(session, action)).collect();
        drop_crossing_messages(session, next, &walls);
        for &original in originals {
            let Some(action) = substitute(session, original) else { continue };
            let result = adapt(session, next.kind, action)
                .and_then(|actions| actions.into_iter().try_for_each(|action| perform(session, action)));
            if let Err(hindrance) = result {
                self.failures.push(FailedMove { action: original, hindrance });
            }
        }
        self.made_count += 1;
        self.preceding_event_count = 0;
    }
}
