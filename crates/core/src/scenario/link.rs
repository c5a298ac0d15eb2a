//! Encodes a run as a URL fragment.
//!
//! The envelope never changes: a version, `.`, the payload, and a six-character checksum. The payload and the checksum
//! are base64url without padding. The checksum is the big-endian CRC-32 of all preceding characters, including the
//! version and the dot. A wrong checksum means that the link is *damaged*; a correct one with an unsupported version
//! means that it is *unknown*. Non-zero trailing bits are rejected, so each payload has exactly one encoding. The
//! payload of version 1 is format 1 ([`super::v1`]). Version 0 was a preview, and is no longer supported.
//!
//! The decoder ignores the punctuation that chat and mail programs append to a URL, and reverses the percent-encoding
//! that an address bar or a redirect service adds.

use super::run::Run;
use super::v1;
use super::validate::{Code, InputError};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;

/// The maximum length of a fragment, in characters. A longer one is rejected, so it must not be stored or shared.
pub const FRAGMENT_MAX: usize = 2_000_000;
/// The length of the checksum, in characters.
const CHECKSUM_LEN: usize = 6;
/// The version this code writes.
const VERSION: &str = "1";
/// The standard CRC-32. It uses a single small lookup table to keep the page's download small.
const CRC_32: crc::Crc<u32> = crc::Crc::<u32>::new(&crc::CRC_32_ISO_HDLC);

/// Why a link cannot be decoded.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum LinkError {
    /// Characters are missing, added or changed.
    #[error("the link is incomplete or damaged")]
    Damaged,
    /// The link is intact, but its version is not supported.
    #[error("link format version {0} is not supported")]
    Unknown(String),
    /// The link is intact, but its content is invalid.
    #[error("the link contains an invalid scenario: {0}")]
    Invalid(#[from] InputError),
}

impl LinkError {
    /// The machine-readable code: `damaged`, `version`, or that of the scenario's error.
    #[must_use]
    pub const fn code(&self) -> &'static str {
        match self {
            Self::Damaged => "damaged",
            Self::Unknown(_) => Code::Version.name(),
            Self::Invalid(error) => error.code.name(),
        }
    }
}

fn checksum(text: &str) -> String {
    URL_SAFE_NO_PAD.encode(CRC_32.checksum(text.as_bytes()).to_be_bytes())
}

/// Wraps a payload in the envelope.
pub(super) fn wrap_payload(bytes: &[u8]) -> String {
    let text = format!("{VERSION}.{}", URL_SAFE_NO_PAD.encode(bytes));
    let checksum_text = checksum(&text);
    text + &checksum_text
}

/// The fragment of a URL. Text without `#` is itself the fragment, unless it contains `/`: then it is a URL with an
/// empty fragment.
#[must_use]
pub fn fragment_of(text: &str) -> &str {
    text.split_once('#').map_or(if text.contains('/') { "" } else { text }, |(_, fragment)| fragment)
}

impl Run {
    /// The URL fragment, without `#`.
    #[must_use]
    pub fn to_link(&self) -> String {
        wrap_payload(&v1::pack(v1::run_out(self)))
    }

    /// The run in a URL fragment; `None` if the fragment is empty. The link of a walkthrough, a document with several
    /// runs, gives the first of them.
    ///
    /// # Errors
    /// [`LinkError`] if the link is damaged, of an unknown version, or invalid.
    pub fn from_link(fragment: &str) -> Result<Option<Self>, LinkError> {
        let Some(bytes) = unwrap_payload(fragment)? else { return Ok(None) };
        if bytes.first() == Some(&(v1::DocumentKind::StateTable as u8)) {
            let message = "this is a state table, not a run; it opens in the page's state editor";
            return Err(InputError::new(Code::Shape, "link", message).into());
        }
        let Some(bytes) = v1::first_run(bytes).map_err(to_link_error)? else {
            let message = "this walkthrough only refers to lessons, so it contains no run";
            return Err(InputError::new(Code::Shape, "link", message).into());
        };
        // `unpack` gives the format's own types, and `run_in` converts them to the simulation's.
        let run = v1::run_in(v1::unpack(&bytes).map_err(to_link_error)?)?;
        run.validate()?;
        Ok(Some(run))
    }
}

pub(super) fn to_link_error(error: v1::PayloadError) -> LinkError {
    match error {
        v1::PayloadError::Unknown => LinkError::Unknown(VERSION.to_owned()),
        v1::PayloadError::Malformed => {
            InputError::new(Code::Shape, "record", "this version of Raftwerk cannot decode the data").into()
        }
        v1::PayloadError::TooLarge => {
            let message = format!("the run exceeds the limit of {} bytes", v1::UNPACKED_MAX);
            InputError::new(Code::TooMuch, "record", message).into()
        }
    }
}

