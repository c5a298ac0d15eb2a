//! Saves a student's state in the open lesson whenever it changes, and restores it when they return.
//!
//! Two things are stored: the [`LessonProgress`] (the chapter and the answers), and the [attempt](super::attempts) (the
//! run in which the student works on a task). If the lesson's final [challenge](crate::lesson::challenge::Challenge) is
//! part of an assignment, its attempt is stored under its [owner](crate::app::places::assignments::model::challenges),
//! so that students who share a browser do not see each other's work.

use super::attempts::{AttemptKey, load_saved_run};
use super::progress::LessonProgress;
use crate::app::common::model::environment::{LoadedLessons, PageEnvironment};
use crate::app::common::model::route::{Route, Subject};
use crate::app::places::assignments::model::assignment::challenge_key;
use crate::app::places::assignments::model::challenges::{self, OfferedClaim};
use crate::app::places::assignments::model::help;
use crate::app::stage::run::model::lesson_player::LessonPlayer;
use crate::app::stage::saved_runs::model::current::Runs;
use crate::document::encoded_run::EncodedRun;
use crate::lesson::challenge::{Attempt, AttemptRules};
use crate::lesson::{Course, Lesson, LessonStart, StudentResponse};
use crate::session::Session;

/// The state in which a chapter resumes.
#[derive(Default)]
pub struct Resumption {
    /// The run in which the student was working on the chapter's task.
    pub attempt: Option<Session>,
    /// The student's answer, if the chapter's question is no longer open.
    pub response: Option<StudentResponse>,
}

/// Remembers what is stored for the open lesson, so that only changes are written.
#[derive(Clone, Debug, Default)]
pub struct LessonTracker {
    /// All lessons, whose chapters a [walkthrough](crate::lesson::walkthrough::Walkthrough) can include; empty until
    /// they have loaded in the current language.
    pub lessons: LoadedLessons,
    /// The name of the last [goal](crate::lesson::goal) that a shared link has set. It is part of the storage key of
    /// that attempt.
    pub goal_name: String,
    /// The assignment and the student for whom the lesson's challenge counts, if there are any.
    owner: Option<String>,
    /// Set while the open challenge asks whether the user is the student who last worked in this browser.
    pub offered_claim: Option<OfferedClaim>,
    /// The progress after the previous message; `None` outside a lesson.
    last_progress: Option<LessonProgress>,
    saved_progress: LessonProgress,
    saved_attempt: Option<(AttemptKey, EncodedRun)>,
    has_save_failed: bool,
}

/// Whether a lesson continues from its stored progress. It does if it is unfinished, or, when the URL names a chapter,
/// if that is the stored one. In front of a class it never does, so that the questions are open even if the lecturer
/// has rehearsed them.
pub fn should_resume(stored_progress: &LessonProgress, lesson: &Lesson, start: LessonStart, route: &Route) -> bool {
    let names_chapter = start.chapter > 0 || route.has_parameter("chapter");
    // A challenge counts as one more chapter at the end of its lesson.
    !start.has_class
        && stored_progress.chapter < lesson.step_count()
        && if names_chapter { stored_progress.chapter == start.chapter } else { !stored_progress.is_finished }
}

impl LessonTracker {
    pub fn owner(&self) -> Option<&str> {
        self.owner.as_deref()
    }

    /// The storage key for an attempt at the current task.
    pub fn attempt_key(&self, course: &Course) -> AttemptKey {
        if course.goal().is_some() {
            AttemptKey::of_goal(course.walkthrough_step().map_or(&self.goal_name, |step| &step.goal), course)
        } else {
            AttemptKey::of_chapter(course, self.owner.as_deref())
        }
    }

    /// Reads for whom the lesson's challenge counts now. Returns true if that has changed.
    pub fn update_owner(&mut self, course: &Course, environment: &dyn PageEnvironment) -> bool {
        self.offered_claim = course.graded_attempt().and_then(|_| OfferedClaim::for_lesson(course.name(), environment));
        let owner = challenges::claim_for_lesson(course.name(), environment).map(|(owner, _)| owner);
        std::mem::replace(&mut self.owner, owner) != self.owner
    }

    /// Sets up the challenge as its owner's assignment defines it, with the hints and solutions that they have already
    /// seen. Returns true if that changes the challenge's seed, so that its run must be opened again.
    pub fn assign_challenge(&self, course: &mut Course, environment: &dyn PageEnvironment) -> bool {
        let seed_before = course.attempt().map(Attempt::seed);
        let help = help::load(challenge_key(course.name()), self.owner(), environment);
        let rules = AttemptRules {
            ignores_cases: self.owner().is_some_and(challenges::has_fixed_challenges),
            must_try_first: self.owner().is_some(),
        };
        course.assign_challenge(rules, help);
        course.attempt().map(Attempt::seed) != seed_before
    }

    /// Stores the hints and solutions that the student has seen. An assignment counts them only until the challenge is
    /// solved.
    pub fn save_help(&self, course: &Course, environment: &mut dyn PageEnvironment) {
        if let Some(attempt) = course.graded_attempt()
            && !self.owner().is_some_and(|owner| challenges::has_solution(owner, course.name(), environment))
        {
            help::add(challenge_key(course.name()), self.owner(), &attempt.help_received, environment);
        }
    }

