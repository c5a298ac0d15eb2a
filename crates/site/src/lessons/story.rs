//! Renders the story *Invent Raft*, or the short tour, as one static HTML article.
//!
//! In the application, the student breaks a protocol and then chooses among repairs. The article omits those tasks: it
//! tells what happens, and collapses only the wrong repairs. A chapter's text has its opening sentences (`says`), its
//! question (`asks`) and the sentences about the outcome (`shows`).

use super::content::{Content, Story, StoryChapter, StoryChapterText};
use super::markup::{ChapterRef, collapsed_details, element, escape_prose, link};
use anyhow::{Context, Result};
use html_escape::encode_double_quoted_attribute as escape;
use serde_json::Value;

/// Joins sentences into a paragraph, without the asterisks that mark phrases.
fn join_sentences(chapter_ref: ChapterRef<'_>, sentences: &[String]) -> String {
    chapter_ref.content.paragraph(&sentences.join("\n")).replace('*', "")
}

/// Renders the wrong repairs, and then the right one followed by `rule_html`. A *trial* is the run that tries out
/// one repair; the right repair's trial ends without a flaw. The names of their figures end in `-1`, `-2` and `-3`.
fn render_repairs(
    chapter_ref: ChapterRef<'_>,
    chapter_text: &StoryChapterText,
    trials: &Value,
    rule_html: &str,
) -> String {
    let (mut wrong_repairs_html, mut right_repair_html) = (String::new(), String::new());
    for (index, trial) in chapter_text.trials.iter().enumerate() {
        let (text, figure_suffix) =
            (element("p", &join_sentences(chapter_ref, &trial.shows)), format!("-{}", index + 1));
        if trials[index]["flaw"].is_null() {
            let repair_html = element(r#"p class="repair""#, &trial.choice) + &text;
            right_repair_html = chapter_ref.with_optional_figure(&repair_html, &figure_suffix, rule_html);
        } else {
            wrong_repairs_html += &collapsed_details(
                &format!("✗ {}", trial.choice),
                &chapter_ref.with_optional_figure(&text, &figure_suffix, ""),
            );
        }
    }
    wrong_repairs_html + &right_repair_html
}

/// Renders a chapter according to its activity: choosing a `repair`, replaying the earlier faults against Raft
/// (`rematch`), trying to tell two runs apart (`compare`), or any other.
fn render_chapter(
    chapter_ref: ChapterRef<'_>,
    chapter_text: &StoryChapterText,
    activity: &Value,
    rule_html: &str,
) -> String {
    let opening_html =
        element("h3", &chapter_text.title) + &element("p", &join_sentences(chapter_ref, &chapter_text.says));
    let question_html = element(r#"p class="question""#, &chapter_text.asks);
    let answer_html = element("p", &join_sentences(chapter_ref, &chapter_text.shows));
    let trial_item = |trial: &StoryChapterText| {
        format!(
            "<li><b>{}</b><br>{}</li>\n",
            escape(&trial.choice),
            escape_prose(&join_sentences(chapter_ref, &trial.shows))
        )
    };
    let is_activity = |kind| activity.get(kind).is_some();
    // A figure is selected by the suffix of its name: none for the chapter's opening, and `-result` for its outcome.
    chapter_ref.section(&if is_activity("repair") {
        opening_html
            + &question_html
            + &render_repairs(chapter_ref, chapter_text, &activity["repair"]["trials"], rule_html)
    } else if is_activity("rematch") {
        format!("{opening_html}<ul>\n{}</ul>\n", chapter_text.trials.iter().map(trial_item).collect::<String>())
    } else if is_activity("compare") {
        chapter_ref.with_optional_figure(&(opening_html + &question_html), "", &answer_html)
    } else {
        chapter_ref.with_optional_figure(&(opening_html + &answer_html), "-result", rule_html)
    })
}

/// The story's rules, arranged as in Figure 2 of the paper. Each links to the failure that it prevents.
fn figure_2(content: &Content) -> Result<String> {
    let mut html = String::new();
    for rule_box in &content.story.text.figure {
        html += &format!("<div>{}<ul>\n", element("h4", &rule_box.title));
        for rule in &rule_box.rules {
            let index = content.story.chapters.iter().position(|chapter| chapter.id == rule.chapter);
            let index = index.with_context(|| format!("the story has no chapter {}", rule.chapter))?;
            let link_text = format!("{} {}", content.label("reading-prevents"), rule.prevents);
            html +=
                &format!("<li>{} {}</li>\n", escape(&rule.text), link(&format!("#chapter-{}", index + 1), &link_text));
        }
        html += "</ul></div>\n";
    }
    Ok(element("h3", content.label("story-figure")) + &format!("<div class=\"rule-boxes\">\n{html}</div>\n"))
}

/// The title, the note with the Fluent id `note_id`, and all chapters. Parts and rules are numbered as they appear.
fn render_chapters(content: &Content, Story { name, chapters, text, .. }: &Story, note_id: &str) -> Result<String> {
    let chapter_ref = |chapter| ChapterRef { content, lesson_name: name, chapter_number: chapter };
    let mut html = chapter_ref(1).page_start(&text.title) + &element(r#"p class="note""#, content.label(note_id));
    let (mut part_count, mut rule_count) = (0, 0);
    for (StoryChapter { id, part, activity }, chapter_number) in chapters.iter().zip(1..) {
        let chapter_text = text.chapters.get(id).with_context(|| format!("chapter {id} of {name} has no text"))?;
        // The first chapter of each part is preceded by the part's heading.
        if let Some(name) = text.parts.get(part_count).filter(|_| *part == part_count) {
            part_count += 1;
            html += &element("h2", &format!("{part_count}. {name}"));
        }
        let rule_html = (!chapter_text.rule.is_empty()).then(|| {
            rule_count += 1;
            let name = escape(content.label("reading-rule"));
            format!("<p class=\"rule\"><small>{name} {rule_count}</small> {}</p>\n", escape(&chapter_text.rule))
        });
        html += &render_chapter(chapter_ref(chapter_number), chapter_text, activity, &rule_html.unwrap_or_default());
    }
    Ok(html)
}

fn next_page_link(name: &str, text: &str) -> String {
    format!("<p class=\"controls\">{}</p>\n", link(&format!("{name}.html"), text))
}

fn rule_list(Story { chapters, text, .. }: &Story) -> String {
    let items = chapters.iter().filter_map(|chapter| Some(element("li", &text.chapters.get(&chapter.id)?.rule)));
    format!("<ol>\n{}</ol>\n", items.collect::<String>())
}

pub(super) fn article(content: &Content) -> Result<String> {
    let story = &content.story;
    let mut html = render_chapters(content, story, "reading-story-note")? + &rule_list(story) + &figure_2(content)?;
    html.extend(
        content
            .lessons
            .first()
            .map(|(first_lesson, _)| next_page_link(&first_lesson.name, content.label("lessons-next-lesson"))),
    );
    Ok(html)
}

pub(super) fn tour(content: &Content) -> Result<String> {
    Ok(render_chapters(content, &content.tour, "tour-about")?
        + &next_page_link(content.story.name, content.label("welcome-story")))
}
