//! The lessons: each is played by its script here, which checks every claim and writes its file. `cargo xtask fix` writes them anew.
//!
//! A seed on which a claim does not hold is no variant of the lesson. Whatever its variant, exactly one choice of a question is true.
#![cfg(not(target_arch = "wasm32"))]

mod clients;
mod faults;
mod first_hour;
mod kafka;
#[path = "../common/plain.rs"]
mod plain;
mod rules;
mod script;

use plain::plain;
use raftwerk::explain::{Headline, Write};
use raftwerk::lesson::{Chapter, ChapterWords, Course, Guess, Lesson, LessonStart, Question, Variant, Words};
use raftwerk::raft::{ReplicaSet, RoleKind};
use raftwerk::scenario::{from_json, link};
use raftwerk::session::{Condition, Session};
use raftwerk::text::TONGUES;
use raftwerk::view::draw::long;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

/// The most words of a chapter; what follows an answer is counted apart.
const WORDS_MAX: usize = 45;
/// How many variants a lesson has.
const VARIANTS: usize = 12;
/// How many seeds are tried for them.
const SEEDS: u64 = 1_000;

/// The scenarios that have a card below the lessons.
const SCENARIOS: [&str; 7] =
    ["figure-7", "figure-8d", "figure-8e", "chain-of-three", "tails-on-a-triangle", "one-way-out", "bad-network"];

/// A lesson as its script has it.
pub struct Plan {
    /// The name of the lesson.
    pub name: &'static str,
    /// The place of its path.
    pub path: usize,
    /// How many minutes it takes.
    pub minutes: u8,
    /// What its chapters ask and point at.
    pub chapters: fn() -> Vec<Chapter>,
    /// The chapter whose moment stands on its card, from 0.
    pub still: usize,
    /// The seed that everybody sees first, if it is a variant.
    pub seed: u64,
    /// Plays the script; an error says why a seed is no variant.
    pub play: fn(u64) -> Result<Variant, String>,
}

/// A node leads; 0 is any.
pub const fn leads(node: u8) -> Condition {
    Condition::Role { node, role: RoleKind::Leader }
}

/// A node knows that the entry at an offset is committed; 0 is any.
pub const fn committed(node: u8, offset: u64) -> Condition {
    Condition::Committed { node, offset }
}

/// A chapter with a task: all of this is to be brought about by hand.
pub fn task(all: &[Condition]) -> Chapter {
    Chapter { asks: Some(Question::Task(all.to_vec())), ..Chapter::default() }
}

/// A chapter that asks for a node.
pub fn node(condition: Condition, looks_at: &[u8]) -> Chapter {
    Chapter { asks: Some(Question::Node(condition)), looks_at: looks_at.to_vec(), ..Chapter::default() }
}

/// A chapter that offers choices.
pub fn choices(all: &[Condition], looks_at: &[u8]) -> Chapter {
    Chapter { asks: Some(Question::Choices(all.to_vec())), looks_at: looks_at.to_vec(), ..Chapter::default() }
}

/// What a script has made: its runs, and where the chapters stand. `is_kept` says whether no promise is broken in any of them.
pub fn variant(
    seed: u64,
    runs: &[&script::Script],
    places: &[(u64, Option<u64>)],
    is_kept: bool,
) -> Result<Variant, String> {
    script::claim(runs.iter().all(|run| run.is_kept()) == is_kept, "promises are kept, or not")?;
    Ok(Variant { seed, runs: runs.iter().map(|run| run.link()).collect(), places: places.to_vec() })
}

/// A chapter in another run of the lesson: the same script with one thing changed.
pub fn other(chapter: Chapter) -> Chapter {
    Chapter { run: 1, ..chapter }
}

/// A chapter in the third run of the lesson.
pub fn third(chapter: Chapter) -> Chapter {
    Chapter { run: 2, ..chapter }
}

/// A chapter that only tells.
pub fn tells(looks_at: &[u8]) -> Chapter {
    Chapter { looks_at: looks_at.to_vec(), ..Chapter::default() }
}

