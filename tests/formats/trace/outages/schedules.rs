//! Real clusters under random schedules of faults, which `record-outage.mjs --seed` has recorded. Each is cut at every
//! second, in each subset of its logs, and the report is compared with what the servers' status APIs said.
//!
//! `RAFTWERK_SCHEDULES` names another folder of such recordings.

use crate::trace::files::{Files, assert_no_failures, cluster, clusters_in, ms_of_day, path, subsets, try_import};
use raftwerk::internal::report::{Citation, ElectionRow, SectionReport, log_report as report};
use raftwerk::trace::ReadError;
use regex::Regex;
use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::LazyLock;

/// etcd's text layout has whole seconds, and a status is up to one poll old.
const SLACK_MS: f64 = 1_200.0;

fn overlaps(one: &Range<f64>, other: &Range<f64>) -> bool {
    one.start <= other.end && other.start <= one.end
}

fn widened(period_ms: &Range<f64>) -> Range<f64> {
    period_ms.start - SLACK_MS..period_ms.end + SLACK_MS
}

/// The lines of `status.txt`, each with the period in which it held.
struct Status(Vec<(Range<f64>, String)>);

impl Status {
    fn read(name: &str) -> Self {
        let text = std::fs::read_to_string(path(name).join("status.txt")).expect(name);
        let lines: Vec<_> = text.lines().map(|line| (ms_of_day(line).expect("a time"), line)).collect();
        Self(
            lines.array_windows().map(|[(from_ms, line), (to_ms, _)]| (*from_ms..*to_ms, (*line).to_owned())).collect(),
        )
    }

    /// Whether `subject`, which is `leader` or a server, names a leader well within the period.
    fn has_leader_during(&self, subject: &str, period_ms: &Range<f64>) -> bool {
        let inside_ms = period_ms.start + SLACK_MS..period_ms.end - SLACK_MS;
        let names_leader =
            |line: &str| !["none", "down"].iter().any(|word| line.contains(&format!(" {subject}={word}")));
        !inside_ms.is_empty()
            && self.0.iter().any(|(held_ms, line)| overlaps(held_ms, &inside_ms) && names_leader(line))
    }

    /// The periods without a leader, after the first election.
    fn outages_ms(&self) -> Vec<Range<f64>> {
        let has_leader = |(_, line): &(Range<f64>, String)| !line.contains("leader=none");
        let periods = self.0.chunk_by(|one, other| has_leader(one) == has_leader(other));
        let outages = periods.filter(|lines| !has_leader(&lines[0])).skip(1);
        outages.map(|lines| lines[0].0.start..lines[lines.len() - 1].0.end).collect()
    }
}

/// A line of a log. One without a time has that of the line after it.
struct Line {
    at_ms: f64,
    end_offset: usize,
    is_complaint: bool,
}

fn lines(log: &str) -> Vec<Line> {
    static COMPLAINT: LazyLock<Regex> = LazyLock::new(|| {
        Regex::new("is starting a new election|timeout reached, (re)?starting election|quorum is not active|failed to contact quorum")
            .expect("a regex")
    });
    let (mut at_ms, mut start_offset) = (f64::INFINITY, log.len());
    let read = |text: &str| {
        let end_offset = start_offset;
        (at_ms, start_offset) = (ms_of_day(text).unwrap_or(at_ms), start_offset - text.len());
        Line { at_ms, end_offset, is_complaint: COMPLAINT.is_match(text) }
    };
    let mut lines: Vec<_> = log.split_inclusive('\n').rev().map(read).collect();
    lines.reverse();
    lines
}

/// Some of a recording's logs, up to one moment.
struct Cut<'a> {
    lines_by_file: BTreeMap<&'a str, &'a [Line]>,
    sections: &'a [SectionReport],
    status: &'a Status,
}

