//! Runs the test suites.

use crate::browsers::{CHROME, CHROMEDRIVER, node_test, set_up_other_browsers};
use crate::build::{package, quick_site, release_site, site_dir};
use crate::failures::{repeatable, run_node_tests, run_rust_tests};
use crate::go::GO;
use crate::native::{
    CI_SEEDS, SEEDS_VARIABLE, all_seeds, build_all_native_tests, cargo_test, quick_native_tests, test_all_seeds,
    test_in_real_time,
};
use crate::process::{cargo, combine_results, in_parallel, low_priority, root, run, step};
use crate::release::{INSTALL_TESTS, build_packages, release_dir, test_install};
use crate::toolchain::require_wasm_target;
use crate::tools::{require_nodejs, search_path_with, wasm_bindgen};
use anyhow::{Result, ensure};
use clap::{Args, ValueEnum};
use raftwerk_site::TARGET;
use std::process::{Command, Stdio};
use std::{env, thread};

/// Matches the names of the Node.js tests in the quick tier. The full tier runs the same files with its negation, so
/// every test is in one of them.
const QUICK_TESTS: &str = r"\[quick\]";

const TEST_FILE_SUFFIX: &str = ".test.mjs";
/// The Node.js tests of both tiers.
const E2E_DIRECTORIES: [&str; 3] = ["tests/benchmarks", "tests/e2e", "tests/package"];
const HOSTING_TESTS: &str = "tests/install/hosting.test.mjs";
/// These files sample their own cases, unless `RAFTWERK_LAYOUT` is `all`.
const LAYOUT_TESTS: [&str; 2] = ["tests/e2e/layout.test.mjs", "tests/e2e/layout-screens.test.mjs"];

#[derive(Args, Default)]
pub(crate) struct Options {
    /// Run this instead of the quick tier
    part: Option<Part>,
    /// e2e, release: the test files to run, where `page` is page.test.mjs; native, crates: the tests to run
    names: Vec<String>,
    /// e2e, release, install, hosting: run only the tests whose name matches
    #[arg(long, value_name = "REGEX")]
    name: Option<String>,
    /// e2e: use the release builds of the page and the npm package
    #[arg(long)]
    release: bool,
    /// Test the existing page and packages without rebuilding them
    #[arg(long)]
    no_build: bool,
}

#[derive(Clone, Copy, PartialEq, ValueEnum)]
enum Part {
    /// The second tier: `native` with all seeds, the rest of `e2e`, `crates`, `benches`, `recorder` and `web`
    Full,
    /// The Rust tests in src/, tests/ and cli/; RAFTWERK_SEEDS=full selects all seeds
    Native,
    /// The unit tests in crates/ and xtask/, and the comparisons with raft-rs
    Crates,
    /// Each native benchmark, once and with a tiny size
    Benches,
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
    options.check_names()?;
    let uses_node = matches!(options.part, Some(Part::E2e | Part::Release | Part::Install | Part::Hosting));
    ensure!(name_pattern.is_none() || uses_node, "--name applies to the parts e2e, release, install and hosting only");
    if uses_node || matches!(options.part, None | Some(Part::Full)) {
        require_nodejs()?;
    }
    match options.part {
        None => quick_tier(options),
        Some(Part::Full) => full_tier(options),
        Some(Part::Native) => {
            step("native tests", || run_rust_tests("test native", cargo_test().arg("--").args(&options.names)))
        }
        Some(Part::Crates) => test_crates(&options.names),
        Some(Part::Benches) => test_native_benchmarks(),
        Some(Part::Recorder) => test_recorder(),
        Some(Part::Web) => test_web(),
        Some(Part::E2e) => test_e2e(options),
        Some(Part::Release) => {
            if !options.no_build {
                quick_site()?;
                release_site(/* base_url */ None)?;
                package(/* quick */ false)?;
            }
            combine_results([release_checks(options), every_layout_case(options)])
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
            set_up_other_browsers()?;
            step("hosting tests", || {
                run_node_tests("test hosting", &mut node_test(name_pattern)?, &[HOSTING_TESTS.into()])
            })
        }
    }
}

/// Most native tests with a sample of their cases, and the tagged Node.js tests. Needs only Rust, Node.js and Chromium.
fn quick_tier(options: &Options) -> Result<()> {
    // Set up the browser and the wasm toolchain before the long steps, because installing them may prompt the user.
    let mut node_command = browser_test_command(Some(QUICK_TESTS), !options.release)?;
    // Pass only the files that contain `[quick]`, because some of the others need the npm package even to load.
    let mut paths = test_files(&E2E_DIRECTORIES)?;
    paths.retain(|path| file_contains(path, &QUICK_TESTS.replace('\\', "")));
    require_wasm_target()?;
    let browser_tests = || run_node_tests(options.e2e_task(), &mut node_command, &paths);
    in_parallel(|| build(options, &paths).and_then(|()| step("quick browser tests", browser_tests)), quick_native_tests)
}

