//! Runs the test suites, either to check the generated files and screenshots or to rewrite them.

use crate::browsers::{CHROME, CHROMEDRIVER, node_test, set_up_other_engines};
use crate::build::{package, quick_site, release_site, site_dir};
use crate::process::{all, cargo, root, run, step, target_dir};
use crate::release::{build_packages, test_install};
use crate::toolchain::Toolchain;
use crate::tools::wasm_bindgen;
use anyhow::{Result, ensure};
use clap::{Args, ValueEnum};
use raftwerk_site::TARGET;
use std::process::Command;
use std::thread;

#[derive(Args)]
pub(crate) struct Options {
    /// Run one part only
    part: Option<Part>,
    /// e2e: the test files to run, by name: `page` is page.test.mjs
    files: Vec<String>,
    /// e2e, install, hosting: run only the tests whose name matches
    #[arg(long, value_name = "REGEX")]
    name: Option<String>,
    /// e2e: use the quick builds of the page and the npm package
    #[arg(long)]
    quick: bool,
    /// Test the existing page and packages without rebuilding them
    #[arg(long)]
    no_build: bool,
}

#[derive(Clone, Copy, PartialEq, ValueEnum)]
enum Part {
    /// The Rust tests
    Native,
    /// The Rust tests that run in a browser
    Web,
    /// The built page and the npm package
    E2e,
    /// Installation from Git and from the release packages; runs only by name
    Install,
    /// The blocks of docs/hosting.md on nginx, Caddy and Apache; runs only by name
    Hosting,
}

pub(crate) fn test(options: &Options) -> Result<()> {
    let name = options.name.as_deref();
    ensure!(options.files.is_empty() || options.part == Some(Part::E2e), "test files apply to `test e2e` only");
    let uses_node = matches!(options.part, Some(Part::E2e | Part::Install | Part::Hosting));
    ensure!(name.is_none() || uses_node, "--name applies to the parts e2e, install and hosting only");
    match options.part {
        Some(Part::Native) => native(),
        Some(Part::Web) => web(),
        Some(Part::E2e) => {
            let mut node = e2e_command(options)?;
            build(options)?;
            step("end-to-end tests", || run(&mut node))
        }
        Some(Part::Install) => {
            if !options.no_build {
                build_packages()?;
            }
            test_install(name)
        }
        Some(Part::Hosting) => {
            if !options.no_build {
                release_site(None)?;
            }
            step("hosting tests", || run(node_test(name)?.arg("tests/install/hosting.test.mjs")))
        }
        None => everything(options),
    }
}

fn everything(options: &Options) -> Result<()> {
    eprintln!("On two cores, expect about 20 minutes, and about 35 on the first run.");
    // Anything that may ask a question comes before the long steps.
    let mut node = e2e_command(options)?;
    CHROMEDRIVER.require()?;
    Toolchain::new(&[])?;
    // Link-time optimisation uses one core, so the Rust tests run beside it.
    let (rust, built) = thread::scope(|scope| {
        let built = scope.spawn(|| build(options));
        (all([native(), web()]), built.join().expect("no build panics"))
    });
    all([rust, built.and_then(|()| step("end-to-end tests", || run(&mut node)))])
}

/// A Cargo command for the product's crates. Every caller selects the same packages, so that they share one build.
fn cargo_for_product(subcommand: &str) -> Command {
    let mut cargo = cargo();
    cargo.args([subcommand, "--quiet", "--no-default-features"]);
    cargo.args(["--workspace", "--exclude", "xtask", "--exclude", "raftwerk-site"]);
    cargo
}

pub(crate) fn cargo_test() -> Command {
    let mut cargo = cargo_for_product("test");
    cargo.arg("--no-fail-fast");
    cargo
}

fn native() -> Result<()> {
    all([
        step("native tests", || run(cargo_test().args(["--lib", "--tests"]))),
        // Selected together, these two reuse the dependencies of the running xtask.
        step("site builder tests", || {
            run(cargo().args(["test", "--quiet", "--lib", "-p", "xtask", "-p", "raftwerk-site"]))
        }),
    ])
}

