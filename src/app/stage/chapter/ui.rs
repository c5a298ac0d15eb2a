//! Draws the [card](crate::app::stage::chapter::model::content::Card) beside the cluster: a chapter's progress bar,
//! text, question and buttons. It also draws the outline of a lesson's proof.

use crate::app::common::model::route::Subject;
use crate::app::common::ui::address;
use crate::app::common::ui::button::{Button, ButtonKind, ButtonSize};
use crate::app::common::ui::controls::{click_handler, segmented_control};
use crate::app::common::ui::recap::recap_list;
use crate::app::common::ui::sentence::render_sentence;
use crate::app::stage::chapter::model::content::{self, BeatText, ButtonStyle, Card, Choice, Verdict};
use crate::app::stage::chapter::model::outline::{Line, LineState, current_text};
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::view_state::Overlay;
use crate::app::stage::run::ui::PanelContext;
use crate::label;
use unicode_width::UnicodeWidthStr;
use yew::prelude::*;

/// Whether a question that a user has typed needs smaller type, so that the buttons below it stay in view.
fn is_long(question: &str) -> bool {
    question.width() > 100
}

/// One answer of a multiple-choice question. The class "yours" marks the student's answer, and "so" the correct one.
fn choice_button(choice: &Choice, can_answer: bool, on_effect: &Callback<Effect>) -> Html {
    let class = classes!(choice.is_selected.then_some("yours"), choice.is_correct.then_some("so"));
    html! {
        <Button
            kind={ButtonKind::Choice}
            {class}
            disabled={!can_answer}
            pressed={choice.is_selected}
            onclick={click_handler(choice.effect.clone(), on_effect)}
        >
            { choice.text.clone() }
            if choice.is_selected {
                <small class="selected-mark">{ label!("lessons-you") }</small>
            }
            if choice.is_correct {
                <small class="correct-mark" role="img" aria-label={label!("lessons-correct-answer")}>{ "✓" }</small>
            }
        </Button>
    }
}

fn chapter_button(button: &content::Button, size: ButtonSize, on_effect: &Callback<Effect>) -> Html {
    let (text, onclick) = (button.text.clone(), click_handler(button.effect.clone(), on_effect));
    if button.style == ButtonStyle::Skip {
        return html! {
            <Button {size} class="skip" label={text.clone()} title={text} {onclick}>{ label!("lessons-skip") }</Button>
        };
    }
    let kind = ButtonKind::primary_if(button.style == ButtonStyle::Primary);
    let class = classes!((button.style == ButtonStyle::Playback).then_some("play-pause"));
    html! { <Button {kind} {size} {class} {onclick}>{ text }</Button> }
}

/// The buttons that play and skip a chapter's sentences, for the bottom bar.
pub fn playback_buttons(buttons: &[content::Button], on_effect: &Callback<Effect>) -> Html {
    buttons.iter().map(|button| chapter_button(button, ButtonSize::Medium, on_effect)).collect()
}

/// A progress bar with one button for each part of the lesson, which jumps to that part.
fn progress_bar(lesson_parts: &[(String, Effect)], current_index: usize, on_effect: &Callback<Effect>) -> Html {
    let part_button = |(index, (part_name, effect)): (usize, &(String, Effect))| {
        html! {
            <Button
                kind={ButtonKind::Cell}
                class={classes!((index <= current_index).then_some("reached"))}
                label={part_name.clone()}
                title={part_name.clone()}
                current={(index == current_index).then_some("step")}
                onclick={click_handler(effect.clone(), on_effect)}
            />
        }
    };
    html! {
        <nav class="parts" aria-label={label!("story-parts")}>
            { for lesson_parts.iter().enumerate().map(part_button) }
        </nav>
    }
}

/// The sentences so far of a chapter that is told one [beat](crate::lesson::beat::Beat) at a time. A screen reader
/// announces only the latest.
fn beat_sentences(
    BeatText { earlier_sentences, text_before, highlighted_phrase, text_after }: &BeatText,
    context: &PanelContext<'_>,
) -> Html {
    let sentence_html = |text| render_sentence(text, context.session.names(), context.on_sentence);
    html! {
        <div class="beats">
            <ol>{ for earlier_sentences.iter().map(|text| html! { <li>{ text.clone() }</li> }) }</ol>
            <p class="says">
                { sentence_html(text_before) }
                if !highlighted_phrase.is_empty() {
                    <mark>{ highlighted_phrase.clone() }</mark>
                }
                { sentence_html(text_after) }
            </p>
        </div>
    }
}

