//! Formats the value of a message's argument or a node's variable compactly, for tables and lists: `[1, 3]` for a set
//! of nodes, for example.

use super::wording;
use super::wording::language;
use crate::label;
use crate::raft::Value;
use crate::session::Session;

pub(crate) fn value(session: &Session, value: Value) -> String {
    let list = |items: Vec<String>| format!("[{}]", items.join(", "));
    match value {
        Value::Node(Some(id)) => wording::short_node_name(session, id),
        Value::Node(None) => label!("value-none"),
        Value::Nodes(ids) => list(ids.iter().map(|id| wording::short_node_name(session, id)).collect()),
        Value::Yes(is_true) => is_true.to_string(),
        Value::Records(records) => {
            let terminology = wording::words(session);
            let entries = records.iter().flat_map(|records| records.entries());
            list(
                entries
                    .map(|entry| {
                        format!("{} ({} {})", language().short_payload(entry.payload), terminology.epoch, entry.epoch)
                    })
                    .collect(),
            )
        }
        other => wording::plain(session, &language().value(wording::words(session), other)),
    }
}
