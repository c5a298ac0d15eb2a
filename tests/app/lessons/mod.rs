//! The committed lessons and rule demos match their scripts in `crates/course/`, and the text fits the chapters.

mod answers;
mod beats;
mod cases;
pub mod challenges;
mod course;
pub mod glossary;
mod released;
mod story;

use raftwerk::internal::explain::ClusterState;
use raftwerk::internal::lesson::{
    self, Chapter, ChapterWording, Course, Lesson, LessonStart, Question, StudentResponse, Timing,
};
use raftwerk::internal::page::text_columns;
use raftwerk::internal::text::LANGUAGES;
use raftwerk::raft::ReplicaSet;
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk_course::{demos, files, generate};
use std::collections::BTreeMap;

/// The most words on display at once.
const WORDS_MAX: usize = 55;
const BEATS_SHOWN: usize = 3;

/// Whatever the variant, each question has an answer, and only one unless several nodes are right.
fn check_answers(lesson: &Lesson) {
    for (place, chapter) in lesson.chapters.iter().enumerate() {
        for (variant, timing) in lesson.variants.iter().zip(&chapter.timings) {
            let Some(question) = &chapter.question else { continue };
            let Timing { position: begins, answer_position: shown, .. } = *timing;
            let session = variant.at(chapter, shown.unwrap_or(begins)).expect("a good run");
            let what = format!("{}, chapter {}, seed {}", lesson.name, place + 1, variant.seed);
            match question {
                // The text decides the answer.
                Question::Choices(all) if all.is_empty() => {}

                Question::Choices(all) => {
                    let holding = all.iter().filter(|&&condition| session.holds(condition, 0)).count();
                    let has_none = chapter.wording.choices.len() > all.len();
                    assert!(holding == 1 || holding == 0 && has_none, "{what}: exactly one choice is true");
                }
                // Nobody can do it: the lesson has no way either.
                Question::Task(_) if shown.is_none() => {}
                // The student builds the run.
                Question::Majority(_) => {}
                Question::Task(all) => {
                    let is_done = |session: &Session| all.iter().all(|&condition| session.holds(condition, begins));
                    assert!(
                        !is_done(&variant.at(chapter, begins).expect("a good run")),
                        "{what}: the task is still to be done"
                    );
                    assert!(is_done(&session), "{what}: the lesson's own way does it");
                }
                Question::Node(condition) => {
                    let found = session.sim().ids().any(|id| session.holds(condition.of(id), 0));
                    assert!(found, "{what}: some node is the answer");
                }
            }
        }
    }
}

/// The opening of a chapter, in the parts that are on display together.
fn openings(said: &ChapterWording, has_beats: bool) -> Vec<String> {
    let (beats, rule) = said.says.split_once("Rule:").unwrap_or((&said.says, ""));
    let all: Vec<_> = beats.trim().lines().collect();
    let shown = if has_beats { all.len().min(BEATS_SHOWN) } else { all.len() };
    let mut parts: Vec<_> = all.windows(shown).map(|sentences| sentences.join(" ")).collect();
    *parts.last_mut().unwrap() += &format!(" {} {rule}", said.asks);
    parts
}

fn check_words(lesson: &Lesson) {
    for (place, chapter @ Chapter { wording: said, .. }) in lesson.chapters.iter().enumerate() {
        let what = format!("{}, chapter {}", lesson.name, place + 1);
        let has_beats = !chapter.timings[0].beats.opening.is_empty();
        for text in openings(said, has_beats).into_iter().chain([said.then.clone()]) {
            let count = text.split_whitespace().count();
            assert!(count <= WORDS_MAX, "{what}: {count} words");
        }
        assert_eq!(chapter.question.is_some(), !said.asks.is_empty(), "{what}: a question has words");
        assert_eq!(
            chapter.question.is_some(),
            !said.then.is_empty(),
            "{what}: questions and tasks have a `then`, nothing else does"
        );
        let choices = match &chapter.question {
            Some(Question::Choices(all)) if all.is_empty() => 3..=3,
            Some(Question::Choices(all)) => all.len()..=all.len() + 2,
            _ => 0..=0,
        };
        assert!(choices.contains(&said.choices.len()), "{what}: each choice has words, and perhaps none of them");
    }
}

