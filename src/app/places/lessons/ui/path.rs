//! Renders the [learning path](crate::lesson::path), the numbered steps that a beginner should take: its list, the
//! suggestion of the next step, and the summary at its end. Every step is a lesson, except for the practice problem
//! *Play a node*.

use super::hits;
use crate::app::common::model::next_step::NextStep;
use crate::app::common::model::route::{Route, Screen, Subject};
use crate::app::common::ui::address;
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::places::lessons::model::record::{LessonStatus, StudentRecord};
use crate::app::places::practice::model::run_score::RunScore;
use crate::app::places::practice::model::{Request, kind_name};
use crate::app::stage::story::ui::chapter_url;
use crate::label;
use crate::lesson::{Lesson, LessonStart, path, story};
use crate::practice::Kind;
use crate::report::wording::language;
use yew::prelude::*;

const PRACTICE_MINUTES: u8 = 8;
/// How many missed questions or unsolved challenges are listed before the rest are collapsed.
const VISIBLE_ITEMS_MAX: usize = 3;

fn find_lesson<'a>(lessons: &'a [Lesson], step_name: &str) -> Option<&'a Lesson> {
    lessons.iter().find(|lesson| lesson.name == step_name)
}

/// The title of a step. The one step that is not a lesson is *Play a node*.
fn step_title(lessons: &[Lesson], step_name: &str) -> String {
    find_lesson(lessons, step_name).map_or_else(|| kind_name(Kind::Node), |lesson| lesson.title.clone())
}

fn lessons_with_challenges(lessons: &[Lesson]) -> impl Iterator<Item = &Lesson> {
    path::STEPS
        .into_iter()
        .filter_map(|step_name| find_lesson(lessons, step_name))
        .filter(|lesson| lesson.challenge.is_some())
}

fn solved_count_text(lessons: &[Lesson], student_record: &StudentRecord) -> String {
    let solved_count =
        lessons_with_challenges(lessons).filter(|lesson| student_record.status(lesson) == LessonStatus::Solved).count();
    label!("lessons-solved-count", solved = solved_count, count = lessons_with_challenges(lessons).count())
}

/// The URL of a chapter. If the current URL hides the answers for use in class, so does this one.
pub(super) fn lesson_chapter_url(lesson: &Lesson, start: LessonStart) -> String {
    let has_class = matches!(address::current().subject, Subject::Lesson(link) if link.hides_answers);
    address::of(Subject::chapter(&lesson.name, LessonStart { has_class, ..start }))
}

/// The duration of a lesson, and how far the student has come.
pub(super) fn lesson_details(lesson: &Lesson, status: LessonStatus) -> Html {
    html! {
        <small>
            { language().minutes(lesson.minutes) }
            if status == LessonStatus::Seen {
                { " · " }
                { label!("lessons-seen") }
            }
            if status == LessonStatus::Solved {
                { " · " }
                <span class="solved">{ label!("lessons-solved") }</span>
            }
        </small>
    }
}

fn practice_details(score: Option<RunScore>) -> Html {
    html! {
        <small>
            { language().minutes(PRACTICE_MINUTES) }
            if let Some(RunScore { correct, total }) = score {
                { " · " }
                <span class="solved">{ label!("lessons-run-score", correct = correct, total = total) }</span>
            }
        </small>
    }
}

fn step_cards(step_names: &[&str], lessons: &[Lesson], student_record: &StudentRecord) -> Html {
    let card = |(step_name, number): (&str, usize)| {
        html! {
            <li>
                <Button kind={ButtonKind::Card} href={address::of_step(&NextStep::of_path(Some(step_name)))}>
                    <span class="lesson-number">{ number }</span>
                    <b>{ step_title(lessons, step_name) }</b>
                    if let Some(lesson) = find_lesson(lessons, step_name) {
                        { lesson_details(lesson, student_record.status(lesson)) }
                    } else {
                        { practice_details(student_record.run_score) }
                    }
                </Button>
            </li>
        }
    };
    html! {
        <ol class={classes!("cards", "course", (step_names == path::STEPS).then_some("path"))}>
            { for step_names.iter().copied().zip(1..).map(card) }
        </ol>
    }
}

/// The steps of the path, and links to the parts of the introductory story. `None` until the lessons have loaded.
pub(super) fn path_section(lessons: &[Lesson], student_record: &StudentRecord) -> Option<Html> {
    let story = find_lesson(lessons, story::NAME)?.story.as_ref()?;
    let story_part_item = |(index, title): (usize, &String)| {
        html! {
            <li>
                <a href={chapter_url(story.start_of(index))}>{ title.clone() }</a>
            </li>
        }
    };
    Some(html! {
        <section>
            <div>
                <h2>{ label!("lessons-path") }</h2>
                <p class="note">
                    { label!("lessons-path-about") }
                    { " " }
                    <a href={address::of_lesson(story::TOUR)}>{ label!("tour-offer") }</a>
                </p>
            </div>
            <div>
                { step_cards(&path::STEPS, lessons, student_record) }
                <details class="elective story-parts">
                    <summary>{ label!("lessons-story-parts") }</summary>
                    <ol>{ for story.text.parts.iter().enumerate().map(story_part_item) }</ol>
                </details>
            </div>
        </section>
    })
}

