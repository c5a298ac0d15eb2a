//! The messages between the page and the web worker that parses a real cluster's log files, and the checks that tell
//! such logs from other pasted text. `patterns` are the user's rules for parsing a custom log format.

use crate::trace::{Excerpts, Import, Importer, ReadError, Verdict};
use serde::{Deserialize, Serialize};
use std::io::Read;

/// A request from the page to the worker that holds the log files.
#[derive(Clone, Copy, Debug, Serialize)]
#[serde(tag = "action", rename_all = "kebab-case")]
pub enum LogRequest<'a> {
    Read {
        text: &'a str,
        patterns: &'a str,
    },
    /// Reads the retained files again.
    Reread {
        patterns: &'a str,
    },
    /// The page is showing the last result, so its files must be retained.
    Retain,
    Cancel,
}

/// The result of an import, including everything that is expensive to compute.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Imported {
    pub(crate) import: Result<Import, ReadError>,
    /// The original text of log lines, for the report to quote.
    pub(crate) excerpts: Excerpts,
    /// The result of the checks for each section of the import.
    pub(crate) verdicts: Vec<Verdict>,
    pub(crate) is_test_output: bool,
}

impl Imported {
    /// Imports and checks log files, each given as its name and its content.
    pub fn read(files: impl IntoIterator<Item = (String, impl Read)>, patterns: &str) -> Self {
        let (mut excerpts, mut is_test_output) = (Excerpts::default(), false);
        let import = Importer::new(patterns).and_then(|mut importer| {
            importer.excerpts = Some(Excerpts::default());
            files.into_iter().try_for_each(|(name, mut source)| importer.add(&name, &mut source))?;
            excerpts = importer.excerpts.take().unwrap_or_default();
            is_test_output = importer.is_test_output();
            importer.finish()
        });
        let verdicts = import.iter().flat_map(|import| &import.sections).map(Verdict::of).collect();
        Self { import, excerpts, verdicts, is_test_output }
    }

    #[must_use]
    pub fn from_text(text: &str, patterns: &str) -> Self {
        Self::read([(String::new(), text.as_bytes())], patterns)
    }

    /// Encodes the result for the page of the same build. This is not a storage format.
    #[must_use]
    pub fn to_bytes(&self) -> Vec<u8> {
        postcard::to_vec(self).unwrap_or_default()
    }

    #[must_use]
    pub fn from_bytes(bytes: &[u8]) -> Option<Self> {
        postcard::from_bytes(bytes).ok()
    }
}

/// A scenario's JSON within other text, such as a Markdown fence or a comment.
pub(crate) fn embedded_scenario(text: &str) -> Option<&str> {
    let json = text.get(text.find('{')?..=text.rfind('}')?)?;
    let fields: std::collections::BTreeMap<String, serde::de::IgnoredAny> = serde_json::from_str(json).ok()?;
    // A scenario names its format or its protocol. An object with a `node` is a line of a log instead.
    ((fields.contains_key("format") || fields.contains_key("protocol")) && !fields.contains_key("node")).then_some(json)
}

/// Tells a log from a damaged link, which has no spaces, and from a damaged scenario, which is a single object.
pub(crate) fn may_be_log(text: &str) -> bool {
    let mut lines =
        text.trim_start_matches('\u{feff}').split(['\n', '\r']).map(str::trim).filter(|line| !line.is_empty());
    let Some(first_line) = lines.next() else { return false };
    if !first_line.starts_with('{') {
        return first_line.contains([' ', '{']) || lines.any(|line| line.contains([' ', '{']));
    }
    // Only a scenario has a `"format"`. A JSON log has a key that is typical of log records, or else a complete object
    // on its first line with more lines after it.
    let log_keys = ["\"node\"", "'node'", "\"msg\"", "{\"log\":\"", "\"MESSAGE\"", "\"@message\"", "\"tag\""];
    let is_complete_object = first_line.matches('{').count() == first_line.matches('}').count();
    !first_line.contains("\"format\"")
        && (log_keys.iter().any(|key| first_line.contains(key)) || is_complete_object && lines.next().is_some())
}
