//! The form for a new assignment, and the lecturer's earlier assignments.

use crate::app::common::ui::address;
use crate::app::common::ui::browser::Browser;
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::number_field::input_value;
use crate::app::places::assignments::model::assignment::{Assignment, challenge_key};
use crate::app::places::assignments::model::create::{CreateForm, CreateMsg};
use crate::app::places::assignments::model::pages::{AssignmentPage, TITLE_MAX, heading, remembered_assignments};
use crate::app::places::practice::model::{kind_name, kind_question};
use crate::label;
use crate::lesson::Lesson;
use crate::practice::Kind;
use yew::prelude::*;

/// Opens the results of an assignment that this browser does not list.
fn link_form(form: &CreateForm, send: &Callback<CreateMsg>) -> Html {
    let onsubmit = send.reform(|event: SubmitEvent| {
        event.prevent_default();
        CreateMsg::Collect
    });
    html! {
        <form {onsubmit}>
            <label class="field">
                { label!("assignment-collect-link") }
                <input
                    type="text"
                    autocomplete="off"
                    spellcheck="false"
                    value={form.link.clone()}
                    aria-invalid={form.link_error.is_some().to_string()}
                    oninput={send.reform(|event| CreateMsg::Link(input_value(&event)))}
                />
            </label>
            if let Some(error) = form.link_error.clone() {
                <p class="wrong" role="alert">{ error }</p>
            }
            <p
                class="do"
            >
                <Button submit=true>{ label!("assignment-collect") }</Button>
            </p>
        </form>
    }
}

pub fn creation_page(form: &CreateForm, lessons: &[Lesson], send: &Callback<CreateMsg>) -> Html {
    let onsubmit = send.reform(|event: SubmitEvent| {
        event.prevent_default();
        CreateMsg::Submit
    });
    let count_field = |kind: Kind| {
        html! {
            <label class="number">
                <span>
                    { kind_name(kind) }
                    <small>{ kind_question(kind) }</small>
                </span>
                <input
                    type="text"
                    inputmode="numeric"
                    value={form.count_texts[kind as usize].clone()}
                    oninput={send.reform(move |event| CreateMsg::Count(kind, input_value(&event)))}
                />
            </label>
        }
    };
    let challenge_checkbox = |lesson: &Lesson| {
        let key = challenge_key(&lesson.name);
        html! {
            <label>
                <input
                    type="checkbox"
                    checked={form.challenge_keys.contains(&key)}
                    onchange={send.reform(move |_| CreateMsg::ToggleChallenge(key))}
                />
                <span>
                    { lesson.title.clone() }
                    <small>{ lesson.notes.template.general_task() }</small>
                </span>
            </label>
        }
    };
    let earlier_assignments = remembered_assignments(&Browser);
    let assignment_item = |(assignment, title): (Assignment, String)| {
        let (name, href) = (heading(&assignment, &title), address::of(AssignmentPage::Collect(assignment, title)));
        html! {
            <li>
                <a {href}>{ name }</a>
                <small>{ assignment.summary() }</small>
            </li>
        }
    };
    let error = Assignment::new(&form.count_texts, &form.challenge_keys, /* entropy */ 0).err();
    html! {
        <main class="assignment">
            <h1 tabindex="-1">{ label!("assignment-create") }</h1>
            <p>{ label!("assignment-intro") }</p>
            <p class="note">{ label!("assignment-not-secure") }</p>
            <form {onsubmit}>
                <label class="field">
                    { label!("assignment-title") }
                    <input
                        type="text"
                        maxlength={TITLE_MAX.to_string()}
                        value={form.title.clone()}
                        oninput={send.reform(|event| CreateMsg::Title(input_value(&event)))}
                    />
                </label>
                <fieldset>
                    <legend>{ label!("practice-count") }</legend>
                    { for Kind::OFFERED.map(count_field) }
                </fieldset>
                <details class="assignment-challenges">
                    <summary>
                        { format!("{} ({})", label!("assignment-challenges"), form.challenge_keys.len()) }
                    </summary>
                    { for lessons.iter()
                        .filter(|lesson| lesson.challenge.is_some() && lesson.is_listed())
                        .map(challenge_checkbox) }
                </details>
                if let Some(error) = error.filter(|_| form.shows_error) {
                    <p class="wrong" role="alert">{ error }</p>
                }
                <p
                    class="do"
                >
                    <Button kind={ButtonKind::Primary} submit=true>{ label!("assignment-create-link") }</Button>
                </p>
            </form>
            if !earlier_assignments.is_empty() {
                <h2>{ label!("assignment-earlier") }</h2>
                <ul>{ for earlier_assignments.into_iter().map(assignment_item) }</ul>
            }
            <h2>
                { label!("assignment-collect") }
            </h2>
            { link_form(form, send) }
        </main>
    }
}
