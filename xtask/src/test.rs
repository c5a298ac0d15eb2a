//! Runs the test suites.

use crate::browsers::{CHROME, CHROMEDRIVER, node_test, set_up_other_browsers};
use crate::build::{package, quick_site, release_site, site_dir};
use crate::go::GO;
use crate::process::{cargo, combine_results, command, in_parallel, output, root, run, step};
use crate::release::{build_packages, test_install};
use crate::toolchain::Toolchain;
use crate::tools::wasm_bindgen;
use anyhow::{Result, ensure};
use clap::{Args, ValueEnum};
use raftwerk_site::TARGET;
use std::collections::BTreeMap;
use std::ffi::OsString;
use std::process::Command;
use std::{env, thread};

/// Matches the names of the Node.js tests in the quick tier. The full tier runs the same files with its negation, so
/// every test is in one of them.
const QUICK_TESTS: &str = r"\[quick\]";

/// The targets in `tests/` and `cli/tests` that the quick tier compiles, besides the unit tests.
const QUICK_TARGETS: [&str; 4] = ["app", "cli", "engine", "formats"];

/// The modules of native tests that take seconds even with a sample of their cases. The quick tier skips them.
const SLOW_MODULES: [&str; 7] =
    ["audit::", "hunt::", "live::", "trace::", "picture_tests::", "search::tests::", "what_if::model::tests::"];

/// These files sample their own cases, unless `RAFTWERK_LAYOUT` is `all`.
const LAYOUT_TESTS: [&str; 2] = ["tests/e2e/layout.test.mjs", "tests/e2e/layout-screens.test.mjs"];
/// The path prefixes of the tests that protect released programs and stored data. Every sample includes them.
const COMPATIBILITY_TESTS: [&str; 4] = ["tests/package/", "tests/e2e/links", "tests/e2e/release", "tests/e2e/storage"];

/// The environment variable that sets how many seeds the randomised tests try. See `tests/common/seeds.rs`.
const SEEDS_VARIABLE: &str = "RAFTWERK_SEEDS";

#[derive(Args)]
pub(crate) struct Options {
    /// Run this instead of the quick tier
    part: Option<Part>,
    /// e2e: the test files to run, by name: `page` is page.test.mjs
    files: Vec<String>,
    /// e2e, release, install, hosting: run only the tests whose name matches
    #[arg(long, value_name = "REGEX")]
    name: Option<String>,
    /// e2e: use the release builds of the page and the npm package
    #[arg(long)]
    release: bool,
    /// full: for a slow machine, use a sample of the native seeds and about two thirds of the browser test files
    #[arg(long)]
    sample: bool,
    /// Use the quick builds, which is the default
    #[arg(long, hide = true, conflicts_with = "release")]
    quick: bool,
    /// Test the existing page and packages without rebuilding them
    #[arg(long)]
    no_build: bool,
}

#[derive(Clone, Copy, PartialEq, ValueEnum)]
enum Part {
    /// The second tier: `native` with all seeds, the other browser tests and engines, `crates`, `recorder` and `web`
    Full,
    /// The Rust tests in src/, tests/ and cli/; RAFTWERK_SEEDS=full selects all seeds
    Native,
    /// The unit tests in crates/ and xtask/, and the comparisons with raft-rs
    Crates,
    /// The lab recorder, with Go
    Recorder,
    /// The Rust tests that run in a browser
    Web,
    /// The built page and the npm package: the tests of both tiers
    E2e,
    /// The checks that need the release builds; `cargo xtask release` runs them too
    Release,
    /// Installation from Git and from the release packages; runs only by name
    Install,
    /// The blocks of docs/guides/hosting.md on nginx, Caddy and Apache; runs only by name
    Hosting,
}

pub(crate) fn test(options: &Options) -> Result<()> {
    let name_pattern = options.name.as_deref();
    ensure!(options.files.is_empty() || options.part == Some(Part::E2e), "test files apply to `test e2e` only");
    ensure!(!options.sample || options.part == Some(Part::Full), "--sample applies to `test full` only");
    let uses_node = matches!(options.part, Some(Part::E2e | Part::Release | Part::Install | Part::Hosting));
    ensure!(name_pattern.is_none() || uses_node, "--name applies to the parts e2e, release, install and hosting only");
    match options.part {
        None => quick_tier(options),
        Some(Part::Full) => full_tier(options),
        Some(Part::Native) => step("native tests", || run(&mut cargo_test())),
        Some(Part::Crates) => test_crates(),
        Some(Part::Recorder) => test_recorder(),
        Some(Part::Web) => test_web(),
        Some(Part::E2e) => {
            let mut node_command = e2e_command(options)?;
            build(options, &options.paths()?)?;
            step("end-to-end tests", || run(&mut node_command))
        }
        Some(Part::Release) => {
            if !options.no_build {
                quick_site()?;
                release_site(/* base_url */ None)?;
                package(/* quick */ false)?;
            }
            release_checks(name_pattern)?;
            every_layout_case(name_pattern)
        }
        Some(Part::Install) => {
            if !options.no_build {
                release_site(/* base_url */ None)?;
                package(/* quick */ false)?;
                build_packages()?;
            }
            test_install(name_pattern)
        }
        Some(Part::Hosting) => {
            if !options.no_build {
                release_site(/* base_url */ None)?;
            }
            step("hosting tests", || run(node_test(name_pattern)?.arg("tests/install/hosting.test.mjs")))
        }
    }
}

