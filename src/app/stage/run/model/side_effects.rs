//! Decides when an action gets its [side effects](crate::moves::side_effects).

use super::context::RunContext;
use crate::app::stage::cluster::view::scene::client;
use crate::moves::side_effects::{drops_at_wall, end_of_linger};
use crate::sim::{ClientOptions, Command, Writes};

impl RunContext<'_> {
    /// Whether the buttons have their meanings of the sandbox. A task counts and grades the plain commands, and a
    /// scheduled action cannot know which messages and which leader it will find.
    pub(crate) fn acts_on_picture(&self) -> bool {
        !self.lesson_player.has_task() && self.schedule_at_us.is_none()
    }

    /// `actions`, and the commands that go with them.
    pub(crate) fn with_side_effects(&self, mut actions: Vec<Command>) -> Vec<Command> {
        let Some(session) = self.session else { return actions };
        if !self.acts_on_picture() {
            return actions;
        }
        let is_simple_view = !self.view_state.is_protocol_view;
        match actions[..] {
            // The drops come first, so that going back to the partition finds the messages gone.
            [.., Command::Partition { .. } | Command::SetCut { is_cut: true, .. }] => {
                actions.splice(0..0, drops_at_wall(session.sim(), session.playhead_us(), &actions));
            }
            // Only the protocol view shows a batch and its timer.
            [write @ Command::Append { .. }] if is_simple_view => {
                actions.extend(end_of_linger(session.sim(), session.playhead_us(), write));
            }
            // The first figure sends the toolbar's requests, even before the run has a client. The new one stands beside it.
            [Command::AddClient { options }]
                if session.sim().clients().is_empty()
                    && (options.writes != Writes::Set || client(session, 0).is_some()) =>
            {
                actions.insert(0, Command::AddClient { options: ClientOptions::default() });
            }
            _ => {}
        }
        actions
    }
}
