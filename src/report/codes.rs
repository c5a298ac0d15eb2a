//! Converts an enum that gives a reason into the `code` and `args` of Raftwerk's JSON output.

use serde::Serialize;
use serde_json::{Map, Value};

/// Replaces the numbers that JavaScript would round by decimal text.
fn without_rounding(value: Value) -> Value {
    match value {
        Value::Number(number) if number.as_u64().is_some_and(|value| value >= 1 << 53) => number.to_string().into(),
        Value::Array(items) => items.into_iter().map(without_rounding).collect(),
        Value::Object(fields) => fields.into_iter().map(|(name, field)| (name, without_rounding(field))).collect(),
        other => other,
    }
}

/// The serialised name of an enum's variant, and its fields. Content without field names gets the name `value`.
pub fn code_and_args(reason: &impl Serialize) -> (String, Map<String, Value>) {
    match serde_json::to_value(reason).map(without_rounding) {
        Ok(Value::String(code)) => (code, Map::new()),
        Ok(Value::Object(variant)) => match variant.into_iter().next() {
            Some((code, Value::Object(args))) => (code, args),
            Some((code, content)) => (code, Map::from_iter([("value".to_owned(), content)])),
            None => Default::default(),
        },
        _ => Default::default(),
    }
}
