//! Collects the summary at the end of a command: the steps, the slowest test files, and how to repeat what failed.

use std::cmp::Reverse;
use std::sync::{Mutex, MutexGuard};
use std::time::Duration;

const SLOWEST_FILES_MAX: usize = 10;

struct Summary {
    step_lines: Vec<String>,
    test_files: Vec<(String, Duration)>,
    repetitions: Vec<String>,
}

fn summary() -> MutexGuard<'static, Summary> {
    static SUMMARY: Mutex<Summary> =
        Mutex::new(Summary { step_lines: Vec::new(), test_files: Vec::new(), repetitions: Vec::new() });
    SUMMARY.lock().expect("no step panics")
}

fn line(name: &str, duration: Duration, is_ok: bool) -> String {
    format!("{:>6} s  {name}{}", duration.as_secs(), if is_ok { "" } else { " (failed)" })
}

/// Prints the duration of a finished step, and keeps it for the summary.
pub(crate) fn record_step(step_name: &str, duration: Duration, is_ok: bool) {
    let line = line(step_name, duration, is_ok);
    eprintln!("{line}");
    summary().step_lines.push(line);
}

pub(crate) fn record_test_file(name: &str, duration: Duration) {
    summary().test_files.push((name.to_owned(), duration));
}

/// Keeps a command line that repeats a failure.
pub(crate) fn record_repetition(command_line: String) {
    summary().repetitions.push(command_line);
}

/// Prints the summary. The total is less than the sum of the steps if they ran in parallel.
pub(crate) fn print(total: Duration, is_ok: bool) {
    let Summary { step_lines, test_files, repetitions } = &mut *summary();
    if !test_files.is_empty() {
        eprintln!("\nSlowest test files");
        test_files.sort_by_key(|&(_, duration)| Reverse(duration));
        for (name, duration) in test_files.iter().take(SLOWEST_FILES_MAX) {
            eprintln!("{}", line(name, *duration, /* is_ok */ true));
        }
    }
    if step_lines.len() > 1 {
        eprintln!("\nSummary\n{}\n{}", step_lines.join("\n"), line("total", total, is_ok));
    }
    // `.ci/run` finds these lines by their beginning.
    for command_line in repetitions {
        eprintln!("\nTo repeat what failed: {command_line}");
    }
}
