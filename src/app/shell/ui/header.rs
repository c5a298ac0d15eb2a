//! The product name, the switches for the view and the consensus protocol, and the navigation.

use crate::app::Page;
use crate::app::common::ui::browser;
use crate::app::common::ui::controls::switch;
use crate::app::common::view::wording::{PRODUCT, language};
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::view_state::LookMsg;
use crate::label;
use crate::raft::Family;
use yew::prelude::*;

pub fn header(page: &Page, nav: Html, on: &Callback<PageMsg>) -> Html {
    let view = |text: String, is_protocol| (text, page.look.is_close == is_protocol, PageMsg::Look(LookMsg::Closer));
    let is_sandbox = page.school.course().is_none() && !page.look.panel.is_new();
    let current = page.session().filter(|_| is_sandbox).map(|session| session.base().protocol.family());
    let protocol = |family: Family| {
        (language().words(family).protocol.to_owned(), current == Some(family), PageMsg::SwitchProtocol(family))
    };
    html! {
        <header>
            <p class="name">{ PRODUCT }</p>
            if !browser::is_embedded() && page.scene.is_some() {
                <div class="switches">
                    { switch(label!("switch-view"), [view(label!("view-simple"), false), view(label!("view-protocol"), true)], on) }
                    if current.is_some() {
                        { switch(label!("switch-protocol"), Family::ALL.map(protocol), on) }
                    }
                </div>
            }
            <p class="tagline">{ label!("tagline") }</p>
            { nav }
        </header>
    }
}
