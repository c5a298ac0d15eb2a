//! Finds the run in a URL fragment, a pasted text or a file.

use super::encoded_run::EncodedRun;
use crate::lesson::walkthrough::Walkthrough;
use crate::scenario::Run;
use crate::scenario::link::{self, LinkError};
use crate::session::SavedBranch;
use crate::setup::Table;

/// Removes text after the link, such as the rest of a sentence or a tracking parameter. The checksum must confirm that
/// what remains is complete.
fn without_suffix(fragment: &str) -> String {
    let text = link::unescape(fragment);
    // A link is a version, a dot, and then base64url.
    let Some(payload_start) = text.find('.').map(|dot| dot + 1) else { return text };
    let payload_length =
        text[payload_start..].bytes().take_while(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(byte)).count();
    // A link ends in a letter or a digit; a dash or an underscore there is markup.
    text[..payload_start + payload_length].trim_end_matches(['-', '_']).to_owned()
}

/// Like [`link::decode`], but ignores text after the link.
pub(crate) fn decode_fragment(fragment: &str) -> Result<Option<Run>, LinkError> {
    match Run::from_link(fragment) {
        Err(LinkError::Damaged) => Run::from_link(&without_suffix(fragment)),
        result => result,
    }
}

/// The run in a fragment that holds nothing else. [`decode_fragment`] also returns the first run of a walkthrough.
pub(crate) fn single_run(fragment: &str) -> Option<Run> {
    decode_fragment(fragment).ok()?.filter(|_| matches!(document(fragment), Ok(None)))
}

/// The fragment of a whole URL, or a bare fragment. Some chat programs escape the `#`.
fn fragment_of(text: &str) -> &str {
    match text.rsplit_once("%23") {
        Some((_, fragment)) if !text.contains('#') => fragment,
        _ => link::fragment_of(text),
    }
}

/// The run in a whole URL or a bare fragment.
pub(crate) fn decode_link(text: &str) -> Result<Option<Run>, LinkError> {
    decode_fragment(fragment_of(text))
}

/// Content other than a plain run: a presentation, or a table of initial node states.
pub(crate) enum Document {
    Walkthrough(Walkthrough),
    Table(Table),
}

/// Removes a byte order mark and the surrounding white space.
fn trim(text: &str) -> &str {
    text.trim_start_matches('\u{feff}').trim()
}

/// The document in a link or a file; `None` if the text holds something else.
pub(crate) fn document(text: &str) -> Result<Option<Document>, LinkError> {
    let text = trim(text);
    if text.starts_with('{') {
        return Ok(Walkthrough::from_file(text)?.map(Document::Walkthrough));
    }
    let fragment = without_suffix(fragment_of(text));
    match Walkthrough::from_link(&fragment) {
        // A link to a walkthrough is also a link to its first run. If even that is invalid, the error is left to the
        // code that opens runs.
        Err(_) if Run::from_link(&fragment).is_err() => Ok(None),
        Ok(None) => Ok(Table::from_link(&fragment)?.map(Document::Table)),
        walkthrough_result => Ok(walkthrough_result?.map(Document::Walkthrough)),
    }
}

/// The branches of a scenario, a backup or a link.
pub(crate) fn branches(text: &str) -> Result<Vec<SavedBranch>, LinkError> {
    let text = trim(text);
    if !text.starts_with('{') {
        return Ok(vec![decode_link(text)?.ok_or(LinkError::Damaged)?.into()]);
    }
    match EncodedRun::from_file(text) {
        Some(backup) => backup?.branches(),
        None => Ok(vec![Run::from_json(text)?.into()]),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_byte_order_mark_is_ignored() {
        let run = Run::newcomer().at_start(99);
        let [file, link] = [run.to_json(), run.to_link()].map(|text| format!("\u{feff}{text}"));
        assert_eq!(Run::from_json(&file).unwrap().seed, 99);
        for text in [file, link] {
            assert_eq!(branches(&text).unwrap()[0].run.seed, 99);
        }
    }
}
