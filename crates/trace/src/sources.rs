//! Gives a short name to each *source* of log lines: the pod or host in their [prefix](crate::unwrap::origin), or else
//! their file. For example, `logs/n1/raft.log` and `logs/n2/raft.log.1` become `n1` and `n2`.
//!
//! A node that never names itself in its lines is shown under the name of its source.

use crate::import::FileCopy;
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

/// The files of an import so far. It keeps apart those that have the same name, as the logs of several servers often do,
/// and recognises a copy, which must not count as another server.
#[derive(Debug, Default)]
pub(crate) struct Files {
    names: BTreeSet<String>,
    /// The name of each file that is no copy, and the checksum of each of its lines.
    originals: Vec<(String, Vec<u32>)>,
}

impl Files {
    /// The name, with a number if another file has it. After the extension, the number would mark a rotated file.
    pub(crate) fn distinct_name(&mut self, name: &str) -> String {
        let (stem, extension) = name.split_at(source_key("", name).len());
        let mut distinct_name = name.to_owned();
        for number in 2.. {
            if self.names.insert(distinct_name.clone()) {
                break;
            }
            format!("{stem} ({number}){extension}").trim_start().clone_into(&mut distinct_name);
        }
        distinct_name
    }

    /// Adds a file that has been read. If it agrees with an earlier one to the end of either, the shorter is a copy.
    pub(crate) fn add(&mut self, name: String, checksums: Vec<u32>) -> Option<FileCopy> {
        let agrees = |other: &[u32]| other.starts_with(&checksums) || checksums.starts_with(other);
        match self.originals.iter_mut().find(|(_, other_checksums)| agrees(other_checksums)) {
            _ if checksums.is_empty() => None,
            Some((original, other_checksums)) if other_checksums.len() >= checksums.len() => {
                Some(FileCopy { copy: name, original: original.clone() })
            }
            Some(shorter_file) => {
                let (copy, _) = std::mem::replace(shorter_file, (name.clone(), checksums));
                Some(FileCopy { copy, original: name })
            }
            None => {
                self.originals.push((name, checksums));
                None
            }
        }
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
