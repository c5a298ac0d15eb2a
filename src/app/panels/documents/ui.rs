//! The controls that the walkthrough editor and the state editor share: undo and redo, and the list of stored drafts.

use crate::app::common::ui::browser::Browser;
use crate::app::common::ui::button::{Button, ButtonKind, ButtonSize};
use crate::app::common::ui::controls::click_handler;
use crate::app::panels::documents::model::draft::{Document, Draft};
use crate::app::panels::documents::model::history::Direction;
use crate::app::panels::documents::model::state::DocumentMsg;
use crate::label;
use yew::prelude::*;

pub(crate) fn undo_redo_buttons<D: Document>(draft: &Draft<D>, size: ButtonSize, send: &Callback<DocumentMsg>) -> Html {
    let button = |text: String, direction| {
        let onclick = draft.can(direction).then(|| click_handler(DocumentMsg::UndoOrRedo(direction), send));
        html! { <Button {size} {onclick}>{ text }</Button> }
    };
    Html::from_iter([button(label!("page-undo"), Direction::Undo), button(label!("panel-redo"), Direction::Redo)])
}

/// The buttons that add and delete a draft, followed by a list of the other drafts and the deleted ones.
pub(crate) fn draft_list<D: Document>(
    draft: &Draft<D>,
    name_of: impl Fn(&D) -> String,
    extra_buttons: Html,
    send: &Callback<DocumentMsg>,
) -> Html {
    let other_drafts = draft.others(&Browser).into_iter();
    let other_drafts =
        other_drafts.map(|(id, content)| (label!("draft-open", draft = name_of(&content)), DocumentMsg::Open(id)));
    let deleted_drafts = Draft::<D>::deleted(&Browser).into_iter();
    let deleted_drafts = deleted_drafts
        .map(|(index, content)| (label!("draft-restore", draft = name_of(&content)), DocumentMsg::Restore(index)));
    let has_content = !draft.content().is_blank();
    let on_new = has_content.then(|| click_handler(DocumentMsg::New, send));
    let on_delete = has_content.then(|| click_handler(DocumentMsg::Delete, send));
    let item = |(text, msg): (String, DocumentMsg)| {
        html! {
            <li>
                <Button kind={ButtonKind::Text} onclick={click_handler(msg, send)}>{ text }</Button>
            </li>
        }
    };
    html! {
        <>
            <p class="buttons small">
                <Button size={ButtonSize::Small} onclick={on_new}>{ label!("draft-new") }</Button>
                <Button size={ButtonSize::Small} onclick={on_delete}>{ label!("draft-delete") }</Button>
                { extra_buttons }
            </p>
            <ul class="queue drafts">{ for other_drafts.chain(deleted_drafts).map(item) }</ul>
        </>
    }
}
