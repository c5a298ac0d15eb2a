//! The binary payload of a link that holds a [document](crate::scenario::document), such as a walkthrough: its JSON
//! text, and the runs that it refers to. They are compressed together, so runs with a common beginning take little
//! space.

use super::bounds::at_most;
use super::layout::{PayloadError, UNPACKED_MAX, compress, decompress};
use serde::{Deserialize, Serialize};

/// The first byte of the payload: `W` or `S` in ASCII. The payload of a single run starts with 0 or 1 instead.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DocumentKind {
    Walkthrough = 0x57,
    StateTable = 0x53,
}

#[derive(Serialize, Deserialize)]
pub struct Bundle {
    pub json: String,
    /// The payload of each run's link.
    #[serde(deserialize_with = "at_most::<100, _, _>")]
    pub runs: Vec<Vec<u8>>,
}

impl Bundle {
    /// Encodes the bundle. Each run is decompressed first, so that the compression can exploit what the runs share.
    pub fn pack(self, kind: DocumentKind) -> Result<Vec<u8>, PayloadError> {
        let runs = self.runs.iter().map(|run_payload| decompress(run_payload)).collect::<Result<_, _>>()?;
        let uncompressed = postcard::to_vec(&Self { runs, ..self }).map_err(|_| PayloadError::Malformed)?;
        if uncompressed.len() > UNPACKED_MAX {
            return Err(PayloadError::TooLarge);
        }
        Ok([vec![kind as u8], compress(uncompressed)].concat())
    }

    /// `None` if the payload is of another kind.
    pub fn unpack(kind: DocumentKind, payload: &[u8]) -> Result<Option<Self>, PayloadError> {
        let Some(compressed_bundle) = payload.strip_prefix(&[kind as u8]) else { return Ok(None) };
        let Self { json, runs } =
            postcard::from_bytes_exact(&decompress(compressed_bundle)?).map_err(|_| PayloadError::Malformed)?;
        Ok(Some(Self { json, runs: runs.into_iter().map(compress).collect() }))
    }
}

/// The payload of a walkthrough's first run, if it has one. Any other payload is returned unchanged.
pub fn first_run(payload: Vec<u8>) -> Result<Option<Vec<u8>>, PayloadError> {
    match Bundle::unpack(DocumentKind::Walkthrough, &payload)? {
        Some(bundle) => Ok(bundle.runs.into_iter().next()),
        None => Ok(Some(payload)),
    }
}
