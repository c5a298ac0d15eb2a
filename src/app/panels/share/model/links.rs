//! Builds the URLs that the *Share* panel offers for a run or a lesson, and the `iframe` code that embeds them.

use crate::app::common::model::route::{BEAT, LessonLink, Route, Subject};
use crate::label;
use crate::lesson::{Course, LessonStart};
use crate::report::wording::{self, PRODUCT, language};
use crate::scenario::{Run, plain};
use crate::session::Session;
use html_escape::encode_quoted_attribute;

/// The width and the height of an embedded run and of an embedded lesson, in pixels.
pub(crate) const RUN_EMBED_SIZE: (u32, u32) = (640, 460);
pub(crate) const LESSON_EMBED_SIZE: (u32, u32) = (900, 560);

/// Drops the question that a run came with, if the run now opens at another moment.
pub(super) fn without_passed_question(mut run: Run) -> Run {
    if matches!(run.chapters.as_slice(), [question] if question.position != run.position) {
        run.chapters.clear();
    }
    run
}

/// The link to this moment of a run. `address` is that of the page.
pub fn run_link(session: &Session, address: &str) -> String {
    let run = without_passed_question(session.run());
    changed_url(address, |route| route.fragment = run.to_link())
}

/// The texts that can be copied for a lesson: the link to its chapter, the same link with hidden answers for a class,
/// and the student's answers with a link to the run.
#[must_use]
pub fn lesson(course: &Course, session: &Session, address: &str) -> [String; 3] {
    let variant_number = course.variant() + 1;
    let student_answers: Vec<(usize, String)> = course
        .all_questions()
        .filter_map(|(index, wording, response)| {
            let answer_text = language().student_response(response?, &wording.choices);
            Some((index + 1, wording::plain(session, &answer_text)))
        })
        .collect();
    let run_link = run_link(session, address);
    let mut result_text =
        format!("{} {run_link}", language().lesson_result(course.title(), variant_number, &student_answers));
    if let Some([hints, solutions]) = course.help().map(|help| help.counts()).filter(|&counts| counts != [0, 0]) {
        result_text = format!("{result_text}\n{}", label!("challenge-help", hints = hints, solutions = solutions));
    }
    // Each missed question gets a line with a link to its chapter.
    let missed_questions = course.questions().filter(|&(chapter, ..)| course.is_missed(chapter));
    for (chapter, wording, _) in
        missed_questions.chain(course.follow_ups().filter(|&(index, ..)| course.is_follow_up_missed(index)))
    {
        let link = changed_url(address, |route| {
            route.subject = Subject::chapter(course.name(), LessonStart { chapter, ..LessonStart::default() });
        });
        result_text = format!("{result_text}\n{} {link}", label!("lessons-to-review", question = wording.asks.clone()));
    }
    let [link, class_link] = [false, true].map(|hides_answers| chapter_link(course, address, hides_answers));
    [link, class_link, result_text]
}

/// The page's URL after a change to its route.
fn changed_url(address: &str, change: impl FnOnce(&mut Route)) -> String {
    // `Route::parse` ignores a goal (a task to solve in a shared run) unless the URL has a fragment. `change` may be
    // about to add the fragment, so the subject is parsed with a dummy one.
    let subject = Route::parse(&[address, "#run"].concat()).subject;
    let mut route = Route { subject, ..Route::parse(address) };
    change(&mut route);
    route.to_url(address.split(['?', '#']).next().unwrap_or_default())
}

/// The HTML that embeds a shared route in another page. An embed is too small for the protocol view.
pub(crate) fn embed_route(title: &str, route: &Route, address: &str, size: (u32, u32)) -> String {
    // Only the parameters that say where playback starts are kept.
    let view = [BEAT, "step"].into_iter().filter_map(|name| Some((name, route.view.get(name)?))).collect();
    iframe(title, &Route { view, ..route.clone() }.to_url(address), size)
}

fn chapter_link(course: &Course, address: &str, hides_answers: bool) -> String {
    let [chapter, variant] = [course.chapter_index(), course.variant()].map(|index| Some((index + 1).to_string()));
    let lesson = LessonLink { name: course.name().to_owned(), chapter, variant, hides_answers };
    changed_url(address, |route| route.subject = Subject::Lesson(lesson))
}

fn iframe(title: &str, link: &str, (width, height): (u32, u32)) -> String {
    // The title is reduced to one line of at most 80 characters.
    let (title, url) = (plain(title, 80), changed_url(link, |route| route.other_parameters.set("embed", Some(""))));
    let title = encode_quoted_attribute(if title.is_empty() { PRODUCT } else { &title });
    let url = encode_quoted_attribute(&url);
    format!(
        "<iframe src=\"{url}\" title=\"{title}\" width=\"{width}\" height=\"{height}\" loading=\"lazy\" \
         style=\"border: 0; max-width: 100%\"></iframe>"
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_title_cannot_leave_its_attribute() {
        let route = Route { fragment: Run::newcomer().to_link(), ..Route::parse("?b&c") };
        let code = embed_route("\"><script>'&", &route, "https://example.org/a", RUN_EMBED_SIZE);
        assert!(code.contains("title=\"&quot;&gt;&lt;script&gt;&#x27;&amp;\""), "{code}");
        assert!(code.contains("src=\"https://example.org/a?b&amp;c&amp;embed#"), "{code}");
    }
}