/// Most native tests with a sample of their cases, and the tagged Node.js tests. Needs only Rust, Node.js and Chromium.
fn quick_tier(options: &Options) -> Result<()> {
    // Set up the browser and the wasm toolchain before the long steps, because installing them may prompt the user.
    let mut node_command = browser_test_command(Some(QUICK_TESTS), !options.release)?;
    // Pass only the files that contain `[quick]`, because most files start a browser even if no test is selected.
    let mut paths = options.paths()?;
    paths.retain(|path| file_contains(path, &QUICK_TESTS.replace('\\', "")));
    node_command.args(&paths);
    Toolchain::new(&[])?;
    in_parallel(
        || build(options, &paths).and_then(|()| step("quick browser tests", || run(&mut node_command))),
        quick_native_tests,
    )
}

/// Everything that the quick tier leaves out.
fn full_tier(options: &Options) -> Result<()> {
    set_up_other_browsers()?;
    // Matches every name without `[quick]`; `[^]` is any character in JavaScript. It must match neither `<root>` nor
    // the empty name: Node.js tries those for the parent of all tests, and a match would select every test.
    let non_quick_pattern = format!("^(?!<root>$)(?![^]*{QUICK_TESTS})[^]");
    let mut node_command = browser_test_command(Some(&non_quick_pattern), !options.release)?;
    let paths = if options.sample { sample_files(options.paths()?) } else { options.paths()? };
    node_command.args(&paths);
    CHROMEDRIVER.require()?;
    GO.require()?;
    Toolchain::new(&[])?;
    // `test_web` shares the page's build directory, so the page is built first.
    let build_result = build(options, &paths);
    in_parallel(
        || build_result.and_then(|()| step("other browser and package tests", || run(&mut node_command))),
        || {
            combine_results([
                if options.sample {
                    step("native tests, sampled seeds", || run(&mut cargo_test()))
                } else {
                    step("native tests, all seeds", || run(cargo_test().env(SEEDS_VARIABLE, all_seeds())))
                },
                test_crates(),
                test_recorder(),
                test_web(),
            ])
        },
    )
}

/// Omits every third test file, and names those. The commit decides which third, so a run can be repeated.
fn sample_files(paths: Vec<String>) -> Vec<String> {
    let commit = output(command("git").args(["rev-parse", "HEAD"])).unwrap_or_default();
    let omitted_third = commit.bytes().map(usize::from).sum::<usize>() % 3;
    let mut sample = Vec::new();
    for (index, path) in paths.into_iter().enumerate() {
        let samples_itself = LAYOUT_TESTS.contains(&path.as_str());
        if index % 3 != omitted_third
            || samples_itself
            || COMPATIBILITY_TESTS.iter().any(|prefix| path.starts_with(prefix))
        {
            sample.push(path);
        } else {
            eprintln!("  not in this commit's sample: {path}");
        }
    }
    sample
}

/// Checks the size, the screenshots and the Lighthouse scores of the release builds, and that optimising changed no
/// result.
pub(crate) fn release_checks(name_pattern: Option<&str>) -> Result<()> {
    let mut node_command = browser_test_command(name_pattern, /* quick */ false)?;
    node_command.args(test_files(&["tests/release", "tests/package"])?.values()).arg("tests/e2e/pictures.test.mjs");
    step("release checks", || run(&mut node_command))
}

