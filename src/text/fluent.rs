//! Messages whose wording is in `locales/<language>/*.ftl`.
//!
//! Rust chooses the message and supplies named arguments; a Fluent file selects only on grammar. Fluent produces
//! strings, so every argument except a number passes through it as a private-use marker and is substituted afterwards.
//! That keeps nodes and entries selectable, and user text is never interpreted.

use super::changed_rules::Suffixes;
use super::sentence::{GlossaryTerm, Part, Referent, Sentence};
use fluent_bundle::concurrent::FluentBundle;
use fluent_bundle::{FluentArgs, FluentResource, FluentValue};
use std::borrow::Cow;
use std::collections::BTreeSet;
use std::ops::RangeInclusive;
use std::sync::{Mutex, OnceLock, PoisonError};

/// The wording of a language: the content of each of its files.
type Wording = &'static [&'static str];

/// A language of the page.
#[derive(Debug)]
pub struct Language {
    /// The code that browsers and links use. It also names the language's files.
    pub code: &'static str,
    /// The language's name for itself.
    pub name: &'static str,
    /// `None` if the page downloads the wording when the language is selected.
    embedded_wording: Option<Wording>,
}

/// Takes the names of a language's Fluent files once, and defines both ways to load them: the list `FILES` for
/// downloading, and the macro `embed!` for compiling them in.
macro_rules! files {
    ($($file:literal),*) => {
        /// The files in the folder of each language.
        #[cfg(all(feature = "page", target_arch = "wasm32"))]
        pub(crate) const FILES: &[&str] = &[$(concat!($file, ".ftl")),*];

        macro_rules! embed {
            ($code:literal) => {
                Some(&[$(include_str!(concat!("../../locales/", $code, "/", $file, ".ftl"))),*])
            };
        }
    };
}
files!(
    "answers",
    "assignments",
    "callouts",
    "changed_rules",
    "controls",
    "disks",
    "events",
    "explanations",
    "help",
    "kraft",
    "names",
    "narration",
    "notices",
    "page",
    "practice",
    "protocol",
    "raft",
    "rules",
    "settings",
    "setup",
    "storage",
    "story",
    "toolbar",
    "trace",
    "walkthrough",
    "what_if",
    "why"
);

/// A language other than the fallback. The library embeds it, but the page and the npm package do not.
macro_rules! language {
    ($code:literal, $name:literal) => {
        Language {
            code: $code,
            name: $name,
            embedded_wording: if cfg!(all(feature = "page", target_arch = "wasm32")) { None } else { embed!($code) },
        }
    };
}

/// The languages of the page. The first is the fallback.
pub static LANGUAGES: &[Language] =
    &[Language { code: "en", name: "English", embedded_wording: embed!("en") }, language!("zh", "中文")];

const FALLBACK_INDEX: usize = 0;

static DOWNLOADED: [OnceLock<Wording>; LANGUAGES.len()] = [const { OnceLock::new() }; LANGUAGES.len()];

/// The bundle of a pseudo-language for output that programs read. Its wording is frozen in `package.ftl`.
pub(super) const PACKAGE_INDEX: usize = LANGUAGES.len();

/// The number of bundles: one for each language, then the package's.
pub(super) const BUNDLE_COUNT: usize = LANGUAGES.len() + 1;

/// Unicode private-use characters. While Fluent formats a message, the n-th of them stands in for the n-th argument.
const MARKERS: RangeInclusive<char> = '\u{e000}'..='\u{e0ff}';

/// Encloses the `key:text` of a glossary term.
const GLOSSARY_MARKER: char = '\u{e100}';

