//! Performs the model's changes of the browser's history, and finds the links that need no reload.

use crate::app::common::ui::{address, browser};
use crate::app::shell::model::app::entry::Entry;
use crate::app::shell::model::app::history::HistoryChange;
use gloo_utils::window;
use wasm_bindgen::{JsCast, JsValue};

/// Whether the page is in an iframe.
pub fn is_framed() -> bool {
    window().parent().ok().flatten() != Some(window())
}

pub fn is_reload() -> bool {
    let timing = window().performance().map(|performance| performance.get_entries_by_type("navigation").get(0));
    let navigation_type = timing.and_then(|timing| js_sys::Reflect::get(&timing, &"type".into()).ok()?.as_string());
    navigation_type.is_some_and(|navigation_type| navigation_type == "reload")
}

pub fn current_entry() -> Entry {
    let state = window().history().and_then(|history| history.state()).ok().and_then(|state| state.as_string());
    Entry::parse(&window().location().href().unwrap_or_default(), state.as_deref())
}

/// Changes the browser's history. A sandboxed iframe may forbid that, and then works without it.
pub fn perform(change: HistoryChange) {
    let state_of = |entry: &Entry| entry.state_json().map_or(JsValue::NULL, JsValue::from);
    let _ = window().history().and_then(|history| match change {
        HistoryChange::Push(entry) => {
            history.push_state_with_url(&state_of(&entry), "", Some(&address::url(&entry.address)))
        }
        HistoryChange::Replace(entry) => {
            history.replace_state_with_url(&state_of(&entry), "", Some(&address::url(&entry.address)))
        }
        HistoryChange::Back => history.back(),
    });
}

/// Stops the browser from following a link within the page, and returns its URL. Modified clicks are left alone.
pub fn intercept_link(event: &web_sys::MouseEvent) -> Option<String> {
    let target = event.target()?.dyn_into::<web_sys::Element>().ok()?;
    let link = target.closest("#page a[href]:not([target], [download])").ok()??;
    let (href, page_address) = (link.get_attribute("href")?, browser::address());
    // A link such as `?lesson=x` cannot be resolved against a `blob:` or `about:srcdoc` address, so it is appended.
    let href = if href.starts_with('?') { format!("{page_address}{href}") } else { href };
    let url = web_sys::Url::new_with_base(&href, &page_address).ok()?.href();
    let has_modifier_key = event.ctrl_key() || event.meta_key() || event.shift_key() || event.alt_key();
    if has_modifier_key || event.default_prevented() || url.split(['?', '#']).next()? != page_address {
        return None;
    }
    event.prevent_default();
    Some(url)
}
