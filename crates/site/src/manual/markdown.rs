//! Converts a Markdown page of `docs/` into HTML for the online manual, and extracts its title, its description and,
//! from the index page, the navigation.

use super::section_list::{Heading, LONG_PAGE_WORDS, section_list};
use crate::pages::description;
use html_escape::encode_double_quoted_attribute as escape;
use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd, html};
use std::collections::BTreeMap;

/// A heading of the index page, with the path and the text of each link that starts a list item below it.
pub(super) struct Section {
    pub heading: String,
    pub pages: Vec<(String, String)>,
}

pub(super) fn parse(text: &str) -> Parser<'_> {
    Parser::new_ext(text, Options::ENABLE_TABLES)
}

/// Whether a link starts with a scheme, such as `https:`.
pub(super) fn is_external(link: &str) -> bool {
    link.split(['/', '?', '#']).next().is_some_and(|first_segment| first_segment.contains(':'))
}

/// The link to the rendered form of a Markdown file. Other links are unchanged.
pub(super) fn html_path(link: &str) -> String {
    let (path, anchor) = link.split_at(link.find('#').unwrap_or(link.len()));
    match path.strip_suffix(".md").filter(|_| !is_external(link)) {
        Some(stem) => format!("{}.html{anchor}", stem.replace("README", "index")),
        None => link.into(),
    }
}

/// The plain text of the element that the first event starts.
fn text_of(events: &[Event<'_>]) -> String {
    let [Event::Start(tag), rest @ ..] = events else { return String::new() };
    let inner_events = rest.iter().take_while(|&event| *event != Event::End(tag.to_end()));
    inner_events
        .map(|event| match event {
            Event::Text(text) | Event::Code(text) => text,
            Event::SoftBreak | Event::HardBreak => " ",
            _ => "",
        })
        .collect()
}

/// The first heading, and as many sentences of the first paragraph as suit a description.
pub(super) fn summary(text: &str) -> Option<(String, String)> {
    let events: Vec<_> = parse(text).collect();
    let heading_index = events.iter().position(|event| matches!(event, Event::Start(Tag::Heading { .. })))?;
    let paragraph = text_of(&events[events.iter().position(|event| *event == Event::Start(Tag::Paragraph))?..]);
    Some((text_of(&events[heading_index..]), description(&paragraph)))
}

/// Extracts the navigation from the Markdown of the index page.
pub(super) fn sections(index_markdown: &str) -> Vec<Section> {
    // In a list with blank lines, a paragraph would come between each item and its link.
    let events: Vec<_> = parse(index_markdown).filter(|event| *event != Event::Start(Tag::Paragraph)).collect();
    let mut sections: Vec<Section> = Vec::new();
    for rest in (0..events.len()).map(|event_index| &events[event_index..]) {
        match (rest, sections.last_mut()) {
            ([Event::Start(Tag::Heading { .. }), ..], _) => {
                sections.push(Section { heading: text_of(rest), pages: Vec::new() });
            }
            ([Event::Start(Tag::Item), Event::Start(Tag::Link { dest_url, .. }), ..], Some(section))
                if !is_external(dest_url) =>
            {
                section.pages.push((dest_url.to_string(), text_of(&rest[1..])));
            }
            _ => {}
        }
    }
    sections
}

/// The anchor that GitHub gives a heading, so that the same links work in both places. `counts` numbers repeated
/// headings: `why`, `why-1`, and so on.
fn anchor(heading: &str, counts: &mut BTreeMap<String, usize>) -> String {
    let mut anchor = heading.to_lowercase().replace(' ', "-");
    anchor.retain(|letter| letter.is_alphanumeric() || "-_".contains(letter));
    match *counts.entry(anchor.clone()).and_modify(|count| *count += 1).or_default() {
        0 => anchor,
        count => format!("{anchor}-{count}"),
    }
}

pub(super) fn to_html(text: &str) -> String {
    let events: Vec<_> = parse(text).collect();
    let mut anchor_counts = BTreeMap::new();
    let mut headings = Vec::new();
    let converted_events = events.iter().cloned().enumerate().map(|(event_index, mut event)| {
        match &mut event {
            Event::Start(Tag::Heading { level, id, .. }) => {
                let text = text_of(&events[event_index..]);
                let anchor = anchor(&text, &mut anchor_counts);
                *id = Some(anchor.clone().into());
                headings.push(Heading { level: *level, text, anchor });
            }
            // A link into the application opens a new tab, so that the reader keeps the instructions.
            Event::Start(Tag::Link { dest_url, .. }) if dest_url.contains("../index.html?") => {
                return Event::Html(format!(r#"<a href="{}" target="_blank">"#, escape(dest_url)).into());
            }
            Event::Start(Tag::Link { dest_url, .. }) => *dest_url = html_path(dest_url).into(),
            // Raw HTML is escaped.
            Event::Html(markup) | Event::InlineHtml(markup) => return Event::Text(markup.clone()),
            // Also closes the scrolling `div`, which the replacements below open.
            Event::End(TagEnd::Table) => return Event::Html("</tbody></table></div>\n".into()),
            _ => {}
        }
        event
    });
    let mut output = String::new();
    html::push_html(&mut output, converted_events);
    if text.split_whitespace().count() >= LONG_PAGE_WORDS
        && let Some(end_of_introduction) = output.find("<h2 ")
    {
        output.insert_str(end_of_introduction, &section_list(&headings));
    }
    // For accessibility, whatever scrolls must be focusable, and a header cell needs text. The Content Security Policy
    // forbids style attributes.
    [
        ("<table>", r#"<div class="table" tabindex="0"><table>"#),
        ("<pre>", r#"<pre tabindex="0">"#),
        ("<th></th>", "<td></td>"),
        (r#"<th style="text-align: "#, r#"<th class=""#),
        (r#"<td style="text-align: "#, r#"<td class=""#),
    ]
    .iter()
    .fold(output, |output, (old, new)| output.replace(old, new))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn anchors_are_those_of_github_and_markup_stays_text() {
        let html = to_html("# One node's `view`\n## Why?\n## Why\n[a](README.md#x) [b](https://example.org/b.md) <i>");
        for part in ["\"one-nodes-view\"", "\"why\"", "\"why-1\"", "\"index.html#x\"", "org/b.md\"", "&lt;i&gt;"] {
            assert!(html.contains(part), "{part} in {html}");
        }
    }

    #[test]
    fn a_long_page_lists_its_sections_after_its_introduction() {
        let page = |words| format!("# Title\nIntro.\n## A <b\n### Why\n#### Deep\n## Why\n{}", "word ".repeat(words));
        let expected = concat!(
            r#"<p>Intro.</p><nav class="sections" aria-label="On this page"><ul>"#,
            r##"<li><a href="#a-b">A &lt;b</a><ul><li><a href="#why">Why</a></li></ul></li>"##,
            r##"<li><a href="#why-1">Why</a></li></ul></nav><h2 id="a-b">"##,
        );
        let html = to_html(&page(LONG_PAGE_WORDS)).replace('\n', "");
        assert!(html.contains(expected), "{html}");
        assert!(!to_html(&page(10)).contains("<nav"));
    }

    #[test]
    fn a_description_ends_with_a_whole_sentence() {
        let text = format!("# The `site`\nIt is\n[static](x.md). {}.", "Long ".repeat(40));
        assert_eq!(summary(&text), Some(("The site".into(), "It is static.".into())));
    }
}
