//! The controls of an open decision.

use crate::app::common::ui::controls::{send, switch};
use crate::app::places::practice::model::draft::Edit;
use crate::app::places::practice::model::prompt::{hint, numbers};
use crate::app::places::practice::model::review::rule_name;
use crate::app::places::practice::model::{AnswerMsg, Attempt, Control, Input, inputs};
use crate::label;
use crate::practice::{Field, Kind};
use yew::prelude::*;

fn field(attempt: &Attempt, field: Field, input: &Input, on: &Callback<AnswerMsg>) -> Html {
    let (problem, name) = (attempt.decision(), input.label.clone());
    let value = attempt.draft.value(field, problem);
    let options = match &input.control {
        Control::OneOf(all) if field == Field::Event => Some(all.iter().map(|&(it, _)| (it, it.to_string())).collect()),
        Control::OneOf(_) if field == Field::Rule => {
            Some((1..).zip(Kind::Bug.rules().into_iter().map(rule_name)).collect())
        }
        Control::OneOf(all) => Some(all.clone()),
        _ => numbers(problem, field).map(|all| all.map(|it| (it, it.to_string())).collect::<Vec<_>>()),
    };
    let option = |(it, text): (u64, String)| (text, value == [it], AnswerMsg::Edit(Edit::Choose(field, it)));
    let is_missing = attempt.shows_errors && value.is_empty();
    html! {
        <div class={classes!("answer-field", is_missing.then_some("invalid"), (field == Field::Rule).then_some("long"), (field == Field::Log).then_some("spoken"))}>
            <span>{ name.clone() }</span>
            if let Some(options) = options {
                { switch(name, options.into_iter().map(option), on) }
            } else {
                // This field is answered in the picture.
                <output aria-label={name}>{ input.describe(&value) }</output>
            }
            if is_missing {
                <p class="wrong" role="alert">{ label!(if field == Field::Winners { "practice-need-node" } else { "practice-need-option" }) }</p>
            }
        </div>
    }
}

pub fn controls(attempt: &Attempt, on: &Callback<AnswerMsg>) -> Html {
    let problem = attempt.decision();
    let fields =
        problem.answer().into_iter().zip(inputs(problem)).map(|((it, _), input)| field(attempt, it, &input, on));
    html! {
        <div class="answer" key={attempt.index} role="group" aria-label={label!("practice-your-answer")}>
            { for fields }
            <p class="do">
                <button type="button" class="button primary" onclick={once(AnswerMsg::Submit, on)}>{ label!("practice-check") }</button>
                if attempt.problem.kind != Kind::Node {
                    <button type="button" class="button" onclick={send(AnswerMsg::Next, on)}>{ label!("practice-skip") }</button>
                }
            </p>
            <details><summary>{ label!("challenge-hint") }</summary><p>{ hint(problem) }</p></details>
        </div>
    }
}

/// Ignores the second half of a double click, which would land on the button that has taken the place of the first.
pub fn once(msg: AnswerMsg, on: &Callback<AnswerMsg>) -> Callback<MouseEvent> {
    let on = on.clone();
    Callback::from(move |event: MouseEvent| {
        if event.detail() < 2 {
            on.emit(msg);
        }
    })
}
