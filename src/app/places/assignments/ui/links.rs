//! Links to the pages of assignments.

use crate::app::common::ui::address;
use crate::app::common::ui::browser::Browser;
use crate::app::places::assignments::model::challenges::assigned;
use crate::app::places::assignments::model::route::Route;
use crate::label;
use yew::prelude::*;

/// The URL of the assignment that has the challenge of this lesson.
pub fn way_back(lesson: &str) -> Option<String> {
    assigned(lesson, &Browser).map(|(_, url)| url)
}

pub fn link(text: String, route: &Route) -> Html {
    html! { <a href={address::of_assignment(route)}>{ text }</a> }
}

pub fn create() -> Html {
    link(label!("assignment-create"), &Route::Create)
}
