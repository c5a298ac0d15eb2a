//! Renders the form in which a student answers a [decision](crate::app::places::practice) of a practice problem, one
//! field at a time.

use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::controls::click_handler;
use crate::app::places::practice::model::draft::Edit;
use crate::app::places::practice::model::fields::{Control, Input, inputs};
use crate::app::places::practice::model::prompt::{field_help, hint, number_options};
use crate::app::places::practice::model::review::rule_name;
use crate::app::places::practice::model::{AnswerMsg, Attempt};
use crate::label;
use crate::practice::{Field, Kind};
use yew::prelude::*;

/// The buttons from which the student chooses the value of one field.
fn field_control(attempt: &Attempt, field: Field, input: &Input, send: &Callback<AnswerMsg>) -> Html {
    let (problem, field_label) = (attempt.decision(), input.label.clone());
    let value = attempt.draft.value(field, problem);
    let number_option = |number: u64| (number, number.to_string());
    let options: Option<Vec<_>> = match &input.control {
        // Events and rules get shorter labels than on a worksheet, so that they fit on buttons.
        Control::OneOf(events) if field == Field::Event => {
            Some(events.iter().map(|&(number, _)| number_option(number)).collect())
        }
        Control::OneOf(_) if field == Field::Rule => {
            Some((1..).zip(Kind::Bug.rules().into_iter().map(rule_name)).collect())
        }
        Control::SomeOf(nodes) => Some(nodes.iter().map(|&(number, _)| number_option(number)).collect()),
        Control::OneOf(options) => Some(options.clone()),
        _ => number_options(problem, field, &attempt.draft).map(|range| range.map(number_option).collect()),
    };
    let option = |(option_value, text): (u64, String)| {
        let pressed = value.contains(&option_value);
        // Where several options can be chosen, a second press takes one back.
        let onclick = (!pressed || matches!(input.control, Control::SomeOf(_)))
            .then(|| click_handler(AnswerMsg::Edit(Edit::Choose(field, option_value)), send));
        html! { <Button kind={ButtonKind::Choice} {pressed} {onclick}>{ text }</Button> }
    };
    let is_missing = attempt.shows_errors && value.is_empty();
    let class = classes!(
        "answer-field",
        is_missing.then_some("invalid"),
        (field == Field::Rule).then_some("long"),
        // The table already shows the edited log, so this copy is only for screen readers.
        (field == Field::Log).then_some("spoken")
    );
    html! {
        <div {class}>
            <span>{ field_label.clone() }</span>
            if let Some(options) = options {
                <div class="choices" role="group" aria-label={field_label}>{ for options.into_iter().map(option) }</div>
            } else {
                // This field is answered by clicking log entries.
                <output aria-live="off" data-announce="true" aria-label={field_label}>
                    { input.describe(&value) }
                </output>
            }
            if is_missing {
                <p class="wrong" role="alert">
                    { label!(if field == Field::Winners { "practice-need-node" } else { "practice-need-option" }) }
                </p>
            }
        </div>
    }
}

/// Explains how a follower sets its commitIndex, for a student on the [learning path](crate::lesson::path), which has
/// not taught that yet.
fn path_step_help(attempt: &Attempt, field: Field) -> Option<String> {
    (attempt.is_path_step() && field == Field::CommitIndex).then(|| label!("practice-help-follower-commit"))
}

pub fn answer_form(attempt: &Attempt, send: &Callback<AnswerMsg>) -> Html {
    let (problem, draft) = (attempt.decision(), &attempt.draft);
    let current_field = draft.current_field(problem);
    let fields_and_inputs: Vec<_> = problem.answer().into_iter().map(|(field, _)| field).zip(inputs(problem)).collect();
    let confirmed_answers: Vec<_> = (fields_and_inputs.iter().take(draft.field_index))
        .filter(|(field, _)| *field != Field::Log)
        .map(|(field, input)| {
            let value = input.describe(&draft.value(*field, problem));
            label!("practice-confirmed", field = input.label.clone(), value = value)
        })
        .collect();
    let current_input = fields_and_inputs.iter().filter(|(field, _)| *field == current_field);
    let submit_label =
        if draft.is_at_last_field(problem) { label!("practice-check") } else { label!("navigation-next") };
    html! {
        <div
            class="answer"
            key={format!("{} {}", attempt.decision_index, draft.field_index)}
            role="group"
            aria-label={label!("practice-your-answer")}
        >
            if !confirmed_answers.is_empty() {
                <p class="note confirmed">{ confirmed_answers.join(" · ") }</p>
            }
            if let Some(help) = field_help(problem, current_field).or_else(|| path_step_help(attempt, current_field)) {
                <p class="field-help">{ help }</p>
            }
            { for current_input.map(|(field, input)| field_control(attempt, *field, input, send)) }
            <p class="do">
                <Button kind={ButtonKind::Primary} onclick={click_handler(AnswerMsg::Submit, send)}>
                    { submit_label }
                </Button>
                if draft.field_index > 0 {
                    <Button onclick={click_handler(AnswerMsg::Back, send)}>{ label!("navigation-back") }</Button>
                } else if attempt.problem.kind != Kind::Node {
                    <Button onclick={click_handler(AnswerMsg::Next, send)}>{ label!("practice-skip") }</Button>
                }
            </p>
            <details>
                <summary>{ label!("challenge-hint") }</summary>
                <p>{ hint(problem) }</p>
            </details>
        </div>
    }
}
