//! The *Branches* panel. Acting in the past of a run starts a new branch, and keeps the old continuation. The panel
//! lists the branches, and lets the user rename, open, compare and remove them.

use super::comparison::branch_name;
use crate::app::common::ui::button::Button;
use crate::app::common::ui::text_field::Text;
use crate::app::common::view::wording;
use crate::app::stage::run::model::branch_message::BranchMsg;
use crate::app::stage::run::model::comparison::ComparisonTarget;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::ui::{PanelContext, back};
use crate::label;
use crate::session::BranchView;
use yew::prelude::*;
fn button(text: String, branch: &str, msg: BranchMsg, send: &Callback<Effect>) -> Html {
    let onclick = send.reform(move |_| Effect::Branches(msg.clone()));
    html! { <Button label={format!("{text}: {branch}")} {onclick}>{ text.clone() }</Button> }
}

fn item(branch: &BranchView, &PanelContext { run, session, send, .. }: &PanelContext<'_>) -> Html {
    let (id, name) = (branch.id, branch_name(session, branch.id));
    let origin = session.fork_of(id).map(|fork| {
        let action = wording::action_sentence(session, &fork.command);
        wording::phrases(session).branch_origin(&branch_name(session, fork.from), fork.at_us, action, branch.length)
    });
    let this_branch = ComparisonTarget::Future(id);
    let rename = send.reform(move |name| Effect::Branches(BranchMsg::Name(id, name)));
    html! {
        <li key={id} aria-current={branch.is_current.then_some("true")}>
            <Text label={format!("{}: {name}", label!("panel-name"))} most=80 text={name.clone()} on_change={rename} />
            <p class="note">{ wording::plain(session, &origin.unwrap_or_default()) }</p>
            <p class="do">
                if branch.is_current {
                    <span class="note">{ label!("panel-you-are-here") }</span>
                } else {
                    { button(label!("page-go-there"), &name, BranchMsg::Switch(id), send) }
                    if run.beside.is_some_and(|other| other.which() == this_branch) {
                        { button(label!("panel-close"), &name, BranchMsg::Compare(None), send) }
                    } else {
                        { button(label!("panel-compare"), &name, BranchMsg::Compare(Some(ComparisonTarget::Future(id))), send) }
                    }
                    { button(label!("panel-remove"), &name, BranchMsg::Remove(id), send) }
                }
            </p>
        </li>
    }
}

pub fn panel(context: &PanelContext<'_>) -> Html {
    let PanelContext { session, send, .. } = *context;
    let other = wording::language().words(session.base().protocol.family().other()).protocol;
    let compare = send.reform(|_| Effect::Branches(BranchMsg::Compare(Some(ComparisonTarget::Protocol))));
    html! {
        <section aria-label={label!("panel-branches")}>
            { back(send) }
            <h1 class="headline" tabindex="-1">{ label!("panel-branches") }</h1>
            <p class="note">{ label!("panel-branches-help") }</p>
            <ol class="futures">{ for session.branches().iter().map(|branch| item(branch, context)) }</ol>
            if session.to_redo().is_some() {
                <p class="do">{ button(label!("panel-redo"), "", BranchMsg::Redo, send) }</p>
            }
            <p class="do"><Button onclick={compare}>{ label!("menu-compare-with", protocol = other) }</Button></p>
        </section>
    }
}
