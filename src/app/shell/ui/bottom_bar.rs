//! The bar at the bottom of the stage, which is the same in a lesson, a walkthrough, an election and the sandbox.

use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::controls::click_handler;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::paging::Paging;
use crate::label;
use yew::prelude::*;

/// `controls` follow *Back* and the forward button. Without `paging`, they begin with a *Back* of their own.
pub fn bottom_bar(paging: Option<Paging>, controls: Html, on_effect: &Callback<Effect>) -> Html {
    let onclick = |effect: Option<Effect>| effect.map(|effect| click_handler(effect, on_effect));
    html! {
        <footer class={classes!("playback", paging.is_some().then_some("paged"))}>
            if let Some(Paging { back, forward, forward_text, is_forward_primary }) = paging {
                <Button class="back" onclick={onclick(back)}>{ label!("control-back") }</Button>
                <Button kind={ButtonKind::primary_if(is_forward_primary)} class="forward" onclick={onclick(forward)}>
                    { forward_text }
                </Button>
            }
            <>
                { controls }
            </>
        </footer>
    }
}
