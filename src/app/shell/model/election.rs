//! Connects the [election by hand](crate::app::stage::election) to the page. On that screen time stands still, and the
//! user fires the timeouts and delivers the messages. This file opens it, applies the user's moves, and hands its run
//! over to the sandbox.

use super::page::Page;
use super::places::SetAside;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::stage::cluster::model::actions::commands;
use crate::app::stage::election::model::{ElectionInput, can_undo, is_by_hand, undo};
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::control::RunControl;
use crate::app::stage::run::model::view_state::Overlay;
use crate::session::{BRANCHES_MAX, Session};
use crate::text::Notice;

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
        // This screen always has the simple view, never the detailed protocol view.
        (self.view_state.is_protocol_view, self.notice) = (false, None);
        self.save_run(environment);
    }

    pub(super) fn apply_move(&mut self, election_move: ElectionInput, environment: &mut dyn PageEnvironment) {
        let Some(session) = self.runs.session_mut() else { return };
        match election_move {
            ElectionInput::Act(action) => {
                let commands = commands(session, action);
                self.branch_silently(|control| control.perform_actions(commands, environment));
            }
            ElectionInput::UseToolbar(msg) => self.branch_silently(|control| control.update_toolbar(msg, environment)),
            ElectionInput::GoTo(position) => {
                self.control().update_playback(PlaybackMsg::GoToStep(position), environment);
            }
            ElectionInput::Undo if can_undo(session) => self.edit_election(undo, environment),
            ElectionInput::Undo => self.notice = Some(Notice::NothingToUndo { has_previous_run: false }),
            ElectionInput::Nothing => {}
        }
    }

    /// This screen has no list of branches, so a move neither announces a new one nor stops at their limit.
    fn branch_silently(&mut self, make_move: impl FnOnce(&mut RunControl<'_>)) {
        if let Some(session) = self.runs.session_mut().filter(|session| session.branches().len() == BRANCHES_MAX) {
            session.forget_others();
        }
        make_move(&mut self.control());
        self.notice.take_if(|notice| matches!(notice, Notice::OtherFuture(_)));
    }

    pub(super) fn edit_election(&mut self, edit: fn(&mut Session), environment: &mut dyn PageEnvironment) {
        self.playback.end_watching();
        self.toolbar.cancel();
        self.runs.session_mut().into_iter().for_each(edit);
        self.notice = None;
        self.save_run(environment);
    }

    /// Continues the election in the sandbox if it needs controls that its own screen lacks: for example, because an
    /// embedding page has started playback, or a search has opened a panel.
    pub(super) fn move_election_to_sandbox_if_needed(&mut self, environment: &mut dyn PageEnvironment) {
        let Some(session) = self.runs.election().filter(|_| self.session().is_some()) else { return };
        let has_panel = !matches!(self.view_state.run_panel(), Overlay::None | Overlay::Share);
        let is_protocol_view = self.view_state.is_protocol_view;
        let is_playing = self.playback.is_active() && self.playback.watched_moment().is_none();
        if has_panel || is_protocol_view || is_playing || !is_by_hand(&session.run()) {
            self.move_election_to_sandbox(environment);
        }
    }

    pub(super) fn move_election_to_sandbox(&mut self, environment: &mut dyn PageEnvironment) {
        let Some(session) = self.runs.election().cloned() else { return };
        self.runs.route.set_fragment(&session.run().to_link());
        *self.navigation.sandbox = SetAside::default();
        self.runs.return_to_sandbox(Some(session), environment);
    }
}
