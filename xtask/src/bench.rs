//! Runs the benchmarks. `docs/maintaining/performance.md` describes them.

use crate::browsers::node;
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
    /// speed, page: compare with another checkout, whose dist/ and pkg/ are built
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
    /// The time that 1,000 and 10,000 trials take in the page
    Experiments,
    /// The time that causes, outcomes and histories take in the page
    Why,
    /// Waiting time and frame cost
    Page,
    /// Importing large logs, natively and in the page
    Logs,
    /// Time to find a violation for each disabled rule; takes half an hour and runs only by name
    Hunt,
}

pub(crate) fn bench(options: &Options) -> Result<()> {
    let wants = |part| options.part.is_none_or(|chosen| chosen == part);
    let against = options.against.as_ref().map(std::path::absolute).transpose()?;
    for built in against.iter().flat_map(|checkout| [checkout.join("dist"), checkout.join("pkg")]) {
        ensure!(built.is_dir(), "{} is missing; run `cargo xtask dist` and `package` there", built.display());
    }
    if !options.no_build {
        package(/* quick */ false)?;
        if options.part != Some(Part::Events) {
            release_site(/* base_url */ None)?;
        }
    }
    if wants(Part::Events) {
        let benches = ["events", "history", "executors"].into_iter().flat_map(|name| ["--bench", name]);
        step("native benchmarks", || run(cargo().args(CARGO_BENCH).args(benches)))?;
        step("events in Chromium", || run(node()?.arg("tests/e2e/bench-events.mjs")))?;
    }
    if wants(Part::Speed) {
        step("engine speed", || run(node()?.arg("tests/benchmarks/speed.mjs").args(&against)))?;
    }
    if wants(Part::Experiments) {
        step("experiments in Chromium", || run(node()?.arg("tests/benchmarks/experiments.mjs")))?;
    }
    if wants(Part::Why) {
        step("explanations in Chromium", || run(node()?.arg("tests/benchmarks/why.mjs")))?;
    }
    if wants(Part::Page) {
        step("waiting time", || run(node()?.arg("tests/benchmarks/wait.mjs").args(&against)))?;
        step("practice problems", || run(node()?.arg("tests/benchmarks/practice.mjs")))?;
        step("grading an assignment", || run(node()?.arg("tests/benchmarks/assignment.mjs")))?;
        step("the page in Chromium", || run(node()?.arg("tests/e2e/bench-page.mjs").args(&against)))?;
    }
    if wants(Part::Logs) {
        step("native log import", || run(cargo().args(CARGO_BENCH).args(["--bench", "logs"])))?;
        step("log import in Chromium", || run(node()?.arg("tests/benchmarks/logs.mjs")))?;
    }
    if options.part == Some(Part::Hunt) {
        step("hunts in Chromium", || run(node()?.arg("tests/e2e/bench-hunt.mjs")))?;
    }
    Ok(())
}
