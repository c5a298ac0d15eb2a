//! Draws a chapter with its question, for lessons, walkthroughs, scenarios and shared links.

use crate::app::common::ui::address;
use crate::app::common::ui::controls::send;
use crate::app::common::ui::sentence::says;
use crate::app::lessons::model::card::{Button, Card, Choice, Style};
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::ui::panel::PanelContext;
use crate::label;
use yew::prelude::*;
fn choice(choice: &Choice, is_open: bool, on: &Callback<PageMsg>) -> Html {
    let class = classes!(choice.is_selected.then_some("yours"), choice.is_correct.then_some("so"));
    html! {
        <button type="button" {class} disabled={!is_open} aria-pressed={choice.is_selected.to_string()}
            onclick={send(choice.msg.clone(), on)}>
            { choice.text.clone() }
            if choice.is_selected { <small class="mine">{ label!("lessons-you") }</small> }
            if choice.is_correct { <small class="truth">{ label!("lessons-correct-answer") }</small> }
        </button>
    }
}

fn button(Button { style, text, msg }: &Button, on: &Callback<PageMsg>) -> Html {
    let class = match style {
        Style::Primary => "button primary",
        Style::Secondary => "button",
        Style::Back => "text-button back",
    };
    html! { <button {class} type="button" onclick={send(msg.clone(), on)}>{ text.clone() }</button> }
}

/// `definition` explains the glossary term that the user selected.
pub fn show_card(card: &Card, definition: Option<String>, context: &PanelContext<'_>) -> Html {
    let (title, is_open) = (&card.title, card.question.is_some());
    let name = card.progress.map_or_else(|| title.clone(), |(index, count)| format!("{title} {} / {count}", index + 1));
    // *Previous* has its own slot, so that it keeps the focus while the other buttons change.
    let (previous, others): (Vec<_>, Vec<_>) = card.buttons.iter().partition(|it| it.style == Style::Back);
    html! {
        <section class={classes!("lesson", card.is_walkthrough.then_some("walkthrough"))} aria-label={name}>
            <div class="explanation" tabindex="0" role="group" aria-label={title.clone()}>
                if let Some((index, count)) = card.progress {
                    <div class="lesson-heading">
                        if card.is_walkthrough {
                            <h1 class="title">{ title.clone() }{ " " }<span>{ format!("({}/{count})", index + 1) }</span></h1>
                        } else {
                            <p class="title">{ title.clone() }</p>
                        }
                        <p class="chapters" aria-hidden="true">
                            { for (0..count).map(|other| html! { <i class={(other <= index).then_some("been")}></i> }) }
                        </p>
                    </div>
                }
                if !card.headline.is_empty() { <h1 class="headline">{ card.headline.clone() }</h1> }
                <div aria-live="polite">
                    <p class="says">{ says(&card.text, context.session.names(), context.on) }</p>
                    if let Some(definition) = definition { <p class="note">{ definition }</p> }
                </div>
            </div>
            <div class="question" aria-live="polite">
                if let Some(question) = &card.question {
                    <h1 class="headline">{ question.clone() }</h1>
                    if card.asks_for_node { <p class="request">{ label!("lessons-select-that-node") }</p> }
                }
            </div>
            if !card.choices.is_empty() {
                <p class="choices">{ for card.choices.iter().map(|it| choice(it, is_open, context.send)) }</p>
            }
            <p class="do">
                if let Some(next) = &card.next_lesson {
                    <a class="button primary" href={address::of_lesson(next)}>{ label!("lessons-next-lesson") }</a>
                }
                if !others.is_empty() { { for others.iter().map(|it| button(it, context.send)) } }
                if let Some(previous) = previous.first() { { button(previous, context.send) } }
            </p>
        </section>
    }
}