/// Runs the layout tests on the release build, without sampling.
pub(crate) fn every_layout_case(name_pattern: Option<&str>) -> Result<()> {
    let mut layout_command = browser_test_command(name_pattern, /* quick */ false)?;
    layout_command.args(LAYOUT_TESTS).env("RAFTWERK_LAYOUT", "all");
    step("every layout case", || run(&mut layout_command))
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

fn quick_native_tests() -> Result<()> {
    let targets = QUICK_TARGETS.map(|name| format!("--test={name}"));
    let skipped = SLOW_MODULES.map(|module| format!("--skip={module}"));
    step("building the native tests", || run(cargo_test().arg("--lib").args(&targets).arg("--no-run")))?;
    step("native tests", || run(cargo_test().arg("--lib").args(&targets).arg("--").args(skipped)))
}

fn all_seeds() -> OsString {
    env::var_os(SEEDS_VARIABLE).unwrap_or_else(|| "full".into())
}

/// The unit tests of the library crates, and the comparisons with raft-rs. They need a build of their own.
pub(crate) fn cargo_test_crates() -> Command {
    let packages = ["raftwerk-core", "raftwerk-engine", "raftwerk-raft-rs", "raftwerk-trace"];
    let mut command = cargo();
    command.args(["test", "--quiet", "--no-fail-fast", "--tests", "--profile", "unoptimised"]);
    command.args(packages.iter().flat_map(|name| ["--package", name]));
    command
}

fn test_crates() -> Result<()> {
    combine_results([
        step("unit tests of the crates, and raft-rs", || run(cargo_test_crates().env(SEEDS_VARIABLE, all_seeds()))),
        // Selected together, these two reuse the dependencies of the running xtask.
        step("site builder and xtask tests", || {
            run(cargo().args(["test", "--quiet", "-p", "xtask", "-p", "raftwerk-site"]))
        }),
    ])
}

/// Tests the Go file that records the RPCs of a student's Raft lab.
fn test_recorder() -> Result<()> {
    let mut command = cargo_test();
    command.args(["--test", "cli", "--", "--ignored", "recorder::"]).env(GO.env_variable, GO.require()?);
    step("recorder tests in Go", || run(&mut command))
}

fn test_web() -> Result<()> {
    CHROME.require()?;
    let mut command = Toolchain::new(&[wasm_bindgen()?])?.command("cargo");
    command.args(["test", "--target", TARGET, "--test", "web"]);
    // With the settings of the quick build, only the test itself is compiled.
    command.args(["--profile", "quick", "--features", "page"]);
    command.env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUNNER", "wasm-bindgen-test-runner");
    command.env("CHROMEDRIVER", CHROMEDRIVER.require()?).env("WASM_BINDGEN_TEST_TIMEOUT", "180");
    step("wasm tests in Chromium", || run(&mut command))
}

/// The paths of the test files in some directories, by name. Node.js 22 and later do not accept directories.
fn test_files(directories: &[&str]) -> Result<BTreeMap<String, String>> {
    let mut files = BTreeMap::new();
    for directory in directories {
        for entry in fs_err::read_dir(root().join(directory))? {
            let file = entry?.file_name().to_string_lossy().into_owned();
            files.extend(file.strip_suffix(".test.mjs").map(|name| (name.to_owned(), format!("{directory}/{file}"))));
        }
    }
    Ok(files)
}

fn file_contains(path: &str, text: &str) -> bool {
    fs_err::read_to_string(root().join(path)).is_ok_and(|content| content.contains(text))
}

impl Options {
    fn includes(&self, name: &str) -> bool {
        self.files.is_empty() || self.files.iter().any(|file| file == name)
    }

    /// The selected test files.
    fn paths(&self) -> Result<Vec<String>> {
        let files = test_files(&["tests/e2e", "tests/package"])?;
        let names = files.keys().cloned().collect::<Vec<_>>().join(", ");
        for file in &self.files {
            ensure!(files.contains_key(file), "there is no test file `{file}`; choose from {names}");
        }
        Ok(files.into_iter().filter(|(name, _)| self.includes(name)).map(|(_, path)| path).collect())
    }
}

/// Builds what the end-to-end tests at `paths` use.
fn build(options: &Options, paths: &[String]) -> Result<()> {
    if options.no_build {
        return Ok(());
    }
    if options.release {
        release_site(/* base_url */ None)?
    } else {
        quick_site()?
    };
    // A test that uses the npm package mentions its directory, `pkg`.
    if paths.iter().any(|path| file_contains(path, "pkg")) {
        package(!options.release)?;
    }

    Ok(())
}

fn e2e_command(options: &Options) -> Result<Command> {
    let paths = options.paths()?;
    // These two test files also use Firefox and WebKit.
    if options.includes("engines") || options.includes("single-file") {
        set_up_other_browsers()?;
    }
    let mut node_command = browser_test_command(options.name.as_deref(), !options.release)?;
    node_command.args(paths);
    Ok(node_command)
}

fn browser_test_command(name_pattern: Option<&str>, quick: bool) -> Result<Command> {
    let mut node_command = node_test(name_pattern)?;
    // The tests often wait for the browser, so more files than cores run at a time.
    let cores = thread::available_parallelism().map_or(1, usize::from);
    node_command.arg(format!("--test-concurrency={}", (cores + 1).min(6)));
    node_command.env("RAFTWERK_SITE", site_dir(quick)).env("RAFTWERK_QUICK_SITE", site_dir(/* quick */ true));
    // Tests run `xtask serve --dir` to get the server of `raftwerk serve` without building the page into the CLI.
    node_command.env("RAFTWERK_XTASK", env::current_exe()?);
    Ok(node_command)
}
