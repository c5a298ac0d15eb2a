//! The one message type through which the page changes.

use super::places::NavigationMsg;
use crate::app::common::model::preferences::{ChoicesMsg, Preference};
use crate::app::panels::disks::model::DiskAct;
use crate::app::panels::documents::model::history::Direction;
use crate::app::panels::documents::model::state::{DocumentMsg, Kind};
use crate::app::panels::events::model::Bulk;
use crate::app::panels::state_editor::model::draft::EditorMsg;
use crate::app::panels::walkthrough::model::editor::AuthorMsg;
use crate::app::panels::why::model::state::WhyMsg;
use crate::app::places::check_logs::model::state::TraceMsg;
use crate::app::places::lessons::model::search::Target;
use crate::app::places::what_if::model::find_violation::HuntMsg;
use crate::app::places::what_if::model::state::WhatIfMsg;
use crate::app::stage::cluster::model::actions::Act;
use crate::app::stage::playback::model::player::TimeMsg;
use crate::app::stage::run::model::branch_message::FuturesMsg;
use crate::app::stage::run::model::control::challenge::ChallengeMsg;
use crate::app::stage::run::model::course::SchoolMsg;
use crate::app::stage::run::model::frames::FrameMsg;
use crate::app::stage::run::model::look::LookMsg;
use crate::app::stage::run::model::panes::ProtocolMsg;
use crate::app::stage::run::model::tools::ToolbarMsg;
use crate::app::stage::saved_runs::model::current::RunsMsg;
use crate::lesson::LessonStart;
use crate::lesson::unit::Unit;
use crate::raft::ReplicaId;
use crate::scenario::Run;
use crate::sim::{Action, EventName, Plan};
use crate::text::Notice;
use std::rc::Rc;

/// A message to `Page::handle`.
#[derive(Clone, Debug)]
pub enum PageMsg {
    /// Real time has elapsed, in milliseconds.
    Tick(f64),
    /// Plays, steps or seeks.
    Time(TimeMsg),
    /// Opens or deletes a run.
    Runs(RunsMsg),
    /// Starts a new run.
    Begin(Box<Run>),
    /// Changes the panel, the selection or the view.
    Look(LookMsg),
    /// An action on a node, message, client or partition.
    Act(Act),
    Toolbar(ToolbarMsg),
    /// Opens *Disks* for a node, or for all nodes.
    ShowDisk(Option<ReplicaId>),
    /// Changes the disk of a node, or of all nodes.
    Disk(Option<ReplicaId>, DiskAct),
    /// Performs actions as one undoable edit.
    Do(Vec<Action>),
    /// Cancels a scheduled action.
    Unplan(Plan<Action>),
    /// Schedules the next action for this virtual time, in microseconds.
    Later(Option<u64>),
    /// Undo, redo, or an action on a branch.
    Futures(FuturesMsg),
    /// Renames the run.
    Title(String),
    /// Changes a display preference.
    Choices(ChoicesMsg),
    /// Selects a value in *Settings*.
    Prefer(Preference),
    /// Goes to another place or screen.
    Navigate(NavigationMsg),
    /// Shows the cluster that the *New cluster* form describes.
    Preview(Option<Box<Run>>),
    /// Navigates or answers in a lesson.
    School(SchoolMsg),
    /// Starts or resumes a lesson.
    BeginLesson(Box<Unit>, LessonStart),
    Challenge(ChallengeMsg),
    /// Sets the goal that came with the link to the run.
    Goal(String),
    /// Controls *Find a violation*.
    Hunt(HuntMsg),
    /// Controls the import and replay of logs.
    Trace(TraceMsg),
    /// Changes an option of the protocol view.
    Protocol(ProtocolMsg),
    /// Edits the state table.
    Editor(EditorMsg),
    /// Edits a walkthrough.
    Author(AuthorMsg),
    /// Plays a forecast in a new branch.
    Demonstrate(crate::session::Demonstration),
    /// Plays an outcome of the election in a new branch.
    ShowOutcome(crate::outcome::Outcome),
    Why(WhyMsg),
    /// Starts or stops the search for a history of the state table.
    FindHistory,
    /// Delivers or drops many messages as one action.
    Bulk(Bulk),
    /// Restarts the cluster under this protocol.
    SwitchProtocol(crate::raft::Family),
    /// Restarts a stalled run with the option that its headline recommends.
    ReplayWithSafeguard,
    /// Starts recording a video from the first to the last of these events.
    Record(u64, u64),
    /// The video is complete.
    Recorded,
    /// The browser tab became hidden or visible.
    Hidden(bool),
    /// The page is about to be unloaded.
    Leave,
    /// Shows a notice.
    Tell(Notice),
    /// Opens the registered panel with this id.
    ShowPanel(&'static str),
    /// Opens a search result of *Lessons*.
    ShowSearchTarget(Target),
    WhatIf(WhatIfMsg),
    /// A message for the editor that is open.
    Document(DocumentMsg),
    /// Ctrl+Z or its opposite. The flag says that the focus is in an editor.
    HistoryKey(Direction, bool),
    /// The browser's Back button left the editor of this kind.
    LeaveEditor(Kind),
    /// Collapses or maximises a frame of the workspace.
    Frames(FrameMsg),
    /// Shows the arguments and actions of a next event, or of none.
    Expand(Option<EventName>),
    /// A report of the worker as JSON, empty if the worker crashed, and the real time in milliseconds.
    Worker(String, f64),
    /// A request from the page that embeds this one, as JSON.
    Host(String),
    /// The lessons have loaded in the current language.
    LessonsLoaded(Rc<[Unit]>),
    LanguageChanged,
    /// A file was exported, so a warning about an earlier export no longer applies.
    Exported,
    /// The events of the video that is being recorded have been played.
    StopRecording,
}

impl PageMsg {
    pub(crate) fn perform(actions: impl IntoIterator<Item = impl Into<Action>>) -> Self {
        Self::Do(actions.into_iter().map(Into::into).collect())
    }
}
