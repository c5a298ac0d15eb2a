//! A static site in memory.

use anyhow::{Context, Result, ensure};
use flate2::{Compression, write::GzEncoder};
use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::io::Write;
use std::path::Path;
use walkdir::WalkDir;

/// Files that the service worker does not cache by name. `index.html` is cached as `./`, and the log
/// readers when they are first used.
const ONLINE_ONLY: [&str; 6] =
    ["raftwerk-logs.js", "raftwerk-logs_bg.wasm", "offline.js", "embed.html", "picture.png", "index.html"];

/// The files of a site.
#[derive(Clone, Debug, Default)]
pub struct Site {
    /// Contents by relative path. The separator is `/` on every system.
    pub files: BTreeMap<String, Vec<u8>>,
}

/// A content hash of 16 hexadecimal digits.
pub(crate) fn hash(content: &impl Hash) -> String {
    let mut hasher = DefaultHasher::new();
    content.hash(&mut hasher);
    format!("{:016x}", hasher.finish())
}

/// Validates the public URL of a site's directory and adds the final slash.
pub fn base_url(text: &str) -> Result<String> {
    let rest = text.strip_prefix("https://").or_else(|| text.strip_prefix("http://")).unwrap_or_default();
    let is_reserved = |letter: char| letter.is_whitespace() || "\"<>&?#".contains(letter);
    ensure!(
        !rest.is_empty() && !rest.starts_with('/') && !rest.contains(is_reserved),
        "expected a URL without query or fragment, such as https://example.org/raft/"
    );
    Ok(format!("{}/", text.trim_end_matches('/')))
}

impl Site {
    /// Reads all files below a directory.
    pub fn read(directory: &Path) -> Result<Self> {
        let mut site = Self::default();
        for entry in WalkDir::new(directory).follow_links(true) {
            let entry = entry?;
            if entry.file_type().is_file() {
                let parts: Vec<_> =
                    entry.path().strip_prefix(directory)?.iter().map(|part| part.to_string_lossy()).collect();
                site.files.insert(parts.join("/"), fs_err::read(entry.path())?);
            }
        }
        Ok(site)
    }

    /// Writes the files into a directory and keeps the other files there.
    pub fn write(&self, directory: &Path) -> Result<()> {
        for (name, content) in &self.files {
            let path = directory.join(name);
            fs_err::create_dir_all(path.parent().unwrap_or(directory))?;
            fs_err::write(path, content)?;
        }
        Ok(())
    }

    /// Makes the preview image's URL absolute, as chat applications require. `base` comes from [`base_url`].
    pub fn set_base_url(&mut self, base: &str) -> Result<()> {
        let attribute = r#"property="og:image" content=""#;
        self.replace("index.html", attribute, &format!("{attribute}{base}"))
    }

    /// Writes the site's version and file list into the service worker. Without them it caches nothing.
    pub fn enable_offline(&mut self) -> Result<()> {
        let names = self.files.keys().map(String::as_str).filter(|name| !ONLINE_ONLY.contains(name));
        let list = ["./"].into_iter().chain(names).collect::<Vec<_>>().join("\",\"");
        self.replace("offline.js", "VERSION", &hash(&self.files))?;
        self.replace("offline.js", "FILES", &list)
    }

    /// Adds `NAME.gz` for each file that compression shrinks, for servers that send precompressed files.
    pub fn compress(&mut self) -> Result<()> {
        let mut compressed = BTreeMap::new();
        for (name, content) in &self.files {
            let mut encoder = GzEncoder::new(Vec::new(), Compression::best());
            encoder.write_all(content)?;
            let gzip = encoder.finish()?;
            if gzip.len() < content.len() {
                compressed.insert(format!("{name}.gz"), gzip);
            }
        }
        self.files.append(&mut compressed);
        Ok(())
    }

    /// Replaces text in one file; it is an error if the text does not occur.
    pub fn replace(&mut self, name: &str, old: &str, new: &str) -> Result<()> {
        let content = self.files.get_mut(name).with_context(|| format!("the site has no {name}"))?;
        let text = str::from_utf8(content)?;
        ensure!(text.contains(old), "{name} does not contain {old}");
        *content = text.replace(old, new).into_bytes();
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn base_urls_are_normalised_or_rejected() {
        assert_eq!(base_url("https://example.org/raft").unwrap(), "https://example.org/raft/");
        assert_eq!(base_url("http://example.org/").unwrap(), "http://example.org/");
        for bad in ["", "example.org", "https://", "https:///x", "https://example.org/\"", "https://example.org/#1"] {
            assert!(base_url(bad).is_err(), "{bad}");
        }
    }

    #[test]
    fn the_service_worker_lists_the_files_and_changes_with_them() {
        let worker = |lesson: &str| {
            let files = [("offline.js", r#"VERSION ["FILES"]"#), ("index.html", ""), ("lessons/en.json", lesson)];
            let mut site = Site { files: files.map(|(name, text)| (name.into(), text.into())).into() };
            site.enable_offline().unwrap();
            String::from_utf8(site.files["offline.js"].clone()).unwrap()
        };
        assert!(worker("a").ends_with(r#" ["./","lessons/en.json"]"#));
        assert_ne!(worker("a"), worker("b"));
    }
}
