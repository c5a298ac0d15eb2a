//! One problem on screen: its statement, and then either the form or the feedback.

use super::exhibit::statement;
use super::feedback::feedback;
use super::form::form;
use super::player::Player;
use crate::app::common::view::wording::tongue;
use crate::app::places::practice::model::state::AnswerMsg;
use crate::app::places::practice::model::{Attempt, instructions, question};
use crate::label;
use yew::prelude::*;

/// `caption` names the problem, `next` labels the button after the feedback, and `footer` follows the form or the feedback.
pub fn exercise(attempt: &Attempt, caption: String, next: String, footer: Html, on: &Callback<AnswerMsg>) -> Html {
    let problem = &attempt.problem;
    let (kind, seed) = (problem.kind, problem.seed);
    html! {
        <main key={format!("{} {seed} {}", kind.name(), tongue().code)} class={classes!("exercise", attempt.submitted().map(|_| "answered"))}>
            <div class="statement">
                <p class="note">{ caption }</p>
                <h1 tabindex="-1">{ question(kind) }</h1>
                <p>{ instructions(kind) }</p>
                <p class="note">{ label!("practice-assumptions") }</p>
                { statement(problem) }
            </div>
            <div class="response">
                if attempt.submitted().is_some() {
                    { feedback(attempt, next, on) }
                } else {
                    { form(attempt, on) }
                }
                { footer }
            </div>
            if attempt.submitted().is_some() {
                <Player problem={problem.clone()} />
            }
        </main>
    }
}
