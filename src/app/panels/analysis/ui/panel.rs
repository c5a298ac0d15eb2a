//! Switches between *Safety* and *Statistics*.

use super::{safety, statistics};
use crate::app::common::ui::controls::switch;
use crate::app::shell::model::message::PageMsg;
use crate::app::stage::run::ui::{PanelContext, back};
use crate::label;
use yew::prelude::*;

/// The registered id and the Fluent id of each part.
pub const PARTS: [(&str, &str); 2] = [("safety", "panel-safety"), ("statistics", "statistics-title")];

pub fn panel(context: &PanelContext<'_>) -> Html {
    let current = context.page.look.panel_id();
    let parts = PARTS.map(|(id, name)| (label!(name), id == current, PageMsg::ShowPanel(id)));
    html! {
        <section class="analysis" aria-label={label!("tab-analysis")}>
            { back(context.on) }
            <h1 class="headline" tabindex="-1">{ label!("tab-analysis") }</h1>
            { switch(label!("tab-analysis"), parts, context.send) }
            { if current == "safety" { safety::properties(context) } else { statistics::tables(context) } }
        </section>
    }
}
