//! One screen of a lesson in progress: the run and the text that it shows, the input that it expects, and how the
//! student's response is graded. [Walkthroughs](walkthrough) and the goals of shared links use the same [`Step`].

use crate::lesson::beat::{BeatWording, Beats};
use crate::lesson::challenge::Attempt;
use crate::lesson::majorities::Group;
use crate::lesson::story::Story;
use crate::lesson::{ChapterWording, Notes, replay, walkthrough};
use crate::raft::ReplicaId;
use crate::session::{Condition, Session};
use std::sync::Arc;

/// The student's response to a question or a task.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StudentResponse {
    Node(ReplicaId),
    /// The index of a choice.
    Choice(usize),
    /// The student skipped to the answer.
    ShowMe,
    /// The student solved the task.
    Did,
}

/// The input that a step expects from the student.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) enum Prompt {
    /// Only read the text.
    #[default]
    Read,
    /// Select a node for which the condition will hold.
    Node(Condition),
    /// Choose the first condition that will hold. One further choice means none of them.
    Choices(Vec<Condition>),
    /// Answer a question for which the author, not the run, decides the correct choice, if there is one.
    Authored {
        correct_choice: Option<usize>,
    },
    /// Make all conditions hold at once, with any commands.
    Task(Vec<Condition>),
    Challenge(Box<Attempt>),
    /// Select the nodes of a majority.
    Group(Group),
    /// Select the choices with these indexes, one after the other.
    Order(Vec<usize>),
}

impl Prompt {
    /// A question from the texts that say why each choice is wrong. The correct choice has an empty text.
    pub fn authored(corrections: &[String]) -> Self {
        Self::Authored { correct_choice: corrections.iter().position(String::is_empty) }
    }
}

/// Where a step comes from.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Origin {
    /// The goal of a link.
    #[default]
    Link,
    /// The id of a lesson, and the index of its chapter or challenge.
    Chapter(String, usize),
    /// A moment of a walkthrough.
    Moment(Box<walkthrough::Step>),
    /// The id of an included lesson that is unknown, or that lacks the chapter with this number.
    Missing(String, Option<usize>),
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Step {
    pub origin: Origin,
    /// In a walkthrough, the index of the author's step that produced this one. All chapters of an included lesson
    /// share it.
    pub walkthrough_step_index: usize,
    /// In a walkthrough, the title of the included lesson that this step comes from.
    pub lesson_title: Option<String>,
    /// The text that belongs to the whole lesson, such as its outline and the hints for its challenge.
    pub notes: Notes,
    /// The story (the lesson *Invent Raft*), if this is one of its chapters.
    pub story: Option<Arc<Story>>,
    /// The link to the run. Empty for a challenge, whose attempt provides the run.
    pub run_link: String,
    /// The link to the lesson's next run, which the chapter may show beside its own.
    pub next_run_link: String,
    /// The position of the run at which the question is asked.
    pub position: u64,
    /// The position at which the run shows the answer.
    pub answer_position: Option<u64>,
    /// The numbers of the nodes to highlight.
    pub highlighted_nodes: Vec<u8>,
    pub wording: ChapterWording,
    /// The event that each sentence of the narration describes.
    pub beats: Beats,
    pub beat_wording: BeatWording,
    /// In the story, each choice can play a run of its own. These are the narrations of those runs, and the chosen one
    /// replaces `beats` and `beat_wording`.
    pub choice_narrations: Vec<(Beats, BeatWording)>,
    pub prompt: Prompt,
    /// The student's latest response.
    pub response: Option<StudentResponse>,
    /// A further question about the same moment, or an exercise. It shares the number of this step.
    pub follow_up: Option<Box<Self>>,
}

impl Step {
    pub const fn is_challenge(&self) -> bool {
        matches!(self.prompt, Prompt::Challenge(_))
    }

    /// The run at the position that shows the answer.
    pub fn session_at_answer(&self) -> Option<Session> {
        replay(&self.run_link, self.answer_position?)
    }

    /// The correct answer; `None` for a task. Unless the author has specified it, this needs the [session at the
    /// answer](Self::session_at_answer).
    pub fn correct_answer(&self, session: Option<&Session>) -> Option<StudentResponse> {
        match (&self.prompt, session) {
            (Prompt::Node(condition), Some(session)) => {
                // `of` applies the condition to one node. Events count from step 0, the start of the run.
                session.sim().ids().find(|&id| session.holds(condition.of(id), 0)).map(StudentResponse::Node)
            }
            (Prompt::Choices(conditions), Some(session)) => Some(StudentResponse::Choice(
                conditions.iter().position(|&condition| session.holds(condition, 0)).unwrap_or(conditions.len()),
            )),
            (Prompt::Authored { correct_choice }, _) => correct_choice.map(StudentResponse::Choice),
            _ => None,
        }
    }

    pub fn is_correct(&self, response: StudentResponse, session: &Session) -> bool {
        match (response, &self.prompt) {
            // Several nodes can be correct.
            (StudentResponse::Node(id), Prompt::Node(condition)) => session.holds(condition.of(id), 0),
            _ => self.correct_answer(Some(session)) == Some(response),
        }
    }

    /// Whether the student could have given this response.
    pub fn accepts(&self, response: StudentResponse) -> bool {
        match (response, &self.prompt) {
            (_, Prompt::Read) => false,
            (StudentResponse::Node(id), Prompt::Node(_)) => {
                replay(&self.run_link, 0).is_some_and(|session| id.0 < session.sim().replicas())
            }
            (StudentResponse::Choice(index), Prompt::Choices(_) | Prompt::Authored { .. }) => {
                index < self.wording.choices.len()
            }
            (StudentResponse::Did, Prompt::Task(_) | Prompt::Challenge(_) | Prompt::Group(_) | Prompt::Order(_))
            | (StudentResponse::ShowMe, _) => true,
            _ => false,
        }
    }
}
