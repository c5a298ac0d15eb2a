//! Performs the model's changes of the browser's history, and finds the links that need no reload.

use crate::app::common::model::route::{Route, Screen};
use crate::app::common::ui::{address, browser};
use crate::app::shell::model::app::history::HistoryChange;
use gloo_utils::window;
use wasm_bindgen::{JsCast, JsValue};

pub fn is_framed() -> bool {
    window().parent().ok().flatten() != Some(window())
}

/// The route with which the page has loaded. Version 1.3 kept the screen in the state of the history entry.
pub fn first_route() -> Route {
    let (route, stored) = (address::current(), || Screen::named(&window().history().ok()?.state().ok()?.as_string()?));
    Route { screen: route.screen.or_else(stored), ..route }
}

/// A sandboxed frame may forbid the change, and then works without it.
pub fn perform(change: HistoryChange) {
    let _ = window().history().and_then(|history| match change {
        HistoryChange::Push(route) => history.push_state_with_url(&JsValue::NULL, "", Some(&address::url(&route))),
        HistoryChange::Replace(route) => {
            history.replace_state_with_url(&JsValue::NULL, "", Some(&address::url(&route)))
        }
        HistoryChange::Back => history.back(),
    });
}

/// Stops the browser from following a link within the page, and returns its URL. Modified clicks are left alone.
pub fn intercept(event: &web_sys::MouseEvent) -> Option<String> {
    let link = event
        .target()?
        .dyn_into::<web_sys::Element>()
        .ok()?
        .closest("#page a[href]:not([target], [download])")
        .ok()??;
    let (href, address) = (link.get_attribute("href")?, browser::address());
    // The address of a blob or of `srcdoc` cannot be the base of a query.
    let href = if href.starts_with('?') { format!("{address}{href}") } else { href };
    let url = web_sys::Url::new_with_base(&href, &address).ok()?.href();
    let is_modified = event.ctrl_key() || event.meta_key() || event.shift_key() || event.alt_key();
    if is_modified || event.default_prevented() || url.split(['?', '#']).next()? != address {
        return None;
    }
    event.prevent_default();
    Some(url)
}
