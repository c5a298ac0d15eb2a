//! Traces of real clusters: parsing, the order of events, and the violations that the checker finds.

mod cases;
mod clusters;
mod collectors;
mod damaged;
mod diagnoses;
mod encodings;
mod endings;
mod files;
mod formats;
mod hashicorp;
mod histories;
mod mutations;
mod operator_logs;
mod outages;
mod own_raft;
mod pasted;
mod recorded;
mod recording;
mod relations;
mod script;
mod servers;
mod simulated;
mod student;
mod test_output;
mod unproven;
mod unseen_input;

use crate::seeds::{is_quick, seeds};
use raftwerk::internal::page::logs::{narration, plain, scene};
use raftwerk::raft::ReplicaId;
use raftwerk::sim::{Stream, scale};
use raftwerk::trace::{Fault, FaultKind};
use serde_json::Value;
use student::{Cluster, Mistake};

fn faults(lines: &[String]) -> Vec<Fault> {
    let import = files::text(lines.join("\n"));
    assert_eq!(import.unread, []);
    import.sections.iter().flat_map(files::faults).collect()
}

/// Whether a mistake is called what it is.
fn fits(mistake: Mistake, fault: FaultKind) -> bool {
    match mistake {
        Mistake::VotesTwice | Mistake::ForgetsItsVote => matches!(fault, FaultKind::VotedTwice { .. }),
        Mistake::ComparesNoLogs => matches!(fault, FaultKind::VotedForOlderLog { .. }),
        Mistake::KeepsItsVote => matches!(fault, FaultKind::KeptVote { .. }),
        Mistake::CountsLateVotes => matches!(fault, FaultKind::LedWithoutMajority { .. }),
        Mistake::IgnoresHigherTerms => matches!(fault, FaultKind::IgnoredTerm { .. }),
        Mistake::ObeysOldLeaders => matches!(fault, FaultKind::ObeyedOldLeader { .. }),
        Mistake::ChecksNoEntryBefore => matches!(fault, FaultKind::TookWithoutMatch { .. }),
        Mistake::AlwaysCuts => matches!(fault, FaultKind::CutLog { .. }),
        Mistake::TakesCommitWhole => matches!(fault, FaultKind::CommittedTooFar { .. }),
        Mistake::CommitsOldTerms => matches!(fault, FaultKind::CommittedOldTerm { .. }),
        Mistake::MatchesItsOwnLog => matches!(fault, FaultKind::CommittedWithoutMajority { .. }),
        Mistake::ForgetsItsTerm => matches!(fault, FaultKind::ForgotTerm { .. }),
        Mistake::ForgetsItsLog => matches!(fault, FaultKind::ForgotLog { .. }),
        Mistake::AppliesTwice => matches!(fault, FaultKind::AppliedOutOfOrder { .. }),
    }
}

/// A node that was removed may never hear of it, so only the leader knows who votes.
#[test]
fn the_voters_are_read_from_the_leader_and_a_change_is_narrated() {
    let lines = [
        r#"{"node":1,"role":"follower","term":2,"voters":[1,2,3]}"#,
        r#"{"node":2,"role":"leader","term":2,"voters":[1,2,3]}"#,
        r#"{"node":3,"role":"follower","term":2,"voters":[1,2,3]}"#,
        r#"{"node":2,"role":"leader","term":2,"voters":[2,3]}"#,
    ];
    let mut replay = files::replay_of(&files::text(lines.join("\n")));
    replay.go_to(3);
    assert_eq!((replay.new_voters(), scene(&replay).observers), (None, 0));
    replay.go_to(replay.moment(true));
    assert_eq!(replay.position(), 4, "it is worth a stop");
    let told = plain(&replay.trace, &narration(&replay).brief);
    assert_eq!(told, "Node 2 has a new configuration: node 2, node 3.");
    let scene = scene(&replay);
    let apart: Vec<_> = scene.nodes.iter().filter(|node| node.is_observer).map(|node| node.id).collect();
    assert_eq!(apart, [ReplicaId(0)]);
}

