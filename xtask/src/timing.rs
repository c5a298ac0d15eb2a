//! Collects the duration of each step for the summary at the end of a command.

use std::sync::Mutex;
use std::time::Duration;

static STEPS: Mutex<Vec<String>> = Mutex::new(Vec::new());

fn line(what: &str, duration: Duration, is_ok: bool) -> String {
    format!("{:>6} s  {what}{}", duration.as_secs(), if is_ok { "" } else { " (failed)" })
}

/// Prints the duration of a finished step, and keeps it for the summary.
pub(crate) fn record(what: &str, duration: Duration, is_ok: bool) {
    let line = line(what, duration, is_ok);
    eprintln!("{line}");
    STEPS.lock().expect("no step panics").push(line);
}

/// Prints all finished steps and the total, which is less than their sum if steps ran in parallel.
pub(crate) fn print_summary(total: Duration, is_ok: bool) {
    let steps = STEPS.lock().expect("no step panics");
    if steps.len() > 1 {
        eprintln!("\nSummary\n{}\n{}", steps.join("\n"), line("total", total, is_ok));
    }
}
