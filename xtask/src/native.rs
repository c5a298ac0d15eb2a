//! Divides the native tests of the product between the tiers.

use crate::failures::run_rust_tests;
use crate::process::{cargo, combine_results, low_priority, root, run, step};
use anyhow::Result;
use std::env;
use std::ffi::OsString;
use std::process::Command;

/// The targets in `tests/` and `cli/tests` that the quick tier compiles, besides the unit tests.
const QUICK_TARGETS: [&str; 4] = ["app", "cli", "engine", "formats"];

/// The modules of native tests that take seconds even with a sample of their cases. The quick tier skips them.
const SLOW_MODULES: [&str; 7] =
    ["audit::", "hunt::", "live::", "trace::", "picture_tests::", "search::tests::", "what_if::model::tests::"];

/// The modules of native tests that use real threads and timers, and could miss their deadlines at a low priority.
const REAL_TIME_MODULES: [&str; 2] = ["executors::", "live::"];

/// The environment variable that sets how many seeds the randomised tests try. See `tests/common/seeds.rs`.
pub(crate) const SEEDS_VARIABLE: &str = "RAFTWERK_SEEDS";

/// The setting of [`SEEDS_VARIABLE`] with which `.ci/run` runs both tiers.
pub(crate) const CI_SEEDS: &str = "tenth";

/// The seeds of the full tier.
pub(crate) fn all_seeds() -> OsString {
    env::var_os(SEEDS_VARIABLE).unwrap_or_else(|| "full".into())
}

/// A Cargo command for the product's crates. Every caller selects the same packages, so that they share one build.
pub(crate) fn cargo_for_product(subcommand: &str) -> Command {
    let mut command = cargo();
    command.args([subcommand, "--quiet", "--no-default-features"]);
    command.args(["--package", "raftwerk", "--package", "raftwerk-cli", "--package", "raftwerk-course"]);
    command
}

pub(crate) fn cargo_test() -> Command {
    let mut command = cargo_for_product("test");
    command.arg("--no-fail-fast");
    command
}

/// Cargo's arguments that select the unit tests and the [`QUICK_TARGETS`].
fn quick_targets() -> Vec<String> {
    ["--lib".to_owned()].into_iter().chain(QUICK_TARGETS.map(|name| format!("--test={name}"))).collect()
}

/// Cargo's arguments that select all other tests, except the doctests.
fn other_targets() -> Result<Vec<String>> {
    let mut arguments = vec!["--bins".to_owned()];
    for directory in ["tests", "cli/tests"] {
        for entry in fs_err::read_dir(root().join(directory))? {
            let path = entry?.path();
            let name = path.file_stem().unwrap_or_default().display().to_string();
            let is_target =
                path.extension().is_some_and(|extension| extension == "rs") || path.join("main.rs").exists();
            if is_target && !QUICK_TARGETS.contains(&name.as_str()) {
                arguments.push(format!("--test={name}"));
            }
        }
    }
    Ok(arguments)
}

pub(crate) fn quick_native_tests() -> Result<()> {
    let skipped = SLOW_MODULES.map(|module| format!("--skip={module}"));
    step("building the native tests", || run(cargo_test().args(quick_targets()).arg("--no-run")))?;
    step("native tests", || run_rust_tests("test native", cargo_test().args(quick_targets()).arg("--").args(skipped)))
}

pub(crate) fn build_all_native_tests() -> Result<()> {
    step("building the native tests", || run(low_priority(cargo_test()).arg("--no-run")))
}

/// The native tests that can run beside anything else. [`test_in_real_time`] runs the rest.
pub(crate) fn test_all_seeds() -> Result<()> {
    let run_tests = |targets: &[String], modules: &[&str]| {
        let mut command = low_priority(cargo_test());
        command.env(SEEDS_VARIABLE, all_seeds()).args(targets).arg("--").args(modules);
        run_rust_tests("test native", command.args(REAL_TIME_MODULES.map(|module| format!("--skip={module}"))))
    };
    if all_seeds() != CI_SEEDS {
        return step("native tests, every case", || run_tests(&[], &[]));
    }
    // The quick tier has run its own tests with these seeds and cases.
    step("other native tests", || {
        combine_results([
            run_tests(&quick_targets(), &SLOW_MODULES),
            run_tests(&other_targets()?, &[]),
            run_tests(&["--doc".to_owned()], &[]),
        ])
    })
}

pub(crate) fn test_in_real_time() -> Result<()> {
    let mut command = cargo_test();
    command.env(SEEDS_VARIABLE, all_seeds()).arg("--").args(REAL_TIME_MODULES);
    step("native tests in real time", || run_rust_tests("test native", &mut command))
}
