//! Decodes and encodes the envelope of a link to a run, for the lesson files and for tests that damage links.
//!
//! A link is `1.`, a payload in base64, and a checksum of six characters. The payload's first byte is 0 if the encoded
//! run follows as it is; otherwise the rest is deflated.
#![allow(dead_code, reason = "not every test needs all of it")]

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use miniz_oxide::inflate::decompress_to_vec;

/// The encoded run in a valid link, decompressed.
pub fn decode_link(link: &str) -> Vec<u8> {
    let bytes = URL_SAFE_NO_PAD.decode(&link[2..link.len() - 6]).expect("a good link");
    if bytes[0] == 0 { bytes[1..].to_vec() } else { decompress_to_vec(&bytes[1..]).expect("a good link") }
}

/// The link with this payload and a correct checksum.
pub fn link_with_checksum(payload: &[u8]) -> String {
    let text = format!("1.{}", URL_SAFE_NO_PAD.encode(payload));
    let checksum = crc::Crc::<u32>::new(&crc::CRC_32_ISO_HDLC).checksum(text.as_bytes());
    text + &URL_SAFE_NO_PAD.encode(checksum.to_be_bytes())
}

/// The same run as a link whose payload is not deflated.
///
/// The site's files are compressed as a whole, which cannot shrink parts that are already deflated. Such links halve
/// the download of the lessons.
pub fn uncompressed_link(link: &str) -> String {
    let mut payload = vec![0];
    payload.extend(decode_link(link));
    link_with_checksum(&payload)
}
