//! The reader's progress through a lesson. A challenge is played as one more chapter, with a task.

mod challenge;
mod selection;
mod sources;

use super::challenge::Attempt;
use super::unit::{Notes, Unit};
use super::walkthrough::{Step, Walkthrough};
use super::{Chapter, ChapterWords, Lesson, LessonStart, Question, Variant, Words};
use crate::raft::ReplicaId;
use crate::session::Session;

/// What somebody guessed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Guess {
    Node(ReplicaId),
    /// A choice, by its place.
    Choice(usize),
    /// Nobody wanted to guess.
    ShowMe,
    /// A task was done by hand.
    Did,
}

/// Where a chapter stands.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Stage {
    /// Its text is read; if it asks something, an answer is awaited.
    #[default]
    Told,
    /// The answer was given, and time goes on to where it is seen.
    Guessed(Guess),
    /// The answer is seen.
    Shown(Guess),
}

/// A lesson that somebody takes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Course {
    lesson: Lesson,
    words: Words,
    variant: usize,
    chapter: usize,
    stage: Stage,
    /// What turned out to be true, and whether the guess was right, once the answer is seen.
    outcome: (Option<Guess>, bool),
    /// What was guessed or done in each chapter, for the learner's result.
    given: Vec<Option<Guess>>,
    /// Whether a class votes first: then an answer is shown when somebody asks for it.
    has_class: bool,
    /// The source of the chapters, if a user wrote them. Then the author, not the run, decides what is correct.
    walkthrough: Option<Walkthrough>,
    notes: Notes,
    attempt: Option<Attempt>,
}

impl Course {
    /// Begins a lesson. `None` if its files don't fit each other, or it has no such chapter or variant.
    #[must_use]
    pub fn new(lesson: Lesson, words: Words, start: LessonStart) -> Option<Self> {
        let LessonStart { variant, chapter, has_class } = start;
        let (count, all) = (lesson.chapters.len(), &lesson.variants);
        let fits =
            count == words.chapters.len() && all.iter().all(|it| it.places.len() == count && !it.runs.is_empty());
        let is_there = variant < all.len() && chapter < count;
        let given = vec![None; count];
        (fits && is_there).then_some(Self {
            lesson,
            words,
            variant,
            chapter,
            stage: Stage::Told,
            outcome: (None, false),
            given,
            has_class,
            walkthrough: None,
            notes: Notes::default(),
            attempt: None,
        })
    }

    /// Whether this is one of the lessons, and not a walkthrough or the goal of a link.
    pub(crate) const fn is_lesson(&self) -> bool {
        !self.lesson.name.is_empty()
    }

    pub(crate) const fn is_goal(&self) -> bool {
        !self.is_lesson() && self.walkthrough.is_none()
    }

    pub(crate) const fn notes(&self) -> &Notes {
        &self.notes
    }

    /// Why the answer on display is wrong.
    pub(crate) fn correction(&self) -> Option<&str> {
        let index = match self.stage {
            Stage::Shown(Guess::Choice(index)) => index,
            Stage::Shown(Guess::Node(_)) => 0,
            _ => return None,
        };
        self.notes.chapters.get(self.chapter)?.wrong.get(index).filter(|_| !self.outcome.1).map(String::as_str)
    }

    /// Whether the question of a chapter was answered wrongly or skipped.
    pub(crate) fn is_missed(&self, chapter: usize) -> bool {
        let shape = &self.lesson.chapters[chapter];
        let (Some(guess), Some(question @ (Question::Node(_) | Question::Choices(_)))) =
            (self.given[chapter], &shape.asks)
        else {
            return false;
        };
        let answered = self.runs().places[chapter].1.and_then(|position| self.runs().at(shape, position));
        answered.is_some_and(|session| !is_correct(guess, question, truth(question, &session), &session))
    }

    #[doc(hidden)]
    #[must_use]
    pub const fn walkthrough(&self) -> Option<&Walkthrough> {
        self.walkthrough.as_ref()
    }

    /// The current step of a walkthrough.
    pub(crate) fn step(&self) -> Option<&Step> {
        self.walkthrough()?.steps.get(self.chapter)
    }

    /// Replaces the text, unless the translation has a different number of chapters.
    pub fn translate(&mut self, words: &Words) {
        if words.chapters.len() == self.words.chapters.len() {
            self.words.clone_from(words);
        }
    }

    pub(crate) fn translate_unit(&mut self, unit: &Unit) {
        let mut words = unit.words.clone();
        words.chapters.extend(self.attempt.is_some().then(|| (&unit.notes.challenge).into()));
        self.translate(&words);
        self.notes.clone_from(&unit.notes);
    }

