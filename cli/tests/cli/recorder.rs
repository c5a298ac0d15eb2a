//! `raftwerk recorder`, and the file that it writes. The ignored tests need Go; `cargo xtask test recorder` runs them
//! on a copy of `tests/lab-recorder`.

use crate::{Finished, finish, raftwerk};
use serde_json::Value;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::{env, fs};

pub(crate) fn empty_directory(name: &str) -> PathBuf {
    let directory = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let _ = fs::remove_dir_all(&directory);
    fs::create_dir_all(&directory).unwrap();
    directory
}

pub(crate) fn run_in(directory: &Path, command: &mut Command) -> Finished {
    command.current_dir(directory).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    finish(command.spawn().unwrap(), "")
}

fn recorder(directory: &Path, args: &[&str]) -> Finished {
    run_in(directory, Command::new(env!("CARGO_BIN_EXE_raftwerk")).arg("recorder").args(args))
}

#[test]
fn a_changed_file_is_kept_unless_forced() {
    let directory = empty_directory("recorder-changed");
    let file = directory.join("recorder.go");
    let first = recorder(&directory, &["--json"]);
    assert_eq!((first.status, &first.json()["written"]), (0, &Value::Bool(true)));
    assert!(first.stderr.contains("has no labrpc.go"), "{}", first.stderr);
    let source = fs::read_to_string(&file).unwrap();
    fs::write(&file, source.replace('\n', "\r\n")).unwrap();
    assert_eq!(recorder(&directory, &["--json"]).json()["written"], false);

    fs::write(&file, "mine").unwrap();
    let refused = recorder(&directory, &[]);
    assert_eq!((refused.status, fs::read_to_string(&file).unwrap().as_str()), (2, "mine"));
    assert!(refused.stderr.contains("--force"), "{}", refused.stderr);
    assert_eq!(recorder(&directory, &["--force"]).status, 0);
    assert_eq!(fs::read_to_string(&file).unwrap(), source);
    assert!(recorder(&directory, &["missing"]).stderr.contains("missing is not a directory"));
}

#[test]
fn the_file_goes_beside_the_network_and_has_the_printed_edits() {
    let lab = empty_directory("recorder-places");
    ["src/labrpc", "src/raft"].iter().for_each(|name| fs::create_dir_all(lab.join(name)).unwrap());
    fs::write(lab.join("src/labrpc/labrpc.go"), "").unwrap();
    let guide = fs::read_to_string("../docs/tutorials/lab.md").unwrap();
    for start in [".", "src", "src/raft", "src/labrpc"] {
        let result = recorder(&lab.join(start), &[]);
        assert_eq!((result.status, result.stderr.as_str()), (0, ""));
        let file = lab.join("src/labrpc/recorder.go");
        let source = fs::read_to_string(&file).unwrap();
        let edits: Vec<_> =
            result.stdout.lines().filter(|line| line.contains("replace ") || line.contains("with  ")).collect();
        assert_eq!(edits.len(), 4);
        for line in edits.iter().map(|line| line.trim()) {
            assert!(source.contains(line), "{line}");
            assert!(guide.contains(line.split_once(' ').unwrap().1.trim()), "{line}");
        }
        fs::remove_file(file).unwrap();
    }
}

/// A copy of the stand-in, set up as `raftwerk recorder` says. `adapt` first changes the network's source.
fn stand_in(name: &str, adapt: fn(String) -> String) -> PathBuf {
    let (original, copy) = (Path::new("../tests/lab-recorder"), empty_directory(name));
    fs::copy(original.join("go.mod"), copy.join("go.mod")).unwrap();
    for package in ["labrpc", "raft"] {
        fs::create_dir(copy.join(package)).unwrap();
        for file in fs::read_dir(original.join(package)).unwrap().map(Result::unwrap) {
            fs::copy(file.path(), copy.join(package).join(file.file_name())).unwrap();
        }
    }
    let network = copy.join("labrpc/labrpc.go");
    let mut source = adapt(fs::read_to_string(&network).unwrap());
    for edit in recorder(&copy, &["--json"]).json()["edits"].as_array().unwrap() {
        let [old, new] = ["old", "new"].map(|key| edit[key].as_str().unwrap());
        assert_eq!(source.matches(old).count(), 1, "{old}");
        source = source.replace(old, new);
    }
    fs::write(network, source).unwrap();
    copy
}

