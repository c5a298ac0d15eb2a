//! The outermost component. It shows the practice page or the simulator, whichever the URL names, and keeps the other's
//! state in memory.

use super::root::{Arrival, Root};
use crate::app::common::model::environment::Outside;
use crate::app::common::ui::address;
use crate::app::common::ui::bridge::{Bridge, payload};
use crate::app::common::ui::browser::{self, Browser};
use crate::app::places::practice::model::Request;
use crate::app::places::practice::ui::app::{Practice, TAB_QUERY, is_requested};
use crate::app::shell::model::places::Place;
use crate::app::shell::ui::history;
use crate::app::stage::saved_runs::model::content;
use crate::practice::Kind;
use gloo_events::{EventListener, EventListenerOptions};
use gloo_utils::{document, window};
use yew::prelude::*;

/// The events that a dropped file or pasted text causes. Only the simulator handles them.
const INPUTS: [Bridge; 3] = [Bridge::Open, Bridge::LogsProgress, Bridge::Failed];

pub enum AppMsg {
    /// The header leads from one of the two pages to the other.
    Go(Place),
    Follow(String),
    /// The payload of [`Bridge::Link`].
    Link(String),
    /// One of the [`INPUTS`].
    Input(Bridge, Event),
    HistoryMoved,
}

pub struct App {
    is_practice: bool,
    arrival: Arrival,
    /// Counts the links that were followed. Each mounts its page again.
    visit: u32,
    /// The simulator's URL while the practice page is shown.
    run_address: Option<String>,
    /// Input that the practice page received for the simulator, until that is mounted.
    input: Option<(Bridge, String)>,
    _listeners: Vec<EventListener>,
}

fn is_short(text: &str) -> bool {
    text.len() < 100 && !text.trim().contains('\n')
}

impl App {
    fn open(&mut self, href: &str, arrival: Arrival) {
        if !self.is_practice {
            self.run_address = Some(address::current());
        }
        history::push(href, None);
        self.mount(arrival);
    }

    fn handle(&mut self, msg: AppMsg) -> bool {
        match msg {
            AppMsg::Go(Place::Practice) => {
                let first = || address::of_practice(Some(Request::of(Kind::ALL[0])));
                let href = Browser.tab_item(TAB_QUERY).map_or_else(first, |query| address::of_practice_query(&query));
                self.open(&href, Arrival::Link);
            }
            AppMsg::Go(place) => {
                let language = browser::query("lang");
                let href = self.run_address.take().unwrap_or_else(|| address::of_practice(None));
                self.open(&href, Arrival::Header(place));
                language.inspect(|code| address::set_language(code));
            }
            AppMsg::Follow(href) => self.open(&href, Arrival::Link),
            AppMsg::Link(link) => {
                // The simulator opens a link without parameters in place, and rejects a damaged one without a change.
                let is_damaged = || link.contains('#') && content::read(&link).is_err();
                if !self.is_practice && (link.starts_with('#') || is_damaged()) {
                    Bridge::Open.send(&link);
                    return false;
                }
                self.open(&address::of_received(&link), Arrival::Link);
            }
            AppMsg::Input(..) if !self.is_practice => return false,
            AppMsg::Input(bridge, event) => {
                let text = payload(&event);
                // A few words that are pasted beside a field are no reason to leave the problem.
                let is_stray = matches!(bridge, Bridge::Open) && is_short(&text) && content::read(&text).is_err();
                self.input = (!is_stray).then_some((bridge, text));
                return self.input.is_some() && self.handle(AppMsg::Go(Place::Sandbox));
            }
            AppMsg::HistoryMoved if is_requested() == self.is_practice => return false,
            AppMsg::HistoryMoved => self.mount(Arrival::History),
        }
        true
    }

    fn mount(&mut self, arrival: Arrival) {
        (self.is_practice, self.arrival) = (is_requested(), arrival);
        self.visit += 1;
        window().scroll_to_with_x_and_y(0.0, 0.0);
    }
}

impl Component for App {
    type Message = AppMsg;
    type Properties = ();

    fn create(ctx: &Context<Self>) -> Self {
        let (follow, moved) = (ctx.link().callback(AppMsg::Follow), ctx.link().callback(|()| AppMsg::HistoryMoved));
        let options = EventListenerOptions::enable_prevent_default();
        let link = ctx.link().callback(AppMsg::Link);
        let mut listeners = vec![
            EventListener::new(&document(), Bridge::Link.name(), move |event| link.emit(payload(event))),
            EventListener::new_with_options(&document(), "click", options, move |event| {
                history::link_target(event).into_iter().for_each(|href| follow.emit(href));
            }),
            EventListener::new(&window(), "popstate", move |_| moved.emit(())),
        ];
        for bridge in INPUTS {
            let input = ctx.link().callback(move |event| AppMsg::Input(bridge, event));
            listeners.push(EventListener::new(&document(), bridge.name(), move |event| input.emit(event.clone())));
        }
        Self {
            is_practice: is_requested(),
            arrival: Arrival::Load,
            visit: 0,
            run_address: None,
            input: None,
            _listeners: listeners,
        }
    }

    fn update(&mut self, _: &Context<Self>, msg: AppMsg) -> bool {
        self.handle(msg)
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        if let Some((bridge, text)) = self.input.take() {
            bridge.send(&text);
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (key, on_go) = (self.visit, ctx.link().callback(AppMsg::Go));
        if self.is_practice {
            html! { <Practice {key} takes_focus={key > 0} {on_go} /> }
        } else {
            html! { <Root {key} arrival={self.arrival} {on_go} /> }
        }
    }
}
