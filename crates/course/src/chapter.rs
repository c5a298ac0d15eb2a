//! A chapter as a script declares it: its question, its beats, and what its text refers to.

use crate::challenges::design::Design;
use raftwerk::lesson::beat::{Beat, Beats};
use raftwerk::lesson::majorities::Group;
use raftwerk::lesson::{self, Question};
use raftwerk::session::Condition;

#[derive(Default)]
pub struct Chapter {
    /// The part that all variants share.
    pub shared: lesson::Chapter,
    pub beats: Beats,
    /// The position in the run at which the question is asked.
    pub position: u64,
    pub answer_position: Option<u64>,
    pub references: &'static str,
    pub exercise: Option<fn() -> Design>,
    pub group: Option<Group>,
    pub is_thumbnail: bool,
}

impl Chapter {
    /// A chapter without a question.
    pub fn text() -> Self {
        Self::default()
    }

    /// Multiple choice: the correct choice is the one whose condition holds at the answer. One more choice in the text
    /// means "none of these", and a second is always wrong.
    pub fn choices(conditions: &[Condition]) -> Self {
        Self::asking(Question::Choices(conditions.to_vec()))
    }

    /// Multiple choice that the run cannot decide. The correct choice is the one without `wrong` in the text.
    pub fn authored() -> Self {
        Self::choices(&[])
    }

    /// The answer is a node for which the condition holds, with its number in place of 0.
    pub fn node(condition: Condition) -> Self {
        Self::asking(Question::Node(condition))
    }

    /// The student must make all conditions hold at once, with any actions.
    pub fn task(conditions: &[Condition]) -> Self {
        Self::asking(Question::Task(conditions.to_vec()))
    }

    /// The student selects a majority, and the page builds a run for it.
    pub fn majority(group: Group) -> Self {
        Self { group: Some(group), ..Self::task(&[]) }
    }

    fn asking(question: Question) -> Self {
        Self { shared: lesson::Chapter { asks: Some(question), ..lesson::Chapter::default() }, ..Self::default() }
    }

    /// Uses the lesson's run with this index, instead of the first.
    pub const fn in_run(mut self, index: usize) -> Self {
        self.shared.run = index;
        self
    }

    /// Highlights nodes in a chapter without beats.
    pub fn highlighting(mut self, nodes: &[u8]) -> Self {
        self.shared.looks_at = nodes.to_vec();
        self
    }

    /// The words for the things that the text refers to, separated by spaces.
    pub fn refers_to(self, references: &'static str) -> Self {
        Self { references, ..self }
    }

    /// One beat for each sentence of `says`. The question is asked at the last one.
    pub fn opening(mut self, beats: &[Beat]) -> Self {
        self.beats.opening = beats.to_vec();
        self.at(beats.last().expect("a chapter opens with a beat").position)
    }

    /// One beat for each sentence of `shows`. The answer is marked at the last one.
    pub fn answer(mut self, beats: &[Beat]) -> Self {
        self.beats.answer = beats.to_vec();
        self.answered_at(beats.last().expect("an answer has a beat").position)
    }

    /// The moment and the nodes that the chapter's `why` is about, if not those of the answer.
    pub fn follow_up(mut self, beat: Beat) -> Self {
        self.beats.follow_up = Some(beat);
        self
    }

    /// Places a chapter without beats.
    pub fn at(self, position: u64) -> Self {
        Self { position, ..self }
    }

    pub fn answered_at(self, position: u64) -> Self {
        Self { answer_position: Some(position), ..self }
    }

    /// An ungraded challenge that follows the chapter.
    pub fn exercise(self, design: fn() -> Design) -> Self {
        Self { exercise: Some(design), ..self }
    }

    /// The lesson's card in the list shows this chapter, instead of the first.
    pub fn thumbnail(self) -> Self {
        Self { is_thumbnail: true, ..self }
    }
}
