//! Seeded mutations of logs and patterns must not panic.

#[path = "../../../fuzz/import.rs"]
mod import;

use crate::seeds::{is_quick, seeds};
use crate::trace::files::{cluster, path};
use crate::trace::recording::{Recording, join};
use raftwerk::raft::ReplicaId;
use raftwerk::sim::{Stream, scale};
use std::fs;

const NUMBERS: [&str; 10] =
    ["0", "1", "2", "-1", "99", "9999", "4294967295", "9007199254740991", "18446744073709551615", "1e308"];
const TOKENS: [&str; 16] = [
    "\n",
    "\n\x0c",
    "\"",
    "'",
    "{",
    "}",
    "[",
    "\\",
    "...",
    "节",
    "\x1b[",
    "{node}",
    "{time:9s}",
    "=>",
    "\n=== RUN T\n",
    " ",
];

fn mutate(text: &str, below: &mut dyn FnMut(usize) -> usize) -> String {
    let mut text = text.to_owned();
    for _ in 0..below(6) {
        let at = text.floor_char_boundary(below(text.len() + 1));
        let end = text.floor_char_boundary(at + below(300));
        match below(6) {
            0 => text.replace_range(at..end, ""),
            1 => text.extend_from_within(at..end),
            2 => text.insert_str(at, TOKENS[below(TOKENS.len())]),
            _ => {
                let start = text.len() - text[at..].trim_start_matches(|it: char| !it.is_ascii_digit()).len();
                let end = text.len() - text[start..].trim_start_matches(|it: char| it.is_ascii_digit()).len();
                text.replace_range(start..end, NUMBERS[below(NUMBERS.len())]);
            }
        }
    }
    text
}

#[test]
fn mutated_logs_and_patterns_do_not_panic() {
    let cases = fs::read_dir(path("cases")).expect("the cases").flatten().filter_map(|entry| {
        let patterns = fs::read_to_string(entry.path().with_extension("patterns")).unwrap_or_default();
        Some((fs::read_to_string(entry.path()).ok()?, patterns))
    });
    let real = ["etcd-json", "etcd-text", "consul"].into_iter().flat_map(cluster).map(|(_, text)| text);
    let traces =
        [include_str!("../../trace/tikv.ndjson"), include_str!("../../trace/openraft.ndjson")].map(String::from);
    let mut samples: Vec<_> = cases.chain(real.chain(traces).map(|text| (text, String::new()))).collect();
    samples.sort();
    let mut imported = 0;
    for seed in seeds(60) {
        let mut random = Stream::of_link(seed, ReplicaId(0), ReplicaId(1));
        let mut below = |end: usize| scale(random.draw(), u32::try_from(end).expect("small")) as usize;
        for (log, patterns) in &samples {
            let first = below(log.lines().count().saturating_sub(30) + 1);
            let log = mutate(&log.split_inclusive('\n').skip(first).take(30).collect::<String>(), &mut below);
            let patterns = if patterns.is_empty() { String::new() } else { mutate(patterns, &mut below) };
            let result = std::panic::catch_unwind(|| import::import(log.as_bytes(), &patterns));
            imported += u64::from(result.unwrap_or_else(|_| panic!("seed {seed}: {patterns:?}, {log:?}")).is_some());
        }
    }
    assert!(imported * 3 > seeds(60).count() as u64 * samples.len() as u64, "the mutations reach beyond the readers");
}

/// Whole recordings, so that the checks of messages have the start of the cluster and the ids pair up.
#[test]
fn mutated_recordings_reach_the_checks_of_messages_without_a_panic() {
    let mut codes = std::collections::BTreeSet::new();
    for seed in seeds(150) {
        let mut random = Stream::of_link(seed, ReplicaId(0), ReplicaId(1));
        let mut below = |end: usize| scale(random.draw(), u32::try_from(end).expect("small")) as usize;
        let mut lines = Recording::new(seed % 8, "", 250).lines(true);
        for _ in 0..below(12) {
            let place = below(lines.len());
            let (line, field) = (&mut lines[place].1, ["term\":", "index\":", "commit\":", "entries\":["][below(4)]);
            let Some(start) = line.rfind(field).map(|at| at + field.len()) else { continue };
            let end = line.len() - line[start..].trim_start_matches(|it: char| it.is_ascii_digit()).len();
            line.replace_range(start..end, NUMBERS[below(NUMBERS.len())]);
        }
        let log = if seed % 2 == 0 { join(&lines) } else { mutate(&join(&lines), &mut below) };
        let result = std::panic::catch_unwind(|| import::import(log.as_bytes(), ""));
        codes.extend(result.unwrap_or_else(|_| panic!("seed {seed}")).into_iter().flatten());
    }
    assert!(is_quick() || codes.len() >= 6, "{codes:?}");
}
