//! Tries out commands and steps (the *moves* of a [`Driver`]) on a copy of a session's cluster. The copy has no history
//! and no scheduled commands, so it is cheap to discard. If the result is wanted, [`DryRun::replay`] turns it into a
//! session.

use super::Session;
use super::driver::Driver;
use crate::raft::{ReplicaId, RoleKind};
use crate::sim::{Command, Placed, Sim, TraceEventKind};

#[derive(Clone)]
pub(crate) struct DryRun {
    sim: Sim,
    now_us: u64,
    /// The moves so far. `Some` is a command with its position and time, and `None` is a step to the next event.
    moves: Vec<Option<Placed>>,
}

/// The node that the last event has elected, and its term.
pub(crate) fn just_elected(sim: &Sim) -> Option<(ReplicaId, u32)> {
    sim.last_step().iter().find_map(|event| match event.kind {
        TraceEventKind::Note(note) => note
            .role_change()
            .filter(|change| change.to == RoleKind::Leader)
            .map(|change| (event.replica, change.epoch)),
        _ => None,
    })
}

impl DryRun {
    pub fn new(session: &Session) -> Self {
        Self::of_cluster(session.sim().clone(), session.playhead_us())
    }

    pub const fn of_cluster(sim: Sim, now_us: u64) -> Self {
        Self { sim, now_us, moves: Vec::new() }
    }

    /// Lets time pass, but not beyond the next event.
    pub fn wait_until(&mut self, at_us: u64) {
        self.now_us = self.now_us.max(at_us.min(self.sim.next_due_us()));
    }

    pub fn commands(&self) -> impl Iterator<Item = Placed> {
        self.moves.iter().flatten().copied()
    }

    /// Repeats the moves on a copy of `session`, which must be the one that was passed to [`new`](Self::new). `None` if
    /// a move fails.
    pub fn replay(&self, session: &Session) -> Option<Session> {
        let mut session = session.ending_at(session.position());
        let is_replayed = self.moves.iter().all(|placed_command| match placed_command {
            Some(placed_command) => {
                session.set_playhead(placed_command.at_us);
                session.apply(placed_command.command)
            }
            None => session.step(),
        });
        is_replayed.then_some(session)
    }

    fn make_move(&mut self, placed_command: Option<Placed>) -> bool {
        let has_moved = match placed_command {
            Some(placed_command) => self.sim.perform(placed_command).is_ok(),
            None => self.sim.step(),
        };
        if has_moved {
            self.moves.push(placed_command);
            self.now_us = self.sim.now_us();
        }
        has_moved
    }
}

impl Driver for DryRun {
    fn sim(&self) -> &Sim {
        &self.sim
    }

    fn apply(&mut self, command: Command) -> bool {
        self.make_move(Some(Placed::manual(self.sim.steps(), self.now_us, command)))
    }

    fn step(&mut self) -> bool {
        self.make_move(None)
    }
}
