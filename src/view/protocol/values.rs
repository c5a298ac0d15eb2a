//! Protocol values in their shortest form.

use crate::label;
use crate::raft::Value;
use crate::session::Session;
use crate::view::say::{self, language};

pub(super) fn value(session: &Session, value: Value) -> String {
    let list = |items: Vec<String>| format!("[{}]", items.join(", "));
    match value {
        Value::Node(Some(id)) => say::short(session, id),
        Value::Node(None) => label!("value-none"),
        Value::Nodes(ids) => list(ids.iter().map(|id| say::short(session, id)).collect()),
        Value::Yes(is_true) => is_true.to_string(),
        Value::Records(records) => {
            let words = say::words(session);
            let entries = records.iter().flat_map(|records| records.entries());
            list(
                entries
                    .map(|it| format!("{} ({} {})", language().short_payload(it.payload), words.epoch, it.epoch))
                    .collect(),
            )
        }
        other => say::plain(session, &language().value(say::words(session), other)),
    }
}
