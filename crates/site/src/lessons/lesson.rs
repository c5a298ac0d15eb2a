//! Renders one lesson as a static HTML article: each [`Chapter`] with its figure, its question and its collapsed
//! answer, followed by links to the interactive challenge and the next lesson.
//!
//! A chapter's fields are named after the keys of `en.toml`: `says` is the opening text, `shows` narrates the run after
//! the question, `then` explains the answer, and `why` is a follow-up question.

use super::content::{Chapter, Content, Lesson, LessonText, OutlineLine, Successor};
use super::markup::{ChapterRef, collapsed, element, link, prose, question};
use crate::pages::escape;

/// Splits a text before its concluding “Rule:”, and renders both parts as paragraphs. The second may be empty.
fn text_and_rule(content: &Content, text: &str) -> [String; 2] {
    let (text, rule) = text.split_at(text.find(content.label("lessons-rule")).unwrap_or(text.len()));
    [element("p", text), element(r#"p class="rule""#, rule)]
}

/// A question that asks why, with the reason against each wrong choice.
fn follow_up(content: &Content, follow_up_text: &Chapter) -> String {
    let mut answer = text_and_rule(content, &follow_up_text.then).concat();
    // Choices that are to be put in order are neither right nor wrong.
    if follow_up_text.order.is_empty() {
        for (choice, reason) in follow_up_text.choices.iter().zip(&follow_up_text.wrong) {
            let mark = if reason.is_empty() { "✓" } else { "✗" };
            answer += &format!("<p class=\"verdict\"><b>{mark} {}</b> {}</p>\n", escape(choice), escape(reason));
        }
    }
    [element("p", &follow_up_text.says), question(follow_up_text), collapsed(content.label("reading-answer"), &answer)]
        .concat()
}

/// An exercise can be solved only in the application, so the article shows its explanation without collapsing it.
fn exercise(content: &Content, chapter_text: &Chapter) -> String {
    [element("p", &chapter_text.says), question(chapter_text), text_and_rule(content, &chapter_text.then).concat()]
        .concat()
}

fn chapter(chapter_ref: ChapterRef<'_>, chapter: &Chapter) -> String {
    let content = chapter_ref.content;
    let (opening, question_html) = (text_and_rule(content, &chapter.says).concat(), question(chapter));
    // The opening's figure has no suffix in its name, and the answer's has `-result`. If the former is missing, an
    // empty figure still provides the link to the application.
    let mut html = chapter_ref
        .with_figure(&opening, "", &question_html)
        .unwrap_or_else(|| [opening, chapter_ref.figure(""), question_html].concat());
    if !chapter.then.is_empty() {
        // The rule concludes the lesson, so it is not collapsed.
        let [answer, rule] = text_and_rule(content, &chapter.then);
        let answer = element("p", &chapter.shows) + &answer;
        html += &collapsed(content.label("reading-answer"), &chapter_ref.with_optional_figure(&answer, "-result", ""));
        html += &rule;
    }
    html.extend(chapter.why.as_ref().map(|follow_up_text| follow_up(content, follow_up_text)));
    html.extend(chapter.exercise.as_ref().map(|chapter_text| exercise(content, chapter_text)));
    chapter_ref.section(&html)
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
    let chapter_ref = |chapter| ChapterRef { content, lesson: &lesson.name, chapter };
    let mut html =
        chapter_ref(1).page_start(&text.title) + &element(r#"p class="note""#, content.label("reading-lesson-note"));
    if let Some(Successor { name, title }) = &text.successor {
        let notice = escape(content.label("lessons-successor"));
        html += &format!("<p>{notice} {}</p>\n", link(&format!("{name}.html"), title));
    }
    html.extend(text.chapters.iter().zip(1..).map(|(chapter_text, number)| chapter(chapter_ref(number), chapter_text)));
    html += &outline(content, &text.outline);
    if let Some((name, url)) = &text.source {
        html += &format!("<p>{}</p>\n", link(url, name));
    }
    // A challenge varies with each attempt, so it has no text here.
    let challenge = link(&chapter_ref(text.chapters.len() + 1).url(), content.label("challenge-start"));
    let next = content.lessons.iter().find(|(other, _)| other.name == lesson.next);
    let next = next.map(|(next, _)| link(&format!("{}.html", next.name), content.label("lessons-next-lesson")));
    html += &format!("<p class=\"controls\">{challenge} {}</p>\n", next.unwrap_or_default());
    if !text.answers.is_empty() {
        html += &element("h2", content.label("reading-questions"));
        for answer in &text.answers {
            html.extend(answer.questions.first().map(|question| collapsed(question, &element("p", &answer.answer))));
        }
    }
    html
}
