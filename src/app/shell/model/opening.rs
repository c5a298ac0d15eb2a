//! Opens what the user links to, pastes or drops: a run, a document for one of the editors, or the logs of a real
//! cluster. It also starts new runs, and follows the progress of a log import.

use super::page::Page;
use super::places::SetAside;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::common::model::log_import;
use crate::app::common::model::log_import::{Imported, LogRequest};
use crate::app::panels::state_editor::model::form::EditorMsg;
use crate::app::panels::state_editor::model::paste::is_link_or_file;
use crate::app::panels::state_editor::model::update::StateEditorMsg;
use crate::app::places::check_logs::model::simulate::{Remark, SimulatedLog, Simulation};
use crate::app::places::check_logs::model::state::{CheckLogsMsg, ImportedLogs};
use crate::app::places::check_logs::model::update::fatal_error_message;
use crate::app::stage::playback::model::player::PlaybackState;
use crate::app::stage::saved_runs::model::current::{self, RunsMsg, Source};
use crate::app::stage::saved_runs::model::store::migrate_tab;
use crate::document::input;
use crate::label;
use crate::scenario::Run;
use crate::session::Session;
use crate::text::{Failure, Notice};

/// A key in the tab's storage whose value is non-empty while a log is open. The log itself is not stored, so after a
/// reload a notice says that it is gone.
const LOG_OPEN_KEY: &str = "log";

impl Page {
    /// Handles a request to open something. Text comes from the URL (`Address`), or is pasted or dropped (`OpenText`). It
    /// is tried as a paste into the open state editor, as a document, as a log, and finally as a run.
    pub(crate) fn open(&mut self, msg: RunsMsg, environment: &mut dyn PageEnvironment) {
        let generation_before = self.runs.generation();
        let may_replace_run = !matches!(msg, RunsMsg::Address(_) | RunsMsg::ConfirmReplay(_));
        self.open_by_content(msg, environment);
        if may_replace_run && self.runs.generation() != generation_before {
            self.runs.count_replacement();
        }
    }

    fn open_by_content(&mut self, mut msg: RunsMsg, environment: &mut dyn PageEnvironment) {
        if let RunsMsg::OpenText(text) = &mut msg
            && self.is_for_state_editor(text)
        {
            return self.edit_table(StateEditorMsg::Edit(EditorMsg::Paste(std::mem::take(text))), environment);
        }
        if let RunsMsg::Address(text) | RunsMsg::OpenText(text) = &msg {
            let source = if matches!(msg, RunsMsg::Address(_)) { Source::Address } else { Source::Input };
            match self.open_document(text, source, environment) {
                Ok(true) => return,
                Ok(false) => {}
                Err(error) => return self.notice = self.runs.report_open_error(source, error),
            }
        }
        // Text that is neither a run nor a link may be the log of a real cluster.
        if let RunsMsg::OpenText(text) = &mut msg
            && !current::is_run(text)
        {
            match log_import::embedded_scenario(text) {
                Some(scenario) => *text = scenario.to_owned(),
                None if log_import::may_be_log(text) => return self.import_text(text, environment),
                None => {}
            }
        }
        let task_session = self.runs.task_attempt().cloned();
        let (generation_before, is_navigation) = (self.runs.generation(), matches!(msg, RunsMsg::Address(_)));
        self.notice = self.runs.update(msg, environment);
        // The generation changes when another run opens. Rejected input leaves the lesson, the log and the open panel
        // as they are.
        if is_navigation || self.runs.generation() != generation_before {
            self.leave_previous_run(task_session, environment);
        }
    }

    fn is_for_state_editor(&self, text: &str) -> bool {
        self.editor.is_some() && self.session().is_some() && !is_link_or_file(text)
    }

    /// Handles a file that is not valid text. A log is imported, because its report points out the unreadable
    /// characters. Anything else is refused, because it would be saved and shared with them.
    fn open_undecodable(&mut self, text: &str, environment: &mut dyn PageEnvironment) {
        let is_document = self.is_for_state_editor(text)
            || !matches!(input::document(text), Ok(None))
            || log_import::embedded_scenario(text).is_some();
        if !is_document && log_import::may_be_log(text) {
            self.import_text(text, environment);
        } else {
            self.notice = Some(Notice::Failed(Failure::NotUtf8));
        }
    }

    /// The cluster from which anything new starts. It has the protocol of the run on the stage.
    pub(crate) fn cluster_for_new_run(&self) -> Run {
        let Some(session) = self.session() else { return Run::newcomer() };
        let sandbox_session =
            if self.lesson_player.lesson().is_some() { self.runs.own_session() } else { Some(session) };
        self.examples.cluster_after(sandbox_session.map(Session::base), session.base().protocol.family())
    }

    pub(super) fn open_example(&mut self, link: String, environment: &mut dyn PageEnvironment) {
        if let Ok(Some(example)) = Run::from_link(&link) {
            let own_cluster = self.cluster_for_new_run();
            self.examples.add(&example, &own_cluster, environment);
        }
        self.open(RunsMsg::OpenText(link), environment);
    }

    pub(crate) fn begin_run(&mut self, run: Run, environment: &mut dyn PageEnvironment) {
        let (generation_before, task_session) = (self.runs.generation(), self.runs.task_attempt().cloned());
        self.notice = self.runs.start(run, environment);
        if self.runs.generation() != generation_before {
            self.leave_previous_run(task_session, environment);
        }
    }

