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
    let current_attribute = if name == current { r#" aria-current="page""# } else { "" };
    format!("<a href=\"{name}.html\"{current_attribute}>{}</a>", escape(title))
}

/// Links to a section's lessons, without those that have been replaced.
fn lesson_list(content: &Content, section_number: usize, current: &str) -> String {
    let lessons =
        content.lessons.iter().filter(|(lesson, text)| lesson.path == section_number && text.successor.is_none());
    let items: String =
        lessons.map(|(lesson, text)| format!("<li>{}</li>\n", page_link(&lesson.name, &text.title, current))).collect();
    let tag = if section_number == COURSE_SECTION { "ol" } else { "ul" };
    format!("<{tag} class=\"pages\">\n{items}</{tag}>\n")
}

pub(super) fn index(content: &Content) -> String {
    let section =
        |heading, description_id| element("h2", content.label(heading)) + &element("p", content.label(description_id));
    let mut html = element("h1", content.label("reading-title")) + &element("p", content.label("welcome-about"));
    let stories =
        [(&content.tour, "tour-title", "tour-about"), (&content.story, "story-section", "welcome-story-about")];
    for (story, heading, description_id) in stories {
        html += &section(heading, description_id);
        html += &format!("<p class=\"controls\">{}</p>\n", page_link(story.name, &story.text.title, INDEX));
    }
    html.extend(SECTIONS.map(|(section_number, heading, description_id)| {
        section(heading, description_id) + &lesson_list(content, section_number, INDEX)
    }));
    html
}

/// Links to the translations of the page `current`, and to the lessons of its section.
pub(super) fn navigation(
    content: &Content,
    languages: &[Content],
    current: &str,
    section_number: Option<usize>,
) -> String {
    let mut html = String::new();
    for other in languages.iter().filter(|other| other.language != content.language) {
        let (code, name) = (&other.language, escape(other.label("reading-language")));
        html += &format!("<a href=\"../{code}/{current}.html\" lang=\"{code}\" hreflang=\"{code}\">{name}</a>\n");
    }
    html += &link("../../manual/index.html", content.label("manual-title"));
    html += &page_link(INDEX, content.label("reading-all-lessons"), current);
    if let Some((section_number, heading, _)) =
        SECTIONS.into_iter().find(|&(number, ..)| Some(number) == section_number)
    {
        html += &element("h2", content.label("story-section"));
        html.extend([&content.tour, &content.story].map(|story| page_link(story.name, &story.text.title, current)));
        html += &(element("h2", content.label(heading)) + &lesson_list(content, section_number, current));
    }
    html
}
