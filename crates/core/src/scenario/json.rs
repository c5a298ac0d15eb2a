//! Reads and writes a [`Run`] as a JSON scenario file. Errors name the field at fault, as in `commands[0].step`.
//!
//! The JSON is that of the *wire* types in [`v1`], which are converted to and from the simulation's types.

use super::plain::plain;
use super::run::Run;
use super::v1;
use super::validate::{Code, InputError};
use crate::sim::Command;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::error::Category;
use serde_path_to_error::Track;

/// The maximum size of the input, in bytes.
const TEXT_BYTES_MAX: usize = 8_000_000;
/// The maximum lengths of an error's path and message, in characters.
const PATH_CHARS_MAX: usize = 120;
const MESSAGE_CHARS_MAX: usize = 600;

impl Run {
    /// Reads a scenario file. Its `behaviour` field is the revision of the simulator's rules. If the file omits it, a
    /// revision is chosen when a session opens the run, so save or share that session's run instead of this one.
    ///
    /// # Errors
    /// [`InputError`] if it is not JSON, lacks a field, has an unknown one, or is invalid.
    pub fn from_json(text: &str) -> Result<Self, InputError> {
        Self::read("file", text)
    }

    /// Like [`from_json`](Self::from_json). Errors that belong to no field have the path `root_path`.
    pub fn read(root_path: &str, text: &str) -> Result<Self, InputError> {
        let text = text.trim_start_matches('\u{feff}');
        let scenario = read_json(root_path, text).or_else(|error| {
            // Files from before version 1.0 have obsolete fields. If one caused the error, try again without them.
            let upgraded_text = v1::upgrade_file(text, &error.path).ok_or(error)?;
            read_json(root_path, &upgraded_text)
        })?;
        let run = run_from_wire(scenario)?;
        Ok(match omits_behaviour(text) {
            false => run,
            true if run.is_recorded() || sets_no_op_on_demand(text) => run.with_unspecified_behaviour(),
            true => run.with_unspecified_behaviour().with_no_op_on_demand(),
        })
    }

    /// The scenario file.
    ///
    /// # Panics
    /// Never: every run has a JSON form.
    #[must_use]
    pub fn to_json(&self) -> String {
        serde_json::to_string_pretty(&run_to_wire(self)).expect("every run has a JSON form")
    }
}

/// [`v1::Scenario`] cannot distinguish an omitted `behaviour` from its default.
fn omits_behaviour(text: &str) -> bool {
    #[derive(Deserialize)]
    struct Header {
        behaviour: Option<u16>,
    }
    matches!(serde_json::from_str(text), Ok(Header { behaviour: None }))
}

fn sets_no_op_on_demand(text: &str) -> bool {
    let scenario: serde_json::Value = serde_json::from_str(text).unwrap_or_default();
    scenario.pointer("/protocol/classic/rules/no_op_on_demand").is_some()
}

/// Deserialises JSON text. Errors that belong to no field have the path `root_path`.
///
/// # Errors
/// As with [`Run::from_json`](super::Run::from_json).
pub fn read_json<T: DeserializeOwned>(root_path: &str, text: &str) -> Result<T, InputError> {
    if text.len() > TEXT_BYTES_MAX {
        return Err(InputError::new(
            Code::TooMuch,
            root_path,
            format!("the text is longer than {TEXT_BYTES_MAX} bytes"),
        ));
    }
    let mut reader = serde_json::Deserializer::from_str(text);
    let mut path_tracker = Track::new();
    let value = T::deserialize(serde_path_to_error::Deserializer::new(&mut reader, &mut path_tracker));
    value.and_then(|value| reader.end().map(|()| value)).map_err(|error| {
        let mut message = error.to_string();
        if error.classify() != Category::Data {
            return InputError::new(Code::Shape, root_path, format!("invalid JSON: {message}"));
        }
        // The path already locates the error.
        message.truncate(message.rfind(" at line ").unwrap_or(message.len()));
        let mut path = path_tracker.path().to_string();
        // Serde's list of all expected names does not help a user who mistyped a field. Conditions are few, and their
        // names are easily guessed wrong, so their list stays.
        if !path.starts_with("condition") {
            message.truncate(message.find(", expected one of").unwrap_or(message.len()));
        }
        if path == "." {
            path.clear();
        }
        if let Some(key) = unknown_variant_key(text, &message, &error) {
            path = if path.is_empty() { key.to_owned() } else { format!("{path}.{key}") };
        }
        let path = if path.is_empty() { root_path } else { &path };
        // The path and the message quote untrusted input, which `plain` sanitises and shortens.
        InputError::new(Code::Shape, plain(path, PATH_CHARS_MAX), plain(&message, MESSAGE_CHARS_MAX))
    })
}

/// The name of an unknown enum variant, if it is the key of an object, like `paxos` in `"protocol": {"paxos": {}}`.
/// Serde's path ends at `protocol`, so the caller appends the key.
fn unknown_variant_key<'a>(text: &str, message: &'a str, error: &serde_json::Error) -> Option<&'a str> {
    let (name, _) = message.strip_prefix("unknown variant `")?.split_once('`')?;
    let text_after_error = text.lines().nth(error.line().checked_sub(1)?)?.get(error.column()..)?;
    text_after_error.trim_start().starts_with(':').then_some(name)
}

/// Converts a deserialised scenario to a run, and validates it.
pub fn run_from_wire(scenario: v1::Scenario) -> Result<Run, InputError> {
    let run = v1::run_in(scenario)?;
    run.validate()?;
    Ok(run)
}

pub fn run_to_wire(run: &Run) -> v1::Scenario {
    v1::run_out(run)
}

/// Reads a command. Whether its nodes exist is checked when it is performed.
pub fn command_from_wire(command: &v1::Command) -> Result<Command, InputError> {
    v1::command_in("command", command)
}

pub fn command_to_wire(command: Command) -> v1::Command {
    v1::command_out(command)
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
            assert_eq!(Run::from_json(text).map_err(|error| error.path).err().as_deref(), Some(path), "{text}");
        }
    }
}
