//! Tracks a student's progress through a [lesson](super), a [walkthrough] or the goal that a shared link sets.
//!
//! All three are converted to a list of [`Step`]s, each with a run, some text and perhaps a question. The steps of
//! a lesson are its chapters and its challenge. A step is *open* until the student has answered its question or solved
//! its task.
//!
//! A [`Course`] does not play runs itself. For each step, its caller:
//!
//! 1. gets the run from [`Course::open`];
//! 2. passes the student's response to [`Course::guess`];
//! 3. plays the run to [`Course::position`], and calls [`Course::arrive`] to grade the response;
//! 4. continues with [`Course::go_on`].

mod challenge;
mod follow_up;
mod lost_write;
mod majorities;
mod note;
mod ordering;
mod parts;
mod repeats;
mod selection;
mod sources;
mod step;
mod story;

pub use ordering::Ordering;
pub use step::{Origin, StudentResponse};
pub use story::StoryPlace;

use super::beat::{BeatWording, Beats};
use super::majorities::{Demonstration, Majorities};
use super::walkthrough::{self, Walkthrough};
use super::{ChapterWording, LessonStart, Notes, replay};
use crate::raft::ReplicaId;
use crate::session::{Condition, Session};
use step::{Prompt, Step};

/// The progress within a chapter.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Stage {
    /// The text is on display, and any question or task is open.
    #[default]
    Told,
    /// The student has answered, and the run has yet to show the correct answer.
    Guessed(StudentResponse),
    /// The correct answer is on display.
    Shown(StudentResponse),
}

/// The origin of the steps.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Source {
    Lesson { name: String, next_lesson: String },
    Walkthrough(Walkthrough),
    Goal,
}

/// A lesson in progress: its steps, the current one, and the student's responses so far.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Course {
    source: Source,
    title: String,
    steps: Vec<Step>,
    /// The index of the lesson's [variant](super::Variant), which determines the seed.
    variant: usize,
    /// The index of the current step.
    step_index: usize,
    /// Whether the student is at the extra question or exercise that follows the step at `step_index`.
    is_at_follow_up: bool,
    stage: Stage,
    /// The answer to the question that was graded last, and whether the student's response was correct.
    correct_answer: Option<StudentResponse>,
    was_correct: bool,
    /// Whether more nodes are correct than `correct_answer`.
    has_other_answers: bool,
    /// Whether a class votes first, so that an answer is shown only on request.
    has_class: bool,
    /// The nodes that the student has selected in the exercise on [majorities](super::majorities), and the resulting
    /// run.
    majorities: Majorities,
    demonstration: Option<Demonstration>,
    /// The progress in a question that asks to put statements in order.
    ordering: Ordering,
    /// Whether chapters that repeat earlier material are left out; see [`repeats`].
    skips_repeats: bool,
    /// How many chapters were left out just before the current one.
    skipped_chapters: usize,
}

impl Course {
    fn current_step(&self) -> &Step {
        let step = &self.steps[self.step_index];
        step.follow_up.as_deref().filter(|_| self.is_at_follow_up).unwrap_or(step)
    }

    fn current_step_mut(&mut self) -> &mut Step {
        let step = &mut self.steps[self.step_index];
        if !self.is_at_follow_up || step.follow_up.is_none() {
            return step;
        }
        step.follow_up.as_mut().expect("it has a follow-up")
    }

    fn open_prompt(&self) -> Option<&Prompt> {
        self.is_open().then(|| &self.current_step().prompt)
    }

    fn is_step_finished(&self) -> bool {
        !self.is_open() && !matches!(self.stage, Stage::Guessed(_))
    }

    pub const fn is_lesson(&self) -> bool {
        matches!(self.source, Source::Lesson { .. })
    }

    pub const fn is_standalone_goal(&self) -> bool {
        matches!(self.source, Source::Goal)
    }

    pub fn notes(&self) -> &Notes {
        &self.current_step().notes
    }

    /// The events that the current step narrates, one for each sentence. In the [story](super::story), where the
    /// student invents Raft, each possible answer can have its own run and narration, called a *trial*.
    pub fn beats(&self) -> &Beats {
        self.trial_beats().map_or(&self.current_step().beats, |(beats, _)| beats)
    }

    pub fn beat_wording(&self) -> &BeatWording {
        self.trial_beats().map_or(&self.current_step().beat_wording, |(_, wording)| wording)
    }

