//! The pieces of HTML from which the static articles of the lessons and the story are built. Arguments named `text` or
//! `summary` are escaped.

use super::content::{Chapter, Content, Figure};
use html_escape::encode_double_quoted_attribute as escape;

/// A figure wider than this many pixels is placed below its text instead of beside it.
const NARROW_FIGURE_MAX: u32 = 600;

/// Escapes a sentence, and keeps each “x = 1” on one line.
pub(super) fn escape_prose(text: &str) -> String {
    escape(text).replace(" = ", "&nbsp;=&nbsp;")
}

/// An element with text, or nothing if the text is empty. `tag` may include attributes.
pub(super) fn element(tag: &str, text: &str) -> String {
    let tag_name = tag.split(' ').next().unwrap_or(tag);
    if text.is_empty() { String::new() } else { format!("<{tag}>{}</{tag_name}>\n", escape_prose(text.trim())) }
}

pub(super) fn link(url: &str, text: &str) -> String {
    format!(r#"<a href="{}">{}</a>"#, escape(url), escape(text))
}

pub(super) fn collapsed_details(summary: &str, html: &str) -> String {
    format!("<details>\n{}{html}</details>\n", element("summary", summary))
}

/// The question or task of a chapter, with its choices.
pub(super) fn question(chapter: &Chapter) -> String {
    let choice_items: String = chapter.choices.iter().map(|choice| element("li", choice)).collect();
    let list =
        if choice_items.is_empty() { choice_items } else { format!("<ul class=\"choices\">\n{choice_items}</ul>\n") };
    element(r#"p class="question""#, &chapter.asks) + &list
}

/// A chapter of a lesson, numbered from 1.
#[derive(Clone, Copy)]
pub(super) struct ChapterRef<'a> {
    pub content: &'a Content,
    pub lesson_name: &'a str,
    pub chapter_number: usize,
}

impl ChapterRef<'_> {
    /// The chapter in the application.
    pub(super) fn url(self) -> String {
        format!("../../?lesson={}&chapter={}&lang={}", self.lesson_name, self.chapter_number, self.content.language)
    }

    pub(super) fn section(self, html: &str) -> String {
        format!("<section id=\"chapter-{}\">\n{html}</section>\n", self.chapter_number)
    }

    /// Renders one of the chapter's figures between two pieces of HTML. Returns `None` if there
    /// is no such figure. `name_suffix` ends the figure's name: it is empty for the opening, and `-result` for the
    /// answer. `tests/e2e/figures.mjs` draws the figures.
    pub(super) fn with_figure(self, html_before: &str, name_suffix: &str, html_after: &str) -> Option<String> {
        let figure_name = format!("{}-{}{name_suffix}", self.lesson_name, self.chapter_number);
        let Figure { width, height, description, play } = self.content.figures.get(&figure_name)?;
        let image = format!(
            r#"<img src="figures/{figure_name}.svg" width="{width}" height="{height}" loading="lazy" alt="{}">"#,
            // A node can have several notes, each on its own line.
            escape(&description.replace('\n', ", "))
        );
        // `play` names a part of the chapter, such as `answer`, that the caption's link starts playing.
        let figure = self.figure(&image, &play.as_ref().map(|play| format!("&play={play}")).unwrap_or_default());
        let class = if *width > NARROW_FIGURE_MAX { "scene wide" } else { "scene" };
        Some(format!("<div class=\"{class}\"><div>\n{html_before}</div>{figure}<div>\n{html_after}</div></div>\n"))
    }

    /// Like [`Self::with_figure`], but only the text if there is no figure.
    pub(super) fn with_optional_figure(self, html_before: &str, name_suffix: &str, html_after: &str) -> String {
        self.with_figure(html_before, name_suffix, html_after).unwrap_or_else(|| [html_before, html_after].concat())
    }

    /// A figure whose caption runs the chapter, with `parameters` added to its URL. Every caption has the same label,
    /// because the note at the top of an article quotes it.
    pub(super) fn figure(self, html: &str, parameters: &str) -> String {
        let caption = link(&(self.url() + parameters), self.content.label("reading-play"));
        format!("<figure>{html}\n<figcaption>{caption}</figcaption></figure>\n")
    }

    /// The title and the controls of a page. The checkbox that expands all answers and the button that closes a running
    /// figure need JavaScript, so they stay hidden until `reading.js` uses them.
    pub(super) fn page_start(self, title: &str) -> String {
        let label = |id| self.content.label(id);
        format!(
            "{}<p class=\"controls\">{} <label hidden><input type=\"checkbox\" id=\"all-answers\"> {}</label></p>\n\
             <template id=\"close-figure\">{}</template>\n<script type=\"module\" src=\"../reading.js\"></script>\n",
            element("h1", title),
            link(&self.url(), label("reading-open")),
            escape(label("reading-all-answers")),
            element(r#"button type="button""#, label("reading-close")),
        )
    }
}
