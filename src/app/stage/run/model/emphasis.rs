//! Decides what the picture highlights, and what it withholds until a question is answered.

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

    /// The current beat, once the run has reached its event.
    pub(crate) fn reached_beat(&self) -> Option<&'a Beat> {
        let (beat, session) = (self.school.passage()?.beat(), self.session?);
        (beat.position == session.position()).then_some(beat)
    }

    /// Whether a decision in the last event gets a callout.
    pub(crate) fn shows_callout(&self, session: &Session) -> bool {
        // The table frames what a selected message is going to compare.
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

    /// Each node and offset that the callout compares or the beat names.
    pub(crate) fn framed_entries(&self) -> Vec<(ReplicaId, u64)> {
        let named = self.reached_beat().and_then(|beat| {
            let offset = beat.offset?;
            Some(beat.nodes.iter().map(|number| (ReplicaId(number - 1), offset)).collect())
        });
        named.or_else(|| Some(self.callout?.reason.entries.clone())).unwrap_or_default()
    }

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