/// Verifies the envelope and returns its payload; `None` for an empty fragment.
pub(super) fn unwrap_payload(fragment: &str) -> Result<Option<Vec<u8>>, LinkError> {
    let text = fragment.trim_prefix('#');
    if text.is_empty() {
        return Ok(None);
    }
    // The page's own parameters may follow.
    let text = text.split_once('&').map_or(text, |(envelope, _)| envelope);
    let text = &unescape(trim_appended_punctuation(text));
    if text.len() > FRAGMENT_MAX {
        let message = format!("the link exceeds the limit of {FRAGMENT_MAX} characters");
        return Err(InputError::new(Code::TooMuch, "link", message).into());
    }
    if !text.is_ascii() {
        return Err(LinkError::Damaged);
    }
    let (version, payload_and_checksum) = text.split_once('.').ok_or(LinkError::Damaged)?;
    let is_valid_version = !version.is_empty() && version.len() <= 9 && version.bytes().all(|b| b.is_ascii_digit());
    if !is_valid_version || payload_and_checksum.len() < CHECKSUM_LEN {
        return Err(LinkError::Damaged);
    }
    let (checked_text, stated_checksum) = text.split_at(text.len() - CHECKSUM_LEN);
    if checksum(checked_text) != stated_checksum {
        return Err(LinkError::Damaged);
    }
    if version != VERSION {
        return Err(LinkError::Unknown(version.to_owned()));
    }
    let payload = &payload_and_checksum[..payload_and_checksum.len() - CHECKSUM_LEN];
    let bytes = URL_SAFE_NO_PAD.decode(payload).map_err(|_| LinkError::Damaged)?;
    Ok(Some(bytes))
}

/// Decodes the percent-encoded `.`, `-` and `_`. Some redirect services escape everything except letters and digits.
pub fn unescape(text: &str) -> String {
    let escapes = [("%2E", "."), ("%2e", "."), ("%2D", "-"), ("%2d", "-"), ("%5F", "_"), ("%5f", "_")];
    escapes.into_iter().fold(text.to_owned(), |text, (escaped, character)| text.replace(escaped, character))
}

/// Removes the trailing punctuation and whitespace that programs append to a URL, even if they are percent-encoded.
fn trim_appended_punctuation(mut text: &str) -> &str {
    let is_appended = |character: char| character.is_whitespace() || ".,;:!?)]>'\"*".contains(character);
    loop {
        text = text.trim_end_matches(is_appended);
        // A final escape, such as `%20` for a space.
        let Some((before_escape, digits)) = text.rsplit_once('%') else { return text };
        let is_escape = digits.len() == 2 && digits.bytes().all(|byte| byte.is_ascii_hexdigit());
        match u8::from_str_radix(digits, 16) {
            Ok(byte) if is_escape && is_appended(char::from(byte)) => text = before_escape,
            _ => return text,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::Family;

    #[test]
    fn an_empty_fragment_is_no_link() {
        assert_eq!(Run::from_link(""), Ok(None));
        assert_eq!(Run::from_link("#"), Ok(None));
    }

    #[test]
    fn cutting_or_changing_any_character_is_noticed() {
        let link = Run { title: "a title".into(), seed: u64::MAX, ..Run::of(Family::KRaft) }.to_link();
        assert_eq!(Run::from_link(&link).map(|r| r.map(|r| r.seed)), Ok(Some(u64::MAX)));
        for cut_length in 1..link.len() {
            assert!(Run::from_link(&link[..link.len() - cut_length]).is_err(), "cut {cut_length}");
            assert_eq!(
                Run::from_link(&link[cut_length..]).err(),
                Some(LinkError::Damaged),
                "cut {cut_length} in front"
            );
        }
        for offset in 0..link.len() {
            for replacement in ["A", "b", "_", "9", ".", "%"] {
                let mut changed_link = link.clone();
                changed_link.replace_range(offset..=offset, replacement);
                assert!(changed_link == link || Run::from_link(&changed_link).is_err(), "{replacement} at {offset}");
            }
        }
    }

    #[test]
    fn an_unknown_version_is_told_apart_from_damage() {
        let text = "7.AAAA";
        assert_eq!(Run::from_link(&format!("{text}{}", checksum(text))), Err(LinkError::Unknown("7".into())));
        assert_eq!(Run::from_link("7.AAAAAAAAAA"), Err(LinkError::Damaged));
    }

    #[test]
    fn the_payload_needs_no_escaping_and_ends_in_a_letter_or_digit() {
        for seed in 0..500 {
            let link = Run { title: "50% & up 节点 ①".into(), seed, ..Run::of(Family::KRaft) }.to_link();
            let (_, payload) = link.split_once('.').expect("an envelope");
            assert!(payload.bytes().all(|b| b.is_ascii_alphanumeric() || b == b'-' || b == b'_'));
            assert!(link.ends_with(|c: char| c.is_ascii_alphanumeric()), "{link}");
        }
    }

    #[test]
    fn what_programs_add_behind_an_address_is_ignored() {
        let link = Run::of(Family::KRaft).to_link();
        for tail in [".", ").", ">", "\"", ",", "*", "%0A", "%20", " \n", "!?", "%22", "%3E).", "%0a%20.%2C", "&left=A"]
        {
            assert!(matches!(Run::from_link(&format!("{link}{tail}")), Ok(Some(_))), "{tail:?}");
        }
        for tail in ["%41", "%2", "%", "%0", "%+d", "%é", "é%20"] {
            assert_eq!(Run::from_link(&format!("{link}{tail}")), Err(LinkError::Damaged), "{tail:?}");
        }
    }

    #[test]
    fn malformed_fragments_are_damaged_links() {
        for text in ["#%", "#%E0%A4%A", "#abc%abc", "#%00", "#%FF%FE", "##"] {
            assert_eq!(Run::from_link(text), Err(LinkError::Damaged), "{text}");
        }
    }
}
