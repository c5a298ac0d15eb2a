//! The HTML that lists the lessons among the static articles: the index page, and the navigation beside each article.

use super::content::{COURSE_SECTION, Content};
use super::markup::{element, link};
use crate::pages::escape;

pub(super) const INDEX: &str = "index";

/// The sections of the lesson list, in display order: the number (`Lesson::path`), and the Fluent ids of the heading
/// and the description.
const SECTIONS: [(usize, &str, &str); 6] = [
    (COURSE_SECTION, "lessons-course", "lessons-course-about"),
    (1, "lessons-handling-faults", "lessons-faults-about"),
    (2, "lessons-why-each-rule-matters", "lessons-rules-about"),
    (4, "lessons-clients", "lessons-clients-about"),
    (3, "lessons-kraft", "lessons-kraft-about"),
    (5, "lessons-outages", "lessons-outages-about"),
];

fn page_link(name: &str, title: &str, current: &str) -> String {
    let state = if name == current { r#" aria-current="page""# } else { "" };
    format!("<a href=\"{name}.html\"{state}>{}</a>", escape(title))
}

/// Links to a section's lessons, without those that have been replaced.
fn list(content: &Content, path: usize, current: &str) -> String {
    let lessons = content.lessons.iter().filter(|(lesson, text)| lesson.path == path && text.successor.is_none());
    let items: String =
        lessons.map(|(it, text)| format!("<li>{}</li>\n", page_link(&it.name, &text.title, current))).collect();
    let tag = if path == COURSE_SECTION { "ol" } else { "ul" };
    format!("<{tag} class=\"pages\">\n{items}</{tag}>\n")
}

pub(super) fn index(content: &Content) -> String {
    let section = |heading, about| element("h2", content.label(heading)) + &element("p", content.label(about));
    let mut html = element("h1", content.label("reading-title")) + &element("p", content.label("welcome-about"));
    let stories =
        [(&content.tour, "tour-title", "tour-about"), (&content.story, "story-section", "welcome-story-about")];
    for (story, heading, about) in stories {
        html += &section(heading, about);
        html += &format!("<p class=\"controls\">{}</p>\n", page_link(story.name, &story.text.title, INDEX));
    }
    html.extend(SECTIONS.map(|(path, heading, about)| section(heading, about) + &list(content, path, INDEX)));
    html
}

/// Links to the translations of the page `current`, and to the lessons of its section.
pub(super) fn navigation(content: &Content, languages: &[Content], current: &str, path: Option<usize>) -> String {
    let mut html = String::new();
    for other in languages.iter().filter(|other| other.language != content.language) {
        let (code, name) = (&other.language, escape(other.label("reading-language")));
        html += &format!("<a href=\"../{code}/{current}.html\" lang=\"{code}\" hreflang=\"{code}\">{name}</a>\n");
    }
    html += &link("../../manual/index.html", content.label("manual-title"));
    html += &page_link(INDEX, content.label("reading-all-lessons"), current);
    if let Some((path, heading, _)) = SECTIONS.into_iter().find(|&(number, ..)| Some(number) == path) {
        html += &element("h2", content.label("story-section"));
        html.extend([&content.tour, &content.story].map(|story| page_link(story.name, &story.text.title, current)));
        html += &(element("h2", content.label(heading)) + &list(content, path, current));
    }
    html
}
