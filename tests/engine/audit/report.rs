//! Collects the faults that an audit finds, the statements that it has reached, and the cases that it skips.

use crate::seeds::is_quick;
use raftwerk::session::Session;
use std::collections::{BTreeMap, BTreeSet};

/// The share of fewer cases than this depends too much on chance to be limited.
const LIMITED_CASES_MIN: u64 = 100;

/// A kind of case that an audit cannot check, and the share of its cases that may be of this kind.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Exemption {
    pub reason: &'static str,
    pub percent_max: u64,
}

#[derive(Clone, Copy, Default)]
struct SkipCount {
    skipped: u64,
    cases: u64,
}

#[derive(Clone, Copy, Default)]
struct Share {
    part: u64,
    cases: u64,
}

#[derive(Default)]
pub struct Report {
    /// For each kind of fault, its count and its shortest example with that example's position.
    faults: BTreeMap<String, (u32, u64, String)>,
    /// For each kind of statement, its first example.
    reached: BTreeMap<String, String>,
    skips: BTreeMap<Exemption, SkipCount>,
    shares: BTreeMap<&'static str, Share>,
    /// The costly checks that have been made.
    checked: BTreeSet<String>,
}

impl Report {
    pub fn reach(&mut self, kind: &str, example: impl FnOnce() -> String) {
        if !self.reached.contains_key(kind) {
            self.reached.insert(kind.to_owned(), example());
        }
    }

    /// Counts a case, and returns `is_skipped`. Call this for the checked cases too, since they determine the share.
    pub fn skips(&mut self, exemption: Exemption, is_skipped: bool) -> bool {
        let count = self.skips.entry(exemption).or_default();
        count.cases += 1;
        count.skipped += u64::from(is_skipped);
        is_skipped
    }

    /// Counts a case for a share that the report prints.
    pub fn count(&mut self, name: &'static str, is_included: bool) {
        let share = self.shares.entry(name).or_default();
        share.cases += 1;
        share.part += u64::from(is_included);
    }

    /// Whether a case comes up for the first time.
    pub fn is_new(&mut self, case: String) -> bool {
        self.checked.insert(case)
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

    pub fn has_faults(&self) -> bool {
        !self.faults.is_empty()
    }

    /// Fails if there is a fault, if too many cases were skipped, or if a full sweep never reached an expected
    /// statement. `--nocapture` shows an example of each statement, and the numbers of skipped cases.
    pub fn finish(self, expected: impl Iterator<Item = String>) {
        for (kind, example) in &self.reached {
            println!("{kind}: {example}");
        }
        for (name, Share { part, cases }) in self.shares {
            println!("SHARE {part} of {cases}: {name}");
        }
        let mut excesses = Vec::new();
        for (Exemption { reason, percent_max }, SkipCount { skipped, cases }) in self.skips {
            let line = format!("SKIPPED {skipped} of {cases} (at most {percent_max}%): {reason}");
            println!("{line}");
            if cases >= LIMITED_CASES_MIN && 100 * skipped > percent_max * cases {
                excesses.push(line);
            }
        }
        let faults =
            self.faults.iter().map(|(kind, (count, _, example))| format!("FAULT {count} × {kind}\n    {example}"));
        let unreached = expected
            .filter(|kind| !is_quick() && !self.reached.contains_key(kind))
            .map(|kind| format!("UNREACHED {kind}"));
        let lines: Vec<String> = faults.chain(excesses).chain(unreached).collect();
        assert!(lines.is_empty(), "\n{}", lines.join("\n"));
    }
}

#[test]
#[should_panic(expected = "SKIPPED 6 of 100")]
fn an_audit_fails_if_it_skips_more_than_its_share() {
    let mut report = Report::default();
    for case in 0..100 {
        report.skips(Exemption { reason: "an example", percent_max: 5 }, case < 6);
    }
    report.finish(std::iter::empty());
}
