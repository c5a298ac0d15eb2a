//! Reads, writes and checks generated files. Relative paths start at the repository root.

use std::path::{Path, PathBuf};
use std::{env, fs};

fn resolve(path: impl AsRef<Path>) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(path)
}

pub fn exists(path: impl AsRef<Path>) -> bool {
    resolve(path).exists()
}

pub fn read(path: impl AsRef<Path>) -> String {
    let path = resolve(path);
    fs::read_to_string(&path).unwrap_or_else(|error| panic!("cannot read {}: {error}", path.display()))
}

/// Leaves an unchanged file alone, because touching an embedded file would recompile the library.
pub fn write(path: impl AsRef<Path>, content: &str) {
    let path = resolve(path);
    if !fs::read_to_string(&path).is_ok_and(|old_content| old_content == content) {
        fs::write(&path, content).unwrap_or_else(|error| panic!("cannot write {}: {error}", path.display()));
    }
}

/// Whether the tests are being run by `cargo xtask fix`, to update their expected output.
pub fn is_updating() -> bool {
    env::var_os("RAFTWERK_WRITE").is_some()
}

/// Asserts that a file has the expected content. Under `cargo xtask fix`, updates the file instead.
#[track_caller]
pub fn check(path: impl AsRef<Path>, expected: &str) {
    let path = path.as_ref();
    if is_updating() {
        return write(path, expected);
    }
    let actual = fs::read_to_string(resolve(path)).unwrap_or_default();
    let first_different_line =
        actual.lines().zip(expected.lines()).take_while(|(actual, expected)| actual == expected).count();
    assert!(
        actual == expected,
        "{}:{} is out of date; run `cargo xtask fix`\n   found: {:.300}\nexpected: {:.300}",
        path.display(),
        first_different_line + 1,
        actual.lines().nth(first_different_line).unwrap_or_default(),
        expected.lines().nth(first_different_line).unwrap_or_default(),
    );
}
