//! What must stay the same when the logs of a real cluster are added to, renamed, reordered, joined or cut.

use crate::trace::encodings::{gzip, with_marks};
use crate::trace::files::{
    Files, assert_no_failures, cluster, import, line_ms, ms_of_day, recordings, subsets, try_import,
};
use raftwerk::internal::report::{ElectionRow, SectionReport, log_report as report};
use raftwerk::raft::RoleKind;
use raftwerk::trace::{EventKind, Import, Note, ReadError, Trace};
use regex::Regex;

/// Two nodes may log the same change this far apart, because some log whole seconds.
const SLACK_MS: f64 = 1_000.0;

/// Runs a check on each recording. It returns its complaints.
fn check_recordings(check: impl Fn(&Files) -> Vec<String>) {
    let failures_of =
        |name: String| check(&cluster(&name)).into_iter().map(move |failure| format!("{name}: {failure}"));
    assert_no_failures(&recordings().into_iter().flat_map(failures_of).collect::<Vec<_>>());
}

fn rows(import: &Import) -> Vec<ElectionRow> {
    report(import).into_iter().flat_map(|section| section.elections).collect()
}

fn file_names(files: &Files) -> Vec<&str> {
    files.iter().map(|(name, _)| name.as_str()).collect()
}

/// The times between which a row's outage lies. One that lasts until the log ends has no end.
fn outage_ms(files: &Files, row: &ElectionRow) -> (f64, f64) {
    // A node that restarts learns only then of an election that happened while it was down.
    let last_in_office = row.max_between.as_ref().filter(|_| row.cause == "restart").map(|interval| &interval.from);
    let end_ms = if row.leader.is_some() { line_ms(files, &row.at) } else { f64::INFINITY };
    (line_ms(files, last_in_office.or(row.cause_at.as_ref()).unwrap_or(&row.at)), end_ms)
}

/// The times of each outage in the table, and of each that ended without an election and so is only a hint.
fn reported_outages_ms(files: &Files, sections: &[SectionReport]) -> impl Iterator<Item = (f64, f64)> {
    let rows = sections.iter().flat_map(|section| &section.elections);
    let hints = sections.iter().flat_map(|section| &section.hints).filter(|hint| hint.standing.is_some());
    let hinted_ms = hints.map(|hint| (line_ms(files, &hint.evidence[0]), line_ms(files, &hint.evidence[1])));
    rows.map(|row| outage_ms(files, row)).chain(hinted_ms)
}

#[test]
fn adding_a_log_removes_an_outage_only_if_that_node_was_running_then() {
    check_recordings(|all_files| {
        let with_findings = |files: Files| (report(&import(&files)), files);
        let reports: Vec<_> = subsets(all_files).map(with_findings).collect();
        let mut failures = Vec::new();
        for (fewer_sections, fewer_files) in &reports {
            for (more_sections, more_files) in reports.iter().filter(|(_, files)| files.len() == fewer_files.len() + 1)
            {
                let added: Vec<_> = more_files.iter().filter(|file| !fewer_files.contains(file)).collect();
                let [(added_name, added_log)] = added[..] else { continue };
                let added_end_ms = added_log.lines().rev().find_map(ms_of_day).expect("a time");
                for row in
                    fewer_sections.iter().flat_map(|section| &section.elections).filter(|row| row.cause_at.is_some())
                {
                    let (start_ms, end_ms) = outage_ms(fewer_files, row);
                    let is_kept = reported_outages_ms(more_files, more_sections)
                        .any(|(from_ms, to_ms)| from_ms <= end_ms + SLACK_MS && start_ms <= to_ms + SLACK_MS);
                    // A later leader is a fact. Only the lack of one at the end can be disproved.
                    let may_be_disproved = row.leader.is_none() && added_end_ms > start_ms;
                    if !is_kept && !may_be_disproved {
                        failures.push(format!("{added_name} removes {:?} of {:?}", row.cells, file_names(fewer_files)));
                    }
                }
            }
        }
        failures
    });
}

#[test]
fn adding_a_log_never_removes_a_violation() {
    let vote = Regex::new(r"(?m)^(.* cast MsgVote for )\w+(.*\n)").expect("a regex");
    let mut planted_count = 0;
    for name in recordings() {
        let mut all_files = cluster(&name);
        let Some((voter, log)) = all_files.iter_mut().find(|(_, log)| vote.is_match(log)) else { continue };
        *log = vote.replace(log, "${0}${1}abcdef$2").into_owned();
        let voter = voter.clone();
        planted_count += 1;
        for files in subsets(&all_files).filter(|files| file_names(files).contains(&voter.as_str())) {
            let mut faults = report(&import(&files)).into_iter().flat_map(|section| section.faults);
            assert!(faults.any(|fault| fault.code == "two_votes"), "{name} {:?}", file_names(&files));
        }
    }
    assert!(planted_count > 0);
}

