//! Renders `docs/` into the site's `manual/`. The headings and lists of `docs/README.md` become the navigation.

mod markdown;
mod section_list;
mod sources;

use crate::files::Site;
use crate::pages::{Page, relative_root_url};
use anyhow::{Context, Result, ensure};
use html_escape::encode_double_quoted_attribute as escape;
use markdown::{Section, html_path};
use std::path::Path;

pub use sources::{package_docs, with_published_links};

const INDEX_FILE: &str = "README.md";

fn navigation_html(sections: &[Section], current_path: &str) -> String {
    let link = |path: &str, text: &str| {
        let aria_current = if path == current_path { r#" aria-current="page""# } else { "" };
        format!(
            r#"<a href="{}{}"{aria_current}>{}</a>"#,
            relative_root_url(current_path),
            escape(&html_path(path)),
            escape(text)
        )
    };
    let mut html = link(INDEX_FILE, "Manual");
    for Section { heading, pages } in sections.iter().filter(|section| !section.pages.is_empty()) {
        let items: String = pages.iter().map(|(path, text)| format!("<li>{}</li>\n", link(path, text))).collect();
        html += &format!("<h2>{}</h2>\n<ul>\n{items}</ul>\n", escape(heading));
    }
    html
}

impl Site {
    /// Adds the lessons' articles and the manual, from the repository at `root`. Call it after
    /// [`Self::enable_offline`], so that a first visit does not download them.
    pub fn add_reading_pages(&mut self, root: &Path) -> Result<()> {
        self.add_lessons(root)?;
        self.add_manual(&sources::read(root, |path| self.files.contains_key(path))?)
    }

    fn add_manual(&mut self, docs: &Self) -> Result<()> {
        let index = docs.files.get(INDEX_FILE).with_context(|| format!("docs/{INDEX_FILE} is missing"))?;
        let sections = markdown::sections(str::from_utf8(index)?);
        for (source_path, content) in &docs.files {
            let path = format!("manual/{}", html_path(source_path));
            if !source_path.ends_with(".md") {
                self.files.insert(path, content.clone());
                continue;
            }
            let is_listed = sections.iter().flat_map(|section| &section.pages).any(|(path, _)| path == source_path);
            ensure!(is_listed || source_path == INDEX_FILE, "docs/{source_path} is not listed in docs/{INDEX_FILE}");
            let text = str::from_utf8(content)?;
            let (title, description) = markdown::summary(text)
                .with_context(|| format!("docs/{source_path} needs a heading and a paragraph"))?;
            let page = Page {
                language: "en",
                title: &title,
                description: &description,
                content: &markdown::to_html(text),
                navigation_label: "Contents",
                navigation: &navigation_html(&sections, source_path),
            };
            self.add_page(&path, &page);
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_navigation_follows_the_index_which_must_list_every_page() {
        let index = "# Manual\nText.\n## Tutorials\n- [First](start/one.md): unlike [this](two.md)\n";
        let files = [(INDEX_FILE, index), ("start/one.md", "# One\nText.")];
        let mut docs = Site { files: files.map(|(name, text)| (name.into(), text.into())).into() };
        let mut site = Site::default();
        site.add_manual(&docs).unwrap();
        let expected_list =
            "<h2>Tutorials</h2>\n<ul>\n<li><a href=\"../start/one.html\" aria-current=\"page\">First</a></li>\n</ul>";
        assert!(str::from_utf8(&site.files["manual/start/one.html"]).unwrap().contains(expected_list));
        docs.files.insert("two.md".into(), "# Two\nText.".into());
        assert!(site.add_manual(&docs).unwrap_err().to_string().contains("two.md is not listed"));
    }
}
