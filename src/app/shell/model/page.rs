//! [`Page`], the state of the simulator. Features read its shared part through [`Page::context`], and the shell changes
//! that part through [`Page::control`].

use super::places::{Navigation, PanelState};
use super::table_plan::TablePlan;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::common::model::preferences::{self, Choices};
use crate::app::common::view::wording::language;
use crate::app::panels::documents::model::state::Documents;
use crate::app::panels::executor::model::ModeComparison;
use crate::app::panels::outcomes::model::OutcomeSampling;
use crate::app::panels::share::model::video::Recording;
use crate::app::panels::state_editor::model::form::Editor;
use crate::app::panels::state_editor::model::state::StateEditor;
use crate::app::panels::walkthrough::model::editor::Author;
use crate::app::places::check_logs::model::state::ImportedLogs;
use crate::app::places::lessons::model::tracker::LessonTracker;
use crate::app::places::what_if::model::find_violation::ViolationSearch;
use crate::app::places::what_if::model::state::WhatIf;
use crate::app::stage::callout::view::content::Callout;
use crate::app::stage::cluster::view::scene::Scene;
use crate::app::stage::narration::model::hint::FollowedHints;
use crate::app::stage::playback::model::player::PlaybackState;
use crate::app::stage::run::model::comparison::ComparedRun;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::control::RunControl;
use crate::app::stage::run::model::lesson_player::LessonPlayer;
use crate::app::stage::run::model::protocol_view::ProtocolView;
use crate::app::stage::run::model::toolbar::Toolbar;
use crate::app::stage::run::model::view_state::ViewState;
use crate::app::stage::saved_runs::model::current::Runs;
use crate::app::stage::steps::view::moves::NamedMoves;
use crate::app::stage::steps::view::shown::ShownSteps;
use crate::app::stage::viewpoint::model::NodeViews;
use crate::session::Session;
use crate::text::Notice;

/// The simulator: the run on screen, and the state of every feature that works with it.
#[derive(Clone, Debug)]
pub struct Page {
    /// The current run and the previous ones.
    pub runs: Runs,
    /// The playback state.
    pub time: PlaybackState,
    /// The open panel, the selection and the view.
    pub look: ViewState,
    /// The panes of the protocol view, which shows a run in full detail.
    #[doc(hidden)]
    pub protocol_view: ProtocolView,
    /// What the state editor shows, while it is open.
    #[doc(hidden)]
    pub editor: Option<Editor>,
    /// The walkthrough editor.
    #[doc(hidden)]
    pub author: Author,
    /// The display preferences.
    pub choices: Choices,
    /// The status message below the narration.
    pub notice: Option<Notice>,
    /// The content of the cluster view.
    pub scene: Option<Scene>,
    /// The current lesson or walkthrough.
    pub school: LessonPlayer,
    /// The state of *Find a violation*.
    pub hunting: ViolationSearch,
    /// The imported log, which hides the run while it is open.
    pub traced: Option<Box<ImportedLogs>>,
    /// The progress of a log import.
    pub import_percent: Option<u8>,
    /// The run that is shown side by side.
    pub beside: Option<ComparedRun>,
    /// The virtual time for which the next action is scheduled.
    pub later_us: Option<u64>,
    pub(crate) callout: Option<Callout>,
    pub(crate) documents: Documents,
    pub(crate) followed_hints: FollowedHints,
    pub(crate) mode_comparison: ModeComparison,
    pub(crate) lesson_tracker: LessonTracker,
    pub(crate) navigation: Navigation,
    pub(crate) table_plan: TablePlan,
    pub(crate) outcome_sampling: OutcomeSampling,
    pub(crate) panels: PanelState,
    pub(crate) recording: Recording,
    pub(crate) shown_steps: ShownSteps,
    pub(crate) named_moves: NamedMoves,
    pub(crate) state_editor: StateEditor,
    pub(crate) toolbar: Toolbar,
    /// What one node knows, while the user sees the run as that node.
    pub(crate) viewpoint: NodeViews,
    pub(crate) what_if: WhatIf,
}

