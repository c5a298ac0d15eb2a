//! Regular expressions that can be declared as statics, for the syntax of logs.

use regex::Regex;
use std::ops::Deref;
use std::sync::OnceLock;

/// Restricts the Perl classes to ASCII. Log syntax is ASCII, and `regex` is built without its Unicode tables.
pub(super) fn ascii(source: &str) -> String {
    [(r"\d", "[0-9]"), (r"\w", "[[:word:]]"), (r"\s", "[[:space:]]"), (r"\S", "[[:^space:]]"), (r"\b", r"(?-u:\b)")]
        .iter()
        .fold(source.to_owned(), |source, (class, ascii)| source.replace(class, ascii))
}

/// A regular expression that is compiled on first use.
pub(super) struct LazyRegex {
    source: &'static str,
    regex: OnceLock<Regex>,
}

impl LazyRegex {
    pub(super) const fn new(source: &'static str) -> Self {
        Self { source, regex: OnceLock::new() }
    }

    /// The first group that takes part in the first match.
    pub(super) fn first_group<'a>(&self, text: &'a str) -> Option<&'a str> {
        Some(self.captures(text)?.iter().skip(1).flatten().next()?.as_str())
    }
}

impl Deref for LazyRegex {
    type Target = Regex;

    fn deref(&self) -> &Regex {
        self.regex.get_or_init(|| Regex::new(&ascii(self.source)).expect("built-in expressions are valid"))
    }
}