/// The output of a Go command that must succeed.
fn go(directory: &Path, args: &[&str], variables: &[(&str, &str)]) -> String {
    let mut command = Command::new(env::var_os("GO_PATH").unwrap_or_else(|| "go".into()));
    command.env_remove("RAFTWERK_NAMES").env_remove("RAFTWERK_RECORD").envs(variables.iter().copied());
    let result = run_in(directory, command.args(args));
    let remarks: Vec<_> = result.stdout.lines().filter(|line| !line.starts_with('{')).collect();
    assert_eq!(result.status, 0, "go {args:?}:\n{}\n{}", remarks.join("\n"), result.stderr);
    result.stdout
}

/// One test, so that Go compiles its standard library for the race detector only once.
#[test]
#[ignore = "needs Go"]
fn the_recorder_works_with_go() {
    let test = ["test", "-race", "-count=1", "-vet=off", "-v"];
    let lab = stand_in("recorder-2020", |source| source);
    go(&lab, &["vet", "./..."], &[]);
    go(&lab, &[&test[..], &["./labrpc"]].concat(), &[]);

    // In the lab of 2026, `dispatch` takes the server's name too.
    let lab = stand_in("recorder-2026", |source| {
        let source = source.replace("dispatch(req reqMsg)", "dispatch(_ interface{}, req reqMsg)");
        source.replace("server.dispatch(req)", "server.dispatch(servername, req)")
    });
    let raft = lab.join("raft");
    let story = |variable| go(&raft, &[&test[..], &["-run", "CorrectStory"]].concat(), &[variable]);
    assert!(!story(("RAFTWERK_RECORD", "0")).contains('{'));
    let renamed = story(("RAFTWERK_NAMES", "InstallSnapshot=ignore"));
    assert!(renamed.contains(r#""append""#) && !renamed.contains(r#""snapshot""#));

    only_the_planted_bugs_are_found(&go(&raft, &test, &[]));
}

fn only_the_planted_bugs_are_found(output: &str) {
    for part in [r#""stop""#, r#""cut":true"#, r#""snapshot_answer""#, r#""ok":false"#] {
        assert!(output.contains(part), "no run has {part}");
    }
    assert_eq!(output.lines().find(|line| line.contains("raftwerk recorder:")), None);
    let result = raftwerk(&["trace", "-", "--json"], output);
    let report = result.json();
    assert_eq!((result.status, &report["rejected"]), (1, &Value::from(0)), "{}", result.stderr);
    let expected = [
        ("TestCorrectLocal", None),
        ("TestCorrectRemote", None),
        ("TestCorrectStory", None),
        ("TestVotesTwice", Some("two_votes")),
        ("TestForgetsEntries", Some("lost_entries")),
        ("TestCommitsAlone", Some("commit_without_majority")),
    ];
    let [sections, faults] = ["sections", "faults"].map(|key| report[key].as_array().unwrap());
    for section in sections {
        let unchecked: Vec<_> = section["unchecked"].as_array().unwrap().iter().map(|value| &value["code"]).collect();
        assert_eq!(unchecked, ["apply", "follower_commit"], "{section}");
    }
    let first_faults = sections.iter().enumerate().map(|(index, section)| {
        let fault = faults.iter().find(|fault| fault["section"] == index);
        (section["title"].as_str().unwrap(), fault.map(|fault| fault["code"].as_str().unwrap()))
    });
    assert_eq!(first_faults.collect::<Vec<_>>(), expected, "{faults:#?}");
}
