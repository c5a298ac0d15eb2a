//! The page, with one folder per feature.
//!
//! A feature has up to three layers: `ui` (Yew components) may import `model` (state and update logic), which may
//! import `view` (projections of a run). This file holds the state and the messages that tie the features together.
//! Real time arrives as a message, so everything except `ui` runs in native tests.

pub mod assignments;
pub mod branches;
pub mod cluster;
pub mod common;
pub mod details;
pub mod documents;
pub mod embed;
pub mod executor;
pub mod find_violation;
pub mod forecast;
pub mod help;
pub mod history;
pub mod import_logs;
pub mod lessons;
pub mod membership;
pub mod menu;
pub mod narration;
pub mod network;
pub mod new_cluster;
pub mod next_events;
pub mod node_table;
pub mod playback;
pub mod practice;
pub mod protocol_view;
pub mod rules;
pub mod safety;
pub mod saved_runs;
pub mod sequence;
pub mod share;
pub mod shell;
pub mod state_editor;
pub mod statistics;
pub mod timeline;
pub mod walkthrough;
pub mod what_if;

use crate::app::branches::model::comparison::{Beside, Which};
use crate::app::cluster::model::actions::Act;
use crate::app::cluster::view::scene::Scene;
use crate::app::common::model::environment::Outside;
use crate::app::documents::model::draft::Draft;
use crate::app::documents::model::state::Documents;
use crate::app::find_violation::model::search::{HuntMsg, Hunting};
use crate::app::import_logs::model::state::{TraceMsg, Traced};
use crate::app::lessons::model::progress::Bookmark;
use crate::app::lessons::model::state::{School, SchoolMsg};
use crate::app::menu::model::{Choices, ChoicesMsg};
use crate::app::next_events::model::Bulk;
use crate::app::playback::model::player::{Time, TimeMsg};
use crate::app::protocol_view::model::options::{ProtocolMsg, ProtocolView};
use crate::app::saved_runs::model::current::{Runs, RunsMsg};
use crate::app::share::model::export::Recording;
use crate::app::shell::model::view_state::{Look, LookMsg};
use crate::app::state_editor::model::draft::{Editor, EditorMsg};
use crate::app::state_editor::model::pasted::{LastRead, Pasted};
use crate::app::state_editor::model::sheet::Sheet;
use crate::app::walkthrough::model::editor::{Author, AuthorMsg};
use crate::app::what_if::model::state::WhatIf;
use crate::lesson::{Lesson, LessonStart, Words};
use crate::scenario::Record;
use crate::session::{Edit, Session};
use crate::sim::{Command, Plan};
use crate::text::Notice;

/// A message to [`Page::update`].
#[derive(Clone, Debug)]
pub enum Msg {
    /// Real time has elapsed, in milliseconds.
    Tick(f64),
    /// Plays, steps or seeks.
    Time(TimeMsg),
    /// Opens or deletes a run.
    Runs(RunsMsg),
    /// Changes the panel, the selection or the view.
    Look(LookMsg),
    /// An action on a node, message, client or partition.
    Act(Act),
    /// Applies commands as one undoable action.
    Do(Vec<Command>),
    /// Cancels a scheduled command.
    Unplan(Plan),
    /// Schedules the next action for this virtual time, in microseconds.
    Later(Option<u64>),
    /// Undo, redo, or an action on a branch.
    Futures(FuturesMsg),
    /// Renames the run.
    Title(String),
    /// Changes a display preference.
    Choices(ChoicesMsg),
    /// Shows the cluster that the *New cluster* form describes.
    Preview(Option<Box<Record>>),
    /// Navigates or answers in a lesson.
    School(SchoolMsg),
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

/// Undo, redo, and the actions on branches. Each number is a branch id.
#[derive(Clone, Debug)]
pub enum FuturesMsg {
    Undo,
    Redo,
    Switch(u32),
    /// Renames a branch.
    Name(u32, String),
    Remove(u32),
    /// Shows a second run side by side, or closes it.
    Compare(Option<Which>),
}

/// The part of the page that must be redrawn after a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Draws {
    Nothing,
    /// Only the animated parts: message arrows, election timers and the clock.
    Motion,
    /// The components must render again.
    All,
}

