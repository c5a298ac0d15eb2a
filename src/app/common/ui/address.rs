//! Builds and rewrites URLs. A rewrite keeps every parameter that it is not about.

use crate::app::places::assignments::model::route::{self, Route};
use crate::app::places::practice::model::{PARAMETERS, Request};
use crate::app::places::what_if::model::state::PARAMETER as EXPERIMENT;
use crate::lesson::LessonStart;
use gloo_utils::window;
use std::cell::RefCell;
use wasm_bindgen::JsValue;
use web_sys::Url;

const LESSON_PARAMETERS: [&str; 4] = ["lesson", "chapter", "variant", "answers"];

thread_local! {
    /// The URL to restore once our own `history.back()`, which is asynchronous, has finished.
    static AFTER_BACK: RefCell<Option<String>> = const { RefCell::new(None) };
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

pub fn replace(href: &str) {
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
    parameters.delete(crate::app::stage::run::model::goal::PARAMETER);
    // Without an assignment, its other parameters may belong to the host.
    if parameters.has("assignment") {
        route::PARAMETERS.into_iter().for_each(|name| parameters.delete(name));
    }
    let Some((name, start)) = lesson else { return };
    url.set_hash("");
    parameters.delete(EXPERIMENT);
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
        url.search_params().delete(EXPERIMENT);
        url.set_hash("");
    }));
}

pub fn set_lesson(lesson: Option<(&str, LessonStart)>) {
    replace(&edited(|url| put_lesson(url, lesson)));
}

fn view_parameters() -> impl Iterator<Item = &'static str> {
    crate::app::panels::protocol_view::model::url::PARAMETERS
        .into_iter()
        .chain([crate::app::panels::why::model::state::NAME])
}

/// Replaces the parameters of the view, and removes the selection that a link came with.
pub fn set_view(values: &[(&str, &str)]) {
    replace(&edited(|url| {
        view_parameters().for_each(|name| url.search_params().delete(name));
        values.iter().for_each(|(name, value)| url.search_params().set(name, value));
    }));
}

pub fn set_language(code: &str) {
    replace(&edited(|url| url.search_params().set("lang", code)));
}

pub fn set_fragment(fragment: &str) {
    replace(&edited(|url| url.set_hash(fragment)));
}

/// Removes a parameter from the URL, and returns its value.
pub fn take_parameter(name: &str) -> Option<String> {
    let value = Url::new(&current()).ok()?.search_params().get(name)?;
    replace(&edited(|url| url.search_params().delete(name)));
    Some(value)
}

/// The current URL, with a lesson in place of its run.
pub fn with_lesson(lesson: (&str, LessonStart)) -> String {
    edited(|url| put_lesson(url, Some(lesson)))
}

/// The URL of the current practice page for others, without this visitor's parameters.
pub fn of_shared_practice() -> String {
    edited(|url| ["lang", "projector"].into_iter().for_each(|name| url.search_params().delete(name)))
}

/// The URL of the practice page that had this query, in the current language and presentation.
pub fn of_practice_query(query: &str) -> String {
    edited(|url| {
        url.set_href(&of_practice(None));
        let Ok(earlier) = web_sys::UrlSearchParams::new_with_str(query) else { return };
        for name in PARAMETERS.into_iter().chain(route::PARAMETERS) {
            earlier.get(name).inspect(|value| url.search_params().set(name, value));
        }
    })
}

/// The URL on this site for a link's query and fragment, in this visitor's language and presentation.
pub fn of_received(link: &str) -> String {
    edited(|url| {
        let own = ["lang", "projector"].map(|name| (name, url.search_params().get(name)));
        let (query, fragment) = link.split_once('#').unwrap_or((link, ""));
        url.set_search(query);
        url.set_hash(fragment);
        for (name, value) in own {
            value.inspect(|value| url.search_params().set(name, value));
        }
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
        parameters.delete(EXPERIMENT);
        parameters.delete(crate::app::stage::run::model::goal::PARAMETER);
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
        view_parameters().chain([EXPERIMENT]).for_each(|name| url.search_params().delete(name));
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

/// Goes back one history entry, which then gets the current URL.
pub fn go_back_keeping_url() {
    if window().history().is_ok_and(|history| history.back().is_ok()) {
        AFTER_BACK.set(Some(current()));
    }
}

pub fn is_going_back() -> bool {
    AFTER_BACK.with_borrow(Option::is_some)
}

/// Handles `popstate`. Returns true if the page itself went back, and false if the user did.
pub fn finish_back() -> bool {
    AFTER_BACK.take().inspect(|href| replace(href)).is_some()
}

/// Stops the browser from following a link, and returns true. Modified clicks are left to the browser.
pub fn intercept(event: &web_sys::MouseEvent) -> bool {
    let is_plain = !(event.ctrl_key() || event.meta_key() || event.shift_key() || event.alt_key());
    if is_plain {
        event.prevent_default();
    }
    is_plain
}

/// The URL of a chapter, or of the challenge after the last one.
pub fn of_chapter(name: &str, start: LessonStart) -> String {
    let lesson = of_lesson(name);
    format!("{lesson}&chapter={}&variant={}", start.chapter + 1, start.variant + 1)
}
