//! Notices that the page shows beside the narration. A notice is a code; the catalogue has its sentence.

use super::failure::Failure;
use crate::scenario::link::LinkError;
use crate::session::{ActError, Difference};

/// A notice. The page shows it until the visitor does something else.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Notice {
    /// A link, a file or a pasted text cannot be opened. Nothing has changed.
    CannotOpen(LinkError),
    /// A file could not be read. The text says why.
    CannotRead(String),
    /// A browser operation failed or was incomplete.
    Failed(Failure),
    /// The run of the last visit cannot be opened by this version of the page.
    LostRun,
    /// The replay of a run differs from the run that was shared. The fields say where it first differs, and how many
    /// commands the run has.
    Differs(Difference, usize),
    /// The visitor stopped a long replay, so the run was not opened.
    NotOpened,
    /// Another run replaced the visitor's own run, which is kept.
    Replaced,
    /// A lesson could not be loaded, or it has no such chapter or variant.
    NoLesson,
    /// The visitor changed the run of a lesson by hand, so the lesson is interrupted.
    LeftLesson,
    /// The lesson has ended. Its run stays on the page.
    LessonOver,
    /// The browser cannot keep runs until the next visit.
    NotKept,
    /// An act cannot be carried out here.
    Cannot(ActError),
    /// An act in the past began a new branch. The earlier future is kept as the branch with this number.
    OtherFuture(u32),
    /// The act is planned for this time, in global microseconds.
    Planned(u64),
    /// The run was to go on until a condition holds, but it did not hold within this many microseconds of the run.
    NotYet(u64),
    /// The run was to go on until a condition holds, but nothing in the run could ever make it hold.
    Never,
    /// The run has ended: no event is left.
    NothingLeft,
    /// The run is as long as a link can hold.
    Full,
    /// Time stood still because the tab was hidden.
    WasHidden,
    /// The page plays to be filmed.
    Filming,
    /// A newer version of the page is there.
    Newer,
}
