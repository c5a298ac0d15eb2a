//! Rewrites the URL and manages the history entry of full-page overlays. A rewrite keeps every parameter that it is not
//! about.

use crate::app::assignments::model::route::{self, Route};
use crate::app::practice::model::{PARAMETERS, Request};
use crate::lesson::LessonStart;
use gloo_utils::window;
use std::cell::{Cell, RefCell};
use wasm_bindgen::JsValue;
use web_sys::Url;

const LESSON_PARAMETERS: [&str; 4] = ["lesson", "chapter", "variant", "answers"];

thread_local! {
    /// The URL to restore once our own `history.back()`, which is asynchronous, has finished.
    static AFTER_BACK: RefCell<Option<String>> = const { RefCell::new(None) };
    static OVERLAY: Cell<Option<&'static str>> = const { Cell::new(None) };
}

pub fn current() -> String {
    window().location().href().unwrap_or_default()
}

fn edited(edit: impl FnOnce(&Url)) -> String {
    let Ok(url) = Url::new(&current()) else { return current() };
    edit(&url);
    // `URLSearchParams` writes the flag `embed` as `embed=`.
    url.set_search(url.search().replace("=&", "&").trim_end_matches('='));
    url.href()
}

fn replace(href: &str) {
    AFTER_BACK.with_borrow_mut(|pending| pending.iter_mut().for_each(|pending| href.clone_into(pending)));
    if let Ok(history) = window().history()
        && href != current()
    {
        let _ = history.replace_state_with_url(&history.state().unwrap_or(JsValue::NULL), "", Some(href));
    }
}

fn put_lesson(url: &Url, lesson: Option<(&str, LessonStart)>) {
    let parameters = url.search_params();
    LESSON_PARAMETERS.into_iter().chain(PARAMETERS).for_each(|name| parameters.delete(name));
    // Without an assignment, its other parameters may belong to the host.
    if parameters.has("assignment") {
        route::PARAMETERS.into_iter().for_each(|name| parameters.delete(name));
    }
    let Some((name, start)) = lesson else { return };
    url.set_hash("");
    parameters.set("lesson", name);
    parameters.set("chapter", &(start.chapter + 1).to_string());
    if start.variant > 0 {
        parameters.set("variant", &(start.variant + 1).to_string());
    }
    if start.has_class {
        parameters.set("answers", "off");
    }
}

/// Removes the link and the lesson from the URL.
pub fn clear() {
    replace(&edited(|url| {
        put_lesson(url, None);
        url.search_params().delete(crate::app::what_if::model::state::PARAMETER);
        url.set_hash("");
    }));
}

pub fn set_lesson(lesson: Option<(&str, LessonStart)>) {
    replace(&edited(|url| put_lesson(url, lesson)));
}

/// Replaces the parameters of the view, and removes the selection that a link came with.
pub fn set_view(values: &[(&str, &str)]) {
    replace(&edited(|url| {
        crate::app::protocol_view::model::url::PARAMETERS.into_iter().for_each(|name| url.search_params().delete(name));
        values.iter().for_each(|(name, value)| url.search_params().set(name, value));
    }));
}

pub fn set_language(code: &str) {
    replace(&edited(|url| url.search_params().set("lang", code)));
}

/// The URL of the current view in another language.
pub fn in_language(code: &str, lesson: Option<(&str, LessonStart)>) -> String {
    edited(|url| {
        url.search_params().set("lang", code);
        put_lesson(url, lesson);
    })
}

/// The URL of another lesson. A class that votes first keeps doing so.
pub fn of_lesson(name: &str) -> String {
    edited(|url| {
        let parameters = url.search_params();
        parameters.set("lesson", name);
        parameters.delete("chapter");
        parameters.delete("variant");
        // The current lesson may have opened the protocol view. The reader's own choice is in storage.
        parameters.delete("view");
        parameters.delete("tab");
        parameters.delete("step");
        PARAMETERS.into_iter().for_each(|name| parameters.delete(name));
        url.set_hash("");
    })
}

/// The URL of the full page for an embedded lesson, or else for an embedded run.
pub fn of_full_page(lesson: Option<(&str, LessonStart)>, fragment: &str) -> String {
    edited(|url| {
        url.search_params().delete("embed");
        url.set_hash(fragment);
        put_lesson(url, lesson);
    })
}

/// The URL of a practice problem or worksheet; without one, that of the simulator.
pub fn of_practice(request: Option<Request>) -> String {
    edited(|url| {
        put_lesson(url, None);
        url.set_hash("");
        crate::app::protocol_view::model::url::PARAMETERS.into_iter().for_each(|name| url.search_params().delete(name));
        request.iter().flat_map(Request::parameters).for_each(|(name, value)| url.search_params().set(name, &value));
    })
}

/// The URL of a page of an assignment, in this visitor's language and presentation.
pub fn of_assignment(route: &Route) -> String {
    edited(|url| {
        url.set_href(&of_practice(None));
        put_assignment(url, route);
    })
}

/// The same URL for others, without this visitor's parameters.
pub fn of_shared_assignment(route: &Route) -> String {
    edited(|url| {
        url.set_search("");
        url.set_hash("");
        put_assignment(url, route);
    })
}

fn put_assignment(url: &Url, route: &Route) {
    route.parameters().iter().for_each(|(name, value)| url.search_params().set(name, value));
}

/// The URL of a problem's run in the protocol view.
pub fn of_practice_run(fragment: &str) -> String {
    edited(|url| {
        url.set_href(&of_full_page(None, fragment));
        url.search_params().set("view", "protocol");
    })
}

pub fn set_practice(request: Request) {
    replace(&of_practice(Some(request)));
}

/// Adds a history entry, so that the back button returns to the previous problem.
pub fn push_practice(request: Request) {
    if let Ok(history) = window().history() {
        let _ = history.push_state_with_url(&JsValue::NULL, "", Some(&of_practice(Some(request))));
    }
}

/// The name of the overlay to which the current history entry belongs.
pub fn overlay() -> Option<String> {
    window().history().ok()?.state().ok()?.as_string()
}

/// Gives an open overlay a history entry, so that the back button closes it, and removes the entry afterwards.
pub fn set_overlay(name: Option<&'static str>) {
    OVERLAY.set(name);
    let Ok(history) = window().history() else { return };
    // A frame shares the history of its host.
    let is_framed = window().parent().ok().flatten() != Some(window());
    if is_framed || AFTER_BACK.with_borrow(Option::is_some) {
        return;
    }
    match (name, overlay()) {
        (Some(name), None) => drop(history.push_state(&name.into(), "")),
        (Some(name), Some(_)) => drop(history.replace_state(&name.into(), "")),
        (None, Some(_)) if history.back().is_ok() => AFTER_BACK.set(Some(current())),
        (None, _) => {}
    }
}

/// Handles `popstate`. Returns true if the page itself went back, and false if the user did.
pub fn finish_back() -> bool {
    let Some(href) = AFTER_BACK.take() else { return false };
    replace(&href);
    set_overlay(OVERLAY.get());
    true
}

/// Stops the browser from following a link, and returns true. Modified clicks are left to the browser.
pub fn intercept(event: &web_sys::MouseEvent) -> bool {
    let is_plain = !(event.ctrl_key() || event.meta_key() || event.shift_key() || event.alt_key());
    if is_plain {
        event.prevent_default();
    }
    is_plain
}

/// Follows a link in an overlay, replacing the overlay's history entry.
pub fn follow_from_overlay(event: &web_sys::MouseEvent, href: &str) {
    if intercept(event) {
        let _ = window().location().replace(href);
    }
}
