//! Stores the reader's chapter, answers and attempt, and finds them again.

use super::attempts::{AttemptKey, load_saved_run};
use super::progress::LessonProgress;
use crate::app::common::model::environment::{PageEnvironment, Units};
use crate::app::places::assignments::model::assignment::challenge_key;
use crate::app::places::assignments::model::{challenges, help};
use crate::app::stage::run::model::course::LessonPlayer;
use crate::app::stage::saved_runs::model::current::Runs;
use crate::app::stage::saved_runs::model::store::Snapshot;
use crate::lesson::challenge::Attempt;
use crate::lesson::unit::Unit;
use crate::lesson::{Course, LessonStart, StudentResponse};
use crate::session::Session;

/// The state in which a chapter resumes.
#[derive(Default)]
pub struct Resumption {
    pub attempt: Option<Session>,
    /// The answer that has closed its question.
    pub answer: Option<StudentResponse>,
}

/// Tracks the stored progress, so that only changes are written.
#[derive(Clone, Debug, Default)]
pub struct Bookmark {
    /// The lessons that walkthroughs include; empty until they have loaded in the current language.
    pub units: Units,
    /// The name of the shared goal that was started last.
    pub goal: String,
    /// The assignment and the student to whom the lesson's challenge belongs.
    student: Option<String>,
    /// The progress after the previous message; `None` outside a lesson.
    seen: Option<LessonProgress>,
    saved: LessonProgress,
    attempt: Option<(AttemptKey, Snapshot)>,
    has_failed: bool,
}

/// Unless the URL names a chapter, an unfinished lesson continues where it was left. A class always starts at an open
/// question, even if the lecturer has rehearsed it.
pub fn resumes(stored: &LessonProgress, unit: &Unit, start: LessonStart, outside: &dyn PageEnvironment) -> bool {
    let names_chapter = start.chapter > 0 || outside.has_parameter("chapter");
    !start.has_class
        && stored.chapter < unit.lesson.chapters.len() + usize::from(unit.challenge.is_some())
        && if names_chapter { stored.chapter == start.chapter } else { !stored.is_finished }
}

impl Bookmark {
    pub fn student(&self) -> Option<&str> {
        self.student.as_deref()
    }

    pub fn attempt_key(&self, course: &Course) -> AttemptKey {
        if course.goal().is_some() {
            AttemptKey::of_goal(course.step().map_or(&self.goal, |step| &step.goal), course)
        } else {
            AttemptKey::of_chapter(course, self.student.as_deref())
        }
    }

    /// Notes to whom the lesson's challenge is assigned now. Returns true if that has changed.
    pub fn follow_student(&mut self, course: &Course, outside: &dyn PageEnvironment) -> bool {
        let student = challenges::assigned(course.name(), outside).map(|(student, _)| student);
        std::mem::replace(&mut self.student, student) != self.student
    }

    /// Gives the challenge the definition and the earlier help of its student. Returns true if the open run is
    /// outdated.
    pub fn assign_challenge(&self, course: &mut Course, outside: &dyn PageEnvironment) -> bool {
        let before = course.attempt().map(Attempt::seed);
        let help = help::load(challenge_key(course.name()), self.student(), outside);
        course.assign_challenge(self.student().is_some_and(challenges::is_fixed), help);
        course.attempt().map(Attempt::seed) != before
    }

    /// Stores the help with a challenge. An assignment counts it only up to the first solution.
    pub fn save_help(&self, course: &Course, outside: &mut dyn PageEnvironment) {
        if let Some(attempt) = course.graded_attempt()
            && !self.student().is_some_and(|it| challenges::has_solution(it, course.name(), outside))
        {
            help::add(challenge_key(course.name()), self.student(), &attempt.help, outside);
        }
    }

    /// `stored` is the progress if the lesson [`resumes`]. All users of a browser share it, so it says nothing about an
    /// assigned challenge unless it names this student's attempt.
    pub fn resume(
        &mut self,
        course: &Course,
        stored: Option<&LessonProgress>,
        outside: &dyn PageEnvironment,
    ) -> Resumption {
        self.follow_student(course, outside);
        self.attempt = None;
        let answer = course.given_answer().filter(|_| stored.is_some_and(|it| it.is_answered));
        if !course.has_task() || course.start().has_class {
            return Resumption { attempt: None, answer };
        }
        let (key, named) = (self.attempt_key(course), stored.and_then(|it| it.attempt.as_deref()));
        let earlier = || load_saved_run(named?, outside);
        match course.graded_attempt().and(self.student.as_deref()) {
            _ if named == Some(key.name()) => Resumption { attempt: key.load(outside), answer },
            None => Resumption { attempt: earlier(), answer },
            Some(student) => {
                // Version 1.3 did not note whose attempt it was, but it credited a solved one at once.
                let may_be_own = challenges::is_fixed(student)
                    && (answer.is_none() || challenges::has_solution(student, course.name(), outside));
                Resumption { attempt: key.load(outside).or_else(|| earlier().filter(|_| may_be_own)), answer: None }
            }
        }
    }

    fn progress(&self, school: &LessonPlayer, runs: &Runs) -> Option<LessonProgress> {
        let course = school.lesson()?;
        Some(LessonProgress::of(course, runs.attempt().map(|_| self.attempt_key(course).name().to_owned())))
    }

    /// Notes the progress with which a lesson has opened. It needs no saving, unless it has a new key for its attempt.
    pub fn start(&mut self, stored: LessonProgress, school: &LessonPlayer, runs: &Runs) {
        self.seen = self.progress(school, runs).map(|mut seen| {
            seen.attempt = seen.attempt.and(stored.attempt);
            seen
        });
        self.saved = self.seen.clone().unwrap_or_default();
    }

    /// Stores the attempt, or removes one that the user has abandoned. Returns false if the storage refuses.
    pub fn save_attempt(&mut self, school: &LessonPlayer, runs: &Runs, outside: &mut dyn PageEnvironment) -> bool {
        let key = school.course().filter(|it| it.is_lesson() || it.goal().is_some()).map(|it| self.attempt_key(it));
        let before = self.attempt.take().filter(|it| Some(&it.0) == key.as_ref()).map(|(_, run)| run);
        let Some(key) = key else { return true };
        let run = runs.attempt().map(Snapshot::of);
        let is_saved = run == before || key.save(run.as_ref(), outside);
        self.attempt = if is_saved { run } else { before }.map(|run| (key, run));
        is_saved
    }

    /// Writes what has changed about the reader's place. Returns false if this save failed and the previous one did
    /// not.
    pub fn save_progress(&mut self, school: &LessonPlayer, runs: &Runs, outside: &mut dyn PageEnvironment) -> bool {
        let progress = self.progress(school, runs);
        // A lesson that was left stays in the URL until there is another run to reload.
        let is_idle = progress.is_none() && school.latest().is_some_and(Course::is_lesson) && runs.id().is_none();
        if progress == self.seen || is_idle {
            return true;
        }
        outside.set_lesson_address(school.lesson().map(|course| (course.name(), course.start())));
        self.seen = progress;
        let Some((progress, course)) = self.seen.as_ref().zip(school.course()) else { return true };
        let is_saved = progress.save(&self.saved, course, outside);
        if is_saved {
            self.saved = progress.clone();
        }
        std::mem::replace(&mut self.has_failed, !is_saved) || is_saved
    }
}
