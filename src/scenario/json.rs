//! Records as JSON: for files, the gallery and people.

use super::plain::plain;
use super::record::Record;
use super::v1;
use super::validate::{Code, InputError, validate};
use crate::sim::Command;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::error::Category;
use serde_path_to_error::Track;

/// The longest text that is read, in bytes.
const TEXT_MAX: usize = 8_000_000;
/// The longest path and the longest sentence of an error, in characters.
const PATH_SHOWN: usize = 120;
const SAYS_SHOWN: usize = 600;

/// Reads a scenario file. If it omits `behaviour`, opening the record selects the revision of the rules, so save or
/// share the session's record instead of this one.
///
/// # Errors
/// [`InputError`] if it is not JSON, misses a field, has one too many, or says something that cannot be.
pub fn from_json(text: &str) -> Result<Record, InputError> {
    read_scenario("file", text)
}

/// Like [`from_json`]. Errors that belong to no field carry the name `what`.
///
/// # Errors
/// As with [`from_json`].
pub fn read_scenario(what: &str, text: &str) -> Result<Record, InputError> {
    let record = from_current(
        read_json(what, text).or_else(|error| read_json(what, &v1::upgrade_file(text, &error.path).ok_or(error)?))?,
    )?;
    Ok(if omits_behaviour(text) { record.with_unspecified_behaviour() } else { record })
}

/// [`v1::Scenario`] cannot distinguish an omitted `behaviour` from its default.
fn omits_behaviour(text: &str) -> bool {
    #[derive(Deserialize)]
    struct Header {
        behaviour: Option<u16>,
    }
    matches!(serde_json::from_str(text), Ok(Header { behaviour: None }))
}

/// Reads a command. Whether its cluster has whom it names, whoever carries it out says.
///
/// # Errors
/// As with [`from_json`].
pub fn command_from_json(text: &str) -> Result<Command, InputError> {
    into_command(&read_json("command", text)?)
}

/// Reads anything that has a JSON form. Errors that are of no field carry the name `what`.
///
/// # Errors
/// As with [`from_json`].
pub fn read_json<T: DeserializeOwned>(what: &str, text: &str) -> Result<T, InputError> {
    if text.len() > TEXT_MAX {
        return Err(InputError::new(Code::TooMuch, what, format!("the text is longer than {TEXT_MAX} bytes")));
    }
    let mut reader = serde_json::Deserializer::from_str(text);
    let mut track = Track::new();
    let value = T::deserialize(serde_path_to_error::Deserializer::new(&mut reader, &mut track));
    value.and_then(|value| reader.end().map(|()| value)).map_err(|error| {
        let mut says = error.to_string();
        if error.classify() != Category::Data {
            return InputError::new(Code::Shape, what, format!("invalid JSON: {says}"));
        }
        // Where a field is, its path says.
        says.truncate(says.rfind(" at line ").unwrap_or(says.len()));
        // The parser's list of all fields says nothing to whoever mistyped one.
        says.truncate(says.find(", expected one of").unwrap_or(says.len()));
        let mut path = track.path().to_string();
        if path == "." {
            path.clear();
        }
        if let Some(key) = unknown_key(text, &says, &error) {
            path = if path.is_empty() { key.to_owned() } else { format!("{path}.{key}") };
        }
        let path = if path.is_empty() { what } else { &path };
        // It quotes what it was given.
        InputError::new(Code::Shape, plain(path, PATH_SHOWN), plain(&says, SAYS_SHOWN))
    })
}

/// The name of an unknown variant if it is an object's key, such as a misspelt command. The tracked path ends before it.
fn unknown_key<'a>(text: &str, message: &'a str, error: &serde_json::Error) -> Option<&'a str> {
    let (name, _) = message.strip_prefix("unknown variant `")?.split_once('`')?;
    let rest = text.lines().nth(error.line().checked_sub(1)?)?.get(error.column()..)?;
    rest.trim_start().starts_with(':').then_some(name)
}

/// Reads a record from the types that JSON and the JavaScript package have.
///
/// # Errors
/// [`InputError`] if it says something that cannot be.
pub fn into_record(wire: v1::Scenario) -> Result<Record, InputError> {
    from_current(wire.into())
}

pub(crate) fn from_current(wire: v1::CurrentScenario) -> Result<Record, InputError> {
    let record = v1::into_record(wire)?;
    validate(&record)?;
    Ok(record)
}

/// Reads a command from the types that JSON and the JavaScript package have. Whether its cluster has whom it names, whoever
/// carries it out says.
///
/// # Errors
/// [`InputError`] if it says something that cannot be.
pub fn into_command(wire: &v1::Command) -> Result<Command, InputError> {
    v1::command_in("command", wire)
}

/// A record as the types of version 1.1, which lack later options such as `pipelining`. [`to_json`] keeps them all.
#[must_use]
pub fn to_wire(record: &Record) -> v1::Scenario {
    to_current(record).into()
}

pub(crate) fn to_current(record: &Record) -> v1::CurrentScenario {
    v1::out(record)
}

/// A command as the types that JSON and the JavaScript package have.
#[must_use]
pub fn command_to_wire(command: Command) -> v1::Command {
    v1::command_out(command)
}

/// Writes a record, for people to read.
///
/// # Panics
/// Never: every record has a JSON form.
#[must_use]
pub fn to_json(record: &Record) -> String {
    serde_json::to_string_pretty(&v1::out(record)).expect("every record has a JSON form")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_error_names_its_field() {
        for (text, path) in [
            (r#"{"format":1}"#, "file"),
            (r#"{"format":1,"protocol":{"classic":{}},"replicas":"x"}"#, "replicas"),
            (r#"{"format":1,"protocol":{"classic":{"heartbeat_ms":-1}}}"#, "protocol.classic.heartbeat_ms"),
            (r#"{"format":1,"protocol":{"classic":{}},"names":["a","b\"]}",3]}"#, "names[2]"),
            ("{\"format\":1,\n\"protocol\":{\"kraft\":{}},\n\"commands\":[{\"step\":\"1\"}]}", "commands[0]"),
            (r#"{"format":1,"protocol":{"classic":{}},"nodes":3}"#, "nodes"),
            (r#"{"format":1,"protocol":{"paxos":{}}}"#, "protocol.paxos"),
            (r#"{"format":1,"protocol":{"classic":{"reads":"fast"}}}"#, "protocol.classic.reads"),
            (r#"{"format":1,"protocol":{"classic":{}}} x"#, "file"),
            (r#"{"format":1,"protocol":{"classic":{}},"seed":"18446744073709551616"}"#, "seed"),
        ] {
            assert_eq!(from_json(text).map_err(|error| error.path).err().as_deref(), Some(path), "{text}");
        }
    }
}
