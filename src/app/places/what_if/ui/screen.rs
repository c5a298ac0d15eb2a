//! The *What if?* screen and its tabs.

use super::{experiment, find_violation, prediction};
use crate::app::common::ui::controls::segmented_control;
use crate::app::places::what_if::model::find_violation::{FindViolationMsg, ViolationSearch};
use crate::app::places::what_if::model::state::{Tab, WhatIf, WhatIfMsg};
use crate::app::stage::run::ui::PanelContext;
use crate::label;
use crate::scenario::Run;
use yew::prelude::*;

pub fn screen(
    what_if: &WhatIf,
    search: &ViolationSearch,
    context: &PanelContext<'_>,
    cluster: &Run,
    send: &Callback<WhatIfMsg>,
    on_search: Callback<FindViolationMsg>,
) -> Html {
    let tabs = [
        (Tab::Rule, label!("what-if-change-a-rule")),
        (Tab::Experiment, label!("what-if-experiment")),
        (Tab::Search, label!("search-find-a-violation")),
    ];
    html! {
        <>
            <h1 class="spoken" tabindex="-1">{ label!("what-if") }</h1>
            { segmented_control(
                label!("what-if"),
                tabs.map(|(tab, name)| (name, what_if.tab == tab, WhatIfMsg::Show(tab))),
                send,
            ) }
            { match what_if.tab {
                    Tab::Rule => prediction::tab(what_if, context, send),
                    Tab::Experiment => experiment::tab(what_if, context, cluster, send),
                    Tab::Search => find_violation::panel(search, context, on_search),
                } }
        </>
    }
}
