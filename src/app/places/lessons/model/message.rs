//! The messages of the list of lessons.

use super::search::Target;
use crate::app::stage::saved_runs::model::current::RunsMsg;

#[derive(Clone, Debug)]
pub enum ListMsg {
    /// The text in the search field has changed.
    Search(String),
    /// Opens a search result that is not a link.
    Show(Target),
    /// Opens the list at the lessons on KRaft.
    ShowKraft,
    /// Returns to the unfinished lesson.
    Continue,
    SavedRuns(RunsMsg),
}
