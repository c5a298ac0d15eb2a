//! Reads the text of a lesson from its `<language>.toml`, and converts it into the JSON form that the page loads.
//!
//! The `Written` types are the TOML, and the `Text` types the JSON. The conversion removes the markup and puts the text
//! of each [beat](raftwerk::internal::lesson::beat::Beat), a moment of the run, on a line of its own.

use crate::files;
use raftwerk::internal::lesson::beat::sentences;
use raftwerk::internal::lesson::{OutlineLine, Successor};
use raftwerk::internal::text::Language;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// A lesson as its author writes it.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct WrittenLesson {
    title: String,
    /// The section of the Raft paper.
    section: Option<String>,
    /// Keywords for the search.
    #[serde(default)]
    found_by: String,
    /// The report that the lesson retells.
    source: Option<Source>,
    /// The number of a chapter that is shown as a note under the previous answer.
    note_chapter: Option<usize>,
    #[serde(default)]
    outline: Vec<OutlineLine>,
    #[serde(default)]
    chapter: BTreeMap<usize, WrittenChapter>,
    challenge: Option<ChallengeText>,
    #[serde(default)]
    answers: Vec<Answer>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Source {
    name: String,
    url: String,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct WrittenChapter {
    /// The opening sentences.
    says: Prose,
    /// The question.
    asks: Option<String>,
    #[serde(default)]
    choices: Vec<Choice>,
    /// The feedback on a wrong answer, if the student picks a node rather than a choice.
    wrong: Option<String>,
    /// The sentences that accompany the run as it reveals the answer.
    shows: Option<Prose>,
    /// The explanation of the answer.
    then: Option<String>,
    /// The rule that concludes the lesson.
    rule: Option<String>,
    /// A follow-up question.
    why: Option<Box<Self>>,
    exercise: Option<ChallengeText>,
}

#[derive(Deserialize)]
#[serde(untagged)]
enum Prose {
    Whole(String),
    /// One or two sentences for each beat. Asterisks enclose the phrase that names what the beat marks, and brackets a
    /// term that it defines.
    Beats(Vec<String>),
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Choice {
    text: String,
    /// Why this choice is wrong. Absent for the correct choice.
    #[serde(default)]
    wrong: String,
    /// Its place from 1, if the choices are to be put in order.
    position: Option<usize>,
}

/// The text of a challenge: its situation (`says`), its goal (`asks`) and the explanation after it (`then`).
#[derive(Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct ChallengeText {
    says: String,
    asks: String,
    /// The labels of the settings among which the student chooses, if any.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    settings: Vec<String>,
    /// Why each setting fails by itself; empty for one that can succeed.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    wrong_settings: Vec<String>,
    hints: Vec<String>,
    /// For each check of the goal, what is missing while that check fails.
    lacks: Vec<String>,
    /// For each check that ends an attempt as a failure, the message that explains it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    failures: Vec<String>,
    /// Replaces the usual message of success.
    #[serde(skip_serializing_if = "Option::is_none")]
    verdict: Option<String>,
    then: String,
}

/// A search result: phrasings of a question, its answer, and the chapter that covers it.
#[derive(Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Answer {
    chapter: usize,
    questions: Vec<String>,
    #[serde(rename = "answer")]
    text: String,
}

/// An entry of `lessons/<language>.json`.
#[derive(Serialize)]
pub struct LessonText {
    pub title: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub section: Option<String>,
    pub found_by: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub source: Option<[String; 2]>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub note_chapter: Option<usize>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub successor: Option<Successor>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub outline: Vec<OutlineLine>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub chapters: Vec<ChapterText>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub challenge: Option<ChallengeText>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub answers: Vec<Answer>,
}

/// A [`WrittenChapter`] without its markup. Fields of the same name have the same meaning.
#[derive(Serialize)]
pub struct ChapterText {
    says: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    asks: Option<String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    choices: Vec<String>,
    /// Why each choice is wrong, or the one feedback on picking a wrong node.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    wrong: Vec<String>,
    /// See [`choice_order`].
    #[serde(skip_serializing_if = "Vec::is_empty")]
    order: Vec<usize>,
    #[serde(skip_serializing_if = "Option::is_none")]
    shows: Option<String>,
    /// For each beat, the phrase to highlight in its sentence.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    marked: Vec<String>,
    /// For each beat, whether its sentence defines a term.
    #[serde(skip)]
    pub definitions: Vec<bool>,
    #[serde(skip_serializing_if = "Option::is_none")]
    then: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    why: Option<Box<Self>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    exercise: Option<ChallengeText>,
}

/// Chinese has no space between sentences.
fn sentence_separator(language: &Language) -> &'static str {
    if language.code == "zh" { "" } else { " " }
}

