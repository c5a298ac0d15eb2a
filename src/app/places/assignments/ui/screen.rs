//! Chooses the page of an assignment.

use super::collect::collect;
use super::create::creation_page;
use super::solve::solve;
use crate::app::places::assignments::model::challenges::challenge_lesson;
use crate::app::places::assignments::model::collect::CollectMsg;
use crate::app::places::assignments::model::pages::AssignmentPage;
use crate::app::places::assignments::model::solve::SolveMsg;
use crate::app::places::assignments::model::state::{AssignmentMsg, Assignments};
use crate::app::places::practice::model::AnswerMsg;
use crate::app::places::practice::ui::screen::FEEDBACK_SELECTOR;
use crate::label;
use crate::lesson::Lesson;
use yew::prelude::*;

/// Renders the page for creating, solving or collecting an assignment. `is_loading` says that the lessons, which define
/// the challenges, are still being downloaded.
pub fn assignment_page(
    assignments: &Assignments,
    page: &AssignmentPage,
    lessons: &[Lesson],
    is_loading: bool,
    send: &Callback<AssignmentMsg>,
) -> Html {
    if !page.challenge_keys().is_empty() && lessons.is_empty() {
        return html! {
            <main>
                if !is_loading {
                    <p>{ label!("download-failed-lessons") }</p>
                }
            </main>
        };
    }
    let content = match page {
        AssignmentPage::Create => creation_page(&assignments.create_form, lessons, &send.reform(AssignmentMsg::Create)),
        AssignmentPage::Solve(assignment, title) => {
            let solve_page = &assignments.solve_pages[&assignment.code_digits()];
            solve(solve_page, assignment, title, lessons, &send.reform(AssignmentMsg::Solve))
        }
        AssignmentPage::Collect(assignment, title) => collect(
            &assignments.collect_pages[&assignment.code_digits()],
            title,
            lessons,
            &send.reform(AssignmentMsg::Collect),
        ),
    };
    html! {
        <>
            if page.challenge_keys().iter().any(|&key| challenge_lesson(key, lessons).is_none()) {
                <p class="wrong" role="alert">{ label!("assignment-unknown-challenge") }</p>
            }
            { content }
        </>
    }
}

/// The selector of the element that gets the focus after a message.
pub const fn focus_after(msg: &AssignmentMsg) -> Option<&'static str> {
    Some(match msg {
        // The id field if the id was rejected, or else the heading of the page that has opened.
        AssignmentMsg::Solve(SolveMsg::Start) => "main input[aria-invalid=true], .assignment-steps ~ * h1",
        AssignmentMsg::Solve(SolveMsg::Show(_) | SolveMsg::Answer(AnswerMsg::Next | AnswerMsg::Continue)) => "h1",
        AssignmentMsg::Solve(SolveMsg::ChangeStudent) => "main input",
        AssignmentMsg::Solve(SolveMsg::Answer(AnswerMsg::Submit | AnswerMsg::Back)) => FEEDBACK_SELECTOR,
        // The *Undo* button, or the heading if nothing is left to undo.
        AssignmentMsg::Collect(CollectMsg::Remove(_) | CollectMsg::Undo) => ".undo; main h1",
        AssignmentMsg::Collect(CollectMsg::Open(_)) => ".assignment-answers h2",
        _ => return None,
    })
}
