//! A lesson for printing: its questions, then the answers on a separate page.

use crate::app::common::view::wording::{self, language};
use crate::lesson::{ChapterWording, Course, StudentResponse};
use crate::session::Session;
use yew::prelude::*;

/// Prints each chapter's introduction (`says`) with its question (`asks`), and later its explanation (`then`).
pub fn lesson_sheet(course: &Course, session: &Session) -> Html {
    let question_item = |(chapter_index, wording, _): (usize, &ChapterWording, Option<StudentResponse>)| {
        html! {
            <li value={(chapter_index + 1).to_string()}>
                // A line break between beats prints as a space, which Chinese does not use.
                { wording.says.replace("。\n", "。") }
                { " " }
                <b>{ wording.asks.clone() }</b>
                <p class="answer-space">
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
        let node_name = node_answer.map(|response| wording::plain(session, &language().guess(response, &[]).capital()));
        html! {
            <li value={(chapter_index + 1).to_string()}>
                <b>{ node_name.map(|node_name| format!("{node_name} ")) }</b>
                { wording.then.clone() }
            </li>
        }
    };
    html! {
        <section class="sheet">
            <h1>{ course.title().to_owned() }</h1>
            <ol>{ for course.all_questions().map(question_item) }</ol>
            <h2>{ language().answers(course.variant() + 1) }</h2>
            <ol>{ for course.all_questions().map(answer_item) }</ol>
        </section>
    }
}
