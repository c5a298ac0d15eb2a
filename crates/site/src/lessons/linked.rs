//! Writes each lesson into a file of its own, so that a link to a lesson downloads only that one, in parallel with the
//! wasm.
//!
//! The file also has a preview of each chapter, which `www/opening.js` shows while the wasm loads. The lessons' titles
//! are written into that script, so that they need no request.

use super::content::{Content, Story, read_json, read_languages};
use crate::files::{LINKED_LESSONS, Site, content_hash};
use anyhow::{Context, Result};
use serde::Serialize;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::path::Path;

/// `raftwerk::internal::lesson::Lesson::read_linked` reads the first three fields.
#[derive(Serialize)]
struct LessonFile {
    /// The lesson's name if it uses the [`Story`] format; `None` for an ordinary lesson.
    story: Option<&'static str>,
    /// The recorded runs, as JSON.
    runs: String,
    text: String,
    /// The path of the lesson's reading page, if it has one.
    article: Option<String>,
    chapters: Vec<Preview>,
}

/// The start of a chapter, without its answer.
#[derive(Serialize)]
struct Preview {
    /// Only the chapters of the story have a title.
    title: String,
    /// The first sentence of the chapter's opening text, which the lesson files call `says`.
    sentence: String,
    /// A still picture of the cluster.
    still: Option<PreviewFigure>,
}

#[derive(Serialize)]
struct PreviewFigure {
    path: String,
    description: String,
}

/// The first sentence of an English or Chinese text, without the asterisks that mark a phrase.
fn first_sentence(text: &str) -> String {
    let sentences = text.split_inclusive(['。', '？', '?', '\n']).flat_map(|part| part.split_inclusive(". "));
    sentences.take(1).collect::<String>().trim().replace('*', "")
}

/// The figure of a chapter's opening, if there is one. Any other figure would give away the answer.
fn opening_figure(content: &Content, lesson_name: &str, chapter_number: usize) -> Option<PreviewFigure> {
    // The opening's figure usually has no suffix. In a chapter that is only watched, the `-result` figure shows the
    // opening too, as its field `play` says.
    ["", "-result"].into_iter().find_map(|suffix| {
        let name = format!("{lesson_name}-{chapter_number}{suffix}");
        let figure = content.figures.get(&name)?;
        let is_opening = figure.play.as_deref().map_or(suffix.is_empty(), |play| play == "opening");
        let path = format!("read/{}/figures/{name}.svg", content.language);
        is_opening.then(|| PreviewFigure { path, description: figure.description.clone() })
    })
}

fn article_path(content: &Content, lesson_name: &str) -> String {
    format!("read/{}/{lesson_name}.html", content.language)
}

fn story_file(root: &Path, content: &Content, story: &Story) -> Result<LessonFile> {
    let read_minified = |name: &str| read_json::<Value>(root, name).map(|value| value.to_string());
    let ([runs_path, text_path], mut previews) = (&story.file_paths, Vec::new());
    for (chapter, chapter_number) in story.chapters.iter().zip(1..) {
        let chapter_text = story.text.chapters.get(&chapter.id).context("a chapter of the story has no text")?;
        previews.push(Preview {
            title: chapter_text.title.clone(),
            sentence: chapter_text.says.first().map(|sentence| sentence.replace('*', "")).unwrap_or_default(),
            still: opening_figure(content, story.name, chapter_number),
        });
    }
    Ok(LessonFile {
        story: Some(story.name),
        runs: read_minified(runs_path)?,
        text: read_minified(text_path)?,
        article: Some(article_path(content, story.name)),
        chapters: previews,
    })
}

fn lesson_file(content: &Content, name: &str, runs: &Value, text: &Value) -> LessonFile {
    let article_text = content.lessons.iter().find(|(lesson, _)| lesson.name == name).map(|(_, text)| text);
    let previews =
        article_text.into_iter().flat_map(|text| &text.chapters).zip(1..).map(|(chapter, chapter_number)| Preview {
            title: String::new(),
            sentence: first_sentence(&chapter.says),
            still: opening_figure(content, name, chapter_number),
        });
    LessonFile {
        story: None,
        runs: json!([runs]).to_string(),
        text: json!({ name: text }).to_string(),
        article: article_text.map(|_| article_path(content, name)),
        chapters: previews.collect(),
    }
}

impl Site {
    /// Adds a file for each lesson and language, and writes their index into `opening.js`.
    pub fn add_linked_lessons(&mut self, root: &Path) -> Result<()> {
        let all_runs: Vec<Value> = read_json(root, "lessons/all.json")?;
        let mut files = BTreeMap::new();
        let mut titles: BTreeMap<String, BTreeMap<String, Value>> = BTreeMap::new();
        for content in read_languages(root)? {
            let texts: Value = read_json(root, &format!("lessons/{}.json", content.language))?;
            let mut add_lesson = |name: &str, title: Value, file: LessonFile| -> Result<()> {
                files.insert(format!("{name}-{}", content.language), serde_json::to_vec(&file)?);
                titles.entry(content.language.clone()).or_default().insert(name.to_owned(), title);
                Ok(())
            };
            for story in [&content.story, &content.tour] {
                add_lesson(story.name, story.text.title.clone().into(), story_file(root, &content, story)?)?;
            }
            for runs in &all_runs {
                let name = runs["name"].as_str().context("a lesson has no name")?;
                add_lesson(name, texts[name]["title"].clone(), lesson_file(&content, name, runs, &texts[name]))?;
            }
        }
        let version = content_hash(&files);
        self.files
            .extend(files.into_iter().map(|(stem, file)| (format!("{LINKED_LESSONS}{stem}-{version}.json"), file)));
        let index_json = json!({ "version": version, "titles": titles }).to_string();
        // The JSON is encoded a second time, because it replaces a string literal in the script.
        self.replace("opening.js", r#""LESSON_INDEX""#, &serde_json::to_string(&index_json)?)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_preview_has_the_first_sentence_and_no_picture_of_an_answer() {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
        for language in ["en", "zh"] {
            let content = Content::read(&root, language).unwrap();
            let story = story_file(&root, &content, &content.story).unwrap();
            for (preview, chapter) in story.chapters.iter().zip(&content.story.chapters) {
                let has_answer = ["attack", "repair"].iter().any(|kind| chapter.activity.get(kind).is_some());
                assert!(!preview.sentence.is_empty(), "{}", chapter.id);
                assert!(!has_answer || preview.still.is_none(), "{}", chapter.id);
            }
            assert!(story.chapters.iter().any(|preview| preview.still.is_some()));
            for (lesson, text) in &content.lessons {
                let file = lesson_file(&content, &lesson.name, &Value::Null, &Value::Null);
                for (preview, chapter) in file.chapters.iter().zip(&text.chapters) {
                    assert!(chapter.says.starts_with(&preview.sentence), "{}", lesson.name);
                    assert!(
                        preview.still.as_ref().is_none_or(|preview_figure| !preview_figure.path.contains("-result"))
                    );
                }
            }
        }
    }
}
