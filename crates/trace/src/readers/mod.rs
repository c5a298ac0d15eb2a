//! Parses single log lines. There is one *reader* for each format, and earlier lines do not affect its result.
//!
//! The user's own patterns are tried first, then the JSON formats, and then the log messages of Kafka, raft-rs, etcd
//! and hashicorp/raft.

mod etcd;
mod etcd_state;
mod hashicorp;
mod identity;
mod json;
mod kafka;
mod pattern;
mod raft_rs;
pub(super) mod recorded;
mod statement;

use crate::error::ReadError;
use crate::format::Format;
use crate::parsed_line::{ParsedLine, check_readable};
use crate::timestamp;
use pattern::Patterns;
use statement::Catalogue;
use std::sync::LazyLock;

/// The log messages of all built-in systems. The first match wins, so raft-rs precedes etcd, whose wording it
/// inherited.
static CATALOGUE: LazyLock<Catalogue> =
    LazyLock::new(|| Catalogue::new(&[&kafka::GRAMMAR, &raft_rs::GRAMMAR, &etcd::GRAMMAR, &hashicorp::GRAMMAR]));

/// A parsed line, with the format and the Raft group that it belongs to.
#[derive(Debug)]
pub(super) struct Reading {
    pub format: Format,
    /// The Raft group; empty if the line names none.
    pub group: String,
    pub parsed_line: ParsedLine,
}

#[derive(Debug)]
pub(super) struct Readers {
    pub patterns: Patterns,
}

impl Readers {
    pub(super) fn new(patterns: &str) -> Result<Self, ReadError> {
        Ok(Self { patterns: Patterns::compile(patterns)? })
    }

    /// The events in a line: none for unrelated output, and an error for an invalid trace line.
    pub(super) fn read(&mut self, line: &str) -> Result<Vec<Reading>, String> {
        let validated_reading = |format, group: String, parsed_line: ParsedLine| {
            check_readable(&group)?;
            Ok(Reading { format, group, parsed_line: parsed_line.validate()? })
        };
        if let Some(parsed_line) = self.patterns.read(line) {
            return Ok(vec![validated_reading(Format::Pattern, String::new(), parsed_line?)?]);
        }
        if let Some((group, parsed_line)) = recorded::read(line) {
            return Ok(vec![validated_reading(Format::Lines, group, parsed_line)?]);
        }
        if let Some(parsed_line) = etcd_state::read(line)? {
            return Ok(vec![validated_reading(Format::Etcd, String::new(), parsed_line)?]);
        }
        // A JSON error is reported only if the line is no built-in log message either.
        let json_lines = json::read(line);
        if !json_lines.as_ref().is_ok_and(|json_lines| !json_lines.is_empty())
            && let Some((grammar, message_start, parsed_line)) = CATALOGUE.read(line)
        {
            let identity = parsed_line.identity.or_else(|| identity::read(grammar.format, line));
            let parsed_line = ParsedLine { time: timestamp::of_line(line, message_start), identity, ..parsed_line };
            return Ok(vec![validated_reading(
                grammar.format,
                (grammar.find_group)(line).unwrap_or_default(),
                parsed_line,
            )?]);
        }
        json_lines?
            .into_iter()
            .map(|(group, parsed_line)| validated_reading(Format::Lines, group, parsed_line))
            .collect()
    }
}
