//! The context that the shell passes to the components of a panel, and their close button.

use crate::app::common::ui::controls::close_button;
use crate::app::common::ui::sentence::SentenceMsg;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::view_state::Overlay;
use crate::session::Session;
use yew::prelude::*;

/// What a panel needs to draw itself and to request changes.
#[derive(Clone, Copy)]
pub struct PanelContext<'a> {
    pub run: RunContext<'a>,
    pub session: &'a Session,
    pub on_effect: &'a Callback<Effect>,
    /// Receives the user's interactions with the names and terms in a sentence.
    pub on_sentence: &'a Callback<SentenceMsg>,
}

/// The button that closes a panel.
pub fn close_panel_button(on_effect: &Callback<Effect>) -> Html {
    close_button(on_effect.reform(|_| Effect::Show(Overlay::None)))
}
