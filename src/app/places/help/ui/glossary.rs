//! The glossary on the help page.

use crate::app::common::view::wording::language;
use crate::app::places::help::view::{self, Term};
use crate::label;
use yew::prelude::*;

/// `found_term` is the number of the term that a search has led to.
pub fn glossary(found_term: Option<usize>) -> Html {
    let item = |Term { number, name, meaning }| {
        let is_found = found_term == Some(number);
        html! {
            <div class={is_found.then_some("search-target")} tabindex={is_found.then_some("-1")}>
                <dt>{ name }</dt>
                <dd>{ meaning }</dd>
            </div>
        }
    };
    html! {
        <section>
            <h2>{ label!("glossary-heading") }</h2>
            <dl class="glossary">{ for view::glossary(language()).into_iter().map(item) }</dl>
        </section>
    }
}
