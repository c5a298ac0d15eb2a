//! A *glide* plays a run to a later moment in a fixed real time, at an even speed. Lessons use glides to pace what
//! happens between their sentences.

use super::speed::{TICK_MAX_MS, to_f64};
use crate::lesson::journey::Moment;
use crate::session::Session;

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Glide {
    start: Moment,
    destination: Moment,
    duration_ms: f64,
    /// Negative until the delay is over.
    elapsed_ms: f64,
    spreads_events: bool,
}

impl Glide {
    pub fn new(session: &Session, destination: Moment, duration_ms: f64) -> Self {
        Self { start: Moment::of(session), destination, duration_ms, elapsed_ms: 0.0, spreads_events: false }
    }

    #[must_use]
    pub fn delayed_by(self, delay_ms: f64) -> Self {
        Self { elapsed_ms: -delay_ms, ..self }
    }

    /// Gives each event its share of the time, so that a crash can be seen even if the restart follows at once.
    #[must_use]
    pub const fn event_by_event(self) -> Self {
        Self { spreads_events: true, ..self }
    }

    /// The value that lies as far between two others as the glide has come.
    #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a part of the distance")]
    fn between(&self, first: u64, last: u64) -> u64 {
        first + (to_f64(last.saturating_sub(first)) * self.elapsed_ms / self.duration_ms) as u64
    }

    pub fn is_over(&self) -> bool {
        self.elapsed_ms >= self.duration_ms
    }

    /// Moves the run on by one frame.
    pub fn advance(&mut self, frame_ms: f64, session: &mut Session) {
        self.elapsed_ms += frame_ms.min(TICK_MAX_MS);
        if self.is_over() {
            self.destination.visit(session);
        } else if self.elapsed_ms > 0.0 {
            let now_us = self.between(self.start.at_us, self.destination.at_us);
            // If events are spread, each one happens early in its share, and the picture then rests.
            let due_position = self.between(self.start.position + 1, self.destination.position + 1);
            let is_due = |session: &Session| {
                if self.spreads_events { session.position() < due_position } else { session.next_due_us() <= now_us }
            };
            // The last event waits for the end of the glide.
            while session.position() + 1 < self.destination.position && is_due(session) && session.step() {}
            session.set_playhead(now_us);
        }
    }
}