    /// Cleans up after another run has opened in the sandbox. An open lesson is paused, and keeps the session in which
    /// the student was working on its task.
    fn leave_previous_run(&mut self, task_session: Option<Session>, environment: &mut dyn PageEnvironment) {
        if self.lesson_player.course().is_some() {
            *self.navigation.lesson =
                SetAside { session: task_session, fragment: self.navigation.fragment.clone(), ..SetAside::default() };
        }
        *self.navigation.sandbox = SetAside::default();
        self.clear_stage(environment);
    }

    pub(super) fn clear_stage(&mut self, environment: &mut dyn PageEnvironment) {
        self.control().reset_view();
        self.cancel_import(environment);
        self.set_log_aside();
    }

    fn import_text(&mut self, text: &str, environment: &mut dyn PageEnvironment) {
        if let Some(import_result) = environment.import_logs(LogRequest::Read { text, patterns: "" }) {
            self.open_logs(import_result, Some(text.to_owned()), environment);
        }
    }

    fn cancel_import(&mut self, environment: &mut dyn PageEnvironment) {
        if self.import_percent.take().is_some() {
            environment.import_logs(LogRequest::Cancel);
        }
    }

    /// Shows imported logs. After a fatal error, it shows only a notice.
    fn open_logs(&mut self, import_result: Imported, text: Option<String>, environment: &mut dyn PageEnvironment) {
        let fatal_error = import_result.import.as_ref().err().and_then(fatal_error_message);
        self.notice = fatal_error.map(|reason| Notice::Failed(Failure::Import(reason)));
        if self.notice.is_none() {
            environment.import_logs(LogRequest::Retain);
            let mut imported_logs = Box::new(ImportedLogs::from_import(import_result, text));
            imported_logs.offer_patterns(self.log_input.patterns(environment), environment);
            self.show_log(imported_logs, environment);
            self.log_input.pasted_lines.clear();
            self.playback = PlaybackState::default();
            self.protocol_view.reset();
        }
    }

    pub(super) fn update_logs(&mut self, msg: CheckLogsMsg, environment: &mut dyn PageEnvironment) {
        if matches!(msg, CheckLogsMsg::Imported(_) | CheckLogsMsg::Reread(_) | CheckLogsMsg::Failed) {
            self.import_percent = None;
        }
        if let CheckLogsMsg::Patterns(patterns) = &msg {
            self.log_input.save_patterns(patterns, environment);
        }
        match (msg, &mut self.imported_logs) {
            (CheckLogsMsg::Paste(text), _) => self.log_input.pasted_lines = text,
            (CheckLogsMsg::CheckPasted, _) => self.import_text(&self.log_input.pasted_lines.clone(), environment),
            (CheckLogsMsg::Progress(percent), _) => self.import_percent = Some(percent),
            (CheckLogsMsg::OpenUndecodable(text), _) => self.open_undecodable(&text, environment),
            (CheckLogsMsg::Cancel, _) => self.cancel_import(environment),
            (CheckLogsMsg::Failed, _) => {
                self.notice = Some(Notice::Failed(Failure::Import(label!("trace-error-worker"))));
            }
            (CheckLogsMsg::Imported(import_result), _) => self.open_logs(*import_result, None, environment),
            (_, None) => {}
            // Continue in the simulator from the state that the logged cluster has reached.
            (CheckLogsMsg::TakeOver, Some(imported_logs)) => match imported_logs.take_over() {
                Ok(Some(Simulation { session, remarks })) => {
                    self.clear_stage(environment);
                    self.notice = self.runs.begin(session, environment);
                    self.simulated_log = Some(SimulatedLog { generation: self.runs.generation(), remarks });
                }
                Ok(None) => {}
                Err(error) => self.notice = Some(Notice::CannotOpen(error.into())),
            },
            (CheckLogsMsg::Close, Some(_)) => {
                self.cancel_import(environment);
                self.view_state.close();
                (self.imported_logs, self.view_state.is_protocol_view) = (None, self.preferences.is_protocol_view);
            }
            (msg, Some(imported_logs)) => {
                // Jumping to an event of the log, rather than to its start, opens the protocol view.
                self.view_state.is_protocol_view |= matches!(msg, CheckLogsMsg::Seek(1..));
                imported_logs.update(msg, environment);
            }
        }
    }

    /// How the run on screen relates to the logs from which it was started. Empty for any other run.
    pub(crate) fn remarks_on_simulated_log(&self) -> &[Remark] {
        match &self.simulated_log {
            Some(SimulatedLog { generation, remarks }) if *generation == self.runs.generation() => remarks,
            _ => &[],
        }
    }

    pub(super) fn save_log_flag(&mut self, environment: &mut dyn PageEnvironment) {
        let is_open = self.imported_logs.is_some();
        if std::mem::replace(&mut self.navigation.is_log_flag_stored, is_open) != is_open {
            environment.set_tab_item(LOG_OPEN_KEY, if is_open { "open" } else { "" });
        }
    }

    /// Opens the first run of the tab: the one in the route's fragment, or else the last saved one, or else a new one.
    pub(super) fn start(&mut self, environment: &mut dyn PageEnvironment) {
        migrate_tab(self.runs.route.has_parameter("lesson"), environment);
        self.adopt_newer_drafts(environment);
        self.open(RunsMsg::Address(self.runs.route.hash()), environment);
        self.return_to_document(environment);
        if environment.tab_item(LOG_OPEN_KEY).is_some_and(|flag| !flag.is_empty()) {
            self.navigation.is_log_flag_stored = true;
            self.notice.get_or_insert(Notice::Failed(Failure::LogNotKept));
        }
        self.synchronise(environment);
    }
}
