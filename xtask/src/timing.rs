//! Collects the duration of each step for the summary at the end of a command.

use std::sync::Mutex;
use std::time::Duration;

static SUMMARY_LINES: Mutex<Vec<String>> = Mutex::new(Vec::new());

fn summary_line(step_name: &str, duration: Duration, is_ok: bool) -> String {
    format!("{:>6} s  {step_name}{}", duration.as_secs(), if is_ok { "" } else { " (failed)" })
}

/// Prints the duration of a finished step, and keeps it for the summary.
pub(crate) fn record(step_name: &str, duration: Duration, is_ok: bool) {
    let line = summary_line(step_name, duration, is_ok);
    eprintln!("{line}");
    SUMMARY_LINES.lock().expect("no step panics").push(line);
}

/// Prints all finished steps and the total, which is less than their sum if steps ran in parallel.
pub(crate) fn print_summary(total: Duration, is_ok: bool) {
    let lines = SUMMARY_LINES.lock().expect("no step panics");
    if lines.len() > 1 {
        eprintln!("\nSummary\n{}\n{}", lines.join("\n"), summary_line("total", total, is_ok));
    }
}
