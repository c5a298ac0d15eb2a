//! Saves a student's state in the open lesson whenever it changes, and restores it when they return.
//!
//! Two things are stored: the [`LessonProgress`] (the chapter and the answers), and the [attempt](super::attempts) (the
//! run in which the student works on a task). If the lesson's final [challenge](crate::lesson::challenge::Challenge) is
//! part of an assignment, its attempt is stored under its [owner](crate::app::places::assignments::model::challenges),
//! so that students who share a browser do not see each other's work.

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
    /// The run in which the student was working on the chapter's task.
    pub attempt: Option<Session>,
    /// The student's answer, if the chapter's question is no longer open.
    pub answer: Option<StudentResponse>,
}

/// Remembers what is stored for the open lesson, so that only changes are written.
#[derive(Clone, Debug, Default)]
pub struct Bookmark {
    /// All lessons, whose chapters a [walkthrough](crate::lesson::walkthrough::Walkthrough) can include; empty until
    /// they have loaded in the current language.
    pub units: Units,
    /// The name of the last [goal](crate::lesson::goal) that a shared link has set. It is part of the storage key of
    /// that attempt.
    pub goal: String,
    /// The assignment and the student for whom the lesson's challenge counts, if there are any.
    student: Option<String>,
    /// The progress after the previous message; `None` outside a lesson.
    seen: Option<LessonProgress>,
    saved: LessonProgress,
    attempt: Option<(AttemptKey, Snapshot)>,
    has_failed: bool,
}

/// Whether a lesson continues from its stored progress. It does if it is unfinished, or, when the URL names a chapter,
/// if that is the stored one. In front of a class it never does, so that the questions are open even if the lecturer
/// has rehearsed them.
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

    /// The storage key for an attempt at the current task.
    pub fn attempt_key(&self, course: &Course) -> AttemptKey {
        if course.goal().is_some() {
            AttemptKey::of_goal(course.step().map_or(&self.goal, |step| &step.goal), course)
        } else {
            AttemptKey::of_chapter(course, self.student.as_deref())
        }
    }

    /// Reads for whom the lesson's challenge counts now. Returns true if that has changed.
    pub fn follow_student(&mut self, course: &Course, outside: &dyn PageEnvironment) -> bool {
        let student = challenges::assigned(course.name(), outside).map(|(student, _)| student);
        std::mem::replace(&mut self.student, student) != self.student
    }

    /// Sets up the challenge as its owner's assignment defines it, with the hints and solutions that they have already
    /// seen. Returns true if that changes the challenge's seed, so that its run must be opened again.
    pub fn assign_challenge(&self, course: &mut Course, outside: &dyn PageEnvironment) -> bool {
        let before = course.attempt().map(Attempt::seed);
        let help = help::load(challenge_key(course.name()), self.student(), outside);
        course.assign_challenge(self.student().is_some_and(challenges::is_fixed), help);
        course.attempt().map(Attempt::seed) != before
    }

    /// Stores the hints and solutions that the student has seen. An assignment counts them only until the challenge is
    /// solved.
    pub fn save_help(&self, course: &Course, outside: &mut dyn PageEnvironment) {
        if let Some(attempt) = course.graded_attempt()
            && !self.student().is_some_and(|it| challenges::has_solution(it, course.name(), outside))
        {
            help::add(challenge_key(course.name()), self.student(), &attempt.help, outside);
        }
    }

    /// Loads the attempt and the answer with which the current chapter continues. `stored` is the progress, if
    /// [`should_resume`] holds.
    ///
    /// All users of a browser share that progress, so for an assigned challenge it is trusted only if it names this
    /// owner's attempt.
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
        // Up to version 1.3, an attempt was stored as a saved run, and the progress had that run's id.
        let earlier = || load_saved_run(named?, outside);
        match course.graded_attempt().and(self.student.as_deref()) {
            _ if named == Some(key.name()) => Resumption { attempt: key.load(outside), answer },
            None => Resumption { attempt: earlier(), answer },
            Some(student) => {
                // Such an old attempt has no owner. It can be this one's only if the assignment has the old format, and
                // the attempt is either unanswered or was credited to them.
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

    /// Treats the progress with which a lesson has opened as saved. The attempt keeps its stored key, so that a
    /// different key counts as a change.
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
        let before = self.attempt.take().filter(|(saved_key, _)| Some(saved_key) == key.as_ref()).map(|(_, run)| run);
        let Some(key) = key else { return true };
        let run = runs.attempt().map(Snapshot::of);
        let is_saved = run == before || key.save(run.as_ref(), outside);
        self.attempt = if is_saved { run } else { before }.map(|run| (key, run));
        is_saved
    }

    /// Stores the progress if it has changed, and puts the chapter into the URL. Returns false only for the first of
    /// consecutive failures, so that the user is warned once.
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
