//! Renders the story *Invent Raft*, or the short tour, as one static HTML article.
//!
//! In the application, the student breaks a protocol and then chooses among repairs. The article omits those tasks: it
//! tells what happens, and collapses only the wrong repairs.

use super::content::{Content, Episode, Story, StoryChapter};
use super::markup::{Place, element, folded, link, prose};
use crate::pages::escape;
use anyhow::{Context, Result};
use serde_json::Value;

/// Joins sentences into a paragraph, without the asterisks that mark phrases.
fn sentences(place: Place<'_>, beats: &[String]) -> String {
    let separator = if place.content.language == "zh" { "" } else { " " };
    beats.join(separator).replace('*', "")
}

/// The wrong repairs, and then the right one with its `rule`. `trials` has the recorded run of each, and that of the
/// right one ends without a flaw.
fn repairs(place: Place<'_>, words: &Episode, clips: &Value, rule: &str) -> String {
    let (mut wrong, mut right) = (String::new(), String::new());
    for (index, trial) in words.trials.iter().enumerate() {
        let (text, suffix) = (element("p", &sentences(place, &trial.shows)), format!("-{}", index + 1));
        if clips[index]["flaw"].is_null() {
            right = place.scene(&(element(r#"p class="repair""#, &trial.choice) + &text), &suffix, rule);
        } else {
            wrong += &folded(&format!("✗ {}", trial.choice), &place.scene(&text, &suffix, ""));
        }
    }
    wrong + &right
}

/// Renders a chapter according to its activity: choosing a `repair`, replaying the earlier faults against Raft
/// (`rematch`), trying to tell two runs apart (`compare`), or any other.
fn chapter(place: Place<'_>, words: &Episode, activity: &Value, rule: &str) -> String {
    let opening = element("h3", &words.title) + &element("p", &sentences(place, &words.says));
    let (question, answer) =
        (element(r#"p class="question""#, &words.asks), element("p", &sentences(place, &words.shows)));
    let attack = |trial: &Episode| {
        format!("<li><b>{}</b><br>{}</li>\n", escape(&trial.choice), prose(&sentences(place, &trial.shows)))
    };
    let has = |kind| activity.get(kind).is_some();
    place.section(&if has("repair") {
        opening + &question + &repairs(place, words, &activity["repair"]["trials"], rule)
    } else if has("rematch") {
        format!("{opening}<ul>\n{}</ul>\n", words.trials.iter().map(attack).collect::<String>())
    } else if has("compare") {
        place.scene(&(opening + &question), "", &answer)
    } else {
        place.scene(&(opening + &answer), "-result", rule)
    })
}

/// The story's rules, arranged as in Figure 2 of the paper. Each links to the failure that it prevents.
fn figure_2(content: &Content) -> Result<String> {
    let mut html = String::new();
    for rule_box in &content.story.text.figure {
        html += &format!("<div>{}<ul>\n", element("h4", &rule_box.title));
        for rule in &rule_box.rules {
            let index = content.story.chapters.iter().position(|it| it.id == rule.chapter);
            let index = index.with_context(|| format!("the story has no chapter {}", rule.chapter))?;
            let failure = format!("{} {}", content.label("reading-prevents"), rule.prevents);
            html +=
                &format!("<li>{} {}</li>\n", escape(&rule.text), link(&format!("#chapter-{}", index + 1), &failure));
        }
        html += "</ul></div>\n";
    }
    Ok(element("h3", content.label("story-figure")) + &format!("<div class=\"rule-boxes\">\n{html}</div>\n"))
}

/// The title, the note with the Fluent id `note`, and all chapters. Parts and rules are numbered as they appear.
fn chapters(content: &Content, Story { name, chapters, text, .. }: &Story, note: &str) -> Result<String> {
    let place = |chapter| Place { content, lesson: name, chapter };
    let mut html = place(1).page_start(&text.title) + &element(r#"p class="note""#, content.label(note));
    let (mut parts, mut rules) = (0, 0);
    for (StoryChapter { id, part, activity }, number) in chapters.iter().zip(1..) {
        let words = text.chapters.get(id).with_context(|| format!("chapter {id} of {name} has no text"))?;
        if let Some(name) = text.parts.get(parts).filter(|_| *part == parts) {
            parts += 1;
            html += &element("h2", &format!("{parts}. {name}"));
        }
        let rule = (!words.rule.is_empty()).then(|| {
            rules += 1;
            let name = escape(content.label("reading-rule"));
            format!("<p class=\"rule\"><small>{name} {rules}</small> {}</p>\n", escape(&words.rule))
        });
        html += &chapter(place(number), words, activity, &rule.unwrap_or_default());
    }
    Ok(html)
}

fn next_page(name: &str, text: &str) -> String {
    format!("<p class=\"controls\">{}</p>\n", link(&format!("{name}.html"), text))
}

fn rules(Story { chapters, text, .. }: &Story) -> String {
    let items = chapters.iter().filter_map(|chapter| Some(element("li", &text.chapters.get(&chapter.id)?.rule)));
    format!("<ol>\n{}</ol>\n", items.collect::<String>())
}

pub(super) fn article(content: &Content) -> Result<String> {
    let story = &content.story;
    let mut html = chapters(content, story, "reading-story-note")? + &rules(story) + &figure_2(content)?;
    html.extend(content.lessons.first().map(|(first, _)| next_page(&first.name, content.label("lessons-next-lesson"))));
    Ok(html)
}

pub(super) fn tour(content: &Content) -> Result<String> {
    Ok(chapters(content, &content.tour, "tour-about")? + &next_page(content.story.name, content.label("tour-story")))
}