/// Draws the card. `assignment_url` leads back to the homework that contains the lesson's challenge, if any. The class
/// "says" styles a paragraph of narration, and "do" the row of buttons.
pub fn show_card(
    card: &Card,
    glossary_definition: Option<String>,
    assignment_url: Option<String>,
    context: &PanelContext<'_>,
) -> Html {
    let (title, can_answer) = (&card.title, card.question.is_some());
    let name = card.progress.map_or_else(|| title.clone(), |(index, count)| format!("{title} {} / {count}", index + 1));
    let sentence_html = |text| render_sentence(text, context.session.names(), context.on_sentence);
    // Yew matches elements without keys from the end, which would move the focus when a button is added.
    let keyed_button = |(index, button): (usize, &content::Button)| {
        let size = if button.style == ButtonStyle::Primary { ButtonSize::Medium } else { ButtonSize::Small };
        html! { <key={index}>{ chapter_button(button, size, context.on_effect) }</> }
    };
    let feedback_class = card.verdict.map(|verdict| match verdict {
        Verdict::Correct => "card feedback correct",
        Verdict::Incorrect => "card feedback incorrect",
        Verdict::Neutral => "card feedback",
    });
    let hides_prose = card.is_prose_hidden == Some(true);
    let class = classes!("lesson", card.is_walkthrough.then_some("walkthrough"), hides_prose.then_some("prose-hidden"));
    let has_heading = card.answered_question.is_some() || card.question.is_some() || !card.headline.is_empty();
    html! {
        <section {class} tabindex="-1" aria-label={name}>
            if let Some((index, count)) = card.progress {
                <@{if card.is_walkthrough || !has_heading { "h1" } else { "p" }} class="title" tabindex="-1">
                    <span>
                        { card.lesson_number.map(|number| format!("{number}. ")) }
                        { title.clone() }
                        { (!title.is_empty()).then_some(" · ") }
                        <span class="reference">{ label!("lessons-position", number = index + 1, count = count) }</span>
                    </span>
                </@>
                if card.progress_segments.is_empty() {
                    <progress value={(index + 1).to_string()} max={count.to_string()} aria-hidden="true" />
                } else {
                    { progress_bar(&card.progress_segments, index, context.on_effect) }
                }
            }
            <div
                class="explanation"
                tabindex="0"
                role="group"
                aria-label={title.clone()}
            >
                if let Some(successor) = &card.successor {
                    <p class="note">
                        { label!("lessons-successor") }
                        { " " }
                        <a href={address::of_lesson(&successor.name)}>{ successor.title.clone() }</a>
                    </p>
                }
                if let Some(skipped_note) = &card.skipped_note {
                    <p class="note skipped">{ skipped_note.clone() }</p>
                }
                if let Some(premise) = &card.premise {
                    <p class="says premise" data-announce="true">
                        { label!("challenge-premise", text = premise.clone()) }
                    </p>
                }
                <div
                    data-announce="true"
                >
                    if let Some(note) = &card.note {
                        <p class="says">{ note.clone() }</p>
                    }
                    <div
                        class={feedback_class}
                    >
                        if let Some(question) = card.answered_question.clone() {
                            if card.headline.is_empty() {
                                <h1 class="headline answered" tabindex="-1">{ question }</h1>
                            } else {
                                <p class="asked">{ question }</p>
                            }
                        }
                        if !card.headline.is_empty() {
                            <h1 class="headline" tabindex="-1">{ card.headline.clone() }</h1>
                        }
                        if !card.text.is_empty() {
                            <p class="says">{ sentence_html(&card.text) }</p>
                        }
                        if let Some(reason) = &card.correction {
                            <p class="says mistake">{ reason.clone() }</p>
                        }
                    </div>
                    { card.beat.as_ref().map(|beat| beat_sentences(beat, context)) }
                    if let Some(rule) = &card.rule {
                        <div class="card rule">
                            <p class="says">
                                <b>{ label!("lessons-rule") }</b>
                                { sentence_html(rule) }
                            </p>
                            if let Some(link) = card.counterexample_link {
                                <Button size={ButtonSize::Small} href={address::of_run(link, false)} target="_blank">
                                    { label!("practice-counterexample") }
                                </Button>
                            }
                        </div>
                        if let Some(footnote) = &card.footnote {
                            <p class="note footnote">{ footnote.clone() }</p>
                        }
                    }
                    if let Some(glossary_definition) = glossary_definition {
                        <p class="note">{ glossary_definition }</p>
                    }
                </div>
            </div>
            <div class="question" data-announce="true">
                if let Some(question) = &card.question {
                    <h1 class={classes!("headline", is_long(question).then_some("long"))} tabindex="-1">
                        { question.clone() }
                    </h1>
                    if let Some(instruction) = &card.instruction {
                        <p class="request">{ instruction.clone() }</p>
                    }
                }
            </div>
            { recap_list(&card.recap, label!("recap")) }
            { recap_list(&card.correct_order, label!("lessons-correct-answer")) }
            if !card.setting_choices.is_empty() {
                { segmented_control(label!("challenge-setting"), card.setting_choices.clone(), context.on_effect) }
            }
            if let Some(limits) = &card.limits_text {
                <p class="limits">{ limits.clone() }</p>
            }
            if !card.choices.is_empty() {
                <p class={classes!("choices", card.has_long_choices.then_some("long"))}>
                    { for card.choices.iter().map(|choice| choice_button(choice, can_answer, context.on_effect)) }
                </p>
            }
            <p
                class="do"
            >
                if let Some(href) = assignment_url.clone().filter(|_| card.has_ended_challenge) {
                    <Button kind={ButtonKind::Primary} {href}>{ label!("assignment-return") }</Button>
                } else if let Some(next_step) = &card.next_lesson {
                    <Button kind={ButtonKind::Primary} href={address::of_step(next_step)}>
                        { next_step.link_text() }
                    </Button>
                }
                if card.offers_election {
                    <Button size={ButtonSize::Small} href={address::of(Subject::Election)}>
                        { label!("welcome-election") }
                    </Button>
                }
                if !card.buttons.is_empty() {
                    <key={card.button_group_key}>{ for card.buttons.iter().enumerate().map(keyed_button) }</>
                }
                if let Some(href) = assignment_url.filter(|_| !card.has_ended_challenge) {
                    <Button size={ButtonSize::Small} {href}>{ label!("assignment-return") }</Button>
                }
                if let Some((name, url)) = card.source_link.clone() {
                    <Button
                        size={ButtonSize::Small}
                        href={url}
                        target="_blank"
                        attribute={("rel", "noopener noreferrer".to_owned())}
                    >
                        { name }
                    </Button>
                }
                if card.is_walkthrough && card.progress.is_some_and(|(_, count)| count > 1) {
                    <Button
                        size={ButtonSize::Small}
                        onclick={click_handler(Effect::Show(Overlay::Agenda), context.on_effect)}
                    >
                        { label!("walkthrough-agenda") }
                    </Button>
                }
                if card.is_prose_hidden.is_some() {
                    <Button
                        size={ButtonSize::Small}
                        attribute={("aria-keyshortcuts", "B".to_owned())}
                        title="B"
                        onclick={click_handler(Effect::ToggleProse, context.on_effect)}
                    >
                        { if hides_prose { label!("walkthrough-show-text") } else { label!("walkthrough-hide-text") } }
                    </Button>
                }
            </p>
        </section>
    }
}

/// The outline of an argument. A small screen shows only its current line, and the rest on request.
pub fn show_outline(lines: &[Line<'_>]) -> Html {
    let list_item = |Line { text, state, is_case }: &Line<'_>| {
        let class = classes!((*state == LineState::Established).then_some("established"), is_case.then_some("case"));
        html! {
            <li {class} aria-current={(*state == LineState::Current).then_some("step")}>
                { text.replace(" = ", "\u{a0}=\u{a0}") }
            </li>
        }
    };
    let list = html! {
        <ol class="card">
            { for lines.iter().map(list_item) }
            if lines.is_empty() {
                <li>{ label!("lessons-outline-empty") }</li>
            }
        </ol>
    };
    html! {
        <section class="outline" aria-label={label!("lessons-outline")}>
            { list.clone() }
            <details>
                <summary>
                    { label!("lessons-outline-short") }
                    { " " }
                    <b>{ current_text(lines).map(str::to_owned) }</b>
                </summary>
                { list }
            </details>
        </section>
    }
}
