//! The *What if?* screen and its tabs.

use super::{experiment, prediction};
use crate::app::common::ui::controls::switch;
use crate::app::places::what_if::model::state::{Tab, WhatIfMsg};
use crate::app::places::what_if::ui::find_violation;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::ui::message::RootMsg;
use crate::app::stage::run::ui::PanelContext;
use crate::label;
use yew::prelude::*;

pub fn screen(context: &PanelContext<'_>) -> Html {
    let PanelContext { page, on, .. } = *context;
    let (state, send) = (&page.what_if, on.reform(|msg| RootMsg::Page(PageMsg::WhatIf(msg))));
    let tabs = [
        (Tab::Rule, label!("what-if-change-a-rule")),
        (Tab::Experiment, label!("what-if-experiment")),
        (Tab::Search, label!("search-find-a-violation")),
    ];
    html! {
        <>
            <h1 class="spoken" tabindex="-1">{ label!("what-if") }</h1>
            { switch(label!("what-if"), tabs.map(|(tab, name)| (name, state.tab == tab, WhatIfMsg::Show(tab))), &send) }
            {
                match state.tab {
                    Tab::Rule => prediction::tab(context, &send),
                    Tab::Experiment => experiment::tab(context, &send),
                    Tab::Search => find_violation::panel(context),
                }
            }
        </>
    }
}
