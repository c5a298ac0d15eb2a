//! Renders a [challenge](crate::lesson::challenge::Challenge) as one of the numbered problems of an assignment. It
//! states the task, and links to the lesson in which the student solves it.

use crate::app::common::model::route::Subject;
use crate::app::common::ui::address;
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::places::assignments::model::assignment::{Assignment, ChallengeFormat, challenge_key};
use crate::app::places::assignments::model::challenges::challenge_lesson;
use crate::app::places::assignments::model::solve::SolveMsg;
use crate::app::places::assignments::model::student_id::StudentId;
use crate::app::places::assignments::model::work::StudentWork;
use crate::app::places::practice::model::AnswerMsg;
use crate::label;
use crate::lesson::{Lesson, LessonStart};
use yew::prelude::*;

/// The challenge's task. If its starting situation varies, this is the general wording that fits every case.
pub fn task_text(assignment: &Assignment, lesson: &Lesson) -> String {
    if assignment.is_varied() { lesson.notes.template.general_task() } else { lesson.notes.challenge.asks.clone() }
}

/// The URL of a lesson's challenge, which follows its last chapter. A hash of the student's id selects the lesson's
/// variant.
pub fn challenge_link(work: &StudentWork, lesson: &Lesson) -> Option<String> {
    let variant = (challenge_key(work.student_id.key()) as usize).checked_rem(lesson.variants.len())?;
    let start = LessonStart { variant, chapter: lesson.chapters.len(), has_class: false };
    Some(address::of(Subject::chapter(&lesson.name, start)))
}

/// Says how many hints and solutions the student has used, and how many attempts failed, if that was recorded.
pub fn help_usage_text(help_counts: &[usize]) -> String {
    match *help_counts {
        [hints, solutions] => label!("challenge-help", hints = hints, solutions = solutions),
        [hints, solutions, failures] => {
            label!("assignment-help-and-failures", hints = hints, solutions = solutions, failures = failures)
        }
        _ => String::new(),
    }
}

/// Renders the assignment's challenge at `challenge_index`, which counts only the challenges. Any click or focus sends
/// [`SolveMsg::ClaimChallenges`], so that a new tab offers to continue as this student.
pub fn challenge_problem(
    work: &StudentWork,
    challenge_index: usize,
    caption: String,
    next_label: String,
    lessons: &[Lesson],
    send: &Callback<SolveMsg>,
) -> Html {
    let Some(lesson) = challenge_lesson(work.assignment.challenge_keys()[challenge_index], lessons) else {
        return Html::default();
    };
    let is_unsolved = work.solution_links[challenge_index].is_empty();
    let recording_note = match work.assignment.format {
        ChallengeFormat::WithFailures => label!("assignment-failures-recorded"),
        _ => label!("assignment-help-recorded"),
    };
    html! {
        <main
            class="assignment"
            onpointerdown={send.reform(|_| SolveMsg::ClaimChallenges)}
            onfocusin={send.reform(|_| SolveMsg::ClaimChallenges)}
        >
            <p class="note">
                { caption }
                { " · " }
                { label!(if is_unsolved { "assignment-unsolved" } else { "lessons-solved" }) }
            </p>
            <h1 tabindex="-1">{ task_text(&work.assignment, lesson) }</h1>
            <p>{ label!("assignment-challenge-about", lesson = lesson.title.clone()) }</p>
            if let Some(help_counts) = work.help_counts.get(challenge_index) {
                <p class="note">
                    { label!("name-sentences", first = recording_note, second = help_usage_text(help_counts)) }
                </p>
            }
            <p
                class="do"
            >
                if is_unsolved {
                    <Button kind={ButtonKind::Primary} href={challenge_link(work, lesson)}>
                        { label!("challenge-start") }
                    </Button>
                }
                <Button
                    kind={ButtonKind::primary_if(!is_unsolved)}
                    onclick={send.reform(|_| SolveMsg::Answer(AnswerMsg::Next))}
                >
                    { next_label }
                </Button>
            </p>
        </main>
    }
}

/// Takes the place of a challenge's card until the user has said whether they are the student who last worked on it.
pub fn student_question(student_id: &StudentId, on_answer: &Callback<bool>) -> Html {
    let id = student_id.display_text();
    html! {
        <section class="lesson" tabindex="-1" aria-label={label!("assignment-id")}>
            <div class="question" data-announce="true">
                <h1 class="headline" tabindex="-1">{ label!("assignment-ask-student", id = id.clone()) }</h1>
                <p class="says">{ label!("assignment-ask-student-about", id = id.clone()) }</p>
            </div>
            <p class="do">
                <Button onclick={on_answer.reform(|_| true)}>{ label!("assignment-continue-as", id = id) }</Button>
                <Button onclick={on_answer.reform(|_| false)}>{ label!("assignment-only-practise") }</Button>
            </p>
        </section>
    }
}
