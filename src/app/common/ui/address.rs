//! Builds the `href` of links within Raftwerk. They keep the visitor's language, and any URL parameters of the site
//! that hosts the page.

use super::browser;
use crate::app::common::model::next_step::NextStep;
use crate::app::common::model::route::{Route, Subject, query_prefix};
use crate::report::wording::selected_language;
use gloo_utils::window;

pub fn current() -> Route {
    Route::parse(&window().location().href().unwrap_or_default())
}

pub fn url(route: &Route) -> String {
    route.to_url(&browser::address())
}

/// A link for other people.
pub fn shared(route: &Route) -> String {
    route.to_url(&browser::shared_address())
}

/// Another page of the site, such as `manual/guide.html#sharing`. The single-file edition of Raftwerk contains those
/// pages, and selects one with a parameter.
pub fn of_page(path: &str) -> String {
    if browser::single_file_site_url().is_none() {
        return path.to_owned();
    }
    let address = browser::address();
    format!("{address}{}page={path}", query_prefix(&address))
}

/// A lesson as a static article, or the `index` of those articles. The single-file edition has none.
pub fn of_reading_page(name: &str) -> Option<String> {
    browser::single_file_site_url().is_none().then(|| format!("read/{}/{name}.html", selected_language().code))
}

pub fn of(subject: impl Into<Subject>) -> String {
    url(&current().to_subject(subject.into()))
}

pub fn of_lesson(name: &str) -> String {
    url(&current().to_lesson(name))
}

pub fn of_step(step: &NextStep) -> String {
    url(&step.route(&current()))
}

/// A run in the full page, in the simple or the protocol view.
pub fn of_run(fragment: &str, is_protocol_view: bool) -> String {
    let mut route = Route { fragment: fragment.to_owned(), ..current().to_subject(Subject::Sandbox) };
    route.other_parameters.take("embed");
    route.view.set("view", is_protocol_view.then_some("protocol"));
    url(&route)
}
