//! A printable worksheet, or its answer key. They are separate documents, so a worksheet contains no answers.

use super::exhibit::problem_figures;
use super::feedback::solution;
use crate::app::common::ui::address;
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::number_field::input_value;
use crate::app::places::practice::model::fields::{Control, Input, inputs};
use crate::app::places::practice::model::state::{PracticeMsg, Worksheet};
use crate::app::places::practice::model::statement::instructions;
use crate::app::places::practice::model::{Request, kind_name, kind_question};
use crate::label;
use crate::practice::Problem;
use gloo_utils::window;
use yew::prelude::*;

/// The space for one answer on paper: boxes to tick, or a line to write on.
fn answer_blank(Input { label, control }: Input) -> Html {
    let answer_space = match control {
        Control::OneOf(options) | Control::SomeOf(options) => {
            options.into_iter().map(|(_, text)| html! { <span class="box">{ text }</span> }).collect()
        }
        Control::Number | Control::Log => html! { <span class="line" /> },
    };
    html! {
        <p class="blank">
            <b>{ label }</b>
            { answer_space }
        </p>
    }
}

fn number_field(label: String, text: &str, on_input: &Callback<String>) -> Html {
    let oninput = on_input.reform(|event| input_value(&event));
    html! {
        <label class="field">
            { label }
            <input type="text" inputmode="numeric" value={text.to_owned()} {oninput} />
        </label>
    }
}

pub fn worksheet(
    Worksheet { request, problems, seed_text: seed, count_text: count, error }: &Worksheet,
    send: &Callback<PracticeMsg>,
) -> Html {
    let Request { kind, shows_answer_key: is_answer_key, .. } = *request;
    let onsubmit = send.reform(|event: SubmitEvent| {
        event.prevent_default();
        PracticeMsg::UpdateWorksheet
    });
    let title = |is_answer_key| if is_answer_key { label!("practice-key") } else { label!("practice-worksheet") };
    let problem = |problem: &Problem| {
        html! {
            <article>
                <h2>{ label!("practice-number", seed = problem.seed) }</h2>
                if is_answer_key {
                    { solution(problem, &[]) }
                } else {
                    { problem_figures(problem) }
                    <div>{ for inputs(problem).into_iter().map(answer_blank) }</div>
                }
            </article>
        }
    };
    html! {
        <main class="worksheet">
            <h1 tabindex="-1">{ title(is_answer_key) }{ " · " }{ kind_name(kind) }</h1>
            <form {onsubmit}>
                { number_field(label!("practice-first"), seed, &send.reform(PracticeMsg::Seed)) }
                { number_field(label!("practice-count"), count, &send.reform(PracticeMsg::Count)) }
                <Button submit=true>{ label!("practice-update") }</Button>
                <Button href={address::of(Request { shows_answer_key: !is_answer_key, ..*request })}>
                    { title(!is_answer_key) }
                </Button>
                <Button kind={ButtonKind::Primary} onclick={|_| drop(window().print())}>
                    { label!("practice-print") }
                </Button>
                if let Some(error) = error.clone() {
                    <p class="wrong" role="alert">{ error }</p>
                }
            </form>
            if !is_answer_key {
                <p class="blank">
                    <b>{ label!("practice-student") }</b>
                    <span class="line" />
                </p>
                <p>
                    <b>{ kind_question(kind) }</b>
                    { " " }
                    { instructions(kind) }
                </p>
                <p class="note">{ label!("practice-assumptions") }</p>
            }
            { for problems.iter().map(problem) }
        </main>
    }
}
