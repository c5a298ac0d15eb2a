//! Turns the folders of the lessons into the JSON files that the page loads.
//!
//! Each lesson's script is played with many seeds. A seed with which all of its claims (`script::claim`) hold
//! becomes a variant: another run for the same text. The runs of all lessons go into one file, and the text into
//! one per language (`LANGUAGES` lists the languages).
//!
//! A *beat* ties one sentence of a chapter to the moment of the run that it describes.

use crate::challenges::cases::{self, CASE_COUNT};
use crate::chapter::Chapter;
use crate::movements::claim_message;
use crate::plain::uncompressed_link;
use crate::plan::{LessonPlan, PlayedLesson, Topic};
use crate::text::{self, LessonText};
use crate::{lessons, scenarios};
use raftwerk::internal::lesson::beat::Beats;
use raftwerk::internal::lesson::challenge::Challenge;
use raftwerk::internal::lesson::file::{ChapterEntry, LessonEntry, VariantEntry};
use raftwerk::internal::lesson::{Successor, replay};
use raftwerk::internal::text::{LANGUAGES, Language};
use raftwerk::session::Session;
use serde::Serialize;
use std::collections::BTreeMap;

const VARIANTS_MAX: usize = 12;
const VARIANTS_MIN: usize = 10;
const SEEDS_TRIED: u64 = 1_000;

struct GeneratedLesson {
    entry: LessonEntry,
    /// What each chapter, and then the challenge, needs on screen. This is compiled into the page, so it is written to
    /// a file of its own.
    screen_needs: Vec<String>,
}

/// A ready-made scenario, which is listed with the lessons but has no script.
fn generate_scenario(name: &str) -> GeneratedLesson {
    let screen_needs = scenarios::on_screen(name).iter().map(|&names| names.to_owned()).collect();
    GeneratedLesson { entry: scenarios::entry(name), screen_needs }
}

fn lesson_id(folder: &str) -> String {
    folder.replace('_', "-")
}

/// The first seeds whose claims hold, each with its result.
fn play_variants(plan: &LessonPlan) -> Result<Vec<(u64, PlayedLesson)>, String> {
    let (mut played_variants, mut first_error) = (Vec::new(), None);
    for seed in plan.seeds.iter().copied().chain((1..=SEEDS_TRIED).filter(|seed| !plan.seeds.contains(seed))) {
        match (plan.play)(seed) {
            Ok(played_lesson) => played_variants.push((seed, played_lesson)),
            Err(error) => first_error = first_error.or(Some(format!("with seed {seed}, this claim fails: {error}"))),
        }
        if played_variants.len() == VARIANTS_MAX {
            break;
        }
    }
    if played_variants.len() < VARIANTS_MIN {
        return Err(format!("only {} seeds pass; {}", played_variants.len(), first_error.unwrap_or_default()));
    }
    Ok(played_variants)
}

/// Builds the final challenge. In the lessons that follow the paper, it also has variations, its [`cases`].
fn build_challenge(plan: &LessonPlan) -> Result<Challenge, String> {
    let mut challenge = (plan.challenge)().build()?;
    for case in (0..CASE_COUNT).filter(|_| plan.topic == Topic::Paper) {
        challenge.cases.push(cases::build((plan.challenge)(), case).map_err(|error| format!("case {case}: {error}"))?);
    }
    Ok(challenge)
}

/// What a chapter needs on screen. If its exercise has needs of its own, they follow after ` | `.
fn chapter_screen_needs(chapter: &Chapter) -> String {
    match chapter.exercise.map(|spec| spec().on_screen) {
        Some(exercise_needs) if !exercise_needs.is_empty() => format!("{} | {exercise_needs}", chapter.on_screen),
        _ => chapter.on_screen.to_owned(),
    }
}