#[test]
fn a_correct_raft_has_no_findings() {
    for seed in seeds(200) {
        let mut cluster = Cluster::new(seed, None);
        (0..1_500).for_each(|_| cluster.step());
        let found = faults(&cluster.lines);
        assert_eq!(found, [], "seed {seed}: {}", found.first().map_or("", |it| &cluster.lines[it.line as usize - 1]));
    }
}

/// What a program might not print: a kind of event, or what a line says of its node.
fn is_printed(line: &str, without: u32) -> Option<String> {
    let mut line: Value = serde_json::from_str(line).expect("JSON");
    let event = line["event"].as_str().unwrap_or("state");
    let kind = line["message"]["type"].as_str().unwrap_or("");
    let kinds = ["vote", "vote_answer", "append", "append_answer"];
    let place = kinds.iter().position(|it| *it == kind).map_or_else(
        || 8 + ["start", "apply", "state"].iter().position(|it| *it == event).expect("one of these"),
        |place| place + if event == "send" { 0 } else { 4 },
    );
    if without >> place & 1 > 0 {
        return None;
    }
    let fields = line.as_object_mut().expect("an object");
    for (place, field) in (11..).zip(["role", "term", "commit", "log"]) {
        if without >> place & 1 > 0 {
            fields.remove(field);
        }
    }
    Some(line.to_string())
}

#[test]
fn omitted_events_omitted_fields_and_a_missing_start_cause_no_findings() {
    let mut wrong = Vec::new();
    for seed in seeds(1_000) {
        let mut cluster = Cluster::new(seed, None);
        (0..700).for_each(|_| cluster.step());
        let mut random = Stream::of_link(seed, ReplicaId(5), ReplicaId(6));
        let start = scale(random.draw(), 3) * scale(random.draw(), 200);
        // Each of them is missing in one trace of four.
        let without = scale(random.draw(), 1 << 15) & scale(random.draw(), 1 << 15);
        let lines = cluster.lines.iter().skip(start as usize);
        let kept: Vec<String> = lines.filter_map(|line| is_printed(line, without)).collect();
        let found = if kept.is_empty() { Vec::new() } else { faults(&kept) };
        if let Some(first) = found.first() {
            wrong.push(format!(
                "seed {seed}, from {start}, without {without:015b}: {:?} {}",
                first,
                kept[first.line as usize - 1]
            ));
        }
    }
    assert!(wrong.is_empty(), "{} seeds: {}", wrong.len(), wrong.join("\n"));
}

#[test]
fn each_common_bug_is_found_at_the_first_line_that_shows_it() {
    let all = [
        Mistake::VotesTwice,
        Mistake::ComparesNoLogs,
        Mistake::KeepsItsVote,
        Mistake::CountsLateVotes,
        Mistake::IgnoresHigherTerms,
        Mistake::ObeysOldLeaders,
        Mistake::ChecksNoEntryBefore,
        Mistake::AlwaysCuts,
        Mistake::TakesCommitWhole,
        Mistake::CommitsOldTerms,
        Mistake::MatchesItsOwnLog,
        Mistake::ForgetsItsVote,
        Mistake::ForgetsItsTerm,
        Mistake::ForgetsItsLog,
        Mistake::AppliesTwice,
    ];
    let mut report = Vec::new();
    for mistake in all {
        let (mut shown, mut found, mut first) = (0, 0, String::new());
        for seed in seeds(100) {
            let mut cluster = Cluster::new(seed, Some(mistake));
            for _ in 0..3_000 {
                cluster.step();
                if cluster.guilty.is_some_and(|line| cluster.lines.len() > line as usize) {
                    break;
                }
            }
            let Some(guilty) = cluster.guilty else { continue };
            shown += 1;
            let faults = faults(&cluster.lines);
            let is_first = faults.first().is_some_and(|it| it.line == guilty);
            if is_first && faults.iter().any(|it| it.line == guilty && fits(mistake, it.wrong)) {
                found += 1;
            } else if first.is_empty() {
                first =
                    format!("seed {seed}, line {guilty}: {:?}\n{}", faults.first(), cluster.lines[guilty as usize - 1]);
            }
        }
        if (shown < 5 && !is_quick()) || found < shown {
            report.push(format!("{mistake:?}: {found} of {shown}; {first}"));
        }
    }
    assert!(report.is_empty(), "{}", report.join("\n"));
}
