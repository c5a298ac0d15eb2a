//! The short notices with which the page responds to the user, such as “this link cannot be opened”.
//! [`Phrases::notice_text`](super::Phrases::notice_text) gives each its localised text.

use super::failure::Failure;
use crate::scenario::link::LinkError;
use crate::session::{ActError, Difference};

/// A notice. The page shows it until the user's next action.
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
    /// The replay of a run differs from the run that was shared. The fields are the first difference and the run's
    /// number of commands.
    Differs(Difference, usize),
    /// The user cancelled a long replay, so the run was not opened.
    NotOpened,
    /// Another run replaced the user's own run, which remains saved.
    Replaced,
    /// A lesson could not be loaded, or it has no such chapter or variant.
    NoLesson,
    /// The user changed the run of a lesson, so the lesson is interrupted.
    LeftLesson,
    /// The lesson has ended. Its run stays on the page.
    LessonOver,
    /// The browser cannot store runs for the next visit.
    NotKept,
    /// An action cannot be performed in the current state.
    Cannot(ActError),
    /// An action in the past created a new branch. The previous continuation is kept as the branch with this number.
    OtherFuture(u32),
    /// The branch on screen has no edit before this moment. The user may be looking for the previous run, if there is one.
    NothingToUndo {
        has_previous_run: bool,
    },
    NothingToRedo,
    /// A run whose custom state has a leader or a candidate cannot be compared with KRaft.
    OnlyRaftStartsWithRoles,
    /// The action is scheduled for this time, in global microseconds.
    Planned(u64),
    /// The run was to continue until a condition holds, but it did not hold within the time limit. The text says why.
    NotYet(String),
    /// The run was to continue until a condition holds, but the condition can never hold in this run. The text
    /// says why.
    Never(String),
    /// The run has ended: no event is left.
    NothingLeft,
    /// The run has reached the maximum length that a link can encode.
    Full,
    /// Playback was paused because the tab was hidden.
    WasHidden,
    /// The page is playing the run to record a video.
    Filming,
    /// A newer version of the page is available.
    Newer,
}
