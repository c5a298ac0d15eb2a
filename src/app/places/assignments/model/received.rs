//! A result as the lecturer has received it, and where it was found.

use serde::{Deserialize, Serialize};

/// What was found at one place.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Finding {
    /// The [symbols](super::submission) of a result: the encoded text that the student hands in.
    Symbols(String),
    /// The file, mail or attachment has no result.
    NoResult,
    UnreadableFile,
    UndecodedMail,
}

/// How the findings without symbols are stored.
const PLACEHOLDERS: [(&str, Finding); 3] =
    [("no-result", Finding::NoResult), ("unreadable", Finding::UnreadableFile), ("undecoded", Finding::UndecodedMail)];

impl Finding {
    pub fn symbols(&self) -> Option<&str> {
        if let Self::Symbols(symbols) = self { Some(symbols) } else { None }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(from = "Stored", into = "Stored")]
pub struct ReceivedResult {
    /// Empty for pasted text.
    pub file_name: String,
    /// For mail: its sender, its subject and the attachment.
    pub mail_origin: Option<String>,
    /// 0 stands for the whole file.
    pub line: usize,
    pub finding: Finding,
}

impl ReceivedResult {
    pub fn in_file(file_name: &str, line: usize, finding: Finding) -> Self {
        Self { file_name: file_name.to_owned(), mail_origin: None, line, finding }
    }
}

/// The form in the browser's storage: the file's name with a mail's origin as its second line, the line, and the symbols
/// or a placeholder.
type Stored = (String, usize, String);

impl From<Stored> for ReceivedResult {
    fn from((source, line, symbols): Stored) -> Self {
        let (file_name, mail_origin) = match source.split_once('\n') {
            Some((file_name, origin)) => (file_name.to_owned(), Some(origin.to_owned())),
            None => (source, None),
        };
        let placeholder = PLACEHOLDERS.into_iter().find(|(name, _)| *name == symbols);
        Self {
            file_name,
            mail_origin,
            line,
            finding: placeholder.map_or(Finding::Symbols(symbols), |(_, finding)| finding),
        }
    }
}

impl From<ReceivedResult> for Stored {
    fn from(ReceivedResult { file_name, mail_origin, line, finding }: ReceivedResult) -> Self {
        let source = mail_origin.map_or_else(|| file_name.clone(), |origin| format!("{file_name}\n{origin}"));
        let placeholder = PLACEHOLDERS.into_iter().find(|(_, known)| *known == finding).map(|(name, _)| name);
        (source, line, placeholder.or(finding.symbols()).unwrap_or_default().to_owned())
    }
}
