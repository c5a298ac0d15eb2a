//! [`Site`], a static site in memory, and the build steps that work on its files: joining stylesheets, filling the
//! service worker's offline cache list, and compressing.

use anyhow::{Context, Result, ensure};
use flate2::{Compression, write::GzEncoder};
use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::io::Write;
use std::path::Path;
use walkdir::WalkDir;

/// Files that the service worker does not cache by name. `index.html` is cached as `./`.
const ONLINE_ONLY: [&str; 4] = ["offline.js", "embed.html", "picture.png", "index.html"];
/// The wasm binary that parses imported logs and mail in a worker. It is cached when it is first used.
pub(crate) const LOG_READER: &str = "raftwerk-logs";

/// The folder with a file for each lesson and language. The offline copy and the single file have all lessons anyway.
pub(crate) const LINKED_LESSONS: &str = "lessons/linked/";

/// For a file that the page loads on demand, the group with which it shares the hash in its name; otherwise `None`. The
/// files of a language form one group, so that their versions never mix: `locales/zh/page.ftl`, `lessons/zh.json` and
/// `lessons/zh-story.json` are all in `zh`.
pub(crate) fn on_demand_group(name: &str) -> Option<&str> {
    match name.split('/').collect::<Vec<_>>()[..] {
        ["locales", language, _] => Some(language),
        ["lessons", file] => {
            file.strip_suffix(".json").map(|stem| stem.trim_end_matches("-story").trim_end_matches("-tour"))
        }
        ["recorder.go" | "hunter.js" | "log-worker.js"] => Some(name),
        _ => None,
    }
}

/// Whether the service worker lists a file for offline use. The page never loads type declarations, and has the
/// demos of `lessons/rules/` compiled in.
fn is_cached(name: &str) -> bool {
    !ONLINE_ONLY.contains(&name)
        && !name.ends_with(".d.ts")
        && !name.starts_with("lessons/rules/")
        && !name.starts_with(LINKED_LESSONS)
}

pub(crate) fn is_precompressed(name: &str) -> bool {
    name.ends_with(".gz") || name.ends_with(".br")
}

/// The files of a site.
#[derive(Clone, Debug, Default)]
pub struct Site {
    /// Contents by relative path. The separator is `/` on every system.
    pub files: BTreeMap<String, Vec<u8>>,
}

/// A content hash of 16 hexadecimal digits.
pub(crate) fn content_hash(content: &impl Hash) -> String {
    let mut hasher = DefaultHasher::new();
    content.hash(&mut hasher);
    format!("{:016x}", hasher.finish())
}

/// Whether a file name has a content hash, like `page-0123456789abcdef.css`, by the same rule as in `www/offline.js`.
/// The hash may be shorter, because Trunk omits leading zeros.
pub(crate) fn is_hashed(name: &str) -> bool {
    let stem = name.rsplit_once('.').map_or("", |(stem, _)| stem.trim_end_matches("_bg"));
    let hash = stem.rsplit_once('-').map_or("", |(_, hash)| hash);
    (8..=16).contains(&hash.len()) && hash.bytes().all(|digit| matches!(digit, b'0'..=b'9' | b'a'..=b'f'))
}

/// Validates the public URL of a site's directory and adds the final slash.
pub fn base_url(text: &str) -> Result<String> {
    let host_and_path = text.strip_prefix("https://").or_else(|| text.strip_prefix("http://")).unwrap_or_default();
    let is_reserved = |character: char| character.is_whitespace() || "\"<>&?#".contains(character);
    ensure!(
        !host_and_path.is_empty() && !host_and_path.starts_with('/') && !host_and_path.contains(is_reserved),
        "expected a URL without query or fragment, such as https://example.org/raft/"
    );
    Ok(format!("{}/", text.trim_end_matches('/')))
}