impl Cut<'_> {
    fn at_ms(&self, citation: &Citation) -> f64 {
        self.lines_by_file[citation.file.as_str()][citation.line as usize - 1].at_ms
    }

    fn rows(&self) -> impl Iterator<Item = &ElectionRow> {
        self.sections.iter().flat_map(|section| &section.elections)
    }

    fn row_ms(&self, row: &ElectionRow) -> Range<f64> {
        let end_ms = if row.leader.is_some() { self.at_ms(&row.at) } else { f64::INFINITY };
        self.at_ms(row.cause_at.as_ref().unwrap_or(&row.at))..end_ms
    }

    /// The file of each hint about a time without a leader, whether it is one node's own view, and that time.
    fn hints(&self) -> impl Iterator<Item = (&str, bool, Range<f64>)> {
        let hints = self.sections.iter().flat_map(|section| &section.hints).filter(|hint| hint.standing.is_some());
        hints.map(|hint| {
            let period_ms = self.at_ms(&hint.evidence[0])..self.at_ms(&hint.evidence[1]);
            (hint.at.file.as_str(), hint.standing == Some("own_view"), period_ms)
        })
    }

    fn false_statements(&self) -> Vec<String> {
        let mut failures: Vec<_> =
            self.sections.iter().flat_map(|section| &section.faults).map(|fault| fault.text.clone()).collect();
        for row in self.rows() {
            let proven_ms = row.min_between.as_ref().map(|bound| self.at_ms(&bound.from)..self.at_ms(&bound.to));
            // A last row without a lower bound would be a claim about all the time since its cause.
            let claims_end = row.leader.is_none() && row.cells[1] == "none";
            let claimed_ms = proven_ms.or(claims_end.then(|| self.row_ms(row).start..self.at_ms(&row.at)));
            if claimed_ms.is_some_and(|period_ms| self.status.has_leader_during("leader", &period_ms)) {
                failures.push(format!("the cluster had a leader: {:?}", row.cells));
            }
        }
        for (file, _, period_ms) in self.hints().filter(|&(_, is_own_view, _)| is_own_view) {
            if self.status.has_leader_during(file.trim_end_matches(".log"), &period_ms) {
                failures.push(format!("{file} had a leader in {period_ms:?}"));
            }
        }
        failures
    }

    fn complains_about(&self, outage_ms: &Range<f64>) -> bool {
        self.lines_by_file.values().copied().flatten().any(|line| line.is_complaint && outage_ms.contains(&line.at_ms))
    }

    fn rows_about(&self, outage_ms: &Range<f64>) -> impl Iterator<Item = &ElectionRow> {
        self.rows().filter(|row| overlaps(&self.row_ms(row), &widened(outage_ms)))
    }

    fn reports(&self, outage_ms: &Range<f64>) -> bool {
        self.rows_about(outage_ms).next().is_some()
            || self.hints().any(|(_, _, period_ms)| overlaps(&period_ms, &widened(outage_ms)))
    }
}

/// `last-rows-2.1.txt` has a line for each subset, such as `n1,n3 20-31 58-58`. It lists the seconds since the start at
/// which the table of release 2.1 ended without a leader.
fn had_last_row_in_2_1(last_rows: &str, files: &Files, second: u32) -> bool {
    let subset: Vec<_> = files.iter().map(|(file, _)| file.trim_end_matches(".log")).collect();
    let mut words = last_rows
        .lines()
        .map(|line| line.split(' '))
        .find_map(|mut words| (words.next()? == subset.join(",")).then_some(words))
        .into_iter()
        .flatten();
    words.any(|range| {
        let (first, last) = range.split_once('-').expect("a range");
        (first.parse().expect("a second")..=last.parse().expect("a second")).contains(&second)
    })
}

/// Whether each node that complains in this outage is one that the leader has removed. Its log then looks the same
/// whether the others run or not, and gives only a hint.
fn only_removed_nodes_complain(cut: &Cut<'_>, files: &Files, outage_ms: &Range<f64>) -> bool {
    let logs = files
        .iter()
        .map(|(file, log)| &log[..cut.lines_by_file[file.as_str()].last().map_or(0, |line| line.end_offset)]);
    let changes = logs.flat_map(str::lines).filter(|line| line.contains("updating configuration"));
    let Some(configuration) = changes.max_by_key(|line| ms_of_day(line).map(f64::to_bits)) else { return false };
    cut.lines_by_file.iter().all(|(file, lines)| {
        let address = format!("Address:10.0.{}.2:", &file[1..2]);
        !configuration.contains(&address)
            || !lines.iter().any(|line| line.is_complaint && outage_ms.contains(&line.at_ms))
    })
}

#[derive(Debug, Default)]
struct Counts {
    cuts: usize,
    /// The real outages of whole recordings that a log complains about, and those of them that are established.
    outages: usize,
    established_outages: usize,
    rows_of_2_1: usize,
    rows_of_2_1_for_removed_nodes: usize,
}

