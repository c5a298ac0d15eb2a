//! The story as one article.

use super::content::{Chapter, Content, StoryChapter};
use super::markup::{Place, element, folded, link, prose, question};
use crate::pages::escape;
use anyhow::{Context, Result};
use serde_json::Value;

pub(super) const NAME: &str = "invent-raft";

/// The repairs of a design, or the attacks on Raft. `rule` is the HTML that follows the repair that works.
fn trials(place: Place<'_>, words: &Chapter, repairs: &Value, rule: &str) -> String {
    let trial = |(index, trial): (usize, &Chapter)| {
        let (verdict, rule) = match repairs.get(index).map(|run| run["flaw"].is_null()) {
            Some(true) => (place.content.label("story-holds"), rule),
            Some(false) => (place.content.label("story-fails"), ""),
            None => (place.content.label("story-raft-holds"), ""),
        };
        let result = format!("<p><b>{}</b> {}</p>\n{rule}", escape(verdict), prose(&trial.then));
        folded(&trial.choice, &place.scene(&element("p", &trial.says), &format!("-{}", index + 1), &result))
    };
    words.trials.iter().enumerate().map(trial).collect()
}

fn chapter(place: Place<'_>, words: &Chapter, activity: &Value, rule: &str) -> String {
    let (says, then) = (element("h3", &words.title) + &element("p", &words.says), element("p", &words.then));
    let step = |text| element(r#"p class="step""#, text);
    if words.asks.is_empty() {
        return place.section(&place.scene(&(says + &step(&words.button)), "-result", &(then + rule)));
    }
    let mut html = place.scene(&says, "", &question(words)) + &trials(place, words, &activity["repair"], rule);
    if !then.is_empty() {
        // The last hint is the solution.
        let solution = step(words.hints.last().map_or("", String::as_str));
        html += &folded(place.content.label("reading-answer"), &place.scene(&solution, "-result", &then));
    }
    place.section(&html)
}

fn figure_2(content: &Content) -> Result<String> {
    let mut html = String::new();
    for rule_box in &content.story_text.figure {
        html += &format!("<div>{}<ul>\n", element("h4", &rule_box.title));
        for rule in &rule_box.rules {
            let index = content.story.iter().position(|it| it.id == rule.chapter);
            let index = index.with_context(|| format!("the story has no chapter {}", rule.chapter))?;
            let failure = format!("{} {}", content.label("reading-prevents"), rule.prevents);
            html +=
                &format!("<li>{} {}</li>\n", escape(&rule.text), link(&format!("#chapter-{}", index + 1), &failure));
        }
        html += "</ul></div>\n";
    }
    Ok(format!("<div class=\"rule-boxes\">\n{html}</div>\n"))
}

pub(super) fn article(content: &Content) -> Result<String> {
    let (text, place) = (&content.story_text, |chapter| Place { content, lesson: NAME, chapter });
    let mut html =
        place(1).page_start(&text.title) + &element(r#"p class="note""#, content.label("reading-story-note"));
    let (mut parts, mut rules) = (0, 0);
    for (StoryChapter { id, part, activity }, number) in content.story.iter().zip(1..) {
        let words = text.chapters.get(id).with_context(|| format!("chapter {id} of the story has no text"))?;
        if let Some(name) = text.parts.get(parts).filter(|_| *part == parts) {
            parts += 1;
            html += &element("h2", &format!("{parts}. {name}"));
        }
        // The text refers to the rules by number.
        let rule = (!words.rule.is_empty()).then(|| {
            rules += 1;
            let name = escape(content.label("reading-rule"));
            format!("<p class=\"rule\"><small>{name} {rules}</small> {}</p>\n", escape(&words.rule))
        });
        html += &chapter(place(number), words, activity, &rule.unwrap_or_default());
    }
    html += &figure_2(content)?;
    if let Some((first, _)) = content.lessons.first() {
        let next = link(&format!("{}.html", first.name), content.label("lessons-next-lesson"));
        html += &format!("<p class=\"controls\">{next}</p>\n");
    }
    Ok(html)
}
