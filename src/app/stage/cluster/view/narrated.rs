//! The messages that a lesson's sentence is about. They stand out, and stay in the picture for as long as the sentence
//! does, even after they have arrived. The other messages fade, unless they are held or selected.

use super::carried_entries::CarriedEntriesByMessage;
use super::messages::Flight;
use super::scene::Scene;
use crate::lesson::journey::Journey;
use crate::report::rpc::MessageId;
use std::rc::Rc;

/// How long the arrow of such a message takes to grow to the middle of its link.
pub const DEPARTURE_MS: f64 = 1_000.0;
/// The times of a flight that is over at any moment of the run.
const FINISHED_FLIGHT_US: (u64, u64) = (0, 0);

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Emphasis {
    #[default]
    Normal,
    Faded,
    Named,
}

/// Empty if the sentence names no message.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NarratedMessages {
    /// Each message as it was sent. The first one gets the label.
    pub messages: Vec<(Journey, Flight)>,
    pub entries: CarriedEntriesByMessage,
    /// The fields that the label spells out.
    pub field_texts: Vec<String>,
    /// The other messages that have the same values in those fields.
    pub with_equal_fields: Vec<MessageId>,
}

impl NarratedMessages {
    pub fn emphasis(&self, flight: &Flight) -> Emphasis {
        let is_named = self.messages.iter().any(|(journey, _)| journey.id() == flight.id());
        if is_named { Emphasis::Named } else { Emphasis::Faded }
    }

    /// Draws the whole way of each message that has arrived or been lost by `position`.
    pub fn keep_in(&self, scene: &mut Scene, position: u64) {
        for (journey, flight) in &self.messages {
            if journey.end.is_some_and(|end| end.position <= position) {
                // A message that was not lost from the start has been dropped, and ends in the middle of its link.
                let lost = flight.lost.or(journey.is_lost.then_some(Some(0)));
                scene.flights.retain(|other| other.id() != journey.id() || other.name.is_some());
                let finished = Flight { name: None, held: None, lost, flight_us: FINISHED_FLIGHT_US, ..flight.clone() };
                scene.flights.push(Rc::new(finished));
            }
        }
    }
}

impl Flight {
    /// Whether it has ended, and is drawn only because a sentence is about it.
    pub(crate) fn is_kept(&self) -> bool {
        self.flight_us == FINISHED_FLIGHT_US
    }
}
