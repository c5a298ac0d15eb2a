//! The Go files: the lab recorder and the stand-in against which it is tested.

use crate::browsers::Program;
use crate::process::{command, output, run, step};
use anyhow::{Context, Result, ensure};
use std::path::Path;
use std::process::Command;

const SOURCES: [&str; 2] = ["cli/recorder", "tests/recorder"];

pub(crate) const GO: Program = Program {
    name: "Go",
    variable: "GO_PATH",
    candidates: &["go", "/usr/local/go/bin/go"],
    // The race detector needs a C compiler, which Rust needs too.
    packages: &["golang-go"],
};

fn gofmt() -> Result<Command> {
    let root = output(command(GO.require()?).args(["env", "GOROOT"])).context("cannot run `go env`")?;
    Ok(command(Path::new(&root).join("bin/gofmt")))
}

pub(crate) fn format() -> Result<()> {
    run(gofmt()?.arg("-w").args(SOURCES))
}

/// `go vet` needs the recorder inside the stand-in, so it is part of the tests.
pub(crate) fn check_format() -> Result<()> {
    step("gofmt", || {
        let files = output(gofmt()?.arg("-l").args(SOURCES)).context("a file is not valid Go")?;
        ensure!(files.is_empty(), "run `cargo xtask fix` to format {files}");
        Ok(())
    })
}
