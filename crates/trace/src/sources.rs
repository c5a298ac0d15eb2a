//! Gives a short name to each *source* of log lines: the pod or host in their [prefix](crate::unwrap::origin), or else
//! their file. For example, `logs/n1/raft.log` and `logs/n2/raft.log.1` become `n1` and `n2`.
//!
//! A node that never names itself in its lines is shown under the name of its source.

use crate::split::SectionPart;
use std::collections::{BTreeMap, BTreeSet};

/// The name of a source that has neither a prefix nor a file, as pasted text may.
pub const UNNAMED_SOURCE: &str = "?";

pub(crate) struct Sources {
    /// By prefix, or by path without the extension and rotation suffix.
    names: BTreeMap<String, String>,
}

/// Identifies a source across its rotated files: `n1/raft.log` and `n1/raft.log.1` both give `n1/raft`. `origin` is the
/// line's prefix, and is empty if it has none.
pub(crate) fn source_key<'a>(origin: &'a str, file: &'a str) -> &'a str {
    let origin_or_file = if origin.is_empty() { file } else { origin };
    // `.log` is no extension in a host name such as `eu.logistics`, or in a folder such as `raft.log.d/`.
    let is_extension = |&dot: &usize| {
        origin_or_file[dot..].split_at_checked(".log".len()).is_some_and(|(extension, suffix)| {
            extension.eq_ignore_ascii_case(".log")
                && !suffix.starts_with(char::is_alphabetic)
                && !suffix.contains(['/', '\\'])
        })
    };
    let mut dots = origin_or_file.rmatch_indices('.').map(|(dot, _)| dot);
    dots.find(is_extension).map_or(origin_or_file, |dot| &origin_or_file[..dot])
}

/// Keeps apart files that have the same name, as the logs of several servers often do, and recognises a copy that has
/// another name.
#[derive(Debug, Default)]
pub(crate) struct FileNames {
    /// The [head](crate::decode::Lines::head) of each different file that was added under a name.
    heads_by_name: BTreeMap<String, Vec<Vec<u8>>>,
    /// The first file that had each head.
    names_by_head: BTreeMap<Vec<u8>, String>,
}

impl FileNames {
    /// The name, with a number if a different file has it. After the extension, the number would mark a rotated file.
    pub(crate) fn distinct(&mut self, name: &str, head: &[u8]) -> String {
        let heads = self.heads_by_name.entry(name.to_owned()).or_default();
        let index = heads.iter().position(|known_head| known_head == head).unwrap_or_else(|| {
            heads.push(head.to_vec());
            heads.len() - 1
        });
        if index == 0 {
            return name.to_owned();
        }
        let (stem, extension) = name.split_at(source_key("", name).len());
        self.distinct(format!("{stem} ({}){extension}", index + 1).trim_start(), head)
    }

    /// The name of the file of which this one is a copy, or else its own. A copy must not count as another server.
    pub(crate) fn original(&mut self, name: &str, head: Vec<u8>) -> String {
        self.names_by_head.entry(head).or_insert_with(|| name.to_owned()).clone()
    }
}

/// Splits a line prefix into its words, or a path into its components.
fn words(key: &str, is_prefix: bool) -> impl DoubleEndedIterator<Item = &str> {
    let separators: &[char] = if is_prefix { &[' ', '\t', '/', '[', ']'] } else { &['/', '\\'] };
    key.split(separators).map(|word| word.trim_end_matches(':')).filter(|word| !word.is_empty())
}

impl Sources {
    pub(crate) fn new(parts: &[SectionPart]) -> Self {
        let mut is_prefix_by_key = BTreeMap::new();
        for part in parts.iter().filter(|part| part.format.is_known_system()) {
            is_prefix_by_key.extend(
                part.serialized_records()
                    .map(|record| (source_key(record.origin, &part.file_name), !record.origin.is_empty())),
            );
        }
        // Words that all sources share, such as a folder or a container's name, do not tell them apart.
        let word_sets = is_prefix_by_key.iter().map(|(key, &is_prefix)| words(key, is_prefix).collect::<BTreeSet<_>>());
        let shared_words = word_sets.reduce(|common_words, word_set| &common_words & &word_set).unwrap_or_default();
        let key_and_name = |(&key, &is_prefix): (&&str, &bool)| {
            let distinct_words: Vec<_> = words(key, is_prefix).filter(|word| !shared_words.contains(word)).collect();
            // A source without a distinct word is named by its last word. The Kubernetes log tool stern prints `pod
            // container`, so there the container is skipped.
            let container_words = if is_prefix && key.contains(' ') { 1 } else { 0 };
            let fallback_name = words(key, is_prefix).nth_back(container_words).unwrap_or(UNNAMED_SOURCE);
            (
                key.to_owned(),
                if distinct_words.is_empty() { fallback_name.to_owned() } else { distinct_words.join("/") },
            )
        };
        Self { names: is_prefix_by_key.iter().map(key_and_name).collect() }
    }

    pub(crate) fn name(&self, origin: &str, file: &str) -> &str {
        self.names.get(source_key(origin, file)).map_or(UNNAMED_SOURCE, String::as_str)
    }
}
