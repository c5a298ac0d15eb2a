//! Reads the outcome of one test from the output of `go test`, the MIT labs' tester or GoogleTest.

use crate::lazy_regex::LazyRegex;
use serde::{Deserialize, Serialize};

/// The maximum number of characters that are kept of a message.
const MESSAGE_CHARS_MAX: usize = 500;

/// How a test failed. If its output shows several kinds, the later variant is more informative.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Ending {
    /// A remark of Go's testing package, such as that of the race detector.
    Framework,
    /// A message from the test's code, such as `raft_test.go:42: expected one leader`.
    Assertion,
    /// A `Fatal:` line of the lab's tester, or the message of Go's `log.Fatal`.
    Fatal,
    /// The lab's tester rejected an entry that a node applied.
    ApplyError,
    Timeout,
    Panic,
    Build,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Failure {
    pub ending: Ending,
    pub message: String,
}

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct TestOutcome {
    /// `None` if the log does not say.
    pub has_passed: Option<bool>,
    pub failure: Option<Failure>,
    /// Why the [recorder](crate#terms) stopped before the end of the test.
    pub halt: Option<String>,
    /// How long a failed test kept running after the last line of its recording.
    pub silence_us: u64,
}

/// A test run without a line about Raft.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct EmptyRun {
    pub title: String,
    pub test: TestOutcome,
}

/// The progress through a panic's stack trace, in which each frame has a line for its function and one for its source
/// location.
#[derive(Debug, Default)]
enum StackSearch {
    #[default]
    None,
    Searching,
    /// The last line named this function, so the next should give its location.
    Function(String),
}

/// Builds a [`TestOutcome`] from the lines of one test run.
#[derive(Debug, Default)]
pub(crate) struct OutcomeReader {
    outcome: TestOutcome,
    /// Whether the framework has reported the result. The lab's own `Passed` comes before that.
    has_ended: bool,
    stack_search: StackSearch,
    /// The message of the previous line, if Go's `log` package printed it. `log.Fatal` prints an ordinary message and
    /// exits, so it is recognised only by the exit that follows.
    last_log_message: Option<String>,
    compiler_error: Option<String>,
    /// The duration of a failed Go test.
    pub duration_us: Option<u64>,
}

pub(crate) fn shortened(text: &str) -> String {
    text.trim().chars().take(MESSAGE_CHARS_MAX).collect()
}

/// Reads the duration from `--- FAIL: TestName (4.56s)`. Without the point, the number counts units of 10,000 µs.
fn duration_us(line: &str) -> Option<u64> {
    static DURATION: LazyRegex = LazyRegex::new(r"--- FAIL: \S+ \((\d{1,6}\.\d\d)s\)");
    Some(DURATION.first_group(line)?.replace('.', "").parse::<u64>().ok()? * 10_000)
}

impl OutcomeReader {
    pub(crate) const fn has_result(&self) -> bool {
        self.outcome.has_passed.is_some()
    }

    pub(crate) fn halt(&mut self, reason: &str) {
        self.outcome.halt.get_or_insert_with(|| shortened(reason));
    }

    /// Reads a line that is not about Raft. A server's log has panics too, so they count only within a test.
    pub(crate) fn read(&mut self, line: &str, is_in_test: bool) {
        // After an optional timestamp: Go's `--- PASS:` or `--- FAIL:`, the lab's `... Passed`, GoogleTest's `[ OK ]`
        // or `[ FAILED ]`, `FAIL raft [build failed]`, or a compiler error such as `raft.go:12:5: undefined: x`.
        static RESULT: LazyRegex = LazyRegex::new(concat!(
            r"^(?:[\d:./TZ -]+ )?\s*(--- (?:PASS|FAIL):|\.\.\. Passed|\[ +(?:OK|FAILED) +\]",
            r"|FAIL\s.*\[(?:build|setup) failed\]|[\w./\\-]+\.go:\d+:\d+: .)",
        ));
        // Most lines do not match, which `is_match` finds out faster than a search for groups.
        let Some(result_marker) = RESULT.is_match(line).then(|| RESULT.first_group(line)).flatten() else {
            if is_in_test || self.has_ended {
                self.read_failure(line);
            }
            return;
        };
        if result_marker.contains(".go:") {
            self.compiler_error.get_or_insert_with(|| shortened(line));
        } else if result_marker.ends_with("failed]") {
            let message = self.compiler_error.take().unwrap_or_else(|| shortened(line));
            self.fail(Ending::Build, &message);
        } else {
            // The framework's first result stands, because GoogleTest repeats the failures of earlier tests at the end.
            // Only Go's `--- FAIL:` overrides it, since the race detector can fail a test that has passed.
            if !self.has_ended || result_marker == "--- FAIL:" {
                self.outcome.has_passed = Some(!result_marker.contains("FAIL"));
            }
            self.duration_us = self.duration_us.or_else(|| duration_us(line));
            self.has_ended |= !result_marker.ends_with("Passed");
        }
    }

