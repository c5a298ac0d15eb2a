//! The place *Practice*: problems, worksheets and assignments.

use crate::app::places::assignments::ui::screen::assignment_page;
use crate::app::places::practice::ui::screen::{kinds, problem_or_worksheet};
use crate::app::shell::model::app::{AppMsg, Download, Places, PracticePage};
use crate::label;
use yew::prelude::*;

pub fn content(page: &PracticePage, places: &Places, on: &Callback<AppMsg>) -> Html {
    match page {
        PracticePage::Problems(request) => html! {
            <>{ kinds(Some(request.kind)) }{ problem_or_worksheet(&places.practice, *request, &on.reform(AppMsg::Practice)) }</>
        },
        PracticePage::Assignment(page) => assignment_page(
            &places.assignments,
            page,
            &places.units,
            places.download == Download::Wanted,
            &on.reform(AppMsg::Assignment),
        ),
        PracticePage::Invalid(_, error) => html! {
            <>
                { kinds(None) }
                <main><h1 tabindex="-1">{ label!("practice-bad-link") }</h1><p role="alert">{ error.clone() }</p></main>
            </>
        },
    }
}