/// Formats a message as a [`Sentence`](crate::text::Sentence): `tr!("id", count = 3)` in the current language, or
/// `tr!(for phrases, "id", count = 3)` in the language and rules of some [`Phrases`](crate::text::Phrases).
///
/// A bare argument `node` is short for `node = node`. A `ReplicaId` or a `ReplicaSet` becomes a selectable name.
#[doc(hidden)]
#[macro_export]
macro_rules! tr {
    (@value $name:ident) => { $name };
    (@value $name:ident $value:expr) => { $value };
    (for $phrases:expr, $id:expr $(, $name:ident $(= $value:expr)?)* $(,)?) => {{
        let phrases: $crate::text::Phrases = $phrases;
        phrases.format($id, &[$((
            stringify!($name),
            $crate::text::IntoArgument::into_argument($crate::tr!(@value $name $($value)?), phrases),
        )),*])
    }};
    ($($message:tt)*) => {
        $crate::tr!(for $crate::text::Phrases::current(), $($message)*)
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

/// The position of a language's bundle, or of the fallback's if the code is unknown.
pub(super) fn bundle_index(code: &str) -> usize {
    LANGUAGES.iter().position(|language| language.code == code).unwrap_or(FALLBACK_INDEX)
}

fn wording(index: usize) -> Option<Wording> {
    LANGUAGES.get(index)?.embedded_wording.or_else(|| DOWNLOADED[index].get().copied())
}

/// Whether the wording of a language is embedded or has been downloaded. Until then, its messages must not be used.
pub(crate) fn is_available(code: &str) -> bool {
    wording(bundle_index(code)).is_some()
}

/// Supplies the content of each of [`FILES`] for a language that is not embedded.
#[cfg(all(feature = "page", target_arch = "wasm32"))]
pub(crate) fn store_downloaded(code: &str, files: Vec<String>) {
    DOWNLOADED[bundle_index(code)]
        .get_or_init(|| files.into_iter().map(|file| &*file.leak()).collect::<Vec<_>>().leak());
}

fn glossary_term(key: &str) -> Option<GlossaryTerm> {
    Some(match key {
        "candidate" => GlossaryTerm::Candidate,
        "committed" => GlossaryTerm::Committed,
        "election-timeout" => GlossaryTerm::ElectionTimeout,
        "follower" => GlossaryTerm::Follower,
        "high-watermark" => GlossaryTerm::HighWatermark,
        "leader" => GlossaryTerm::Leader,
        "log" => GlossaryTerm::Log,
        "majority" => GlossaryTerm::Majority,
        "vote" => GlossaryTerm::Vote,
        _ => return None,
    })
}

/// The Fluent function `GLOSSARY("vote", "votes")`, which links its text to a glossary entry.
fn glossary<'a>(arguments: &[FluentValue<'a>], _: &FluentArgs<'_>) -> FluentValue<'a> {
    match arguments {
        [FluentValue::String(key), FluentValue::String(text)] if glossary_term(key).is_some() => {
            format!("{GLOSSARY_MARKER}{key}:{text}{GLOSSARY_MARKER}").into()
        }
        _ => FluentValue::Error,
    }
}

fn parse_bundle(code: &str, files: &[&str]) -> FluentBundle<FluentResource> {
    let mut bundle = FluentBundle::new_concurrent(code.parse().into_iter().collect());
    bundle.set_use_isolating(false);
    let registration = bundle.add_function("GLOSSARY", glossary);
    debug_assert!(registration.is_ok());
    for &file in files {
        bundle.add_resource_overriding(
            FluentResource::try_new(file.to_owned()).unwrap_or_else(|(partial_resource, _)| partial_resource),
        );
    }
    bundle
}

fn bundle(index: usize) -> &'static FluentBundle<FluentResource> {
    static BUNDLES: [OnceLock<FluentBundle<FluentResource>>; BUNDLE_COUNT] = [const { OnceLock::new() }; BUNDLE_COUNT];
    BUNDLES[index].get_or_init(|| match LANGUAGES.get(index) {
        Some(language) => parse_bundle(language.code, wording(index).unwrap_or_default()),
        None => parse_bundle("en", &[include_str!("package.ftl")]),
    })
}

/// Formats a message in a language, or in English if that lacks it. `suffixes` may select another version of the
/// message, which is worded for a run with changed rules.
fn resolve(bundle_index: usize, suffixes: Suffixes, id: &str, arguments: Option<&FluentArgs<'_>>) -> Cow<'static, str> {
    let text = [bundle_index, FALLBACK_INDEX].into_iter().map(bundle).find_map(|bundle| {
        let mut errors = Vec::new();
        let changed_id = suffixes.counterpart(id, |id| bundle.has_message(id));
        let text = bundle.format_pattern(
            bundle.get_message(changed_id.as_deref().unwrap_or(id))?.value()?,
            arguments,
            &mut errors,
        );
        debug_assert!(errors.is_empty(), "message {id}: {errors:?}");
        Some(text)
    });
    debug_assert!(text.is_some(), "unknown message {id}");
    text.unwrap_or_else(|| id.to_owned().into())
}

/// The message `id`, which has no arguments.
pub(super) fn constant(bundle_index: usize, id: &str) -> &'static str {
    // Fluent borrows a plain message from its file. Any other message is assembled, and stored here once.
    static ASSEMBLED: Mutex<BTreeSet<&'static str>> = Mutex::new(BTreeSet::new());
    match resolve(bundle_index, Suffixes::STANDARD, id, None) {
        Cow::Borrowed(text) => text,
        Cow::Owned(text) => {
            let mut assembled_texts = ASSEMBLED.lock().unwrap_or_else(PoisonError::into_inner);
            let text = assembled_texts.get(text.as_str()).copied().unwrap_or_else(|| text.leak());
            assembled_texts.insert(text);
            text
        }
    }
}

/// Formats the message `id`, or its counterpart for the changed rules that `suffixes` name.
pub(super) fn format(bundle_index: usize, suffixes: Suffixes, id: &str, arguments: &[(&str, Argument)]) -> Sentence {
    let mut fluent_arguments = FluentArgs::new();
    for ((name, argument), marker) in arguments.iter().zip(MARKERS) {
        match argument {
            Argument::Number(number) => fluent_arguments.set(*name, *number),
            Argument::Text(_) => fluent_arguments.set(*name, marker.to_string()),
        }
    }
    let text = resolve(bundle_index, suffixes, id, Some(&fluent_arguments));
    // Glossary markers come in pairs, so every second section is a `key:text`, which becomes a link to the glossary.
    let sections = text.split(GLOSSARY_MARKER).enumerate().map(|(position, section)| match section.split_once(':') {
        Some((key, text))
            if position % 2 == 1
                && let Some(term) = glossary_term(key) =>
        {
            Part::Subject(Referent::GlossaryTerm(term), text.to_owned().into()).into()
        }
        _ => substitute(section, arguments),
    });
    sections.reduce(Sentence::and).unwrap_or_default()
}

/// Replaces each marker in a formatted message with its argument.
fn substitute(text: &str, arguments: &[(&str, Argument)]) -> Sentence {
    let (mut sentence, mut start) = (Sentence::default(), 0);
    for (marker_offset, marker) in text.char_indices().filter(|(_, character)| MARKERS.contains(character)) {
        if let Some((_, Argument::Text(argument))) = arguments.get(marker as usize - *MARKERS.start() as usize) {
            sentence = sentence.and(text[start..marker_offset].to_owned().into()).and(argument.clone());
            start = marker_offset + marker.len_utf8();
        }
    }
    sentence.and(text[start..].to_owned().into())
}
