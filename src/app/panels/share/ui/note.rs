//! The part of *Share* in which the author types a note or a question, and sees its answer.

use crate::app::common::ui::button::{Button, ButtonSize};
use crate::app::common::ui::controls::click_handler;
use crate::app::common::ui::number_field::input_value;
use crate::app::common::ui::recap::recap_list;
use crate::app::common::ui::select::Select;
use crate::app::panels::share::model::answers::{AnswerPreview, Answers};
use crate::app::panels::share::model::targets::{DistantNote, Target};
use crate::app::stage::run::model::effect::Effect;
use crate::label;
use crate::session::AuthorNote;
use std::rc::Rc;
use yew::prelude::*;

/// The text of the note, and whether it is a question whose answer the link hides.
pub fn note_fields(note: &AuthorNote, on_note: &Callback<AuthorNote>) -> Html {
    let (hiding_choice, hides_answer) = (note.hiding_choice, note.hides_answer());
    let on_text = on_note.reform(move |event: InputEvent| {
        let text = input_value(&event);
        // A new note starts without a choice.
        AuthorNote { hiding_choice: hiding_choice.filter(|_| !text.is_empty()), text }
    });
    let toggled_note = AuthorNote { text: note.text.clone(), hiding_choice: Some(!hides_answer) };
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
                    oninput={on_text}
                />
            </p>
            <label class="share-option">
                <input
                    id="hides-answer"
                    type="checkbox"
                    checked={hides_answer}
                    disabled={note.is_empty()}
                    onchange={on_note.reform(move |_| toggled_note.clone())}
                />
                { label!("share-hide-answer") }
            </label>
        </>
    }
}

/// Says where the note is, with buttons that go there or bring it to the selected moment.
pub fn distant_note(
    DistantNote { text, is_reachable }: &DistantNote,
    target: Target,
    on_effect: &Callback<Effect>,
) -> Html {
    let is_start = target == Target::Start;
    html! {
        <div class="distant-note">
            <p data-announce="true">{ text.clone() }</p>
            <p class="buttons">
                if *is_reachable && !is_start {
                    <Button size={ButtonSize::Small} onclick={click_handler(Effect::GoToNote, on_effect)}>
                        { label!("share-go-to-note") }
                    </Button>
                }
                <Button
                    size={ButtonSize::Small}
                    onclick={click_handler(Effect::MoveNote, on_effect)}
                >
                    { label!(if is_start { "share-move-note-to-start" } else { "share-move-note-here" }) }
                </Button>
            </p>
        </div>
    }
}

/// Shows the answer that the reader will get, and offers others. It is folded while a class may be watching.
pub fn answer_picker(answers: &Answers, is_presenting: bool, on_effect: &Callback<Effect>) -> Html {
    let options: Rc<[String]> = answers.options.iter().map(|option| option.text.clone()).collect();
    let choices: Vec<_> = answers.options.iter().map(|option| option.answer).collect();
    let on_change = on_effect.reform(move |index: usize| Effect::ChooseAnswer(choices[index]));
    let AnswerPreview { headline, explanation, results } = &answers.preview;
    html! {
        <details class="field ending" open={!is_presenting}>
            <summary>{ label!("share-answer") }</summary>
            <Select label={label!("share-answer")} {options} selected={answers.selected_index} {on_change} />
            <div class="answer-preview">
                <p>
                    <b data-announce="true">{ headline.clone() }</b>
                    { " " }
                    { explanation.clone() }
                </p>
                { recap_list(results, label!("answer-results")) }
            </div>
        </details>
    }
}
