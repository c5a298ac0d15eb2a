//! Lets a script name the message that a sentence is about, as in `one(Message::Heartbeat).from(1).to(2)`.

use crate::script::{Claim, claim};
use raftwerk::internal::lesson::beat::Beat;
use raftwerk::internal::lesson::movement::NamedMessage;
pub use raftwerk::internal::lesson::movement::{Field, MessageKind as Message, Movement};
use raftwerk::session::Session;

/// A message that ended more than this many events before its beat is probably not the one that the author meant.
const AGE_MAX: u64 = 20;

pub const fn one(kind: Message) -> NamedMessage {
    NamedMessage { kind, sender: None, receiver: None, is_plural: false, fields: Vec::new() }
}

/// The messages of this kind that travel together, such as a candidate's requests. One of them gets the label.
pub fn every(kind: Message) -> NamedMessage {
    NamedMessage { is_plural: true, ..one(kind) }
}

/// Claims that the beat's message exists, if it names one. `session` is at the beat's event.
pub fn claim_message(beat: &Beat, session: &Session) -> Claim {
    let Some(message) = beat.message() else { return Ok(()) };
    let journey = message.find(session).first().copied();
    let is_recent =
        journey.is_some_and(|journey| journey.end.is_none_or(|end| end.position + AGE_MAX >= beat.position));
    claim(is_recent, &format!("at position {}, the run has {message:?}", beat.position))
}
