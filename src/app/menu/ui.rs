//! The main menu.

use super::model::{Choices, ChoicesMsg, Wish};
use crate::app::branches::model::comparison::Which;
use crate::app::branches::model::message::FuturesMsg;
use crate::app::common::ui::address;
use crate::app::common::view::wording::language;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::ui::message::RootMsg;
use crate::app::shell::ui::panel::{PanelContext, PanelEntry, back};
use crate::app::walkthrough::model::editor::AuthorMsg;
use crate::label;
use crate::text::{TONGUES, Tongue};
use yew::prelude::*;
fn row(text: String, value: String, action: RootMsg, on: &Callback<RootMsg>) -> Html {
    let onclick = on.reform(move |_| action.clone());
    html! { <li><button type="button" {onclick}>{ text }<span>{ value }</span></button></li> }
}

/// The row of a registered panel. *Walkthrough* also activates the editor, and *Branches* is followed by *Replay in*.
fn panel_rows(id: &'static str, text: String, &PanelContext { session, on, .. }: &PanelContext<'_>) -> Html {
    match id {
        "walkthrough" => row(text, String::new(), RootMsg::Page(PageMsg::Author(AuthorMsg::Open)), on),
        "branches" => {
            let count = session.branches().len() - 1;
            let other = language().words(session.base().protocol.family().other()).protocol;
            let compare = RootMsg::Page(PageMsg::Futures(FuturesMsg::Compare(Some(Which::Protocol))));
            Html::from_iter([
                row(
                    text,
                    if count > 0 { count.to_string() } else { String::new() },
                    RootMsg::Page(PageMsg::ShowPanel(id)),
                    on,
                ),
                row(label!("menu-compare-with", protocol = other), String::new(), compare, on),
            ])
        }
        _ => row(text, String::new(), RootMsg::Page(PageMsg::ShowPanel(id)), on),
    }
}

fn display_rows(choices: Choices, on: &Callback<RootMsg>) -> Html {
    let value = |preference, yes, no| match preference {
        Wish::System => label!("page-system"),
        Wish::Yes => yes,
        Wish::No => no,
    };
    let choose = |text, value, msg| row(text, value, RootMsg::Page(PageMsg::Choices(msg)), on);
    let presentation = if choices.is_projector { label!("page-on") } else { label!("page-off") };
    Html::from_iter([
        choose(
            label!("page-theme"),
            value(choices.is_dark, label!("page-dark"), label!("page-light")),
            ChoicesMsg::NextTheme,
        ),
        choose(
            label!("page-motion"),
            value(choices.is_still, label!("page-off"), label!("page-on")),
            ChoicesMsg::NextMotion,
        ),
        choose(label!("navigation-presentation"), presentation, ChoicesMsg::Projector(!choices.is_projector)),
        row(label!("navigation-help"), "?".to_owned(), RootMsg::Page(PageMsg::ShowPanel("help")), on),
    ])
}

fn language_link(&Tongue { code, name, .. }: &Tongue, context: &PanelContext<'_>) -> Html {
    let href = address::in_language(code, context.page.school.lesson().map(|course| (course.name(), course.start())));
    let on = context.on.clone();
    let onclick = move |event: MouseEvent| {
        if address::intercept(&event) {
            on.emit(RootMsg::Language(code));
        }
    };
    html! { <a class="text-button" {href} lang={code} hreflang={code} {onclick}>{ name }</a> }
}

pub fn panel(context: &PanelContext<'_>, panels: &[PanelEntry]) -> Html {
    let group = |heading: &str, rows: Html| html! { <><h2>{ label!(heading) }</h2><ul class="rows">{ rows }</ul></> };
    let registered = |heading: &str| {
        let rows = panels.iter().filter_map(|entry| {
            let (_, text) = entry.menu.filter(|(group, _)| *group == heading)?;
            Some(panel_rows(entry.id, label!(text), context))
        });
        group(heading, rows.collect())
    };
    html! {
        <section class="main-menu" aria-label={label!("page-menu")}>
            { back(context.on) }
            <div class="languages">
                <h1 class="headline" tabindex="-1">{ label!("page-menu") }</h1>
                { for TONGUES.iter().filter(|it| it.code != language().code()).map(|it| language_link(it, context)) }
            </div>
            { registered("menu-setup") }
            { registered("menu-analysis") }
            { group("menu-display", display_rows(context.page.choices, context.on)) }
        </section>
    }
}
