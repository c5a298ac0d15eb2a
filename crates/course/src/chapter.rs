//! The builder with which a lesson's script declares a chapter.
//!
//! A chapter plays a part of a run while its opening sentences appear, may ask a question, and then plays on to show
//! the answer. Each sentence has a [`Beat`], which places it in the run. The text itself is in the lesson's `en.toml`.

use crate::challenges::spec::ChallengeSpec;
use raftwerk::internal::lesson::Question;
use raftwerk::internal::lesson::beat::{Beat, Beats};
use raftwerk::internal::lesson::file::ChapterEntry;
use raftwerk::internal::lesson::majorities::Group;
use raftwerk::session::Condition;

#[derive(Default)]
pub struct Chapter {
    /// The part that is the same for every seed: the question, the index of the run and the marked nodes.
    pub shared: ChapterEntry,
    pub beats: Beats,
    /// The position in the run at which the question is asked.
    pub position: u64,
    /// The position at which the answer can be seen.
    pub answer_position: Option<u64>,
    /// See [`Self::on_screen()`].
    pub on_screen: &'static str,
    pub exercise: Option<fn() -> ChallengeSpec>,
    pub is_thumbnail: bool,
}

impl Chapter {
    /// A chapter without a question.
    pub fn text() -> Self {
        Self::default()
    }

    /// Multiple choice. The conditions correspond in order to the `choices` in the text, and the correct choice is the
    /// one whose condition holds at the answer. If none holds, the first choice without a condition is correct.
    pub fn choices(conditions: &[Condition]) -> Self {
        Self::asking(Question::Choices(conditions.to_vec()))
    }

    /// A question with choices "yes" and "no", in that order. "Yes" is correct if the condition holds at the answer.
    pub fn yes_if(condition: Condition) -> Self {
        Self::choices(&[condition])
    }

    /// Multiple choice that the run cannot decide. The correct choice is the one without `wrong` in the text.
    pub fn choices_from_text() -> Self {
        Self::choices(&[])
    }

    /// The student picks a node. It is correct if the condition holds with that node in place of `ANY_NODE`.
    pub fn pick_node(condition: Condition) -> Self {
        Self::asking(Question::Node(condition))
    }

    /// The student must make all conditions hold at once, with any actions.
    pub fn task(conditions: &[Condition]) -> Self {
        Self::asking(Question::Task(conditions.to_vec()))
    }

    /// The student selects a majority, and the page builds a run for it.
    pub fn pick_majority(group: Group) -> Self {
        Self::asking(Question::Majority(group))
    }

    fn asking(question: Question) -> Self {
        Self { shared: ChapterEntry { question: Some(question), ..ChapterEntry::default() }, ..Self::default() }
    }

    /// Uses the lesson's run with this index, instead of the first.
    pub const fn in_run(mut self, run_index: usize) -> Self {
        self.shared.run = run_index;
        self
    }

    /// Highlights these nodes, in a chapter that has no beats to do so.
    pub fn marking(mut self, nodes: &[u8]) -> Self {
        self.shared.highlighted_nodes = nodes.to_vec();
        self
    }

    /// Names what the page must show for the text to make sense, separated by spaces. For example, `"entry-3 <votes"`
    /// asks for the log entries at index 3, and for the votes only before the answer. `>votes` would ask for them only
    /// after it. `docs/maintaining/lessons.md` lists the names.
    pub fn on_screen(self, on_screen: &'static str) -> Self {
        Self { on_screen, ..self }
    }

    /// One beat for each sentence of the text's `says` field. The question is asked at the last one.
    pub fn opening_beats(mut self, beats: &[Beat]) -> Self {
        self.beats.opening = beats.to_vec();
        self.at(beats.last().expect("a chapter opens with a beat").position)
    }

    /// One beat for each sentence of the text's `shows` field. The answer is judged at the last one.
    pub fn answer_beats(mut self, beats: &[Beat]) -> Self {
        self.beats.answer = beats.to_vec();
        self.answered_at(beats.last().expect("an answer has a beat").position)
    }

    /// The moment and the nodes that the follow-up question (`why` in the text) is about, if not those of the answer.
    pub fn follow_up_beat(mut self, beat: Beat) -> Self {
        self.beats.follow_up = Some(beat);
        self
    }

    /// Sets the position in the run at which a chapter without beats starts.
    pub fn at(self, position: u64) -> Self {
        Self { position, ..self }
    }

    pub fn answered_at(self, position: u64) -> Self {
        Self { answer_position: Some(position), ..self }
    }

    /// An ungraded challenge that follows the chapter.
    pub fn exercise(self, spec: fn() -> ChallengeSpec) -> Self {
        Self { exercise: Some(spec), ..self }
    }

    /// The lesson's card in the list shows this chapter, instead of the first.
    pub fn use_as_thumbnail(self) -> Self {
        Self { is_thumbnail: true, ..self }
    }
}
