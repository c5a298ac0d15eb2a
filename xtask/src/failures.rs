//! Finds out which tests failed, and words the commands that repeat only those.
//!
//! Each function takes the `task` that repeats its whole step, such as `test native`, and narrows it where it can.
//! Nothing is kept between runs.

use crate::process::{run, target_dir};
use crate::summary;
use anyhow::{Context, Result, ensure};
use std::collections::{BTreeMap, BTreeSet};
use std::env;
use std::ffi::OsString;
use std::io::{BufRead, BufReader};
use std::process::{self, Command, Stdio};
use std::time::Duration;

/// The environment variables that decide which cases a test tries.
const CASE_VARIABLES: [&str; 2] = ["RAFTWERK_SEEDS", "RAFTWERK_LAYOUT"];

/// Passes on the result of a step that can only be repeated as a whole.
pub(crate) fn repeatable<T>(task: &str, result: Result<T>) -> Result<T> {
    result.inspect_err(|_| summary::record_repetition(format!("cargo xtask {task}")))
}

/// Runs `cargo test`.
pub(crate) fn run_rust_tests(task: &str, command: &mut Command) -> Result<()> {
    let mut child = command.stdout(Stdio::piped()).spawn().context("cannot start cargo")?;
    let mut report = String::new();
    for line in BufReader::new(child.stdout.take().expect("it is piped")).split(b'\n') {
        let line = format!("{}\n", String::from_utf8_lossy(&line?));
        print!("{line}");
        report += &line;
    }
    let status = child.wait()?;
    if !status.success() {
        summary::record_repetition(repetition(task, command, &rust_selection(&report)));
    }
    ensure!(status.success(), "cargo failed ({status})");
    Ok(())
}

/// The names of the failed tests, or none if names cannot select all that failed.
fn rust_selection(report: &str) -> Vec<String> {
    let count = |prefix| report.lines().filter(|line| line.starts_with(prefix)).count();
    let has_crashed = count("running ") > count("test result: ");
    let lists = report.split("\nfailures:\n").skip(1);
    let names: Vec<_> = lists.flat_map(|list| list.lines().map_while(|line| line.strip_prefix("    "))).collect();
    // rustdoc splits its arguments at spaces, so it cannot select a doctest by its name.
    let has_doctest = names.iter().any(|name| name.contains(' '));
    if has_crashed || has_doctest { Vec::new() } else { names.into_iter().map(str::to_owned).collect() }
}

/// A line that `tests/results-reporter.mjs` writes.
struct NodeResult<'a> {
    is_ok: bool,
    duration: Duration,
    /// The name of the file, without `.test.mjs`.
    file: &'a str,
    /// Empty if the file failed outside its tests.
    test: &'a str,
}

impl<'a> NodeResult<'a> {
    fn parse(line: &'a str) -> Option<Self> {
        let [status, duration_ms, file, test] = line.splitn(4, '\t').collect::<Vec<_>>()[..] else { return None };
        Some(Self { is_ok: status == "pass", duration: Duration::from_millis(duration_ms.parse().ok()?), file, test })
    }
}

/// Runs the test runner of Node.js on `paths`, and notes the time that each file took.
pub(crate) fn run_node_tests(task: &str, command: &mut Command, paths: &[String]) -> Result<()> {
    let report_path = target_dir().join(format!("{task} {}.tsv", process::id()));
    command.args(["--test-reporter=./tests/results-reporter.mjs", "--test-reporter-destination"]).arg(&report_path);
    let outcome = run(command.args(paths));
    // There is no report if Node.js did not start.
    let report = fs_err::read_to_string(&report_path).unwrap_or_default();
    fs_err::remove_file(report_path).ok();

    let results: Vec<_> = report.lines().filter_map(NodeResult::parse).collect();
    let mut file_durations = BTreeMap::<_, Duration>::new();
    for result in &results {
        *file_durations.entry(result.file).or_default() += result.duration;
    }
    for (file, duration) in file_durations {
        summary::record_test_file(file, duration);
    }
    if outcome.is_err() {
        for selection in node_selections(&results) {
            summary::record_repetition(repetition(task, command, &selection));
        }
    }
    outcome
}

