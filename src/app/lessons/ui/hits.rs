//! The search results that are not lessons.

use crate::app::lessons::model::search::Hit;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::ui::message::RootMsg;
use crate::label;
use yew::prelude::*;

/// The results of one kind that are visible at first.
const VISIBLE: usize = 3;

pub fn section(heading: String, hits: &[Hit], on: &Callback<RootMsg>) -> Html {
    let item = |hit: &Hit| {
        let target = hit.target;
        html! {
            <li>
                <button type="button" onclick={on.reform(move |_| RootMsg::Page(PageMsg::ShowSearchTarget(target)))}>
                    <b>{ hit.title.clone() }</b>{ " " }<small>{ hit.detail.clone() }</small>
                </button>
            </li>
        }
    };
    let (first, rest) = hits.split_at(hits.len().min(VISIBLE));
    html! {
        if !hits.is_empty() {
            <section class="hits" aria-label={heading.clone()}>
                <div><h2>{ heading }</h2></div>
                <div>
                    <ul>{ for first.iter().map(item) }</ul>
                    if !rest.is_empty() {
                        <details>
                            <summary>{ label!("lessons-more-results", count = rest.len()) }</summary>
                            <ul>{ for rest.iter().map(item) }</ul>
                        </details>
                    }
                </div>
            </section>
        }
    }
}
