//! Switches between *Safety* and *Statistics*.

use super::{safety, statistics};
use crate::app::common::ui::controls::switch;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::look::Overlay;
use crate::app::stage::run::ui::{PanelContext, back};
use crate::label;
use yew::prelude::*;

/// The overlay and the Fluent id of each part.
pub const PARTS: [(Overlay, &str); 2] = [(Overlay::Safety, "panel-safety"), (Overlay::Statistics, "statistics-title")];

pub fn panel(context: &PanelContext<'_>, on_shrink: &Callback<()>) -> Html {
    let current = context.run.look.overlay();
    let parts = PARTS.map(|(id, name)| (label!(name), id == current, Effect::Show(id)));
    html! {
        <section class="analysis" aria-label={label!("tab-analysis")}>
            { back(context.send) }
            <h1 class="headline" tabindex="-1">{ label!("tab-analysis") }</h1>
            { switch(label!("tab-analysis"), parts, context.send) }
            { if current == Overlay::Safety { safety::properties(context, on_shrink) } else { statistics::tables(context) } }
        </section>
    }
}
