//! Reads the JSON lines that a user's own Raft prints, such as `{"node": 1, "role": "leader", "term": 3}`.
//! `schema` defines the canonical form.
//!
//! Accepts text around the object, extra fields, any letter case, numbers as strings, and Python dictionaries.

use super::statement::parse_role;
use crate::calls::CallTag;
use crate::lazy_regex::LazyRegex;
use crate::line::{EventKind, Kind, Message};
use crate::parsed_line::{ParsedLine, node_or_none};
use crate::timestamp::{self, Stamp};
use regex::Captures;
use serde_json::{Deserializer, Map, Value};

/// Fields that mark an object as a trace line rather than another program's structured log.
const RAFT_FIELDS: [&str; 9] = ["role", "term", "vote", "leader", "commit", "last", "last_term", "log", "voters"];

/// The paper's names for fields.
const ALIASES: [(&str, [&str; 2]); 4] = [
    ("term", ["currentTerm", "current_term"]),
    ("vote", ["votedFor", "voted_for"]),
    ("commit", ["commitIndex", "commit_index"]),
    ("time", ["ts", "timestamp"]),
];

/// The Raft group and the content of each event in a line. There are several in an array, or if threads printed at
/// once.
pub(super) fn read(line: &str) -> Result<Vec<(String, ParsedLine)>, String> {
    static NODE_KEY: LazyRegex = LazyRegex::new(r#"["']node["']\s*:"#);
    static OBJECT_START: LazyRegex = LazyRegex::new(r#"\{\s*["']"#);
    if line.contains("“node”") && line.contains("{“") {
        return Err("the object has curly quotes; replace them with \"".into());
    }
    // The JSON logs of Consul and Vault have a field `node` too, and are recognised by `@message`.
    if !line.contains("node") || !NODE_KEY.is_match(line) || line.contains("\"@message\"") {
        return Ok(Vec::new());
    }
    let Some(object_start) = OBJECT_START.find(line) else {
        return Err(
            "`node` is not in a complete object; print one object per line (`jq -c '.[]'` converts an array)".into()
        );
    };
    let (prefix, json) = line.split_at(object_start.start());
    let converted_python = object_start.as_str().ends_with('\'').then(|| python_to_json(json));
    let (mut rest, mut events) = (converted_python.as_deref().unwrap_or(json), Vec::new());
    let prefix_time = timestamp::find(prefix);
    while rest.starts_with('{') && NODE_KEY.is_match(rest) {
        let mut values = Deserializer::from_str(rest).into_iter::<Value>();
        let value = values.next().transpose().map_err(|error| {
            let reason = error.to_string().replace(" at line 1 column", " at character");
            // Go's %q prints a number as a character.
            if rest.contains("\"role\":'") {
                return "`role` is a number printed with %q; print its name, such as \"leader\"".to_owned();
            }
            format!("invalid JSON ({reason}); print each object whole, with a single call")
        })?;
        let Some(Value::Object(fields)) = value else { break };
        let object = Object { fields: &fields, field_prefix: "" };
        if let Some(parsed_line) = object.parsed_line()? {
            let group = object.get("group").and_then(scalar_text).map(|group| format!("group {group}"));
            let time = parsed_line.time.or(prefix_time);
            events.push((group.unwrap_or_default(), ParsedLine { time, ..parsed_line }));
        }
        rest = rest[values.byte_offset()..].trim_start_matches([' ', ',']);
    }
    Ok(events)
}

/// Converts a printed Python dictionary: `'text'` and enums such as `<Role.LEADER: 2>` become JSON strings, and `None`,
/// `True` and `False` become JSON's constants. Strings in double quotes stay as they are.
fn python_to_json(text: &str) -> String {
    static TOKEN: LazyRegex =
        LazyRegex::new(r#""(?:[^"\\]|\\.)*"|'((?:[^'\\]|\\.)*)'|<([\w.]+): [^<>]*>|\b(?:None|True|False)\b"#);
    let convert = |token: &Captures<'_>| match (token.get(1).or_else(|| token.get(2)), &token[0]) {
        (Some(text), _) => Value::from(text.as_str()).to_string(),
        (_, "None") => "null".into(),
        (_, "True") => "true".into(),
        (_, "False") => "false".into(),
        (_, other) => other.into(),
    };
    TOKEN.replace_all(text, convert).into_owned()
}

/// A string or a number as text. `1`, `1.0` and `"1"` all give `1`.
fn scalar_text(value: &Value) -> Option<String> {
    match value {
        Value::String(text) => Some(text.trim().to_owned()),
        Value::Number(number) => Some(number.to_string().trim_end_matches(".0").to_owned()),
        _ => None,
    }
}

fn integer<T: TryFrom<u64>>(value: &Value) -> Option<T> {
    value.as_u64().or_else(|| scalar_text(value)?.trim_end_matches(".0").parse().ok())?.try_into().ok()
}

/// The terms of entries, given as numbers or as objects with a `term`. Many programs start their log with a dummy
/// entry; its term may be -1, which is read as 0.
fn terms(value: &Value) -> Option<Vec<u32>> {
    let terms = value.as_array()?.iter().map(|entry| entry.get("term").unwrap_or(entry)).enumerate();
    terms.map(|(index, term)| if index == 0 && term.as_i64() == Some(-1) { Some(0) } else { integer(term) }).collect()
}

/// A string in lower case and without separators, so that `Pre_Vote` equals `prevote`.
fn normalized_keyword(value: &Value) -> Option<String> {
    Some(value.as_str()?.to_ascii_lowercase().replace(['_', '-', ' '], ""))
}

fn boolean(value: &Value) -> Option<bool> {
    value
        .as_bool()
        .or_else(|| normalized_keyword(value)?.parse().ok())
        .or_else(|| integer::<u8>(value).map(|number| number > 0))
}

/// A timestamp, or a number of seconds (a unit of 1e6 microseconds).
fn time(value: &Value) -> Option<Stamp> {
    value.as_f64().map_or_else(|| timestamp::parse(value.as_str()?, 1e6), |number| Stamp::from_number(number, 1e6))
}

/// The RPC that a `type` names, and whether it is the response.
fn message_type(value: &Value) -> Option<(Kind, bool)> {
    let name = normalized_keyword(value)?;
    let name_without_response_suffix =
        ["answer", "reply", "response"].iter().find_map(|suffix| name.strip_suffix(suffix));
    let kind = match name_without_response_suffix.unwrap_or(&name) {
        "prevote" => Kind::PreVote,
        "vote" | "requestvote" => Kind::Vote,
        "append" | "appendentries" | "heartbeat" => Kind::Append,
        "snapshot" | "installsnapshot" => Kind::Snapshot,
        _ => return None,
    };
    Some((kind, name_without_response_suffix.is_some()))
}

struct Object<'a> {
    fields: &'a Map<String, Value>,
    /// The prefix of field names in errors.
    field_prefix: &'static str,
}

impl Object<'_> {
    fn get(&self, key: &str) -> Option<&Value> {
        let mut aliases = ALIASES.iter().filter(|(field_name, _)| *field_name == key).flat_map(|(_, aliases)| aliases);
        self.fields.get(key).or_else(|| aliases.find_map(|&alias| self.fields.get(alias)))
    }

    /// Converts a field with `read`, unless it is absent or null. If that fails, the error asks for `expected`.
    fn optional<T>(&self, key: &str, expected: &str, read: fn(&Value) -> Option<T>) -> Result<Option<T>, String> {
        let Some(value) = self.get(key).filter(|value| !value.is_null()) else { return Ok(None) };
        read(value)
            .map(Some)
            .ok_or_else(|| format!("`{}{key}` is {:.40}; print {expected}", self.field_prefix, value.to_string()))
    }

    fn required<T>(&self, key: &str, expected: &str, read: fn(&Value) -> Option<T>) -> Result<T, String> {
        self.optional(key, expected, read)?
            .ok_or_else(|| format!("`{}{key}` is missing; print {expected}", self.field_prefix))
    }

    /// A term or an index. -1, a common initial value, is unknown.
    fn number<T: TryFrom<u64>>(&self, key: &str) -> Result<Option<T>, String> {
        if self.get(key).and_then(Value::as_i64) == Some(-1) {
            return Ok(None);
        }
        self.optional(key, "a whole number from 0 (a term has at most 32 bits)", integer)
    }

    fn node(&self, key: &str) -> Result<String, String> {
        self.required(key, "a node's number or name", |value| scalar_text(value).filter(|name| !name.is_empty()))
    }

    /// Reads `vote` or `leader`. The result is `None` if the field is absent or null, and `Some(None)` for "no node".
    fn optional_node(&self, key: &str) -> Result<Option<Option<String>>, String> {
        Ok(self.optional(key, "a node's number or name, or -1 for none", scalar_text)?.map(|name| node_or_none(&name)))
    }

    /// Converts the object. Returns `None` if it is some other program's structured log line.
    fn parsed_line(&self) -> Result<Option<ParsedLine>, String> {
        if !self.fields.contains_key("node") {
            return Ok(None);
        }
        let event_kind = self.event_kind()?;
        let state_field_role = self.get("state").and_then(|state_field_role| parse_role(state_field_role.as_str()?));
        // An object that says nothing about Raft counts only if it has no foreign fields either.
        if event_kind == EventKind::State
            && state_field_role.is_none()
            && RAFT_FIELDS.iter().all(|key| self.get(key).is_none())
        {
            self.check_spelling()?;
            if !self.fields.keys().all(|key| matches!(key.as_str(), "node" | "time" | "text" | "index")) {
                return Ok(None);
            }
        }
        let expected_roles = r#""follower", "pre_candidate", "candidate" or "leader""#;
        Ok(Some(ParsedLine {
            node: self.node("node")?,
            alias: None,
            identity: None,
            time: self.optional("time", "seconds or an ISO 8601 time", time)?,
            call: self.call_tag().filter(|_| matches!(event_kind, EventKind::Send(_) | EventKind::Receive(_))),
            event_kind,
            role: self.optional("role", expected_roles, |value| parse_role(value.as_str()?))?.or(state_field_role),
            term: self.number("term")?,
            // `"vote": null` states that the node has not voted, while an absent field states nothing.
            vote: self.optional_node("vote")?.or_else(|| self.get("vote").map(|_| None)),
            leader: self.optional_node("leader")?.flatten(),
            commit: self.number("commit")?,
            last: self.number("last")?,
            last_term: self.number("last_term")?,
            log: self.optional("log", "the terms of the entries, such as [1, 1, 2]", terms)?,
            voters: self
                .optional("voters", "a list of nodes", |list| list.as_array()?.iter().map(scalar_text).collect())?,
            quorum: None,
        }))
    }

    /// The id of the message's RPC, and whether it was sent on a disabled link (`cut`). An `id` that is not a number
    /// belongs to the program, like any other extra field.
    fn call_tag(&self) -> Option<CallTag> {
        let id = integer(self.get("message")?.get("id")?)?;
        Some(CallTag::new(id, self.get("cut").and_then(boolean).unwrap_or(false)))
    }

    /// Rejects a field that differs from a known one only in case or in the order of its letters.
    fn check_spelling(&self) -> Result<(), String> {
        for key in self.fields.keys() {
            let lowercase_key = key.to_ascii_lowercase();
            let resembles_key = |field_name: &&str| {
                field_name.len() == lowercase_key.len()
                    && field_name.chars().all(|character| lowercase_key.contains(character))
            };
            if let Some(field_name) = RAFT_FIELDS.into_iter().find(resembles_key) {
                return Err(format!("`{key}` is not a field; print `{field_name}`"));
            }
        }
        Ok(())
    }

    fn event_kind(&self) -> Result<EventKind<String>, String> {
        // A `message` that is text belongs to the logging library.
        let message =
            self.get("message").and_then(Value::as_object).map(|fields| Object { fields, field_prefix: "message." });
        Ok(match (self.get("event").and_then(normalized_keyword).as_deref(), message) {
            (Some("send"), Some(message)) => EventKind::Send(message.message(self.node("node")?, message.node("to")?)?),
            (Some("receive" | "recv"), Some(message)) => {
                EventKind::Receive(message.message(message.node("from")?, self.node("node")?)?)
            }
            (Some("send" | "receive"), None) => {
                return Err("`message` is missing; print an object with a `type`".into());
            }
            (_, Some(_)) => return Err(r#"a `message` needs an `event`; print "send" or "receive""#.into()),
            (Some("start" | "restart"), _) => EventKind::Start,
            (Some("stop" | "crash"), _) => EventKind::Stop,
            (Some("apply"), _) => {
                EventKind::Apply(self.required("index", "the index of the applied entry", integer)?)
            }
            _ => EventKind::State,
        })
    }

    fn message(&self, from: String, to: String) -> Result<Message<String>, String> {
        let expected_types = r#""vote", "pre_vote", "append" or "snapshot", with "_answer" for a response"#;
        let (kind, is_answer) = self.required("type", expected_types, message_type)?;
        let entry_count =
            |value: &Value| terms(value).map_or_else(|| integer(value), |terms| terms.len().try_into().ok());
        Ok(Message {
            kind,
            is_answer,
            from,
            to,
            term: self.number("term")?,
            index: self.optional("index", "indexes counted from 1, and 0 for an empty log", integer)?,
            log_term: self.number("log_term")?,
            entries: self.optional("entries", "their number, or a list of their terms", entry_count)?,
            terms: self.get("entries").and_then(terms).unwrap_or_default(),
            commit: self.number("commit")?,
            ok: self.optional("ok", "true or false", boolean)?,
        })
    }
}
