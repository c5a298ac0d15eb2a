//! Encodes a document that contains runs, such as a [walkthrough](crate::lesson::walkthrough) or a [state
//! table](crate::setup::Table), as one shareable URL fragment.
//!
//! In memory, a document holds each run as a [link](super::link) of its own. Those links would compress badly as text,
//! so they are taken out of the document's JSON, and their binary payloads are stored beside it in a [`Bundle`].

use super::json::read_json;
use super::link::{FRAGMENT_MAX, LinkError, fragment_of, to_link_error, unwrap_payload, wrap_payload};
use super::v1::{Bundle, DocumentKind, PayloadError};
use serde::Serialize;
use serde::de::DeserializeOwned;

pub(crate) trait Document: Clone + Serialize + DeserializeOwned {
    const KIND: DocumentKind;

    /// The fields that hold the link of a run.
    fn links(&mut self) -> impl Iterator<Item = &mut String>;

    /// The document's URL fragment. It fails if a link is damaged, or the result is too long.
    fn encode(&self) -> Result<String, LinkError> {
        let mut stripped_document = self.clone();
        let take_payload =
            |link: &mut String| unwrap_payload(fragment_of(&std::mem::take(link)))?.ok_or(LinkError::Damaged);
        let run_payloads = stripped_document.links().map(take_payload).collect::<Result<_, _>>()?;
        let json = serde_json::to_string(&stripped_document).expect("plain data serializes");
        let fragment = wrap_payload(&Bundle { json, runs: run_payloads }.pack(Self::KIND).map_err(to_link_error)?);
        if fragment.len() > FRAGMENT_MAX { Err(to_link_error(PayloadError::TooLarge)) } else { Ok(fragment) }
    }

    /// `None` if the fragment holds something else. The content is not validated.
    fn decode(fragment: &str) -> Result<Option<Self>, LinkError> {
        let payload = unwrap_payload(fragment)?.unwrap_or_default();
        let Some(bundle) = Bundle::unpack(Self::KIND, &payload).map_err(to_link_error)? else { return Ok(None) };
        let mut document: Self = read_json("link", &bundle.json)?;
        for (link, run_payload) in document.links().zip(&bundle.runs) {
            *link = wrap_payload(run_payload);
        }
        Ok(Some(document))
    }
}
