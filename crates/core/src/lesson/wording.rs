//! The text of a [lesson](super) in one language. Most fields are named after the keys of `lessons/<language>.json`.

use serde::{Deserialize, Serialize};

/// The text of a chapter, of a follow-up question, or of the screen of a challenge.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default)]
pub struct ChapterWording {
    /// The text before the question.
    pub says: String,
    /// The question, if one is asked.
    pub asks: String,
    /// The answer choices.
    pub choices: Vec<String>,
    /// Why each choice is wrong; empty for the correct one. A question that asks for a node has one text, with the
    /// placeholder `{node}`.
    #[serde(rename = "wrong")]
    pub corrections: Vec<String>,
    /// The text that follows the answer.
    pub then: String,
}

/// A second question after a chapter's own, which asks for the reason behind the answer.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct FollowUp {
    #[serde(flatten)]
    pub wording: ChapterWording,
    /// If the student has to put the choices in order, their indexes in the correct order. The corrections then have
    /// the text to show when a choice is picked too early.
    #[serde(default)]
    pub order: Vec<usize>,
}

/// A common question that a lesson answers.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Answer {
    /// The chapter that demonstrates the answer, from 1.
    pub chapter: usize,
    /// The question to display, followed by other phrasings for the search.
    pub questions: Vec<String>,
    /// The answer. It must be true in general, not only of the chapter's run.
    pub answer: String,
}

/// A line in the outline of a lesson's argument.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OutlineLine {
    /// The first and the last chapter that examine it, from 1.
    pub chapters: [usize; 2],
    /// The text until those chapters are finished.
    pub question: String,
    /// The text that replaces the question afterwards.
    pub result: String,
    /// Whether the line is one branch of a case distinction. It then belongs under the closest earlier line that is
    /// not.
    #[serde(default)]
    pub is_case: bool,
}

/// The text of a lesson that belongs to no chapter.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default)]
pub struct Notes {
    pub challenge: ChallengeWording,
    /// The same text with `{1}`, `{2}` and so on for the nodes whose roles vary.
    #[serde(skip)]
    pub template: ChallengeWording,
    /// The name and the URL of the report that the lesson retells.
    pub source: Vec<String>,
    /// The number of a chapter that is shown as a note under the previous answer, from 1.
    pub note_chapter: Option<usize>,
    /// The section of the Raft paper that the lesson follows, such as `5.2`.
    pub section: String,
    /// Set for a lesson that is no longer listed. Its links and results remain valid.
    pub successor: Option<Successor>,
    pub outline: Vec<OutlineLine>,
}

/// The lesson that replaces an unlisted one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Successor {
    pub name: String,
    pub title: String,
}

/// The text of a [`Challenge`](super::challenge::Challenge).
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ChallengeWording {
    /// The description of the initial situation.
    pub says: String,
    /// The task.
    pub asks: String,
    /// The headline above the closing text, if reaching the goal is not a success, as in "The attack fails."
    pub verdict: String,
    /// The closing text, which is shown once the goal is reached.
    pub then: String,
    pub hints: Vec<String>,
    /// For each check of the [`goal`](super::challenge::Challenge::goal), the text to show while it does not hold.
    pub lacks: Vec<String>,
    /// The explanation for each of the [`failures`](super::challenge::Challenge::failures).
    pub failures: Vec<String>,
    /// The label for each of the [`runs`](super::challenge::Challenge::runs), if the student can choose.
    pub settings: Vec<String>,
    /// Why each of those settings fails by itself; empty for one that can succeed.
    pub wrong_settings: Vec<String>,
}

/// Replaces each role, such as `{2}`, with the name of its node.
fn fill_roles(text: &str, node_name_of: impl Fn(u8) -> String) -> String {
    (1..=9).fold(text.to_owned(), |text, role| text.replace(&format!("{{{role}}}"), &node_name_of(role)))
}

impl ChallengeWording {
    pub fn as_chapter(&self) -> ChapterWording {
        let Self { says, asks, then, .. } = self.clone();
        ChapterWording { says, asks, then, ..ChapterWording::default() }
    }

    /// Fills the placeholders of a template from the [`roles`](super::challenge::Challenge::roles) of a challenge.
    /// Without roles, `{2}` is node 2.
    #[must_use]
    pub fn with_roles(&self, roles: &[u8]) -> Self {
        let mut wording = self.clone();
        let list_texts = [&mut wording.hints, &mut wording.lacks, &mut wording.failures].into_iter().flatten();
        for text in list_texts
            .chain([&mut wording.says, &mut wording.asks, &mut wording.then])
            .filter(|text| text.contains('{'))
        {
            *text = fill_roles(text, |role| roles.get(usize::from(role) - 1).unwrap_or(&role).to_string());
        }
        wording
    }

    /// The task of a template, with `N` in place of each node.
    #[must_use]
    pub fn general_task(&self) -> String {
        fill_roles(&self.asks, |_| "N".to_owned())
    }
}
