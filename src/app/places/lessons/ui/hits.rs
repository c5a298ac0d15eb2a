//! Renders a list of search results or of missed questions. Each item has a title and a detail, and is a link, a button
//! or plain text.

use crate::app::common::ui::button::{Button, ButtonKind, ButtonSize};
use crate::app::places::lessons::model::message::ListMsg;
use crate::app::places::lessons::model::search::Target;
use crate::label;
use yew::prelude::*;

fn title_and_detail(title: String, detail: String) -> Html {
    html! {
        <>
            <b>{ title }</b>
            { " " }
            <small>{ detail }</small>
        </>
    }
}

pub fn link(href: String, title: String, detail: String) -> Html {
    link_with_quote(href, title, None, detail)
}

/// A link, with the sentence that the search has found at its destination.
pub fn link_with_quote(href: String, title: String, sentence: Option<String>, detail: String) -> Html {
    let sentence = sentence.map(|text| {
        html! {
            <>
                <span class="passage">{ text }</span>
                { " " }
            </>
        }
    });
    html! {
        <li>
            <Button kind={ButtonKind::Row} size={ButtonSize::Large} {href}>
                <b>{ title }</b>
                { " " }
                { sentence }
                <small>{ detail }</small>
            </Button>
        </li>
    }
}

pub fn button(target: Target, title: String, detail: String, send: &Callback<ListMsg>) -> Html {
    let onclick = send.reform(move |_| ListMsg::Show(target));
    html! {
        <li>
            <Button kind={ButtonKind::Row} size={ButtonSize::Large} {onclick}>
                { title_and_detail(title, detail) }
            </Button>
        </li>
    }
}

pub fn text(title: String, detail: String) -> Html {
    html! {
        <li>
            <p>{ title_and_detail(title, detail) }</p>
        </li>
    }
}

/// A list under a heading, or nothing if it is empty. The items after the first `visible_count` are folded.
pub fn section(heading: String, mut items: Vec<Html>, visible_count: usize) -> Html {
    let folded_items = items.split_off(items.len().min(visible_count));
    html! {
        if !items.is_empty() {
            <section class="hits" aria-label={heading.clone()}>
                <div>
                    <h2>{ heading }</h2>
                </div>
                <div>
                    <ul>{ items }</ul>
                    if !folded_items.is_empty() {
                        <details>
                            <summary>{ label!("lessons-more-results", count = folded_items.len()) }</summary>
                            <ul>{ folded_items }</ul>
                        </details>
                    }
                </div>
            </section>
        }
    }
}