/// Everything that the quick tier leaves out.
fn full_tier(options: &Options) -> Result<()> {
    set_up_other_browsers()?;
    // Matches every name without `[quick]`; `[^]` is any character in JavaScript. It must match neither `<root>` nor
    // the empty name: Node.js tries those for the parent of all tests, and a match would select every test.
    let non_quick_pattern = format!("^(?!<root>$)(?![^]*{QUICK_TESTS})[^]");
    let mut node_command = browser_test_command(Some(&non_quick_pattern), !options.release)?;
    let paths = test_files(&E2E_DIRECTORIES)?;
    CHROMEDRIVER.require()?;
    GO.require()?;
    require_wasm_target()?;
    // `test_web` shares the page's build directory, so the page is built first.
    let build_result = build(options, &paths);
    let browser_tests = || run_node_tests(options.e2e_task(), &mut node_command, &paths);
    let long_tests_result = in_parallel(
        || build_result.and_then(|()| step("other browser and package tests", browser_tests)),
        || combine_results([test_all_seeds(), test_crates(&[]), test_native_benchmarks()]),
    );
    // These run in real time, so they wait until the browsers have finished.
    combine_results([long_tests_result, test_in_real_time(), in_parallel(test_recorder, test_web)])
}

/// Builds a release, and tests it with every layout case and all seeds. `.ci/run` has tried all seeds of the crates.
pub(crate) fn release() -> Result<()> {
    let everything = Options::default();
    release_dir(
        build_all_native_tests,
        || release_checks(&everything).and_then(|()| test_in_real_time()),
        || in_parallel(|| every_layout_case(&everything), test_all_seeds),
    )
}

/// Checks the size, the screenshots and the Lighthouse scores of the release builds, and that optimising changed no
/// result.
fn release_checks(options: &Options) -> Result<()> {
    let paths = options.select(release_check_paths()?);
    if paths.is_empty() {
        return Ok(());
    }
    let mut node_command = browser_test_command(options.name.as_deref(), /* quick */ false)?;
    step("release checks", || run_node_tests("test release", &mut node_command, &paths))
}

fn release_check_paths() -> Result<Vec<String>> {
    let mut paths = test_files(&["tests/release", "tests/package"])?;
    paths.push("tests/e2e/pictures.test.mjs".into());
    Ok(paths)
}

/// Runs the layout tests on the release build, without sampling.
fn every_layout_case(options: &Options) -> Result<()> {
    let paths = options.select(LAYOUT_TESTS.map(String::from));
    if paths.is_empty() {
        return Ok(());
    }
    let mut node_command = browser_test_command(options.name.as_deref(), /* quick */ false)?;
    node_command.env("RAFTWERK_LAYOUT", "all");
    step("every layout case", || run_node_tests("test e2e --release", &mut node_command, &paths))
}

/// The unit tests of the library crates, and the comparisons with raft-rs. They need a build of their own.
pub(crate) fn cargo_test_crates() -> Command {
    let packages = ["raftwerk-core", "raftwerk-engine", "raftwerk-raft-rs", "raftwerk-trace"];
    let mut command = cargo();
    command.args(["test", "--quiet", "--no-fail-fast", "--tests", "--profile", "unoptimised"]);
    command.args(packages.iter().flat_map(|name| ["--package", name]));
    command
}

fn test_crates(names: &[String]) -> Result<()> {
    let mut libraries = low_priority(cargo_test_crates());
    // These tests are written for all their seeds, so they keep them in `.ci/run` too.
    libraries.env(SEEDS_VARIABLE, if all_seeds() == CI_SEEDS { "full".into() } else { all_seeds() });
    // Selected together, these two reuse the dependencies of the running xtask.
    let mut tools = low_priority(cargo());
    tools.args(["test", "--quiet", "--no-fail-fast", "-p", "xtask", "-p", "raftwerk-site"]);
    combine_results([
        step("unit tests of the crates, and raft-rs", || {
            run_rust_tests("test crates", libraries.arg("--").args(names))
        }),
        step("site builder and xtask tests", || run_rust_tests("test crates", tools.arg("--").args(names))),
    ])
}

/// Under `cargo test`, each benchmark runs once with a tiny size.
fn test_native_benchmarks() -> Result<()> {
    let mut command = low_priority(cargo_test());
    command.args(["--package", "raftwerk-benches", "--bench", "*"]);
    // The figures of so short a run would only mislead.
    command.stdout(Stdio::null());
    repeatable("test benches", step("native benchmarks, with tiny sizes", || run(&mut command)))
}

