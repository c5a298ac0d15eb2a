//! An entry of the browser's history.
//!
//! Its URL must open what is on screen in any browser. This tab has more than a URL can hold, such as the branches of
//! the user's run, so the entry's state keeps the route and the id that lead back to them.

use crate::app::common::model::route::{Route, Screen};
use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Entry {
    /// What the address bar shows.
    pub address: Route,
    /// The place in this tab.
    pub route: Route,
    /// Whether only the address can restore the moment, because the storage does not have it.
    pub needs_address: bool,
    /// The user's own run, if that is on the stage.
    pub own_run: Option<OwnRun>,
    /// Distinguishes entries with the same content. An entry gets it when it first changes.
    pub serial: Option<u32>,
}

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
struct State {
    route: String,
    needs_address: bool,
    own_run: Option<OwnRun>,
    serial: Option<u32>,
}

impl From<Route> for Entry {
    fn from(route: Route) -> Self {
        Self { address: route.clone(), route, ..Self::default() }
    }
}

impl Entry {
    /// Reads an entry. Version 1.3 kept the name of the screen in the state.
    pub fn parse(url: &str, state: Option<&str>) -> Self {
        let mut address = Route::parse(url);
        if let Some(State { route, needs_address, own_run, serial }) =
            state.and_then(|text| serde_json::from_str(text).ok())
        {
            return Self { address, route: Route::parse(&route), needs_address, own_run, serial };
        }
        address.screen = address.screen.or_else(|| Screen::named(state?));
        address.into()
    }

    /// The state to store beside the URL, unless the URL says everything.
    pub fn state(&self) -> Option<String> {
        let state = State {
            route: self.route.to_url(""),
            needs_address: self.needs_address,
            own_run: self.own_run.clone(),
            serial: self.serial,
        };
        serde_json::to_string(&state).ok().filter(|_| self.route != self.address || self.serial.is_some())
    }

    /// The route that leads back to the run while the tab has it. The user's own run is not opened by the link with which
    /// it arrived.
    pub fn place(&self) -> Route {
        let fragment = if self.own_run.is_some() { String::new() } else { self.route.fragment.clone() };
        Route { fragment, ..self.route.clone() }
    }

    /// The route with which a page loads from this entry.
    pub const fn restored(&self) -> &Route {
        if self.needs_address { &self.address } else { &self.route }
    }
}
