//! The messages of the simulator. Each is an effect, a feature's own message, or an event of the browser.

use super::places::NavigationMsg;
use crate::app::common::model::preferences::Preference;
use crate::app::panels::disks::model::DiskOperation;
use crate::app::panels::documents::model::history::Direction;
use crate::app::panels::documents::model::state::DocumentMsg;
use crate::app::panels::new_cluster::model::form::NewClusterMsg;
use crate::app::panels::outcomes::model::ShowMe;
use crate::app::panels::state_editor::model::update::StateEditorMsg;
use crate::app::panels::walkthrough::model::chapters::ChapterMsg;
use crate::app::panels::walkthrough::model::editor::AuthorMsg;
use crate::app::panels::why::model::WhyMsg;
use crate::app::places::check_logs::model::state::CheckLogsMsg;
use crate::app::places::lessons::model::search::Target;
use crate::app::places::what_if::model::find_violation::FindViolationMsg;
use crate::app::places::what_if::model::state::WhatIfMsg;
use crate::app::stage::playback::model::bulk::Bulk;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::view_state::ViewMsg;
use crate::lesson::{Lesson, LessonStart};
use crate::raft::{Family, ReplicaId};

#[derive(Clone, Debug)]
pub enum PageMsg {
    /// An animation frame, with the real time since the previous one in milliseconds.
    Tick(f64),
    Effect(Effect),
    Navigate(NavigationMsg),
    /// The name and the new text of a field in the open panel.
    SetField(String, String),
    /// Changes the disk of a node, or of all nodes.
    Disk(Option<ReplicaId>, DiskOperation),
    /// Acts on several pending events at once.
    BulkAction(Bulk),
    /// Plays a continuation in which the current election has the chosen outcome, such as a split vote.
    PlayOutcome(ShowMe),
    Why(WhyMsg),
    NewCluster(NewClusterMsg),
    /// Restarts the cluster under this protocol.
    SwitchProtocol(Family),
    StateEditor(StateEditorMsg),
    /// Edits a walkthrough, which is a lesson that a teacher composes.
    Walkthrough(AuthorMsg),
    /// Edits a lesson's chapter that a walkthrough includes.
    IncludedChapter(ChapterMsg),
    /// An editing command, such as *Undo* or *New*, for the walkthrough editor or the state editor, whichever is open.
    Document(DocumentMsg),
    /// The undo or redo key. The flag says that the focus is in an editor.
    UndoOrRedo(Direction, bool),
    /// Starts or resumes a lesson.
    BeginLesson(Box<Lesson>, LessonStart),
    /// Whether the user continues an assigned challenge as the student who last worked in this browser.
    ContinueAsStudent(bool),
    /// Sets the task that a shared link names for its run. See [`goal`](crate::lesson::goal).
    StartGoal(String),
    /// Opens the glossary term, the rule or the panel that the user selected among the search results.
    ShowSearchTarget(Target),
    WhatIf(WhatIfMsg),
    FindViolation(FindViolationMsg),
    CheckLogs(CheckLogsMsg),
    SetPreference(Preference),
    /// Starts recording a video from the first to the last of these events.
    StartRecording(u64, u64),
    /// The events of that video have been played.
    StopRecording,
    /// The video is complete.
    RecordingFinished,
    /// A file was exported, so a warning about an earlier export no longer applies.
    Exported,
    /// A report of the worker as JSON, empty if the worker crashed, and the real time in milliseconds.
    WorkerReport(String, f64),
    /// A request from the page that embeds this one, as JSON.
    HostRequest(String),
    /// The browser tab became hidden (true) or visible.
    TabHidden(bool),
    /// The page is about to be unloaded.
    Unload,
}

impl From<Effect> for PageMsg {
    fn from(effect: Effect) -> Self {
        Self::Effect(effect)
    }
}

impl PageMsg {
    /// Whether it applies while an imported log hides the run. By default a message does not, so that a new one cannot
    /// change the hidden run by accident.
    pub const fn applies_to_imported_log(&self) -> bool {
        use Effect::{Begin, Maximise, Notify, Playback, Protocol, Runs, View};
        match self {
            Self::Effect(effect) => {
                matches!(
                    effect,
                    Playback(_)
                        | Protocol(_)
                        | Maximise(_)
                        | View(ViewMsg::ToggleProtocolView)
                        | Runs(_)
                        | Begin(_)
                        | Notify(_)
                )
            }
            Self::Tick(_)
            | Self::Navigate(_)
            | Self::CheckLogs(_)
            | Self::SetPreference(_)
            | Self::StopRecording
            | Self::WorkerReport(..)
            | Self::HostRequest(_)
            | Self::TabHidden(_)
            | Self::Unload => true,
            _ => false,
        }
    }
}
