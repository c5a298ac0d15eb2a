//! An entry of the browser's history.
//!
//! Its URL must open what is on screen in any browser. This tab has more than a URL can hold, such as the branches of
//! the user's run, so the entry's state keeps the route that leads back to them.

use crate::app::common::model::route::{Route, Screen};
use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Entry {
    /// What the address bar shows.
    pub address: Route,
    /// The place in this tab.
    pub route: Route,
    /// Whether nothing of the run is stored, so that only the address can restore its moment.
    pub needs_address: bool,
}

/// The stored form of an entry, without its URL.
#[derive(Serialize, Deserialize)]
struct State {
    route: String,
    needs_address: bool,
}

impl From<Route> for Entry {
    fn from(route: Route) -> Self {
        Self { address: route.clone(), route, needs_address: false }
    }
}

impl Entry {
    /// Reads an entry. Version 1.3 kept the name of the screen in the state.
    pub fn parse(url: &str, state: Option<&str>) -> Self {
        let mut address = Route::parse(url);
        if let Some(State { route, needs_address }) = state.and_then(|text| serde_json::from_str(text).ok()) {
            return Self { address, route: Route::parse(&route), needs_address };
        }
        address.screen = address.screen.or_else(|| Screen::named(state?));
        address.into()
    }

    /// The state to store beside the URL, unless the URL says everything.
    pub fn state(&self) -> Option<String> {
        let state = State { route: self.route.to_url(""), needs_address: self.needs_address };
        serde_json::to_string(&state).ok().filter(|_| self.route != self.address)
    }

    /// The route with which a page loads from this entry.
    pub const fn restored(&self) -> &Route {
        if self.needs_address { &self.address } else { &self.route }
    }
}
