//! The *What if?* screen and its tabs.

use super::{experiment, prediction};
use crate::app::find_violation::ui::form;
use crate::app::narration::ui::notice::notice;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::ui::message::RootMsg;
use crate::app::shell::ui::panel::PanelContext;
use crate::app::what_if::model::state::{Tab, WhatIfMsg};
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
    let tab = |(tab, name): (Tab, String)| {
        html! {
            <button type="button" aria-pressed={(state.tab == tab).to_string()} onclick={send.reform(move |_| WhatIfMsg::Show(tab))}>{ name }</button>
        }
    };
    html! {
        <main class="what-if">
            <header>
                <h1 class="headline" tabindex="-1">{ label!("what-if") }</h1>
                <button class="button" type="button" onclick={on.reform(|_| RootMsg::Page(PageMsg::ShowPanel("statistics")))}>{ label!("what-if-statistics") }</button>
                <button type="button" onclick={on.reform(|_| RootMsg::ClosePanel)}>{ label!("page-back-to-the-run") }</button>
            </header>
            <div class="switch">{ for tabs.map(tab) }</div>
            {
                match state.tab {
                    Tab::Rule => prediction::tab(context, &send),
                    Tab::Experiment => experiment::tab(context, &send),
                    Tab::Search => form::panel(context),
                }
            }
            { page.notice.as_ref().map(|it| notice(it, on)).unwrap_or_default() }
        </main>
    }
}