/// Checks that the text has a sentence for each beat, and marks each sentence that defines a term.
fn fit_to_text(chapters: &mut [Chapter], text: &LessonText) -> Result<(), String> {
    if chapters.len() != text.chapters.len() {
        return Err(format!("the script has {} chapters, and the text {}", chapters.len(), text.chapters.len()));
    }
    for (number, (chapter, text)) in (1..).zip(chapters.iter_mut().zip(&text.chapters)) {
        let Beats { opening, answer, .. } = &mut chapter.beats;
        let (beat_count, text_count) = (opening.len() + answer.len(), text.definitions.len());
        if beat_count != text_count {
            return Err(format!(
                "chapter {number} has {beat_count} beats, but {text_count} texts in `says` and `shows`"
            ));
        }
        for (beat, is_definition) in opening.iter_mut().chain(answer).zip(&text.definitions) {
            beat.stops |= is_definition;
        }
    }
    Ok(())
}

/// The part of a chapter that all variants share.
///
/// It highlights the nodes of the last beat before the question if all variants agree on them, and otherwise those that
/// the script has set.
fn shared_chapter(index: usize, played: &[(u64, PlayedLesson)]) -> Result<ChapterEntry, String> {
    let mut variants = played.iter().map(|(_, played_lesson)| &played_lesson.chapters[index]);
    let first_variant = variants.next().expect("a variant");
    let marked_nodes = |chapter: &Chapter| chapter.beats.opening.last().map(|beat| beat.nodes.clone());
    let common_nodes = marked_nodes(first_variant)
        .filter(|nodes| variants.all(|chapter| marked_nodes(chapter).as_ref() == Some(nodes)));
    let exercise = first_variant.exercise.map(|spec| spec().build()).transpose();
    Ok(ChapterEntry {
        highlighted_nodes: common_nodes.unwrap_or_else(|| first_variant.shared.highlighted_nodes.clone()),
        exercise: exercise.map_err(|error| format!("exercise {}: {error}", index + 1))?,
        ..first_variant.shared.clone()
    })
}

/// The run of a chapter at a position.
fn session_at(variant: &VariantEntry, chapter: &Chapter, position: u64) -> Result<Session, &'static str> {
    let link = variant.runs.get(chapter.shared.run);
    link.and_then(|link| replay(link, position)).ok_or("a chapter names a run that is missing")
}

/// Checks that the variant has every message that a beat names. Skipping its seed instead would renumber the variants,
/// to which links and stored progress refer.
fn check_messages(variant: &VariantEntry, chapters: &[Chapter]) -> Result<(), String> {
    for (number, chapter) in (1..).zip(chapters) {
        for beat in chapter.beats.opening.iter().chain(&chapter.beats.answer).filter(|beat| beat.message().is_some()) {
            let session = session_at(variant, chapter, beat.position)?;
            claim_message(beat, &session)
                .map_err(|error| format!("chapter {number}: with seed {}, this claim fails: {error}", variant.seed))?;
        }
    }
    Ok(())
}

/// Plays and assembles one lesson.
fn generate_lesson(
    name: String,
    plan: &LessonPlan,
    next_lesson_id: String,
    text: &LessonText,
) -> Result<GeneratedLesson, String> {
    let mut played_variants = play_variants(plan)?;
    played_variants.iter_mut().try_for_each(|(_, played_lesson)| fit_to_text(&mut played_lesson.chapters, text))?;
    let variant = |(seed, played_lesson): &(u64, PlayedLesson)| VariantEntry {
        seed: *seed,
        runs: played_lesson.run_links.clone(),
        positions: played_lesson.chapters.iter().map(|chapter| (chapter.position, chapter.answer_position)).collect(),
    };
    let variants: Vec<VariantEntry> = played_variants.iter().map(variant).collect();
    for (variant, (_, played_lesson)) in variants.iter().zip(&played_variants) {
        check_messages(variant, &played_lesson.chapters)?;
    }
    let (_, PlayedLesson { chapters, .. }) = &played_variants[0];
    let thumbnail_chapter = chapters.iter().find(|chapter| chapter.is_thumbnail).unwrap_or(&chapters[0]);
    let thumbnail_session = session_at(&variants[0], thumbnail_chapter, thumbnail_chapter.position)?;
    let has_beats = chapters.iter().any(|chapter| !chapter.beats.opening.is_empty());
    let beats_of = |(_, played_lesson): &(u64, PlayedLesson)| {
        played_lesson.chapters.iter().map(|chapter| chapter.beats.clone()).collect()
    };
    let entry = LessonEntry {
        name,
        topic: plan.topic as usize,
        minutes: plan.minutes,
        thumbnail_link: uncompressed_link(&thumbnail_session.run().to_link()),
        next: next_lesson_id,
        chapters: (0..chapters.len()).map(|index| shared_chapter(index, &played_variants)).collect::<Result<_, _>>()?,
        variants,
        challenge: Some(build_challenge(plan).map_err(|error| format!("challenge: {error}"))?),
        beats: played_variants.iter().filter(|_| has_beats).map(beats_of).collect(),
    };
    let challenge_needs = (plan.challenge)().on_screen.to_owned();
    let screen_needs = chapters.iter().map(chapter_screen_needs).chain([challenge_needs]).collect();
    Ok(GeneratedLesson { entry, screen_needs })
}

