//! Parses single log lines. There is one *reader* for each format, and it keeps no state between lines.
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

use super::draft::Draft;
use super::error::ReadError;
use super::import::Format;
use super::timestamp;
use pattern::Pattern;
use statement::Catalogue;
use std::sync::LazyLock;

/// raft-rs precedes etcd, from which it inherited the wording of its statements.
static CATALOGUE: LazyLock<Catalogue> =
    LazyLock::new(|| Catalogue::new(&[&kafka::SYSTEM, &raft_rs::SYSTEM, &etcd::SYSTEM, &hashicorp::SYSTEM]));

/// A parsed line, with the format and the Raft group that it belongs to.
#[derive(Debug)]
pub(super) struct Reading {
    pub format: Format,
    /// The Raft group; empty if the line names none.
    pub group: String,
    pub draft: Draft,
}

#[derive(Debug)]
pub(super) struct Readers {
    patterns: Vec<Pattern>,
}

impl Readers {
    pub(super) fn new(patterns: &str) -> Result<Self, ReadError> {
        Ok(Self { patterns: Pattern::all(patterns).map_err(|(line, why)| ReadError::Pattern { line, why })? })
    }

    /// The events in a line: none for unrelated output, and an error for an invalid trace line.
    pub(super) fn read(&self, line: &str) -> Result<Vec<Reading>, String> {
        let reading = |format, group, draft: Draft| Ok(Reading { format, group, draft: draft.validate()? });
        if let Some(draft) = self.patterns.iter().find_map(|pattern| pattern.read(line)) {
            return Ok(vec![reading(Format::Pattern, String::new(), draft?)?]);
        }
        if let Some((group, draft)) = recorded::read(line) {
            return Ok(vec![reading(Format::Lines, group, draft)?]);
        }
        if let Some(draft) = etcd_state::read(line)? {
            return Ok(vec![reading(Format::Etcd, String::new(), draft)?]);
        }
        let objects = json::read(line);
        if !objects.as_ref().is_ok_and(|objects| !objects.is_empty())
            && let Some((system, start, draft)) = CATALOGUE.read(line)
        {
            let identity = draft.identity.or_else(|| identity::read(system.format, line));
            let draft = Draft { time: timestamp::of_line(line, start), identity, ..draft };
            return Ok(vec![reading(system.format, (system.group)(line).unwrap_or_default(), draft)?]);
        }
        objects?.into_iter().map(|(group, draft)| reading(Format::Lines, group, draft)).collect()
    }
}
