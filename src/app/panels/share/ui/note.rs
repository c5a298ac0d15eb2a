//! The part of *Share* in which the author types a note or a question, and writes or sees its answer.

use crate::app::common::ui::button::{Button, ButtonKind, ButtonSize};
use crate::app::common::ui::controls::click_handler;
use crate::app::common::ui::number_field::input_value;
use crate::app::common::ui::select::Select;
use crate::app::common::ui::text_area::text_area;
use crate::app::panels::share::model::answers::{AnswerPreview, Answers};
use crate::app::panels::share::model::note::{DistantNote, SharedNote};
use crate::app::panels::share::model::targets::Target;
use crate::app::stage::narration::ui::answer::evidence_list;
use crate::app::stage::run::model::effect::{Effect, NoteEdit};
use crate::label;
use crate::session::AuthorNote;
use std::rc::Rc;
use yew::prelude::*;

/// The text of the note, and whether it is a question whose answer the link hides.
pub fn note_fields(note: &AuthorNote, on_edit: &Callback<NoteEdit>) -> Html {
    let hides_answer = note.hides_answer();
    html! {
        <>
            <p class="field">
                <label for="question">{ label!("share-note-or-question") }</label>
                <input
                    id="question"
                    type="text"
                    autocomplete="off"
                    placeholder={label!("share-what-happens-next")}
                    value={note.text.clone()}
                    oninput={on_edit.reform(|event| NoteEdit::Text(input_value(&event)))}
                />
            </p>
            <label class="share-option">
                <input
                    id="hides-answer"
                    type="checkbox"
                    checked={hides_answer}
                    disabled={note.is_empty()}
                    onchange={on_edit.reform(move |_| NoteEdit::HidesAnswer(!hides_answer))}
                />
                { label!("share-hide-answer") }
            </label>
        </>
    }
}

/// Says where the note is, with buttons that end its answer at the selected moment, go to it, or bring it here.
pub fn distant_note(
    DistantNote { text, is_reachable, offered_ending, ends_here }: &DistantNote,
    target: Target,
    on_effect: &Callback<Effect>,
) -> Html {
    let is_start = target == Target::Start;
    let button = |text: String, effect: Effect| {
        html! { <Button size={ButtonSize::Small} onclick={click_handler(effect, on_effect)}>{ text }</Button> }
    };
    html! {
        <div class="distant-note">
            <p data-announce="true">{ text.clone() }</p>
            <p class="buttons">
                if let Some(ending) = *offered_ending {
                    <Button
                        size={ButtonSize::Small}
                        pressed={*ends_here}
                        onclick={click_handler(Effect::EditNote(NoteEdit::Ending(ending)), on_effect)}
                    >
                        { label!("share-end-here") }
                    </Button>
                }
                if *is_reachable && !is_start {
                    { button(label!("share-go-to-note"), Effect::GoToNote) }
                }
                { button(label!(if is_start { "share-move-note-to-start" } else { "share-move-note-here" }), Effect::MoveNote) }
            </p>
        </div>
    }
}

/// The choice of the ending, and what the reader will get there.
fn ending_picker(answers: &Answers, on_edit: &Callback<NoteEdit>) -> Html {
    let options: Rc<[String]> = answers.options.iter().map(|option| option.text.clone()).collect();
    let endings: Vec<_> = answers.options.iter().map(|option| option.ending).collect();
    let on_change = on_edit.reform(move |index: usize| NoteEdit::Ending(endings[index]));
    let AnswerPreview { headline, explanation, is_written, evidence } = &answers.preview;
    html! {
        <>
            <Select label={label!("share-ending-label")} {options} selected={answers.selected_index} {on_change} />
            <div class="answer-preview">
                if !is_written {
                    <p>
                        <b data-announce="true">{ headline.clone() }</b>
                        { " " }
                        { explanation.clone() }
                    </p>
                }
                { evidence_list(evidence) }
            </div>
        </>
    }
}

/// The answer that the reader will get. While it is folded, the page does not contain it.
pub fn answer_section(note: &SharedNote, on_unfold: &Callback<bool>, on_edit: &Callback<NoteEdit>) -> Html {
    let SharedNote { fields, is_answer_folded, answers, .. } = note;
    let is_folded = *is_answer_folded;
    let onclick = on_unfold.reform(move |event: MouseEvent| {
        event.prevent_default();
        is_folded
    });
    let placeholder = label!("share-answer-placeholder");
    html! {
        if is_folded || note.is_question() || answers.is_some() {
            <details class="field ending" open={!is_folded}>
                <summary {onclick}>{ label!("share-answer") }</summary>
                if note.is_question() && !is_folded {
                    { text_area(label!("share-written-answer"), &fields.answer, Some(placeholder), &on_edit.reform(NoteEdit::Answer)) }
                }
                { answers.as_ref().map(|answers| ending_picker(answers, on_edit)) }
            </details>
        }
    }
}

/// Points to walkthroughs, which can do more than one question.
pub fn walkthrough_pointer(on_open_editor: &Callback<()>) -> Html {
    html! {
        <p class="note">
            { label!("share-walkthrough-hint") }
            { " " }
            <Button kind={ButtonKind::Text} size={ButtonSize::Small} onclick={on_open_editor.reform(|_| ())}>
                { label!("share-create-walkthrough") }
            </Button>
        </p>
    }
}