pub(super) fn kraft_section(lessons: &[Lesson], student_record: &StudentRecord) -> Html {
    html! {
        <section id="kraft-lessons" tabindex="-1" aria-label={label!("lessons-kraft-course")}>
            <div>
                <h2>{ label!("lessons-kraft-course") }</h2>
                <p class="note">{ label!("lessons-offer-kraft") }</p>
            </div>
            { step_cards(&path::KRAFT_LESSONS, lessons, student_record) }
        </section>
    }
}

pub(super) fn next_step_card(lessons: &[Lesson], student_record: &StudentRecord) -> Html {
    let step_name = student_record.next_step();
    let (heading, button_text) = match step_name {
        Some(step_name) => (step_title(lessons, step_name), label!("lessons-next-lesson")),
        None => (label!("lessons-path-end"), label!("lessons-see-summary")),
    };
    html! {
        if !lessons.is_empty() {
            <div class="card open-lesson">
                <p>
                    <b>{ heading }</b>
                    <small>{ solved_count_text(lessons, student_record) }</small>
                </p>
                <Button kind={ButtonKind::Primary} href={address::of_step(&NextStep::of_path(step_name))}>
                    { button_text }
                </Button>
            </div>
        }
    }
}

pub(super) fn missed_questions(lessons: &[Lesson], student_record: &StudentRecord) -> Html {
    let link = |(lesson, start, question): (&Lesson, LessonStart, &str)| {
        hits::link(lesson_chapter_url(lesson, start), question.to_owned(), lesson.title.clone())
    };
    let links = student_record.missed_questions(lessons).into_iter().map(link).collect();
    hits::section(label!("lessons-missed"), links, VISIBLE_ITEMS_MAX)
}

fn unsolved_challenges(lessons: &[Lesson], student_record: &StudentRecord) -> Html {
    let link = |lesson: &Lesson| {
        // The challenge comes after the last chapter.
        let start = LessonStart { chapter: lesson.chapters.len(), ..LessonStart::default() };
        hits::link(lesson_chapter_url(lesson, start), lesson.notes.template.general_task(), lesson.title.clone())
    };
    let unsolved_lessons =
        lessons_with_challenges(lessons).filter(|lesson| student_record.status(lesson) == LessonStatus::Seen);
    hits::section(label!("lessons-open-challenges"), unsolved_lessons.map(link).collect(), VISIBLE_ITEMS_MAX)
}

/// What a student can do after the path: practise, check the logs of their own Raft, or study KRaft.
fn suggestions() -> Html {
    let check_logs_route = Route { screen: Some(Screen::CheckLogs), ..address::current().to_subject(Subject::Sandbox) };
    let suggestion_card = |(href, heading, description): (String, String, String)| {
        html! {
            <li>
                <Button kind={ButtonKind::Card} {href}>
                    <b>{ heading }</b>
                    <small>{ description }</small>
                </Button>
            </li>
        }
    };
    let cards = [
        (address::of(Request::of(Kind::OFFERED[0])), label!("practice-title"), label!("lessons-offer-practice")),
        (address::url(&check_logs_route), label!("lessons-offer-lab"), label!("lessons-offer-lab-about")),
        (address::of_lesson(path::KRAFT_LESSONS[0]), label!("lessons-kraft-course"), label!("lessons-offer-kraft")),
    ];
    html! { <ul class="cards offers">{ for cards.map(suggestion_card) }</ul> }
}

pub fn path_summary(lessons: &[Lesson], student_record: &StudentRecord) -> Html {
    html! {
        <>
            <div class="lessons-heading">
                <h1 class="headline" tabindex="-1">{ label!("lessons-path-end") }</h1>
            </div>
            if !lessons.is_empty() {
                <section>
                    <div>
                        <h2>{ label!("lessons-your-progress") }</h2>
                        <p class="note">{ solved_count_text(lessons, student_record) }</p>
                    </div>
                    { step_cards(&path::STEPS, lessons, student_record) }
                </section>
                { unsolved_challenges(lessons, student_record) }
                { missed_questions(lessons, student_record) }
                <section>
                    <div>
                        <h2>{ label!("lessons-what-next") }</h2>
                    </div>
                    { suggestions() }
                </section>
            }
        </>
    }
}
