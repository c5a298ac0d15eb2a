//! Formats the value of a message's argument or a node's variable compactly, for tables and lists: `[1, 3]` for a set
//! of nodes, for example.

use super::wording::{self, language};
use crate::label;
use crate::raft::{Entry, Value};
use crate::session::Session;

pub(crate) fn value(session: &Session, value: Value) -> String {
    let list = |items: Vec<String>| format!("[{}]", items.join(", "));
    match value {
        Value::Node(Some(id)) => wording::short_node_name(session, id),
        Value::Node(None) => label!("value-none"),
        Value::Nodes(ids) => list(ids.iter().map(|id| wording::short_node_name(session, id)).collect()),
        Value::Yes(is_true) => is_true.to_string(),
        Value::Records(records) => {
            let term_word = wording::words(session).epoch;
            let describe =
                |entry: &Entry| format!("{} ({term_word} {})", language().short_payload(entry.payload), entry.epoch);
            list(records.iter().flat_map(|records| records.entries()).map(describe).collect())
        }
        other => wording::plain(session, &language().value(wording::words(session), other)),
    }
}
