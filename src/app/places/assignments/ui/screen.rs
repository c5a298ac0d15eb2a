//! Chooses the component for a URL, and loads the lessons if it needs their challenges.

use super::collect::Collect;
use super::create::Create;
use super::solve::Solve;
use crate::app::common::view::wording::tongue;
use crate::app::places::assignments::model::route::Route;
use crate::app::places::lessons::ui::list::{All, load};
use crate::label;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
struct ScreenProps {
    route: Route,
    language: &'static str,
}

#[component]
fn Screen(&ScreenProps { ref route, language }: &ScreenProps) -> Html {
    let has_challenges = matches!(route, Route::Solve(it, _) | Route::Collect(it, _) if !it.challenges().is_empty());
    let loaded = use_state(|| None::<All>);
    use_effect_with((language, has_challenges || *route == Route::Create), {
        let loaded = loaded.clone();
        move |&(_, is_needed)| {
            if is_needed {
                spawn_local(async move { loaded.set(Some(load().await.unwrap_or_default())) });
            }
        }
    });
    let units = (*loaded).clone().unwrap_or_default();
    match route.clone() {
        _ if has_challenges && units.is_empty() => {
            html! { <main>if loaded.is_some() { <p role="alert">{ label!("assignment-no-lessons") }</p> }</main> }
        }
        Route::Create => html! { <Create {units} {language} /> },
        Route::Solve(assignment, title) => {
            html! { <Solve key={assignment.code()} {assignment} {title} {units} {language} /> }
        }
        Route::Collect(assignment, title) => {
            html! { <Collect key={assignment.code()} {assignment} {title} {units} {language} /> }
        }
    }
}

/// The components take the language as a property, so that they are rendered again when it changes.
pub fn screen(route: &Route) -> Html {
    html! { <Screen route={route.clone()} language={tongue().code} /> }
}
