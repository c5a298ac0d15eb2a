//! Reads text from a file or standard input.

use anyhow::{Context, Result, ensure};
use encoding_rs::UTF_8;
use std::fs::File;
use std::io::{Read, stdin};
use std::path::Path;

/// The name of an input in messages.
pub(crate) fn display_name(path: &Path) -> String {
    if path == "-" { "<stdin>".into() } else { path.display().to_string() }
}

/// Reads a file, or standard input for `-`. It must be UTF-8, unless a byte order mark declares UTF-16.
pub(crate) fn read_text(path: &Path, limit_mb: u64) -> Result<String> {
    let limit_bytes = limit_mb * 1_000_000;
    let mut bytes = Vec::new();
    // One extra byte reveals an input that exceeds the limit.
    let mut read_limited = |source: &mut dyn Read| source.take(limit_bytes + 1).read_to_end(&mut bytes);
    let bytes_read = if path == "-" {
        read_limited(&mut stdin())
    } else {
        File::open(path).and_then(|mut file| read_limited(&mut file))
    };
    let bytes_read = bytes_read.with_context(|| format!("cannot read {}", display_name(path)))?;
    ensure!(bytes_read as u64 <= limit_bytes, "{} is larger than {limit_mb} MB", display_name(path));
    let (text, _, has_errors) = UTF_8.decode(&bytes);
    ensure!(!has_errors && !text.contains('\0'), "{} is not valid UTF-8 text; save it as UTF-8", display_name(path));
    Ok(text.into_owned())
}
