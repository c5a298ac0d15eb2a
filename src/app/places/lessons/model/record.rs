//! The student's record across lessons: which were seen, which challenges were solved, and which questions were missed.
//!
//! A [`Course`] is a lesson that is being played.

use crate::app::common::model::environment::PageEnvironment;
use crate::app::places::assignments::model::challenges;
use crate::app::places::practice::model::run_score::RunScore;
use crate::app::stage::run::model::lesson_player::{FINISHED_LESSONS_KEY, finished_lessons};
use crate::lesson::challenge::Outcome;
use crate::lesson::{Course, Lesson, LessonStart, Stage, StudentResponse, path};
use crate::session::Session;
use crate::text::Failure;

const SOLVED_KEY: &str = "solved.1";
const MISSED_KEY: &str = "missed.1";

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StudentRecord {
    /// The names of the lessons that the student has read to the end, not counting their challenges.
    seen_lessons: Vec<String>,
    /// The names of the lessons whose challenge the student has solved.
    solved_lessons: Vec<String>,
    /// Each as `lesson:chapter:variant`, counted from 0. A `?` after the chapter means its follow-up question.
    missed_question_ids: Vec<String>,
    /// The best score in *Play a node*, the practice problem that is a step of the [learning
    /// path](crate::lesson::path).
    pub run_score: Option<RunScore>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LessonStatus {
    New,
    Seen,
    Solved,
}

fn load_list(storage_key: &str, environment: &dyn PageEnvironment) -> Vec<String> {
    environment.item(storage_key).unwrap_or_default().split_whitespace().map(str::to_owned).collect()
}

impl StudentRecord {
    pub fn load(environment: &dyn PageEnvironment) -> Self {
        let mut seen_lessons = finished_lessons(environment);
        let run_score = RunScore::load(environment);
        // The practice step of the path counts as seen once it has a score.
        seen_lessons.extend(run_score.map(|_| path::PLAY_A_NODE.to_owned()));
        Self {
            seen_lessons,
            solved_lessons: load_list(SOLVED_KEY, environment),
            missed_question_ids: load_list(MISSED_KEY, environment),
            run_score,
        }
    }

    pub fn status(&self, lesson: &Lesson) -> LessonStatus {
        self.step_status(&lesson.name)
    }

    /// The status of a lesson by its name, or of the practice step of the path.
    pub fn step_status(&self, name: &str) -> LessonStatus {
        let is_listed_in = |names: &[String]| names.iter().any(|other| other == name);
        if is_listed_in(&self.solved_lessons) {
            LessonStatus::Solved
        } else if is_listed_in(&self.seen_lessons) {
            LessonStatus::Seen
        } else {
            LessonStatus::New
        }
    }

    /// The first new step of the path; `None` once the student has reached its end.
    pub fn next_step(&self) -> Option<&'static str> {
        // A student who has skipped the first steps is not sent back to them.
        let first_visited_index =
            path::STEPS.iter().position(|step| self.step_status(step) != LessonStatus::New).unwrap_or(0);
        path::STEPS[first_visited_index..].iter().copied().find(|step| self.step_status(step) == LessonStatus::New)
    }

    /// The lesson, the chapter and the text of each missed question. It opens in the lesson's next variant, so that the
    /// student cannot simply repeat the answer.
    pub fn missed_questions<'a>(&self, lessons: &'a [Lesson]) -> Vec<(&'a Lesson, LessonStart, &'a str)> {
        let parse_item = |item: &String| {
            let (lesson_name, rest) = item.split_once(':')?;
            let (chapter, variant) = rest.split_once(':')?;
            let lesson = lessons.iter().find(|lesson| lesson.name == lesson_name)?;
            let (is_follow_up, chapter) =
                (chapter.ends_with('?'), chapter.trim_end_matches('?').parse::<usize>().ok()?);
            let wording = if is_follow_up {
                &lesson.chapters.get(chapter)?.follow_up.as_ref()?.wording
            } else {
                &lesson.chapters.get(chapter)?.wording
            };
            let variant = variant.parse::<usize>().ok()?.wrapping_add(1).checked_rem(lesson.variants.len())?;
            Some((lesson, LessonStart { variant, chapter, has_class: false }, wording.asks.as_str()))
        };
        self.missed_question_ids.iter().filter_map(parse_item).collect()
    }
}

/// Adds the current chapter's result to the record, once its correct answer is shown.
pub fn update_record(course: &Course, environment: &mut dyn PageEnvironment) {
    let lesson_name = course.name().to_owned();
    if course.has_only_challenges_left() {
        let mut seen_lessons = finished_lessons(environment);
        if !seen_lessons.contains(&lesson_name) {
            seen_lessons.push(lesson_name.clone());
            environment.set_item(FINISHED_LESSONS_KEY, Some(&seen_lessons.join(" ")));
        }
    }

    let (Stage::Shown(response), (correct_answer, is_correct)) = (course.stage(), course.outcome()) else { return };
    let chapter = course.chapter_index();
    let question_prefix = format!("{lesson_name}:{chapter}{}:", if course.is_at_follow_up() { "?" } else { "" });
    let item = format!("{question_prefix}{}", course.variant());
    // A solved challenge joins the solved list. A question joins the missed list after a wrong answer, and leaves it
    // after a correct one. Not recorded are the introductory story, ungraded tasks, questions without a correct answer,
    // and answers given in front of a class. `Did` means that a task was solved.
    let (storage_key, item, belongs_on_list) = match response {
        _ if course.story().is_some() => return,
        StudentResponse::Did if course.graded_attempt().is_some() => (SOLVED_KEY, lesson_name, true),
        _ if response == StudentResponse::Did || correct_answer.is_none() || course.start().has_class => return,
        _ => (MISSED_KEY, item, !is_correct),
    };
    let mut items = load_list(storage_key, environment);
    // A student who has missed a question has seen its answer, so only another variant can take it off the list.
    if items.contains(&item) {
        return;
    }
    let count_before = items.len();
    items.retain(|stored_item| !stored_item.starts_with(&question_prefix));
    if belongs_on_list || items.len() != count_before {
        items.extend(belongs_on_list.then_some(item));
        environment.set_item(storage_key, Some(&items.join(" ")));
    }
}

/// Hands the solution of an assigned challenge to its assignment. `owner` identifies the assignment and the student.
pub fn hand_in(
    course: &Course,
    session: &Session,
    owner: Option<&str>,
    environment: &mut dyn PageEnvironment,
) -> Result<(), Failure> {
    let Some((attempt, owner)) = course.graded_attempt().zip(owner) else { return Ok(()) };
    // A solved run may have been rewound since.
    let solution = || {
        let run = (course.stage() == Stage::Shown(StudentResponse::Did)).then(|| session.detached().run());
        run.filter(|run| attempt.challenge.replay(run) == Some(Outcome::Solved))
    };
    challenges::save_solution(course.name(), owner, solution, environment)
}