/// Whoever only presses the one button gets to the end.
fn check_course(lesson: &Lesson) {
    let mut course = Course::new(lesson, LessonStart::default()).expect("its files fit each other");
    loop {
        if course.is_open() && course.attempt().is_none() {
            course.guess(StudentResponse::ShowMe);
            let mut session = course.open().expect("a good run");
            while session.position() < course.position() && session.step() {}
            course.arrive(&session);
        }
        if !course.go_on() {
            break;
        }
    }
    assert_eq!(course.place().0 + 1, lesson.step_count());
}

/// With the scenarios.
pub fn all_lessons(code: &str) -> Vec<Lesson> {
    let lessons = Lesson::read_all(&files::read("lessons/all.json"), &files::read(format!("lessons/{code}.json")));
    lessons.expect("each lesson has a text with as many chapters")
}

#[test]
fn every_claim_holds_and_the_generated_files_are_current() {
    for (name, content) in generate::lessons().unwrap().into_iter().chain(demos::generate()) {
        files::check(name, &content);
    }
}

#[test]
fn every_lesson_fits_its_text_and_can_be_completed() {
    for lesson in all_lessons("en") {
        if let Some(walkthrough) = lesson::walkthrough::Walkthrough::from_link(&lesson.scenario_link()).unwrap() {
            assert!(
                walkthrough.steps.iter().map(|step| &step.note).eq(lesson.chapters.iter().map(|it| &it.wording.says))
            );
            continue;
        }
        if lesson.is_scenario() {
            let run = Run::from_link(&lesson.thumbnail_link).expect("a valid link").expect("a link");
            assert_eq!(lesson.title, run.title, "lessons/en.json, {}", lesson.name);
            continue;
        }
        check_words(&lesson);
        check_answers(&lesson);
        check_course(&lesson);
    }
}

#[test]
fn every_lesson_is_translated() {
    for language in LANGUAGES {
        translated(language.code, &all_lessons(language.code), &all_lessons("en"));
    }
}

/// A language says the same lessons with words of its own, which fit their places.
fn translated(code: &str, all: &[Lesson], english: &[Lesson]) {
    let texts = |code: &str| -> BTreeMap<String, serde_json::Value> {
        serde_json::from_str(&files::read(format!("lessons/{code}.json"))).unwrap()
    };
    assert!(texts(code).keys().eq(texts("en").keys()), "lessons/{code}.json has the same lessons as lessons/en.json");
    for (own @ Lesson { name, .. }, english) in all.iter().zip(english) {
        assert_eq!(own.chapters.len(), english.chapters.len(), "lessons/{code}.json, {name}");
        for (Chapter { wording: own, .. }, Chapter { wording: english, .. }) in
            own.chapters.iter().zip(&english.chapters)
        {
            let has = |it: &ChapterWording| [&it.says, &it.asks, &it.then].map(String::is_empty);
            let is_same = has(own) == has(english) && own.choices.len() == english.choices.len();
            assert!(is_same, "lessons/{code}.json, {name} lacks a text: {}", english.says);
            let fits = text_columns(&own.says) <= 1.25 * text_columns(&english.says).max(60.0);
            assert!(fits, "lessons/{code}.json, {name} is too long for its place: {}", own.says);
        }
    }
}

#[test]
fn a_headline_that_has_a_lesson_finds_it() {
    let states =
        [ClusterState::Leaders(Vec::new()), ClusterState::SplitVote { candidates: ReplicaSet::default(), epoch: 1 }];
    let english = all_lessons("en");
    for state in states {
        let name = state.lesson().expect("it has a lesson");
        assert!(english.iter().any(|lesson| lesson.name == name), "{name}");
    }
}