fn file(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(name)
}

fn check(name: &str, wanted: &str) {
    if std::env::var_os("RAFTWERK_WRITE").is_some() {
        std::fs::write(file(name), wanted).expect("the file can be written");
    }
    let found = std::fs::read_to_string(file(name)).unwrap_or_default();
    assert!(found == wanted, "{name} is old; run `cargo xtask fix`");
}

/// The words of all lessons in a language.
fn words(code: &str) -> BTreeMap<String, Words> {
    let path = file(&format!("lessons/{code}.json"));
    let text = std::fs::read_to_string(&path).unwrap_or_else(|_| panic!("the words are missing: {}", path.display()));
    serde_json::from_str(&text).unwrap_or_else(|error| panic!("lessons/{code}.json: {error}"))
}

fn build(plan: &Plan, next: Option<&Plan>) -> Lesson {
    let others = (1..=SEEDS).filter(|&seed| seed != plan.seed);
    let all = std::iter::once(plan.seed).chain(others).map(|seed| (plan.play)(seed));
    let variants: Vec<Variant> = all.clone().filter_map(Result::ok).take(VARIANTS).collect();
    let why = || all.clone().filter_map(Result::err).next();
    assert!(variants.len() >= 10, "{}: {} variants, {:?}", plan.name, variants.len(), why());
    let next = next.map_or_else(String::new, |next| next.name.to_owned());
    let chapters = (plan.chapters)();
    let (variant, chapter) = (&variants[0], &chapters[plan.still]);
    let still = variant.at(chapter, variant.places[plan.still].0).expect("a good run");
    Lesson {
        name: plan.name.to_owned(),
        path: plan.path,
        minutes: plan.minutes,
        still: plain(&link::encode(&still.record())),
        next,
        chapters,
        variants,
    }
}

