//! The site's static pages, which are the manual and the lessons' articles: their HTML template, their tags for link
//! previews, and the sitemap.

use crate::files::Site;
use anyhow::Result;
use html_escape::encode_double_quoted_attribute as escape;

/// The pages with this tag get preview tags and are listed in the sitemap.
const PUBLIC_PAGE_TAG: &str = r#"<meta property="og:type""#;
/// The start of the tag for the preview's image, up to its URL.
const PREVIEW_IMAGE_PREFIX: &str = r#"<meta property="og:image" content=""#;

/// A static page. `content` and `navigation` are HTML; the other fields are plain text.
pub struct Page<'a> {
    /// A language tag, such as `en`.
    pub language: &'a str,
    pub title: &'a str,
    pub description: &'a str,
    /// The main part, including its `h1`.
    pub content: &'a str,
    pub navigation_label: &'a str,
    pub navigation: &'a str,
}

/// As many sentences of a paragraph as a search engine shows, and at least one.
#[cfg(feature = "build")]
pub(crate) fn description(paragraph: &str) -> String {
    const BYTES_MAX: usize = 160;
    let mut description = String::new();
    for sentence in paragraph.split_inclusive(". ").flat_map(|part| part.split_inclusive('。')) {
        if !description.is_empty() && description.len() + sentence.len() > BYTES_MAX {
            break;
        }
        description += sentence;
    }
    description.trim_end_matches([' ', ':']).into()
}

/// The relative URL of the top directory, from the file at `path`.
pub(crate) fn relative_root_url(path: &str) -> String {
    if path.contains('/') { "../".repeat(path.matches('/').count()) } else { "./".into() }
}

/// The absolute URL of a page, escaped for an attribute.
fn public_url(base_url: &str, path: &str) -> String {
    escape(&format!("{base_url}{path}").replace("/index.html", "/")).into_owned()
}

/// Splits the path of a lesson's article, `read/<language>/<page>`, into its language and page.
fn split_article_path(path: &str) -> Option<(&str, &str)> {
    path.strip_prefix("read/")?.split_once('/')
}

