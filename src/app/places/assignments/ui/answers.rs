//! Renders the review of one student's answers to an [assignment](crate::app::places::assignments). The student sees
//! which rules they missed, and the lecturer sees every answer beside its solution.

use crate::app::common::model::route::Subject;
use crate::app::common::ui::address;
use crate::app::places::assignments::model::assignment::{Assignment, problem};
use crate::app::places::assignments::model::challenges::{is_solved, unit};
use crate::app::places::assignments::model::help::Counts;
use crate::app::places::assignments::model::submission::Submission;
use crate::app::places::assignments::model::work::Work;
use crate::app::places::assignments::ui::challenge::{challenge_link, help_text, task};
use crate::app::places::practice::model::progress::missed_rules;
use crate::app::places::practice::model::prompt::headline;
use crate::app::places::practice::model::review::rule_name;
use crate::app::places::practice::model::{question, review};
use crate::app::places::practice::ui::exhibit::statement;
use crate::app::places::practice::ui::feedback::solution;
use crate::label;
use crate::lesson::LessonStart;
use crate::lesson::unit::Unit;
use yew::prelude::*;

/// A row for each challenge. `href` gives its link from its lesson and its stored run.
fn challenges(
    assignment: &Assignment,
    runs: &[String],
    help: &[Counts],
    units: &[Unit],
    href: &dyn Fn(&Unit, &str) -> Option<String>,
) -> Html {
    let row = |(index, run): (usize, &String)| {
        let unit = unit(assignment.challenges()[index], units)?;
        let status = if is_solved(assignment, index, run, units) { "lessons-solved" } else { "assignment-unsolved" };
        let help = help.get(index).map(|it| format!(" · {}", help_text(it))).unwrap_or_default();
        let detail = format!("{} · {}{help}", unit.words.title, label!(status));
        Some(html! { <li><a href={href(unit, run)}>{ task(assignment, unit) }</a><small>{ detail }</small></li> })
    };
    html! {
        if !runs.is_empty() {
            <h2>{ label!("assignment-challenges") }</h2>
            <ul>{ for runs.iter().enumerate().filter_map(row) }</ul>
        }
    }
}

/// The student's challenges, each in a variant of their own, and their mistakes with the lessons that cover them.
pub fn for_student(work: &Work, units: &[Unit]) -> Html {
    let href = |unit: &Unit, _: &str| challenge_link(work, unit);
    let mut mistakes = Vec::new();
    for (number, attempt) in (1_usize..).zip(&work.attempts) {
        for rule in missed_rules(&attempt.problem, attempt.submitted().unwrap_or_default()) {
            let href = review::lesson(rule).map(|name| address::of(Subject::chapter(name, LessonStart::default())));
            let place = label!("assignment-position", number = number, total = work.assignment.tasks());
            mistakes.push(html! { <li><a {href}>{ rule_name(rule) }</a><small>{ place }</small></li> });
        }
    }
    html! {
        <>
            { challenges(&work.assignment, &work.runs, &work.help, units, &href) }
            if !mistakes.is_empty() {
                <h2>{ label!("assignment-review-lessons") }</h2>
                <ul>{ mistakes }</ul>
            }
        </>
    }
}

/// Every answer beside the solution, and a link to each run.
pub fn for_lecturer(Submission { assignment, id, answers, runs, help }: &Submission, units: &[Unit]) -> Html {
    let answer = |(index, (seed, given)): (usize, (_, &Option<Vec<Vec<u64>>>))| {
        let (problem, number) = (problem(seed), index + 1);
        let status = match given {
            None => label!("assignment-step-open", number = number),
            Some(given) if problem.is_solved_by(given) => {
                label!("assignment-step-correct", number = number)
            }
            Some(_) => label!("assignment-step-wrong", number = number),
        };
        let mut parts = problem.split(given.as_deref().unwrap_or_default()).map(|(_, given)| given);
        let decision = |it| html! { <><h3>{ headline(it) }</h3>{ statement(it) }{ solution(it, parts.next().unwrap_or_default()) }</> };
        html! {
            <details>
                <summary>{ status }{ " · " }{ question(problem.kind) }</summary>
                { for problem.decisions().iter().map(decision) }
            </details>
        }
    };
    let href = |_: &Unit, run: &str| (!run.is_empty()).then(|| address::of_run(run, true));
    html! {
        <section class="assignment-answers">
            <h2 tabindex="-1">{ label!("assignment-student", id = id.shown()) }</h2>
            { for assignment.seeds(id).into_iter().zip(answers).enumerate().map(answer) }
            { challenges(assignment, runs, help, units, &href) }
        </section>
    }
}
