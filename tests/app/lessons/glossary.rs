//! Checks that a sequence of texts introduces each term of the glossary before it uses it.

use crate::text::locales::messages;
use raftwerk::internal::lesson::{Chapter, ChapterWording, Lesson};

/// The words that introduce the term which follows them.
const CUES: [&str; 9] =
    ["called", "called a", "called an", "called the", "called its", "called more", "称为", "叫做", "叫"];

/// The forms of a term that do not start with its name in the glossary.
const FORMS: [(&str, &[&str]); 11] = [
    ("committed", &["commit", "uncommitted", "提交"]),
    ("entry", &["entries", "条目"]),
    ("majority", &["majorities"]),
    ("partition", &["分区"]),
    ("replicate", &["replica"]),
    ("safety-property", &["safety properties"]),
    ("step-down", &["steps down", "stepped down", "stepping down"]),
    ("up-to-date", &["一样新", "日志更新", "日志最新"]),
    ("vote", &["voting", "投票"]),
    ("commit-index", &["commitindex"]),
    ("linearizable", &["linearizability"]),
];

/// The position of the first word that starts with `form`.
fn find(text: &str, form: &str) -> Option<usize> {
    let starts_word = |&at: &usize| !form.is_ascii() || !text[..at].ends_with(|it: char| it.is_ascii_alphabetic());
    text.match_indices(form).map(|(at, _)| at).find(starts_word)
}

/// Each term whose first use in `texts` does not introduce it, with that text. A use introduces a term if it follows one
/// of [`CUES`], or lies within one of the phrases in `definitions`.
pub fn used_too_early(code: &str, texts: &[impl AsRef<str>], definitions: &[&str]) -> Vec<String> {
    let texts: Vec<_> = texts.iter().map(|text| text.as_ref().to_lowercase()).collect();
    let check = |(id, name): (String, String)| {
        let id = id
            .strip_prefix("glossary-")
            .filter(|id| !id.ends_with("-meaning") && !["heading", "references"].contains(id))?;
        let name = name.split('（').next()?.trim_matches([' ', '=', '\n']).to_lowercase();
        let forms = || FORMS.iter().filter(|it| it.0 == id).flat_map(|it| it.1.iter().copied()).chain([name.as_str()]);
        let (text, at) =
            texts.iter().find_map(|text| Some((text, forms().filter_map(|form| find(text, form)).min()?)))?;
        let covers = |phrase: &&str| {
            text.find(&phrase.to_lowercase()).is_some_and(|start| (start..start + phrase.len()).contains(&at))
        };
        let is_introduced =
            CUES.iter().any(|cue| text[..at].trim_end().ends_with(cue)) || definitions.iter().any(covers);
        (!is_introduced).then(|| format!("{id}: {text}"))
    };
    messages(&format!("locales/{code}")).into_iter().filter_map(check).collect()
}

/// All text of a lesson in the order in which it can appear, except for the title, which names the topic.
pub fn reading_order(lesson: &Lesson) -> Vec<String> {
    let question = |wording: &ChapterWording, wrong: &[String]| -> Vec<String> {
        [&wording.says, &wording.asks]
            .into_iter()
            .chain(&wording.choices)
            .chain(wrong)
            .chain([&wording.then])
            .cloned()
            .collect()
    };
    let mut texts = Vec::new();
    for Chapter { wording, beat_wording, follow_up, exercise, .. } in &lesson.chapters {
        texts.extend([wording.says.clone(), wording.asks.clone(), beat_wording.shows.clone()]);
        texts.extend(question(wording, &wording.corrections));
        texts.extend(follow_up.iter().flat_map(|it| question(&it.wording, &it.wording.corrections)));
        texts.extend(exercise.iter().flat_map(|it| question(&it.wording.as_chapter(), &it.wording.hints)));
    }
    let words = lesson.notes.challenge.clone();
    [
        texts,
        vec![words.says, words.asks],
        words.settings,
        words.wrong_settings,
        words.lacks,
        words.hints,
        words.failures,
        vec![words.then],
    ]
    .concat()
}

#[test]
fn a_term_is_reported_unless_its_first_use_introduces_it() {
    for (code, introduction, usage) in
        [("en", "It is called a majority.", "Majorities overlap."), ("zh", "这称为多数派。", "多数派必有交集。")]
    {
        assert!(used_too_early(code, &[introduction, usage], &[]).is_empty());
        assert_eq!(used_too_early(code, &[usage, introduction], &[]), [format!("majority: {}", usage.to_lowercase())]);
        assert!(used_too_early(code, &[usage], &[usage]).is_empty());
    }
}
