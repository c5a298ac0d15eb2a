//! The controls that the walkthrough editor and the state editor share: undo and redo, and the list of stored drafts.

use crate::app::common::ui::browser::Browser;
use crate::app::common::ui::button::{Button, ButtonKind, ButtonSize};
use crate::app::common::ui::controls::send;
use crate::app::panels::documents::model::draft::{Document, Draft};
use crate::app::panels::documents::model::history::Direction;
use crate::app::panels::documents::model::state::DocumentMsg;
use crate::label;
use yew::prelude::*;

pub(crate) fn history<D: Document>(draft: &Draft<D>, size: ButtonSize, on: &Callback<DocumentMsg>) -> Html {
    let all = [(label!("page-undo"), Direction::Undo), (label!("panel-redo"), Direction::Redo)];
    html! {
        for (text, it) in all {
            <Button {size} onclick={draft.can(it).then(|| send(DocumentMsg::Travel(it), on))}>{ text }</Button>
        }
    }
}

/// The other drafts and the deleted ones, and the buttons that add and delete a draft. `extra` follows those buttons.
pub(crate) fn drafts<D: Document>(
    draft: &Draft<D>,
    name: impl Fn(&D) -> String,
    extra: Html,
    on: &Callback<DocumentMsg>,
) -> Html {
    let others = draft.others(&Browser).into_iter();
    let others = others.map(|(id, it)| (label!("draft-open", draft = name(&it)), DocumentMsg::Open(id)));
    let deleted = Draft::<D>::deleted(&Browser).into_iter();
    let deleted = deleted.map(|(at, it)| (label!("draft-restore", draft = name(&it)), DocumentMsg::Restore(at)));
    let has_content = !draft.content().is_blank();
    html! {
        <>
            <p class="buttons small">
                <Button size={ButtonSize::Small} onclick={has_content.then(|| send(DocumentMsg::New, on))}>{ label!("draft-new") }</Button>
                <Button size={ButtonSize::Small} onclick={has_content.then(|| send(DocumentMsg::Delete, on))}>{ label!("draft-delete") }</Button>
                { extra }
            </p>
            <ul class="queue drafts">
                { for others.chain(deleted).map(|(text, msg)| html! { <li><Button kind={ButtonKind::Text} onclick={send(msg, on)}>{ text }</Button></li> }) }
            </ul>
        </>
    }
}
