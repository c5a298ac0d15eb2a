//! Runs the benchmarks. `docs/maintaining/performance.md` describes them.

use crate::browsers::nodejs;
use crate::build::{package, release_site};
use crate::process::{cargo, run, step};
use anyhow::{Result, ensure};
use clap::{Args, ValueEnum};
use std::path::PathBuf;

const CARGO_BENCH: [&str; 3] = ["bench", "--package", "raftwerk-benches"];

#[derive(Args)]
pub(crate) struct Options {
    /// Run one part only
    part: Option<Part>,
    /// speed, features, page: compare with another checkout, whose dist/ and pkg/ are built
    #[arg(long, value_name = "DIR")]
    against: Option<PathBuf>,
    /// Measure the existing dist/ and pkg/ without rebuilding them
    #[arg(long)]
    no_build: bool,
}

#[derive(Clone, Copy, PartialEq, ValueEnum)]
enum Part {
    /// Events, history and executors, natively and in the npm package
    Events,
    /// Checked events per second in the page and the npm package
    Speed,
    /// The time that causes, outcomes and histories take in the page
    Why,
    /// Each feature in the page, the npm package and the command, at two sizes
    Features,
    /// Waiting time and frame cost
    Page,
    /// Importing large logs, natively and in the page
    Logs,
    /// Time to find a violation for each disabled rule; takes half an hour and runs only by name
    Hunt,
}

pub(crate) fn bench(options: &Options) -> Result<()> {
    let is_selected = |part| options.part.is_none_or(|chosen_part| chosen_part == part);
    let other_checkout = options.against.as_ref().map(std::path::absolute).transpose()?;
    for build_dir in other_checkout.iter().flat_map(|checkout| [checkout.join("dist"), checkout.join("pkg")]) {
        ensure!(build_dir.is_dir(), "{} is missing; run `cargo xtask dist` and `package` there", build_dir.display());
    }
    if !options.no_build {
        package(/* quick */ false)?;
        if options.part != Some(Part::Events) {
            release_site(/* base_url */ None)?;
        }
        if is_selected(Part::Features) {
            run(cargo().args(["build", "--release", "--package", "raftwerk-cli", "--no-default-features"]))?;
        }
    }
    if is_selected(Part::Events) {
        let bench_args = ["events", "history", "executors"].into_iter().flat_map(|name| ["--bench", name]);
        step("native benchmarks", || run(cargo().args(CARGO_BENCH).args(bench_args)))?;
        step("events in Chromium", || run(nodejs()?.arg("tests/e2e/bench-events.mjs")))?;
    }
    if is_selected(Part::Speed) {
        step("engine speed", || run(nodejs()?.arg("tests/benchmarks/speed.mjs").args(&other_checkout)))?;
    }
    if is_selected(Part::Why) {
        step("explanations in Chromium", || run(nodejs()?.arg("tests/benchmarks/why.mjs")))?;
    }
    if is_selected(Part::Features) {
        step("features", || run(nodejs()?.arg("tests/benchmarks/features.mjs").args(&other_checkout)))?;
    }
    if is_selected(Part::Page) {
        step("waiting time", || run(nodejs()?.arg("tests/benchmarks/wait.mjs").args(&other_checkout)))?;
        step("hosts", || run(nodejs()?.arg("tests/benchmarks/hosts.mjs").args(&other_checkout)))?;
        step("presses on a slow phone", || run(nodejs()?.arg("tests/benchmarks/presses.mjs").args(&other_checkout)))?;
        step("practice problems", || run(nodejs()?.arg("tests/benchmarks/practice.mjs")))?;
        step("grading an assignment", || run(nodejs()?.arg("tests/benchmarks/assignment.mjs")))?;
        step("the page in Chromium", || run(nodejs()?.arg("tests/e2e/bench-page.mjs").args(&other_checkout)))?;
    }
    if is_selected(Part::Logs) {
        step("native log import", || run(cargo().args(CARGO_BENCH).args(["--bench", "logs"])))?;
        step("log import in Chromium", || run(nodejs()?.arg("tests/benchmarks/logs.mjs")))?;
    }
    if options.part == Some(Part::Hunt) {
        step("hunts in Chromium", || run(nodejs()?.arg("tests/e2e/bench-hunt.mjs")))?;
    }
    Ok(())
}