    /// Whether the question asks which entries are committed at the moment on display.
    pub fn asks_about_current_commits(&self) -> bool {
        let step = self.current_step();
        let condition = match &step.prompt {
            Prompt::Node(condition) => Some(condition),
            Prompt::Choices(conditions) => conditions.first(),
            _ => None,
        };
        matches!(condition, Some(Condition::Committed { .. }))
            && step.answer_position.unwrap_or(step.position) == step.position
    }

    /// Why the student's response is wrong, if it is.
    pub fn correction(&self) -> Option<&str> {
        if let Some(ordering) = self.ordering() {
            return self.words().corrections.get(ordering.mistake?).map(String::as_str);
        }
        let correction_index = match self.stage {
            Stage::Shown(StudentResponse::Choice(correction_index)) => correction_index,
            // A question that asks for a node has one correction for all wrong nodes.
            Stage::Shown(StudentResponse::Node(_)) => 0,
            _ => return None,
        };
        self.words().corrections.get(correction_index).filter(|_| !self.was_correct).map(String::as_str)
    }

    /// Whether the question of a chapter was answered wrongly or skipped.
    pub fn is_missed(&self, chapter_index: usize) -> bool {
        let step = &self.steps[chapter_index];
        let (Some(response), Prompt::Node(_) | Prompt::Choices(_) | Prompt::Authored { correct_choice: Some(_) }) =
            (step.response, &step.prompt)
        else {
            return false;
        };
        step.session_at_answer().is_some_and(|session| !step.is_correct(response, &session))
    }

    #[must_use]
    pub const fn walkthrough(&self) -> Option<&Walkthrough> {
        if let Source::Walkthrough(walkthrough) = &self.source { Some(walkthrough) } else { None }
    }

    /// The current step as the author of a walkthrough wrote it.
    pub fn walkthrough_step(&self) -> Option<&walkthrough::Step> {
        if let Origin::Moment(step) = self.origin() { Some(step) } else { None }
    }

    pub fn origin(&self) -> &Origin {
        &self.current_step().origin
    }

    /// The id of the lesson and the index of the current chapter in it, also if a walkthrough includes that lesson.
    pub fn chapter(&self) -> Option<(&str, usize)> {
        if let Origin::Chapter(lesson, step_index) = self.origin() { Some((lesson, *step_index)) } else { None }
    }

    /// The goal of a link, or of the current step of a walkthrough.
    pub fn goal(&self) -> Option<Condition> {
        let Prompt::Task(conditions) = &self.current_step().prompt else { return None };
        conditions.first().copied().filter(|_| self.chapter().is_none())
    }

    /// The conditions of the current step's task.
    pub fn task(&self) -> &[Condition] {
        if let Prompt::Task(conditions) = &self.current_step().prompt { conditions } else { &[] }
    }

    /// Whether an open question or task has an answer to reveal. A goal has no solution, but may have an explanation,
    /// which is the text in [`ChapterWording::then`].
    pub fn can_reveal(&self) -> bool {
        self.is_open() && (self.goal().is_none() || !self.words().then.is_empty())
    }

    /// Whether nothing is left to show.
    pub fn is_at_end(&self) -> bool {
        self.step_index + 1 == self.steps.len()
            && !self.can_reveal()
            && !self.precedes_follow_up()
            && !matches!(self.stage, Stage::Guessed(_))
    }

    /// The name of the lesson.
    #[must_use]
    pub fn name(&self) -> &str {
        if let Source::Lesson { name, .. } = &self.source { name } else { "" }
    }

    /// The question that the lesson answers.
    #[must_use]
    pub fn title(&self) -> &str {
        &self.title
    }

    /// The name of the lesson to take next; empty after the last one.
    #[must_use]
    pub fn next(&self) -> &str {
        if let Source::Lesson { next_lesson: next, .. } = &self.source { next } else { "" }
    }

    /// Whether the last chapter is finished.
    #[must_use]
    pub fn is_over(&self) -> bool {
        self.step_index + 1 == self.steps.len() && self.is_step_finished() && !self.precedes_follow_up()
    }

    /// The index of the current chapter, and the number of chapters.
    #[must_use]
    pub fn place(&self) -> (usize, usize) {
        (self.step_index, self.steps.len())
    }

    /// The index of the current chapter.
    #[must_use]
    pub const fn chapter_index(&self) -> usize {
        self.step_index
    }

    /// The progress within the current chapter.
    #[must_use]
    pub const fn stage(&self) -> Stage {
        self.stage
    }

    /// The text of the current chapter.
    #[must_use]
    pub fn words(&self) -> &ChapterWording {
        &self.current_step().wording
    }