    /// Looks for the reason of a failure: `apply error: …`, `panic: …`, `Fatal: …`, an indented `raft_test.go:42: …`,
    /// or the end of the process, such as `exit status 1`.
    fn read_failure(&mut self, line: &str) {
        static FAILURE: LazyRegex = LazyRegex::new(concat!(
            r"(?<apply>apply error: .*)|^(?:[\d:./TZ-]+ )?(?:(?<panic>(?:panic|fatal error): .*)|Fatal: (?<fatal>.*)",
            r"|\s+(?<assertion>\w+\.go:\d+: .*)|(?<exit>exit status \d+$|signal: \w.*|FAIL\s+\S+\s+[\d.]+s$))",
        ));
        // The prefix of Go's `log` package: `2024/05/01 12:00:03 `.
        static LOG_PREFIX: LazyRegex = LazyRegex::new(r"^\d{4}/\d\d/\d\d [\d:.]+ ");
        let last_log_message = self.last_log_message.take();
        let Some(captures) = FAILURE.is_match(line).then(|| FAILURE.captures(line)).flatten() else {
            self.last_log_message = LOG_PREFIX.find(line).map(|prefix| line[prefix.end()..].to_owned());
            return self.read_stack_frame(line);
        };
        let group_text = |name| captures.name(name).map(|group| group.as_str());
        if let Some(message) = group_text("apply") {
            self.fail(Ending::ApplyError, message);
        } else if let Some(message) = group_text("panic") {
            let ending = if message.contains("test timed out") { Ending::Timeout } else { Ending::Panic };
            if self.fail(ending, message) && ending == Ending::Panic {
                self.stack_search = StackSearch::Searching;
            }
        } else if let Some(message) = group_text("fatal") {
            self.record_failure_message(Ending::Fatal, message);
        } else if let Some(message) = group_text("assertion") {
            let ending = if message.starts_with("testing.go") { Ending::Framework } else { Ending::Assertion };
            self.record_failure_message(ending, message);
        } else if !self.has_result() {
            // The process has exited without a result. If it has just logged a message, `log.Fatal` ended it.
            let ending = if last_log_message.is_some() { Ending::Fatal } else { Ending::Framework };
            self.fail(ending, last_log_message.as_deref().unwrap_or(line));
        }
    }

    /// Adds the first frame outside Go's own packages to the message of a panic. A frame is a line such as
    /// `6.5840/raft.(*Raft).ticker(0xc000)`, followed by an indented `/src/raft/raft.go:42 +0x1d`.
    fn read_stack_frame(&mut self, line: &str) {
        static FUNCTION: LazyRegex = LazyRegex::new(r"^(\S+\.\S+)\([^()]*\)$");
        static GO_PACKAGE: LazyRegex =
            LazyRegex::new(r"^(?:runtime|testing|sync|log|reflect|internal|encoding|fmt)[./]");
        static LOCATION: LazyRegex = LazyRegex::new(r"^\s.*?(\w+\.go:\d+)");
        match (&self.stack_search, &mut self.outcome.failure) {
            (StackSearch::Searching, _) => {
                let function = FUNCTION.first_group(line).filter(|name| !GO_PACKAGE.is_match(name));
                let name = function.and_then(|path| path.rsplit('/').next());
                self.stack_search = name.map_or(StackSearch::Searching, |name| StackSearch::Function(shortened(name)));
            }
            (StackSearch::Function(function), Some(failure)) => {
                let location = LOCATION.first_group(line);
                if let Some(location) = location {
                    failure.message = format!("{} ({function}, {})", failure.message, shortened(location));
                }
                self.stack_search = if location.is_some() { StackSearch::None } else { StackSearch::Searching };
            }
            _ => {}
        }
    }

    /// Marks the test as failed, unless the framework has already reported a pass. Returns whether the message was
    /// kept.
    fn fail(&mut self, ending: Ending, message: &str) -> bool {
        if self.has_ended && self.outcome.has_passed == Some(true) {
            return false;
        }
        self.outcome.has_passed = Some(false);
        self.record_failure_message(ending, message)
    }

    /// Keeps the message if it explains the failure better than the known one, and returns whether it does.
    ///
    /// A more informative [`Ending`] always wins. Of several assertions the last one wins, because the earlier ones may
    /// be harmless `t.Log` output, which has the same format. Of several panics or build errors, the first is the
    /// cause.
    fn record_failure_message(&mut self, ending: Ending, message: &str) -> bool {
        let keeps_first = matches!(ending, Ending::Timeout | Ending::Panic | Ending::Build);
        let replaces = |recorded_failure: &Failure| {
            recorded_failure.ending < ending || recorded_failure.ending == ending && !keeps_first
        };
        let is_better = self.outcome.failure.as_ref().is_none_or(replaces);
        if is_better {
            self.outcome.failure = Some(Failure { ending, message: shortened(message) });
        }
        is_better
    }

    pub(crate) fn finish(self) -> TestOutcome {
        let has_failed = self.outcome.has_passed == Some(false);
        TestOutcome { failure: self.outcome.failure.filter(|_| has_failed), ..self.outcome }
    }
}
