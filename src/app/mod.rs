//! The page, with one folder per feature.
//!
//! A feature has up to three layers: `ui` (Yew components) may import `model` (state and update logic), which may
//! import `view` (projections of a run). This file holds the state that ties the features together.
//! Real time arrives as a message, so everything except `ui` runs in native tests.

pub mod common;
pub mod panels;
pub mod places;
pub mod shell;
pub mod stage;

use crate::app::common::model::environment::Outside;
use crate::app::common::model::preferences::Choices;
use crate::app::panels::documents::model::state::Documents;
use crate::app::panels::new_cluster::model::NewCluster;
use crate::app::panels::outcomes::model::state::Sampling;
use crate::app::panels::share::model::export::Recording;
use crate::app::panels::state_editor::model::draft::Editor;
use crate::app::panels::state_editor::model::state::StateEditor;
use crate::app::panels::walkthrough::model::editor::Author;
use crate::app::panels::why::model::state::Why;
use crate::app::places::check_logs::model::state::Traced;
use crate::app::places::lessons::model::progress::Bookmark;
use crate::app::places::what_if::model::find_violation::Hunting;
use crate::app::places::what_if::model::state::WhatIf;
use crate::app::shell::model::places::Navigation;
use crate::app::stage::cluster::view::scene::Scene;
use crate::app::stage::playback::model::player::Time;
use crate::app::stage::run::model::comparison::Beside;
use crate::app::stage::run::model::course::School;
use crate::app::stage::run::model::look::{Look, Visibility};
use crate::app::stage::run::model::panes::ProtocolView;
use crate::app::stage::run::model::tools::Toolbar;
use crate::app::stage::saved_runs::model::current::{Runs, RunsMsg};
use crate::scenario::Run;
use crate::session::{Edit, Session};
use crate::text::Notice;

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
    // All other state has one field per feature, with the name of its folder.
    documents: Documents,
    forecast: Sampling,
    lessons: Bookmark,
    navigation: Navigation,
    new_cluster: NewCluster,
    share: Recording,
    shell: Visibility,
    state_editor: StateEditor,
    toolbar: Toolbar,
    what_if: WhatIf,
    why: Why,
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
            documents: Documents::default(),
            forecast: Sampling::default(),
            lessons: Bookmark::default(),
            navigation: Navigation::restore(outside),
            new_cluster: NewCluster::default(),
            share: Recording::default(),
            shell: Visibility::default(),
            state_editor: StateEditor::restore(outside),
            toolbar: Toolbar::default(),
            what_if: WhatIf::restore(outside),
            why: Why::default(),
        };
        page.look.is_close = page.choices.is_close;
        page.look.hidden = common::model::preferences::preview(outside).unwrap_or_default().1;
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
            return traced.is_going() && !self.shell.is_hidden;
        }
        let is_held = self.shell.is_hidden || self.holds_time();
        let is_catching_up = self.beside.as_ref().is_some_and(Beside::is_behind);
        self.runs.is_replaying() || is_catching_up || self.time.is_going() && !is_held
    }

    /// The edit that *Undo* would revert.
    #[must_use]
    pub fn to_undo(&self) -> Option<&Edit> {
        self.session()?.to_undo()
    }

    /// The settings of the current run, without its actions.
    pub(crate) fn run_at_start(&self) -> Run {
        let record = self.session().map_or_else(Run::newcomer, |session| session.base().clone());
        record.at_start(record.seed)
    }
}
