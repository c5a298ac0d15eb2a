//! The report and the replay agree with what `record-outage.mjs` did to real clusters, whichever logs are given.

use crate::trace::files::{Files, assert_no_failures, cluster, import, path, recorded_outages, replay_of, subsets};
use crate::trace::files::{line_ms, ms_of_day};
use raftwerk::internal::page::logs::scene;
use raftwerk::internal::report::{ElectionRow, log_report as report};
use raftwerk::raft::RoleKind;
use std::collections::BTreeSet;

/// etcd's Raft library logs whole seconds in its text layout.
const RESOLUTION_MS: f64 = 1_000.0;

/// A leader that the servers reported. A node is given as the name of its log file.
struct Leadership {
    file: String,
    term: u32,
    /// When the script began to take down the leader, or the follower without which it had no majority.
    ended_ms: Option<f64>,
    /// When the script let it run again after freezing it.
    resumed_ms: Option<f64>,
}

struct Truth {
    leaderships: Vec<Leadership>,
    /// The nodes that run when the logs end.
    survivors: BTreeSet<String>,
    end_ms: f64,
}

impl Truth {
    fn read(name: &str, node_count: usize) -> Self {
        let (mut leaderships, mut survivors, mut end_ms) = (Vec::<Leadership>::new(), BTreeSet::new(), 0.0);
        for line in std::fs::read_to_string(path(name).join("truth.txt")).expect(name).lines().skip(1) {
            let time_ms = ms_of_day(line).expect("a time");
            match line.split_whitespace().collect::<Vec<_>>()[1..] {
                ["start", node] => _ = survivors.insert(format!("{node}.log")),
                ["SIGCONT", node] => {
                    let file = format!("{node}.log");
                    if let Some(leadership) = leaderships.last_mut().filter(|last| last.file == file) {
                        leadership.resumed_ms = Some(time_ms);
                    }
                    survivors.insert(file);
                }
                ["SIGKILL" | "SIGTERM" | "SIGSTOP", node] => {
                    survivors.remove(&format!("{node}.log"));
                    let leadership = leaderships.last_mut().expect("a leader");
                    if !survivors.contains(&leadership.file) || 2 * survivors.len() <= node_count {
                        leadership.ended_ms.get_or_insert(time_ms);
                    }
                }
                ["status:", node, "leads", "term", term] => {
                    let term = term.parse().expect("a term");
                    leaderships.push(Leadership {
                        file: format!("{node}.log"),
                        term,
                        ended_ms: None,
                        resumed_ms: None,
                    });
                }
                ["end"] => end_ms = time_ms,
                _ => panic!("{name}: {line}"),
            }
        }
        Self { leaderships, survivors, end_ms }
    }

    /// Whether one of the files is from a node that witnessed the end.
    fn has_survivor(&self, files: &Files) -> bool {
        files.iter().any(|(file, _)| self.survivors.contains(file))
    }
}

/// Runs a check on each subset of each recording's logs. It returns its complaints.
fn check_recordings(check: impl Fn(&Truth, &Files) -> Vec<String>) {
    let mut failures = Vec::new();
    for name in recorded_outages() {
        let all_files = cluster(&name);
        let truth = Truth::read(&name, all_files.len());
        for files in subsets(&all_files) {
            let file_names: Vec<_> = files.iter().map(|(file, _)| file).collect();
            failures.extend(check(&truth, &files).iter().map(|failure| format!("{name} {file_names:?}: {failure}")));
        }
    }
    assert_no_failures(&failures);
}

fn rows(files: &Files) -> Vec<ElectionRow> {
    let sections = report(&import(files));
    assert!(sections.iter().all(|section| section.violations == 0));
    sections.into_iter().flat_map(|section| section.elections).collect()
}

#[test]
fn the_table_ends_without_a_leader_if_a_survivor_saw_the_cluster_end_so() {
    check_recordings(|truth, files| {
        let last_row = rows(files).pop();
        let is_leaderless = last_row.as_ref().is_some_and(|row| row.leader.is_none());
        // A hashicorp/raft follower does not log its new leader, so only that leader's log shows a recovery.
        let is_wrong = match truth.leaderships.last().expect("a leader") {
            Leadership { ended_ms: Some(_), .. } => truth.has_survivor(files) && !is_leaderless,
            Leadership { file, .. } => is_leaderless && files.iter().any(|(name, _)| name == file),
        };
        Vec::from_iter(is_wrong.then(|| format!("the last row is {:?}", last_row.map(|row| row.cells))))
    });
}

