//! Paces the [moves](crate::moves) of a recorded run. They take no simulated time, so playback gives them real time:
//! messages travel as they did under *Deliver all*, and every other move stays long enough to be read.

use super::round::{REST_MS, TRAVEL_MS};
use crate::moves::{Series, SeriesKind, is_forced_timeout, recorded_wave_length};
use crate::report::flights::message_of;
use crate::session::Session;
use crate::sim::{Command, FlightName, Placed};

/// The pause after a fault, a write or a round, and after a smaller move such as a timeout.
const LONG_REST_MS: f64 = 1_500.0;
const SHORT_REST_MS: f64 = 900.0;

/// The messages that are on their way while the clock stands still.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct TravellingWave {
    /// How much of their remaining way they have travelled, from 0 to 1.
    pub progress: f64,
    /// Set if the user delivered this message alone.
    pub only_message: Option<FlightName>,
}

impl TravellingWave {
    /// Returns whether the wave has arrived.
    pub(super) fn advance(&mut self, elapsed_ms: f64) -> bool {
        self.progress += elapsed_ms / TRAVEL_MS;
        self.progress >= 1.0
    }
}

/// A move, or one wave of a round. Its actions are shown together.
#[derive(Clone, Copy, Debug)]
pub(super) struct RecordedMove {
    /// The position after it.
    pub end: u64,
    pub wave: Option<TravellingWave>,
    pub rest_ms: f64,
}

/// The recorded actions from the present up to a position.
pub(super) fn actions_ahead(session: &Session, end: u64) -> &[Placed] {
    let ahead = &session.commands()[session.commands().partition_point(|action| action.step < session.position())..];
    &ahead[..ahead.partition_point(|action| action.step < end)]
}

/// Whether an action only arranges a state or its timers, so that there is nothing to watch.
pub const fn is_setup(command: Command) -> bool {
    use Command::{AddClient, Edit, NumberEntries, PushBack, SetTimeout};
    matches!(command, Edit { .. } | NumberEntries | AddClient { .. } | SetTimeout { .. } | PushBack { .. })
}

impl RecordedMove {
    /// The move with which the next step begins. `None` if that step needs no pacing of its own.
    pub fn next(session: &Session) -> Option<Self> {
        let ahead = actions_ahead(session, u64::MAX);
        let first = ahead.first()?;
        // The author saw a scheduled action pass like any other event.
        if first.step != session.position() || first.tasks != session.sim().tasks_into() || first.is_planned {
            return None;
        }
        let series = Series::first_of(ahead)?;
        if series.kind == SeriesKind::Deliveries
            && let Command::RunNow { event } = first.command
        {
            let (length, only_message, rest_ms) = match recorded_wave_length(session.sim(), series.commands) {
                Some(length) if length < series.commands.len() => (length, None, REST_MS),
                Some(length) => (length, None, LONG_REST_MS),
                None => (1, message_of(event), SHORT_REST_MS),
            };
            let wave = Some(TravellingWave { progress: 0.0, only_message });
            return Some(Self { end: first.step + length as u64, wave, rest_ms });
        }
        if is_setup(series.main_command()) {
            return None;
        }
        let rest_ms = if is_forced_timeout(series.main_command()) { SHORT_REST_MS } else { LONG_REST_MS };
        Some(Self { end: series.end(), wave: None, rest_ms })
    }
}