/// The findings, without the names of nodes and files.
fn findings(import: &Import) -> Vec<String> {
    let describe_row = |row: &ElectionRow| {
        let bounds_ms = (row.leaderless_min_ms, row.leaderless_max_ms);
        format!("term {:?} at {:?}: {}, {bounds_ms:?}, {}", row.term, row.time, row.cause, row.may_follow_unlisted)
    };
    let describe = |section: SectionReport| {
        let mut hints: Vec<_> = section.hints.iter().map(|hint| hint.code).collect();
        hints.sort_unstable();
        let counts = format!("{} nodes, {} violations, {hints:?}", section.nodes.len(), section.violations);
        section.elections.iter().map(describe_row).chain([counts]).collect::<Vec<_>>()
    };
    report(import).into_iter().flat_map(describe).collect()
}

/// Describes the first difference from the findings of the original files.
fn difference(change: &str, expected: &[String], result: Result<Import, ReadError>) -> Option<String> {
    let actual = result.map_or_else(|error| vec![error.to_string()], |import| findings(&import));
    let first_difference = expected.iter().zip(&actual).find(|(expected, actual)| expected != actual);
    (expected != actual).then(|| format!("{change}: {first_difference:?}"))
}

#[test]
fn the_order_and_the_names_of_the_files_do_not_change_the_findings() {
    check_recordings(|files| {
        let renamed = |name: fn(usize) -> String| -> Files {
            files.iter().enumerate().map(|(index, (_, log))| (name(index), log.clone())).collect()
        };
        let changes = [
            ("reversed", files.iter().rev().cloned().collect()),
            ("names in reverse order", renamed(|index| format!("server-{}.txt", 9 - index))),
            ("one folder each", renamed(|index| format!("host{index}/raft.log"))),
            ("in a folder named like a log", renamed(|index| format!("raft.log.d/{index}.txt"))),
            ("the same name", renamed(|_| "raft.log".into())),
        ];
        let expected = findings(&import(files));
        changes.iter().filter_map(|(change, files)| difference(change, &expected, try_import(files, ""))).collect()
    });
}

#[test]
fn a_copy_of_a_file_does_not_change_the_findings_whatever_its_name() {
    check_recordings(|files| {
        let expected = findings(&import(files));
        let check_copies = |prefix: &str| {
            let copies = files.iter().map(|(name, log)| (format!("{prefix}{name}"), log.clone()));
            let with_copies: Files = files.iter().cloned().chain(copies).collect();
            difference(&format!("copied to {prefix:?}"), &expected, try_import(&with_copies, ""))
        };
        ["", "copy of ", "backup/"].into_iter().filter_map(check_copies).collect()
    });
}

#[test]
fn a_copy_does_not_change_the_findings_however_it_was_saved() {
    check_recordings(|files| {
        let expected = findings(&import(files));
        let (name, log) = &files[0];
        let [utf16, ..] = with_marks(log);
        let copies = [("gzip", gzip(log.as_bytes())), ("UTF-16", utf16), ("CRLF", log.replace('\n', "\r\n").into())];
        let check_copy = |(form, copy): &(&str, Vec<u8>), copy_name: &str| {
            let originals = files.iter().map(|(name, log)| (name.as_str(), log.as_bytes()));
            let with_copy: Vec<_> = originals.chain([(copy_name, copy.as_slice())]).collect();
            difference(&format!("{form} as {copy_name}"), &expected, try_import(&with_copy, ""))
        };
        copies.iter().flat_map(|copy| [check_copy(copy, name), check_copy(copy, "backup")]).flatten().collect()
    });
}

/// A tool that reads a file backwards also reverses the lines that have the same time. One that sorts by time does not.
#[test]
fn the_newest_line_may_come_first_whatever_the_order_of_equal_times() {
    let below_ms = Regex::new(r"(:\d\d\.\d{3})\d+").expect("a regex");
    let whole_ms = |line: &str| ms_of_day(&below_ms.replace(line, "$1"));
    check_recordings(|files| {
        let newest_first = |keeps_ties: bool| -> Files {
            let reorder = |(name, log): &(String, String)| {
                let mut lines: Vec<_> = log.lines().filter_map(|line| Some((whole_ms(line)?, line))).collect();
                if !keeps_ties {
                    lines.reverse();
                }
                lines.sort_by(|(one_ms, _), (other_ms, _)| other_ms.total_cmp(one_ms));
                (name.clone(), lines.iter().flat_map(|(_, line)| [*line, "\n"]).collect())
            };
            files.iter().map(reorder).collect()
        };
        let leaders_and_violations = |import: &Import| {
            let violation_count: usize = report(import).iter().map(|section| section.violations).sum();
            (rows(import).iter().filter_map(|row| row.term).collect::<Vec<_>>(), violation_count)
        };
        let expected = leaders_and_violations(&import(files));
        let check_order = |keeps_ties: bool| {
            let actual = try_import(&newest_first(keeps_ties), "").map(|import| leaders_and_violations(&import));
            (actual.as_ref().ok() != Some(&expected))
                .then(|| format!("ties kept: {keeps_ties}: {actual:?}, not {expected:?}"))
        };
        [false, true].into_iter().filter_map(check_order).collect()
    });
}