/// The links from a reading page to its versions in all languages, including its own.
fn translation_links(base_url: &str, path: &str, paths: &[String]) -> String {
    let Some((_, page)) = split_article_path(path) else { return String::new() };
    let link = |other_path: &String| {
        let (language, _) = split_article_path(other_path).filter(|&(_, other_page)| other_page == page)?;
        Some(format!(r#"<link rel="alternate" hreflang="{language}" href="{}">"#, public_url(base_url, other_path)))
    };
    paths.iter().filter_map(link).collect()
}

impl Site {
    /// Adds a page with its stylesheet. Call it after [`Self::enable_offline`], so that a first visit does not load it.
    pub fn add_page(&mut self, path: &str, page: &Page<'_>) {
        let html = format!(
            include_str!("../assets/page.html"),
            root = relative_root_url(path),
            language = escape(page.language),
            title = escape(page.title),
            description = escape(page.description),
            class = if page.content.starts_with("<article") { "article" } else { "" },
            content = page.content,
            navigation_label = escape(page.navigation_label),
            navigation = page.navigation,
        );
        self.files.insert(path.into(), html.into_bytes());
        let styles = concat!(include_str!("../assets/reading.css"), include_str!("../assets/lesson.css"));
        self.files.insert("reading.css".into(), styles.into());
    }

    /// Adds what needs absolute URLs: preview tags, links to translations and the sitemap. `base_url` comes from
    /// [`crate::base_url`].
    pub(crate) fn set_base_url(&mut self, base_url: &str) -> Result<()> {
        let (mut sitemap_entries, paths) = (String::new(), Vec::from_iter(self.files.keys().cloned()));
        for (path, content) in self.files.iter_mut().filter(|(path, _)| path.ends_with(".html")) {
            let html = str::from_utf8(content)?;
            if !html.contains(PUBLIC_PAGE_TAG) {
                continue;
            }
            let url = public_url(base_url, path);
            sitemap_entries += &format!("<url><loc>{url}</loc></url>\n");
            let mut tags = String::from(r#"<meta name="twitter:card" content="summary_large_image">"#);
            // The application, `index.html`, gets no canonical URL: a preview would use it in place of a shared link,
            // and so lose a query such as `?lesson=…`.
            if path != "index.html" {
                tags += &format!(r#"<link rel="canonical" href="{url}"><meta property="og:url" content="{url}">"#);
                tags += &format!(r#"{PREVIEW_IMAGE_PREFIX}picture.png">"#);
                tags += &translation_links(base_url, path, &paths);
            }
            let html = html.replacen(PUBLIC_PAGE_TAG, &(tags + PUBLIC_PAGE_TAG), 1);
            // Makes the image's URL absolute.
            *content = html.replace(PREVIEW_IMAGE_PREFIX, &format!("{PREVIEW_IMAGE_PREFIX}{base_url}")).into_bytes();
        }
        let sitemap = format!(
            "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n\
             <urlset xmlns=\"http://www.sitemaps.org/schemas/sitemap/0.9\">\n{sitemap_entries}</urlset>\n"
        );
        self.files.insert("sitemap.xml".into(), sitemap.into_bytes());
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_base_url_reaches_the_previews_the_sitemap_and_the_single_file() {
        let files = [("index.html", include_str!("../../../index.html")), ("embed.html", "")];
        let mut site = Site { files: files.map(|(name, text)| (name.into(), text.into())).into() };
        let page =
            Page { language: "zh", title: "<\">", description: "", content: "", navigation_label: "", navigation: "" };
        site.add_page("read/zh/index.html", &page);
        site.add_generated_files(Some("https://example.org/raft/")).unwrap();
        let text = |name: &str| str::from_utf8(&site.files[name]).unwrap();
        for (name, expected_markup) in [
            ("index.html", r#"og:image" content="https://example.org/raft/picture.png""#),
            ("read/zh/index.html", r#"og:image" content="https://example.org/raft/picture.png""#),
            ("read/zh/index.html", r#"og:url" content="https://example.org/raft/read/zh/""#),
            ("read/zh/index.html", r#"og:title" content="&lt;&quot;&gt;""#),
            ("read/zh/index.html", r#"href="../../reading.css""#),
            ("raftwerk.html", r#"raftwerk-site" content="https://example.org/raft/""#),
            ("sitemap.xml", "<loc>https://example.org/raft/</loc>"),
            ("sitemap.xml", "<loc>https://example.org/raft/read/zh/</loc>"),
        ] {
            assert_eq!(text(name).matches(expected_markup).count(), 1, "{name}: {expected_markup}");
        }
        assert_eq!(text("sitemap.xml").matches("<loc>").count(), 2);
    }

    #[test]
    fn the_translations_of_a_reading_page_name_each_other() {
        let page =
            Page { language: "en", title: "", description: "", content: "", navigation_label: "", navigation: "" };
        let mut site = Site::default();
        for path in ["read/en/index", "read/zh/index", "read/en/timing", "read/zh/timing", "manual/timing"] {
            site.add_page(&format!("{path}.html"), &page);
        }
        site.set_base_url("https://example.org/").unwrap();
        let links = |path: &str| -> Vec<&str> {
            let tags = str::from_utf8(&site.files[path]).unwrap().split(['<', '>']);
            tags.filter_map(|tag| tag.strip_prefix(r#"link rel="alternate" "#)).collect()
        };
        for (name, url_suffix) in [("index", ""), ("timing", "timing.html")] {
            let expected_links = ["en", "zh"].map(|language| {
                format!(r#"hreflang="{language}" href="https://example.org/read/{language}/{url_suffix}""#)
            });
            assert_eq!(links(&format!("read/en/{name}.html")), expected_links);
            assert_eq!(links(&format!("read/zh/{name}.html")), expected_links);
        }
        assert_eq!(links("manual/timing.html"), [""; 0]);
    }
}
