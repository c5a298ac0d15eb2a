//! The panel in which a teacher edits a [walkthrough](crate::app::panels::walkthrough): its steps, its title and the
//! other drafts. A small bar beside the run adds further steps.

use super::step_form::error_message;
use super::step_list::StepList;
use crate::app::common::ui::button::{Button, ButtonKind, ButtonSize};
use crate::app::common::ui::controls::click_handler;
use crate::app::common::ui::number_field::input_value;
use crate::app::panels::documents::model::state::DocumentMsg;
use crate::app::panels::documents::ui::{draft_list, undo_redo_buttons};
use crate::app::panels::share::ui::downloads;
use crate::app::panels::walkthrough::model::chapters::{ChapterMsg, step_count};
use crate::app::panels::walkthrough::model::editor::{Author, AuthorMsg};
use crate::app::panels::walkthrough::model::lessons::{estimated_minutes, suggested_lesson};
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::view_state::Overlay;
use crate::app::stage::run::ui::close_panel_button;
use crate::label;
use crate::lesson::Lesson;
use crate::lesson::walkthrough::{STEPS_MAX, Walkthrough};
use crate::scenario::plain;
use crate::session::NOTE_CHARS_MAX;
use yew::prelude::*;

/// Names a draft in the list of drafts: by its title or else its first note, and its number of steps.
fn draft_name(draft: &Walkthrough, lessons: &[Lesson]) -> String {
    let mut title_candidates = [&draft.title].into_iter().chain(draft.steps.iter().map(|step| &step.note));
    let title = title_candidates
        .find(|text| !text.trim().is_empty())
        .map_or_else(|| label!("walkthrough"), |text| plain(text, 60));
    label!("author-draft-name", title = title, count = step_count(draft, lessons))
}

pub fn panel(
    author: &Author,
    lessons: &[Lesson],
    on_effect: &Callback<Effect>,
    send: &Callback<AuthorMsg>,
    on_chapter: &Callback<ChapterMsg>,
    on_document: &Callback<DocumentMsg>,
) -> Html {
    let (draft, draft_to_download) = (&author.draft, author.draft.clone());
    let step_list = StepList { author, lessons, on_effect, send, on_chapter };
    let is_valid = !draft.steps.is_empty()
        && draft.title_error().is_none()
        && draft.steps.iter().all(|step| step.error().is_none());
    let onclick = send.reform(|_| AuthorMsg::Close);
    let close_button = html! { <Button size={ButtonSize::Small} {onclick}>{ label!("author-close") }</Button> };
    html! {
        <section class="walkthrough-editor" aria-label={label!("walkthrough")}>
            { close_panel_button(on_effect) }
            <h1 class="headline" tabindex="-1">{ label!("walkthrough") }</h1>
            if draft.steps.is_empty() {
                <p class="note">{ label!("author-help") }</p>
            }
            if author.is_unsaved {
                <p class="wrong" role="alert">{ label!("author-unsaved") }</p>
            }
            { step_list.view() }
            if let minutes @ 1.. = estimated_minutes(draft, lessons) {
                <p class="note duration">{ label!("author-minutes", count = minutes) }</p>
            }
            <p
                class="buttons main-actions"
            >
                <Button kind={ButtonKind::Primary} onclick={send.reform(|_| AuthorMsg::Add)}>
                    { label!("author-add") }
                </Button>
                <Button
                    onclick={suggested_lesson(draft, lessons).map(|name| click_handler(AuthorMsg::Include(name), send))}
                >
                    { label!("author-include") }
                </Button>
                <Button onclick={is_valid.then(|| click_handler(AuthorMsg::Preview, send))}>
                    { label!("author-preview") }
                </Button>
                <Button disabled={!is_valid} onclick={on_effect.reform(|_| Effect::Toggle(Overlay::Share))}>
                    { label!("author-link") }
                </Button>
            </p>
            <p class="buttons small">{ undo_redo_buttons(&author.stored_draft, ButtonSize::Small, on_document) }</p>
            { error_message(draft.title_error()) }
            <details class="more-fields">
                <summary>{ label!("author-more") }</summary>
                <p class="buttons">
                    <Button
                        disabled={draft.steps.is_empty()}
                        onclick={move |_| downloads::download_walkthrough(&draft_to_download)}
                    >
                        { label!("author-download") }
                    </Button>
                </p>
                <label class="field">
                    { label!("share-title") }
                    <input
                        type="text"
                        autocomplete="off"
                        value={draft.title.clone()}
                        oninput={send.reform(|event| AuthorMsg::Title(input_value(&event)))}
                    />
                </label>
                <p class="note">{ label!("author-limits", steps = STEPS_MAX, characters = NOTE_CHARS_MAX) }</p>
                <h2>{ label!("draft-list") }</h2>
                { draft_list(&author.stored_draft, |draft| draft_name(draft, lessons), close_button, on_document) }
            </details>
        </section>
    }
}

/// The buttons that add the current moment as a step and reopen the editor. `can_add` is false during a preview.
pub fn author_bar(author: &Author, lessons: &[Lesson], can_add: bool, send: &Callback<AuthorMsg>) -> Html {
    html! {
        <p class="buttons small author-bar" role="group" aria-label={label!("walkthrough")}>
            if can_add {
                <Button size={ButtonSize::Small} onclick={send.reform(|_| AuthorMsg::Add)}>
                    { label!("author-add") }
                </Button>
            }
            <Button
                size={ButtonSize::Small}
                onclick={send.reform(|_| AuthorMsg::Open)}
            >
                { label!("author-edit", count = step_count(&author.draft, lessons)) }
            </Button>
        </p>
    }
}
