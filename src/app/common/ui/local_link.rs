//! Marks links that other devices cannot open, because the page has a loopback address or is a file.

use super::browser::{self, FILE_ADDRESS};
use crate::app::common::model::loopback::is_loopback;
use crate::label;
use yew::prelude::*;

/// Whether a text contains a link to this page that only this computer can open.
pub fn has_local_link(text: &str) -> bool {
    let host = gloo_utils::window().location().hostname().unwrap_or_default();
    is_loopback(&host) && text.contains(&browser::address())
}

/// Whether a text contains a link that was made by Raftwerk running from a local HTML file. Such a link names no site,
/// so recipients have to paste it into their own copy of Raftwerk.
pub fn has_file_link(text: &str) -> bool {
    text.contains(FILE_ADDRESS) && browser::shared_address() == FILE_ADDRESS
}

/// Why others cannot simply open the link in a text.
pub fn sharing_limitation(text: &str) -> Option<String> {
    if has_file_link(text) {
        Some(label!("link-from-file"))
    } else {
        has_local_link(text).then(|| label!("link-local"))
    }
}

/// The note for a text with a local link. Of several notes in one row of buttons, only the last is displayed.
pub fn local_link_warning(text: &str) -> Html {
    html! {
        if let Some(note) = sharing_limitation(text) {
            <small class="local-link">{ note }</small>
        }
    }
}
