//! The text beside the cluster view: the narration, and the drawer with the open panel.

use super::registry::PANELS;
use crate::app::Page;
use crate::app::common::ui::browser::Browser;
use crate::app::common::view::wording;
use crate::app::panels::walkthrough::ui::editor::author_bar;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::ui::message::RootMsg;
use crate::app::stage::narration::ui::notice::notice;
use crate::app::stage::narration::ui::summary;
use crate::app::stage::narration::view::summary::Narration;
use crate::app::stage::run::model::look::Panel;
use crate::app::stage::run::ui::PanelContext;
use crate::app::stage::saved_runs::model::current::Run;
use crate::app::stage::saved_runs::ui::opening::{bad_link, opening};
use crate::session::Session;
use std::rc::Rc;
use yew::prelude::*;

/// A warning while rules are disabled, so that the run is not mistaken for the real protocol.
fn disabled_rules(session: &Session) -> Html {
    let (_, warning) = wording::altered(session);
    html! { if !warning.is_empty() { <p class="altered">{ warning }</p> } }
}

/// Whether a panel is open beside the run. The state editor and *Why?* take the whole page instead.
pub fn has_drawer(page: &Page) -> bool {
    page.look.panel != Panel::Narration
        && page.look.panel != Panel::Situation
        && page.explanation().is_none()
        && page.session().is_some()
        && page.runs.progress().is_none()
}

pub fn sidebar(page: &Page, narration: &Rc<Narration>, on: &Callback<RootMsg>, send: &Callback<PageMsg>) -> Html {
    let (id, on_runs) = (page.look.panel_id(), send.reform(PageMsg::Runs));
    let context = |session| PanelContext { page, session, narration, on, send };
    let panel =
        page.session().zip(PANELS.iter().find(|entry| entry.id == id)).map(|(it, entry)| (entry.view)(&context(it)));
    let notice = page.notice.as_ref().map(|it| notice(it, on)).unwrap_or_default();
    let key = format!("{id} {:?}", page.look.panel);
    let (drawer, form, notice) = match panel {
        Some(panel) if has_drawer(page) => (
            html! { <section class="words drawer" key={key.clone()}>{ panel }{ notice }</section> },
            None,
            Html::default(),
        ),
        form => (Html::default(), form, notice),
    };
    let key = if form.is_some() { key } else { String::new() };
    let content = match (page.runs.progress(), page.runs.run()) {
        (Some(progress), _) => opening(progress, &on_runs),
        (None, Run::Opening) => html! {},
        (None, Run::Bad(error)) => bad_link(error, page.runs.has_back(&Browser), &on_runs),
        (None, Run::Shown(_)) if page.look.panel == Panel::NewCluster => {
            html! { <p class="says">{ crate::label!("page-new-cluster-preview") }</p> }
        }
        (None, Run::Shown(session)) => form.unwrap_or_else(|| summary::panel(&context(session))),
    };
    let is_authoring = page.author.is_active && page.walkthrough().is_none_or(|it| *it == page.author.draft);
    html! {
        <>
            <>{ drawer }</>
            <>
                <section class="words narration" {key}>
                    if let Some(session) = page.session().filter(|_| !page.look.panel.is_new() && page.school.course().is_none()) {
                        { disabled_rules(session) }
                    }
                    if is_authoring && page.look.panel == Panel::Narration {
                        { author_bar(&page.author, page.walkthrough().is_none(), send) }
                    }
                    { content }
                    { notice }
                </section>
            </>
        </>
    }
}
