//! Reads `docs/` for publication on the site or in the npm package, and rewrites its links.
//!
//! A page is published without its section's folder, so `reference/api.md` becomes `api.md`. A link to a source file
//! would be dead there, so it becomes text. The maintainers' pages count as source files.

use super::markdown::{is_external, parse};
use crate::files::Site;
use anyhow::{Result, bail, ensure};
use pulldown_cmark::{Event, Tag};
use std::path::Path;

/// The folders of `docs/` that published paths omit, so that a page keeps its URL in any section.
const SECTIONS: [&str; 2] = ["guides/", "reference/"];
const MAINTAINERS_SECTION: &str = "maintaining/";

/// The published path of a file in `docs/`.
fn published_path(name: &str) -> &str {
    SECTIONS.iter().find_map(|section| name.strip_prefix(section)).unwrap_or(name)
}

/// Changes the links of a text in the repository's root, such as the changelog, to the published paths.
pub fn with_published_links(text: &str) -> String {
    SECTIONS.iter().fold(text.to_owned(), |text, section| text.replace(&format!("](docs/{section}"), "](docs/"))
}

/// Rewrites a `link` of `page` for publication, given the path in the repository to which it leads (`target`). In
/// `guides/guide.md`, `../reference/raft.md#disks` becomes `raft.md#disks`.
fn relink(page: &str, target: &str, link: &str) -> String {
    let path =
        target.strip_prefix("docs/").map_or_else(|| format!("../{target}"), |name| published_path(name).to_owned());
    let path_to_root = "../".repeat(published_path(page).matches('/').count());
    format!("{path_to_root}{path}{}", &link[link.find(['?', '#']).unwrap_or(link.len())..])
}

/// The path in the repository to which a link in `docs/{page}` leads.
fn resolve(page: &str, link: &str) -> String {
    let mut segments: Vec<_> = ["docs"].into_iter().chain(page.split('/')).collect();
    segments.pop();
    for segment in link.split(['?', '#']).next().unwrap_or_default().split('/') {
        match segment {
            ".." => drop(segments.pop()),
            "." => {}
            _ => segments.push(segment),
        }
    }
    segments.join("/")
}

/// The Markdown pages and the files that they use, by their published paths. A link out of `docs/` becomes text, unless
/// `is_shipped` accepts its target.
pub(super) fn read(root: &Path, is_shipped: impl Fn(&str) -> bool) -> Result<Site> {
    let (mut source_docs, mut published_docs) = (Site::read(&root.join("docs"))?, Site::default());
    source_docs.files.retain(|name, _| !name.starts_with(MAINTAINERS_SECTION));
    for (page, content) in source_docs.files.iter().filter(|(name, _)| name.ends_with(".md")) {
        let (source, mut published_text, mut copied_up_to) = (str::from_utf8(content)?, String::new(), 0);
        for (event, range) in parse(source).into_offset_iter() {
            let Event::Start(Tag::Link { dest_url: link, .. } | Tag::Image { dest_url: link, .. }) = event else {
                continue;
            };
            if is_external(&link) || link.starts_with('#') {
                continue;
            }
            let target = resolve(page, &link);
            // The application and the lessons' articles are pages of the built site, not source files.
            let is_site_page = target == "index.html" || target.starts_with("read/");
            let exists = is_site_page || is_shipped(&target) || root.join(&target).exists();
            ensure!(exists, "docs/{page} links to {target}, which does not exist");
            // Of `[text](url)`, the label is `[text`. A link that starts before `copied_up_to` is inside the last one.
            let Some((label, _)) = source[range.clone()].rsplit_once("](").filter(|_| range.start >= copied_up_to)
            else {
                bail!("docs/{page}: the link to {target} must be an inline link, outside other links");
            };
            let linked_file = target.strip_prefix("docs/").and_then(|name| source_docs.files.get_key_value(name));
            if let Some((name, content)) = linked_file.filter(|(name, _)| !name.ends_with(".md")) {
                published_docs.files.insert(published_path(name).to_owned(), content.clone());
            }
            published_text += &source[copied_up_to..range.start];
            if linked_file.is_some() || is_shipped(&target) {
                published_text += &format!("{label}]({})", relink(page, &target, &link));
            } else {
                published_text += label.split_once('[').map_or("", |(_, link_text)| link_text);
                if !is_site_page {
                    published_text += &format!(" (`{target}` in the source code)");
                }
            }
            copied_up_to = range.end;
        }
        let replaced_page = published_docs
            .files
            .insert(published_path(page).to_owned(), (published_text + &source[copied_up_to..]).into_bytes());
        ensure!(replaced_page.is_none(), "docs/{page} has the name of a page in another section");
    }
    Ok(published_docs)
}

/// The `docs` directory of the npm package, which also has the changelog.
pub fn package_docs(root: &Path) -> Result<Site> {
    read(root, |path| path == "CHANGELOG.md")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_user_pages_are_published_without_their_folders_and_the_maintainers_pages_not_at_all() {
        let published_docs =
            read(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../.."), |path| path == "index.html").unwrap();
        let text = |name: &str| str::from_utf8(&published_docs.files[name]).unwrap();
        assert!(text("README.md").contains("](api.md)") && text("README.md").contains("](../index.html?lesson="));
        assert!(text("guide.md").contains("](raft.md#disks)") && text("guide.md").contains("](pictures/sandbox.png)"));
        assert!(text("tutorials/lab.md").contains("](../logs.md"));
        assert!(published_docs.files.contains_key("scenario.schema.json"));
        assert!(published_docs.files.keys().all(|name| !name.ends_with("development.md")));
    }
}
