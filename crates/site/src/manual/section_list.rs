//! The list of sections at the top of a long page of the manual.

use html_escape::encode_double_quoted_attribute as escape;
use pulldown_cmark::HeadingLevel;

/// A shorter page can be skimmed by scrolling.
pub(super) const LONG_PAGE_WORDS: usize = 1_200;

pub(super) struct Heading {
    pub level: HeadingLevel,
    pub text: String,
    pub anchor: String,
}

impl Heading {
    fn link(&self) -> String {
        format!(r##"<a href="#{}">{}</a>"##, escape(&self.anchor), escape(&self.text))
    }
}

/// Links to the page's sections and their subsections.
pub(super) fn section_list(headings: &[Heading]) -> String {
    let mut items = String::new();
    for group in headings.chunk_by(|_, next| next.level > HeadingLevel::H2) {
        let [section @ Heading { level: HeadingLevel::H2, .. }, lower_headings @ ..] = group else { continue };
        let subsections = lower_headings.iter().filter(|heading| heading.level == HeadingLevel::H3);
        let subitems: String = subsections.map(|heading| format!("<li>{}</li>", heading.link())).collect();
        let sublist = if subitems.is_empty() { subitems } else { format!("<ul>{subitems}</ul>") };
        items += &format!("<li>{}{sublist}</li>\n", section.link());
    }
    format!("<nav class=\"sections\" aria-label=\"On this page\"><ul>\n{items}</ul></nav>\n")
}
