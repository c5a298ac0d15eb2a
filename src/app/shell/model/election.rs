//! Puts an [election by hand](crate::app::stage::election) on the stage, and moves its run to and from the sandbox.

use super::page::Page;
use super::places::SetAside;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::common::model::route::{Route, Subject};
use crate::app::stage::election::model::{can_show, election_fragment};
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::effect::ElectionMsg;
use crate::app::stage::run::model::view_state::Overlay;
use crate::document::input::single_run;
use crate::scenario::Run;
use crate::session::{BRANCHES_MAX, Session};
use crate::text::Notice;

/// The election in a URL fragment, or a new one if that is empty. `None` if only the sandbox can show the fragment, or
/// say what is wrong with it.
pub(super) fn linked_election(fragment: &str) -> Option<Session> {
    let run = if fragment.is_empty() { Run::newcomer() } else { single_run(fragment).filter(can_show)? };
    Session::from_run(run).ok().filter(|session| session.difference().is_none())
}

impl Page {
    /// Shows an election. The sandbox and any lesson are [set aside](SetAside) until the user returns to them.
    pub(super) fn begin_election(&mut self, session: Session, environment: &mut dyn PageEnvironment) {
        // Returning from another screen keeps the undo history.
        if self.runs.election().is_some_and(|open_election| open_election.run() == session.run()) {
            return;
        }
        self.pause_lesson(environment);
        self.navigation.fragment = self.runs.route.hash();
        self.set_sandbox_aside();
        self.clear_stage(environment);
        self.runs.visit_election(session);
        // This screen has the simple view, and draws every message.
        (self.view_state.is_protocol_view, self.view_state.hidden_traffic) = Default::default();
        self.notice = None;
        self.save_run(environment);
    }

    pub(super) fn update_election(&mut self, msg: ElectionMsg, environment: &mut dyn PageEnvironment) {
        let Some(session) = self.runs.session_mut() else { return };
        match msg {
            ElectionMsg::Enter => {
                let session = session.clone();
                self.replace_with_election(session, environment);
            }
            ElectionMsg::Begin(node_count) => {
                let session = Session::from_run(Run::newcomer().resized(node_count)).expect("the cluster is valid");
                self.replace_with_election(session, environment);
            }
            ElectionMsg::StartAgain => {
                // *Undo* returns to this moment.
                session.mark_place();
                self.playback.update(PlaybackMsg::GoToStep(0), session);
                session.forget_ahead();
                self.finish_going_back(environment);
            }
            ElectionMsg::GoBack if session.position() > 0 => {
                let is_last_step = !session.has_future();
                session.undo_with(|session| {
                    let is_event =
                        session.past_commands().last().is_some_and(|placed| placed.step + 1 == session.position());
                    self.playback.update(PlaybackMsg::Back { is_event }, session);
                    if is_last_step {
                        session.forget_ahead();
                    }
                });
                self.finish_going_back(environment);
            }
            ElectionMsg::GoBack => self.notice = Some(Notice::NothingToUndo { has_previous_run: false }),
            ElectionMsg::OpenInSandbox => {
                self.runs.count_replacement();
                self.move_election_to_sandbox(environment);
            }
        }
    }

    /// Shows an election that no link has led to. It gets its own entry in the browser's history.
    pub(super) fn replace_with_election(&mut self, session: Session, environment: &mut dyn PageEnvironment) {
        let route =
            Route { fragment: election_fragment(&session.run()), ..self.runs.route.to_subject(Subject::Election) };
        self.save_run(environment);
        self.begin_election(session, environment);
        self.runs.route = route;
        self.runs.count_replacement();
    }

    fn finish_going_back(&mut self, environment: &mut dyn PageEnvironment) {
        self.playback.end_watching();
        self.toolbar.cancel();
        self.notice = None;
        self.save_run(environment);
    }

    /// Continues the election in the sandbox if it needs what its own screen lacks: for example, because an embedding
    /// page has paused a node, or a search has opened a panel.
    pub(super) fn sync_election(&mut self, environment: &mut dyn PageEnvironment) {
        let Some(session) = self.runs.election().filter(|_| self.session().is_some()) else { return };
        let has_panel = !matches!(self.view_state.run_panel(), Overlay::None | Overlay::Share);
        if has_panel || self.view_state.is_protocol_view || self.compared_run.is_some() || !can_show(&session.run()) {
            self.move_election_to_sandbox(environment);
        } else if let Some(session) = self.runs.session_mut().filter(|session| session.branches().len() == BRANCHES_MAX)
        {
            // This screen has no list in which the user could remove a branch.
            session.forget_others();
        }
    }

    pub(super) fn move_election_to_sandbox(&mut self, environment: &mut dyn PageEnvironment) {
        let Some(session) = self.runs.election().cloned() else { return };
        self.runs.route.set_fragment(&session.run().to_link());
        *self.navigation.sandbox = SetAside::default();
        self.runs.return_to_sandbox(Some(session), environment);
    }
}