/// The refusal advises separate files, which give the expected findings.
#[test]
fn joined_files_give_the_same_findings_or_are_refused() {
    check_recordings(|files| {
        let expected = findings(&import(files));
        let check_join = |first: usize| {
            let logs = files[first..].iter().chain(&files[..first]).map(|(_, log)| log.as_str());
            match try_import(&[("all.log", logs.collect::<String>())], "") {
                Err(ReadError::MixedServers { .. }) => None,
                result => difference(&format!("joined from {}", files[first].0), &expected, result),
            }
        };
        (0..files.len()).filter_map(check_join).collect()
    });
}

/// Cuts the chosen files after their last line among the first `event_count` events of the trace.
fn cut(files: &Files, whole: &Import, trace: &Trace, event_count: usize, is_chosen: impl Fn(&str) -> bool) -> Files {
    let cut_file = |(name, log): &(String, String)| {
        let locations = trace.events[..event_count].iter().map(|event| whole.locate(event.line));
        let last_line = locations.filter(|location| location.file == name).map(|location| location.line).max();
        let line_count = if is_chosen(name) { last_line? as usize } else { usize::MAX };
        Some((name.clone(), log.split_inclusive('\n').take(line_count).collect()))
    };
    files.iter().filter_map(cut_file).collect()
}

/// Whether the campaign in this line is won before its node next times out.
fn is_won(whole: &Import, trace: &Trace, file: &str, line: u32) -> bool {
    let mut later_events = trace.events.iter().filter(|event| {
        let location = whole.locate(event.line);
        location.file == file && location.line > line
    });
    let is_leader = |role| role == Some(RoleKind::Leader);
    later_events
        .find(|event| is_leader(event.now.role) || matches!(event.what, EventKind::Note(Note::Timeout { .. })))
        .is_some_and(|event| is_leader(event.now.role))
}

/// The definite claims about cut files that the whole files contradict.
fn contradictions(files: &Files, whole: &Import, whole_rows: &[ElectionRow], cut_files: &Files) -> Vec<String> {
    let cut_import = match try_import(cut_files, "") {
        Err(ReadError::Nothing) => return Vec::new(),
        result => result.expect("a log"),
    };
    let mut failures = Vec::new();
    for section in report(&cut_import) {
        failures.extend(section.faults.iter().map(|fault| fault.text.clone()));
        for row in &section.elections {
            let is_invented = row.term.is_some() && whole_rows.iter().all(|whole_row| whole_row.term != row.term);
            let hides_leader = row.min_between.as_ref().is_some_and(|interval| {
                let inside_ms = line_ms(files, &interval.from) + SLACK_MS..line_ms(files, &interval.to) - SLACK_MS;
                let mut elections = whole_rows.iter().filter(|whole_row| whole_row.leader.is_some());
                elections.any(|election| inside_ms.contains(&line_ms(files, &election.at)))
            });
            let whole_row = whole_rows.iter().find(|whole_row| row.term.is_some() && whole_row.term == row.term);
            let are_bounds_disjoint = whole_row.is_some_and(|whole_row| {
                let exceeds = |one: &ElectionRow, other: &ElectionRow| {
                    one.leaderless_min_ms.zip(other.leaderless_max_ms).is_some_and(|(min_ms, max_ms)| min_ms > max_ms)
                };
                exceeds(row, whole_row) || exceeds(whole_row, row)
            });
            failures.extend((is_invented || hides_leader || are_bounds_disjoint).then(|| format!("{:?}", row.cells)));
        }
        for event in section.ending.iter().flat_map(|ending| &ending.events) {
            let is_hopeless = 2 * event.unreachable.len() >= section.nodes.len();
            let Some(at) = event.at.as_ref().filter(|_| is_hopeless) else { continue };
            if whole.sections.iter().any(|section| is_won(whole, &section.trace, &at.file, at.line)) {
                failures.push(format!("it won, but: {}", event.text));
            }
        }
    }
    failures
}

/// The cuts are just before and after each change of leader, where a claim is most easily premature.
#[test]
fn cutting_logs_adds_no_claim_that_the_whole_logs_contradict() {
    const EVENTS_BEFORE_ELECTION: [usize; 5] = [0, 1, 3, 6, 12];
    check_recordings(|files| {
        let whole = import(files);
        let (whole_rows, mut failures) = (rows(&whole), Vec::new());
        for (section, section_report) in whole.sections.iter().zip(report(&whole)) {
            for row in section_report.elections.iter().skip(1) {
                let before_election = EVENTS_BEFORE_ELECTION.map(|distance| row.at.event.saturating_sub(distance));
                for event_count in before_election.into_iter().chain(row.cause_at.as_ref().map(|at| at.event + 1)) {
                    let all_cut = cut(files, &whole, &section.trace, event_count, |_| true);
                    let winner_cut = cut(files, &whole, &section.trace, event_count, |name| name == row.at.file);
                    for cut_files in [all_cut, winner_cut] {
                        let claims = contradictions(files, &whole, &whole_rows, &cut_files);
                        failures.extend(claims.iter().map(|claim| format!("cut at event {event_count}: {claim}")));
                    }
                }
            }
        }
        failures
    });
}
