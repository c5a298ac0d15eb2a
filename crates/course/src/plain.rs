//! Links taken apart and put together, for tests that damage them and for the files of the lessons.
#![allow(dead_code, reason = "not every test needs all of it")]

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use miniz_oxide::inflate::decompress_to_vec;

/// The unpacked record of a good link.
pub fn unpacked(link: &str) -> Vec<u8> {
    let bytes = URL_SAFE_NO_PAD.decode(&link[2..link.len() - 6]).expect("a good link");
    if bytes[0] == 0 { bytes[1..].to_vec() } else { decompress_to_vec(&bytes[1..]).expect("a good link") }
}

/// A link of a payload, with the right checksum.
pub fn seal(payload: &[u8]) -> String {
    let text = format!("1.{}", URL_SAFE_NO_PAD.encode(payload));
    let sum = crc::Crc::<u32>::new(&crc::CRC_32_ISO_HDLC).checksum(text.as_bytes());
    text + &URL_SAFE_NO_PAD.encode(sum.to_be_bytes())
}

/// The same run as a link whose payload is not deflated.
///
/// The site's files are compressed as a whole, and parts that are deflated already cannot get smaller: with such links the lessons
/// are half as large to load.
pub fn plain(link: &str) -> String {
    let mut payload = vec![0];
    payload.extend(unpacked(link));
    seal(&payload)
}
