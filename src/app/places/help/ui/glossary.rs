//! The glossary on the help page.

use crate::app::places::help::view::{self, Term};
use crate::label;
use crate::report::wording::language;
use yew::prelude::*;

/// `searched_term_number` is the number of the term that a search has led to.
pub fn glossary(searched_term_number: Option<usize>) -> Html {
    let render_term = |Term { number, name, definition: meaning }| {
        let is_search_target = searched_term_number == Some(number);
        html! {
            <div class={is_search_target.then_some("search-target")} tabindex={is_search_target.then_some("-1")}>
                <dt>{ name }</dt>
                <dd>{ meaning }</dd>
            </div>
        }
    };
    html! {
        <section>
            <h2>{ label!("glossary-heading") }</h2>
            <dl class="glossary">{ for view::glossary(language()).into_iter().map(render_term) }</dl>
        </section>
    }
}
