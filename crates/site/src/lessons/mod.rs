//! Renders the lessons, the story *Invent Raft* and the tour as static articles in the site's `read/<language>/`. They
//! have the same text as in the application, with figures in place of the simulation.

mod content;
mod lesson;
mod linked;
mod markup;
mod navigation;
mod palette;
mod story;

use crate::files::Site;
use crate::pages::{Page, description};
use anyhow::{Context, Result};
use content::{COURSE_SECTION, Content, read_languages};
use flate2::read::GzDecoder;
use palette::Palette;
use std::io::read_to_string;
use std::path::Path;

impl Site {
    pub(crate) fn add_lessons(&mut self, repository_root: &Path) -> Result<()> {
        let all_translations = read_languages(repository_root)?;
        let stylesheet = fs_err::read_to_string(repository_root.join(palette::STYLESHEET))?;
        let palette = Palette::parse(&stylesheet);
        for content in &all_translations {
            self.add_language(content, &all_translations)?;
            for name in content.figures.keys() {
                let file =
                    fs_err::File::open(repository_root.join(format!("www/figures/{}/{name}.svgz", content.language)))?;
                let svg = palette
                    .paint(&read_to_string(GzDecoder::new(file))?)
                    .with_context(|| format!("cannot colour the figure {name}"))?;
                self.files.insert(format!("read/{}/figures/{name}.svg", content.language), svg.into_bytes());
            }
        }
        self.files.insert("read/reading.js".into(), include_bytes!("../../assets/reading.js").into());
        Ok(())
    }

    /// Adds the index and all articles of one language.
    fn add_language(&mut self, content: &Content, all_translations: &[Content]) -> Result<()> {
        // The navigation beside a page lists the lessons of its `section`.
        let mut add_article = |name: &str, section: Option<usize>, title: &str, summary: &str, html: String| {
            let page = Page {
                language: &content.language,
                title,
                description: &description(&content.paragraph(summary)),
                content: &format!("<article>\n{html}</article>\n"),
                navigation_label: content.label("reading-contents"),
                navigation: &navigation::navigation(content, all_translations, name, section),
            };
            self.add_page(&format!("read/{}/{name}.html", content.language), &page);
        };
        let (title, summary) = (content.label("reading-title"), content.label("welcome-about"));
        add_article(navigation::INDEX_PAGE, None, title, summary, navigation::index(content));
        let (story, tour) = (&content.story, &content.tour);
        let story_summary = content.label("welcome-story-about");
        add_article(story.name, Some(COURSE_SECTION), &story.text.title, story_summary, story::article(content)?);
        add_article(
            tour.name,
            Some(COURSE_SECTION),
            &tour.text.title,
            content.label("tour-about"),
            story::tour(content)?,
        );
        for (lesson, wording) in &content.lessons {
            let (section, opening_text) = (lesson.path, &wording.chapters[0].says);
            add_article(
                &lesson.name,
                Some(section),
                &wording.title,
                opening_text,
                lesson::article(content, lesson, wording),
            );
        }
        Ok(())
    }
}
