//! The text of the story in one language.

use crate::lesson::ChapterWords;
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
    pub figure: Vec<FigureBox>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ChapterText {
    /// The heading, if it is not the title of the part.
    pub title: Option<String>,
    pub says: String,
    pub asks: String,
    /// The label of the button that plays the clip.
    pub button: String,
    /// The choices of a question without trials.
    pub choices: Vec<String>,
    pub trials: Vec<TrialText>,
    pub hints: Vec<String>,
    /// One for each failure of the attack. The last one also explains any further ones.
    pub failures: Vec<String>,
    pub then: String,
    /// The rule that the chapter adds to the protocol.
    pub rule: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TrialText {
    pub choice: String,
    /// Explains the design before its run plays.
    pub says: String,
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

impl ChapterText {
    /// The text for the search and the handout, with this trial as the answer.
    pub(crate) fn words(&self, trial: Option<usize>) -> ChapterWords {
        let trial = trial.and_then(|index| self.trials.get(index));
        ChapterWords {
            says: self.says.clone(),
            asks: self.asks.clone(),
            choices: self.choices.iter().chain(self.trials.iter().map(|it| &it.choice)).cloned().collect(),
            then: trial.map_or_else(|| self.then.clone(), |it| format!("{} {}", it.says, it.then)),
            button: String::new(),
        }
    }
}
