//! Renders the review of one student's answers to an [assignment](crate::app::places::assignments). The student sees
//! which rules they missed, and the lecturer sees each given answer beside its solution.

use crate::app::common::model::route::Subject;
use crate::app::common::ui::address;
use crate::app::places::assignments::model::assignment::{Assignment, generate_problem};
use crate::app::places::assignments::model::challenges::{challenge_lesson, is_solved};
use crate::app::places::assignments::model::help::HelpCounts;
use crate::app::places::assignments::model::submission::Submission;
use crate::app::places::assignments::model::work::{MissedRule, StudentWork};
use crate::app::places::assignments::ui::challenge::{challenge_link, help_usage_text, task_text};
use crate::app::places::practice::model::prompt::headline;
use crate::app::places::practice::model::review::rule_name;
use crate::app::places::practice::model::{kind_question, review};
use crate::app::places::practice::ui::exhibit::problem_figures;
use crate::app::places::practice::ui::feedback::solution;
use crate::label;
use crate::lesson::{Lesson, LessonStart};
use yew::prelude::*;

/// A row for each challenge. `href` gives its link from its lesson and its stored run.
fn challenge_list(
    assignment: &Assignment,
    solution_links: &[String],
    help: &[HelpCounts],
    lessons: &[Lesson],
    href: &dyn Fn(&Lesson, &str) -> Option<String>,
) -> Html {
    let challenge_row = |(index, solution_link): (usize, &String)| {
        let lesson = challenge_lesson(assignment.challenge_keys()[index], lessons)?;
        let status_label_id =
            if is_solved(assignment, index, solution_link, lessons) { "lessons-solved" } else { "assignment-unsolved" };
        let help_suffix = help.get(index).map(|counts| format!(" · {}", help_usage_text(counts))).unwrap_or_default();
        let detail = format!("{} · {}{help_suffix}", lesson.title, label!(status_label_id));
        Some(html! {
            <li>
                <a href={href(lesson, solution_link)}>{ task_text(assignment, lesson) }</a>
                <small>{ detail }</small>
            </li>
        })
    };
    html! {
        if !solution_links.is_empty() {
            <h2>{ label!("assignment-challenges") }</h2>
            <ul>{ for solution_links.iter().enumerate().filter_map(challenge_row) }</ul>
        }
    }
}

/// Lists the student's challenges, and the rules that they got wrong, with links to the lessons that cover those rules.
pub fn for_student(work: &StudentWork, lessons: &[Lesson]) -> Html {
    let href = |lesson: &Lesson, _: &str| challenge_link(work, lesson);
    let mistake_row = |MissedRule { rule, problem_numbers }| {
        let href = review::lesson(rule).map(|name| address::of(Subject::chapter(name, LessonStart::default())));
        let join = |list, next| label!("name-list", list = list, next = next);
        let numbers = problem_numbers.iter().map(usize::to_string).reduce(join).unwrap_or_default();
        html! {
            <li>
                <a {href}>{ rule_name(rule) }</a>
                <small>
                    { label!("assignment-problem-numbers", count = problem_numbers.len(), numbers = numbers) }
                </small>
            </li>
        }
    };
    let mistake_rows: Vec<Html> = work.missed_rules().into_iter().map(mistake_row).collect();
    html! {
        <>
            { challenge_list(&work.assignment, &work.solution_links, &work.help_counts, lessons, &href) }
            if !mistake_rows.is_empty() {
                <h2>{ label!("assignment-review-lessons") }</h2>
                <ul>{ mistake_rows }</ul>
            }
        </>
    }
}

/// Every answer beside its solution, and a link to each run. A student can open this for their own result, so an
/// unanswered problem shows no solution.
pub fn submission_review(
    Submission { assignment, student_id, answers, solution_links, help_counts: help }: &Submission,
    lessons: &[Lesson],
) -> Html {
    let review_answer = |(index, (seed, student_answer)): (usize, (_, &Option<Vec<Vec<u64>>>))| {
        let (problem, number) = (generate_problem(seed), index + 1);
        let summary = |status_id| format!("{} · {}", label!(status_id, number = number), kind_question(problem.kind));
        let Some(student_answer) = student_answer else {
            return html! { <p class="unanswered">{ summary("assignment-step-open") }</p> };
        };
        let status_id =
            if problem.is_solved_by(student_answer) { "assignment-step-correct" } else { "assignment-step-wrong" };
        // A problem consists of one or more decisions. Each is shown with its part of the student's answer.
        let mut answer_parts = problem.split_answer(student_answer).map(|(_, student_answer)| student_answer);
        let review_decision = |subproblem| {
            html! {
                <>
                    <h3>{ headline(subproblem) }</h3>
                    { problem_figures(subproblem) }
                    { solution(subproblem, answer_parts.next().unwrap_or_default()) }
                </>
            }
        };
        html! {
            <details>
                <summary>{ summary(status_id) }</summary>
                { for problem.decisions().iter().map(review_decision) }
            </details>
        }
    };
    let href = |_: &Lesson, solution_link: &str| {
        (!solution_link.is_empty()).then(|| address::of_run(solution_link, /* is_protocol_view */ true))
    };
    html! {
        <section class="assignment-answers">
            <h2 tabindex="-1">{ label!("assignment-student", id = student_id.display_text()) }</h2>
            { for assignment.seeds(student_id).into_iter().zip(answers).enumerate().map(review_answer) }
            { challenge_list(assignment, solution_links, help, lessons, &href) }
        </section>
    }
}
