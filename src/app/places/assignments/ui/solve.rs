//! Renders a student's pages of an [assignment](crate::app::places::assignments): the form for their id, the problems,
//! and the result to hand in. They show no problem's seed, which would lead to the answer key.

use super::answers::for_student;
use super::copyable::Copyable;
use crate::app::common::ui::bridge::download;
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::number_field::input_value;
use crate::app::places::assignments::model::assignment::Assignment;
use crate::app::places::assignments::model::challenges::is_solved;
use crate::app::places::assignments::model::pages::heading;
use crate::app::places::assignments::model::solve::{SolveMsg, SolvePage};
use crate::app::places::assignments::model::work::StudentWork;
use crate::app::places::assignments::ui::challenge::challenge_problem;
use crate::app::places::practice::ui::exercise::exercise;
use crate::app::places::practice::ui::feedback::next_button;
use crate::label;
use crate::lesson::Lesson;
use yew::prelude::*;

/// The score and the text to hand in. The page links to the challenges, so any click or focus sends
/// [`SolveMsg::ClaimChallenges`], so that a new tab offers to continue as this student.
fn result_page(work: &StudentWork, lessons: &[Lesson], send: &Callback<SolveMsg>) -> Html {
    let (task_count, result_text) = (work.assignment.task_count(), work.result_text());
    let solved_challenges = work
        .solution_links
        .iter()
        .enumerate()
        .filter(|&(index, solution_link)| is_solved(&work.assignment, index, solution_link, lessons));
    let correct_count = work.attempts.iter().filter(|attempt| attempt.is_correct()).count() + solved_challenges.count();
    // A file name that no system restricts, and that differs between students.
    let file_name =
        format!("raftwerk-{}.txt", work.student_id.key().replace(|letter: char| !letter.is_alphanumeric(), "_"));
    let file_content = format!("{result_text}\n");
    let score_text =
        label!("assignment-score", correct = correct_count, answered = work.answered_count(), total = task_count);
    html! {
        <main
            class="assignment"
            onpointerdown={send.reform(|_| SolveMsg::ClaimChallenges)}
            onfocusin={send.reform(|_| SolveMsg::ClaimChallenges)}
        >
            <h1 tabindex="-1">{ label!("assignment-your-result") }</h1>
            <p>{ score_text }</p>
            if let Some(index) = work.next_unanswered(0) {
                <p class="do">
                    <Button onclick={send.reform(move |_| SolveMsg::Show(Some(index)))}>
                        { label!("assignment-continue") }
                    </Button>
                </p>
            }
            { for_student(work, lessons) }
            <p
                class="note"
            >
                { label!("assignment-hand-in") }
            </p>
            <Copyable
                field_label={label!("assignment-result-label")}
                text={result_text}
                button_label={label!("assignment-copy-result")}
            >
                <Button onclick={move |_| download(&file_name, "text/plain", &file_content)}>
                    { label!("assignment-download") }
                </Button>
            </Copyable>
        </main>
    }
}

fn id_form(solve_page: &SolvePage, assignment: &Assignment, title: &str, send: &Callback<SolveMsg>) -> Html {
    let error = solve_page.id_error();
    let oninput = send.reform(|event| {
        let typed_id = input_value(&event);
        SolveMsg::EditId {
            normalised: js_sys::JsString::from(typed_id.as_str()).normalize("NFKC").into(),
            typed: typed_id,
        }
    });
    let onsubmit = send.reform(|event: SubmitEvent| {
        event.prevent_default();
        SolveMsg::Start
    });
    html! {
        <main class="assignment">
            <h1 tabindex="-1">{ heading(assignment, title) }</h1>
            <p>{ assignment.summary() }</p>
            <p class="note">{ label!("assignment-instructions") }</p>
            <form {onsubmit}>
                <label class="field">
                    { label!("assignment-id") }
                    <input
                        type="text"
                        autocomplete="off"
                        autocapitalize="none"
                        spellcheck="false"
                        value={solve_page.typed_id.clone()}
                        aria-invalid={error.is_some().to_string()}
                        {oninput}
                    />
                </label>
                if let Some(error) = error {
                    <p class="wrong" role="alert">{ error }</p>
                }
                <p
                    class="do"
                >
                    <Button kind={ButtonKind::Primary} submit=true>{ label!("assignment-start") }</Button>
                </p>
            </form>
            <p class="note">{ label!("assignment-not-secure") }</p>
        </main>
    }
}

/// The bar with the student's id, a button for each problem with its grade, and a last button for the result.
fn navigation(solve_page: &SolvePage, work: &StudentWork, title: String, send: &Callback<SolveMsg>) -> Html {
    let button = |index: Option<usize>, text: String, accessible_name: Option<String>| {
        html! {
            <Button
                label={accessible_name}
                current={(index == solve_page.problem_index).then_some("step")}
                onclick={send.reform(move |_| SolveMsg::Show(index))}
            >
                { text }
            </Button>
        }
    };
    let grades = work.attempts.iter().map(|attempt| attempt.complete_answer().map(|_| attempt.is_correct()));
    let grades =
        grades.chain(work.solution_links.iter().map(|solution_link| (!solution_link.is_empty()).then_some(true)));
    let problem_button = |(index, is_correct): (usize, Option<bool>)| {
        let number = index + 1;
        let (grade_mark, accessible_name) = match is_correct {
            None => ("", label!("assignment-step-open", number = number)),
            Some(true) => (" ✓", label!("assignment-step-correct", number = number)),
            Some(false) => (" ✗", label!("assignment-step-wrong", number = number)),
        };
        button(Some(index), format!("{number}{grade_mark}"), Some(accessible_name))
    };
    html! {
        <nav class="assignment-steps" aria-label={label!("assignment-steps")}>
            <p>
                <b>{ title }</b>
                <span>{ label!("assignment-student", id = work.student_id.display_text()) }</span>
                <Button kind={ButtonKind::Text} onclick={send.reform(|_| SolveMsg::ChangeStudent)}>
                    { label!("assignment-change-student") }
                </Button>
            </p>
            <div class="buttons">
                { for grades.enumerate().map(problem_button) }
                { button(None, label!("assignment-your-result"), None) }
            </div>
            if !work.is_saved {
                <p class="wrong" role="alert">{ label!("assignment-answers-not-saved") }</p>
            } else if !solve_page.are_challenges_claimed {
                <p class="wrong" role="alert">{ label!("assignment-challenges-need-storage") }</p>
            }
        </nav>
    }
}

pub fn solve(
    solve_page: &SolvePage,
    assignment: &Assignment,
    title: &str,
    lessons: &[Lesson],
    send: &Callback<SolveMsg>,
) -> Html {
    let Some(work) = &solve_page.work else { return id_form(solve_page, assignment, title, send) };
    let problem_page = |index: usize| {
        let caption = label!("assignment-position", number = index + 1, total = work.assignment.task_count());
        let next_label = if work.next_unanswered(index + 1).is_some() {
            label!("practice-next")
        } else {
            label!("assignment-show-result")
        };
        // The challenges are numbered after the problems.
        if let Some(index) = index.checked_sub(work.attempts.len()) {
            return challenge_problem(work, index, caption, next_label, lessons, send);
        }
        let footer = html! { <p class="note">{ label!("assignment-first-answer") }</p> };
        let send = &send.reform(SolveMsg::Answer);
        exercise(&work.attempts[index], caption, next_button(next_label, send), footer, send)
    };
    html! {
        <>
            { navigation(solve_page, work, heading(assignment, title), send) }
            { solve_page.problem_index.map_or_else(|| result_page(work, lessons, send), problem_page) }
        </>
    }
}
