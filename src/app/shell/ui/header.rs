//! The product name, the switches for the view and the consensus protocol, and the navigation.

use crate::app::Page;
use crate::app::common::ui::browser;
use crate::app::common::ui::controls::toggle;
use crate::app::common::view::wording::{PRODUCT, language};
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::view_state::LookMsg;
use crate::label;
use crate::raft::Family;
use yew::prelude::*;

pub fn header(page: &Page, nav: Html, on: &Callback<PageMsg>) -> Html {
    let ignore = Callback::noop();
    let view = |text: String, is_protocol: bool| {
        let is_on = page.look.is_close == is_protocol;
        toggle(text, is_on, PageMsg::Look(LookMsg::Closer), if is_on { &ignore } else { on })
    };
    let is_sandbox = page.school.course().is_none() && !page.look.panel.is_new();
    let current = page.session().filter(|_| is_sandbox).map(|session| session.base().protocol.family());
    let protocol = |family: Family| {
        toggle(
            language().words(family).protocol.to_owned(),
            current == Some(family),
            PageMsg::SwitchProtocol(family),
            on,
        )
    };
    html! {
        <header>
            <p class="name">{ PRODUCT }</p>
            if !browser::is_embedded() && page.scene.is_some() {
                <div class="switches">
                    <p class="toggles" role="group" aria-label={label!("switch-view")}>
                        { view(label!("view-simple"), false) }
                        { view(label!("view-protocol"), true) }
                    </p>
                    if current.is_some() {
                        <p class="toggles" role="group" aria-label={label!("switch-protocol")}>
                            { for Family::ALL.map(protocol) }
                        </p>
                    }
                </div>
            }
            <p class="tagline">{ label!("tagline") }</p>
            { nav }
        </header>
    }
}
