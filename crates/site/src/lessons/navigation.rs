//! The HTML that lists the lessons among the static articles: the index page, and the navigation beside each article.

use super::content::{COURSE_SECTION, Content};
use super::markup::{element, link};
use html_escape::encode_double_quoted_attribute as escape;

pub(super) const INDEX_PAGE: &str = "index";

/// The sections of the lesson list, in display order: the number (`Lesson::topic`), and the Fluent ids of the heading
/// and the description.
const SECTIONS: [(usize, &str, &str); 6] = [
    (COURSE_SECTION, "lessons-course", "lessons-course-about"),
    (1, "lessons-handling-faults", "lessons-faults-about"),
    (2, "lessons-why-each-rule-matters", "lessons-rules-about"),
    (4, "lessons-clients", "lessons-clients-about"),
    (3, "lessons-kraft", "lessons-kraft-about"),
    (5, "lessons-outages", "lessons-outages-about"),
];

fn page_link(page_name: &str, title: &str, current_page: &str) -> String {
    let current_attribute = if page_name == current_page { r#" aria-current="page""# } else { "" };
    format!("<a href=\"{page_name}.html\"{current_attribute}>{}</a>", escape(title))
}

/// Links to a section's lessons, without those that have been replaced.
fn lesson_list(content: &Content, section_number: usize, current_page: &str) -> String {
    let lessons =
        content.lessons.iter().filter(|(lesson, text)| lesson.path == section_number && text.successor.is_none());
    let items: String = lessons
        .map(|(lesson, text)| format!("<li>{}</li>\n", page_link(&lesson.name, &text.title, current_page)))
        .collect();
    let tag = if section_number == COURSE_SECTION { "ol" } else { "ul" };
    format!("<{tag} class=\"pages\">\n{items}</{tag}>\n")
}

pub(super) fn index(content: &Content) -> String {
    let section_intro = |heading_id, description_id| {
        element("h2", content.label(heading_id)) + &element("p", content.label(description_id))
    };
    let mut html = element("h1", content.label("reading-title")) + &element("p", content.label("welcome-about"));
    let stories =
        [(&content.tour, "tour-title", "tour-about"), (&content.story, "story-section", "welcome-story-about")];
    for (story, heading_id, description_id) in stories {
        html += &section_intro(heading_id, description_id);
        html += &format!("<p class=\"controls\">{}</p>\n", page_link(story.name, &story.text.title, INDEX_PAGE));
    }
    html.extend(SECTIONS.map(|(section_number, heading_id, description_id)| {
        section_intro(heading_id, description_id) + &lesson_list(content, section_number, INDEX_PAGE)
    }));
    html
}

/// Links to the translations of the page `current_page`, and to the lessons of its section.
pub(super) fn navigation(
    content: &Content,
    translations: &[Content],
    current_page: &str,
    section_number: Option<usize>,
) -> String {
    let mut html = String::new();
    for translation in translations.iter().filter(|translation| translation.language != content.language) {
        let (code, name) = (&translation.language, escape(translation.label("reading-language")));
        html += &format!("<a href=\"../{code}/{current_page}.html\" lang=\"{code}\" hreflang=\"{code}\">{name}</a>\n");
    }
    html += &link("../../manual/index.html", content.label("manual-title"));
    html += &page_link(INDEX_PAGE, content.label("reading-all-lessons"), current_page);
    if let Some((section_number, heading_id, _)) =
        SECTIONS.into_iter().find(|&(number, ..)| Some(number) == section_number)
    {
        html += &element("h2", content.label("story-section"));
        html.extend(
            [&content.tour, &content.story].map(|story| page_link(story.name, &story.text.title, current_page)),
        );
        html += &(element("h2", content.label(heading_id)) + &lesson_list(content, section_number, current_page));
    }
    html
}
