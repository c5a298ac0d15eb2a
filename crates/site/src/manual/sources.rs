//! Reads `docs/` for use outside the repository, where links to source files would be dead.

use super::markdown::{is_external, parse};
use crate::files::Site;
use anyhow::{Result, ensure};
use pulldown_cmark::{Event, Tag};
use std::path::Path;

/// The path in the repository to which a link in `docs/{page}` leads.
fn resolve(page: &str, link: &str) -> String {
    let mut parts: Vec<_> = ["docs"].into_iter().chain(page.split('/')).collect();
    parts.pop();
    for part in link.split(['?', '#']).next().unwrap_or_default().split('/') {
        match part {
            ".." => drop(parts.pop()),
            "." => {}
            _ => parts.push(part),
        }
    }
    parts.join("/")
}

/// The Markdown pages and the files that they use, by their paths in `docs/`. A link out of that directory becomes
/// text, unless `is_shipped` accepts its target.
pub(super) fn read(root: &Path, is_shipped: impl Fn(&str) -> bool) -> Result<Site> {
    let (all, mut docs) = (Site::read(&root.join("docs"))?, Site::default());
    for (page, content) in all.files.iter().filter(|(name, _)| name.ends_with(".md")) {
        let (source, mut text, mut copied) = (str::from_utf8(content)?, String::new(), 0);
        for (event, range) in parse(source).into_offset_iter() {
            let Event::Start(Tag::Link { dest_url: link, .. } | Tag::Image { dest_url: link, .. }) = event else {
                continue;
            };
            let target = resolve(page, &link);
            if is_external(&link) || link.starts_with('#') || is_shipped(&target) {
                continue;
            }
            let is_page = target == "index.html" || target.starts_with("read/");
            ensure!(is_page || root.join(&target).exists(), "docs/{page} links to {target}, which does not exist");
            if let Some((name, content)) = target.strip_prefix("docs/").and_then(|name| all.files.get_key_value(name)) {
                docs.files.entry(name.clone()).or_insert_with(|| content.clone());
            } else if let Some((label, _)) = source[range.clone()].rsplit_once("](").filter(|_| range.start >= copied) {
                text += &source[copied..range.start];
                text += label.split_once('[').unwrap_or_default().1;
                if !is_page {
                    text += &format!(" (`{target}` in the source code)");
                }
                copied = range.end;
            }
        }
        docs.files.insert(page.clone(), (text + &source[copied..]).into_bytes());
    }
    Ok(docs)
}

/// The `docs` directory of the npm package, which also has the changelog.
pub fn package_docs(root: &Path) -> Result<Site> {
    read(root, |path| path == "CHANGELOG.md")
}
