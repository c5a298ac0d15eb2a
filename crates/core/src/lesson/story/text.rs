//! The format of `lessons/<language>-story.json`, which holds the text of the [story](super): the lesson in which a
//! student invents Raft, by breaking a simple protocol and then choosing a rule that repairs it.
//!
//! Narration is a list of sentences, one for each [beat](crate::lesson::beat::Beat), or narrated event, of the run on
//! display. Asterisks enclose the phrase that names what the picture highlights, as in `*Server 1* crashes.` The fields
//! are named after the file's keys.

use crate::lesson::ChapterWording;
use serde::Deserialize;
use std::collections::BTreeMap;

/// All text of the story in one language.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Text {
    pub title: String,
    /// Search keywords, in addition to the title.
    pub found_by: String,
    /// The title of each part, which is a group of consecutive chapters.
    pub parts: Vec<String>,
    /// The text of each chapter, by its [id](super::Chapter::id).
    pub chapters: BTreeMap<String, ChapterText>,
    /// The closing summary, which arranges the invented rules like Figure 2 of the Raft paper.
    #[serde(default)]
    pub figure: Vec<FigureBox>,
}

/// The text of one chapter. Which fields it uses depends on the student's [activity](super::Activity) in it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ChapterText {
    /// The heading, if it is not the title of the part.
    pub title: Option<String>,
    /// The narration that opens the chapter.
    pub says: Vec<String>,
    /// The question or the task that follows the opening.
    pub asks: String,
    /// The labels of the possible answers. If each answer plays a run of its own, they are in `trials` instead.
    pub choices: Vec<String>,
    /// The narration of the correct answer or the model solution. Its last sentence must also be true of any solution
    /// that the student finds.
    pub shows: Vec<String>,
    /// The possible answers, if each plays a run of its own.
    pub trials: Vec<TrialText>,
    pub hints: Vec<String>,
    /// Why the student's attempt to break the protocol has failed, for each of the task's [failure
    /// conditions](crate::lesson::challenge::Challenge::failures). The last text also serves any further ones.
    pub failures: Vec<String>,
    /// The rule that the chapter adds to the protocol.
    pub rule: Option<String>,
    pub retest: RetestText,
}

/// The text of a trial: a possible answer, such as a proposed repair, that is tried out in a run when the student picks
/// it.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TrialText {
    /// The label of the answer.
    pub choice: String,
    /// The narration of its run. The last sentence states the result.
    pub shows: Vec<String>,
}

/// The text of a retest: the optional task after a repair, in which the student tries to break the protocol again.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct RetestText {
    /// The task.
    pub asks: String,
    /// Like [`ChapterText::failures`].
    pub failures: Vec<String>,
    /// The closing text, which says how the new rule has stopped the student.
    pub then: String,
}

/// One of the four boxes of Figure 2.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FigureBox {
    pub title: String,
    pub rules: Vec<FigureRule>,
}

#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FigureRule {
    pub text: String,
    /// The name of the failure that the rule prevents.
    pub prevents: String,
    /// The id of the chapter that shows that failure.
    pub chapter: String,
}

/// Puts each beat of a narration on a line of its own, and removes the asterisks.
pub(crate) fn plain_narration(sentences: &[String]) -> String {
    sentences.join("\n").replace('*', "")
}

impl ChapterText {
    /// Converts the text to that of an ordinary lesson's chapter, as the search and the handout need it. If the chapter
    /// has trials, the one at the index `correct_trial` narrates the answer.
    pub(crate) fn to_wording(&self, correct_trial: Option<usize>) -> ChapterWording {
        let answer_narration =
            correct_trial.and_then(|index| self.trials.get(index)).map_or(&self.shows, |trial| &trial.shows);
        ChapterWording {
            says: plain_narration(&self.says),
            asks: self.asks.clone(),
            choices: self.choices.iter().chain(self.trials.iter().map(|trial| &trial.choice)).cloned().collect(),
            then: plain_narration(answer_narration),
            ..ChapterWording::default()
        }
    }
}
