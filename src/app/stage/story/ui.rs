//! Draws the rules that the student has found so far in the [story](crate::app::stage::story), *Invent Raft*. Its
//! summary chapter compares them with Figure 2 of the Raft paper.

use super::model::rules::{InventedRule, invented_rules};
use crate::app::common::model::route::Subject;
use crate::app::common::ui::address;
use crate::app::stage::run::model::context::RunContext;
use crate::label;
use crate::lesson::story::{self, Activity, FigureRule, Story, Vocabulary};
use crate::lesson::{LessonStart, StoryPlace};
use yew::prelude::*;

pub fn chapter_url(chapter_index: usize) -> String {
    address::of(Subject::chapter(story::NAME, LessonStart { chapter: chapter_index, ..LessonStart::default() }))
}

/// The CSS classes that adapt the page to the current chapter of the story.
pub fn story_classes(run: RunContext<'_>) -> Classes {
    let Some(story_place) = run.story() else { return Classes::new() };
    classes!(
        "story",
        "own-grid",
        story_place.story.is_tour().then_some("tour"),
        (story_place.clip.vocabulary < Vocabulary::Terms).then_some("before-terms"),
        (story_place.chapter.activity == Activity::Summary).then_some("summary"),
    )
}

/// Renders the rule that this chapter adds, and a collapsed list of the earlier rules.
fn rules(run: RunContext<'_>, story_place: StoryPlace<'_>) -> Html {
    let (new_rules, earlier_rules): (Vec<_>, Vec<_>) =
        invented_rules(run, story_place).into_iter().partition(|rule| rule.is_new);
    let rule_item = |rule: &InventedRule<'_>| {
        html! {
            <li>
                if rule.is_suspended {
                    <s>{ rule.text.to_owned() }</s>
                    { " " }
                    { label!("story-suspended") }
                } else {
                    { rule.text.to_owned() }
                }
            </li>
        }
    };
    html! {
        <section class="story-rules" aria-label={label!("story-protocol")}>
            <div data-announce="true">
                if let Some(rule) = new_rules.first() {
                    <p>
                        <mark>{ label!("story-new-rule", number = earlier_rules.len() + 1, rule = rule.text) }</mark>
                    </p>
                }
            </div>
            if !earlier_rules.is_empty() {
                <details key={story_place.chapter_index}>
                    <summary>
                        { label!("story-earlier-rules", count = earlier_rules.len()) }
                        if let Some(index) = earlier_rules.iter().position(|rule| rule.is_suspended) {
                            { " · " }
                            { label!("story-rule-suspended", number = index + 1) }
                        }
                    </summary>
                    <ol class="card">{ for earlier_rules.iter().map(rule_item) }</ol>
                </details>
            }
        </section>
    }
}

/// Renders all of the student's rules, followed by a collapsed section with the paper's version.
fn summary(story: &Story) -> Html {
    let student_rule_item = |(index, chapter)| {
        let text = story.text_of(chapter).rule.clone()?;
        Some(html! {
            <li>
                <a href={chapter_url(index)}>{ text }</a>
            </li>
        })
    };
    let paper_rule_item = |rule: &FigureRule| {
        let href = story.chapters.iter().position(|chapter| chapter.id == rule.chapter).map(chapter_url);
        html! {
            <li>
                { rule.text.clone() }
                { " " }
                <a {href}>{ label!("story-prevents", failure = rule.prevents.as_str()) }</a>
            </li>
        }
    };
    html! {
        <section class="story-figure" aria-label={label!("story-protocol")}>
            <ol class="card">{ for story.chapters.iter().enumerate().filter_map(student_rule_item) }</ol>
            <details>
                <summary>{ label!("story-figure") }</summary>
                <div>
                    { for story.text.figure.iter().map(|figure_box| html! {
                        <div class="card">
                            <h2>{ figure_box.title.clone() }</h2>
                            <ul>{ for figure_box.rules.iter().map(paper_rule_item) }</ul>
                        </div>
                    }) }
                </div>
            </details>
        </section>
    }
}

/// The rules or the summary. The tour, a short story that plays by itself, shows neither, and nor does a chapter that
/// compares two runs.
pub fn story_regions(run: RunContext<'_>) -> Option<Html> {
    let story_place = run.story()?;
    match story_place.chapter.activity {
        _ if story_place.story.is_tour() => None,
        Activity::Compare(_) => None,
        Activity::Summary => Some(summary(story_place.story)),
        _ => Some(rules(run, story_place)),
    }
}
