//! Access to the browser: storage, URL parameters, focus, media queries and downloads of the page's files.

use super::bridge::Bridge;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::common::model::log_import::{Imported, LogRequest};
use crate::app::common::model::route::Route;
use gloo_events::{EventListener, EventListenerOptions};
use gloo_utils::{document, window};
use std::sync::LazyLock;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{BeforeUnloadEvent, MediaQueryList, Storage, Window};

/// The real [`PageEnvironment`]. It uses web storage, and reaches the workers through [`Bridge`] events.
#[derive(Clone, Copy, Debug, Default)]
pub struct Browser;

const KEY_PREFIX: &str = "raftwerk.";

/// An embed uses no storage: its run would be mixed up with the visitor's own.
fn storage(storage_area: fn(&Window) -> Result<Option<Storage>, JsValue>) -> Option<Storage> {
    if is_embedded() { None } else { storage_area(&window()).ok()? }
}

impl PageEnvironment for Browser {
    fn answer_host(&mut self, answer: &str) {
        Bridge::HostResponse.send(answer);
    }

    fn items(&self) -> Vec<(String, String)> {
        let Some(storage) = storage(Window::local_storage) else { return Vec::new() };
        let item = |key: JsValue| {
            let key = key.as_string()?;
            Some((key.strip_prefix(KEY_PREFIX)?.to_owned(), storage.get_item(&key).ok()??))
        };
        js_sys::Object::keys(&storage).iter().filter_map(item).collect()
    }

    fn item(&self, key: &str) -> Option<String> {
        storage(Window::local_storage)?.get_item(&format!("{KEY_PREFIX}{key}")).ok()?
    }

    fn try_item(&mut self, key: &str, value: Option<&str>) -> bool {
        // An embedded page stores nothing on purpose, so that is not reported as a failure.
        let Some(storage) = storage(Window::local_storage) else { return is_embedded() };
        let key = format!("{KEY_PREFIX}{key}");
        value.map_or_else(|| storage.remove_item(&key), |value| storage.set_item(&key, value)).is_ok()
    }

    fn tab_item(&self, key: &str) -> Option<String> {
        storage(Window::session_storage)?.get_item(&format!("{KEY_PREFIX}{key}")).ok()?
    }

    fn set_tab_item(&mut self, key: &str, value: &str) {
        if let Some(storage) = storage(Window::session_storage) {
            let _ = storage.set_item(&format!("{KEY_PREFIX}{key}"), value);
        }
    }

    fn save_tab_item(&mut self, key: &str, value: &str) -> bool {
        is_embedded() || self.try_tab_item(key, value)
    }

    fn date_ms(&self) -> Option<f64> {
        Some(js_sys::Date::now())
    }

    fn random_seed(&mut self) -> u64 {
        fresh_seed()
    }

    fn confirm(&mut self, question: &str) -> bool {
        window().confirm_with_message(question).unwrap_or(false)
    }

    fn send_worker_task(&mut self, task: &str) {
        Bridge::WorkerTask.send(task);
    }

    fn import_logs(&mut self, request: LogRequest<'_>) -> Option<Imported> {
        Bridge::ImportLogs.send(&serde_json::to_string(&request).ok()?);
        None
    }

    fn set_run_for_crash_screen(&mut self, fragment: &str) {
        Bridge::RunForCrashScreen.send(fragment);
    }
}

/// Makes the browser ask before the page is closed or replaced, until the listener is dropped.
pub fn ask_before_leaving() -> EventListener {
    let options = EventListenerOptions::enable_prevent_default();
    EventListener::new_with_options(&window(), "beforeunload", options, |event| {
        event.prevent_default();
        // Chrome before 119 asks only if this is set. No browser shows the text.
        event.unchecked_ref::<BeforeUnloadEvent>().set_return_value("unsaved");
    })
}

/// The page's URL without its query and fragment.
pub fn address() -> String {
    let href = window().location().href().unwrap_or_default();
    href.split(['?', '#']).next().unwrap_or_default().to_owned()
}

/// `Some` only in the edition of Raftwerk that is one HTML file: the address of its public site, or empty without one.
pub fn single_file_site_url() -> Option<String> {
    document().get_element_by_id("raftwerk-site")?.get_attribute("content")
}

/// Replaces the path of a local file in links. The path is of no use to others, and may contain the user's name.
pub const FILE_ADDRESS: &str = "raftwerk.html";

/// The page's address in links for other people.
pub fn shared_address() -> String {
    match single_file_site_url() {
        Some(site_url) if !site_url.is_empty() => site_url,
        Some(_) if !address().starts_with("http") => FILE_ADDRESS.to_owned(),
        _ => address(),
    }
}

/// The value of a URL parameter, if it is present.
pub fn url_parameter(name: &str) -> Option<String> {
    Route::parse(&window().location().href().ok()?).query().get(name)
}

/// Sets the document's language, and stores it where `www/boot.js` reads it on the next visit.
pub fn set_language(code: &str) {
    if let Some(root) = document().document_element() {
        let _ = root.set_attribute("lang", code);
    }
    if let Some(storage) = storage(Window::local_storage) {
        let _ = storage.set_item("raftwerk.language", code);
    }
    Bridge::LanguageChanged.send(code);
}

