//! Decides what the cluster view and the node table emphasise: whether a node gets a [speech
//! bubble](crate::app::stage::callout), and which log entries get a frame. It also decides what the table hides so as
//! not to give away the answer to an open question.

use super::context::RunContext;
use crate::app::common::view::flights::find;
use crate::app::common::view::table_parts::Withheld;
use crate::app::stage::cluster::model::actions::Selected;
use crate::lesson::beat::Beat;
use crate::lesson::{Course, Stage};
use crate::raft::ReplicaId;
use crate::session::Session;

impl<'a> RunContext<'a> {
    /// Whether the user drives the run, rather than a chapter.
    pub(crate) fn is_free_run(&self) -> bool {
        self.school.course().is_none_or(Course::has_task) && self.chapter().is_none()
    }

    /// The [beat](crate::lesson::beat::Beat) of the lesson's current sentence, if the run is at the event that it
    /// describes.
    pub(crate) fn reached_beat(&self) -> Option<&'a Beat> {
        let (beat, session) = (self.school.passage()?.beat(), self.session?);
        (beat.position == session.position()).then_some(beat)
    }

    /// Whether a decision in the last event gets a callout.
    pub(crate) fn shows_callout(&self, session: &Session) -> bool {
        // While a message in flight is selected, the table points at the check that it will cause instead.
        let is_looking_ahead =
            matches!(self.protocol.selected(), Some(Selected::Message(name)) if find(session.sim(), name).is_some());
        if is_looking_ahead || self.beside.is_some() || self.look.is_setting_up() {
            return false;
        }
        if let Some(beat) = self.reached_beat() {
            return beat.is_decision;
        }
        if self.time.is_going() {
            return self.time.is_paused_for_callout(session);
        }
        // The text of a chapter without beats is not about one event.
        let is_chapter_moment = self.school.course().is_some_and(|course| match course.attempt() {
            Some(attempt) => session.playhead_us() < attempt.challenge.start_us(),
            None => session.position() == course.position() && course.majorities().is_none(),
        });
        session.playhead_us() == session.sim().now_us() && !is_chapter_moment && !self.is_asking()
    }

    /// The entries to frame in the table, as nodes and offsets: those that the beat names, or else those that the
    /// callout compares.
    pub(crate) fn framed_entries(&self) -> Vec<(ReplicaId, u64)> {
        let named = self.reached_beat().and_then(|beat| {
            let offset = beat.offset?;
            Some(beat.nodes.iter().map(|number| (ReplicaId(number - 1), offset)).collect())
        });
        named.or_else(|| Some(self.callout?.reason.entries.clone())).unwrap_or_default()
    }

    /// What the table must hide until the open question has been answered.
    pub(crate) fn withheld(&self) -> Withheld {
        let Some(course) = self.school.course() else {
            return if self.is_asking() { Withheld::Conflicts } else { Withheld::Nothing };
        };
        // A follow-up asks for the reason of something that the student has already seen.
        let is_revealed = course.is_at_follow_up() || course.stage() != Stage::Told && self.school.beat.is_some();
        if is_revealed || !self.is_asking() || course.words().asks.is_empty() {
            Withheld::Nothing
        } else if course.asks_about_current_commits() {
            Withheld::Commits
        } else {
            Withheld::Conflicts
        }
    }
}
