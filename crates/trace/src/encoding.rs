//! Guesses the encoding of a file. Windows programs save "ANSI" text without a label: as Windows-1252 in Western
//! countries, and as GBK in China. A file of valid UTF-8 is taken as such, although a word of GBK can pass for it.
//!
//! `www/bridge/text.js` applies the same rules with the browser's decoders, which keeps their tables out of the page.

use encoding_rs::{Encoding, GBK, UTF_8, UTF_16BE, UTF_16LE, WINDOWS_1252};
use std::borrow::Cow;

/// How much of a text is examined, from its first byte outside ASCII.
const SAMPLE_BYTES: usize = 64 * 1024;

/// UTF-16 shows in a byte order mark, or in the zero byte beside each of the first two characters.
pub(crate) fn detect_utf16(bytes: &[u8]) -> Option<&'static Encoding> {
    match bytes {
        [0xff, 0xfe, ..] | [1..=255, 0, 1..=255, 0, ..] => Some(UTF_16LE),
        [0xfe, 0xff, ..] | [0, 1..=255, 0, 1..=255, ..] => Some(UTF_16BE),
        _ => None,
    }
}

/// Chooses between GBK, Windows-1252 and UTF-8, which may have a few stray bytes.
pub(crate) fn guess(bytes: &[u8]) -> &'static Encoding {
    if str::from_utf8(bytes).is_ok() {
        return UTF_8;
    }
    let rest = &bytes[Encoding::ascii_valid_up_to(bytes)..];
    let sample = &rest[..rest.len().min(SAMPLE_BYTES)];
    let as_utf8 = String::from_utf8_lossy(sample);
    let invalid_count = as_utf8.matches('\u{fffd}').count();
    let valid_count = as_utf8.chars().filter(|character| !character.is_ascii()).count() - invalid_count;
    // GBK's punctuation and common characters are such pairs. Western accents mostly stand alone, or lie above 0xd7.
    let pairs = sample.split(u8::is_ascii).flat_map(|run| run.chunks(2));
    let chinese_count = pairs.clone().filter(|pair| matches!(pair, [0xa1..=0xd7, 0xa1..=0xfe])).count();
    let other_count = pairs.count() - chinese_count;
    if other_count == 0 && invalid_count > 0 || chinese_count > other_count && invalid_count >= valid_count {
        GBK
    } else if invalid_count > valid_count {
        WINDOWS_1252
    } else {
        UTF_8
    }
}

/// The text of a file, without a byte order mark. Unless it is valid Unicode, also the name of the guessed encoding.
#[must_use]
pub fn decode_text(bytes: &[u8]) -> (Cow<'_, str>, Option<&'static str>) {
    match detect_utf16(bytes).unwrap_or(UTF_8).decode(bytes) {
        (text, _, false) => (text, None),
        (_, encoding, true) => {
            let (text, encoding, _) = if encoding == UTF_8 { guess(bytes) } else { encoding }.decode(bytes);
            (text, Some(encoding.name()))
        }
    }
}
