//! The rhythm of the tour, the story and the lessons: when a beat's sentence appears, and how fast the run plays.
//!
//! The run hurries through the events that no sentence describes. If the beat has a [`Movement`], its sentence appears
//! as that starts, and the run slows down for it. Any other sentence appears with its result.

use crate::app::stage::cluster::view::narrated::DEPARTURE_MS;
use crate::app::stage::playback::model::glide::Glide;
use crate::app::stage::playback::model::speed::to_f64;
use crate::lesson::beat::Beat;
use crate::lesson::journey::Moment;
use crate::lesson::movement::Movement;
use crate::session::Session;

/// How long a named message takes for the second half of its way.
const ARRIVAL_MS: f64 = 1_000.0;
/// How long any other movement takes.
const MOVEMENT_MS: f64 = 3_000.0;
/// Events within this much virtual time are shown one by one. Over a longer time, the timers must run evenly.
const BURST_MAX_US: u64 = 1_000_000;
/// Hurrying takes this long for each event and for each virtual second.
const HURRY_MS_PER_EVENT: f64 = 80.0;
const HURRY_MS_PER_SECOND: f64 = 400.0;
/// Anything shorter would be a flicker, so the run jumps instead.
const HURRY_MIN_MS: f64 = 250.0;
const HURRY_MAX_MS: f64 = 1_000.0;

/// What happens after a sentence has been shown.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Pacing {
    /// It waits for *Continue*.
    #[default]
    Waiting,
    /// The next one follows after the reading time.
    Playing,
    /// Like `Playing`, up to the beat that an article's figure shows.
    PlayingToFigure,
}

/// A copy of the run at the beat's event.
pub fn run_at_beat(session: &Session, beat: &Beat) -> Session {
    let mut copy = session.clone();
    Moment { position: beat.position, at_us: 0 }.visit(&mut copy);
    copy
}

/// The moments through which the run passes for one beat.
pub struct BeatPlan {
    /// Where the sentence appears.
    pub sentence: Moment,
    /// Where the slow part ends.
    movement_end: Moment,
    /// Where the run waits for the reader.
    pub rest: Moment,
    has_message: bool,
}

impl BeatPlan {
    pub fn new(beat: &Beat, session: &Session) -> Self {
        let run = run_at_beat(session, beat);
        let event = Moment::of(&run);
        let plan = Self { sentence: event, movement_end: event, rest: event, has_message: false };
        match &beat.movement {
            None => plan,
            Some(Movement::Events) => Self { sentence: Moment::of(session), ..plan },
            Some(Movement::Countdown) => {
                // A third of the shortest timer remains.
                let rest = Moment { at_us: event.at_us + (run.next_due_us() - event.at_us) / 3 * 2, ..event };
                Self { movement_end: rest, rest, ..plan }
            }
            Some(Movement::Message(message)) => {
                let journeys = message.find(&run);
                let starts = journeys.iter().map(|journey| journey.start);
                let ends = journeys.iter().map(|journey| journey.end.unwrap_or(event));
                Self {
                    sentence: starts.min().unwrap_or(event),
                    movement_end: ends.max().unwrap_or(event),
                    has_message: true,
                    ..plan
                }
            }
        }
    }

    /// The slow part, which starts with the sentence. `None` if the run is already at rest.
    pub fn movement(&self, session: &Session) -> Option<Glide> {
        let now = Moment::of(session);
        if now >= self.rest {
            None
        } else if self.has_message {
            Some(Glide::new(session, self.movement_end.max(now), ARRIVAL_MS).delayed_by(DEPARTURE_MS))
        } else if self.movement_end.at_us < now.at_us + BURST_MAX_US {
            Some(Glide::new(session, self.movement_end, MOVEMENT_MS).event_by_event())
        } else {
            Some(Glide::new(session, self.movement_end, MOVEMENT_MS))
        }
    }
}

/// The quick way to a later moment. `None` if it is too short to watch.
pub fn hurry(session: &Session, destination: Moment) -> Option<Glide> {
    let event_count = to_f64(destination.position.saturating_sub(session.position()));
    let seconds = to_f64(destination.at_us.saturating_sub(session.playhead_us())) / 1e6;
    let duration_ms = event_count * HURRY_MS_PER_EVENT + seconds * HURRY_MS_PER_SECOND;
    (duration_ms >= HURRY_MIN_MS).then(|| Glide::new(session, destination, duration_ms.min(HURRY_MAX_MS)))
}
