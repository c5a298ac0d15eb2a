//! Renders one lesson as a static HTML article: each [`Chapter`] with its figure, its question and its collapsed
//! answer, followed by links to the interactive challenge and the next lesson.
//!
//! A chapter's fields are named after the keys of `en.toml`: `says` is the opening text, `shows` narrates the run after
//! the question, `then` explains the answer, and `why` is a follow-up question.

use super::content::{Chapter, Content, Lesson, LessonText, OutlineLine, Successor};
use super::markup::{ChapterRef, collapsed_details, element, escape_prose, link, question};
use html_escape::encode_double_quoted_attribute as escape;

/// Splits a text before its concluding “Rule:”. The second part may be empty.
fn split_rule<'a>(content: &Content, text: &'a str) -> (&'a str, &'a str) {
    text.split_at(text.find(content.label("lessons-rule")).unwrap_or(text.len()))
}

/// Renders a text and its rule as paragraphs.
fn text_and_rule(content: &Content, text: &str) -> [String; 2] {
    let (text, rule) = split_rule(content, text);
    [element("p", &content.paragraph(text)), element(r#"p class="rule""#, rule)]
}

/// A question that asks why, with the reason against each wrong choice.
fn follow_up_html(content: &Content, follow_up_text: &Chapter) -> String {
    let mut answer_html = text_and_rule(content, &follow_up_text.then).concat();
    // Choices that are to be put in order are neither right nor wrong.
    if follow_up_text.order.is_empty() {
        for (choice, reason) in follow_up_text.choices.iter().zip(&follow_up_text.wrong) {
            let mark = if reason.is_empty() { "✓" } else { "✗" };
            answer_html += &format!("<p class=\"verdict\"><b>{mark} {}</b> {}</p>\n", escape(choice), escape(reason));
        }
    }
    [
        element("p", &follow_up_text.says),
        question(follow_up_text),
        collapsed_details(content.label("reading-answer"), &answer_html),
    ]
    .concat()
}

/// An exercise needs the controls that its text names, so a link runs it in place. Its explanation is not collapsed,
/// because reading alone cannot solve it.
fn exercise_html(chapter_ref: ChapterRef<'_>, exercise: &Chapter) -> String {
    [
        element("p", &exercise.says),
        question(exercise),
        chapter_ref.figure("", "&beat=follow-up"),
        text_and_rule(chapter_ref.content, &exercise.then).concat(),
    ]
    .concat()
}

fn chapter_html(chapter_ref: ChapterRef<'_>, chapter: &Chapter) -> String {
    let content = chapter_ref.content;
    let (opening_html, question_html) = (text_and_rule(content, &chapter.says).concat(), question(chapter));
    // The opening's figure has no suffix in its name, and the answer's has `-result`. If the former is missing, an
    // empty figure still provides the link to the application.
    let mut html = chapter_ref
        .with_figure(&opening_html, "", &question_html)
        .unwrap_or_else(|| [opening_html, chapter_ref.figure("", ""), question_html].concat());
    if !chapter.then.is_empty() {
        // The rule concludes the lesson, so it is not collapsed.
        let [answer_html, rule_html] = text_and_rule(content, &chapter.then);
        let answer_html = element("p", &content.paragraph(&chapter.shows)) + &answer_html;
        html += &collapsed_details(
            content.label("reading-answer"),
            &chapter_ref.with_optional_figure(&answer_html, "-result", ""),
        );
        html += &rule_html;
    }
    html.extend(chapter.why.as_ref().map(|follow_up_text| follow_up_html(content, follow_up_text)));
    html.extend(chapter.exercise.as_ref().map(|exercise| exercise_html(chapter_ref, exercise)));
    chapter_ref.section(&html)
}

/// A closing chapter as its rule, with the rest of its text as a note below.
fn note_html(chapter_ref: ChapterRef<'_>, Chapter { says, .. }: &Chapter) -> String {
    let (note, rule) = split_rule(chapter_ref.content, says);
    let note = chapter_ref.content.paragraph(note);
    chapter_ref.section(&[element(r#"p class="rule""#, rule), element(r#"p class="note""#, &note)].concat())
}

/// The steps of a lesson's argument as a numbered list, with the cases of each nested below it.
fn outline_html(content: &Content, lines: &[OutlineLine]) -> String {
    if lines.is_empty() {
        return String::new();
    }
    let render_step = |step_and_cases: &[OutlineLine]| {
        let cases_html: String = step_and_cases[1..].iter().map(|case| element("li", &case.result)).collect();
        let cases_html = if cases_html.is_empty() { cases_html } else { format!("<ul>\n{cases_html}</ul>") };
        format!("<li>{}{cases_html}</li>\n", escape_prose(&step_and_cases[0].result))
    };
    let steps_html: String = lines.chunk_by(|_, next| next.is_case).map(render_step).collect();
    format!("{}<ol>\n{steps_html}</ol>\n", element("h2", content.label("lessons-outline")))
}

pub(super) fn article(content: &Content, lesson: &Lesson, lesson_text: &LessonText) -> String {
    let chapter_ref = |chapter| ChapterRef { content, lesson_name: &lesson.name, chapter_number: chapter };
    let mut html = chapter_ref(1).page_start(&lesson_text.title)
        + &element(r#"p class="note""#, content.label("reading-lesson-note"));
    if let Some(Successor { name, title }) = &lesson_text.successor {
        let notice = escape(content.label("lessons-successor"));
        html += &format!("<p>{notice} {}</p>\n", link(&format!("{name}.html"), title));
    }
    html.extend(lesson_text.chapters.iter().zip(1..).map(|(chapter_text, number)| {
        let render = if lesson_text.note_chapter == Some(number) { note_html } else { chapter_html };
        render(chapter_ref(number), chapter_text)
    }));
    html += &outline_html(content, &lesson_text.outline);
    if let Some((name, url)) = &lesson_text.source {
        html += &format!("<p>{}</p>\n", link(url, name));
    }
    // A challenge varies with each attempt, so it has no text here.
    let challenge_link = link(&chapter_ref(lesson_text.chapters.len() + 1).url(), content.label("challenge-start"));
    let next = content.lessons.iter().find(|(other_lesson, _)| other_lesson.name == lesson.next);
    let next_link =
        next.map(|(next_lesson, _)| link(&format!("{}.html", next_lesson.name), content.label("lessons-next-lesson")));
    html += &format!("<p class=\"controls\">{challenge_link} {}</p>\n", next_link.unwrap_or_default());
    if !lesson_text.answers.is_empty() {
        html += &element("h2", content.label("reading-questions"));
        for answer in &lesson_text.answers {
            html.extend(
                answer.questions.first().map(|question| collapsed_details(question, &element("p", &answer.answer))),
            );
        }
    }
    html
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::path::Path;

    #[test]
    fn an_article_joins_its_beats_and_has_the_controls_that_it_names() {
        for language in ["en", "zh"] {
            let content = Content::read(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../.."), language).unwrap();
            assert!(content.label("reading-lesson-note").contains(content.label("reading-play")));
            for (lesson, text) in &content.lessons {
                let html = article(&content, lesson, text);
                assert!(html.lines().all(|line| line.ends_with('>')), "{}", lesson.name);
                assert!(!html.contains("。 "), "{}", lesson.name);
                let exercises = text.chapters.iter().filter(|chapter| chapter.exercise.is_some());
                assert_eq!(html.matches("beat=follow-up").count(), exercises.count(), "{}", lesson.name);
            }
        }
    }
}
