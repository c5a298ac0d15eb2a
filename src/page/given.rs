//! Finds the run in a URL fragment, a pasted text or a file.

use super::store::Snapshot;
use crate::scenario::link::{self, LinkError};
use crate::scenario::{Record, from_json};
use crate::session::SavedBranch;

/// Like [`link::decode`], but ignores text after the link, such as the rest of a sentence or a tracking parameter. The
/// checksum must confirm that what remains is complete.
pub(super) fn decode_fragment(fragment: &str) -> Result<Option<Record>, LinkError> {
    let whole = link::decode(fragment);
    if whole != Err(LinkError::Damaged) {
        return whole;
    }
    let text = link::unescape(fragment);
    let start = text.find('.').ok_or(LinkError::Damaged)? + 1;
    let length = text[start..].bytes().take_while(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(byte)).count();
    // A link ends in a letter or a digit; a dash or an underscore there is markup.
    link::decode(text[..start + length].trim_end_matches(['-', '_']))
}

/// Decodes a whole URL or a bare fragment. Some chat programs escape the `#`.
pub(super) fn decode_link(text: &str) -> Result<Option<Record>, LinkError> {
    match text.rsplit_once("%23") {
        Some((_, fragment)) if !text.contains('#') => decode_fragment(fragment),
        _ => decode_fragment(link::fragment_of(text)),
    }
}

/// The branches of a scenario, a backup or a link.
pub(super) fn branches(text: &str) -> Result<Vec<SavedBranch>, LinkError> {
    let text = text.trim();
    if !text.starts_with('{') {
        return Ok(vec![decode_link(text)?.ok_or(LinkError::Damaged)?.into()]);
    }
    match Snapshot::from_file(text) {
        Some(backup) => backup?.branches(),
        None => Ok(vec![from_json(text)?.into()]),
    }
}
