//! The state table, in which the user describes the state that a run starts in, with one row for each node.
//!
//! Cells hold the text as it was typed, even if it is invalid, and an empty cell stands for a default. Links store a
//! table in this form. [`evaluate`](super::evaluate) turns it into a run.

use crate::raft::REPLICAS_MAX;
use crate::scenario::document::Document;
use crate::scenario::link::LinkError;
use crate::scenario::v1::DocumentKind;
use crate::scenario::{Code, InputError, Run};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Column {
    Name,
    /// The term of each entry, as in `1 1 2`.
    Log,
    Term,
    Vote,
    Commit,
    /// The leader's nextIndex for this node.
    Next,
    /// The leader's matchIndex for this node.
    Match,
    /// The time left on the election timer, in milliseconds.
    Timeout,
    /// The node's side of a network partition, from 1.
    Side,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Role {
    #[default]
    Follower,
    Candidate,
    Leader,
    Crashed,
    /// Running, but outside the voter set.
    Spare,
}

/// The state of one node.
#[derive(Clone, Debug, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Row {
    pub role: Role,
    /// Whether the user has left the role open; see [`Self::chosen_role`]. It is false if a stored row lacks the field.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    any_role: bool,
    cells: BTreeMap<Column, String>,
    /// The network delay from this node to each other node, as typed. The key is the other node's row.
    pub delays: BTreeMap<usize, String>,
}

impl Default for Row {
    fn default() -> Self {
        Self { role: Role::Follower, any_role: true, cells: BTreeMap::new(), delays: BTreeMap::new() }
    }
}

impl PartialEq for Row {
    fn eq(&self, other: &Self) -> bool {
        self.starts_like(other) && self.chosen_role() == other.chosen_role()
    }
}

impl Row {
    /// The role that the user has chosen. Without one, the node starts as a follower, but the [search for a
    /// history](super::history) may leave it in any role.
    #[must_use]
    pub fn chosen_role(&self) -> Option<Role> {
        Some(self.role).filter(|&role| role != Role::Follower || !self.any_role)
    }

    pub fn choose_role(&mut self, role: Option<Role>) {
        (self.role, self.any_role) = (role.unwrap_or_default(), role.is_none());
    }

    /// Whether both rows give a node the same initial state. A default role equals a chosen "follower".
    pub fn starts_like(&self, other: &Self) -> bool {
        (self.role, &self.cells, &self.delays) == (other.role, &other.cells, &other.delays)
    }

    #[must_use]
    pub fn get(&self, column: Column) -> &str {
        self.cells.get(&column).map_or("", String::as_str)
    }

    pub fn set(&mut self, column: Column, text: impl Into<String>) {
        self.cells.insert(column, text.into());
        self.cells.retain(|_, text| !text.is_empty());
    }
}

/// A state table: the user's description of each node's log, term, vote and role at the start of a run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Table {
    /// The protocol, its settings and the seed, encoded as the URL fragment of an otherwise empty run.
    settings: String,
    pub rows: Vec<Row>,
    /// Whether it was taken from a run in which the membership changed or a disk was lost.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(super) voters_changed: bool,
}

impl Document for Table {
    const KIND: DocumentKind = DocumentKind::StateTable;

    fn links(&mut self) -> impl Iterator<Item = &mut String> {
        std::iter::once(&mut self.settings)
    }
}

impl Table {
    /// Empty nodes with the settings of a run.
    #[must_use]
    pub fn empty(run: &Run) -> Self {
        let mut table =
            Self { settings: String::new(), rows: vec![Row::default(); run.replicas.into()], voters_changed: false };
        table.set_settings(run);
        table
    }

    pub const fn has_fixed_voters(&self) -> bool {
        !self.voters_changed
    }

    pub fn set_settings(&mut self, run: &Run) {
        let Run { seed, links, client, replicas, .. } = *run;
        let settings =
            Run { links, client, extensions: run.extensions.clone(), ..Run::new(run.protocol.clone(), replicas, seed) };
        self.settings = settings.with_current_rules().to_link();
    }

    #[must_use]
    pub fn settings(&self) -> Run {
        Run::from_link(&self.settings).ok().flatten().unwrap_or_else(Run::newcomer)
    }

    /// The network delay between the nodes in two rows. An empty cell takes the value of the opposite direction.
    #[must_use]
    pub fn delay(&self, from: usize, to: usize) -> Option<&str> {
        let delay_text =
            |from: usize, to| self.rows[from].delays.get(&to).map(|text| text.trim()).filter(|text| !text.is_empty());
        delay_text(from, to).or_else(|| delay_text(to, from))
    }

    /// The URL fragment that opens this table in the editor.
    ///
    /// # Errors
    /// If the table is too large for a link.
    pub fn link(&self) -> Result<String, LinkError> {
        self.encode()
    }

    pub fn from_link(fragment: &str) -> Result<Option<Self>, LinkError> {
        let Some(table) = Self::decode(fragment)? else { return Ok(None) };
        Run::from_link(&table.settings)?.ok_or(LinkError::Damaged)?;
        if !(1..=REPLICAS_MAX.into()).contains(&table.rows.len()) {
            return Err(InputError::new(Code::Range, "rows", format!("expected 1 to {REPLICAS_MAX} nodes")).into());
        }
        Ok(Some(table))
    }
}