impl Site {
    /// Reads all files below a directory, except those that the Finder of macOS leaves there.
    pub fn read(directory: &Path) -> Result<Self> {
        let mut site = Self::default();
        for entry in WalkDir::new(directory).follow_links(true) {
            let entry = entry?;
            if entry.file_type().is_file() && entry.file_name() != ".DS_Store" {
                let path_components: Vec<_> =
                    entry.path().strip_prefix(directory)?.iter().map(|part| part.to_string_lossy()).collect();
                site.files.insert(path_components.join("/"), fs_err::read(entry.path())?);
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

    /// Joins the page's stylesheets into one file, so that the first picture waits for a single request.
    pub fn join_stylesheets(&mut self) -> Result<()> {
        let index_html =
            String::from_utf8(self.files.get("index.html").context("the site has no index.html")?.clone())?;
        let mut links = Vec::new();
        let mut joined_css = Vec::new();
        for line in index_html.split_inclusive('\n') {
            let Some(after_href) = line.trim_start().strip_prefix(r#"<link rel="stylesheet" href="./"#) else {
                continue;
            };
            let name = after_href.split('"').next().unwrap_or_default();
            joined_css.extend(self.files.remove(name).with_context(|| format!("the site has no {name}"))?);
            links.push((line, name));
        }
        // The first link is pointed at the joined file, and the others are removed.
        let ((_, first_name), other_links) = links.split_first().context("index.html has no stylesheet")?;
        let name = format!("page-{}.css", content_hash(&joined_css));
        self.replace("index.html", first_name, &name)?;
        self.files.insert(name, joined_css);
        other_links.iter().try_for_each(|(line, _)| self.replace("index.html", line, ""))
    }

    /// Writes the site's version and file list into the service worker. Without them it caches nothing.
    pub fn enable_offline(&mut self) -> Result<()> {
        let names = self.files.keys().map(String::as_str).filter(|name| is_cached(name));
        // The script has the placeholder `["FILES"]`, which supplies the outer quotes.
        let file_list = ["./"].into_iter().chain(names).collect::<Vec<_>>().join("\",\"");
        self.replace("offline.js", "VERSION", &content_hash(&self.files))?;
        self.replace("offline.js", "FILES", &file_list)
    }

    /// Adds `NAME.gz` for each file that compression shrinks, for servers that send precompressed files. Existing `.gz`
    /// and `.br` copies are not compressed again. The page is told of the copies, so that it can fetch its wasm's itself.
    pub fn compress(&mut self) -> Result<()> {
        if let Some(page) = self.files.get_mut("index.html") {
            *page = str::from_utf8(page)?.replace(r#"" data-wasm="#, r#"" data-has-gzip data-wasm="#).into_bytes();
        }
        let mut compressed_files = BTreeMap::new();
        for (name, content) in self.files.iter().filter(|(name, _)| !is_precompressed(name)) {
            let mut encoder = GzEncoder::new(Vec::new(), Compression::best());
            encoder.write_all(content)?;
            let gzip = encoder.finish()?;
            if gzip.len() < content.len() {
                compressed_files.insert(format!("{name}.gz"), gzip);
            }
        }
        self.files.append(&mut compressed_files);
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
        for invalid_url in
            ["", "example.org", "https://", "https:///x", "https://example.org/\"", "https://example.org/#1"]
        {
            assert!(base_url(invalid_url).is_err(), "{invalid_url}");
        }
    }

    #[test]
    fn stylesheets_are_joined_in_the_order_of_their_links() {
        let link = |name: &str| format!("  <link rel=\"stylesheet\" href=\"./{name}\"/>\n");
        let index_html = format!("<head>\n{}{}</head>", link("z.css"), link("a.css"));
        let files = [("index.html", index_html.as_str()), ("a.css", "a{}"), ("z.css", "z{}")];
        let mut site = Site { files: files.map(|(name, text)| (name.into(), text.into())).into() };
        site.join_stylesheets().unwrap();
        let index_html = site.files.remove("index.html").unwrap();
        let (name, styles) = site.files.pop_first().unwrap();
        assert_eq!((styles, site.files.len()), (b"z{}a{}".to_vec(), 0));
        assert_eq!(index_html, format!("<head>\n{}</head>", link(&name)).into_bytes());
    }

    #[test]
    fn the_service_worker_lists_the_files_and_changes_with_them() {
        let build_service_worker = |script: &str| {
            let files = [("offline.js", r#"VERSION ["FILES"]"#), ("index.html", ""), ("boot.js", script)];
            let mut site = Site { files: files.map(|(name, text)| (name.into(), text.into())).into() };
            site.enable_offline().unwrap();
            String::from_utf8(site.files["offline.js"].clone()).unwrap()
        };
        assert!(build_service_worker("a").ends_with(r#" ["./","boot.js"]"#));
        assert_ne!(build_service_worker("a"), build_service_worker("b"));
    }
}
