//! The log entries that messages carry. The cluster view draws them as one small box behind each arrowhead, and
//! animates that box from the sender's log to the receiver's.

use super::placement::DETAILED_NODES_MAX;
use crate::explain::{entry_on, is_same_entry};
use crate::label;
use crate::raft::Payload;
use crate::report::rpc::{MessageId, carried_entries};
use crate::report::wording::{self, language};
use crate::session::Session;
use std::collections::BTreeMap;

/// The box that stands for all entries of one message.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CarriedEntries {
    /// The command or the term of a single entry, or else the number of entries.
    pub text: String,
    /// The offset of the first entry in the sender's log, where the animation starts, if that is known.
    pub offset: Option<u64>,
    /// The offset and the term of the first entry that the receiver lacks.
    pub first_new_entry: Option<(u64, u32)>,
}

pub type CarriedEntriesByMessage = BTreeMap<MessageId, CarriedEntries>;

/// The entries of all messages in flight; none in a large cluster, which has no room for them.
pub fn entries_by_message(session: &Session) -> CarriedEntriesByMessage {
    let (sim, term_prefix) = (session.sim(), wording::term_prefix(wording::words(session)));
    if usize::from(sim.replicas()) > DETAILED_NODES_MAX {
        return CarriedEntriesByMessage::new();
    }
    let boxes_by_message = sim.flights().filter_map(|(key, flight)| {
        let records = carried_entries(&flight.message, key.from)?;
        let (first_entry, later_entries) = records.entries().split_first()?;
        let terminology = wording::words(session);
        let text = match first_entry.payload {
            _ if !later_entries.is_empty() => {
                label!(
                    "arrow-entries",
                    count = later_entries.len() + 1,
                    entry_word = terminology.entry,
                    entries_word = terminology.entries
                )
            }
            Payload::Set { .. } if !session.has_invented_value(records.base(), first_entry.epoch) => {
                language().short_payload(first_entry.payload)
            }
            Payload::NoOp => "no-op".to_owned(),
            Payload::Members { .. } | Payload::Voters { .. } => label!("arrow-configuration"),
            _ => format!("{term_prefix}{}", first_entry.epoch),
        };

        let receiver_lacks = |&(offset, entry): &(u64, _)| {
            !entry_on(sim, key.to, offset).is_some_and(|receiver_entry| is_same_entry(receiver_entry, entry))
        };
        let mut entries = (records.base()..).zip(records.entries().iter().copied());
        let first_new_entry = entries.find(receiver_lacks).map(|(offset, entry)| (offset, entry.epoch));
        let entry_box = CarriedEntries { text, offset: Some(records.base()), first_new_entry };
        Some(((key.from, key.to, key.number), entry_box))
    });
    boxes_by_message.collect()
}
