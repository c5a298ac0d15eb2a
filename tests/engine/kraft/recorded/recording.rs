//! Reads the recordings. `README.md` describes their format.

use flate2::read::GzDecoder;
use serde::Deserialize;
use serde_json::Value;
use std::collections::BTreeMap;
use std::io::{BufRead, BufReader};

/// A node's state, by field name.
pub type NodeState = BTreeMap<String, Value>;

#[derive(Deserialize)]
pub struct Recording {
    pub name: String,
    pub nodes: u8,
    pub seed: u64,
    pub settings: Settings,
    pub steps: Vec<Step>,
    /// Present if the last step differs under behaviour 2.
    pub finding: Option<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Settings {
    pub election_timeout_ms: u32,
    pub fetch_timeout_ms: u32,
    pub election_backoff_max_ms: u32,
    pub request_timeout_ms: u32,
    pub retry_backoff_ms: u32,
    pub fetch_max_wait_ms: u32,
    pub linger_ms: u32,
    pub observers: Vec<u8>,
    pub voters_from: String,
    #[serde(default)]
    pub auto_join: bool,
    #[serde(default)]
    pub moved: Vec<u8>,
    #[serde(default)]
    pub snapshot_every: u32,
}

/// An action and Kafka's reaction to it.
#[derive(Deserialize)]
pub struct Step {
    #[serde(flatten)]
    pub action: Action,
    #[serde(default)]
    pub lose: Vec<String>,
    pub ok: Option<bool>,
    #[serde(default)]
    pub sent: Vec<String>,
    /// The fields that changed, by node.
    #[serde(default)]
    pub state: BTreeMap<u8, NodeState>,
}

#[derive(Debug, Deserialize)]
#[serde(tag = "do", rename_all = "snake_case")]
pub enum Action {
    Start,
    Wait { t: u64 },
    Deliver { id: String },
    Crash { node: u8 },
    Restart { node: u8 },
    Wipe { node: u8 },
    Shutdown { node: u8, timeout: u32 },
    Write { node: u8, count: u8 },
    Resign { node: u8 },
    Snapshot { node: u8 },
    Add { node: u8, voter: u8 },
    Remove { node: u8, voter: u8 },
}

/// Parses a gzipped file with one recording per line.
pub fn read(file: &[u8]) -> Vec<Recording> {
    let parse = |line: String| serde_json::from_str(&line).expect("a valid recording");
    BufReader::new(GzDecoder::new(file)).lines().map(|line| parse(line.expect("a gzipped text file"))).collect()
}
