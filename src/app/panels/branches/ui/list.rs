//! The *Branches* panel. Acting in the past of a run starts a new branch, and keeps the old continuation. The panel
//! lists the branches, and lets the user rename, open, compare and remove them.

use crate::app::common::ui::button::Button;
use crate::app::common::ui::text_field::Text;
use crate::app::panels::branches::model::origin;
use crate::app::stage::run::model::branch_message::BranchMsg;
use crate::app::stage::run::model::comparison::{ComparisonTarget, branch_name};
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::ui::{PanelContext, close_panel_button};
use crate::label;
use crate::session::BranchView;
use yew::prelude::*;

/// A button whose accessible name also says which branch it acts on.
fn button(text: String, branch_title: &str, msg: BranchMsg, on_effect: &Callback<Effect>) -> Html {
    let onclick = on_effect.reform(move |_| Effect::Branches(msg.clone()));
    html! { <Button label={format!("{text}: {branch_title}")} {onclick}>{ text.clone() }</Button> }
}

fn branch_item(branch: &BranchView, &PanelContext { run, session, on_effect, .. }: &PanelContext<'_>) -> Html {
    let (id, name) = (branch.id, branch_name(session, branch.id));
    let this_branch = ComparisonTarget::Branch(id);
    let on_rename = on_effect.reform(move |name| Effect::Branches(BranchMsg::Name(id, name)));
    html! {
        <li key={id} aria-current={branch.is_current.then_some("true")}>
            <Text
                label={format!("{}: {name}", label!("panel-name"))}
                max_length=80
                text={name.clone()}
                on_change={on_rename}
            />
            <p class="note">{ origin(session, branch) }</p>
            <p class="do">
                if branch.is_current {
                    <span class="note">{ label!("panel-you-are-here") }</span>
                } else {
                    { button(label!("page-go-there"), &name, BranchMsg::Switch(id), on_effect) }
                    if run.compared_run.is_some_and(|compared_run| compared_run.target() == Some(this_branch)) {
                        { button(label!("panel-close"), &name, BranchMsg::Compare(None), on_effect) }
                    } else {
                        { button(label!("panel-compare"), &name, BranchMsg::Compare(Some(this_branch)), on_effect) }
                    }
                    { button(label!("panel-remove"), &name, BranchMsg::Remove(id), on_effect) }
                }
            </p>
        </li>
    }
}

pub fn panel(context: &PanelContext<'_>) -> Html {
    let PanelContext { run, session, on_effect, .. } = *context;
    let on_undo = on_effect.reform(|_| Effect::Branches(BranchMsg::Undo));
    let on_redo = on_effect.reform(|_| Effect::Branches(BranchMsg::Redo));
    html! {
        <section aria-label={label!("panel-branches")}>
            { close_panel_button(on_effect) }
            <h1 class="headline" tabindex="-1">{ label!("panel-branches") }</h1>
            <p class="note">{ label!("panel-branches-help") }</p>
            <ol class="futures">{ for session.branches().iter().map(|branch| branch_item(branch, context)) }</ol>
            <p class="do">
                if let Some(text) = run.undo_label() {
                    <Button onclick={on_undo}>{ text }</Button>
                }
                if session.can_redo() {
                    <Button onclick={on_redo}>{ label!("panel-redo") }</Button>
                }
            </p>
        </section>
    }
}
