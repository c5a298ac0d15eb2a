//! Delivers the waves of a [round](crate::app::stage::playback::model::round). A wave is recorded when it arrives,
//! so the user can pause or act between waves. The whole round is one undoable edit.

use super::RunControl;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::stage::playback::model::round::Round;
use crate::app::stage::run::model::effect::Redraw;
use crate::moves::round::wave;
use crate::text::Notice;

impl RunControl<'_> {
    /// Starts a round. If one is playing, it is finished at once.
    pub(super) fn deliver_all(&mut self, environment: &mut dyn PageEnvironment) {
        self.toolbar.cancel();
        self.view_state.release_playback();
        if self.playback.round().is_none()
            && let Some(session) = self.runs.session()
        {
            return self.playback.play_round(Round::new(session.sim()));
        }
        while let Some(round) = self.playback.round() {
            self.deliver_wave(round, environment);
        }
    }

    /// Moves the current wave by one animation frame.
    pub(super) fn tick_round(
        &mut self,
        mut round: Round,
        elapsed_ms: f64,
        environment: &mut dyn PageEnvironment,
    ) -> Redraw {
        round.advance(elapsed_ms);
        if round.progress() < 1.0 {
            self.playback.play_round(round);
            return Redraw::Motion;
        }
        self.deliver_wave(round, environment);
        Redraw::All
    }

    fn deliver_wave(&mut self, round: Round, environment: &mut dyn PageEnvironment) {
        self.playback.stop();
        let Some(session) = self.runs.session_mut() else { return };
        let deliveries = wave(session.sim());
        let end_position = session.position() + deliveries.len() as u64;
        if round.is_at_first_wave() {
            self.perform_actions(deliveries, environment);
        } else {
            if let Err(error) = deliveries.into_iter().try_for_each(|delivery| session.act_without_undo(delivery)) {
                *self.notice = Some(Notice::Cannot(error));
            }
            // Rebuild the state before the last event, so that the view can show what changed.
            session.look_back();
            if let Some(compared_run) = self.compared_run {
                compared_run.renew(session);
            }
            self.save_edit(environment);
        }
        if let Some(session) = self.runs.session()
            && session.position() == end_position
            && let Some(round) = round.after_wave(session.sim())
        {
            self.playback.play_round(round);
        }
    }
}
