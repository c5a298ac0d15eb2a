//! The requests that a feature can make of the current run. Components emit effects, updates return them, and the shell
//! applies them.

use super::branch_message::BranchMsg;
use super::lesson_player::{ChallengeMsg, LessonMsg};
use super::protocol_view::{Pane, ProtocolMsg};
use super::toolbar::ToolbarMsg;
use super::view_state::{Overlay, ViewMsg, Viewpoint};
use crate::app::common::view::options::RunOption;
use crate::app::stage::cluster::model::actions::ClusterAction;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::saved_runs::model::current::RunsMsg;
use crate::decision::Refusal;
use crate::lesson::story::Bidder;
use crate::lesson::walkthrough::{Step, Walkthrough};
use crate::raft::{ReplicaId, Rule};
use crate::scenario::{ChosenEnding, Run};
use crate::session::Session;
use crate::sim::{Command, EventName, Plan};
use crate::text::{Failure, Notice};

/// The part of the page that must be redrawn after a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Redraw {
    Nothing,
    /// Only the animated parts: message arrows, election timers and the clock.
    Motion,
    /// The components must render again.
    All,
}

/// A change to one part of the note or the question in *Share*.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NoteEdit {
    Text(String),
    HidesAnswer(bool),
    Answer(String),
    Ending(ChosenEnding),
}

/// Enters, changes or leaves an [election by hand](crate::app::stage::election).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ElectionMsg {
    /// Continues the sandbox's run there.
    Enter,
    /// Begins one with this number of nodes.
    Begin(u8),
    StartAgain,
    /// Goes back one step where there is no edit to undo, and discards that step if it is the last.
    GoBack,
    OpenInSandbox,
}

/// A change that a feature requests.
#[derive(Clone, Debug)]
pub enum Effect {
    /// Plays, steps or seeks.
    Playback(PlaybackMsg),
    /// Runs a node's next task, after whatever has to happen first.
    RunNextTask(ReplicaId),
    /// Lists the tasks of the node that times out first in a new cluster, and runs them until it begins an election.
    RunToFirstElection(ReplicaId),
    /// Lists a node's tasks in the *Executor* panel.
    ShowTasks(ReplicaId),
    /// Opens a link, a file or a saved run, or deletes a saved run.
    Runs(RunsMsg),
    /// Opens the link to a counterexample or a trial. No later run inherits its settings.
    OpenExample(String),
    /// Starts a new run.
    Begin(Box<Run>),
    /// Repeats the run with an option the other way round.
    ToggleOption(RunOption),
    /// Repeats the run up to a refusal, without the rule behind it.
    TryWithoutRule(Refusal),
    /// Shows in *What if?* what goes wrong without a rule.
    ShowCounterexample(Rule),
    /// Leaves a run that has been repeated with other options, or without a rule.
    ReturnToOriginal,
    /// Previews one step of a [`Walkthrough`], a presentation made of moments of runs. If the user's own run passes
    /// through that moment, it is shown there.
    ShowWalkthroughStep(Box<Step>),
    PlayWalkthrough(Box<Walkthrough>),
    /// Goes to a step of the walkthrough that is being played, counted from 1.
    GoToWalkthroughStep(usize),
    /// Starts the chapter with this index.
    GoToChapter(usize),
    /// Starts the optional challenge of a chapter.
    StartFollowUp,
    /// In the auction of the [story](crate::app::stage::story), sends a client's bid to a node.
    Bid(Bidder, ReplicaId),
    Election(ElectionMsg),
    /// Skips the chapter's remaining [sentences](crate::lesson::beat::Beat), and shows its question or result.
    SkipBeats,
    /// Lets a lesson's sentences follow each other without *Continue*.
    PlayBeats,
    /// Shows the question in *Share* as its recipients will see it, with its QR code.
    AskLive,
    /// Covers the screen with the QR code of that question, or returns to its cluster.
    ShowLiveCode(bool),
    CloseLiveQuestion,
    /// Returns to the moment of the question in a link, and opens it again.
    BackToQuestion,
    /// Plays a shared run from its start to the moment in its link.
    WatchFromStart,
    /// Hides or shows the prose of a chapter in presentation mode.
    ToggleProse,
    /// Pauses the run, and ends a walkthrough that is being played.
    EndWalkthrough,
    /// Plays `session` as a new branch that starts at the position `from`, or else at the present moment.
    PlayBranch {
        from: Option<u64>,
        session: Box<Session>,
        name: String,
    },
    /// An action on a node, message, client or partition.
    Act(ClusterAction),
    Toolbar(ToolbarMsg),
    /// Performs actions as one undoable edit.
    Perform(Vec<Command>),
    /// Schedules the next action for this virtual time, in microseconds.
    Schedule(Option<u64>),
    Unschedule(Plan),
    /// Undo, redo, or an action on a branch.
    Branches(BranchMsg),
    /// Sets the title of the run.
    Rename(String),
    /// Changes the note or the question for those who receive the run.
    EditNote(NoteEdit),
    /// Moves that note to the moment that *Share* is set to.
    MoveNote,
    GoToNote,
    /// Navigates or answers in a lesson.
    Lesson(LessonMsg),
    Challenge(ChallengeMsg),
    /// Changes the selection, a filter or the view.
    View(ViewMsg),
    Show(Overlay),
    /// Opens an overlay, or closes it if it is open.
    Toggle(Overlay),
    /// Opens *Disks* for a node, or for all nodes.
    ShowDisk(Option<ReplicaId>),
    /// Shows the protocol view with this pane, or else the simple view.
    ShowPane(Option<Pane>),
    /// Opens the protocol view at a pane, although the user has not asked for it.
    SuggestPane(Pane),
    /// Changes an option of the protocol view.
    Protocol(ProtocolMsg),
    /// Maximises the panel of the protocol view, or restores it.
    Maximise(bool),
    /// Shows a delivery, a timer or a task in the inspector.
    Inspect(EventName),
    /// Goes to a position, and inspects an event there.
    InspectAt(u64, EventName),
    /// Shows the run as one node sees it, or leaves that view.
    SetViewpoint(Option<Viewpoint>),
    Notify(Notice),
}

impl Effect {
    pub fn perform(actions: impl IntoIterator<Item = Command>) -> Self {
        Self::Perform(actions.into_iter().collect())
    }

    /// Shows a notice that says why an edit, for example of a walkthrough, was rejected.
    pub const fn rejection(reason: String) -> Self {
        Self::Notify(Notice::Failed(Failure::Walkthrough(reason)))
    }
}