/// The whole state of the page.
#[derive(Clone, Debug)]
pub struct Page {
    /// The current run and the previous ones.
    pub runs: Runs,
    /// The playback state.
    pub time: Time,
    /// The open panel, the selection and the view.
    pub look: Look,
    #[doc(hidden)]
    pub protocol: ProtocolView,
    #[doc(hidden)]
    pub editor: Option<Editor>,
    #[doc(hidden)]
    pub author: Author,
    /// The display preferences.
    pub choices: Choices,
    /// The status message below the narration.
    pub notice: Option<Notice>,
    /// The content of the cluster view.
    pub scene: Option<Scene>,
    /// The current lesson or walkthrough.
    pub school: School,
    /// The state of *Find a violation*.
    pub hunting: Hunting,
    /// The imported log, which hides the run while it is open.
    pub traced: Option<Box<Traced>>,
    /// The progress of a log import.
    pub import_percent: Option<u8>,
    /// The run that is shown side by side.
    pub beside: Option<Beside>,
    /// The virtual time for which the next action is scheduled.
    pub later_us: Option<u64>,
    /// The cluster that the *New cluster* form describes.
    preview: Option<Box<Session>>,
    is_hidden: bool,
    bookmark: Bookmark,
    recording: Recording,
    what_if: WhatIf,
    documents: Documents,
    /// The state table of this tab, from the first time that its editor opens.
    sheet: Option<Draft<Sheet>>,
    /// Whether the state editor opened with an earlier table instead of the current moment.
    is_table_resumed: bool,
    /// What the state editor has read from pasted logs.
    pasted: Option<Pasted>,
    last_read: LastRead,
}

impl Page {
    /// Opens the run in the URL fragment, or else the last saved run, or else a new one.
    #[must_use]
    pub fn new(fragment: &str, outside: &mut dyn Outside) -> Self {
        let mut page = Self::empty(outside);
        page.open(RunsMsg::Address(fragment.to_owned()), outside);
        page.return_to_screen(outside);
        page.remember_screen(outside);
        page.report_closed_log(outside);
        page.project();
        page
    }

    /// Opens a lesson, as on a first visit.
    #[must_use]
    pub fn with_lesson(files: (Lesson, Words), outside: &mut dyn Outside) -> Self {
        let mut page = Self::empty(outside);
        page.update(Msg::School(SchoolMsg::Begin(Box::new(files), LessonStart::default())), 0, outside);
        page.report_closed_log(outside);
        page
    }

    fn empty(outside: &dyn Outside) -> Self {
        let mut page = Self {
            runs: Runs::default(),
            time: Time::default(),
            look: Look::default(),
            protocol: ProtocolView::default(),
            editor: None,
            author: Author::restore(outside),
            choices: Choices::kept(outside),
            notice: None,
            scene: None,
            school: School::default(),
            hunting: Hunting::default(),
            traced: None,
            import_percent: None,
            beside: None,
            later_us: None,
            preview: None,
            is_hidden: false,
            bookmark: Bookmark::default(),
            recording: Recording::default(),
            what_if: WhatIf::default(),
            documents: Documents::default(),
            sheet: Sheet::restore(outside),
            is_table_resumed: false,
            pasted: None,
            last_read: LastRead::default(),
        };
        page.look.is_close = page.choices.is_close;
        page.look.hidden = menu::model::preview(outside).unwrap_or_default().1;
        page.recall_screen(outside);
        page
    }

    /// The current run; `None` while an imported log is open.
    #[must_use]
    pub fn session(&self) -> Option<&Session> {
        self.runs.session().filter(|_| self.traced.is_none())
    }

    /// The current time of the run or the imported log.
    #[must_use]
    pub fn playhead_us(&self) -> Option<u64> {
        match &self.traced {
            Some(traced) => traced.read.as_ref().ok().map(|replay| replay.now_us()),
            None => self.session().map(Session::playhead_us),
        }
    }

    /// Whether playback is advancing. An open menu or panel, or a hidden tab, suspends it.
    #[must_use]
    pub fn is_moving(&self) -> bool {
        if let Some(traced) = &self.traced {
            return traced.is_going() && !self.is_hidden;
        }
        let is_held = self.is_hidden || self.look.holds_time();
        let is_catching_up = self.beside.as_ref().is_some_and(Beside::is_behind);
        self.runs.is_replaying() || is_catching_up || self.time.is_going() && !is_held
    }

    /// The edit that *Undo* would revert.
    #[must_use]
    pub fn to_undo(&self) -> Option<&Edit> {
        self.session()?.to_undo()
    }

    /// The settings of the current run, without its commands.
    #[must_use]
    pub fn at_start(&self) -> Record {
        let record = self.session().map_or_else(Record::newcomer, |session| session.settings().clone());
        Record { commands: Vec::new(), plans: Vec::new(), chapters: Vec::new(), ..record }.rewound()
    }
}
