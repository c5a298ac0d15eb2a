//! Links to the pages of assignments.

use crate::app::assignments::model::route::Route;
use crate::app::common::ui::address;
use crate::label;
use yew::prelude::*;

pub fn link(text: String, route: &Route) -> Html {
    html! { <a href={address::of_assignment(route)}>{ text }</a> }
}

pub fn create() -> Html {
    link(label!("assignment-create"), &Route::Create)
}