fn check_recording(name: &str, counts: &mut Counts) -> Vec<String> {
    let (all_files, status) = (cluster(name), Status::read(name));
    let all_lines: BTreeMap<_, _> = all_files.iter().map(|(file, log)| (file.as_str(), lines(log))).collect();
    let last_rows = std::fs::read_to_string(path(name).join("last-rows-2.1.txt")).unwrap_or_default();
    let outages_ms = status.outages_ms();
    let (start_ms, end_ms) = ((status.0[0].0.start / 1e3).floor() * 1e3, status.0[status.0.len() - 1].0.end);
    let mut failures = BTreeMap::new();
    for files in subsets(&all_files) {
        let (mut lengths, mut sections) = (Vec::new(), Vec::new());
        let moments = (1..).map(|second| (second, start_ms + f64::from(second) * 1e3));
        for (second, cut_ms) in moments.take_while(|&(_, cut_ms)| cut_ms <= end_ms) {
            let cut_lines = |file: &str| {
                let lines = &all_lines[file];
                &lines[..lines.iter().take_while(|line| line.at_ms < cut_ms).count()]
            };
            let cut_log = |(file, log): &(String, String)| {
                (file.clone(), log[..cut_lines(file).last().map_or(0, |line| line.end_offset)].to_owned())
            };
            let cut_files: Files = files.iter().map(cut_log).collect();
            let new_lengths: Vec<_> = cut_files.iter().map(|(_, log)| log.len()).collect();
            if std::mem::replace(&mut lengths, new_lengths) != lengths {
                sections = match try_import(&cut_files, "") {
                    Err(ReadError::Nothing | ReadError::File { .. }) => Vec::new(),
                    result => report(&result.expect(name)),
                };
            }
            let lines_by_file = files.iter().map(|(file, _)| (file.as_str(), cut_lines(file))).collect();
            let cut = Cut { lines_by_file, sections: &sections, status: &status };
            counts.cuts += 1;
            let mut complaints = cut.false_statements();
            for outage_ms in outages_ms.iter().filter(|outage_ms| cut.complains_about(outage_ms)) {
                complaints.extend((!cut.reports(outage_ms)).then(|| format!("the outage in {outage_ms:?} is missing")));
                if files.len() == all_files.len() && cut_ms + 1e3 > end_ms {
                    counts.outages += 1;
                    counts.established_outages +=
                        usize::from(cut.rows_about(outage_ms).any(|row| row.standing == Some("established")));
                }
            }
            if let Some(outage_ms) = outages_ms.iter().find(|outage_ms| outage_ms.contains(&cut_ms))
                && had_last_row_in_2_1(&last_rows, &files, second)
            {
                counts.rows_of_2_1 += 1;
                if cut.rows_about(outage_ms).next().is_none() {
                    let is_exempt = only_removed_nodes_complain(&cut, &files, outage_ms);
                    counts.rows_of_2_1_for_removed_nodes += usize::from(is_exempt);
                    complaints.extend((!is_exempt).then(|| format!("the outage in {outage_ms:?} has lost its row")));
                }
            }
            // A fault usually lasts for many cuts, so only the first of each kind is listed.
            for complaint in complaints {
                let subset = cut.lines_by_file.keys().copied().collect::<Vec<_>>().join(" ");
                let kind = complaint.replace(|character: char| character.is_ascii_digit(), "");
                failures
                    .entry((subset.clone(), kind))
                    .or_insert(format!("{name}, {subset}, second {second}: {complaint}"));
            }
        }
    }
    failures.into_values().collect()
}

#[test]
fn every_cut_of_a_recording_claims_only_what_was_true_and_hides_no_outage() {
    let folder = std::env::var("RAFTWERK_SCHEDULES").unwrap_or_else(|_| "recorded-schedules".into());
    let mut counts = Counts::default();
    let failures: Vec<_> = clusters_in(&folder).iter().flat_map(|name| check_recording(name, &mut counts)).collect();
    println!("{counts:#?}");
    assert_no_failures(&failures);
    assert!(counts.established_outages > 0 && counts.rows_of_2_1 > counts.rows_of_2_1_for_removed_nodes, "{counts:?}");
}