/// Whatever the variant, each question has an answer, and only one unless several nodes are right.
fn check_answers(lesson: &Lesson, words: &Words) {
    for variant in &lesson.variants {
        for (place, chapter) in lesson.chapters.iter().enumerate() {
            let Some(question) = &chapter.asks else { continue };
            let (_, shown) = variant.places[place];
            let session = variant.at(chapter, shown.unwrap_or(variant.places[place].0)).expect("a good run");
            let what = format!("{}, chapter {}, seed {}", lesson.name, place + 1, variant.seed);
            match question {
                Question::Choices(all) => {
                    let holding = all.iter().filter(|&&condition| session.holds(condition, 0)).count();
                    let has_none = words.chapters[place].choices.len() > all.len();
                    assert!(holding == 1 || holding == 0 && has_none, "{what}: exactly one choice is true");
                }
                // Nobody can do it: the lesson has no way either.
                Question::Task(_) if shown.is_none() => {}
                Question::Task(all) => {
                    let (begins, _) = variant.places[place];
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

fn check_words(lesson: &Lesson, words: &Words) {
    assert_eq!(lesson.chapters.len(), words.chapters.len(), "{}: as many texts as chapters", lesson.name);
    for (place, (chapter, said)) in lesson.chapters.iter().zip(&words.chapters).enumerate() {
        let what = format!("{}, chapter {}", lesson.name, place + 1);
        for text in [format!("{} {}", said.says, said.asks), said.then.clone()] {
            let count = text.split_whitespace().count();
            assert!(count <= WORDS_MAX, "{what}: {count} words");
        }
        assert_eq!(chapter.asks.is_some(), !said.asks.is_empty(), "{what}: a question has words");
        assert_eq!(
            chapter.asks.is_some(),
            !said.then.is_empty(),
            "{what}: questions and tasks have a `then`, nothing else does"
        );
        let choices = match &chapter.asks {
            Some(Question::Choices(all)) => [all.len(), all.len() + 1],
            _ => [0, 0],
        };
        assert!(choices.contains(&said.choices.len()), "{what}: each choice has words, and perhaps none of them");
    }
}

/// Whoever only presses the one button gets to the end.
fn check_course(lesson: &Lesson, words: &Words) {
    let mut course =
        Course::new(lesson.clone(), words.clone(), LessonStart::default()).expect("its files fit each other");
    loop {
        if course.is_open() {
            course.guess(Guess::ShowMe);
            let mut session = course.open().expect("a good run");
            while session.position() < course.position() && session.step() {}
            course.arrive(&session);
        }
        if !course.go_on() {
            break;
        }
    }
    assert_eq!(course.place().0 + 1, lesson.chapters.len());
}

#[test]
fn every_lesson_is_what_its_script_makes_and_its_claims_hold() {
    let mut lessons = Vec::new();
    let english = words("en");
    let all: Vec<&Plan> =
        [first_hour::ALL, faults::ALL, rules::ALL, kafka::ALL, clients::ALL].into_iter().flatten().collect();
    for (place, plan) in all.iter().enumerate() {
        let lesson = build(plan, all.get(place + 1).copied());
        let words = english.get(plan.name).unwrap_or_else(|| panic!("lessons/en.json lacks {}", plan.name));
        check_words(&lesson, words);
        check_answers(&lesson, words);
        check_course(&lesson, words);
        lessons.push(lesson);
    }
    check("src/lesson/first.json", &(serde_json::to_string(&lessons[0]).expect("plain data") + "\n"));
    for name in SCENARIOS {
        let text = std::fs::read_to_string(file(&format!("scenarios/{name}.json"))).expect("it is there");
        let record = from_json(&text).expect("a good scenario");
        assert_eq!(english.get(name).map(|words| &words.title), Some(&record.title), "lessons/en.json, {name}");
        lessons.push(Lesson {
            name: name.to_owned(),
            path: 5,
            minutes: 0,
            still: link::encode(&record),
            next: String::new(),
            chapters: Vec::new(),
            variants: Vec::new(),
        });
    }
    let lines: Vec<String> = lessons.iter().map(|it| serde_json::to_string(it).expect("plain data")).collect();
    check("lessons/all.json", &format!("[\n{}\n]\n", lines.join(",\n")));
    for tongue in &TONGUES {
        let own = words(tongue.code);
        translated(tongue.code, &own, &english);
        let first = serde_json::to_string_pretty(&own[&lessons[0].name]).expect("plain data");
        check(&format!("locales/{}/first-lesson.json", tongue.code), &(first + "\n"));
    }
}

/// A language says the same lessons with words of its own, which fit their places.
fn translated(code: &str, all: &BTreeMap<String, Words>, english: &BTreeMap<String, Words>) {
    assert!(all.keys().eq(english.keys()), "lessons/{code}.json has the same lessons as lessons/en.json");
    for ((name, own), english) in all.iter().zip(english.values()) {
        assert_eq!(own.chapters.len(), english.chapters.len(), "lessons/{code}.json, {name}");
        for (own, english) in own.chapters.iter().zip(&english.chapters) {
            let has = |it: &ChapterWords| [&it.says, &it.asks, &it.then, &it.button].map(String::is_empty);
            let is_same = has(own) == has(english) && own.choices.len() == english.choices.len();
            assert!(is_same, "lessons/{code}.json, {name} lacks a text: {}", english.says);
            let fits = long(&own.says) <= 1.25 * long(&english.says).max(60.0);
            assert!(fits, "lessons/{code}.json, {name} is too long for its place: {}", own.says);
        }
    }
}

#[test]
fn a_headline_that_has_a_lesson_finds_it() {
    let (need, write) = (3, Write { key: 0, value: 1, offset: 1 });
    let headlines = [
        Headline::Leaders(Vec::new()),
        Headline::TooFew { left: 2, need },
        Headline::Rivals { candidates: ReplicaSet::default(), need },
        Headline::Waits { write, on: 1, need, is_old: false },
        Headline::Waits { write, on: 3, need, is_old: true },
    ];
    let english = words("en");
    for headline in headlines {
        let name = headline.lesson().expect("it has a lesson");
        assert!(english.contains_key(name), "{name}");
    }
}
