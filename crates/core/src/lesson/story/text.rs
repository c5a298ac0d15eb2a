//! The text of the story in one language.
//!
//! Each beat has one sentence. Asterisks enclose the phrase that names what the picture marks.

use crate::lesson::ChapterWording;
use serde::Deserialize;
use std::collections::BTreeMap;

#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Text {
    pub title: String,
    pub found_by: String,
    /// The title of each part.
    pub parts: Vec<String>,
    pub chapters: BTreeMap<String, ChapterText>,
    #[serde(default)]
    pub figure: Vec<FigureBox>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ChapterText {
    /// The heading, if it is not the title of the part.
    pub title: Option<String>,
    /// The beats of the opening.
    pub says: Vec<String>,
    pub asks: String,
    /// The choices of a question without trials.
    pub choices: Vec<String>,
    /// The beats of the solution or the answer. The last one must also be true of the student's own solution.
    pub shows: Vec<String>,
    pub trials: Vec<TrialText>,
    pub hints: Vec<String>,
    /// One for each failure of the attack. The last one also explains any further ones.
    pub failures: Vec<String>,
    /// The rule that the chapter adds to the protocol.
    pub rule: Option<String>,
    pub retest: RetestText,
}

#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TrialText {
    pub choice: String,
    /// Its beats. The last one states the result.
    pub shows: Vec<String>,
}

/// The student's attack on a repaired design.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct RetestText {
    pub asks: String,
    pub failures: Vec<String>,
    /// How the new rule has stopped the attack.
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
    /// The name of the failure that it prevents, and the id of the chapter that shows it.
    pub prevents: String,
    pub chapter: String,
}

/// The sentences of some beats as plain text.
pub(crate) fn prose(beats: &[String]) -> String {
    beats.join(" ").replace('*', "")
}

impl ChapterText {
    /// The text for the search and the handout, with this trial as the answer.
    pub(crate) fn words(&self, trial: Option<usize>) -> ChapterWording {
        ChapterWording {
            says: prose(&self.says),
            asks: self.asks.clone(),
            choices: self.choices.iter().chain(self.trials.iter().map(|it| &it.choice)).cloned().collect(),
            then: prose(trial.and_then(|index| self.trials.get(index)).map_or(&self.shows, |it| &it.shows)),
            button: String::new(),
        }
    }
}
