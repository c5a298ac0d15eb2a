//! The header of every screen: a tab for each [`Place`], such as *Lessons* or *Sandbox*, and the pop-ups of *Settings*
//! and *Share*.

use crate::app::common::model::preferences::{Preference, Preferences};
use crate::app::common::ui::browser;
use crate::app::common::ui::button::{Button, ButtonKind};
use crate::app::common::ui::controls::close_button;
use crate::app::panels::share::ui::link::PageLink;
use crate::app::shell::model::places::Place;
use crate::app::shell::ui::settings::settings;
use crate::label;
use crate::report::wording::PRODUCT;
use yew::prelude::*;

/// The places in the order of the header, each with the Fluent id of its name. A `Place` indexes this table.
const PLACES: [(Place, &str); 6] = [
    (Place::Lessons, "lessons-title"),
    (Place::Sandbox, "lessons-sandbox"),
    (Place::Practice, "practice-title"),
    (Place::WhatIf, "what-if"),
    (Place::Logs, "trace-open"),
    (Place::Help, "navigation-help"),
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Popup {
    /// The list of places on a narrow screen.
    Places,
    Settings,
    /// *Share* on a screen that shows no run.
    Link,
}

#[derive(Clone, Copy, Debug)]
pub enum HeaderMsg {
    Go(Place),
    Open(Option<Popup>),
    /// Opens or closes the *Share* panel of the run.
    ShareRun,
    Prefer(Preference),
    Language(&'static str),
}

/// What the *Share* button opens: the run's panel, or a pop-up with the link to the current screen.
pub enum ShareTarget {
    Run { is_open: bool },
    Link(String),
}

pub struct Header {
    /// The section of the page whose tab is marked as current.
    pub current_place: Place,
    pub popup: Option<Popup>,
    pub preferences: Preferences,
    pub share_target: ShareTarget,
}

/// The selector of the element to focus: the heading of a pop-up that opens, or the button of one that closes.
pub const fn focus_target(old_popup: Option<Popup>, new_popup: Option<Popup>) -> Option<&'static str> {
    match (old_popup, new_popup) {
        (_, Some(Popup::Settings | Popup::Link)) => Some(".header .drawer h2"),
        (Some(Popup::Settings), None) => Some(".header .settings, .header .places-toggle"),
        (Some(Popup::Link), None) => Some(".header .share"),
        (Some(Popup::Places), None) => Some(".header .places-toggle"),
        _ => None,
    }
}

fn popup_panel(title: String, content: Html, send: &Callback<HeaderMsg>) -> Html {
    html! {
        <section class="drawer" aria-label={title.clone()}>
            { close_button(send.reform(|_| HeaderMsg::Open(None))) }
            <h2 class="headline" tabindex="-1">{ title }</h2>
            { content }
        </section>
    }
}

fn toggle_full_screen() {
    let document = gloo_utils::document();
    if document.fullscreen_element().is_some() {
        document.exit_fullscreen();
    } else {
        // The browser may refuse, which leaves the page as it is.
        let _ = gloo_utils::document_element().request_fullscreen();
    }
}

impl Header {
    pub fn view(&self, send: &Callback<HeaderMsg>) -> Html {
        let onclick = |msg: HeaderMsg| send.reform(move |_: MouseEvent| msg);
        let is_open = |popup| self.popup == Some(popup);
        let toggle_handler = |popup| onclick(HeaderMsg::Open((!is_open(popup)).then_some(popup)));
        let tab_button = |&(place, name_id): &(Place, &str)| {
            html! {
                <Button
                    kind={ButtonKind::Tab}
                    class={classes!((place == Place::Help).then_some("help"))}
                    current={(place == self.current_place).then_some("page")}
                    onclick={onclick(HeaderMsg::Go(place))}
                >
                    { label!(name_id) }
                </Button>
            }
        };
        let (is_share_open, on_share) = match self.share_target {
            ShareTarget::Run { is_open } => (is_open, onclick(HeaderMsg::ShareRun)),
            ShareTarget::Link(_) => (is_open(Popup::Link), toggle_handler(Popup::Link)),
        };
        let onkeydown = self.popup.map(|_| {
            let send = send.clone();
            Callback::from(move |event: KeyboardEvent| {
                // While a dialog is open above the pop-up, such as the link's QR code, Escape closes only that.
                if event.key() == "Escape" && !browser::has_element("dialog[open]") {
                    event.prevent_default();
                    send.emit(HeaderMsg::Open(None));
                }
            })
        });
        let (_, name_id) = PLACES[self.current_place as usize];
        let current_place_name = label!(name_id);
        html! {
            <header class="header" {onkeydown}>
                <p class="name">{ PRODUCT }</p>
                <Button
                    kind={ButtonKind::Tab}
                    class="places-toggle"
                    label={label!("navigation-places-at", place = current_place_name.as_str())}
                    expanded={is_open(Popup::Places)}
                    onclick={toggle_handler(Popup::Places)}
                >
                    { current_place_name.clone() }
                </Button>
                <nav
                    class={classes!("tabs", "places", is_open(Popup::Places).then_some("open"))}
                    aria-label={label!("navigation-places")}
                >
                    { for PLACES.iter().map(tab_button) }
                    <Button
                        kind={ButtonKind::Tab}
                        class="settings"
                        expanded={is_open(Popup::Settings)}
                        onclick={toggle_handler(Popup::Settings)}
                    >
                        { label!("settings-title") }
                    </Button>
                </nav>
                <Button class="share" expanded={is_share_open} onclick={on_share}>{ label!("page-share") }</Button>
                if self.preferences.is_presenting && gloo_utils::document().fullscreen_enabled() {
                    <Button
                        class="full-screen"
                        label={label!("presentation-full-screen")}
                        title={label!("presentation-full-screen")}
                        onclick={|_| toggle_full_screen()}
                    >
                        <svg viewBox="0 0 12 12" aria-hidden="true">
                            <path d="M1 4V1H4M8 1H11V4M11 8V11H8M4 11H1V8" />
                        </svg>
                    </Button>
                }
                if self.preferences.is_presenting {
                    <Button class="exit" onclick={onclick(HeaderMsg::Prefer(Preference::Presentation(false)))}>
                        { label!("presentation-exit") }
                    </Button>
                }
                if self.popup.is_some() {
                    <div class="backdrop" onclick={onclick(HeaderMsg::Open(None))} />
                }
                if is_open(Popup::Settings) {
                    { popup_panel(
                        label!("settings-title"),
                        settings(self.preferences, &send.reform(HeaderMsg::Prefer), &send.reform(HeaderMsg::Language)),
                        send,
                    ) }
                }
                if let (ShareTarget::Link(link), true) = (&self.share_target, is_share_open) {
                    { popup_panel(
                        label!("share-this-page"),
                        html! { <PageLink link={link.clone()} has_logs={self.current_place == Place::Logs} /> },
                        send,
                    ) }
                }
            </header>
        }
    }
}
