//! Renders what follows an answer in *Practice*: the solution, the rule that explains it, and the student's scores.

use crate::app::common::ui::browser::Browser;
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::controls::click_handler;
use crate::app::common::ui::{address, browser};
use crate::app::places::practice::model::explanation::explanation;
use crate::app::places::practice::model::fields::{Control, inputs};
use crate::app::places::practice::model::progress::{Progress, Score, missed_rules};
use crate::app::places::practice::model::{AnswerMsg, Attempt, review, rule_wording};
use crate::label;
use crate::practice::{Kind, Problem};
use crate::raft::checks::ProtocolRule;
use yew::prelude::*;

/// Renders the correct answer and the rule behind it. Wherever the student's answer differs, it is shown too.
pub fn solution(problem: &Problem, student_answer: &[Vec<u64>]) -> Html {
    let (rule, missed_rules) = (problem.case.rule(), missed_rules(problem, student_answer));
    let cite_rule = |rule: &ProtocolRule| {
        html! {
            <p>
                <b>{ rule_wording(rule) }</b>
                { " " }
                <span class="source">{ rule.source }</span>
            </p>
        }
    };
    let inputs_with_answers = inputs(problem).into_iter().zip(problem.answer());
    let answer_rows = inputs_with_answers.enumerate().map(|(index, (input, (_, correct_answer)))| {
        html! {
            <div>
                <dt>{ input.label.clone() }</dt>
                <dd class={(input.control == Control::Log).then_some("terms")}>
                    <b>{ input.describe(&correct_answer) }</b>
                </dd>
                if let Some(student_answer) = student_answer.get(index).filter(|&given| *given != correct_answer) {
                    <dd class="wrong">{ label!("practice-given", answer = input.describe(student_answer)) }</dd>
                }
            </div>
        }
    });
    html! {
        <>
            <dl class="solution">{ for answer_rows }</dl>
            if missed_rules.iter().any(|&missed_rule| missed_rule != rule) {
                <div class="reason missed">
                    <h3>{ label!("practice-missed", count = missed_rules.len()) }</h3>
                    { for missed_rules.into_iter().map(cite_rule) }
                </div>
            }
            <div
                class="reason"
            >
                <h3>{ label!("practice-rule") }</h3>
                { cite_rule(rule) }
                { for explanation(problem).into_iter().map(|text| html! { <p>{ text }</p> }) }
            </div>
        </>
    }
}

/// The student's score for each rule in one kind of problem.
pub fn scores(kind: Kind, progress: &Progress) -> Html {
    let (correct_count, answer_count) = progress.totals(kind, &Browser);
    let score_item = |(rule, score): (_, Score)| {
        let answer_count = score.correct.saturating_add(score.missed);
        let score_text =
            (answer_count > 0).then(|| label!("practice-score", correct = score.correct, total = answer_count));
        let notes: Vec<_> =
            score_text.into_iter().chain((score.reviews > 0).then(|| label!("practice-review"))).collect();
        html! {
            if !notes.is_empty() {
                <li>
                    { rule_wording(rule) }
                    <small>{ notes.join(" · ") }</small>
                </li>
            }
        }
    };
    html! {
        <>
            if !progress.is_saved() {
                <p class="note" role="alert">{ label!("practice-not-saved") }</p>
            }
            if !browser::is_embedded() && kind != Kind::Node {
                <details>
                    <summary>{ label!("practice-progress", correct = correct_count, total = answer_count) }</summary>
                    <ul>{ for progress.scores(kind, &Browser).into_iter().map(score_item) }</ul>
                </details>
            }
        </>
    }
}

/// Where to study the rule behind the first mistake.
fn study_link(rule: &ProtocolRule) -> Html {
    html! {
        <p class="do note">
            if let Some(link) = review::counterexample(rule) {
                <Button href={address::of_run(link, false)} target="_blank">
                    { label!("practice-counterexample") }
                </Button>
            } else if let Some(lesson_name) = review::lesson(rule) {
                <Button href={address::of_lesson(lesson_name)} target="_blank">
                    { label!("lessons-related-lesson") }
                </Button>
            }
        </p>
    }
}

/// The button that leaves a problem.
pub fn next_button(text: String, send: &Callback<AnswerMsg>) -> Html {
    html! { <Button kind={ButtonKind::Primary} onclick={click_handler(AnswerMsg::Next, send)}>{ text }</Button> }
}

/// Says whether the answer was correct, and why. `next_control` leaves the problem.
///
/// A *Play a node* problem is a series of questions, so its feedback ends with *Continue* instead. After the last
/// question it replays the run, and then shows only `next_control`.
pub fn feedback(attempt: &Attempt, next_control: Html, send: &Callback<AnswerMsg>) -> Html {
    let (current_problem, student_answer, is_play_a_node) =
        (attempt.decision(), attempt.answer().unwrap_or_default(), attempt.problem.kind == Kind::Node);
    let is_correct = || current_problem.is_solved_by(student_answer);
    html! {
        <div class="feedback">
            if !is_play_a_node || attempt.replay.is_none() {
                <h2 tabindex="-1">{ label!(if is_correct() { "practice-correct" } else { "practice-incorrect" }) }</h2>
                { solution(current_problem, student_answer) }
                { for missed_rules(current_problem, student_answer).first().copied().map(study_link) }
            }
            <p
                class="do"
            >
                if is_play_a_node && attempt.replay.is_none() {
                    <Button kind={ButtonKind::Primary} onclick={click_handler(AnswerMsg::Continue, send)}>
                        { label!("practice-continue") }
                    </Button>
                } else {
                    { next_control }
                }
            </p>
        </div>
    }
}
