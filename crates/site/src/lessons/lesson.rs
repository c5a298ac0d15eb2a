//! Renders one lesson as a static HTML article: each [`Chapter`] with its figure, its question and its collapsed
//! answer, followed by links to the interactive challenge and the next lesson.

use super::content::{Chapter, Content, Lesson, LessonText, OutlineLine, Successor};
use super::markup::{Place, element, folded, link, prose, question};
use crate::pages::escape;

/// Splits a text before its concluding “Rule:”, and renders both parts as paragraphs. The second may be empty.
fn text_and_rule(content: &Content, text: &str) -> [String; 2] {
    let (text, rule) = text.split_at(text.find(content.label("lessons-rule")).unwrap_or(text.len()));
    [element("p", text), element(r#"p class="rule""#, rule)]
}

/// A question that asks why, with the reason against each wrong choice.
fn follow_up(content: &Content, why: &Chapter) -> String {
    let mut answer = text_and_rule(content, &why.then).concat();
    for (choice, reason) in why.choices.iter().zip(&why.wrong).filter(|_| why.order.is_empty()) {
        let mark = if reason.is_empty() { "✓" } else { "✗" };
        answer += &format!("<p class=\"verdict\"><b>{mark} {}</b> {}</p>\n", escape(choice), escape(reason));
    }
    [element("p", &why.says), question(why), folded(content.label("reading-answer"), &answer)].concat()
}

/// An exercise can be solved only in the application, so the article shows its explanation without collapsing it.
fn exercise(content: &Content, words: &Chapter) -> String {
    [element("p", &words.says), question(words), text_and_rule(content, &words.then).concat()].concat()
}

fn chapter(place: Place<'_>, chapter: &Chapter) -> String {
    let content = place.content;
    let (says, asks) = (text_and_rule(content, &chapter.says).concat(), question(chapter));
    let mut html = place.illustrated(&says, "", &asks).unwrap_or_else(|| [says, place.figure(""), asks].concat());
    if !chapter.then.is_empty() {
        // The rule concludes the lesson, so it is not folded.
        let [answer, rule] = text_and_rule(content, &chapter.then);
        let answer = element("p", &chapter.shows) + &answer;
        html += &(folded(content.label("reading-answer"), &place.scene(&answer, "-result", "")) + &rule);
    }
    html.extend(chapter.why.as_ref().map(|why| follow_up(content, why)));
    html.extend(chapter.exercise.as_ref().map(|words| exercise(content, words)));
    place.section(&html)
}

/// The steps of a lesson's argument as a numbered list, with the cases of each nested below it.
fn outline(content: &Content, lines: &[OutlineLine]) -> String {
    if lines.is_empty() {
        return String::new();
    }
    let item = |group: &[OutlineLine]| {
        let cases: String = group[1..].iter().map(|case| element("li", &case.result)).collect();
        let cases = if cases.is_empty() { cases } else { format!("<ul>\n{cases}</ul>") };
        format!("<li>{}{cases}</li>\n", prose(&group[0].result))
    };
    let items: String = lines.chunk_by(|_, next| next.is_case).map(item).collect();
    format!("{}<ol>\n{items}</ol>\n", element("h2", content.label("lessons-outline")))
}

pub(super) fn article(content: &Content, lesson: &Lesson, text: &LessonText) -> String {
    let place = |chapter| Place { content, lesson: &lesson.name, chapter };
    let mut html =
        place(1).page_start(&text.title) + &element(r#"p class="note""#, content.label("reading-lesson-note"));
    if let Some(Successor { name, title }) = &text.successor {
        let notice = escape(content.label("lessons-successor"));
        html += &format!("<p>{notice} {}</p>\n", link(&format!("{name}.html"), title));
    }
    html.extend(text.chapters.iter().zip(1..).map(|(words, number)| chapter(place(number), words)));
    html += &outline(content, &text.outline);
    if let Some((name, url)) = &text.source {
        html += &format!("<p>{}</p>\n", link(url, name));
    }
    // A challenge varies with each attempt, so it has no text here.
    let challenge = link(&place(text.chapters.len() + 1).url(), content.label("challenge-start"));
    let next = content.lessons.iter().find(|(other, _)| other.name == lesson.next);
    let next = next.map(|(next, _)| link(&format!("{}.html", next.name), content.label("lessons-next-lesson")));
    html += &format!("<p class=\"controls\">{challenge} {}</p>\n", next.unwrap_or_default());
    if !text.answers.is_empty() {
        html += &element("h2", content.label("reading-questions"));
        html.extend(
            text.answers.iter().filter_map(|it| Some(folded(it.questions.first()?, &element("p", &it.answer)))),
        );
    }
    html
}