#[test]
fn each_leader_whose_log_is_given_has_its_row() {
    check_recordings(|truth, files| {
        let rows = rows(files);
        let is_missing = |leadership: &&Leadership| {
            let has_row = |row: &ElectionRow| row.term == Some(leadership.term) && row.leader.is_some();
            let is_exact = |row: &ElectionRow| !row.cells[2].contains("earlier");
            files.iter().any(|(file, _)| *file == leadership.file)
                && !rows.iter().any(|row| has_row(row) && (!is_exact(row) || row.at.file == leadership.file))
        };
        truth.leaderships.iter().filter(is_missing).map(|missing| format!("no row for term {}", missing.term)).collect()
    });
}

#[test]
fn the_bounds_of_an_outage_fit_the_time_of_its_fault() {
    check_recordings(|truth, files| {
        let mut failures = Vec::new();
        for row in rows(files) {
            let is_earlier = |leadership: &&Leadership| row.term.is_none_or(|term| leadership.term < term);
            let Some(previous) = truth.leaderships.iter().rfind(is_earlier) else { continue };
            let outage_start_ms = previous.ended_ms.unwrap_or(truth.end_ms);
            let [proven_from_ms, possible_from_ms] = [&row.min_between, &row.max_between]
                .map(|interval| interval.as_ref().map(|interval| line_ms(files, &interval.from)));
            // A leader that is asked to stop may stay in office for a while, and hand it over. One that resumes after a
            // freeze looks like another leadership to its followers.
            let is_first_successor =
                row.term == Some(previous.term + 1) && !row.may_follow_unlisted && !row.cause.starts_with("shutdown");
            if proven_from_ms.is_some_and(|from_ms| from_ms + RESOLUTION_MS < outage_start_ms)
                || is_first_successor
                    && possible_from_ms.is_some_and(|from_ms| from_ms > outage_start_ms + RESOLUTION_MS)
            {
                failures.push(format!("{:?}", row.cells));
            }
        }
        failures
    });
}

#[test]
fn the_replay_shows_no_leader_while_survivors_campaign_in_an_outage() {
    check_recordings(|truth, files| {
        let import = import(files);
        let (mut replay, clock) = (replay_of(&import), import.sections[0].clock.expect("a clock"));
        let campaigns = replay.turns.clone().into_iter().filter(|turn| turn.role == Some(RoleKind::Candidate));
        let mut failures = Vec::new();
        for campaign in campaigns {
            replay.go_to(campaign.event + 1);
            let time = clock.time(replay.now_us());
            let now_ms = ms_of_day(&time).expect("a time");
            let has_ended = |term| {
                truth.leaderships.iter().filter(|leadership| leadership.term == term).any(|leadership| {
                    leadership.ended_ms.is_some_and(|ms| ms < now_ms)
                        && leadership.resumed_ms.is_none_or(|ms| now_ms < ms)
                })
            };
            let nodes = scene(&replay).nodes;
            let old_leaders = nodes.iter().filter(|node| node.role == Some(RoleKind::Leader) && has_ended(node.term));
            failures.extend(old_leaders.map(|node| format!("{} still leads at {time}", node.label)));
        }
        failures.truncate(1);
        failures
    });
}

#[test]
fn only_a_leader_that_froze_and_resumed_gets_a_hint() {
    check_recordings(|truth, files| {
        let has_resumed = truth.leaderships.iter().any(|leadership| leadership.resumed_ms.is_some());
        let has_hint = report(&import(files))[0].hints.iter().any(|hint| hint.code == "unheard_leader");
        let is_wrong = if has_resumed { !has_hint && files.len() == truth.survivors.len() } else { has_hint };
        Vec::from_iter(is_wrong.then(|| format!("hint: {has_hint}")))
    });
}
