//! Marks links that other devices cannot open, because the page has a loopback address.

use super::browser;
use crate::app::common::model::loopback::is_loopback;
use crate::label;
use yew::prelude::*;

/// Whether a text contains a link to this page that only this computer can open.
pub fn is_local(text: &str) -> bool {
    let host = gloo_utils::window().location().hostname().unwrap_or_default();
    is_loopback(&host) && text.contains(&browser::address())
}

/// The note for a text with a local link. Of several notes in one row of buttons, only one is displayed.
pub fn local_note(text: &str) -> Html {
    html! { if is_local(text) { <small class="local-link">{ label!("link-local") }</small> } }
}
