//! Describes the canonical form of the JSON-lines format, and generates `docs/trace.schema.json` from it. The reader,
//! `readers::json`, also accepts common variations.

#![expect(dead_code, reason = "only the schema of these types is used")]

use crate::wire::{Event, Kind};
use schemars::JsonSchema;
use schemars::generate::SchemaSettings;

/// A node: a number or a name.
#[derive(JsonSchema)]
#[serde(untagged)]
enum Name {
    Number(u64),
    Text(String),
}

/// What a node is in its term.
#[derive(JsonSchema)]
#[serde(rename_all = "snake_case")]
enum Role {
    Follower,
    PreCandidate,
    Candidate,
    Leader,
}

/// The entries in a message: how many, or the term of each.
#[derive(JsonSchema)]
#[serde(untagged)]
enum Entries {
    Count(u32),
    Terms(Vec<u32>),
}

/// A message.
#[derive(JsonSchema)]
struct Message {
    #[serde(rename = "type")]
    kind: Kind,
    /// Who sent it; where it is sent, that is the node of the line.
    from: Option<Name>,
    /// Who gets it; where it is received, that is the node of the line.
    to: Option<Name>,
    term: Option<u32>,
    /// In a request for a vote the candidate's last entry, with entries the one before them, in an answer the last one that
    /// matches.
    index: Option<u64>,
    /// The term of the entry at `index`.
    log_term: Option<u32>,
    entries: Option<Entries>,
    /// The leader's commit index.
    commit: Option<u64>,
    /// In an answer: whether the vote was granted, or the entries were taken.
    ok: Option<bool>,
    /// A number that a request and its response share.
    id: Option<u64>,
}

/// A line. All fields but the node may be left out. Indices count from 1.
#[derive(JsonSchema)]
struct Line {
    node: Name,
    /// In seconds, since whenever. Without it, lines happen in the order in which they stand.
    time: Option<f64>,
    event: Option<Event>,
    role: Option<Role>,
    term: Option<u32>,
    /// Whom it voted for in this term; "" for nobody, or 0 if no node has that number.
    vote: Option<Name>,
    /// The leader that it knows.
    leader: Option<Name>,
    commit: Option<u64>,
    /// The index of its last entry.
    last: Option<u64>,
    /// The term of its last entry.
    last_term: Option<u32>,
    /// The terms of all its entries.
    log: Option<Vec<u32>>,
    /// Who votes; without it, all nodes of the file.
    voters: Option<Vec<Name>>,
    /// The entry that is applied.
    index: Option<u64>,
    message: Option<Message>,
    /// Anything for people to read.
    text: Option<String>,
    /// Whether the request is sent on a disabled link.
    cut: Option<bool>,
}

#[test]
fn the_schema_in_docs_is_that_of_the_types() {
    let schema = SchemaSettings::draft2020_12().into_generator().into_root_schema_for::<Line>().to_value();
    let expected_json = serde_json::to_string_pretty(&schema).expect("a schema is JSON") + "\n";
    crate::generated_files::check("docs/trace.schema.json", &expected_json);
}
