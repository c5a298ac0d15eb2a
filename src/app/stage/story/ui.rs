//! Draws what the story adds to the stage: the clients' answers, the rules so far, and Figure 2.

use super::view::events::{answers, story_events};
use super::view::protocol::invented_rules;
use crate::app::common::model::route::Subject;
use crate::app::common::ui::address;
use crate::app::stage::run::model::context::RunContext;
use crate::label;
use crate::lesson::story::{self, Activity, FigureRule, Story, Vocabulary};
use crate::lesson::{LessonStart, StoryPlace};
use crate::session::Session;
use yew::prelude::*;

pub fn chapter_url(chapter: usize) -> String {
    address::of(Subject::chapter(story::NAME, LessonStart { chapter, ..LessonStart::default() }))
}

/// The classes of the page.
pub fn story_classes(run: RunContext<'_>) -> Classes {
    let Some(place) = run.story() else { return Classes::new() };
    classes!(
        "story",
        (place.clip.vocabulary < Vocabulary::Roles).then_some("with-values"),
        (place.clip.vocabulary < Vocabulary::Terms).then_some("before-terms"),
        (place.chapter.activity == Activity::Summary).then_some("summary"),
    )
}

fn clients(session: &Session, place: StoryPlace<'_>) -> Html {
    let answers = answers(session, place.clip.vocabulary);
    html! {
        <div class="story-clients">
            <p role="status">{ story_events(session, place.clip).pop().map(|event| event.name) }</p>
            if !answers.is_empty() {
                <ul aria-label={label!("story-clients")} aria-live="polite">
                    { for answers.into_iter().map(|answer| html! {
                        <li class={answer.class}>
                            <svg viewBox="-14 -18 28 31" aria-hidden="true"><circle cy="-10" r="7" /><path d="M-13 12A13 13 0 0 1 13 12Z" /></svg>
                            <b>{ answer.write }</b>{ " " }<span>{ answer.text }</span>
                        </li>
                    }) }
                </ul>
            }
        </div>
    }
}

fn rules(place: StoryPlace<'_>) -> Html {
    let rules = invented_rules(place);
    html! {
        if rules.is_empty() {
            <p>{ label!("story-no-rules") }</p>
        } else {
            <ol>
                { for rules.into_iter().map(|rule| html! {
                    <li>
                        <@{if rule.is_new { "mark" } else if rule.is_suspended { "s" } else { "span" }}>{ rule.text.to_owned() }</@>
                        if rule.is_suspended { { " " }{ label!("story-suspended") } }
                    </li>
                }) }
            </ol>
        }
    }
}

/// The rules below the card, for a screen that has no room for them beside the cluster.
pub fn folded_rules(run: RunContext<'_>) -> Option<Html> {
    let place = run.story().filter(|place| place.chapter.activity != Activity::Summary)?;
    Some(
        html! { <details class="story-rules" open=true><summary>{ label!("story-protocol") }</summary>{ rules(place) }</details> },
    )
}

fn figure(story: &Story) -> Html {
    let rule = |rule: &FigureRule| {
        let href = story.chapters.iter().position(|chapter| chapter.id == rule.chapter).map(chapter_url);
        html! { <li>{ rule.text.clone() }{ " " }<a {href}>{ label!("story-prevents", failure = rule.prevents.as_str()) }</a></li> }
    };
    html! {
        <section class="story-figure" aria-label={label!("story-figure")}>
            <div>
                { for story.text.figure.iter().map(|it| html! {
                    <div class="card"><h2>{ it.title.clone() }</h2><ul>{ for it.rules.iter().map(rule) }</ul></div>
                }) }
            </div>
        </section>
    }
}

pub fn story_regions(run: RunContext<'_>) -> Option<Html> {
    let (session, place) = run.session.zip(run.story())?;
    match place.chapter.activity {
        Activity::Compare(_) => None,
        Activity::Summary => Some(figure(place.story)),
        _ => Some(html! {
            <>
                { clients(session, place) }
                <section class="story-rules card" tabindex="0" aria-label={label!("story-protocol")}>
                    <div><h2>{ label!("story-protocol") }</h2>{ rules(place) }</div>
                </section>
            </>
        }),
    }
}
