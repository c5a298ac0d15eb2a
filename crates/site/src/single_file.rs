//! Packs a site into one HTML file, which `assets/loader.js` unpacks in the browser.
//!
//! The archive has one line "OFFSET LENGTH NAME" per file, a zero byte, and the contents. It is compressed with gzip,
//! prefixed with its length, and written in base 85, which is 6 % shorter than base 64.

use crate::files::{LINKED_LESSONS, Site, is_precompressed};
use anyhow::Result;
use base64::prelude::{BASE64_STANDARD, Engine};
use flate2::{Compression, write::GzEncoder};
use html_escape::encode_double_quoted_attribute as escape;
use std::collections::BTreeMap;
use std::io::Write;

/// The name of the single file within the site, from which *Share* downloads it.
pub const SINGLE_FILE: &str = "raftwerk.html";

/// Files that have a use only on a server. The lessons' articles in `read/` are left out too; in the single file, a
/// link to one opens the interactive lesson instead.
const SERVER_ONLY: [&str; 6] = [SINGLE_FILE, "embed.html", "offline.js", "manifest.json", "picture.png", "sitemap.xml"];

/// In base 85, this many bytes take 960 characters. The file may be sent by mail, which allows 998 in a line.
const BYTES_PER_LINE: usize = 768;

/// Writes every four bytes as five of the characters from `(` to `}`. It skips `<`, which could end the script element
/// that holds the text.
fn base85(bytes: &[u8]) -> String {
    let mut text = String::new();
    for line in bytes.chunks(BYTES_PER_LINE) {
        text.push('\n');
        for group in line.chunks(4) {
            let mut word = [0; 4];
            word[..group.len()].copy_from_slice(group);
            let (word, mut place_value) = (u32::from_be_bytes(word), 85 * 85 * 85 * 85);
            while place_value > 0 {
                let digit = b'(' + (word / place_value % 85) as u8;
                text.push(char::from(if digit < b'<' { digit } else { digit + 1 }));
                place_value /= 85;
            }
        }
    }
    text
}

/// Escapes a script's non-ASCII characters, so that the hash in the Content Security Policy still matches if an editor
/// saves the file in another encoding.
fn escape_non_ascii(script: &str) -> String {
    let escape = |code_unit: u16| match u8::try_from(code_unit) {
        Ok(byte) if byte.is_ascii() => char::from(byte).to_string(),
        _ => format!("\\u{code_unit:04x}"),
    };
    script.encode_utf16().map(escape).collect()
}

impl Site {
    /// Builds the uncompressed archive. Files with equal contents are stored once.
    fn archive(&self) -> Vec<u8> {
        let (mut file_listing, mut contents, mut offsets_by_content) = (String::new(), Vec::new(), BTreeMap::new());
        for (name, content) in &self.files {
            let is_in_server_folder = ["read/", LINKED_LESSONS].iter().any(|folder| name.starts_with(folder));
            if SERVER_ONLY.contains(&name.as_str()) || is_in_server_folder || is_precompressed(name) {
                continue;
            }
            let offset = offsets_by_content.entry(content).or_insert_with(|| {
                contents.extend_from_slice(content);
                contents.len() - content.len()
            });
            file_listing += &format!("{offset} {} {name}\n", content.len());
        }
        [file_listing.as_bytes(), &[0], &contents].concat()
    }

    /// The whole site as one HTML file. The links that users share from it lead to `base_url`, if there is one.
    pub fn single_file(&self, base_url: Option<&str>) -> Result<Vec<u8>> {
        let mut encoder = GzEncoder::new(Vec::new(), Compression::default());
        encoder.write_all(&self.archive())?;
        let compressed_archive = encoder.finish()?;
        // The block keeps the loader's names out of the global scope. Browsers normalise line ends before they hash.
        let loader = format!(
            "\"use strict\";{{\n{}}}",
            escape_non_ascii(&include_str!("../assets/loader.js").replace('\r', ""))
        );
        let html = format!(
            include_str!("../assets/single-file.html"),
            hash = BASE64_STANDARD.encode(hmac_sha256::Hash::hash(loader.as_bytes())),
            site = escape(base_url.unwrap_or_default()),
            loader = loader,
            files =
                base85(&[&u32::try_from(compressed_archive.len())?.to_be_bytes()[..], &compressed_archive].concat()),
        );
        Ok(html.into_bytes())
    }

    /// Adds what derives from all other files and from the public address: the single file, preview tags and the
    /// sitemap.
    pub fn add_generated_files(&mut self, base_url: Option<&str>) -> Result<()> {
        self.files.insert(SINGLE_FILE.into(), self.single_file(base_url)?);
        base_url.map_or(Ok(()), |base_url| self.set_base_url(base_url))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn any_file_is_packed_and_equal_contents_are_stored_once() {
        let files = [("a.json", "one"), ("a.json.gz", "x"), ("b/new", "two"), ("c.json", "one"), (SINGLE_FILE, "x")];
        let site = Site { files: files.map(|(name, text)| (name.into(), text.into())).into() };
        assert_eq!(site.archive(), b"0 3 a.json\n3 3 b/new\n0 3 c.json\n\0onetwo");
    }

    #[test]
    fn no_digit_can_end_the_script_element() {
        let text = base85(&(0..85_u32).flat_map(u32::to_be_bytes).collect::<Vec<_>>());
        let digits: String = text.chars().skip(5).step_by(5).collect();
        assert_eq!(digits, ('('..='}').filter(|&digit| digit != '<').collect::<String>());
    }
}
