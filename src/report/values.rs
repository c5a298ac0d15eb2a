//! Formats the value of a message's argument or a node's variable compactly, for tables and lists: `[1, 3]` for a set
//! of nodes, for example.

use super::wording::{self, language};
use crate::label;
use crate::raft::{Entry, Value};
use crate::session::Session;

pub(crate) fn format_value(session: &Session, value: Value) -> String {
    let format_list = |items: Vec<String>| format!("[{}]", items.join(", "));
    match value {
        Value::Node(Some(id)) => wording::short_node_name(session, id),
        Value::Node(None) => label!("value-none"),
        Value::Nodes(ids) => format_list(ids.iter().map(|id| wording::short_node_name(session, id)).collect()),
        Value::Bool(is_true) => is_true.to_string(),
        Value::Records(records) => {
            let term_word = wording::words(session).epoch;
            let format_entry =
                |entry: &Entry| format!("{} ({term_word} {})", language().short_payload(entry.payload), entry.epoch);
            format_list(records.iter().flat_map(|records| records.entries()).map(format_entry).collect())
        }
        other => wording::plain(session, &wording::phrases(session).value(other)),
    }
}
