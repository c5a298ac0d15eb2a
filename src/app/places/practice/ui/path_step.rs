//! Renders the practice problem *Play a node* as a step of the [learning path](crate::lesson::path). Unlike other
//! problems, it has a step number and an introduction, and leads on to the next lesson.

use super::exercise::{exercise, exercise_layout};
use crate::app::common::model::next_step::NextStep;
use crate::app::common::ui::address;
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::controls::click_handler;
use crate::app::places::practice::model::board::Board;
use crate::app::places::practice::model::{AnswerMsg, Attempt, kind_name};
use crate::label;
use crate::lesson::path;
use crate::practice::Kind;
use yew::prelude::*;

fn introduction(attempt: &Attempt, caption: String, footer: Html, send: &Callback<AnswerMsg>) -> Html {
    let statement = html! {
        <div class="statement">
            <p class="note">{ caption }</p>
            <h1 tabindex="-1">{ label!("practice-play-question") }</h1>
            <p>{ label!("practice-opening", count = attempt.problem.decisions().len()) }</p>
            <p>{ label!("practice-opening-help") }</p>
        </div>
    };
    let start_button = html! {
        <Button kind={ButtonKind::Primary} onclick={click_handler(AnswerMsg::Start, send)}>
            { label!("practice-start") }
        </Button>
    };
    let response_area = html! {
        <>
            <p class="do">{ start_button }</p>
            { footer }
        </>
    };
    exercise_layout(attempt, Board::of(attempt), statement, response_area, send)
}

pub(super) fn path_step(attempt: &Attempt, scores: Html, send: &Callback<AnswerMsg>) -> Html {
    let caption = format!("{}. {}", path::step_number(path::PLAY_A_NODE).unwrap_or_default(), kind_name(Kind::Node));
    let next_step_href = NextStep::after_step(path::PLAY_A_NODE).map(|step| address::of_step(&step));
    let footer = html! {
        <>
            { scores }
            if attempt.replay.is_none() {
                <p class="do note">
                    <Button kind={ButtonKind::Text} href={next_step_href.clone()}>
                        { label!("practice-skip-step") }
                    </Button>
                </p>
            }
        </>
    };
    if attempt.is_at_introduction() {
        return introduction(attempt, caption, footer, send);
    }
    let next_buttons = html! {
        <>
            <Button kind={ButtonKind::Primary} href={next_step_href}>{ label!("lessons-next-lesson") }</Button>
            <Button onclick={click_handler(AnswerMsg::Next, send)}>{ label!("practice-another-run") }</Button>
        </>
    };
    exercise(attempt, caption, next_buttons, footer, send)
}
