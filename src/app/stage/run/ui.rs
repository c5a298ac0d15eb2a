//! The interface between the shell and the panels in its sidebar.

use crate::app::Page;
use crate::app::common::ui::controls::close_button;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::ui::message::RootMsg;
use crate::app::stage::narration::view::summary::Narration;
use crate::session::Session;
use std::rc::Rc;
use yew::prelude::*;

/// A panel's registration.
pub struct PanelEntry {
    pub id: &'static str,
    pub view: fn(&PanelContext<'_>) -> Html,
}

/// The state that a panel reads, and the callbacks through which it changes that state.
#[derive(Clone, Copy)]
pub struct PanelContext<'a> {
    pub page: &'a Page,
    pub session: &'a Session,
    pub narration: &'a Rc<Narration>,
    pub on: &'a Callback<RootMsg>,
    /// Short for `on` with [`RootMsg::Page`].
    pub send: &'a Callback<PageMsg>,
}

/// The button that closes a panel.
pub fn back(on: &Callback<RootMsg>) -> Html {
    close_button(on.reform(|_| RootMsg::ClosePanel))
}
