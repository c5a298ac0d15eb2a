//! A lesson for printing: its questions, then the answers on a separate page.

use crate::app::common::view::table_parts::Withheld;
use crate::app::stage::cluster::view::placement::Point;
use crate::app::stage::node_table::ui::table::Table;
use crate::app::stage::node_table::view::run::{TableOptions, node_table};
use crate::app::stage::run::model::protocol_view::Pane;
use crate::app::stage::run::model::references::lesson_references;
use crate::app::stage::still::ui::StillPicture;
use crate::lesson::journey::Moment;
use crate::lesson::{ChapterWording, Course, StudentResponse};
use crate::report::wording::{self, language};
use crate::session::Session;
use std::rc::Rc;
use yew::prelude::*;

const PICTURE_SIZE: Point = (340.0, 260.0);
const TABLE_WIDTH_REM: f64 = 24.0;

/// The cluster and the logs that a chapter asks about. `None` if it asks what one node can know.
fn question_figure(course: &Course, chapter_index: usize) -> Option<Html> {
    let references =
        lesson_references(course.name()).nth(chapter_index).filter(|references| references.viewer.is_none())?;
    let mut course = course.clone();
    course.go_to(chapter_index);
    let mut session = course.open()?;
    Moment { position: course.position(), at_us: 0 }.visit(&mut session);
    let options = TableOptions {
        width_rem: TABLE_WIDTH_REM,
        required_variables: &references.variables,
        framed_entries: Some(&[]),
        withheld: if course.asks_about_current_commits() { Withheld::Commits } else { Withheld::Conflicts },
        ..TableOptions::default()
    };
    let table = (references.pane == Some(Pane::State)).then(|| Rc::new(node_table(&session, &options)));
    Some(html! {
        <figure>
            <StillPicture session={Rc::new(session)} size={PICTURE_SIZE} />
            if let Some(table) = table {
                <Table {table} />
            }
        </figure>
    })
}

/// Prints each chapter's introduction (`says`) with its question (`asks`), and later its explanation (`then`).
pub fn lesson_sheet(course: &Course, session: &Session) -> Html {
    let question_item = |(chapter_index, wording, _): (usize, &ChapterWording, Option<StudentResponse>)| {
        let is_main_question = course.questions().any(|(_, other, _)| other.asks == wording.asks);
        html! {
            <li>
                // A line break between beats prints as a space, which Chinese does not use.
                { wording.says.replace("。\n", "。") }
                { " " }
                <b>{ wording.asks.clone() }</b>
                if is_main_question {
                    { question_figure(course, chapter_index) }
                }
                <p
                    class="answer-space"
                >
                    { for wording.choices.iter().map(|choice| html! { <span>{ format!("☐ {choice}") }</span> }) }
                </p>
            </li>
        }
    };
    let answer_item = |(chapter_index, wording, _): (usize, &ChapterWording, Option<StudentResponse>)| {
        // The text already names the correct choice, so only an answer that is a node is added.
        let node_answer = course
            .answer(chapter_index)
            .filter(|response| wording.choices.is_empty() && matches!(response, StudentResponse::Node(_)));
        let node_name =
            node_answer.map(|response| wording::plain(session, &language().student_response(response, &[]).capital()));
        html! {
            <li>
                <b>{ node_name.map(|node_name| format!("{node_name} ")) }</b>
                { wording.then.clone() }
            </li>
        }
    };
    html! {
        <section class="sheet">
            <h1>{ course.title().to_owned() }</h1>
            <ol>{ for course.all_questions().map(question_item) }</ol>
            <h2>{ language().answers_heading(course.variant() + 1) }</h2>
            <ol>{ for course.all_questions().map(answer_item) }</ol>
        </section>
    }
}