/// Whether the URL has the `embed` parameter, which marks the page as embedded in another.
pub fn is_embedded() -> bool {
    static IS_EMBEDDED: LazyLock<bool> = LazyLock::new(|| url_parameter("embed").is_some());
    *IS_EMBEDDED
}

/// Real time, in milliseconds.
pub fn now_ms() -> f64 {
    window().performance().map_or(0.0, |performance| performance.now())
}

/// Sends panic messages to `boot.js`. The hook borrows nothing and reads no state of the page.
pub fn report_panics() {
    yew::set_custom_panic_hook(Box::new(|info| Bridge::Panic.send(&info.to_string())));
}

/// Whether a media query matches.
pub fn matches_media(query: &str) -> bool {
    window().match_media(query).ok().flatten().is_some_and(|list| list.matches())
}

thread_local! {
    /// Every animation frame reads this query, so it is parsed only once.
    static REDUCED_MOTION: Option<MediaQueryList> = window().match_media("(prefers-reduced-motion: reduce)").ok().flatten();
}

/// Whether the system asks for less motion.
pub fn prefers_reduced_motion() -> bool {
    REDUCED_MOTION.with(|query| query.as_ref().is_some_and(MediaQueryList::matches))
}

/// The size of `1rem`, in pixels.
pub fn rem_px() -> f64 {
    let root = document().document_element();
    let style = root.and_then(|root| window().get_computed_style(&root).ok().flatten());
    let size = style.and_then(|style| style.get_property_value("font-size").ok());
    size.map(|size| js_sys::parse_float(&size)).filter(|size| size.is_finite()).unwrap_or(16.0)
}

/// Whether an element is invisible, as it is behind a panel, although it still has a size.
pub fn is_hidden(element: &web_sys::Element) -> bool {
    let style = window().get_computed_style(element).ok().flatten();
    style.is_some_and(|style| style.get_property_value("visibility").is_ok_and(|value| value == "hidden"))
}

/// The width of the window, in rem.
pub fn width_rem() -> f64 {
    window().inner_width().ok().and_then(|width| width.as_f64()).unwrap_or_default() / rem_px()
}

/// Sets the `data-theme` and `data-view` attributes of the root element, which the stylesheets read.
pub fn set_root_attributes(theme: &str, view: &str) {
    if let Some(root) = document().document_element() {
        let _ = root.set_attribute("data-theme", theme);
        let _ = root.set_attribute("data-view", view);
    }
}

/// A random seed below one million.
pub fn fresh_seed() -> u64 {
    #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "it lies between 0 and a million")]
    let seed = (js_sys::Math::random() * 1e6) as u64;
    seed
}

/// Moves the focus to an element.
pub fn focus(element: &web_sys::Element) {
    let _ = element.unchecked_ref::<web_sys::HtmlElement>().focus();
}

/// Moves the focus to the first element that matches a selector and can take it. Selectors that are separated by
/// semicolons are tried in turn, whereas commas leave the choice to the document's order.
pub fn focus_first(selectors: &str) {
    let lists = selectors.split(';').filter_map(|selector| document().query_selector_all(selector).ok());
    for element in lists.flat_map(|list| (0..list.length()).filter_map(move |index| list.get(index))) {
        focus(element.unchecked_ref());
        if document().active_element().as_deref() == Some(&element) {
            return;
        }
    }
}

/// Makes `www/bridge/accessibility.js` wait. After a slow render, Yew pauses before the focus can be moved.
pub fn set_focus_pending(is_pending: bool) {
    if let Some(root) = document().get_element_by_id("page") {
        let _ = root.toggle_attribute_with_force("data-focus-pending", is_pending);
    }
}

/// Whether an element other than the body has the focus.
pub fn has_focus() -> bool {
    document().active_element().is_some_and(|element| element.tag_name() != "BODY")
}

/// Whether any element matches a selector.
pub fn has_element(selector: &str) -> bool {
    document().query_selector(selector).is_ok_and(|element| element.is_some())
}

/// Removes the focus and prevents a click from moving it, so that `Space` starts playback after a click on a node.
pub fn clear_focus(event: &web_sys::MouseEvent) {
    event.prevent_default();
    if let Some(element) = document().active_element() {
        let _ = element.unchecked_ref::<web_sys::HtmlElement>().blur();
    }
}

/// Dispatches a bubbling `click` event on an element.
pub fn dispatch_click(element: &web_sys::Element) {
    let init = web_sys::MouseEventInit::new();
    init.set_bubbles(true);
    if let Ok(click) = web_sys::MouseEvent::new_with_mouse_event_init_dict("click", &init) {
        let _ = element.dispatch_event(&click);
    }
}

/// Starts to download a file of the page at once. The result is its text, or `None` if the download fails.
pub fn fetch_text(path: &str) -> impl Future<Output = Option<String>> + use<> {
    let download = JsFuture::from(super::languages::fetch_asset(path));
    async {
        let response = download.await.ok()?.dyn_into::<web_sys::Response>().ok().filter(web_sys::Response::ok)?;
        JsFuture::from(response.text().ok()?).await.ok()?.as_string()
    }
}
