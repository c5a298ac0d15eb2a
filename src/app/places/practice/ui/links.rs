//! Links within *Practice*.

use crate::app::common::model::route::Subject;
use crate::app::common::ui::address;
use crate::app::places::practice::model::Request;
use crate::label;
use yew::prelude::*;

pub fn link(text: String, request: Request, is_current: bool) -> Html {
    html! { <a href={address::of(request)} aria-current={is_current.then_some("true")}>{ text }</a> }
}

pub fn create_assignment() -> Html {
    html! { <a href={address::of(Subject::NEW_ASSIGNMENT)}>{ label!("assignment-create") }</a> }
}
