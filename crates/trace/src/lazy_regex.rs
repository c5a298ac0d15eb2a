//! Regular expressions that can be declared as statics, for the syntax of logs.

use regex::Regex;
use std::ops::Deref;
use std::sync::OnceLock;

/// Restricts the Perl classes to ASCII. Log syntax is ASCII, and `regex` is built without its Unicode tables.
pub(crate) fn with_ascii_classes(pattern: &str) -> String {
    [(r"\d", "[0-9]"), (r"\w", "[[:word:]]"), (r"\s", "[[:space:]]"), (r"\S", "[[:^space:]]"), (r"\b", r"(?-u:\b)")]
        .iter()
        .fold(pattern.to_owned(), |pattern, (class, ascii_class)| pattern.replace(class, ascii_class))
}

/// A regular expression that is compiled on first use.
pub(crate) struct LazyRegex {
    pattern: &'static str,
    regex: OnceLock<Regex>,
}

impl LazyRegex {
    pub(crate) const fn new(pattern: &'static str) -> Self {
        Self { pattern, regex: OnceLock::new() }
    }

    /// The first group that takes part in the first match.
    pub(crate) fn first_group<'a>(&self, text: &'a str) -> Option<&'a str> {
        Some(self.captures(text)?.iter().skip(1).flatten().next()?.as_str())
    }
}

impl Deref for LazyRegex {
    type Target = Regex;

    fn deref(&self) -> &Regex {
        self.regex
            .get_or_init(|| Regex::new(&with_ascii_classes(self.pattern)).expect("built-in expressions are valid"))
    }
}
