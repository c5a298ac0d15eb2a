//! Repeats a run's moves literally, each at its original time, so that *Why?* can leave out one fault and change
//! nothing else. Under other rules, a [`Rerun`](super::Rerun) follows what the user meant instead.

use super::derive::Move;
use super::pause::{Pause, Place};
use super::perform::{Hindrance, adapt, chosen_commands, drop_crossing_messages, perform};
use crate::session::Session;
use crate::sim::{Command, Placed};
use std::sync::Arc;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FailedMove {
    /// The command of the original run.
    pub command: Placed,
    pub hindrance: Hindrance,
}

/// Gives the command to perform in place of an original one, or `None` to leave it out.
type Substitution<'a> = &'a dyn Fn(&Session, Placed) -> Option<Command>;

/// How far a session has come in repeating some moves. That session must be at its end whenever it is passed in.
#[derive(Clone, Debug)]
pub struct Repetition {
    moves: Arc<[Move]>,
    made_count: usize,
    failures: Vec<FailedMove>,
    pause: Pause,
}

impl Repetition {
    /// Repeats some moves of a run in a copy that ends before them.
    pub const fn new(moves: Arc<[Move]>) -> Self {
        Self { moves, made_count: 0, failures: Vec::new(), pause: Pause::START }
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
        let next_move = Place::of(self.next_move(), /* delay_us */ 0);
        self.pause.run_until(session, end_us, next_move, event_budget, Session::step_unseen)
    }

    /// Makes the next move at the playhead.
    pub fn make_next_move(&mut self, session: &mut Session, substitute: Substitution<'_>) {
        let Some(next) = self.moves.get(self.made_count) else { return };
        let originals = chosen_commands(next);
        let walls: Vec<_> = originals.iter().filter_map(|&command| substitute(session, command)).collect();
        drop_crossing_messages(session, next, &walls, std::convert::identity);
        for &original in originals {
            let Some(command) = substitute(session, original) else { continue };
            let result = adapt(session, next.kind, command)
                .and_then(|commands| commands.into_iter().try_for_each(|command| perform(session, command)));
            if let Err(hindrance) = result {
                self.failures.push(FailedMove { command: original, hindrance });
            }
        }
        self.made_count += 1;
        self.pause = Pause::START;
    }
}
