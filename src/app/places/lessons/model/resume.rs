//! Returns the reader to the same place after a reload. The URL follows the chapter, and answers are stored. An
//! imported log is not stored; the page only remembers that one was open.

use super::progress::LessonProgress;
use crate::app::Page;
use crate::app::common::model::environment::Outside;
use crate::lesson::unit::Unit;
use crate::lesson::{Course, Guess, LessonStart};
use crate::text::{Failure, Notice};

/// The per-tab item that is non-empty while a log is open.
const TAB_LOG: &str = "log";

impl Page {
    /// Starts a lesson with the stored answers. Unless the URL names a chapter, an unfinished lesson continues where
    /// it was left. A class always starts at an open question, even if the lecturer has rehearsed it.
    pub(crate) fn start_lesson(&mut self, unit: Unit, mut start: LessonStart, outside: &mut dyn Outside) {
        self.remember_sandbox(outside);
        self.forget_attempt();
        self.protocol.reset();
        let stored = LessonProgress::load(&unit.lesson.name, start.variant, outside).unwrap_or_default();
        let names_chapter = start.chapter > 0 || outside.has_parameter("chapter");
        let resumes = !start.has_class
            && stored.chapter < unit.lesson.chapters.len() + usize::from(unit.challenge.is_some())
            && if names_chapter { stored.chapter == start.chapter } else { !stored.is_finished };
        if resumes {
            start.chapter = stored.chapter;
        }
        self.begin_unit(unit, start);
        self.restore_progress(stored, resumes, outside);
        self.return_to_screen(outside);
    }

    fn restore_progress(&mut self, stored: LessonProgress, resumes: bool, outside: &mut dyn Outside) {
        let (Some(course), None) = (self.school.course_mut(), &self.notice) else { return };
        course.restore_answers(|chapter| stored.guess(chapter));
        if resumes {
            let has_attempt = course.has_task() && stored.attempt.is_some_and(|id| self.runs.resume(&id, outside));
            if let Some((attempt, session)) = course.attempt_mut().zip(self.runs.session()) {
                attempt.adopt(session);
            }
            match course.given().filter(|_| stored.is_answered) {
                Some(Guess::Did) if has_attempt => course.solve(),
                Some(Guess::Did) | None => {}
                Some(guess) => {
                    course.guess(guess);
                    self.show_chapter(false);
                }
            }
        }
        self.lessons.seen = self.lesson_progress();
        self.lessons.saved = self.lesson_progress().unwrap_or_default();
    }

    fn lesson_progress(&self) -> Option<LessonProgress> {
        Some(LessonProgress::of(self.school.lesson()?, self.runs.id()))
    }

    /// Writes whatever the last message changed about the reader's place.
    pub(crate) fn update_bookmark(&mut self, outside: &mut dyn Outside) {
        if self.lessons.has_log != self.traced.is_some() {
            self.lessons.has_log = self.traced.is_some();
            outside.set_tab_item(TAB_LOG, if self.lessons.has_log { "open" } else { "" });
        }
        let progress = self.lesson_progress();
        // A lesson that was left stays in the URL until there is another run to reload.
        let is_idle =
            progress.is_none() && self.school.latest().is_some_and(Course::is_lesson) && self.runs.id().is_none();
        if progress == self.lessons.seen || is_idle {
            return;
        }
        outside.set_lesson_address(self.school.lesson().map(|course| (course.name(), course.start())));
        if let (Some(progress), Some(course)) = (&progress, self.school.course()) {
            let is_saved = progress.save(&self.lessons.saved, course, outside);
            if is_saved {
                self.lessons.saved = progress.clone();
            } else if !self.lessons.has_failed {
                self.notice.get_or_insert(Notice::Failed(Failure::AnswersNotSaved));
            }
            self.lessons.has_failed = !is_saved;
        }
        self.lessons.seen = progress;
    }

    /// Reports, once, that this tab showed a log before it was reloaded.
    pub(crate) fn report_closed_log(&mut self, outside: &mut dyn Outside) {
        if outside.tab_item(TAB_LOG).is_some_and(|state| !state.is_empty()) {
            outside.set_tab_item(TAB_LOG, "");
            self.notice.get_or_insert(Notice::Failed(Failure::LogNotKept));
        }
    }
}
