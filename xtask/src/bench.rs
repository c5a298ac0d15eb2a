//! Runs the benchmarks. `docs/performance.md` describes them.

use crate::browsers::node;
use crate::build::{package, release_site};
use crate::process::{cargo, run, step};
use anyhow::Result;
use clap::{Args, ValueEnum};

#[derive(Args)]
pub(crate) struct Options {
    /// Run one part only
    part: Option<Part>,
    /// Measure the existing dist/ and pkg/ without rebuilding them
    #[arg(long)]
    no_build: bool,
}

#[derive(Clone, Copy, PartialEq, ValueEnum)]
enum Part {
    /// Events, history and executors, natively and in the npm package
    Events,
    /// Waiting time and frame cost
    Page,
    /// Time to find a violation for each disabled rule; takes half an hour and runs only by name
    Hunt,
}

pub(crate) fn bench(options: &Options) -> Result<()> {
    let wants = |part| options.part.is_none_or(|chosen| chosen == part);
    if !options.no_build {
        package(false)?;
        if options.part != Some(Part::Events) {
            release_site(None)?;
        }
    }
    if wants(Part::Events) {
        let benches = ["events", "history", "executors"].into_iter().flat_map(|name| ["--bench", name]);
        step("native benchmarks", || run(cargo().arg("bench").args(benches)))?;
        step("events in Chromium", || run(node()?.arg("tests/e2e/bench-events.mjs")))?;
    }
    if wants(Part::Page) {
        step("the page in Chromium", || run(node()?.arg("tests/e2e/bench-page.mjs")))?;
    }
    if options.part == Some(Part::Hunt) {
        step("hunts in Chromium", || run(node()?.arg("tests/e2e/bench-hunt.mjs")))?;
    }
    Ok(())
}
