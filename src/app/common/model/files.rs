//! The names of downloaded files.

/// A file name without extension, made of the letters and digits of a title in any script.
#[must_use]
pub fn file_name(title: &str) -> String {
    let words: Vec<_> = title.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
    if words.is_empty() { "raftwerk".into() } else { words.join("-").to_lowercase().chars().take(60).collect() }
}