/// A beat's text without its markup, and its marked phrase.
fn parse_beat(marked_up_text: &str) -> Result<(String, String), String> {
    let marked_up_text = marked_up_text.replace(['[', ']'], "");
    let text = marked_up_text.replace('*', "");
    if text.contains('\n') || !(1..=2).contains(&sentences(&text).len()) {
        return Err(format!("a beat must be one or two sentences on one line: {marked_up_text}"));
    }
    match marked_up_text.split('*').collect::<Vec<_>>()[..] {
        [_] => Ok((text, String::new())),
        // The page highlights the first occurrence of the phrase.
        [text_before, phrase, _] if text.find(phrase) == Some(text_before.len()) => Ok((text, phrase.to_owned())),
        _ => Err(format!("mark one phrase, at its first occurrence: {marked_up_text}")),
    }
}

/// For a question whose choices must be sorted, their indexes in the correct order: the positions 2, 3, 1 give `[2, 0,
/// 1]`. Empty for any other question.
fn choice_order(choices: &[Choice]) -> Result<Vec<usize>, String> {
    if choices.iter().all(|choice| choice.position.is_none()) {
        return Ok(Vec::new());
    }
    let index_of = |position| choices.iter().position(|choice| choice.position == Some(position));
    (1..=choices.len()).map(|position| index_of(position).ok_or(format!("no choice has position {position}"))).collect()
}

impl Prose {
    fn beats(&self) -> &[String] {
        if let Self::Beats(sentences) = self { sentences } else { &[] }
    }

    /// The plain text. Adds the marked phrase of each beat to `marked_phrases`.
    fn flatten(self, marked_phrases: &mut Vec<String>) -> Result<String, String> {
        match self {
            Self::Whole(text) => Ok(text),
            Self::Beats(marked_up_texts) => {
                let (lines, phrases): (Vec<_>, Vec<_>) =
                    marked_up_texts.iter().map(|text| parse_beat(text)).collect::<Result<_, _>>()?;
                marked_phrases.extend(phrases);
                Ok(lines.join("\n"))
            }
        }
    }
}

impl WrittenChapter {
    fn convert(self, language: &Language) -> Result<ChapterText, String> {
        let Self { says, asks, choices, wrong, shows, mut then, rule, why, exercise } = self;
        let beats = says.beats().iter().chain(shows.iter().flat_map(Prose::beats));
        let beat_defines_term = beats.map(|sentence| sentence.contains('[')).collect();
        let mut marked_phrases = Vec::new();
        let mut says = says.flatten(&mut marked_phrases)?;
        let shows = shows.map(|shows| shows.flatten(&mut marked_phrases)).transpose()?;
        if let Some(rule) = rule {
            // “Rule: …” is appended to the chapter's last text: the explanation, or else the opening.
            let last_text = then.as_mut().unwrap_or(&mut says);
            *last_text = [last_text.as_str(), language.phrases().label("lessons-rule"), &rule]
                .join(sentence_separator(language));
        }
        let order = choice_order(&choices)?;
        let (choices, corrections): (Vec<_>, Vec<_>) =
            choices.into_iter().map(|choice| (choice.text, choice.wrong)).unzip();
        let wrong = corrections.into_iter().chain(wrong).collect();
        let why = why.map(|why| why.convert(language).map(Box::new)).transpose()?;
        Ok(ChapterText {
            says,
            asks,
            choices,
            wrong,
            order,
            shows,
            marked: marked_phrases,
            definitions: beat_defines_term,
            then,
            why,
            exercise,
        })
    }
}

impl WrittenLesson {
    fn convert(self, language: &Language) -> Result<LessonText, String> {
        let Self { title, section, found_by, source, note_chapter, outline, chapter, challenge, answers } = self;
        if !chapter.keys().copied().eq(1..=chapter.len()) {
            return Err("number the chapters from 1, without a gap".to_owned());
        }
        let convert = |(number, chapter): (usize, WrittenChapter)| {
            chapter.convert(language).map_err(|error| format!("chapter {number}: {error}"))
        };
        let chapters = chapter.into_iter().map(convert).collect::<Result<_, _>>()?;
        let source = source.map(|Source { name, url }| [name, url]);
        Ok(LessonText {
            title,
            section,
            found_by,
            source,
            note_chapter,
            successor: None,
            outline,
            chapters,
            challenge,
            answers,
        })
    }
}

/// Reads the text file in a folder of this crate, and converts it. An error names the file. The English text stands in
/// for a missing translation, which only the release checks reject.
fn read<W: DeserializeOwned, T>(
    folder: &str,
    language: &Language,
    convert: impl FnOnce(W) -> Result<T, String>,
) -> Result<T, String> {
    let [translation, english] = [language.code, "en"].map(|code| format!("crates/course/src/{folder}/{code}.toml"));
    let path = if files::exists(&translation) { translation } else { english };
    let written = toml::from_str(&files::read(&path)).map_err(|error| error.to_string());
    written.and_then(convert).map_err(|error| format!("{path}: {error}"))
}

pub fn lesson(folder: &str, language: &Language) -> Result<LessonText, String> {
    read(&format!("lessons/{folder}"), language, |written: WrittenLesson| written.convert(language))
}

pub fn scenarios(language: &Language) -> Result<BTreeMap<String, LessonText>, String> {
    read("scenarios", language, |written_lessons: BTreeMap<String, WrittenLesson>| {
        written_lessons.into_iter().map(|(name, written)| Ok((name, written.convert(language)?))).collect()
    })
}