/// Collects all errors, so that an author sees them at once.
fn all_or_errors<T>(results: impl Iterator<Item = Result<T, String>>) -> Result<Vec<T>, String> {
    let (mut values, mut errors) = (Vec::new(), Vec::new());
    for result in results {
        match result {
            Ok(value) => values.push(value),
            Err(error) => errors.push(error),
        }
    }
    if errors.is_empty() { Ok(values) } else { Err(errors.join("\n")) }
}

fn generate_all(english_texts: &BTreeMap<String, LessonText>) -> Result<Vec<GeneratedLesson>, String> {
    let lessons = lessons::ALL.iter().enumerate().map(|(index, (folder, plan))| {
        // A lesson with a successor has been replaced by it. It leads to that successor, and other lessons skip it.
        let next_listed = lessons::ALL[index + 1..].iter().find(|(_, plan)| plan.successor.is_none());
        let next_lesson_id =
            plan.successor.or(next_listed.map(|&(folder, _)| folder)).map(lesson_id).unwrap_or_default();
        let name = lesson_id(folder);
        generate_lesson(name.clone(), plan, next_lesson_id, &english_texts[&name])
            .map_err(|error| format!("{folder}: {error}"))
    });
    all_or_errors(lessons.chain(scenarios::ALL.map(|name| Ok(generate_scenario(name)))))
}

fn lesson_text(folder: &str, plan: &LessonPlan, language: &Language) -> Result<LessonText, String> {
    let successor = plan.successor.map(|name| {
        let title = text::lesson(&name.replace('-', "_"), language)?.title;
        Ok::<_, String>(Successor { name: name.to_owned(), title })
    });
    Ok(LessonText { successor: successor.transpose()?, ..text::lesson(folder, language)? })
}

fn texts(language: &Language) -> Result<BTreeMap<String, LessonText>, String> {
    let lessons =
        lessons::ALL.iter().map(|(folder, plan)| Ok((lesson_id(folder), lesson_text(folder, plan, language)?)));
    Ok(all_or_errors(lessons)?.into_iter().chain(text::scenarios(language)?).collect())
}

fn compact_json(value: &impl Serialize) -> String {
    serde_json::to_string(value).expect("plain data")
}

fn pretty_json(value: &impl Serialize) -> String {
    serde_json::to_string_pretty(value).expect("plain data") + "\n"
}

/// The path and content of each generated lesson file.
///
/// # Errors
/// A line for each lesson whose script, challenge or text is faulty.
pub fn lessons() -> Result<Vec<(String, String)>, String> {
    let mut files = Vec::new();
    for language in LANGUAGES {
        files.push((format!("lessons/{}.json", language.code), pretty_json(&texts(language)?)));
    }
    let english = &LANGUAGES[0];
    let lessons = generate_all(&texts(english)?)?;
    let lessons_with_needs = lessons.iter().filter(|lesson| !lesson.screen_needs.is_empty());
    let screen_needs: BTreeMap<_, _> =
        lessons_with_needs.map(|lesson| (&lesson.entry.name, &lesson.screen_needs)).collect();
    // One line for each lesson keeps the differences between versions readable.
    let lines: Vec<String> = lessons.iter().map(|lesson| compact_json(&lesson.entry)).collect();
    files.extend([
        ("lessons/all.json".to_owned(), format!("[\n{}\n]\n", lines.join(",\n"))),
        ("src/app/stage/run/model/references.json".to_owned(), pretty_json(&screen_needs)),
    ]);
    Ok(files)
}
