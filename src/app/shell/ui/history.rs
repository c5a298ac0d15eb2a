//! The browser's history. An entry's URL names a run, a lesson or a practice page, and its state names the screen that
//! covers the run.

use crate::app::common::ui::{address, browser};
use crate::app::shell::model::places::Screen;
use gloo_utils::window;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, MouseEvent, Url};

/// A frame shares the history of its host, so it adds no entries for screens.
pub fn is_framed() -> bool {
    window().parent().ok().flatten() != Some(window())
}

fn state(screen: Option<Screen>) -> JsValue {
    screen.map_or(JsValue::NULL, |screen| screen.name().into())
}

/// The screen of the current entry.
pub fn screen() -> Option<Screen> {
    Screen::named(&window().history().ok()?.state().ok()?.as_string()?)
}

pub fn set_screen(screen: Option<Screen>) {
    if let Ok(history) = window().history() {
        let _ = history.replace_state(&state(screen), "");
    }
}

pub fn push(href: &str, screen: Option<Screen>) {
    if let Ok(history) = window().history() {
        let _ = history.push_state_with_url(&state(screen), "", Some(href));
    }
}

/// The target of a click on a link that the page can open without reloading: a lesson, a practice page, or a run whose
/// link changes more than the fragment.
pub fn link_target(event: &web_sys::Event) -> Option<String> {
    let link = event.target()?.dyn_into::<Element>().ok()?.closest("a[href]:not([target], [download])").ok()??;
    let url = Url::new_with_base(&link.get_attribute("href")?, &address::current()).ok()?;
    let is_here = format!("{}{}", url.origin(), url.pathname()) == browser::address();
    let has_route = if url.hash().is_empty() {
        ["lesson", "practice", "assignment"].into_iter().any(|name| url.search_params().has(name))
    } else {
        window().location().search().is_ok_and(|search| search != url.search())
    };
    let is_followed = is_here && has_route && !event.default_prevented() && !is_framed() && !browser::is_embedded();
    (is_followed && address::intercept(event.dyn_ref::<MouseEvent>()?)).then(|| url.href())
}
