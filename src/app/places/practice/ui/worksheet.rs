//! A printable worksheet, or its answer key. They are separate documents, so a worksheet contains no answers.

use super::action::{Action, link};
use super::exhibit::statement;
use super::feedback::solution;
use crate::app::places::practice::model::{Control, Input, Request, inputs, instructions, name, question};
use crate::label;
use crate::practice::Problem;
use gloo_utils::window;
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct WorksheetProps {
    pub request: Request,
    pub problems: Rc<[Problem]>,
    pub on: Callback<Action>,
}

fn blank(Input { label, control }: Input) -> Html {
    let space = match control {
        Control::OneOf(options) | Control::SomeOf(options) => {
            options.into_iter().map(|(_, text)| html! { <span class="box">{ text }</span> }).collect()
        }
        Control::Number | Control::Log => html! { <span class="line" /> },
    };
    html! { <p class="blank"><b>{ label }</b>{ space }</p> }
}

fn field(label: String, text: &UseStateHandle<String>) -> Html {
    let setter = text.setter();
    let oninput = move |event: InputEvent| setter.set(event.target_unchecked_into::<HtmlInputElement>().value());
    html! { <label class="field">{ label }<input type="text" inputmode="numeric" value={(**text).clone()} {oninput} /></label> }
}

#[component]
pub fn Worksheet(WorksheetProps { request, problems, on }: &WorksheetProps) -> Html {
    let Request { kind, is_key, .. } = *request;
    let seed = use_state(|| problems[0].seed.to_string());
    let count = use_state(|| problems.len().to_string());
    let error = use_state(|| None);
    let onsubmit = {
        let edited = Request::parse(|parameter| match parameter {
            "practice" => Some(kind.name().to_owned()),
            "seed" => Some((*seed).clone()),
            "worksheet" => Some((*count).clone()),
            _ => None,
        });
        let (on, error) = (on.clone(), error.setter());
        move |event: SubmitEvent| {
            event.prevent_default();
            error.set(edited.clone().err());
            if let Ok(edited) = edited {
                on.emit(Action::Open(Request { is_key, ..edited }));
            }
        }
    };
    let title = |is_key| if is_key { label!("practice-key") } else { label!("practice-worksheet") };
    let problem = |problem: &Problem| {
        html! {
            <article>
                <h2>{ label!("practice-number", seed = problem.seed) }</h2>
                if is_key {
                    { solution(problem, &[]) }
                } else {
                    { statement(problem) }
                    <div>{ for inputs(problem).into_iter().map(blank) }</div>
                }
            </article>
        }
    };
    html! {
        <main class="worksheet">
            <h1 tabindex="-1">{ title(is_key) }{ " · " }{ name(kind) }</h1>
            <form {onsubmit}>
                { field(label!("practice-first"), &seed) }
                { field(label!("practice-count"), &count) }
                <button type="submit" class="button">{ label!("practice-update") }</button>
                { link(title(!is_key), Request { is_key: !is_key, ..*request }, false, on) }
                <button type="button" class="button primary" onclick={|_| drop(window().print())}>{ label!("practice-print") }</button>
                if let Some(error) = (*error).clone() {
                    <p class="wrong" role="alert">{ error }</p>
                }
            </form>
            if !is_key {
                <p class="blank"><b>{ label!("practice-student") }</b><span class="line" /></p>
                <p><b>{ question(kind) }</b>{ " " }{ instructions(kind) }</p>
                <p class="note">{ label!("practice-assumptions") }</p>
            }
            { for problems.iter().map(problem) }
        </main>
    }
}
