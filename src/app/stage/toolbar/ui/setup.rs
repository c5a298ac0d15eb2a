//! The *Set up* menu. In a narrow toolbar it is called *More*, and also holds the controls that do not fit.

use crate::app::Page;
use crate::app::common::ui::browser;
use crate::app::common::ui::controls::send;
use crate::app::common::ui::dropdown::{Dropdown, item, option};
use crate::app::common::view::wording::language;
use crate::app::shell::model::message::PageMsg;
use crate::app::stage::run::model::branch_message::FuturesMsg;
use crate::app::stage::run::model::comparison::Which;
use crate::app::stage::run::model::tools::ToolbarMsg;
use crate::label;
use crate::session::Session;
use yew::prelude::*;

/// The name of a switch and its options.
type Switch = (String, Vec<(String, bool, PageMsg)>);

fn panels(session: &Session, on: &Callback<PageMsg>) -> Html {
    let panel = |text, id| item(text, send(PageMsg::ShowPanel(id), on));
    let other = language().words(session.base().protocol.family().other()).protocol;
    let compare = PageMsg::Futures(FuturesMsg::Compare(Some(Which::Protocol)));
    html! {
        <>
            { panel(label!("page-new-cluster"), "new_cluster") }
            { panel(label!("panel-network-and-clients"), "network") }
            { item(label!("disks"), send(PageMsg::ShowDisk(None), on)) }
            { panel(label!("members"), "membership") }
            { panel(label!("toolbar-saved-runs"), "saved_runs") }
            { item(label!("toolbar-split-vote"), send(PageMsg::Toolbar(ToolbarMsg::SplitVote), on)) }
            <hr />
            { panel(label!("tab-analysis"), "safety") }
            { item(label!("executor"), send(PageMsg::Toolbar(ToolbarMsg::ShowExecutor), on)) }
            { item(label!("menu-compare-with", protocol = other), send(compare, on)) }
        </>
    }
}

pub fn setup(page: &Page, session: &Session, switches: &[Switch], on: &Callback<PageMsg>) -> Html {
    let has_panels = page.is_sandbox() && !browser::is_embedded();
    let action = |text, msg| item(text, send(PageMsg::Toolbar(msg), on));
    let switch = |(name, options): &Switch| {
        let choice = |(text, is_on, msg): &(String, bool, PageMsg)| {
            option(text.clone(), *is_on, if *is_on { Callback::noop() } else { send(msg.clone(), on) })
        };
        html! { <div class="folded-switch" role="group" aria-label={name.clone()}><hr />{ for options.iter().map(choice) }</div> }
    };
    let caption = html! {
        <><span class="full">{ label!("toolbar-set-up") }</span><span class="folded">{ label!("toolbar-more") }</span></>
    };
    html! {
        <Dropdown class={classes!("set-up", (!has_panels).then_some("only-folded"))} {caption}>
            <div class="folded" role="group">
                { action(label!("action-read"), ToolbarMsg::Read) }
                { action(label!("toolbar-add-node"), ToolbarMsg::AddNode) }
                if has_panels { <hr /> }
            </div>
            if has_panels { { panels(session, on) } }
            { for switches.iter().map(switch) }
        </Dropdown>
    }
}