impl Page {
    /// A page with its stored state, but no run yet.
    pub(super) fn empty(environment: &dyn PageEnvironment) -> Self {
        let mut page = Self {
            runs: Runs::default(),
            time: PlaybackState::default(),
            look: ViewState::default(),
            protocol_view: ProtocolView::default(),
            editor: None,
            author: Author::restore(environment),
            choices: Choices::kept(environment),
            notice: None,
            scene: None,
            school: LessonPlayer::default(),
            hunting: ViolationSearch::default(),
            traced: None,
            import_percent: None,
            beside: None,
            later_us: None,
            callout: None,
            documents: Documents::default(),
            followed_hints: FollowedHints::default(),
            mode_comparison: ModeComparison::default(),
            lesson_tracker: LessonTracker::default(),
            navigation: Navigation::default(),
            table_plan: TablePlan::default(),
            outcome_sampling: OutcomeSampling::default(),
            panels: PanelState::default(),
            recording: Recording::default(),
            shown_steps: ShownSteps::default(),
            named_moves: NamedMoves::default(),
            state_editor: StateEditor::restore(environment),
            toolbar: Toolbar::default(),
            viewpoint: NodeViews::default(),
            what_if: WhatIf::restore(environment),
        };
        // Start in the preferred view; `is_close` means the protocol view.
        page.look.is_close = page.choices.is_close;
        // Only preferences in the old format say which kinds of messages are hidden.
        (_, page.look.hidden) = preferences::preview_release_preferences(environment).unwrap_or_default();
        page.load_open_document(environment);
        page
    }

    /// Read access to the run and to the state that features share.
    pub(crate) fn context(&self) -> RunContext<'_> {
        RunContext {
            session: self.session(),
            playback: &self.time,
            view_state: &self.look,
            protocol_view: &self.protocol_view,
            lesson_player: &self.school,
            toolbar: &self.toolbar,
            compared_run: self.beside.as_ref(),
            schedule_at_us: self.later_us,
            callout: self.callout.as_ref(),
            is_moving: self.is_moving(),
            is_resumed_attempt: self.runs.is_resumed_attempt(),
            is_guest: self.runs.is_guest(),
        }
    }

    /// Write access to the run and to the state that features share.
    pub(super) fn control(&mut self) -> RunControl<'_> {
        RunControl {
            runs: &mut self.runs,
            playback: &mut self.time,
            view_state: &mut self.look,
            protocol_view: &mut self.protocol_view,
            lesson_player: &mut self.school,
            lessons: &self.lesson_tracker.lessons,
            toolbar: &mut self.toolbar,
            compared_run: &mut self.beside,
            schedule_at_us: &mut self.later_us,
            notice: &mut self.notice,
        }
    }

    /// The current run; `None` while an imported log is open.
    #[must_use]
    pub fn session(&self) -> Option<&Session> {
        self.runs.session().filter(|_| self.traced.is_none())
    }

    /// The text of the notice, and that of its button.
    pub(crate) fn notice_text(&self) -> Option<(String, Option<&'static str>)> {
        let notice = self.notice.as_ref()?;
        let (general_text, button_label) = language().notice(notice);
        // If playback failed to skip to a condition, such as the next commit, prefer its specific explanation.
        let skip_failure =
            self.time.skip_failure.clone().filter(|_| matches!(notice, Notice::NotYet(_) | Notice::Never));
        Some((skip_failure.unwrap_or(general_text), button_label))
    }

    /// The current time of the run or the imported log.
    #[must_use]
    pub fn playhead_us(&self) -> Option<u64> {
        match &self.traced {
            Some(imported_logs) => imported_logs.read.as_ref().ok().map(|replay| replay.now_us()),
            None => self.session().map(Session::playhead_us),
        }
    }

    /// Whether playback is advancing. An open menu or panel, or a hidden tab, suspends it.
    #[must_use]
    pub fn is_moving(&self) -> bool {
        let is_hidden = self.navigation.is_tab_hidden || self.navigation.is_in_practice;
        if let Some(imported_logs) = &self.traced {
            return imported_logs.is_going() && !is_hidden;
        }
        let is_suspended = is_hidden || self.look.holds_time() || self.toolbar.tool().is_some();
        let is_catching_up = self.beside.as_ref().is_some_and(ComparedRun::is_behind);
        self.runs.is_replaying() || is_catching_up || self.time.is_going() && !is_suspended
    }
}
