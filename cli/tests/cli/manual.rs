//! The examples in the manual's pages about the command and about logs.

use crate::recorder::{empty_directory, run_in};
use crate::{Finished, raftwerk};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

const CLI: &str = include_str!("../../../docs/reference/cli.md");
const GUIDE: &str = include_str!("../../../docs/guides/logs.md");
const FORMATS: &str = include_str!("../../../docs/reference/traces.md");

fn code_blocks(page: &'static str, language: &str) -> Vec<&'static str> {
    page.split("```").skip(1).step_by(2).filter_map(|block| block.strip_prefix(language)?.strip_prefix('\n')).collect()
}

fn words(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// A directory with the files that the examples name.
fn example_files(name: &str) -> PathBuf {
    let directory = empty_directory(name);
    fs::copy("../scenarios/figure-8d.json", directory.join("scenario.json")).unwrap();
    fs::copy("../docs/tutorials/run.log", directory.join("run.log")).unwrap();
    for log in ["n1.log", "n2.log", "n3.log", "n4.log"] {
        fs::copy(Path::new("../tests/trace/data/etcd-json").join(log), directory.join(log)).unwrap();
    }
    for (file, text) in ["own.log", "patterns.txt"].into_iter().zip(code_blocks(FORMATS, "text")) {
        fs::write(directory.join(file), text).unwrap();
    }
    fs::create_dir_all(directory.join("src/labrpc")).unwrap();
    directory
}

/// Runs a line as a shell would. Single quotes enclose one argument.
fn run_line(directory: &Path, line: &str) -> Finished {
    let mut command = Command::new(env!("CARGO_BIN_EXE_raftwerk"));
    for (index, part) in line.strip_prefix("raftwerk ").expect(line).split('\'').enumerate() {
        command.args(if index % 2 == 1 { vec![part] } else { part.split_whitespace().collect() });
    }
    run_in(directory, &mut command)
}

#[test]
fn every_example_of_the_command_runs() {
    let directory = example_files("manual-commands");
    let lines: Vec<_> = code_blocks(CLI, "sh").into_iter().flat_map(str::lines).collect();
    assert!(lines.len() > 10);
    for line in lines {
        let result = run_line(&directory, line);
        // The lab's sample has a planted bug.
        assert_eq!(result.status, i32::from(line.contains("run.log")), "{line}: {}", result.stderr);
        assert!(!result.stdout.is_empty(), "{line}");
    }
}

#[test]
fn the_guide_quotes_real_elections() {
    let result = run_line(&example_files("manual-elections"), "raftwerk trace n1.log n2.log n3.log n4.log");
    for row in code_blocks(GUIDE, "text")[0].lines() {
        assert!(words(&result.stdout).contains(&words(row)), "{row}");
    }
}

#[test]
fn the_guide_quotes_the_violation_in_the_example_log() {
    let report = raftwerk(&["trace", "src/app/places/check_logs/model/example.log", "--json"], "").json();
    assert_eq!(report["faults"].as_array().unwrap().len(), 1);
    assert!(words(GUIDE).contains(report["faults"][0]["text"].as_str().unwrap()));
}

#[test]
fn the_json_lines_show_a_second_vote() {
    let report = raftwerk(&["trace", "-", "--json"], code_blocks(FORMATS, "json")[0]).json();
    assert_eq!(report["events"], 4);
    assert_eq!(report["faults"][0]["code"], "two_votes");
}

#[test]
fn the_patterns_read_every_line() {
    let directory = example_files("manual-patterns");
    let report = run_line(&directory, "raftwerk trace own.log --patterns patterns.txt --json").json();
    assert_eq!(report["events"], 3);
    assert_eq!(report["elections"][0]["leader"], "1");
}

#[test]
fn the_names_for_the_recorder_are_those_that_its_go_test_uses() {
    let setting = code_blocks(FORMATS, "sh")[0].split(' ').next().unwrap();
    let go_test = fs::read_to_string("../tests/lab-recorder/labrpc/messages_test.go").unwrap();
    assert!(go_test.replace(' ', "").contains(setting.strip_prefix("RAFTWERK_NAMES=").unwrap()));
}
