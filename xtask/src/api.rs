//! Compares the public API of the library crates with that of the last release.

use crate::process::{command, output, run, step};
use crate::tools::semver_checks;
use anyhow::{Result, ensure};

/// The commit of release 1.3.0. Update it after each release, so that the additions are protected too.
const BASELINE: &str = "a2fa226aa11201350f45211a02350ddbcd9d4293";

pub(crate) fn check() -> Result<()> {
    ensure!(
        output(command("git").args(["cat-file", "-e", &format!("{BASELINE}^{{tree}}")])).is_some(),
        "the API check needs a Git clone that contains commit {BASELINE}; in a shallow clone, run `git fetch --unshallow`"
    );
    let program = semver_checks()?.join("cargo-semver-checks");
    step("Rust API", || {
        run(command(program).args(["semver-checks", "--package", "raftwerk-engine", "--package", "raftwerk"]).args([
            "--baseline-rev",
            BASELINE,
            "--release-type",
            "minor",
            "--default-features",
        ]))
    })
}
