//! Reasons for refusing an import, and the limits on its size.

use raftwerk_engine::raft::REPLICAS_MAX;
use serde::{Deserialize, Serialize};

/// A limit on one import, across all its files.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum Limit {
    #[error("bytes after decompression")]
    Bytes,
    #[error("lines")]
    Lines,
    #[error("bytes in one line")]
    LineLength,
    #[error("Raft events")]
    Events,
    #[error("test runs or Raft groups")]
    Sections,
}

impl Limit {
    /// The largest accepted value.
    #[must_use]
    pub const fn max(self) -> usize {
        match self {
            Self::Bytes => 2_000_000_000,
            Self::Lines => 20_000_000,
            Self::LineLength => 8_000_000,
            Self::Events => 2_000_000,
            Self::Sections => 100_000,
        }
    }

    pub(crate) const fn check(self, value: usize) -> Result<(), FileProblem> {
        if value > self.max() { Err(FileProblem::TooLarge(self)) } else { Ok(()) }
    }
}

/// Why a file cannot be read to its end.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum FileProblem {
    #[error("the file is empty")]
    Empty,
    #[error("the file cannot be read: {0}")]
    Unreadable(String),
    #[error("the limit is {max} {0}; import a shorter excerpt", max = .0.max())]
    TooLarge(Limit),
}

/// Why an import produced no trace.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum ReadError {
    #[error("no line is in a known Raft log format; describe the lines with patterns")]
    Nothing,
    /// No line was understood, and this file may be in another encoding or not be text at all.
    #[error(
        "no line is in a known Raft log format, and {} has unreadable characters; \
         extract it if it is an archive, or save it as UTF-8",
        if .file.is_empty() { "the text" } else { .file }
    )]
    NothingReadable { file: String },
    #[error("one Raft group has more than {REPLICAS_MAX} nodes")]
    TooManyNodes,
    /// One file has the lines of several servers, and the author of this line could only be guessed.
    #[error(
        "{} seems to mix the lines of several servers, and line {line} does not say which one wrote it; \
         import each server's log as a separate file, with no lines left out in the middle",
        if .file.is_empty() { "the text" } else { .file }
    )]
    MixedServers { file: String, line: u32 },
    #[error("pattern {line}: {why}")]
    Pattern { line: usize, why: String },
    /// Every trace line was rejected; this is the first one.
    #[error("{location}: {why}")]
    Rejected { location: String, why: String },
    #[error("{name}{}{problem}", if .name.is_empty() { "" } else { ": " })]
    File { name: String, problem: FileProblem },
}
