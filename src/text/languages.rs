//! The languages in which the page can be shown, and the global choice of the current one.

use super::catalogue::{Locale, Localized};
use super::fluent::{LANGUAGES, LanguageSource, PACKAGE, is_available};
use super::language::Language;
use std::sync::atomic::{AtomicUsize, Ordering};

#[derive(Debug)]
pub struct English;

impl Localized for English {
    fn locale(&self) -> Locale {
        Locale::standard("en")
    }
}

/// Simplified Chinese.
#[derive(Debug)]
pub struct Chinese;

impl Localized for Chinese {
    fn locale(&self) -> Locale {
        Locale::standard("zh")
    }
}

/// English with frozen field keys, field values, message names and property names, for output that programs read.
#[doc(hidden)]
pub static STABLE: &dyn Language = &Locale::standard(PACKAGE);

/// A language of the page.
#[derive(Debug)]
pub struct LanguageInfo {
    /// The code that browsers and links use. It also names the language's files.
    pub code: &'static str,
    /// The language's name for itself.
    pub name: &'static str,
    /// All of the language's text.
    pub catalogue: &'static dyn Language,
}

static LOCALES: [Locale; LANGUAGES.len()] = {
    // Iterators are not available in constants, so this array and the next start with placeholders that a loop
    // replaces.
    let (mut locales, mut index) = ([Locale::standard(""); LANGUAGES.len()], 0);
    while index < locales.len() {
        locales[index] = Locale::standard(LANGUAGES[index].code);
        index += 1;
    }
    locales
};

const fn language_info(index: usize) -> LanguageInfo {
    let LanguageSource { code, name, .. } = LANGUAGES[index];
    LanguageInfo { code, name, catalogue: &LOCALES[index] }
}

/// All languages of the page. The first is the fallback.
pub static TONGUES: [LanguageInfo; LANGUAGES.len()] = {
    let (mut languages, mut index) = ([const { language_info(0) }; LANGUAGES.len()], 1);
    while index < languages.len() {
        languages[index] = language_info(index);
        index += 1;
    }
    languages
};

/// Gives access to the index of the current language in [`TONGUES`].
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
    if let Some(index) = TONGUES.iter().position(|language| language.code == code && is_available(code)) {
        with_current(|current| current.store(index, Ordering::Relaxed));
    }
}

#[must_use]
pub fn current_language() -> &'static LanguageInfo {
    &TONGUES[with_current(|current| current.load(Ordering::Relaxed))]
}
