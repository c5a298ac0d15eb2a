//! [`after_paint`], which puts off work until the user has seen the response to a press.

use crate::app::common::ui::intersections::Intersections;
use web_sys::IntersectionObserverInit;
use yew::Callback;

/// Calls back after the browser's next paint, unless the result is dropped before.
///
/// A new observer gives its first report in a task that follows the next frame. A timer could fire before that frame, and
/// an animation frame's callback would delay it.
pub fn after_paint(on_painted: Callback<()>) -> Option<Intersections> {
    Intersections::observe([gloo_utils::document_element()], &IntersectionObserverInit::new(), move |_| {
        // The receiver may drop the observer, which must not happen while this closure runs.
        let on_painted = on_painted.clone();
        wasm_bindgen_futures::spawn_local(async move { on_painted.emit(()) });
    })
}
