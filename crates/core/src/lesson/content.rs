//! What a [`Lesson`] consists of. A student's progress through it is a [`Course`](super::Course).

use super::beat::{BeatWording, Beats};
use super::challenge::Challenge;
use super::majorities::Group;
use super::replay;
use super::story::{self, Story};
use super::walkthrough::Walkthrough;
use super::wording::{Answer, ChallengeWording, ChapterWording, FollowUp, Notes};
use crate::session::{Condition, Session};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Everything that is needed to list and play one lesson in one language.
///
/// The list of lessons also offers [scenarios](Self::is_scenario), which are stored in the same way.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Lesson {
    /// The id that links use. It never changes.
    pub name: String,
    /// The question that the lesson answers.
    pub title: String,
    /// Search keywords, in addition to the title.
    pub keywords: String,
    /// The number of the heading under which the lesson is listed.
    pub topic: usize,
    /// How long it takes, in minutes.
    pub minutes: u8,
    /// The link fragment of the moment that the thumbnail shows. A scenario opens this link.
    pub thumbnail_link: String,
    /// The name of the lesson to take next.
    pub next: String,
    /// The lesson's runs for different seeds. The first variant is the default.
    pub variants: Vec<Variant>,
    pub chapters: Vec<Chapter>,
    /// The graded task that follows the last chapter. Its text is in [`Self::notes`].
    pub challenge: Option<Challenge>,
    pub notes: Notes,
    /// The common questions for which the search offers this lesson.
    pub answers: Vec<Answer>,
    /// Set if this lesson is the [story] or the tour. It then holds the runs, and `chapters` only their text.
    pub story: Option<Arc<Story>>,
}

impl Lesson {
    pub const fn is_listed(&self) -> bool {
        self.notes.successor.is_none()
    }

    /// Whether this is only a link to a run or a walkthrough. The chapters of a walkthrough have the text of its steps.
    pub const fn is_scenario(&self) -> bool {
        self.variants.is_empty() && self.story.is_none()
    }

    /// Whether any chapter is narrated in [beats](super::beat).
    pub fn has_beats(&self) -> bool {
        self.chapters.iter().flat_map(|chapter| &chapter.timings).any(|timing| !timing.beats.opening.is_empty())
    }

    /// The number of chapters, with the challenge.
    pub fn step_count(&self) -> usize {
        self.chapters.len() + usize::from(self.challenge.is_some())
    }

    /// The URL fragment that opens a scenario. A walkthrough gets its title and notes in this lesson's language.
    #[must_use]
    pub fn scenario_link(&self) -> String {
        let translated_link =
            Walkthrough::from_link(&self.thumbnail_link).ok().flatten().and_then(|mut walkthrough| {
                walkthrough.title.clone_from(&self.title);
                for (step, chapter) in walkthrough.steps.iter_mut().zip(&self.chapters) {
                    step.note.clone_from(&chapter.wording.says);
                }
                walkthrough.link().ok()
            });
        translated_link.unwrap_or_else(|| self.thumbnail_link.clone())
    }
}

impl From<Story> for Lesson {
    fn from(story: Story) -> Self {
        let (minutes, next) = if story.is_tour() { (3, story::NAME) } else { (25, "who-leads") };
        let text_only = |chapter: &story::Chapter| Chapter {
            wording: story.text_of(chapter).to_wording(chapter.correct_trial()),
            ..Chapter::default()
        };
        Self {
            name: story.name.to_owned(),
            title: story.text.title.clone(),
            keywords: story.text.found_by.clone(),
            // It is listed under no heading.
            topic: usize::MAX,
            minutes,
            thumbnail_link: story.chapters[0].clip.run.clone(),
            next: next.to_owned(),
            chapters: story.chapters.iter().map(text_only).collect(),
            story: Some(Arc::new(story)),
            ..Self::default()
        }
    }
}

/// One screen of a lesson: a moment of a run with its text, and perhaps a question about it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Chapter {
    /// The index of its run in [`Variant::runs`].
    pub run: usize,
    /// Where it is in that run, for each of the lesson's variants.
    pub timings: Vec<Timing>,
    /// Numbered from 1.
    pub highlighted_nodes: Vec<u8>,
    /// The question or the task, if there is one.
    pub question: Option<Question>,
    pub wording: ChapterWording,
    pub beat_wording: BeatWording,
    pub follow_up: Option<FollowUp>,
    pub exercise: Option<Exercise>,
}

/// The positions of a chapter in the run of one variant, in steps from the start.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Timing {
    /// The position at which the question is asked.
    pub position: u64,
    /// The position that reveals the answer, if there is a question.
    pub answer_position: Option<u64>,
    /// The events that the sentences describe. Empty if the chapter is not narrated in beats.
    pub beats: Beats,
}

/// A question or a task. The correct answer is the one whose condition holds at the position that reveals it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Question {
    /// The student selects a node. It is correct if the condition holds with that node's number in place of 0.
    Node(Condition),
    /// The student chooses one of these conditions. If the text has one more choice, that choice means "none of them".
    /// Without conditions, the text specifies the answer.
    Choices(Vec<Condition>),
    /// The student acts on the cluster until all of these conditions hold at once.
    Task(Vec<Condition>),
    /// The student selects the nodes of a [majority](super::majorities).
    Majority(Group),
}

/// A small challenge between two chapters, which is not graded.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Exercise {
    pub challenge: Challenge,
    pub wording: ChallengeWording,
}

/// The runs of a lesson for one seed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Variant {
    pub seed: u64,
    /// The link fragments of the runs. Each is replayed from its start.
    pub runs: Vec<String>,
}

impl Variant {
    /// The run of a chapter at a position. `None` if the file is damaged.
    #[must_use]
    pub fn at(&self, chapter: &Chapter, position: u64) -> Option<Session> {
        replay(self.runs.get(chapter.run)?, position)
    }
}

/// The options with which a lesson is opened.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LessonStart {
    /// The index of the variant.
    pub variant: usize,
    /// The index of the chapter.
    pub chapter: usize,
    /// Whether a class votes first, so that an answer is shown only on request.
    pub has_class: bool,
}
