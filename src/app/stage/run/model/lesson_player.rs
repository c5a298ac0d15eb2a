//! [`LessonPlayer`] holds the open lesson or [walkthrough](crate::lesson::walkthrough::Walkthrough), whose progress is
//! a [`Course`].
//!
//! If the user acts on the run outside a task, the lesson is paused, and the user continues freely in the sandbox.
//! Resuming restores the lesson's own run.

use super::rhythm::Pacing;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::stage::cluster::view::narrated::NarratedMessages;
use crate::label;
use crate::lesson::beat::Beat;
use crate::lesson::{Course, Lesson, Origin, StudentResponse};
use crate::session::Session;

/// The storage key for the names of the finished lessons, separated by spaces.
pub const FINISHED_LESSONS_KEY: &str = "lessons.1";

/// A message for the lesson player.
#[derive(Clone, Debug)]
pub enum LessonMsg {
    /// The requested lesson does not exist or failed to load.
    Missing,
    /// Answers or skips the question.
    Guess(StudentResponse),
    /// Goes to the next chapter, or to the sandbox after the last one.
    Next,
    /// Reopens the question, or goes to the previous chapter.
    Back,
    /// Pauses the lesson and enters the sandbox.
    Leave,
    /// Returns to the paused lesson.
    Resume,
    /// Answers or skips the question in a link, and starts playback.
    Answer(Option<usize>),
}

/// The state of the lesson player.
#[derive(Clone, Debug, Default)]
pub struct LessonPlayer {
    pub(super) course: Option<Course>,
    /// The paused lesson.
    pub(super) paused_course: Option<Course>,
    /// Whether another run has replaced the paused lesson's.
    pub(super) is_run_replaced: bool,
    /// A shared link can ask a multiple-choice question about its run. This is the index of the user's choice.
    pub(super) answer: Option<usize>,
    /// The link of the lesson's run that is loaded. It is empty once the student controls the run, as in a task.
    pub(super) run_link: String,
    /// The index of the walkthrough step that was entered last, so that an included lesson resets the view only once.
    pub(super) entered_step: Option<usize>,
    /// The index of the step to show once the walkthrough's lessons have loaded.
    pub(super) awaited_step: Option<usize>,
    /// The index of the [beat](crate::lesson::beat::Beat) whose sentence is being told. `None` once the chapter's beats
    /// have finished.
    pub(super) beat_index: Option<usize>,
    pub(super) pacing: Pacing,
    /// Whether the current beat's movement has begun, so that its sentence is on display.
    pub(super) has_movement_begun: bool,
    /// The messages that the current sentence names; `None` unless a script is narrating the run.
    pub(crate) narrated: Option<(NarrationKey, NarratedMessages)>,
}

/// What the messages of a sentence depend on. Finding them replays the run, so that is done only when this changes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NarrationKey {
    pub run_generation: u64,
    pub beat: Option<Beat>,
    pub language: &'static str,
}

impl LessonPlayer {
    /// The current lesson.
    #[must_use]
    pub const fn course(&self) -> Option<&Course> {
        self.course.as_ref()
    }

    pub(crate) const fn course_mut(&mut self) -> Option<&mut Course> {
        self.course.as_mut()
    }

    /// The current lesson, or else the paused one if its run is still shown.
    #[must_use]
    pub fn latest(&self) -> Option<&Course> {
        self.course.as_ref().or(self.paused_course.as_ref().filter(|_| !self.is_run_replaced))
    }

    /// The current or the paused lesson.
    pub(crate) fn open_course(&self) -> Option<&Course> {
        self.course.as_ref().or(self.paused_course.as_ref())
    }

    /// The current course if it is a lesson, which has an id and stored progress, unlike a walkthrough.
    #[must_use]
    pub fn lesson(&self) -> Option<&Course> {
        self.course().filter(|course| course.is_lesson())
    }

