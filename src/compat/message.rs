//! The message type by which other programs drive the page. It is public and exhaustive, so it cannot gain variants.
//! The page uses [`PageMsg`] instead, and this file converts between the two.

use crate::app::common::model::preferences::ChoicesMsg;
use crate::app::panels::new_cluster::model::form::NewClusterMsg;
use crate::app::panels::outcomes::model::ShowMe;
use crate::app::panels::state_editor::model::form::EditorMsg;
use crate::app::panels::state_editor::model::update::StateEditorMsg;
use crate::app::panels::walkthrough::model::editor::AuthorMsg;
use crate::app::places::check_logs::model::state::TraceMsg;
use crate::app::places::what_if::model::find_violation::HuntMsg;
use crate::app::shell::model::message::PageMsg;
use crate::app::stage::cluster::model::actions::ClusterAction;
use crate::app::stage::playback::model::bulk::Bulk;
use crate::app::stage::playback::model::player::TimeMsg;
use crate::app::stage::run::model::branch_message::BranchMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::lesson_player::LessonMsg;
use crate::app::stage::run::model::protocol_view::ProtocolMsg;
use crate::app::stage::run::model::view_state::{Panel, ViewMsg};
use crate::app::stage::saved_runs::model::current::RunsMsg;
use crate::scenario::Record;
use crate::sim::{Command, Plan};
use crate::text::Notice;

/// A message to [`Page::update`](crate::page::Page::update).
#[derive(Clone, Debug)]
pub enum Msg {
    /// Real time has elapsed, in milliseconds.
    Tick(f64),
    /// Plays, steps or seeks.
    Time(TimeMsg),
    /// Opens or deletes a run.
    Runs(RunsMsg),
    /// Changes the panel, the selection or the view.
    Look(ViewMsg),
    /// An action on a node, message, client or partition.
    Act(ClusterAction),
    /// Applies commands as one undoable action.
    Do(Vec<Command>),
    /// Cancels a scheduled command.
    Unplan(Plan),
    /// Schedules the user's next action for this virtual time, in microseconds. With `None`, it takes effect at once.
    Later(Option<u64>),
    /// Undo, redo, or an action on a branch.
    Futures(BranchMsg),
    /// Renames the run.
    Title(String),
    /// Changes a display preference.
    Choices(ChoicesMsg),
    /// Shows the cluster that the *New cluster* form describes.
    Preview(Option<Box<Record>>),
    /// Navigates or answers in a lesson.
    School(LessonMsg),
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
    /// Shows a predicted outcome, such as a node winning an election, by playing it in a new branch.
    Demonstrate(crate::session::Demonstration),
    /// Delivers or drops many messages as one action.
    Bulk(Bulk),
    /// Restarts the cluster under this protocol.
    SwitchProtocol(crate::raft::Family),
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
}

impl From<Msg> for PageMsg {
    fn from(msg: Msg) -> Self {
        match msg {
            Msg::Tick(elapsed_ms) => Self::Tick(elapsed_ms),
            Msg::Time(msg) => Effect::Playback(msg).into(),
            Msg::Runs(msg) => Effect::Runs(msg).into(),
            Msg::Look(msg) => Effect::View(msg).into(),
            Msg::Act(action) => Effect::ActExactly(action).into(),
            Msg::Do(commands) => Effect::PerformExactly(commands.into_iter().map(Into::into).collect()).into(),
            Msg::Unplan(plan) => Effect::Unschedule(plan.into()).into(),
            Msg::Later(at_us) => Effect::Schedule(at_us).into(),
            Msg::Futures(msg) => Effect::Branches(msg).into(),
            Msg::Title(text) => Effect::Rename(text).into(),
            Msg::Choices(msg) => Self::Choices(msg),
            Msg::Preview(record) => {
                Self::NewCluster(NewClusterMsg::Choose(record.map(|record| Box::new((*record).into()))))
            }
            Msg::School(msg) => Effect::Lesson(msg).into(),
            Msg::Hunt(HuntMsg::News(report, now_ms)) => Self::WorkerReport(report, now_ms),
            Msg::Hunt(msg) => Self::FindViolation(msg),
            Msg::Trace(msg) => Self::CheckLogs(msg),
            Msg::Protocol(msg) => Effect::Protocol(msg).into(),
            Msg::Editor(msg) => Self::StateEditor(StateEditorMsg::Edit(msg)),
            Msg::Author(msg) => Self::Walkthrough(msg),
            Msg::Demonstrate(demonstration) => Self::PlayOutcome(ShowMe::Forecast(demonstration)),
            Msg::Bulk(bulk) => Self::BulkAction(bulk),
            Msg::SwitchProtocol(family) => Self::SwitchProtocol(family),
            Msg::Record(first, last) => Self::StartRecording(first, last),
            Msg::Recorded => Self::RecordingFinished,
            Msg::Hidden(is_hidden) => Self::TabHidden(is_hidden),
            Msg::Leave => Self::Unload,
            Msg::Tell(notice) => Effect::Notify(notice).into(),
        }
    }
}

impl Msg {
    /// Converts the message that a keyboard shortcut sends to its public form, if it has one. The only shortcut that
    /// toggles a panel is Escape, which closes `open_panel`.
    pub(super) fn of_shortcut(msg: PageMsg, open_panel: Panel) -> Option<Self> {
        Some(match msg {
            PageMsg::Effect(Effect::Playback(msg)) => Self::Time(msg),
            PageMsg::Effect(Effect::Lesson(msg)) => Self::School(msg),
            PageMsg::Effect(Effect::View(msg)) => Self::Look(msg),
            PageMsg::Effect(Effect::Toggle(_)) => Self::Look(ViewMsg::Show(open_panel)),
            PageMsg::CheckLogs(msg) => Self::Trace(msg),
            PageMsg::Choices(msg) => Self::Choices(msg),
            _ => return None,
        })
    }
}