    /// Loads the attempt and the answer with which the current chapter continues. `stored_progress` is set only if
    /// [`should_resume`] holds.
    ///
    /// All users of a browser share that progress, so for an assigned challenge it is trusted only if it names this
    /// owner's attempt.
    pub fn resume(
        &mut self,
        course: &Course,
        stored_progress: Option<&LessonProgress>,
        environment: &dyn PageEnvironment,
    ) -> Resumption {
        self.update_owner(course, environment);
        self.saved_attempt = None;
        let response = course.response().filter(|_| stored_progress.is_some_and(|progress| progress.is_answered));
        if !course.has_task() || course.start().has_class {
            return Resumption { attempt: None, response };
        }
        let (key, stored_key) =
            (self.attempt_key(course), stored_progress.and_then(|progress| progress.attempt.as_deref()));
        // Up to version 1.3, an attempt was stored as a saved run, and the progress had that run's id.
        let load_old_attempt = || load_saved_run(stored_key?, environment);
        // The owner matters only for the graded challenge.
        match course.graded_attempt().and(self.owner.as_deref()) {
            _ if stored_key == Some(key.name()) => Resumption { attempt: key.load(environment), response },
            None => Resumption { attempt: load_old_attempt(), response },
            Some(owner) => {
                // Such an old attempt has no owner. It can be this one's only if the assignment has the old format, and
                // the attempt is either unanswered or was credited to them.
                let may_belong_to_owner = challenges::has_fixed_challenges(owner)
                    && (response.is_none() || challenges::has_solution(owner, course.name(), environment));
                Resumption {
                    attempt: key.load(environment).or_else(|| load_old_attempt().filter(|_| may_belong_to_owner)),
                    response: None,
                }
            }
        }
    }

    fn current_progress(&self, lesson_player: &LessonPlayer, runs: &Runs) -> Option<LessonProgress> {
        let course = lesson_player.lesson()?;
        Some(LessonProgress::of(course, runs.task_attempt().map(|_| self.attempt_key(course).name().to_owned())))
    }

    /// Treats the progress with which a lesson has opened as already saved. An open attempt is remembered under the key
    /// in `stored_progress`, so that the next save notices if the attempt's key has changed.
    pub fn start_tracking(&mut self, stored_progress: LessonProgress, lesson_player: &LessonPlayer, runs: &Runs) {
        self.last_progress = self.current_progress(lesson_player, runs).map(|mut last_progress| {
            last_progress.attempt = last_progress.attempt.and(stored_progress.attempt);
            last_progress
        });
        self.saved_progress = self.last_progress.clone().unwrap_or_default();
    }

    /// Stores the attempt, or removes one that the user has abandoned. Returns false if the storage refuses.
    pub fn save_attempt(
        &mut self,
        lesson_player: &LessonPlayer,
        runs: &Runs,
        environment: &mut dyn PageEnvironment,
    ) -> bool {
        let key = lesson_player
            .course()
            .filter(|course| course.is_lesson() || course.goal().is_some())
            .map(|course| self.attempt_key(course));
        // The run that was last written under this key, if any.
        let saved_run = self
            .saved_attempt
            .take()
            .filter(|(saved_key, _)| Some(saved_key) == key.as_ref())
            .map(|(_, encoded_run)| encoded_run);
        let Some(key) = key else { return true };
        let encoded_run = runs.task_attempt().map(EncodedRun::of);
        let is_saved = encoded_run == saved_run || key.save(encoded_run.as_ref(), environment);
        self.saved_attempt = if is_saved { encoded_run } else { saved_run }.map(|encoded_run| (key, encoded_run));
        is_saved
    }

    /// Stores the progress if it has changed, and puts the chapter into the URL. Returns false only for the first of
    /// consecutive failures, so that the user is warned once.
    pub fn save_progress(
        &mut self,
        lesson_player: &LessonPlayer,
        runs: &mut Runs,
        environment: &mut dyn PageEnvironment,
    ) -> bool {
        let progress = self.current_progress(lesson_player, runs);
        // A lesson that was left stays in the URL until there is another run to reload.
        let keeps_lesson_url =
            progress.is_none() && lesson_player.latest().is_some_and(Course::is_lesson) && runs.id().is_none();
        if progress == self.last_progress || keeps_lesson_url {
            return true;
        }
        match lesson_player.lesson() {
            Some(course) => runs.route = runs.route.to_subject(Subject::chapter(course.name(), course.start())),
            None => runs.route.subject = Subject::Sandbox,
        }
        self.last_progress = progress;
        let Some((progress, course)) = self.last_progress.as_ref().zip(lesson_player.course()) else { return true };
        let is_saved = progress.save(&self.saved_progress, course, environment);
        if is_saved {
            self.saved_progress = progress.clone();
        }
        let was_warned = std::mem::replace(&mut self.has_save_failed, !is_saved);
        is_saved || was_warned
    }
}
