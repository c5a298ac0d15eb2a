//! Chooses the component for a URL.

use super::collect::Collect;
use super::create::Create;
use super::solve::Solve;
use crate::app::assignments::model::route::Route;
use crate::app::common::view::wording::tongue;
use yew::prelude::*;

/// The components take the language as a property, so that they are rendered again when it changes.
pub fn screen(route: &Route) -> Html {
    let language = tongue().code;
    match route.clone() {
        Route::Create => html! { <Create {language} /> },
        Route::Solve(assignment, title) => html! { <Solve key={assignment.code()} {assignment} {title} {language} /> },
        Route::Collect(assignment, title) => {
            html! { <Collect key={assignment.code()} {assignment} {title} {language} /> }
        }
    }
}