/// The arguments of up to two commands: one for the files that failed as a whole, and one for single tests.
fn node_selections(results: &[NodeResult]) -> Vec<Vec<String>> {
    let failures = || results.iter().filter(|result| !result.is_ok);
    let broken_files: BTreeSet<_> =
        failures().filter(|failure| failure.test.is_empty()).map(|failure| failure.file.to_owned()).collect();
    let (files, patterns): (BTreeSet<_>, Vec<_>) = failures()
        .filter(|failure| !broken_files.contains(failure.file))
        .map(|failure| (failure.file.to_owned(), name_pattern(failure.test)))
        .unzip();

    let mut selections = Vec::new();
    if !files.is_empty() {
        selections.push(files.into_iter().chain(["--name".into(), format!("'^({})$'", patterns.join("|"))]).collect());
    }
    if !broken_files.is_empty() || selections.is_empty() {
        selections.push(broken_files.into_iter().collect());
    }
    selections
}

/// A regular expression for a test's name, which can stand between a shell's single quotes.
fn name_pattern(name: &str) -> String {
    name.chars()
        .map(|character| match character {
            '\'' | '’' => ".".to_owned(),
            _ if r"\^$.|?*+()[]{}".contains(character) => format!(r"\{character}"),
            _ => character.to_string(),
        })
        .collect()
}

/// The command line for a selection of a task's tests, with the cases that `command` tried.
fn repetition(task: &str, command: &Command, selection: &[String]) -> String {
    let mut words = Vec::new();
    for variable in CASE_VARIABLES {
        let value = match command.get_envs().find(|(name, _)| *name == variable) {
            Some((_, value)) => value.map(OsString::from),
            None => env::var_os(variable),
        };
        words.extend(value.map(|value| format!("{variable}={}", value.display())));
    }
    words.push(format!("cargo xtask {task}"));
    words.extend_from_slice(selection);
    words.join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn failed_program(name: &str) -> String {
        let details = format!("---- {name} stdout ----\n    left: 1");
        format!("running 2 tests\n.F\nfailures:\n\n{details}\n\nfailures:\n    {name}\n\ntest result: FAILED.\n")
    }

    fn selections(report: &[&str]) -> Vec<String> {
        let results: Vec<_> = report.iter().map(|line| NodeResult::parse(line).unwrap()).collect();
        node_selections(&results).iter().map(|selection| selection.join(" ")).collect()
    }

    #[test]
    fn the_failed_rust_tests_of_all_programs_are_repeated_with_their_seeds() {
        let selection = rust_selection(&(failed_program("audit::votes") + &failed_program("links::open")));
        let mut command = Command::new("cargo");
        command.env("RAFTWERK_SEEDS", "full").env_remove("RAFTWERK_LAYOUT");
        assert_eq!(
            repetition("test native", &command, &selection),
            "RAFTWERK_SEEDS=full cargo xtask test native audit::votes links::open"
        );
    }

    #[test]
    fn a_crash_or_a_failed_doctest_repeats_the_whole_step() {
        for rest in ["running 3 tests\n..", &failed_program("src/lib.rs - (line 7)")] {
            assert!(rust_selection(&(failed_program("audit::votes") + rest)).is_empty(), "{rest}");
        }
    }

    #[test]
    fn failed_node_tests_are_selected_by_file_and_literal_name() {
        let report = ["fail\t9\twhy\tWhy? opens [quick]", "pass\t9\tstory\tit ends", "fail\t9\tpage\ta node's card"];
        assert_eq!(selections(&report), [r"page why --name '^(Why\? opens \[quick\]|a node.s card)$'"]);
    }

    #[test]
    fn a_file_that_fails_outside_its_tests_is_repeated_whole() {
        let report = ["fail\t9\twhy\tit opens", "fail\t0\twhy\t", "fail\t9\tpage\tit steps"];
        assert_eq!(selections(&report), ["page --name '^(it steps)$'", "why"]);
        assert_eq!(selections(&[]), [""]);
    }
}
