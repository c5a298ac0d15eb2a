//! Reads text from a file or standard input.

use anyhow::{Context, Result, ensure};
use std::fs::File;
use std::io::{Read, stdin};
use std::path::Path;

/// The name of an input in messages.
pub(crate) fn name(path: &Path) -> String {
    if path == "-" { "<stdin>".into() } else { path.display().to_string() }
}

/// Reads a file, or standard input for `-`, as UTF-8 or as UTF-16 with a byte order mark. Invalid bytes are replaced.
pub(crate) fn read_text(path: &Path, limit_mb: u64) -> Result<String> {
    let limit = limit_mb * 1_000_000;
    let mut bytes = Vec::new();
    // One extra byte reveals an input that exceeds the limit.
    let mut read = |source: &mut dyn Read| source.take(limit + 1).read_to_end(&mut bytes);
    let length = if path == "-" { read(&mut stdin()) } else { File::open(path).and_then(|mut file| read(&mut file)) };
    let length = length.with_context(|| format!("cannot read {}", name(path)))?;
    ensure!(length as u64 <= limit, "{} is larger than {limit_mb} MB", name(path));
    let (text, ..) = encoding_rs::UTF_8.decode(&bytes);
    Ok(text.into_owned())
}
