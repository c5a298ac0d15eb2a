//! The student's record across lessons: which were seen, which challenges were solved, and which questions were missed.

use crate::app::common::model::environment::{PageEnvironment, Slot};
use crate::app::places::assignments::model::challenges;
use crate::app::places::practice::model::run_score::RunScore;
use crate::app::stage::run::model::course::finished_lessons;
use crate::lesson::challenge::Outcome;
use crate::lesson::unit::Unit;
use crate::lesson::{Course, LessonStart, Stage, StudentResponse, path};
use crate::session::Session;
use crate::text::Failure;

const SOLVED: &str = "solved.1";
const MISSED: &str = "missed.1";

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Record {
    seen: Vec<String>,
    solved: Vec<String>,
    /// Each as `lesson:chapter:variant`, counted from 0. A `?` after the chapter means its follow-up question.
    missed: Vec<String>,
    /// The best score in *Play a node*, the practice problem that is a step of the [learning
    /// path](crate::lesson::path).
    pub run_score: Option<RunScore>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    New,
    Seen,
    Solved,
}

fn words(key: &str, outside: &dyn PageEnvironment) -> Vec<String> {
    outside.item(key).unwrap_or_default().split_whitespace().map(str::to_owned).collect()
}

impl Record {
    pub fn load(outside: &dyn PageEnvironment) -> Self {
        let mut seen = finished_lessons(outside);
        let run_score = RunScore::load(outside);
        seen.extend(run_score.map(|_| path::PLAY_A_NODE.to_owned()));
        Self { seen, solved: words(SOLVED, outside), missed: words(MISSED, outside), run_score }
    }

    pub fn status(&self, unit: &Unit) -> Status {
        self.step_status(&unit.lesson.name)
    }

    /// The status of a lesson by its name, or of the practice step of the path.
    pub fn step_status(&self, name: &str) -> Status {
        let has = |names: &[String]| names.iter().any(|other| other == name);
        if has(&self.solved) {
            Status::Solved
        } else if has(&self.seen) {
            Status::Seen
        } else {
            Status::New
        }
    }

    /// The first new step of the path; `None` once the student has reached its end.
    pub fn next_step(&self) -> Option<&'static str> {
        // A student who has begun with a lesson is not sent back to the story.
        let begun = path::STEPS.iter().position(|step| self.step_status(step) != Status::New).unwrap_or(0);
        path::STEPS[begun..].iter().copied().find(|step| self.step_status(step) == Status::New)
    }

    /// The lesson, the chapter and the text of each missed question. It opens in the lesson's next variant, so that the
    /// student cannot simply repeat the answer.
    pub fn missed<'a>(&self, all: &'a [Unit]) -> Vec<(&'a Unit, LessonStart, &'a str)> {
        let read = |word: &String| {
            let (name, rest) = word.split_once(':')?;
            let (chapter, variant) = rest.split_once(':')?;
            let unit = all.iter().find(|unit| unit.lesson.name == name)?;
            let (is_follow_up, chapter) =
                (chapter.ends_with('?'), chapter.trim_end_matches('?').parse::<usize>().ok()?);
            let words = if is_follow_up {
                &unit.follow_ups.get(chapter)?.as_ref()?.words
            } else {
                unit.words.chapters.get(chapter)?
            };
            let variant = variant.parse::<usize>().ok()?.wrapping_add(1).checked_rem(unit.lesson.variants.len())?;
            Some((unit, LessonStart { variant, chapter, has_class: false }, words.asks.as_str()))
        };
        self.missed.iter().filter_map(read).collect()
    }
}

/// Adds the current chapter's result to the record.
pub fn update_record(course: &Course, outside: &mut dyn PageEnvironment) {
    let name = course.name().to_owned();
    if course.has_only_challenges_left() {
        let mut seen = finished_lessons(outside);
        if !seen.contains(&name) {
            seen.push(name.clone());
            outside.write(Slot::Lessons, &seen.join(" "));
        }
    }

    let (Stage::Shown(guess), (answer, is_correct)) = (course.stage(), course.outcome()) else { return };
    let chapter = course.chapter_index();
    let question = format!("{name}:{chapter}{}:", if course.is_at_follow_up() { "?" } else { "" });
    let word = format!("{question}{}", course.variant());
    let (key, word, is_added) = match guess {
        _ if course.story().is_some() => return,
        StudentResponse::Did if course.graded_attempt().is_some() => (SOLVED, name, true),
        _ if guess == StudentResponse::Did || answer.is_none() || course.start().has_class => return,
        _ => (MISSED, word, !is_correct),
    };
    let mut all = words(key, outside);
    // Correcting an answer that was just revealed does not settle the question; another variant does.
    if all.contains(&word) {
        return;
    }
    let count = all.len();
    all.retain(|it| !it.starts_with(&question));
    if is_added || all.len() != count {
        all.extend(is_added.then_some(word));
        outside.set_item(key, Some(&all.join(" ")));
    }
}

/// Hands the solution of an assigned challenge to its assignment.
pub fn hand_in(
    course: &Course,
    session: &Session,
    student: Option<&str>,
    outside: &mut dyn PageEnvironment,
) -> Result<(), Failure> {
    let Some((attempt, student)) = course.graded_attempt().zip(student) else { return Ok(()) };
    // A solved run may have been rewound since.
    let solution = || {
        let run = (course.stage() == Stage::Shown(StudentResponse::Did)).then(|| session.detached().run());
        run.filter(|run| attempt.challenge.replay(run) == Some(Outcome::Solved))
    };
    challenges::record(course.name(), student, solution, outside)
}
