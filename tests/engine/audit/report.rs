//! Collects the faults that an audit finds, and the statements that it has reached.

use crate::seeds::is_quick;
use raftwerk::session::Session;
use std::collections::BTreeMap;

#[derive(Default)]
pub struct Report {
    /// For each kind of fault, its count and its shortest example with that example's position.
    faults: BTreeMap<String, (u32, u64, String)>,
    /// For each kind of statement, its first example.
    reached: BTreeMap<String, String>,
}

impl Report {
    pub fn reach(&mut self, kind: &str, example: impl FnOnce() -> String) {
        if !self.reached.contains_key(kind) {
            self.reached.insert(kind.to_owned(), example());
        }
    }

    pub fn fault(&mut self, session: &Session, kind: String, detail: impl FnOnce() -> String) {
        let (count, position, example) = self.faults.entry(kind).or_insert((0, u64::MAX, String::new()));
        *count += 1;
        if session.position() < *position {
            let mut past = session.clone();
            past.forget_ahead();
            let (seed, link) = (session.base().seed, past.run().to_link());
            (*position, *example) = (session.position(), format!("seed {seed}: {}\n    #{link}", detail()));
        }
    }

    /// Fails if there is a fault, or if a full sweep never reached an expected statement.
    /// `--nocapture` shows an example of each.
    pub fn finish(self, expected: impl Iterator<Item = String>) {
        for (kind, example) in &self.reached {
            println!("{kind}: {example}");
        }
        let faults =
            self.faults.iter().map(|(kind, (count, _, example))| format!("FAULT {count} × {kind}\n    {example}"));
        let unreached = expected
            .filter(|kind| !is_quick() && !self.reached.contains_key(kind))
            .map(|kind| format!("UNREACHED {kind}"));
        let lines: Vec<String> = faults.chain(unreached).collect();
        assert!(lines.is_empty(), "\n{}", lines.join("\n"));
    }
}
