//! The table of contents of the [walkthrough](crate::app::panels::walkthrough) that is being played. It has one line
//! for each included lesson and each other step, and selecting a line goes there.

use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::controls::click_handler;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::ui::close_panel_button;
use crate::label;
use crate::lesson::Course;
use crate::scenario::plain;
use std::ops::Range;
use yew::prelude::*;

pub fn panel(course: &Course, on_effect: &Callback<Effect>) -> Html {
    let current_step = course.chapter_index();
    let agenda_item = |(step_indexes, text): (Range<usize>, &str)| {
        let first_step_number = step_indexes.start + 1;
        let text = text
            .lines()
            .next()
            .map_or_else(|| label!("author-step", number = first_step_number), |line| plain(line, 80));
        html! {
            <li>
                <Button
                    kind={ButtonKind::Row}
                    current={step_indexes.contains(&current_step).then_some("step")}
                    onclick={click_handler(Effect::GoToWalkthroughStep(first_step_number), on_effect)}
                >
                    <span dir="auto">{ text }</span>
                    { " " }
                    <small>
                        { first_step_number }
                        if step_indexes.len() > 1 {
                            { "–" }
                            { step_indexes.end }
                        }
                    </small>
                </Button>
            </li>
        }
    };
    html! {
        <section class="agenda" aria-label={label!("walkthrough-agenda")}>
            { close_panel_button(on_effect) }
            <h1 class="headline" tabindex="-1">{ label!("walkthrough-agenda") }</h1>
            if !course.title().is_empty() {
                <p class="note">{ course.title().to_owned() }</p>
            }
            <ol
                class="steps"
            >
                { for course.agenda().map(agenda_item) }
            </ol>
        </section>
    }
}
