//! Renders *Practice*, one of the top-level sections (*places*) of the app: problems, worksheets and assignments.

use crate::app::places::assignments::ui::screen::assignment_page;
use crate::app::places::practice::ui::screen::{KindSwitch, problem_or_worksheet};
use crate::app::shell::model::app::{AppMsg, LessonDownload, PlaceStates, PracticePage};
use crate::label;
use yew::prelude::*;

pub fn content(page: &PracticePage, place_states: &PlaceStates, send: &Callback<AppMsg>) -> Html {
    match page {
        PracticePage::Problems(request) => html! {
            <>
                <KindSwitch current_kind={request.kind} />
                { problem_or_worksheet(&place_states.practice, *request, &send.reform(AppMsg::Practice)) }
            </>
        },
        PracticePage::Assignment(page) => assignment_page(
            &place_states.assignments,
            page,
            // The downloaded lessons.
            &place_states.lessons,
            place_states.download == LessonDownload::Requested,
            &send.reform(AppMsg::Assignment),
        ),
        PracticePage::Invalid(_, error) => html! {
            <>
                <KindSwitch current_kind={None} />
                <main>
                    <h1 tabindex="-1">{ label!("practice-bad-link") }</h1>
                    <p role="alert">{ error.clone() }</p>
                </main>
            </>
        },
    }
}
