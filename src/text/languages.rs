//! The global choice of the language in which the page is shown.

use super::fluent::{LANGUAGES, Language, is_available};
use std::sync::atomic::{AtomicUsize, Ordering};

/// Gives access to the index of the current language in [`LANGUAGES`].
#[cfg(not(test))]
fn with_current<T>(access: impl FnOnce(&AtomicUsize) -> T) -> T {
    static CURRENT: AtomicUsize = AtomicUsize::new(0);
    access(&CURRENT)
}

/// Unit tests run side by side, so each has its own language.
#[cfg(test)]
fn with_current<T>(access: impl FnOnce(&AtomicUsize) -> T) -> T {
    thread_local!(static CURRENT: AtomicUsize = const { AtomicUsize::new(0) });
    CURRENT.with(access)
}

/// Makes a language the current one. Does nothing if the code is unknown or its wording has not been downloaded.
pub(crate) fn select_language(code: &str) {
    if let Some(index) = LANGUAGES.iter().position(|language| language.code == code && is_available(code)) {
        with_current(|current| current.store(index, Ordering::Relaxed));
    }
}

pub(super) fn current_index() -> usize {
    with_current(|current| current.load(Ordering::Relaxed))
}

#[must_use]
pub fn current_language() -> &'static Language {
    &LANGUAGES[current_index()]
}
