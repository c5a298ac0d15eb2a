//! The context that the shell passes to the components of a panel, and their shared buttons.

use crate::app::common::ui::controls::{close_button, toggle};
use crate::app::common::ui::sentence::SentenceMsg;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::look::Overlay;
use crate::app::stage::run::model::panes::{Pane, ProtocolMsg};
use crate::session::Session;
use yew::prelude::*;

#[derive(Clone, Copy)]
pub struct PanelContext<'a> {
    pub run: RunContext<'a>,
    pub session: &'a Session,
    pub send: &'a Callback<Effect>,
    pub on_sentence: &'a Callback<SentenceMsg>,
}

/// The button that closes a panel.
pub fn back(send: &Callback<Effect>) -> Html {
    close_button(send.reform(|_| Effect::Show(Overlay::None)))
}

pub fn tab(text: String, is_on: bool, pane: Pane, send: &Callback<Effect>) -> Html {
    toggle(text, is_on, Effect::Protocol(ProtocolMsg::Show(pane)), send)
}
