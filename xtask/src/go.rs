//! Finds Go and formats the Go sources. `cli/recorder` records the RPCs of a student's MIT 6.5840 Raft lab for Raftwerk
//! to check, and `tests/lab-recorder` is a stand-in for that lab, in which the recorder is tested.

use crate::browsers::Program;
use crate::process::{command, output, run, step};
use anyhow::{Context, Result, ensure};
use std::path::Path;
use std::process::Command;

const SOURCES: [&str; 2] = ["cli/recorder", "tests/lab-recorder"];

pub(crate) const GO: Program = Program {
    name: "Go",
    env_variable: "GO_PATH",
    candidates: &["go", "/usr/local/go/bin/go"],
    // The race detector needs a C compiler, which Rust needs too.
    packages: &["golang-go"],
};

fn gofmt() -> Result<Command> {
    let go_root = output(command(GO.require()?).args(["env", "GOROOT"])).context("cannot run `go env`")?;
    Ok(command(Path::new(&go_root).join("bin/gofmt")))
}

pub(crate) fn format() -> Result<()> {
    run(gofmt()?.arg("-w").args(SOURCES))
}

/// Checks only the formatting. The tests run `go vet`, because the recorder compiles only inside a lab.
pub(crate) fn check_format() -> Result<()> {
    step("gofmt", || {
        let unformatted_files = output(gofmt()?.arg("-l").args(SOURCES)).context("a file is not valid Go")?;
        ensure!(unformatted_files.is_empty(), "run `cargo xtask fix` to format {unformatted_files}");
        Ok(())
    })
}
