//! Reads, writes and checks generated files. Relative paths start at the repository root.

use std::path::{Path, PathBuf};
use std::{env, fs};

fn resolve(name: impl AsRef<Path>) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(name)
}

pub fn read(name: impl AsRef<Path>) -> String {
    let path = resolve(name);
    fs::read_to_string(&path).unwrap_or_else(|error| panic!("cannot read {}: {error}", path.display()))
}

/// Leaves an unchanged file alone, because touching an embedded file would recompile the library.
pub fn write(name: impl AsRef<Path>, content: &str) {
    let path = resolve(name);
    if !fs::read_to_string(&path).is_ok_and(|found| found == content) {
        fs::write(&path, content).unwrap_or_else(|error| panic!("cannot write {}: {error}", path.display()));
    }
}

/// Whether the tests are being run by `cargo xtask fix`, to update their expected output.
pub fn is_updating() -> bool {
    env::var_os("RAFTWERK_WRITE").is_some()
}

/// Asserts that a file has the expected content. Under `cargo xtask fix`, updates the file instead.
#[track_caller]
pub fn check(name: impl AsRef<Path>, expected: &str) {
    let name = name.as_ref();
    if is_updating() {
        return write(name, expected);
    }
    let found = fs::read_to_string(resolve(name)).unwrap_or_default();
    let line = found.lines().zip(expected.lines()).take_while(|(found, expected)| found == expected).count();
    assert!(
        found == expected,
        "{}:{} is out of date; run `cargo xtask fix`\n   found: {:.300}\nexpected: {:.300}",
        name.display(),
        line + 1,
        found.lines().nth(line).unwrap_or_default(),
        expected.lines().nth(line).unwrap_or_default(),
    );
}
