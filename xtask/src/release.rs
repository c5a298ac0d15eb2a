//! Builds everything that is published, and tests that it installs.

use crate::browsers::node_test;
use crate::build::{VERSION, package, quick_site, release_site, site_dir, trunk_site};
use crate::failures::run_node_tests;
use crate::process::{cargo, command, empty_directory, in_parallel, output, root, run, step, target_dir};
use anyhow::{Context, Result, ensure};
use raftwerk_site::{SINGLE_FILE, Site};
use std::env::consts::EXE_SUFFIX;
use std::path::{Path, PathBuf};

pub(crate) const INSTALL_TESTS: &str = "tests/install/install.test.mjs";
const LICENSES: [&str; 2] = ["LICENSE-APACHE", "LICENSE-MIT"];
const CRATES: [&str; 6] =
    ["raftwerk-engine", "raftwerk-core", "raftwerk-trace", "raftwerk", "raftwerk-site", "raftwerk-cli"];

/// Builds `release/`, runs `release_checks` and `exhaustive_tests`, and tests that the packages install.
pub(crate) fn release_dir(
    build_tests: impl FnOnce() -> Result<()> + Send,
    release_checks: impl FnOnce() -> Result<()>,
    exhaustive_tests: impl FnOnce() -> Result<()>,
) -> Result<()> {
    let changelog = fs_err::read_to_string(root().join("CHANGELOG.md"))?;
    let has_section = changelog.lines().any(|line| line.starts_with(&format!("## {VERSION} ")));
    ensure!(has_section, "CHANGELOG.md has no section \"## {VERSION} (date)\"");
    let build_wasm = || {
        release_site(/* base_url */ None)?;
        package(/* quick */ false)?;
        // The checks compare the release build with the quick one.
        quick_site().map(drop)
    };
    // Linking the wasm uses only one core.
    in_parallel(build_wasm, build_tests)?;
    // Lighthouse measures time, so nothing is compiled beside these checks.
    release_checks()?;
    in_parallel(exhaustive_tests, || build_packages().and_then(|()| test_install(None)))?;
    println!(
        "Version {VERSION} is in release/:
  raftwerk-{VERSION}.html           the whole site as one file
  raftwerk-page-{VERSION}.tar.gz    the static site; see docs/guides/hosting.md
  raftwerk-{VERSION}-TARGET.tar.gz  the command, for this system
  raftwerk-{VERSION}.tgz            the npm package: `npm publish ./release/raftwerk-{VERSION}.tgz`, which asks for a second factor
  *.crate                       the crates

To publish the crates, run these in release/source/. crates.io accepts only five new crates at once, so wait ten minutes
between the two commands the first time. docs/maintaining/development.md says how to name the repository.
  cargo publish --allow-dirty --workspace --exclude raftwerk-cli
  cargo publish --allow-dirty --package raftwerk-cli

If `.ci/run` passes on this commit, run `git tag v{VERSION}` and push the tag."
    );
    Ok(())
}

/// The target directory for builds of copies of the workspace. If they shared the checkout's target directory, Cargo
/// would confuse their crates with the checkout's.
fn install_target_dir() -> PathBuf {
    target_dir().join("install")
}

/// Installs the contents of `release/` and the current commit outside the checkout, and tests each installation.
/// `test_filter` limits the tests to those that match it.
pub(crate) fn test_install(test_filter: Option<&str>) -> Result<()> {
    let mut node_command = node_test(test_filter)?;
    node_command.env("RAFTWERK_TRUNK_SITE", trunk_site()?);
    node_command.env("RAFTWERK_VERSION", VERSION).env("CARGO_TARGET_DIR", install_target_dir());
    let paths = [INSTALL_TESTS.to_owned()];
    step("install tests", || run_node_tests("test install", &mut node_command, &paths))
}

/// Fills `release/`, from the release builds in `dist/` and `pkg/`.
pub(crate) fn build_packages() -> Result<()> {
    let dist_dir = site_dir(/* quick */ false);
    let release_dir = empty_directory(root().join("release"))?;
    let tar = |name: &str, directory: &Path, member: &str| {
        run(command("tar")
            .current_dir(&release_dir)
            .args(["-czf", &format!("{name}.tar.gz"), "-C"])
            .arg(directory)
            .arg(member))
    };
    tar(&format!("raftwerk-page-{VERSION}"), &dist_dir, ".")?;
    fs_err::copy(dist_dir.join(SINGLE_FILE), release_dir.join(format!("raftwerk-{VERSION}.html")))?;
    run(command("npm").current_dir(&release_dir).args(["pack", "--silent", "../pkg"]))?;

    let (source_dir, install_dir) = (release_dir.join("source"), install_target_dir());
    publishable_workspace(&dist_dir)?.write(&source_dir)?;
    let cargo = |args: &[&str]| run(cargo().current_dir(&source_dir).args(args).env("CARGO_TARGET_DIR", &install_dir));
    step("packaging the crates", || {
        // The install tests compile these archives, which is all that verification would do.
        let mut args = vec!["package", "--quiet", "--allow-dirty", "--no-verify"];
        args.extend(CRATES.iter().flat_map(|name| ["--package", name]));
        cargo(&args)?;
        for name in CRATES.map(|name| format!("{name}-{VERSION}.crate")) {
            fs_err::copy(install_dir.join("package").join(&name), release_dir.join(&name))?;
        }
        Ok(())
    })?;
    step("building the binary archive", || {
        cargo(&["build", "--quiet", "--locked", "--release", "--package", "raftwerk-cli"])?;
        let host_tuple = output(command("rustc").args(["--print", "host-tuple"])).context("cannot run rustc")?;
        let name = format!("raftwerk-{VERSION}-{host_tuple}");
        let directory = empty_directory(install_dir.join(&name))?;
        let binary_name = format!("raftwerk{EXE_SUFFIX}");
        fs_err::copy(install_dir.join("release").join(&binary_name), directory.join(binary_name))?;
        for document_path in LICENSES.iter().chain(&["docs/reference/cli.md"]) {
            fs_err::copy(
                root().join(document_path),
                directory.join(document_path.trim_start_matches("docs/reference/")),
            )?;
        }
        tar(&name, &install_dir, &name)
    })
}

/// A copy of the tracked files, with the built page inside the CLI crate and the licences inside each crate. [`Site`]
/// serves only as a set of files in memory.
fn publishable_workspace(dist_dir: &Path) -> Result<Site> {
    let tracked_paths = output(command("git").args(["ls-files", "-z"])).context("a release needs a Git checkout")?;
    let mut workspace = Site::default();
    for name in tracked_paths.split_terminator('\0') {
        workspace.files.insert(name.into(), fs_err::read(root().join(name))?);
    }

    let page_files =
        Site::read(dist_dir)?.files.into_iter().filter(|(name, _)| !name.ends_with(".gz") && !name.ends_with(".br"));
    workspace.files.extend(page_files.map(|(name, content)| (format!("cli/page/{name}"), content)));
    // The CLI generates the single-file version of the site from the other files.
    workspace.files.remove(&format!("cli/page/{SINGLE_FILE}"));
    // The published crate contains the built page, so installing it must not build the page again.
    workspace.replace("cli/Cargo.toml", "default = [\"build-page\"]", "default = []")?;

    for directory in ["cli", "crates/core", "crates/engine", "crates/site", "crates/trace"] {
        for license in LICENSES {
            workspace.files.insert(format!("{directory}/{license}"), workspace.files[license].clone());
        }
    }
    Ok(workspace)
}
