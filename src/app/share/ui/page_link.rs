//! *Share* on a screen that shows no run: a link to that screen.

use super::form::link_controls;
use crate::label;
use yew::prelude::*;

#[derive(PartialEq, Eq, Properties)]
pub struct PageLinkProps {
    pub link: String,
    /// Whether the screen is about imported logs, which no link contains.
    pub has_logs: bool,
}

#[component]
pub fn PageLink(PageLinkProps { link, has_logs }: &PageLinkProps) -> Html {
    let copied = use_state_eq(String::new);
    html! {
        <>
            { link_controls(link, &label!("share-page-link"), &copied) }
            if *has_logs { <p class="note">{ label!("share-without-logs") }</p> }
        </>
    }
}
