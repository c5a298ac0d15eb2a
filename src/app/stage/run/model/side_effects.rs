//! Adds commands to an action in the sandbox, so that it does what the picture suggests.
//!
//! The simulator's own commands stay as they are, because links, scripts and graded challenges replay them. For
//! example, its partition only loses the messages that are sent later.

use super::context::RunContext;
use crate::app::common::view::flights::is_travelling;
use crate::raft::TimerKind;
use crate::session::Session;
use crate::sim::{Action, Command, EventName, Placed, Sim};

/// The cluster as it would be after some actions; `None` if one of them is impossible.
fn cluster_after(session: &Session, actions: &[Action]) -> Option<Sim> {
    let mut sim = session.sim().clone();
    for &action in actions {
        sim.perform(Placed::manual(sim.steps(), session.playhead_us(), action)).ok()?;
    }
    Some(sim)
}

/// Drops the messages that are on the links that `actions` block.
fn drops_at_wall(session: &Session, actions: &[Action]) -> Vec<Action> {
    let Some(after) = cluster_after(session, actions) else { return Vec::new() };
    let crossing_messages = session
        .sim()
        .flights()
        .filter(|(key, flight)| after.is_blocked(key.from, key.to) && is_travelling(flight, session.playhead_us()));
    crossing_messages
        .map(|(key, _)| Command::Drop { from: key.from, to: key.to, number: key.number, is_copy: key.is_copy }.into())
        .collect()
}

/// Makes a KRaft leader append a write at once, instead of waiting for more writes to fill its batch.
fn end_of_linger(session: &Session, write: Action) -> Option<Action> {
    let mut events = cluster_after(session, &[write])?.pending().into_iter().map(|event| event.name);
    let linger_timer = events.find(|event| {
        matches!(*event, EventName::Timer { replica, timer, .. }
            if replica == write.place() && timer.kind == TimerKind::Linger)
    })?;
    Some(Command::RunNow { event: linger_timer }.into())
}

impl RunContext<'_> {
    /// Whether the buttons have their meanings of the sandbox. A task counts and grades the plain commands, and a
    /// scheduled action cannot know which messages and which leader it will find.
    pub(crate) fn acts_on_picture(&self) -> bool {
        !self.lesson_player.has_task() && self.schedule_at_us.is_none()
    }

    /// `actions`, and the commands that go with them.
    pub(crate) fn with_side_effects(&self, mut actions: Vec<Action>) -> Vec<Action> {
        let Some(session) = self.session else { return actions };
        if !self.acts_on_picture() {
            return actions;
        }
        let is_simple_view = !self.view_state.is_close;
        match actions[..] {
            // The drops come first, so that going back to the partition finds the messages gone.
            [.., Action::Command(Command::Partition { .. } | Command::SetCut { is_cut: true, .. })] => {
                actions.splice(0..0, drops_at_wall(session, &actions));
            }
            // Only the protocol view shows a batch and its timer.
            [write @ Action::Command(Command::Append { .. })] if is_simple_view => {
                actions.extend(end_of_linger(session, write));
            }
            _ => {}
        }
        actions
    }
}