    /// The name of the lesson.
    #[must_use]
    pub fn name(&self) -> &str {
        &self.lesson.name
    }

    /// The question that the lesson answers.
    #[must_use]
    pub fn title(&self) -> &str {
        &self.words.title
    }

    /// The name of the lesson to take next; empty after the last one.
    #[must_use]
    pub fn next(&self) -> &str {
        &self.lesson.next
    }

    /// Whether nothing is left to be told.
    #[must_use]
    pub fn is_over(&self) -> bool {
        let is_last = self.chapter + 1 == self.lesson.chapters.len();
        is_last && !self.is_open() && !matches!(self.stage, Stage::Guessed(_))
    }

    /// Which chapter is read, from 0, and how many there are.
    #[must_use]
    pub fn place(&self) -> (usize, usize) {
        (self.chapter, self.lesson.chapters.len())
    }

    /// Where the chapter stands.
    #[must_use]
    pub const fn stage(&self) -> Stage {
        self.stage
    }

    fn shape(&self) -> &Chapter {
        &self.lesson.chapters[self.chapter]
    }

    fn runs(&self) -> &Variant {
        &self.lesson.variants[self.variant]
    }

    /// The words of the chapter.
    #[must_use]
    pub fn words(&self) -> &ChapterWords {
        &self.words.chapters[self.chapter]
    }

    /// What was said in the chapters before this one.
    #[must_use]
    pub fn said_before(&self) -> Vec<&str> {
        let before = &self.words.chapters[..self.chapter];
        before.iter().flat_map(|words| [words.says.as_str(), words.then.as_str()]).collect()
    }

    /// The nodes to look at.
    #[must_use]
    pub fn looks_at(&self) -> &[u8] {
        &self.shape().looks_at
    }

    /// A question that has no answer yet, or a task that is not done.
    #[must_use]
    pub fn is_open(&self) -> bool {
        self.shape().asks.is_some() && self.stage == Stage::Told
    }

    /// Whether something is to be done by hand, and is not done yet.
    #[must_use]
    pub fn has_task(&self) -> bool {
        self.is_open() && matches!(self.shape().asks, Some(Question::Task(_)))
    }

    /// Whether a question waits for an answer.
    #[must_use]
    pub fn has_question(&self) -> bool {
        self.is_open() && !self.has_task()
    }

    /// Whether a class has voted, or is about to, and nobody has asked for the answer.
    #[must_use]
    pub const fn waits_for_class(&self) -> bool {
        self.has_class && matches!(self.stage, Stage::Guessed(Guess::Node(_) | Guess::Choice(_)))
    }

    /// Which variant it is, from 0.
    #[must_use]
    pub const fn variant(&self) -> usize {
        self.variant
    }

    /// What is asked in each chapter that asks something: which chapter, its words, and what was answered.
    pub fn questions(&self) -> impl Iterator<Item = (usize, &ChapterWords, Option<Guess>)> {
        let all = (0..).zip(&self.words.chapters).zip(&self.given);
        all.filter(|((_, words), _)| !words.asks.is_empty()).map(|((place, words), &given)| (place, words, given))
    }

    /// The answer to the question of a chapter, worked out from its run; nothing for a task.
    #[must_use]
    pub fn answer(&self, chapter: usize) -> Option<Guess> {
        let shape = self.lesson.chapters.get(chapter)?;
        if let Some(step) = self.walkthrough().and_then(|it| it.steps.get(chapter)) {
            return step.options().position(|(index, _)| Some(index) == step.right).map(Guess::Choice);
        }
        let (_, shown) = self.runs().places[chapter];
        truth(shape.asks.as_ref()?, &self.runs().at(shape, shown?)?)
    }

    /// Closes the open task if the run solves it, and says whether it did.
    pub fn watch(&mut self, session: &Session) -> bool {
        let Some(Question::Task(all)) = self.shape().asks.as_ref().filter(|_| self.is_open()) else { return false };
        let is_done = !all.is_empty() && all.iter().all(|&condition| session.holds(condition, self.begins()));
        if is_done {
            self.solve();
        }
        is_done
    }

    pub(crate) fn solve(&mut self) {
        self.stage = Stage::Shown(Guess::Did);
        self.given[self.chapter] = Some(Guess::Did);
    }

    /// The start that leads to the current chapter.
    #[must_use]
    pub const fn start(&self) -> LessonStart {
        LessonStart { variant: self.variant, chapter: self.chapter, has_class: self.has_class }
    }

    /// The latest answer in the current chapter.
    pub(crate) fn given(&self) -> Option<Guess> {
        self.given[self.chapter]
    }

