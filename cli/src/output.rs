//! Results go to standard output; diagnostics and progress go to standard error. Unlike `println!`, nothing here
//! panics.

use anyhow::{Context, Result};
use indicatif::{ProgressBar, ProgressFinish, ProgressStyle};
use serde_json::json;
use std::fmt::Display;
use std::io::{ErrorKind, Write, stderr, stdout};
use std::time::Duration;

/// The outcome of a command that ran to completion.
pub(crate) enum Verdict {
    Pass,
    Violation,
    /// No violation was found, but part of the input was invalid.
    Incomplete,
}

impl Verdict {
    pub(crate) const fn violation_if(is_violated: bool) -> Self {
        if is_violated { Self::Violation } else { Self::Pass }
    }
}

/// Standard output.
pub(crate) struct Output {
    /// Whether `--json` was given.
    pub(crate) is_json: bool,
    /// Whether the reader has closed the pipe. This is not an error: the exit status still reports the verdict.
    pub(crate) is_closed: bool,
}

impl Output {
    pub(crate) const fn new(is_json: bool) -> Self {
        Self { is_json, is_closed: false }
    }

    /// Prints text and a line break.
    pub(crate) fn print_line(&mut self, text: impl Display) -> Result<()> {
        match stdout().write_all(printable(text).as_bytes()) {
            Err(error) if error.kind() == ErrorKind::BrokenPipe => self.is_closed = true,
            result => result.context("cannot write to standard output")?,
        }
        Ok(())
    }

    /// Prints one of two forms of a result, depending on `--json`.
    pub(crate) fn print_result(&mut self, text: impl Display, json: &serde_json::Value) -> Result<()> {
        if self.is_json { self.print_line(json) } else { self.print_line(text) }
    }

    /// Reports the error that ends the command.
    pub(crate) fn print_error(&mut self, error: &anyhow::Error) {
        print_diagnostic(format_args!("error: {error:#}"));
        if self.is_json {
            let _ = self.print_line(json!({ "error": { "message": format!("{error:#}") } }));
        }
    }
}

/// Prints a diagnostic line.
pub(crate) fn print_diagnostic(text: impl Display) {
    let _ = stderr().write_all(printable(text).as_bytes());
}

/// Appends a line break and replaces control characters. Messages quote their input, which must not be able to send
/// control sequences to the terminal.
fn printable(text: impl Display) -> String {
    format!("{text}\n")
        .replace(|character: char| character.is_control() && !matches!(character, '\n' | '\t'), "\u{fffd}")
}

/// A progress bar that appears only on a terminal and is erased when dropped.
pub(crate) fn new_progress_bar(length: u64) -> ProgressBar {
    let style = ProgressStyle::with_template("{bar:30} {elapsed} {wide_msg}").expect("the template is valid");
    let bar = ProgressBar::new(length).with_style(style).with_finish(ProgressFinish::AndClear);
    bar.enable_steady_tick(Duration::from_millis(200));
    bar
}
