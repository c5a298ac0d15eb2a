//! Renders the lecturer's page of an [assignment](crate::app::places::assignments): the link for students, the field
//! for their results, and the grades.

use super::answers::submission_review;
use super::copyable::Copyable;
use super::tables::tables;
use crate::app::common::model::route::Subject;
use crate::app::common::ui::address;
use crate::app::common::ui::bridge::Bridge;
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::number_field::input_value;
use crate::app::panels::share::ui::qr::Qr;
use crate::app::panels::share::ui::single_file::SingleFile;
use crate::app::places::assignments::model::collect::{CollectMsg, CollectPage};
use crate::app::places::assignments::model::pages::{AssignmentPage, default_title, heading};
use crate::app::places::assignments::model::report::Report;
use crate::label;
use crate::lesson::Lesson;
use yew::prelude::*;

fn grades_section(collect_page: &CollectPage, send: &Callback<CollectMsg>) -> Html {
    let (graded_count, total) = collect_page.collection.progress();
    if graded_count < total {
        return html! {
            <label class="field">
                { label!("assignment-grading", graded = graded_count, total = total) }
                <progress value={graded_count.to_string()} max={total.to_string()} />
            </label>
        };
    }
    let on_remove = send.reform(|index| CollectMsg::Remove(Some(index)));
    let on_open = send.reform(CollectMsg::Open);
    tables(&Report::new(&collect_page.collection), &collect_page.collection.assignment.serial(), &on_remove, &on_open)
}

pub fn collect(collect_page: &CollectPage, title: &str, lessons: &[Lesson], send: &Callback<CollectMsg>) -> Html {
    let assignment = &collect_page.collection.assignment;
    let link = address::shared(&Subject::from(AssignmentPage::Solve(*assignment, title.to_owned())).into());
    let (pasted_text, submit) = (collect_page.text.clone(), send.clone());
    let on_add = Callback::from(move |_| {
        submit.emit(CollectMsg::Submitted);
        // The page's JavaScript has any mail decoded, and answers with `CollectMsg::Received`.
        Bridge::CollectResults.send(&pasted_text);
    });
    html! {
        <main class="assignment collect">
            <h1 tabindex="-1">{ heading(assignment, title) }</h1>
            <p>{ (!title.is_empty()).then(|| default_title(assignment) + " · ") }{ assignment.summary() }</p>
            <div class="assignment-halves">
                <div>
                    <h2>{ label!("assignment-distribute") }</h2>
                    <Copyable
                        field_label={label!("assignment-link")}
                        text={link.clone()}
                        button_label={label!("assignment-copy-link")}
                    >
                        <Qr link={link.clone()} />
                        <SingleFile {link} />
                    </Copyable>
                    <p class="note">{ label!("assignment-not-secure") }</p>
                    <p class="note">
                        <Button kind={ButtonKind::Text} href={address::of(Subject::NEW_ASSIGNMENT)}>
                            { label!("assignment-create") }
                        </Button>
                    </p>
                </div>
                <div>
                    <h2>{ label!("assignment-collect") }</h2>
                    <label class="field">
                        { label!("assignment-paste") }
                        <textarea
                            value={collect_page.text.clone()}
                            oninput={send.reform(|event| CollectMsg::Text(input_value(&event)))}
                            rows="3"
                            spellcheck="false"
                        />
                    </label>
                    <p class="do">
                        <Button kind={ButtonKind::Primary} onclick={collect_page.can_submit().then_some(on_add)}>
                            { label!("assignment-add") }
                        </Button>
                        <Button onclick={Callback::from(|_| Bridge::ChooseFile.send(""))}>
                            { label!("assignment-choose") }
                        </Button>
                        if !collect_page.collection.entries.is_empty() {
                            <Button onclick={send.reform(|_| CollectMsg::Remove(None))}>
                                { label!("assignment-remove-all") }
                            </Button>
                        }
                        if collect_page.collection.can_undo() {
                            <Button class="undo" onclick={send.reform(|_| CollectMsg::Undo)}>
                                { label!("assignment-undo") }
                            </Button>
                        }
                    </p>
                    <p
                        data-announce="true"
                        class={if matches!(collect_page.last_addition, Some(Err(_))) { "note wrong" } else { "note" }}
                    >
                        { match &collect_page.last_addition {
                            _ if collect_page.is_reading => label!("assignment-reading"),
                            None => label!("assignment-collect-hint"),
                            Some(Ok(count)) => label!("assignment-found", count = *count),
                            Some(Err(error)) => error.clone(),
                        } }
                    </p>
                    if !collect_page.collection.is_saved {
                        <p class="wrong" role="alert">{ label!("assignment-results-not-saved") }</p>
                    }
                </div>
            </div>
            { grades_section(collect_page, send) }
            { for collect_page.shown_submission.as_ref().map(|submission| submission_review(submission, lessons)) }
        </main>
    }
}
