//! [`RunContext`] gives the features of the page read-only access to the run on screen, and to the state around it:
//! playback, the selection, the open lesson and the toolbar. Other files of this folder add further queries to it.

use super::comparison::ComparedRun;
use super::lesson_player::LessonPlayer;
use super::protocol_view::ProtocolView;
use super::toolbar::Toolbar;
use super::view_state::ViewState;
use crate::app::stage::callout::view::content::Callout;
use crate::app::stage::playback::model::player::PlaybackState;
use crate::label;
use crate::lesson::StoryPlace;
use crate::lesson::challenge::{Attempt, Tool};
use crate::lesson::walkthrough::Walkthrough;
use crate::raft::ReplicaId;
use crate::report::wording;
use crate::session::Session;
use crate::sim::Command;

#[derive(Clone, Copy)]
pub struct RunContext<'a> {
    /// `None` while a run is opening, or an imported log hides it.
    pub session: Option<&'a Session>,
    pub playback: &'a PlaybackState,
    pub view_state: &'a ViewState,
    pub protocol_view: &'a ProtocolView,
    pub lesson_player: &'a LessonPlayer,
    pub toolbar: &'a Toolbar,
    /// The run that is shown side by side.
    pub compared_run: Option<&'a ComparedRun>,
    /// The virtual time for which the next action is scheduled.
    pub schedule_at_us: Option<u64>,
    /// The speech bubble that is on display.
    pub callout: Option<&'a Callout>,
    /// Whether playback is advancing.
    pub is_moving: bool,
    /// Whether the run is an attempt at a task that was restored from storage, without its undo history.
    pub is_resumed_attempt: bool,
    /// Whether the run is not one of the user's own, as when it comes from a link.
    pub is_guest: bool,
}

impl<'a> RunContext<'a> {
    /// The node for which *See as this node* is active, so that the screen shows only what it knows.
    pub(crate) fn viewer(&self) -> Option<ReplicaId> {
        self.view_state
            .viewpoint
            .filter(|viewpoint| !viewpoint.is_revealed && self.session.is_some())
            .map(|viewpoint| viewpoint.node)
    }

    /// The current chapter of the [story](crate::app::stage::story), *Invent Raft*, if that is shown.
    pub(crate) fn story(&self) -> Option<StoryPlace<'a>> {
        self.session.and(self.lesson_player.course())?.story()
    }

    /// The student's attempt at the lesson's [challenge](crate::lesson::challenge::Challenge), while that is unsolved.
    /// A challenge restricts the allowed actions.
    pub(crate) fn challenge_attempt(&self) -> Option<&'a Attempt> {
        self.lesson_player.course().filter(|course| course.is_open())?.attempt()
    }

    /// Whether an open challenge, if there is one, allows any of these kinds of action.
    pub(crate) fn allows_any(&self, tools: &[Tool]) -> bool {
        self.challenge_attempt().is_none_or(|attempt| tools.iter().any(|tool| attempt.challenge.tools.contains(tool)))
    }

    /// Why the open challenge rejects these actions now.
    pub(crate) fn challenge_refusal(&self, actions: &[Command]) -> Option<String> {
        let (attempt, session) = self.challenge_attempt().zip(self.session)?;
        let challenge = &attempt.challenge;
        Some(if self.schedule_at_us.is_some() || !actions.iter().all(|&action| challenge.allows(action)) {
            label!("challenge-not-allowed")
        } else if attempt.failure().is_some() || challenge.actions_left(session) == Some(0) {
            label!("challenge-is-over")
        } else if session.playhead_us() < challenge.start_us() && session.next_due_us() <= challenge.start_us() {
            label!("challenge-before-start")
        } else {
            return None;
        })
    }

    /// Whether a question awaits its answer. The page then hides everything that would give the answer away.
    pub(crate) fn has_open_question(&self) -> bool {
        self.shown_question().is_some()
            || self.lesson_player.course().is_some_and(|course| course.has_question() || course.waits_for_class())
    }

    /// The walkthrough that is being played.
    #[must_use]
    pub fn walkthrough(&self) -> Option<&'a Walkthrough> {
        self.lesson_player.course()?.walkthrough()
    }

    /// Whether the run's actions are somebody's [moves](crate::moves), rather than the script of a lesson or a task.
    pub(crate) fn has_authors_moves(&self) -> bool {
        self.lesson_player.course().is_none_or(|course| course.walkthrough_step().is_some() && !course.has_task())
    }

    /// The offsets, from 0, of the entries that the current chapter of a lesson names. The chapter numbers them as its
    /// protocol does: `first` is 1 in Raft, and 0 in KRaft.
    pub(crate) fn referenced_offsets(&self) -> Vec<u64> {
        let Some((references, session)) = self.references().zip(self.session) else { return Vec::new() };
        references
            .entries
            .iter()
            .filter_map(|entry_number| entry_number.checked_sub(wording::words(session).first))
            .collect()
    }

    /// Whether the current chapter is about the votes that elected a leader.
    pub(crate) fn refers_to_votes(&self) -> bool {
        self.references().is_some_and(|references| references.has_votes)
    }

    /// Whether the tab's panel covers the cluster view. It does not while an action such as *Crash* waits for the user
    /// to pick a node, or while two runs are compared.
    pub(crate) fn is_panel_maximised(&self) -> bool {
        self.protocol_view.fills_stage() && self.toolbar.tool().is_none() && self.compared_run.is_none()
    }
}