    /// The index of the step at which the current walkthrough waits for its lessons.
    pub(crate) fn awaited_step(&self) -> Option<usize> {
        self.awaited_step.filter(|_| self.course.is_some())
    }

    pub(crate) fn start(&mut self, course: Course) {
        *self = Self { course: Some(course), ..Self::default() };
    }

    /// The index of the answer given to the question in a link.
    #[must_use]
    pub const fn answer(&self) -> Option<usize> {
        self.answer
    }

    /// Whether there is a paused lesson to resume.
    #[must_use]
    pub const fn has_left(&self) -> bool {
        self.paused_course.is_some()
    }

    /// Whether the lesson is waiting for the user to complete a task.
    #[must_use]
    pub fn has_task(&self) -> bool {
        self.course.as_ref().is_some_and(Course::has_task)
    }

    /// Gives the current or paused lesson, or those that a walkthrough includes, their text from `lessons`. The
    /// progress is kept.
    pub(crate) fn translate(&mut self, lessons: &[Lesson]) {
        for course in self.course.iter_mut().chain(&mut self.paused_course) {
            if let Some(lesson) = lessons.iter().find(|lesson| lesson.name == course.name()) {
                course.translate(lesson);
            }
            course.translate_parts(lessons);
        }
    }

    /// Marks the open task as solved if the student's run solves it, and returns true if so.
    pub fn watch(&mut self, session: &Session) -> bool {
        self.run_link.is_empty() && self.course.as_mut().is_some_and(|course| course.watch(session))
    }

    /// Pauses the lesson because another run replaces its run, and clears the answer to the previous run's question.
    pub fn pause_for_other_run(&mut self) {
        self.leave();
        (self.answer, self.is_run_replaced) = (None, true);
    }

    /// Pauses the lesson, as when the user performs a manual action.
    pub fn leave(&mut self) {
        self.paused_course = self.course.take().or_else(|| self.paused_course.take());
        self.run_link.clear();
    }

    /// Tells the lesson that playback has stopped, which reveals an answer that it was playing towards. If a task
    /// begins, the lesson's remaining scripted actions are discarded, so that the student controls the run.
    pub fn arrive(&mut self, session: &mut Session) {
        let Some(course) = self.course.as_mut().filter(|_| self.beat_index.is_none()) else { return };
        // The moment of a walkthrough's step can be between two events, or inside one.
        if let Some(moment) =
            course.walkthrough_step().and_then(|step| step.run().ok()).filter(|run| run.position == session.position())
        {
            session.seek_task(moment.position, moment.tasks);
            session.set_playhead(moment.playhead_us);
        }
        course.arrive(session);
        // Emptying `run_link` hands the run to the student, so that their own actions are not discarded later.
        if course.has_task() && !std::mem::take(&mut self.run_link).is_empty() {
            session.forget_ahead();
        }
    }
}

/// The message for a lesson or a chapter that a walkthrough refers to, but that does not exist.
pub fn missing_lesson_text(origin: &Origin) -> Option<String> {
    let Origin::Missing(lesson_name, chapter) = origin else { return None };
    Some(match *chapter {
        Some(number) => label!("walkthrough-no-chapter", lesson = lesson_name.clone(), number = number),
        None => label!("walkthrough-no-lesson", lesson = lesson_name.clone()),
    })
}

/// The lessons whose chapters have been read.
#[must_use]
pub fn finished_lessons(environment: &dyn PageEnvironment) -> Vec<String> {
    environment.item(FINISHED_LESSONS_KEY).unwrap_or_default().split_whitespace().map(str::to_owned).collect()
}

/// A button of a lesson's [challenge](crate::lesson::challenge::Challenge).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChallengeMsg {
    /// Shows the next hint, or hides the last one.
    Hint,
    /// Starts again with another seed.
    Retry,
    /// Starts again with another of the protocol configurations that the challenge offers, given by its index.
    ChooseSetting(usize),
}