    /// Adopts the stored answer of each chapter, unless it does not fit the question.
    pub(crate) fn restore_answers(&mut self, stored: impl Fn(usize) -> Option<Guess>) {
        for (chapter, shape) in self.lesson.chapters.iter().enumerate() {
            self.given[chapter] = stored(chapter).filter(|guess| match (guess, &shape.asks) {
                (Guess::Node(id), Some(Question::Node(_))) => {
                    self.runs().at(shape, 0).is_some_and(|session| id.0 < session.sim().replicas())
                }
                (Guess::Choice(place), Some(Question::Choices(_))) => {
                    *place < self.words.chapters[chapter].choices.len()
                }
                (Guess::Did, Some(Question::Task(_))) | (Guess::ShowMe, Some(_)) => true,
                _ => false,
            });
        }
    }

    /// The run of the chapter, where it begins.
    #[must_use]
    pub fn open(&self) -> Option<Session> {
        self.runs().at(self.shape(), self.begins())
    }

    /// Which run the chapter is in, as the fragment of a link.
    #[must_use]
    pub fn run(&self) -> &str {
        self.runs().runs.get(self.shape().run).map_or("", String::as_str)
    }

    /// Where the chapter begins, after how many steps of its run.
    #[must_use]
    pub fn begins(&self) -> u64 {
        self.runs().places[self.chapter].0
    }

    /// Where the run has to stand now, after how many steps.
    #[must_use]
    pub fn position(&self) -> u64 {
        let (told, shown) = self.runs().places[self.chapter];
        if self.stage == Stage::Told { told } else { shown.unwrap_or(told) }
    }

    /// Like [`position`](Self::position). The solution of a challenge is played to its end.
    pub(crate) fn target(&self, session: &Session) -> u64 {
        if self.attempt().is_some() { session.length() } else { self.position() }
    }

    /// A guess is made: time may go on to where the answer is seen.
    pub fn guess(&mut self, guess: Guess) {
        if self.is_open() || self.waits_for_class() {
            self.stage = Stage::Guessed(guess);
            self.given[self.chapter] = Some(guess);
        }
    }

    /// Time stands. If it has come to where the answer is seen, that is kept: the run may go on while the answer is read.
    pub fn arrive(&mut self, session: &Session) {
        let (Stage::Guessed(guess), Some(asked)) = (self.stage, &self.shape().asks) else { return };
        if session.position() < self.target(session) {
            return;
        }
        let truth = if self.walkthrough.is_some() { self.answer(self.chapter) } else { truth(asked, session) };
        (self.stage, self.outcome) = (Stage::Shown(guess), (truth, is_correct(guess, asked, truth, session)));
    }

    /// On to the next chapter. False if this was the last one.
    pub fn go_on(&mut self) -> bool {
        let has_next = self.chapter + 1 < self.lesson.chapters.len();
        if has_next {
            (self.chapter, self.stage) = (self.chapter + 1, Stage::Told);
        }
        has_next
    }

    /// Back to the question, or to the chapter before.
    pub fn go_back(&mut self) {
        if self.stage == Stage::Told {
            self.chapter = self.chapter.saturating_sub(1);
        }
        self.stage = Stage::Told;
    }

    /// Whether the chapter asks for a node.
    #[must_use]
    pub fn is_about_nodes(&self) -> bool {
        matches!(self.shape().asks, Some(Question::Node(_)))
    }

    /// The node that was guessed.
    #[must_use]
    pub const fn flag(&self) -> Option<ReplicaId> {
        match self.stage {
            Stage::Guessed(Guess::Node(id)) | Stage::Shown(Guess::Node(id)) => Some(id),
            _ => None,
        }
    }

    /// What turned out to be true, the node or the place of the choice, and whether the guess was right. Only while the answer is
    /// seen.
    #[must_use]
    pub const fn outcome(&self) -> (Option<Guess>, bool) {
        self.outcome
    }
}

fn is_correct(guess: Guess, question: &Question, truth: Option<Guess>, session: &Session) -> bool {
    match (guess, question) {
        // Several nodes can be correct.
        (Guess::Node(id), Question::Node(condition)) => session.holds(condition.of(id), 0),
        _ => truth == Some(guess),
    }
}

fn truth(question: &Question, session: &Session) -> Option<Guess> {
    match question {
        Question::Node(condition) => {
            let is_it = |id: &ReplicaId| session.holds(condition.of(*id), 0);
            session.sim().ids().find(is_it).map(Guess::Node)
        }
        Question::Choices(all) => {
            let found = all.iter().position(|&condition| session.holds(condition, 0));
            Some(Guess::Choice(found.unwrap_or(all.len())))
        }
        Question::Task(_) => None,
    }
}