/// Tests the Go file that records the RPCs of a student's Raft lab.
fn test_recorder() -> Result<()> {
    let mut command = cargo_test();
    command.args(["--test", "cli", "--", "--ignored", "recorder::"]).env(GO.env_variable, GO.require()?);
    repeatable("test recorder", step("recorder tests in Go", || run(&mut command)))
}

fn test_web() -> Result<()> {
    CHROME.require()?;
    require_wasm_target()?;
    let mut command = cargo();
    command.env("PATH", search_path_with([wasm_bindgen()?])?);
    command.args(["test", "--target", TARGET, "--test", "web"]);
    // With the settings of the quick build, only the test itself is compiled.
    command.args(["--profile", "quick", "--features", "page"]);
    command.env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUNNER", "wasm-bindgen-test-runner");
    command.env("CHROMEDRIVER", CHROMEDRIVER.require()?).env("WASM_BINDGEN_TEST_TIMEOUT", "180");
    repeatable("test web", step("wasm tests in Chromium", || run(&mut command)))
}

/// The paths of the test files in some directories. The test runner does not accept directories.
fn test_files(directories: &[&str]) -> Result<Vec<String>> {
    let mut paths = Vec::new();
    for directory in directories {
        for entry in fs_err::read_dir(root().join(directory))? {
            paths.push(format!("{directory}/{}", entry?.file_name().display()));
        }
    }
    paths.retain(|path| path.ends_with(TEST_FILE_SUFFIX));
    paths.sort();
    Ok(paths)
}

/// The name by which the user selects a test file.
fn file_name(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or(path).trim_end_matches(TEST_FILE_SUFFIX)
}

fn file_contains(path: &str, text: &str) -> bool {
    fs_err::read_to_string(root().join(path)).is_ok_and(|content| content.contains(text))
}

impl Options {
    fn includes(&self, file_name: &str) -> bool {
        self.names.is_empty() || self.names.iter().any(|name| name == file_name)
    }

    fn select(&self, paths: impl IntoIterator<Item = String>) -> Vec<String> {
        paths.into_iter().filter(|path| self.includes(file_name(path))).collect()
    }

    /// Rejects the name of a file that the part does not have.
    fn check_names(&self) -> Result<()> {
        let paths = match self.part {
            Some(Part::Native | Part::Crates) => return Ok(()),
            Some(Part::E2e) => test_files(&E2E_DIRECTORIES)?,
            Some(Part::Release) => [release_check_paths()?, LAYOUT_TESTS.map(String::from).into()].concat(),
            Some(Part::Install) => vec![INSTALL_TESTS.into()],
            Some(Part::Hosting) => vec![HOSTING_TESTS.into()],
            None | Some(Part::Full | Part::Benches | Part::Recorder | Part::Web) => {
                ensure!(self.names.is_empty(), "this part runs only as a whole");
                return Ok(());
            }
        };
        let files: Vec<_> = paths.iter().map(|path| file_name(path)).collect();
        for name in &self.names {
            ensure!(files.contains(&name.as_str()), "there is no test file `{name}`; choose from {}", files.join(", "));
        }
        Ok(())
    }

    fn e2e_task(&self) -> &'static str {
        if self.release { "test e2e --release" } else { "test e2e" }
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

fn test_e2e(options: &Options) -> Result<()> {
    let paths = options.select(test_files(&E2E_DIRECTORIES)?);
    // These two test files also use Firefox and WebKit.
    if options.includes("engines") || options.includes("single-file") {
        set_up_other_browsers()?;
    }
    let mut node_command = browser_test_command(options.name.as_deref(), !options.release)?;
    build(options, &paths)?;
    step("end-to-end tests", || run_node_tests(options.e2e_task(), &mut node_command, &paths))
}

fn browser_test_command(name_pattern: Option<&str>, quick: bool) -> Result<Command> {
    let mut node_command = node_test(name_pattern)?;
    // Each file has one browser. More browsers than cores would make each other miss their deadlines.
    let cores = thread::available_parallelism().map_or(1, usize::from);
    node_command.arg(format!("--test-concurrency={cores}"));
    node_command.env("RAFTWERK_SITE", site_dir(quick)).env("RAFTWERK_QUICK_SITE", site_dir(/* quick */ true));
    // Tests run `xtask serve --dir` to get the server of `raftwerk serve` without building the page into the CLI.
    node_command.env("RAFTWERK_XTASK", env::current_exe()?);
    Ok(node_command)
}