fn web() -> Result<()> {
    CHROME.require()?;
    let mut cargo = Toolchain::new(&[wasm_bindgen()?])?.command("cargo", true);
    cargo.args(["test", "--target", TARGET, "--test", "web"]);
    // These tests take seconds; optimising the library for them would take a minute.
    cargo.args(["--config", "profile.dev.package.raftwerk.opt-level=0"]);
    cargo.env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUNNER", "wasm-bindgen-test-runner");
    cargo.env("CHROMEDRIVER", CHROMEDRIVER.require()?).env("WASM_BINDGEN_TEST_TIMEOUT", "180");
    step("wasm tests in Chromium", || run(&mut cargo))
}

impl Options {
    fn includes(&self, name: &str) -> bool {
        self.files.is_empty() || self.files.iter().any(|file| file == name)
    }

    /// The selected test files. Node.js 22 and later do not accept directories.
    fn paths(&self) -> Result<Vec<String>> {
        let (mut paths, mut names) = (Vec::new(), Vec::new());
        for directory in ["tests/e2e", "tests/package"] {
            for entry in fs_err::read_dir(root().join(directory))? {
                let file = entry?.file_name().to_string_lossy().into_owned();
                let Some(name) = file.strip_suffix(".test.mjs") else { continue };
                names.push(name.to_owned());
                if self.includes(name) {
                    paths.push(format!("{directory}/{file}"));
                }
            }
        }
        names.sort();
        for file in &self.files {
            ensure!(names.contains(file), "there is no test file `{file}`; choose from {}", names.join(", "));
        }
        Ok(paths)
    }
}

/// Builds what the selected end-to-end tests use.
fn build(options: &Options) -> Result<()> {
    if options.no_build {
        return Ok(());
    }
    if !options.quick {
        release_site(None)?;
    }
    let uses_package = |path: &String| fs_err::read_to_string(root().join(path)).is_ok_and(|text| text.contains("pkg"));
    if options.paths()?.iter().any(uses_package) {
        package(options.quick)?;
    }
    if options.quick || options.includes("smoke") {
        quick_site()?;
    }
    Ok(())
}

fn e2e_command(options: &Options) -> Result<Command> {
    let paths = options.paths()?;
    if options.includes("engines") {
        set_up_other_engines()?;
    }
    let mut node = node_test(options.name.as_deref())?;
    // The default leaves one core free, which on two cores means one file at a time.
    let cores = thread::available_parallelism().map_or(1, usize::from);
    node.arg(format!("--test-concurrency={}", cores.min(6)));
    node.args(paths);
    node.env("RAFTWERK_SITE", site_dir(options.quick)).env("RAFTWERK_QUICK_SITE", site_dir(true));
    Ok(node)
}

/// Formats the code and rewrites the generated files.
pub(crate) fn regenerate() -> Result<()> {
    run(cargo().args(["fmt", "--all"]))?;
    let generators = ["figures", "partial_connectivity", "links", "classic", "scenarios", "trace", "generated"];
    let tests = generators.into_iter().flat_map(|name| ["--test", name]);
    run(cargo_test().arg("--lib").args(tests).env("RAFTWERK_WRITE", "1"))?;
    // The lesson list includes scenarios, so it comes last.
    regenerate_lessons()
}

/// Rewrites the lessons and the rule demos from their scripts, then checks them against their text.
pub(crate) fn regenerate_lessons() -> Result<()> {
    // `cargo run` would resolve features without the dev-dependencies, and compile the library a second time.
    run(cargo_for_product("build").args(["--bin", "generate-course", "--test", "lessons"]))?;
    run(&mut Command::new(target_dir().join("debug/generate-course")))?;
    run(cargo_test().args(["--test", "lessons"]))
}

/// Rewrites the first picture and the reference screenshots.
pub(crate) fn regenerate_pictures(quick: bool) -> Result<()> {
    let site = if quick { quick_site()? } else { release_site(None)? };
    step("taking the pictures", || {
        run(node_test(None)?.arg("tests/e2e/pictures.test.mjs").env("RAFTWERK_SITE", site).env("RAFTWERK_WRITE", "1"))
    })
}
