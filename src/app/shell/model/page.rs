//! [`Page`], the state of the simulator. Features read its shared part through [`Page::context`], and the shell changes
//! that part through [`Page::control`].

use super::places::{Navigation, PanelState};
use super::table_plan::TablePlan;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::common::model::preferences;
use crate::app::common::model::preferences::Preferences;
use crate::app::common::model::route::Route;
use crate::app::panels::documents::model::state::Documents;
use crate::app::panels::executor::model::ModeComparison;
use crate::app::panels::outcomes::model::OutcomeSampling;
use crate::app::panels::share::model::video::Recording;
use crate::app::panels::state_editor::model::form::Editor;
use crate::app::panels::state_editor::model::state::StateEditor;
use crate::app::panels::walkthrough::model::editor::Author;
use crate::app::places::check_logs::model::input::LogInput;
use crate::app::places::check_logs::model::simulate::SimulatedLog;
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
use crate::app::stage::saved_runs::model::examples::OpenedExamples;
use crate::app::stage::steps::view::moves::NamedMoves;
use crate::app::stage::steps::view::shown::ShownSteps;
use crate::app::stage::viewpoint::model::NodeViews;
use crate::report::wording::language;
use crate::session::Session;
use crate::text::Notice;

/// The simulator: the run on screen, and the state of every feature that works with it.
#[derive(Clone, Debug)]
pub struct Page {
    /// The current run and the previous ones.
    pub runs: Runs,
    /// The playback state.
    pub playback: PlaybackState,
    /// The open panel, the selection and the view.
    pub view_state: ViewState,
    /// The panes of the protocol view, which shows a run in full detail.
    pub protocol_view: ProtocolView,
    /// What the state editor shows, while it is open.
    pub editor: Option<Editor>,
    /// The walkthrough editor.
    pub author: Author,
    /// The display preferences.
    pub preferences: Preferences,
    /// The status message below the narration.
    pub notice: Option<Notice>,
    /// The content of the cluster view.
    pub scene: Option<Scene>,
    /// The current lesson or walkthrough.
    pub lesson_player: LessonPlayer,
    /// The state of *Find a violation*.
    pub violation_search: ViolationSearch,
    /// The imported log, which hides the run while it is open.
    pub imported_logs: Option<Box<ImportedLogs>>,
    /// What the user has typed or pasted in *Check logs*.
    pub(crate) log_input: LogInput,
    pub(super) simulated_log: Option<SimulatedLog>,
    /// The progress of a log import.
    pub import_percent: Option<u8>,
    /// The run that is shown side by side.
    pub compared_run: Option<ComparedRun>,
    /// The virtual time for which the next action is scheduled.
    pub schedule_at_us: Option<u64>,
    pub(crate) callout: Option<Callout>,
    pub(crate) documents: Documents,
    pub(super) examples: OpenedExamples,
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
    pub(super) fn empty(route: Route, environment: &dyn PageEnvironment) -> Self {
        let mut page = Self {
            runs: Runs::new(route),
            playback: PlaybackState::default(),
            view_state: ViewState::default(),
            protocol_view: ProtocolView::default(),
            editor: None,
            author: Author::restore(environment),
            preferences: Preferences::load(environment),
            notice: None,
            scene: None,
            lesson_player: LessonPlayer::default(),
            violation_search: ViolationSearch::default(),
            imported_logs: None,
            log_input: LogInput::default(),
            simulated_log: None,
            import_percent: None,
            compared_run: None,
            schedule_at_us: None,
            callout: None,
            documents: Documents::default(),
            examples: OpenedExamples::load(environment),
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
        page.view_state.is_protocol_view = page.preferences.is_protocol_view;
        // Only preferences in the old format say which kinds of messages are hidden.
        (_, page.view_state.hidden_traffic) = preferences::preview_release_preferences(environment).unwrap_or_default();
        page.load_open_document(environment);
        page
    }

    /// Read access to the run and to the state that features share.
    pub(crate) fn context(&self) -> RunContext<'_> {
        RunContext {
            session: self.session(),
            playback: &self.playback,
            view_state: &self.view_state,
            protocol_view: &self.protocol_view,
            lesson_player: &self.lesson_player,
            toolbar: &self.toolbar,
            compared_run: self.compared_run.as_ref(),
            schedule_at_us: self.schedule_at_us,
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
            playback: &mut self.playback,
            view_state: &mut self.view_state,
            protocol_view: &mut self.protocol_view,
            lesson_player: &mut self.lesson_player,
            lessons: &self.lesson_tracker.lessons,
            toolbar: &mut self.toolbar,
            compared_run: &mut self.compared_run,
            schedule_at_us: &mut self.schedule_at_us,
            notice: &mut self.notice,
        }
    }

    /// The current run; `None` while an imported log is open.
    #[must_use]
    pub fn session(&self) -> Option<&Session> {
        self.runs.session().filter(|_| self.imported_logs.is_none())
    }

    /// The text of the notice, and that of its button.
    pub(crate) fn notice_text(&self) -> Option<(String, Option<&'static str>)> {
        let notice = self.notice.as_ref()?;
        Some((language().notice_text(notice), language().notice_button(notice)))
    }

    /// The current time of the run or the imported log.
    #[must_use]
    pub fn playhead_us(&self) -> Option<u64> {
        match &self.imported_logs {
            Some(imported_logs) => imported_logs.replay.as_ref().ok().map(|replay| replay.now_us()),
            None => self.session().map(Session::playhead_us),
        }
    }

    /// Whether playback is advancing. An open menu or panel, or a hidden tab, suspends it.
    #[must_use]
    pub fn is_moving(&self) -> bool {
        let is_hidden = self.navigation.is_tab_hidden || self.navigation.is_in_practice;
        if let Some(imported_logs) = &self.imported_logs {
            return imported_logs.is_playing() && !is_hidden;
        }
        let is_suspended = is_hidden || self.view_state.suspends_playback() || self.toolbar.tool().is_some();
        let is_catching_up = self.compared_run.as_ref().is_some_and(ComparedRun::is_behind);
        self.runs.is_replaying() || is_catching_up || self.playback.is_active() && !is_suspended
    }
}
