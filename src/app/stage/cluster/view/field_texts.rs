//! The words for the fields that a lesson shows on a message's label, such as "Do you have index 4, term 6?".

use super::messages::Flight;
use crate::label;
use crate::lesson::movement::Field;
use crate::raft::Value;
use crate::report::wording;
use crate::session::Session;
use crate::sim::NetworkMessage;
use std::collections::BTreeMap;

/// The numeric fields of a message in flight, by name.
fn field_values(session: &Session, flight: &Flight) -> BTreeMap<&'static str, String> {
    let mut values = BTreeMap::new();
    if let Some((_, in_flight)) = session.sim().flights().find(|(key, _)| (key.from, key.to, key.number) == flight.id())
        && let NetworkMessage::Peer(message) = &in_flight.message
    {
        message.fields(flight.from, &mut |name, value| {
            let text = match value {
                Value::Number(number) => number.to_string(),
                Value::Signed(number) => number.to_string(),
                Value::Ranked(ids) => {
                    Vec::from_iter(ids.iter().map(|&id| wording::short_node_name(session, id))).join(", ")
                }
                _ => return,
            };
            values.insert(name, text);
        });
    }
    values
}

/// `None` if the message has no such field. Of a lost message, only the term is known.
pub fn field_text(field: Field, flight: &Flight, session: &Session) -> Option<String> {
    let values = field_values(session, flight);
    let value = |name: &str| values.get(name).map(String::as_str);
    Some(match field {
        Field::Term => format!("{} {}", wording::words(session).epoch, flight.term),
        Field::PreviousEntry => {
            label!("arrow-previous-entry", index = value("prevLogIndex")?, term = value("prevLogTerm")?)
        }
        Field::LeaderCommit => label!("arrow-leader-commit", index = value("leaderCommit")?),
        Field::MatchIndex => label!("arrow-match-index", index = value("matches up to")?),
        Field::Hint if value("hint: term")? == "0" => label!("arrow-log-end", index = value("hint: index")?),
        Field::Hint => label!("arrow-term-start", term = value("hint: term")?, index = value("hint: index")?),
        Field::SnapshotIndex => label!("arrow-snapshot-index", index = value("lastIncludedIndex")?),
        Field::FetchOffset => label!("arrow-fetch-offset", offset = value("fetchOffset")?),
        Field::LastFetchedEpoch => label!("arrow-last-epoch", epoch = value("lastFetchedEpoch")?),
        Field::HighWatermark => label!("arrow-high-watermark", offset = value("highWatermark")?),
        Field::Successors => label!("arrow-successors", nodes = value("preferredCandidates")?),
    })
}