    /// The text of the earlier chapters.
    #[must_use]
    pub fn said_before(&self) -> Vec<&str> {
        self.steps[..self.step_index].iter().flat_map(|step| [step.wording.says.as_str(), &step.wording.then]).collect()
    }

    /// The numbers of the nodes to highlight.
    #[must_use]
    pub fn looks_at(&self) -> &[u8] {
        &self.current_step().highlighted_nodes
    }

    /// Whether the chapter has an unanswered question or an unsolved task.
    #[must_use]
    pub fn is_open(&self) -> bool {
        self.current_step().prompt != Prompt::Read && self.stage == Stage::Told
    }

    /// Whether the chapter has an unsolved task.
    #[must_use]
    pub fn has_task(&self) -> bool {
        matches!(self.open_prompt(), Some(Prompt::Task(_) | Prompt::Challenge(_)))
    }

    /// Whether a question waits for an answer.
    #[must_use]
    pub fn has_question(&self) -> bool {
        self.is_open() && !self.has_task() && self.majorities().is_none()
    }

    /// Whether a class has voted, and the answer is still hidden.
    #[must_use]
    pub const fn waits_for_class(&self) -> bool {
        self.has_class && matches!(self.stage, Stage::Guessed(StudentResponse::Node(_) | StudentResponse::Choice(_)))
    }

    /// The index of the variant.
    #[must_use]
    pub const fn variant(&self) -> usize {
        self.variant
    }

    /// The index, the text and the given answer of each chapter that has a question or a task.
    pub fn questions(&self) -> impl Iterator<Item = (usize, &ChapterWording, Option<StudentResponse>)> {
        let steps = self.steps.iter().enumerate().filter(|(_, step)| !step.wording.asks.is_empty());
        steps.map(|(step_index, step)| (step_index, &step.wording, step.response))
    }

    /// The correct answer to the question of a chapter; `None` for a task.
    #[must_use]
    pub fn answer(&self, chapter_index: usize) -> Option<StudentResponse> {
        let step = self.steps.get(chapter_index)?;
        step.correct_answer(step.session_at_answer().as_ref())
    }

    /// Closes the open task if the run solves it, and returns whether it did.
    pub fn watch(&mut self, session: &Session) -> bool {
        let Some(Prompt::Task(conditions)) = self.open_prompt() else { return false };
        let holds = |&condition: &Condition| {
            session.holds(condition, self.begins())
                || condition == Condition::Vanished && lost_write::has_lost_direct_write(session, self.begins())
        };
        let is_solved = !conditions.is_empty() && conditions.iter().all(holds);
        if is_solved {
            self.mark_solved();
        }
        is_solved
    }

    /// Closes the current task as solved by the student.
    pub fn mark_solved(&mut self) {
        self.stage = Stage::Shown(StudentResponse::Did);
        self.current_step_mut().response = Some(StudentResponse::Did);
    }

    /// The options that reopen the lesson at the current chapter.
    #[must_use]
    pub const fn start(&self) -> LessonStart {
        LessonStart { variant: self.variant, chapter: self.step_index, has_class: self.has_class }
    }

    /// The latest answer in the current chapter.
    pub fn response(&self) -> Option<StudentResponse> {
        self.current_step().response
    }

    /// Adopts the stored answer of each chapter, unless it does not fit the question.
    pub fn restore_answers(&mut self, stored_response: impl Fn(usize) -> Option<StudentResponse>) {
        for (step_index, step) in self.steps.iter_mut().enumerate() {
            step.response = stored_response(step_index).filter(|&response| step.accepts(response));
        }
    }

    /// The run at the start of the chapter.
    #[must_use]
    pub fn open(&self) -> Option<Session> {
        self.replay_link(self.run(), self.begins())
    }

    /// Whether the text can refer to the values in the run's initial logs. A lesson's can, but nobody has chosen the
    /// values in a user's own step or goal.
    pub fn refers_to_initial_values(&self) -> bool {
        self.walkthrough_step().is_none() && !self.is_standalone_goal()
    }

    fn replay_link(&self, link: &str, position: u64) -> Option<Session> {
        let mut session = replay(link, position)?;
        session.set_meaningful_initial_values(self.refers_to_initial_values());
        Some(session)
    }

    /// The start of the run with which the chapter compares its own.
    pub fn paired_run(&self) -> Option<Session> {
        self.replay_link(&self.current_step().next_run_link, 0)
    }

