//! Messages whose wording is in `locales/<language>/*.ftl`.
//!
//! Rust chooses the message and supplies named arguments; a Fluent file selects only on grammar. Fluent produces
//! strings, so every argument except a number passes through it as a private-use marker and is substituted afterwards.
//! That keeps nodes and entries selectable, and user text is never interpreted.

use super::sentence::{Part, Sentence};
use fluent_bundle::{FluentArgs, FluentBundle, FluentResource};
use std::cell::{OnceCell, RefCell};
use std::collections::BTreeMap;

macro_rules! locale {
    ($code:literal) => {
        locale!($code: "answers", "protocol", "rules", "storage", "trace")
    };
    ($code:literal: $($file:literal),*) => {
        ($code, &[$(include_str!(concat!("../../locales/", $code, "/", $file, ".ftl"))),*])
    };
}

/// The files of each language. The first language is the fallback.
static LOCALES: [(&str, &[&str]); 2] = [locale!("en"), locale!("zh")];

const MARKERS: std::ops::RangeInclusive<char> = '\u{e000}'..='\u{e0ff}';

thread_local! {
    static BUNDLES: [OnceCell<FluentBundle<FluentResource>>; LOCALES.len()] = Default::default();
}

/// Formats a message as a [`Sentence`](crate::text::Sentence): `tr!("id", count = 3)` in the current language, or
/// `tr!(in language, "id", count = 3)`.
#[doc(hidden)]
#[macro_export]
macro_rules! tr {
    (in $language:expr, $id:expr $(, $name:ident = $value:expr)* $(,)?) => {
        $crate::text::fluent::format(
            $crate::text::Language::code($language),
            $id,
            &[$((stringify!($name), $crate::text::fluent::Argument::from($value))),*],
        )
    };
    ($($message:tt)*) => {
        $crate::tr!(in $crate::view::say::language(), $($message)*)
    };
}

/// Like [`tr!`], but returns a `String`.
#[doc(hidden)]
#[macro_export]
macro_rules! label {
    ($($message:tt)*) => {
        $crate::tr!($($message)*).plain(&[])
    };
}

#[derive(Debug)]
pub enum Argument {
    /// A number, which can select a plural form.
    Number(u32),
    Text(Sentence),
}

macro_rules! arguments {
    (numbers: $($number:ty),*; text: $($text:ty),*) => {
        $(impl From<$number> for Argument {
            fn from(number: $number) -> Self {
                // Fluent's numbers are floating-point, which would round large values.
                u32::try_from(number).map_or_else(|_| number.to_string().into(), Self::Number)
            }
        })*
        $(impl From<$text> for Argument {
            fn from(text: $text) -> Self {
                Self::Text(text.into())
            }
        })*
    };
}
arguments!(numbers: u8, u16, u32, u64, usize; text: String, Part, Sentence);

impl From<&str> for Argument {
    fn from(text: &str) -> Self {
        text.to_owned().into()
    }
}

fn parse((code, files): (&str, &[&str])) -> FluentBundle<FluentResource> {
    let mut bundle = FluentBundle::new(code.parse().into_iter().collect());
    bundle.set_use_isolating(false);
    for &file in files {
        bundle.add_resource_overriding(FluentResource::try_new(file.to_owned()).unwrap_or_else(|(valid, _)| valid));
    }
    bundle
}

fn resolve(locale: usize, id: &str, arguments: &FluentArgs<'_>) -> Option<String> {
    BUNDLES.with(|bundles| {
        let bundle = bundles[locale].get_or_init(|| parse(LOCALES[locale]));
        let mut errors = Vec::new();
        let text = bundle.format_pattern(bundle.get_message(id)?.value()?, Some(arguments), &mut errors);
        debug_assert!(errors.is_empty(), "message {id}: {errors:?}");
        Some(text.into_owned())
    })
}

/// A message without arguments, for interfaces that need a static string. Each is formatted once and kept.
pub(crate) fn constant(code: &'static str, id: &'static str) -> &'static str {
    thread_local!(static KEPT: RefCell<BTreeMap<[&'static str; 2], &'static str>> = RefCell::default());
    KEPT.with_borrow_mut(|kept| *kept.entry([code, id]).or_insert_with(|| format(code, id, &[]).plain(&[]).leak()))
}

/// Formats the message `id` in the language `code`.
#[must_use]
pub fn format(code: &str, id: &str, arguments: &[(&str, Argument)]) -> Sentence {
    let mut values = FluentArgs::new();
    for ((name, argument), marker) in arguments.iter().zip(MARKERS) {
        match argument {
            Argument::Number(number) => values.set(*name, *number),
            Argument::Text(_) => values.set(*name, marker.to_string()),
        }
    }
    let locale = LOCALES.iter().position(|(known, _)| *known == code).unwrap_or(0);
    let text = resolve(locale, id, &values).or_else(|| resolve(0, id, &values));
    debug_assert!(text.is_some(), "unknown message {id}");
    let text = text.unwrap_or_else(|| id.to_owned());

    let (mut sentence, mut start) = (Sentence::default(), 0);
    for (at, marker) in text.char_indices().filter(|(_, letter)| MARKERS.contains(letter)) {
        if let Some((_, Argument::Text(argument))) = arguments.get(marker as usize - *MARKERS.start() as usize) {
            sentence = sentence.and(text[start..at].to_owned().into()).and(argument.clone());
            start = at + marker.len_utf8();
        }
    }
    sentence.and(text[start..].to_owned().into())
}
