//! Development tasks: set-up, building, serving, testing and releasing. See `docs/maintaining/development.md`.
//!
//! Tools go into a per-user cache. Browsers and Go for the tests are installed system-wide with `apt-get`: without
//! asking as root or in CI, otherwise after confirmation.

#![allow(clippy::disallowed_types, clippy::disallowed_methods, reason = "xtask runs in real time")]

mod bench;
mod browsers;
mod build;
mod check;
mod failures;
mod fix;
mod format;
mod go;
mod native;
mod process;
mod release;
mod serve;
mod summary;
mod test;
mod toolchain;
mod tools;

use anyhow::Result;
use clap::{Args, Parser, ValueEnum};
use std::ffi::OsString;
use std::process::{Command, ExitCode};
use std::time::Instant;

#[derive(Parser)]
#[command(bin_name = "cargo xtask", about = "Development tasks for Raftwerk")]
enum Task {
    /// Build and serve the page; rebuild it when a file changes
    Serve {
        /// The port to listen on
        #[arg(long, value_name = "N", default_value_t = 8080)]
        port: u16,
        /// Do not open a browser
        #[arg(long)]
        no_open: bool,
        /// Serve this built site as `raftwerk serve` does, without building anything
        #[arg(long, value_name = "DIR")]
        dir: Option<std::path::PathBuf>,
    },
    /// Run the quick tests, the remaining ones (`full`), or one part
    Test(test::Options),
    /// Check formatting, lints, types and docs; changes nothing
    Check {
        /// Run one group of checks only
        part: Option<check::Part>,
    },
    /// Format the code and regenerate generated files
    Fix {
        /// Regenerate something else instead
        part: Option<Fix>,
        /// Take the pictures from the quick build
        #[arg(long, requires = "part")]
        quick: bool,
        /// Draw only the figures of the lesson with this id
        #[arg(long)]
        lesson: Option<String>,
    },
    /// Build the optimised static site in dist/
    Dist {
        /// Build with Cargo alone, into target/site/
        #[arg(long)]
        quick: bool,
        /// The site's public URL, for link previews, the sitemap and links from the single file
        #[arg(long, value_name = "URL", value_parser = raftwerk_site::base_url, conflicts_with = "quick")]
        base_url: Option<String>,
    },
    /// Add the pages that Trunk does not build; the hook in Trunk.toml runs this
    #[command(hide = true)]
    CompleteTrunkSite,
    /// Build the npm package in pkg/
    Package {
        /// Build with Cargo alone, without link-time optimisation
        #[arg(long)]
        quick: bool,
    },
    /// Build everything that is published, in release/, and test that it installs
    Release,
    /// Run the benchmarks, or one part of them
    Bench(bench::Options),
    /// Search for a run that violates a safety property (`raftwerk hunt`)
    Hunt(Forwarded),
    /// Check the logs of a Raft implementation (`raftwerk trace`)
    Trace(Forwarded),
}

#[derive(Clone, Copy, ValueEnum)]
enum Fix {
    /// Only the lessons, the rule demos and the record of translations
    Lessons,
    /// The still figures of the reading pages
    Figures,
    /// The first picture, the reference screenshots and the animation
    Pictures,
    /// Confirm that the translations still hold where only the English has changed
    Translations,
}

// Arguments that are passed on to the `raftwerk` command unchanged.
#[derive(Args)]
#[command(disable_help_flag = true)]
struct Forwarded {
    #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
    args: Vec<OsString>,
}

impl Forwarded {
    /// Runs a `raftwerk` subcommand in the caller's directory and passes on its exit status.
    fn run(&self, subcommand: &str) -> Result<ExitCode> {
        let mut command = Command::new("cargo");
        command.args(["run", "--quiet", "--package", "raftwerk-cli", "--no-default-features", "--profile", "quick"]);
        command.arg("--manifest-path").arg(process::root().join("Cargo.toml"));
        let status = command.args(["--", subcommand]).args(&self.args).status()?;
        Ok(status.code().and_then(|code| u8::try_from(code).ok()).map_or(ExitCode::FAILURE, ExitCode::from))
    }
}

fn execute(task: Task) -> Result<ExitCode> {
    match task {
        Task::Serve { port, no_open, dir: None } => serve::serve(port, !no_open)?,
        Task::Serve { port, no_open, dir: Some(dir) } => serve::serve_built(&dir, port, !no_open)?,
        Task::Test(options) => test::test(&options)?,
        Task::Check { part } => check::check(part)?,
        Task::Fix { part: None, .. } => fix::regenerate()?,
        Task::Fix { part: Some(Fix::Lessons), .. } => fix::regenerate_lessons()?,
        Task::Fix { part: Some(Fix::Figures), lesson, .. } => fix::regenerate_figures(lesson.as_deref())?,
        Task::Fix { part: Some(Fix::Pictures), quick, .. } => fix::regenerate_pictures(quick)?,
        Task::Fix { part: Some(Fix::Translations), .. } => fix::confirm_translations()?,
        Task::Dist { quick, base_url } => {
            let directory = if quick { build::quick_site()? } else { build::release_site(base_url.as_deref())? };
            eprintln!("The static site is in {}. See docs/guides/hosting.md.", directory.display());
        }
        Task::CompleteTrunkSite => build::complete_trunk_site()?,
        Task::Package { quick } => {
            build::package(quick)?;
            eprintln!("The npm package is in pkg/. Install it with `npm install ./pkg`.");
        }
        Task::Release => test::release()?,
        Task::Bench(options) => bench::bench(&options)?,
        Task::Hunt(forwarded_args) => return forwarded_args.run("hunt"),
        Task::Trace(forwarded_args) => return forwarded_args.run("trace"),
    }
    Ok(ExitCode::SUCCESS)
}

fn main() -> ExitCode {
    let start = Instant::now();
    let result = execute(Task::parse());
    summary::print(start.elapsed(), result.is_ok());
    result.unwrap_or_else(|error| {
        eprintln!("xtask: {error:#}");
        ExitCode::FAILURE
    })
}