    /// The chapter's run, as the fragment of a link.
    #[must_use]
    pub fn run(&self) -> &str {
        // The student's choice can replace the step's run: with a trial of the chosen answer in the story, or with a
        // demonstration of the selected majorities.
        let chosen_run = self.trial().map(|trial| &trial.run).or_else(|| Some(&self.demonstration()?.link));
        chosen_run.unwrap_or(&self.current_step().run_link)
    }

    /// The position at which the chapter starts.
    #[must_use]
    pub fn begins(&self) -> u64 {
        let chosen_start = self.trial().map(|trial| trial.start).or_else(|| Some(self.demonstration()?.start_position));
        chosen_start.unwrap_or(self.current_step().position)
    }

    /// The position to show: the chapter's start, or its answer once the student has responded.
    #[must_use]
    pub fn position(&self) -> u64 {
        if let Some(demonstration) = self.demonstration() {
            return demonstration.end_position;
        }
        let answer_position = self.trial().map(|trial| trial.end).or(self.current_step().answer_position);
        answer_position.filter(|_| self.stage != Stage::Told).unwrap_or_else(|| self.begins())
    }

    /// Like [`position`](Self::position). The solution of a challenge is played to its end.
    pub fn target_position(&self, session: &Session) -> u64 {
        if self.attempt().is_some() { session.length() } else { self.position() }
    }

    /// Records the student's answer. The run can then play to the correct one.
    pub fn guess(&mut self, response: StudentResponse) {
        // In an ordering question, a choice only places the next statement. A class can change its answer until it is
        // revealed.
        let is_ordering_choice = matches!(response, StudentResponse::Choice(choice) if self.place_next(choice));
        if !is_ordering_choice && self.is_open() || self.waits_for_class() {
            self.stage = Stage::Guessed(response);
            self.current_step_mut().response = Some(response);
        }
    }

    /// Grades the guess if the run has reached the answer. The result is stored, because the run may continue.
    pub fn arrive(&mut self, session: &Session) {
        if let Stage::Guessed(response) = self.stage
            && session.position() >= self.target_position(session)
        {
            self.correct_answer = self.current_step().correct_answer(Some(session));
            self.was_correct = self.current_step().is_correct(response, session);
            let correct_nodes =
                session.sim().ids().filter(|&id| self.current_step().is_correct(StudentResponse::Node(id), session));
            self.has_other_answers = self.is_about_nodes() && correct_nodes.count() > 1;
            self.stage = Stage::Shown(response);
        }
    }

    /// Moves to the next chapter. Returns false if there is none.
    pub fn go_on(&mut self) -> bool {
        if self.precedes_follow_up() && self.enter_follow_up() {
            return true;
        }
        let Some(next_index) = self.steps_ahead().next() else { return false };
        let skipped_chapters = (self.step_index + 1..next_index).filter(|&index| self.skips_chapter(index)).count();
        self.go_to(next_index);
        self.skipped_chapters = skipped_chapters;
        true
    }

    /// Moves to a step, or to the last one.
    pub fn go_to(&mut self, step_index: usize) {
        (self.step_index, self.stage) = (step_index.min(self.steps.len() - 1), Stage::Told);
        (self.is_at_follow_up, self.skipped_chapters) = (false, 0);
    }

    /// Reopens an answered step. From an unanswered one, it returns to the step from which [`go_on`](Self::go_on) leads
    /// here: a follow-up's chapter, or the previous chapter's follow-up, or else that chapter.
    pub fn go_back(&mut self) {
        if self.stage == Stage::Told
            && !std::mem::take(&mut self.is_at_follow_up)
            && let Some(previous_index) = (0..self.step_index).rfind(|&index| !self.is_note(index))
        {
            self.go_to(previous_index);
            if self.precedes_follow_up() {
                self.enter_follow_up();
            }
        }
        self.stage = Stage::Told;
    }

    /// Whether the chapter asks for a node.
    #[must_use]
    pub fn is_about_nodes(&self) -> bool {
        matches!(self.current_step().prompt, Prompt::Node(_))
    }

    pub const fn has_other_answers(&self) -> bool {
        self.has_other_answers
    }

    /// The node that was guessed.
    #[must_use]
    pub const fn flag(&self) -> Option<ReplicaId> {
        match self.stage {
            Stage::Guessed(StudentResponse::Node(id)) | Stage::Shown(StudentResponse::Node(id)) => Some(id),
            _ => None,
        }
    }

    /// The correct answer, and whether the guess was correct. Valid only in [`Stage::Shown`].
    #[must_use]
    pub const fn outcome(&self) -> (Option<StudentResponse>, bool) {
        (self.correct_answer, self.was_correct)
    }
}
