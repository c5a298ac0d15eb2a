//! The names of downloaded files.

/// A file name of at most 60 characters, without extension: `Split vote!` becomes `split-vote`. Letters and digits of
/// any script are kept.
#[must_use]
pub fn file_name(title: &str) -> String {
    let words: Vec<_> = title.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
    if words.is_empty() { "raftwerk".into() } else { words.join("-").to_lowercase().chars().take(60).collect() }
}
