//! The *hint* below the narration's buttons. It is advice for a run that is stuck, or else tells a new user how to go on.

use crate::app::stage::cluster::model::actions::Selected;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::controls::Controls;
use crate::label;
use crate::report::narration::advice::advice;
use crate::session::Session;
use crate::sim::{Command, EventName};
use crate::text::Sentence;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Hint {
    Advice(Sentence),
    /// How to use a control.
    Usage(String),
}

/// Which hints on the controls the user has followed during this visit. They do not appear again.
#[derive(Clone, Copy, Debug, Default)]
pub struct FollowedHints {
    has_handled_message: bool,
    has_let_time_pass: bool,
}

impl FollowedHints {
    /// Adds what a run shows, so that a reload does not bring a hint back.
    fn with_run(self, session: &Session) -> Self {
        let mut commands = session.commands().iter().map(|action| action.command);
        let is_delivery = |command| matches!(command, Command::RunNow { event: EventName::Delivery { .. } });
        Self {
            has_handled_message: self.has_handled_message || commands.any(is_delivery),
            has_let_time_pass: self.has_let_time_pass || session.known_us() > 0,
        }
    }

    /// Takes note of what the user does in the sandbox. A run from a link shows only what its sender did.
    pub fn update(&mut self, run: RunContext<'_>) {
        let Some(session) = run.session.filter(|_| run.is_sandbox()) else { return };
        self.has_handled_message |= matches!(run.protocol_view.selected(), Some(Selected::Message(_)));
        if !run.is_guest {
            *self = self.with_run(session);
        }
    }
}

/// How to go on from a paused moment in the simple view.
fn usage(run: RunContext<'_>, controls: Controls, followed: FollowedHints) -> Option<String> {
    let session = run.session?;
    let followed = followed.with_run(session);
    if run.playback.is_active() || run.view_state.is_protocol_view || run.is_at_question_ending() || run.is_at_start() {
        return None;
    }
    if run.shown_note().is_some() || run.compared_run.is_some() {
        return None;
    }
    if session.sim().flights().next().is_some() {
        let label_id = if controls.has_round_buttons { "bulk-invitation" } else { "inspector-invitation" };
        return (!followed.has_handled_message).then(|| label!(label_id));
    }
    // A round ends with its result. After a fault or a repair, nothing happens until a timer fires.
    let awaits_timer = controls.has_round_buttons && run.is_after_move() && !run.playback.is_after_wave;
    (awaits_timer && !followed.has_let_time_pass).then(|| label!("bulk-nothing-in-flight"))
}

pub fn hint(run: RunContext<'_>, controls: Controls, followed: FollowedHints) -> Option<Hint> {
    // Most hints name a button that the reader of a link does not have.
    if !controls.has_narration_buttons || run.is_for_reader() {
        return None;
    }
    advice(run.session?).map(Hint::Advice).or_else(|| usage(run, controls, followed).map(Hint::Usage))
}
