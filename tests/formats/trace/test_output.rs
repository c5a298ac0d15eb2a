//! The outcome of a test, from the output around its recording.

use crate::trace::files::{text, titles, try_import};
use crate::trace::script::{OK, Script};
use raftwerk::internal::report::log_report as report;
use serde_json::json;

const PANIC: &str = "panic: runtime error: index out of range [3] with length 2

goroutine 31 [running]:
runtime.goPanicIndex(0x3, 0x2)
\t/usr/local/go/src/runtime/panic.go:114 +0x7c
lab/raft.(*Raft).AppendEntries(0xc000120000, {0x1, 0x2}, 0xc000016040)
\t/home/student/lab/raft/raft.go:212 +0x2f1
reflect.Value.call({0xc00007e1e0, 0x13}, {0x5d1a2b, 0x4})
\t/usr/local/go/src/reflect/value.go:584 +0x8c5
exit status 2
FAIL\tlab/raft\t0.412s";

#[test]
fn every_kind_of_failure_has_its_message() {
    let cases = [
        (
            "    raft_test.go:9: started\n    config.go:61: no agreement\n--- FAIL: TestOne (1.00s)",
            "config.go:61: no agreement",
        ),
        (
            "--- FAIL: TestOne (1.00s)\n    config.go:61: no agreement\n    testing.go:12: race detected",
            "config.go:61: no agreement",
        ),
        ("Fatal: no agreement\n        /lab/raft/raft_test.go:70\n--- FAIL: TestOne (1.00s)", "no agreement"),
        ("2026/01/01 10:00:00 apply error: index 1 differs\nexit status 1", "apply error: index 1 differs"),
        ("2026/01/01 10:00:00 cannot decode the snapshot\nexit status 1", "cannot decode the snapshot"),
        ("signal: killed\nFAIL\tlab/raft\t9.1s", "signal: killed"),
        (
            "panic: test timed out after 10m0s\n\ngoroutine 9 [running]:\nlab/raft.TestOne(0x1)\n\t/a_test.go:3",
            "panic: test timed out after 10m0s",
        ),
        (PANIC, "panic: runtime error: index out of range [3] with length 2 (raft.(*Raft).AppendEntries, raft.go:212)"),
    ];
    for (ending, message) in cases {
        let report = report(&text(Script::led(&[1]).output(ending))).remove(0);
        assert_eq!((report.test, report.test_message.as_deref()), (Some("failed"), Some(message)));
        let advice = report.test_advice.expect("no finding explains the failure");
        assert_eq!(advice.contains("Applied entries are not recorded"), message.starts_with("apply error"));
    }
}

#[test]
fn a_passed_test_is_not_failed_by_other_output() {
    for ending in
        ["apply error: mine\n  ... Passed --\n--- PASS: TestOne (1s)", "--- PASS: TestOne (1s)\nFAIL\nexit status 1"]
    {
        let report = report(&text(Script::led(&[1]).output(ending))).remove(0);
        assert_eq!((report.test, report.test_message, report.test_advice), (Some("passed"), None, None));
    }
}

#[test]
fn output_without_calls_says_so_with_the_testers_message() {
    let silent = "=== RUN   TestTwo\n    two_test.go:20: no leader\n--- FAIL: TestTwo (5.00s)\n";
    let unbuilt = "# lab/raft\n./raft.go:12:3: undefined: x\nFAIL\tlab/raft [build failed]\n";
    for (log, cause) in [
        (silent, "TestTwo failed (two_test.go:20: no leader)"),
        (unbuilt, "build failed (./raft.go:12:3: undefined: x)"),
    ] {
        let error = try_import(&[("run.log", log)], "").expect_err("nothing to check").to_string();
        assert!(error.contains(cause) && error.contains("no call was recorded"), "{error}");
    }
    let notes = report(&text(Script::led(&[]).output("--- PASS: TestOne (1s)") + silent))[0].notes.concat();
    assert!(notes.contains("TestTwo failed") && notes.contains("no leader"), "{notes}");
}

#[test]
fn go_test_json_gives_the_same_report() {
    let mut script = Script::led(&[1]);
    script.vote([2, 1], 1, (1, 1), OK);
    let plain = script.output(PANIC);
    let record = |output: &str| {
        format!("{{\"Time\":\"2026-01-01T10:00:00Z\",\"Action\":\"output\",\"Output\":{}}}\n", json!(output))
    };
    let pieces = plain.split_inclusive('\n').flat_map(|line| <[&str; 2]>::from(line.split_at(line.len().min(70))));
    let records = pieces.filter(|piece| !piece.is_empty()).map(record).collect::<String>();
    let [expected, found] = [plain.clone(), format!("{{\"Action\":\"start\"}}\n{records}")].map(|log| {
        let report = report(&text(log)).remove(0);
        (report.title, report.test_message, report.faults.into_iter().map(|it| it.evidence_text).collect::<Vec<_>>())
    });
    assert!(!expected.2.is_empty());
    assert_eq!(found, expected);
}

#[test]
fn only_the_truncated_run_is_reported_as_truncated() {
    let mut script = Script::led(&[1]);
    script.event(0, "stop", "");
    script.event(2, "stop", "");
    let halt = "raftwerk recorder: the rest of this run is not recorded: the sender is unknown\n--- PASS: TestOne (9s)";
    let [cut, whole] =
        report(&text(script.output(halt) + &script.output("--- PASS: TestOne (1s)"))).try_into().unwrap();
    assert_eq!(cut.notes, ["The recorder stopped before the end of this run: the sender is unknown."]);
    assert_eq!((cut.elections.len(), whole.elections.len(), whole.notes.len()), (1, 2, 0));
}

#[test]
fn runs_are_split_by_the_recorders_clock_and_not_by_own_headers() {
    let mut script = Script::led(&[1]);
    script.wait(10);
    script.append([0, 1], 1, (1, 1), &[], 1, OK);
    let run = script.lines.join("\n");
    let headers = run.replace("\n{\"time\":0.01", "\nTest: mine\n{\"time\":0.01");
    assert_eq!(titles(&text(format!("Test (3B): one ...\n{headers}"))), ["Test (3B): one"]);
    assert_eq!(titles(&text(format!("=== RUN   TestOne\n{run}\n{run}"))), ["TestOne", "TestOne"]);
}
