//! [`AfterPaint`], which puts off work until the user has seen the response to a press.

use wasm_bindgen::prelude::*;
use web_sys::IntersectionObserver;
use yew::Callback;

/// Calls back after the browser's next paint, unless it is dropped before.
///
/// A new observer gives its first report in a task that follows the next frame. A timer could fire before that frame, and
/// an animation frame's callback would delay it.
pub struct AfterPaint {
    observer: IntersectionObserver,
    _callback: Closure<dyn Fn()>,
}

impl AfterPaint {
    pub fn new(on_painted: Callback<()>) -> Option<Self> {
        // The receiver may drop this value, which must not happen while its closure runs.
        let callback = Closure::<dyn Fn()>::new(move || {
            let on_painted = on_painted.clone();
            wasm_bindgen_futures::spawn_local(async move { on_painted.emit(()) });
        });
        let observer = IntersectionObserver::new(callback.as_ref().unchecked_ref()).ok()?;
        observer.observe(&gloo_utils::document_element());
        Some(Self { observer, _callback: callback })
    }
}

impl Drop for AfterPaint {
    fn drop(&mut self) {
        self.observer.take_records();
        self.observer.disconnect();
    }
}
