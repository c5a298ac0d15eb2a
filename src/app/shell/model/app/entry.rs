//! An entry of the browser's history: a URL, and the JSON that is stored beside it in `history.state`.
//!
//! The URL must work in any browser, so it contains the run on screen. But the user's saved run has more than a URL
//! holds, such as its branches. *Back* and a reload should return to that saved run instead of opening a copy, so the
//! state keeps its id, and the route as this tab knows it.

use crate::app::common::model::route::{Route, Screen};
use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Entry {
    /// What the address bar shows: a route that works in any browser.
    pub address: Route,
    /// The route to the same content within this tab, which may rely on its storage.
    pub route: Route,
    /// Whether only the address can restore the moment, because the storage does not have it.
    pub needs_address: bool,
    /// Set if the run on screen is the user's own work, rather than a lesson's run or an unedited link.
    pub own_run: Option<OwnRun>,
    /// Distinguishes entries with the same content. An entry gets it when it first changes.
    pub serial: Option<u32>,
}

/// Where the user's own run can be found again.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum OwnRun {
    /// It is stored under this id.
    Saved(String),
    /// The storage has rejected it.
    Unsaved,
}

/// The stored form of an entry, without its URL.
#[derive(Serialize, Deserialize)]
struct StoredState {
    route: String,
    needs_address: bool,
    own_run: Option<OwnRun>,
    serial: Option<u32>,
}

impl From<Route> for Entry {
    fn from(route: Route) -> Self {
        Self { address: route.to_address(), route, ..Self::default() }
    }
}

impl Entry {
    /// Reads an entry. Version 1.3 kept the name of the screen in the state.
    pub fn parse(url: &str, state_json: Option<&str>) -> Self {
        let mut address = Route::of_link(url);
        if let Some(StoredState { route, needs_address, own_run, serial }) =
            state_json.and_then(|text| serde_json::from_str(text).ok())
        {
            let route = Route::parse(&route).with_ending_in_fragment();
            return Self { address, route, needs_address, own_run, serial };
        }
        address.screen = address.screen.or_else(|| Screen::from_name(state_json?));
        address.into()
    }

    /// The JSON for `history.state`; `None` if the URL alone describes the entry.
    pub fn state_json(&self) -> Option<String> {
        let stored_state = StoredState {
            route: self.route.to_url(""),
            needs_address: self.needs_address,
            own_run: self.own_run.clone(),
            serial: self.serial,
        };
        let is_url_sufficient = self.route == self.address && self.serial.is_none();
        if is_url_sufficient { None } else { serde_json::to_string(&stored_state).ok() }
    }

    /// The route that returns to this entry while the tab has its run. For the user's own run it has no fragment,
    /// because that would reopen the link from which the run began.
    pub fn route_to_open_run(&self) -> Route {
        let fragment = if self.own_run.is_some() { String::new() } else { self.route.fragment.clone() };
        Route { fragment, ..self.route.clone() }
    }

    /// The route to open when the page loads with this entry.
    pub const fn route_after_reload(&self) -> &Route {
        if self.needs_address { &self.address } else { &self.route }
    }
}
