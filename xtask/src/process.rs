//! Runs programs in the repository and reports progress.

use crate::summary;
use anyhow::{Context, Result, ensure};
use std::env;
use std::ffi::OsStr;
use std::io::{IsTerminal, stderr};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread;
use std::time::{Duration, Instant};

/// How often a step reports that it is still running. A large crate or an installation can be silent for minutes.
const PROGRESS_INTERVAL: Duration = Duration::from_secs(20);

/// The repository root. It is read at run time, so that a checkout copied with its `target` directory works on itself.
pub(crate) fn root() -> PathBuf {
    let package_dir = env::var_os("CARGO_MANIFEST_DIR").map(PathBuf::from);
    package_dir
        .as_deref()
        .and_then(Path::parent)
        .map_or_else(|| env::current_dir().unwrap_or_default(), Path::to_path_buf)
}

/// Cargo's target directory.
pub(crate) fn target_dir() -> PathBuf {
    root().join(env::var_os("CARGO_TARGET_DIR").unwrap_or_else(|| "target".into()))
}

/// Creates an empty output directory, deleting any earlier content.
pub(crate) fn empty_directory(path: PathBuf) -> Result<PathBuf> {
    if path.exists() {
        fs_err::remove_dir_all(&path)?;
    }
    fs_err::create_dir_all(&path)?;
    Ok(path)
}

/// Whether this is an unattended CI run.
pub(crate) fn is_ci() -> bool {
    env::var("CI").is_ok_and(|value| !matches!(value.as_str(), "" | "0" | "false"))
}

/// A command that runs in the repository root. On Windows the lookup also finds `.cmd` scripts such as npm.
pub(crate) fn command(program: impl AsRef<OsStr>) -> Command {
    let mut command = Command::new(which::which(&program).unwrap_or_else(|_| program.as_ref().into()));
    command.current_dir(root());
    command
}

/// Cargo, in the repository root.
pub(crate) fn cargo() -> Command {
    command("cargo")
}

/// The same command at a low priority, so that a browser test beside it does not miss its deadline.
pub(crate) fn low_priority(original: Command) -> Command {
    if !cfg!(unix) {
        return original;
    }
    let mut nice = command("nice");
    nice.arg(original.get_program()).args(original.get_args());
    nice.envs(original.get_envs().filter_map(|(name, value)| Some((name, value?))));
    nice
}

/// Announces a step, and reports its duration while it runs and when it ends.
pub(crate) fn step<T>(description: &str, work: impl FnOnce() -> Result<T>) -> Result<T> {
    eprintln!("» {description}");
    let start = Instant::now();
    let result = thread::scope(|scope| {
        // The sender is dropped when the work ends, which stops the reports.
        let (_sender, receiver) = mpsc::channel::<()>();
        scope.spawn(move || {
            // In a terminal, Cargo's progress bar may occupy the line.
            let clear_line = if stderr().is_terminal() { "\x1b[K" } else { "" };
            while receiver.recv_timeout(PROGRESS_INTERVAL) == Err(RecvTimeoutError::Timeout) {
                eprintln!("{clear_line}  … {description}: {} s so far", start.elapsed().as_secs());
            }
        });
        work()
    });
    summary::record_step(description, start.elapsed(), result.is_ok());
    result.with_context(|| description.to_owned())
}

/// Runs a command with its output visible.
pub(crate) fn run(command: &mut Command) -> Result<()> {
    let program = command.get_program().display().to_string();
    let status = command.status().with_context(|| format!("cannot start {program}"))?;
    ensure!(status.success(), "{program} failed ({status})");
    Ok(())
}

/// The trimmed standard output of a command, if it succeeds.
pub(crate) fn output(command: &mut Command) -> Option<String> {
    let output = command.stderr(Stdio::null()).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).trim().to_owned())
}

/// Combines the results of independent steps, so that one failure does not hide the others.
pub(crate) fn combine_results(results: impl IntoIterator<Item = Result<()>>) -> Result<()> {
    let failures: Vec<_> = results.into_iter().filter_map(Result::err).map(|error| format!("{error:#}")).collect();
    ensure!(failures.is_empty(), "{}", failures.join("\n       "));
    Ok(())
}

/// Runs two jobs side by side, because builds and browser tests often leave a core idle.
pub(crate) fn in_parallel(
    first: impl FnOnce() -> Result<()>,
    second: impl FnOnce() -> Result<()> + Send,
) -> Result<()> {
    thread::scope(|scope| {
        let second = scope.spawn(second);
        combine_results([first(), second.join().expect("no step panics")])
    })
}
