//! The errors that the page reports when an import, an export, a save or another browser operation fails, and their
//! localised messages.

use super::Phrases;
use crate::label;
use crate::scenario::plain;
use serde::Deserialize;

/// The number of characters to which [`plain`] shortens untrusted text, such as a file name or a browser error.
const DETAIL_LENGTH_MAX: usize = 300;

/// A browser operation that failed or was incomplete. The scripts in `www/bridge` send it as JSON.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(tag = "reason", content = "detail", rename_all = "kebab-case")]
pub enum Failure {
    /// Logs were not imported, for this reason.
    Import(String),
    /// The named item is a folder.
    Folder(String),
    /// The named files could not be read.
    FileUnreadable(String),
    /// An image export failed with this browser error.
    Picture(String),
    /// A video export failed with this browser error.
    Video(String),
    VideoUnsupported,
    /// The field with this label does not hold a time.
    ExportTime(String),
    /// The time range to export is empty.
    ExportEmpty,
    /// The range to export starts too long after the part of the run that has been simulated.
    ExportTooFar,
    /// The range has too many events. It would fit if it ended at this second.
    ExportTooLong(String),
    /// The progress in a lesson could not be saved to browser storage.
    AnswersNotSaved,
    /// A run could not be deleted from browser storage.
    NotDeleted,
    /// The imported log that the tab showed was lost when the tab was reloaded.
    LogNotKept,
    /// This policy directive or browser error prevents the search worker from starting.
    WorkerBlocked(String),
    /// The user asked to see a predicted outcome, but no run with that outcome was found.
    NoDemonstration,
    /// An edit of a walkthrough or a state table was rejected or not saved, for this reason.
    Walkthrough(String),
    /// These parameters of the URL had no effect.
    IgnoredParameters(String),
    /// The first run of a link is whole, but the one that it is compared with is not.
    ComparisonDamaged,
    /// The worker that imports logs is not cached and cannot be downloaded.
    LogReaderUnavailable,
    /// The exported diagram is too long for Mermaid. It would fit if it ended at this second, if any.
    DiagramTooLong(Option<String>),
    /// The solution of an assigned challenge could not be saved to browser storage.
    SolutionNotSaved,
    /// The solution of an assigned challenge is too long for the result that the student hands in.
    SolutionTooLong,
    /// The URL asks for the view of a node that the run does not have. The string is the complete message.
    UnknownNode(String),
    /// A saved HTML file is truncated.
    SavedFileIncomplete,
    /// The link in a saved HTML file cannot be read.
    SavedFileDamaged,
    /// The HTML file is Raftwerk without any content.
    SavedFileEmpty,
    /// The file is a browser's snapshot of the page (MHTML), and the URL that it records is not a Raftwerk link.
    SavedFileSnapshot,
    SavedFileTooLarge,
    /// A saved HTML file was opened together with other files.
    SavedFileNotAlone,
    /// The URL has opened an earlier state of the saved run with this id.
    EarlierState(String),
    /// A document is neither valid UTF-8, nor UTF-16 with a byte order mark.
    NotUtf8,
}

impl Failure {
    /// Whether the notice has a button to download what could not be saved.
    pub(super) const fn offers_download(&self) -> bool {
        matches!(self, Self::AnswersNotSaved)
    }

    /// Whether it is about the range of an export.
    pub(crate) const fn is_about_export_range(&self) -> bool {
        use Failure::{DiagramTooLong, ExportEmpty, ExportTime, ExportTooFar, ExportTooLong};
        matches!(self, ExportTime(_) | ExportEmpty | ExportTooFar | ExportTooLong(_) | DiagramTooLong(_))
    }

    /// The localised message.
    pub(super) fn text(&self, phrases: Phrases) -> String {
        let (message_id, detail): (_, &str) = match self {
            Self::Import(reason) => ("trace-error", reason),
            Self::Folder(name) => ("trace-error-folder", name),
            Self::FileUnreadable(names) => ("failure-file-unreadable", names),
            Self::NotUtf8 => ("failure-not-utf8", ""),
            Self::Picture(error) => ("failure-picture", error),
            Self::Video(error) => ("failure-video", error),
            Self::ExportTime(label) => ("failure-export-time", label),
            Self::ExportEmpty => ("failure-export-empty", ""),
            Self::ExportTooFar => ("failure-export-too-far", ""),
            Self::ExportTooLong(end_second) => ("failure-export-too-long", end_second),
            Self::DiagramTooLong(Some(end_second)) => ("failure-diagram-too-long", end_second),
            Self::DiagramTooLong(None) => ("failure-diagram-too-dense", ""),
            Self::LogReaderUnavailable => ("download-failed-log-reader", ""),
            Self::AnswersNotSaved => ("failure-answers-not-saved", ""),
            Self::SolutionNotSaved => ("failure-solution-not-saved", ""),
            Self::SolutionTooLong => ("failure-solution-too-long", ""),
            Self::NoDemonstration => ("failure-no-demonstration", ""),
            Self::Walkthrough(reason) | Self::UnknownNode(reason) => return plain(reason, DETAIL_LENGTH_MAX),
            Self::IgnoredParameters(parameters) => ("failure-ignored-parameters", parameters),
            Self::ComparisonDamaged => ("failure-comparison-damaged", ""),
            Self::SavedFileIncomplete => ("failure-saved-file-incomplete", ""),
            Self::SavedFileDamaged => ("failure-saved-file-damaged", ""),
            Self::SavedFileSnapshot => ("failure-saved-file-snapshot", ""),
            Self::SavedFileEmpty => ("failure-saved-file-empty", ""),
            Self::SavedFileTooLarge => ("failure-saved-file-too-large", ""),
            Self::SavedFileNotAlone => ("failure-saved-file-not-alone", ""),
            Self::EarlierState(_) => ("saved-earlier-state", ""),
            Self::NotDeleted => ("failure-not-deleted", ""),
            Self::LogNotKept => ("failure-log-not-kept", ""),
            Self::VideoUnsupported => ("failure-video-unsupported", ""),
            Self::WorkerBlocked(cause) => ("failure-worker-blocked", cause),
        };
        label!(for phrases, message_id, detail = plain(detail, DETAIL_LENGTH_MAX))
    }
}
