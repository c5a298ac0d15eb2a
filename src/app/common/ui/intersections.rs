//! [`Intersections`], which reports how much of some elements is in view.

use wasm_bindgen::prelude::*;
use web_sys::{Element, IntersectionObserver, IntersectionObserverEntry, IntersectionObserverInit};

/// An intersection observer that stops when it is dropped.
pub struct Intersections {
    observer: IntersectionObserver,
    _callback: Closure<dyn Fn(js_sys::Array)>,
}

impl Intersections {
    pub fn observe(
        elements: impl IntoIterator<Item = Element>,
        options: &IntersectionObserverInit,
        on_report: impl Fn(IntersectionObserverEntry) + 'static,
    ) -> Option<Self> {
        let callback = Closure::<dyn Fn(js_sys::Array)>::new(move |entries: js_sys::Array| {
            entries.iter().map(JsCast::unchecked_into).for_each(&on_report);
        });
        let observer = IntersectionObserver::new_with_options(callback.as_ref().unchecked_ref(), options).ok()?;
        for element in elements {
            observer.observe(&element);
        }
        Some(Self { observer, _callback: callback })
    }
}

impl Drop for Intersections {
    fn drop(&mut self) {
        // Reports that are already queued would otherwise reach the dropped callback.
        self.observer.take_records();
        self.observer.disconnect();
    }
}
