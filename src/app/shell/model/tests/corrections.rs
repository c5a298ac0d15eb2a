//! What a student is told after a wrong choice or a wrong setting, and what the picture marks meanwhile.

use super::Visit;
use super::lessons::{LESSONS, node};
use crate::app::stage::chapter::model::content::Verdict;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::lesson_player::{ChallengeMsg, LessonMsg};
use crate::lesson::beat::TaskMark;
use crate::lesson::{Course, Lesson, StudentResponse};

const FORWARD: Effect = Effect::Lesson(LessonMsg::Next);

fn course(visit: &Visit) -> &Course {
    visit.page.lesson_player.course().unwrap()
}

/// Opens a chapter's question or challenge, or else its follow-up, if it has one.
fn open(lesson: &Lesson, chapter: usize, is_follow_up: bool, variant: usize) -> Option<Visit> {
    let mut visit = Visit::new("");
    visit.open_question(&lesson.name, chapter, variant);
    if is_follow_up {
        visit.play(Effect::StartFollowUp);
    }
    (course(&visit).is_at_follow_up() == is_follow_up).then_some(visit)
}

/// Every chapter and challenge, and the place after each where a follow-up could be.
fn places() -> impl Iterator<Item = (&'static Lesson, usize, bool)> {
    let lessons = LESSONS.iter().filter(|lesson| lesson.challenge.is_some());
    let chapters = lessons.flat_map(|lesson| (0..=lesson.chapters.len()).map(move |chapter| (lesson, chapter)));
    chapters.flat_map(|(lesson, chapter)| [false, true].map(|is_follow_up| (lesson, chapter, is_follow_up)))
}

#[test]
fn every_wrong_answer_is_quoted_with_its_remark_and_not_in_the_headline() {
    let mut correction_count = 0;
    for (lesson, chapter, is_follow_up) in places() {
        let Some(visit) = open(lesson, chapter, is_follow_up, 0) else { continue };
        if !course(&visit).has_question() || course(&visit).ordering().is_some() {
            continue;
        }
        let guesses: Vec<_> = if course(&visit).is_about_nodes() {
            visit
                .page
                .session()
                .unwrap()
                .sim()
                .ids()
                .map(|id| (StudentResponse::Node(id), format!("node {id}")))
                .collect()
        } else {
            let choices = course(&visit).words().choices.iter().map(|choice| format!("“{choice}”"));
            (0..).map(StudentResponse::Choice).zip(choices).collect()
        };
        for (response, name) in guesses {
            let mut visit = open(lesson, chapter, is_follow_up, 0).unwrap();
            visit.answer(Effect::Lesson(LessonMsg::Guess(response)));
            let card = visit.card();
            if card.verdict != Some(Verdict::Incorrect) {
                continue;
            }
            let correction = card.correction.unwrap_or_default();
            let listed = if lesson.is_listed() { "" } else { " (retired)" };
            let question = card.answered_question.unwrap_or_default();
            println!("{}{listed} {} | {question} | {} | {correction}", lesson.name, chapter + 1, card.headline);
            assert!(card.headline.contains(" answer is ") && !card.headline.contains("You said"));
            assert!(correction.strip_prefix(&format!("You said {name}. ")).is_some_and(|remark| remark.ends_with('.')));
            correction_count += 1;
        }
    }
    assert!(correction_count > 100);
}

#[test]
fn a_setting_either_solves_its_challenge_or_has_a_reason_of_its_own() {
    let mut reason_count = 0;
    for (lesson, chapter, is_follow_up) in places() {
        let Some(visit) = open(lesson, chapter, is_follow_up, 0) else { continue };
        let wording = course(&visit).notes().challenge.clone();
        // The settings of the challenge in `log-repair` only change how many actions are needed.
        if course(&visit).attempt().is_none() || lesson.name == "log-repair" {
            continue;
        }
        assert_eq!(wording.wrong_settings.len(), wording.settings.len(), "{}", lesson.name);
        for (index, reason) in wording.wrong_settings.iter().enumerate() {
            for variant in 0..6 {
                let mut visit = open(lesson, chapter, is_follow_up, variant).unwrap();
                visit.send(Effect::Challenge(ChallengeMsg::ChooseSetting(index)));
                visit.send(FORWARD);
                let headline = visit.page.source().narration().unwrap().headline.plain(&[]);
                println!("{} | {} | {headline} | {reason}", lesson.name, wording.settings[index]);
                assert_eq!(visit.is_solved(), reason.is_empty());
                assert!(reason.is_empty() || visit.card().text.plain(&[]) == *reason);
            }
            reason_count += usize::from(!reason.is_empty());
        }
    }
    assert!(reason_count > 10);
}

#[test]
fn a_follow_up_question_marks_what_it_is_about_without_a_speech_bubble() {
    let visit = open(super::lessons::lesson_named("event-executor"), 3, true, 0).unwrap();
    let references = visit.page.context().references().unwrap();
    assert!(references.nodes.contains(node(2)));
    assert_eq!(references.task, Some(TaskMark::PollBeforeMessage));

    for (lesson, chapter, is_follow_up) in places().filter(|&(.., is_follow_up)| is_follow_up) {
        let Some(visit) = open(lesson, chapter, is_follow_up, 0) else { continue };
        if course(&visit).has_question() {
            assert!(visit.page.source().is_narrated(), "{} {chapter}", lesson.name);
            assert!(visit.page.callout.is_none(), "{} {chapter}", lesson.name);
        }
    }
}

#[test]
fn a_correction_does_not_give_its_answer_twice() {
    let cases = [
        ("replace-a-controller", 1, "With four voters"),
        ("snapshots", 0, "The snapshot stores"),
        ("snapshots", 1, "Node 3 lacks"),
    ];
    for (name, chapter, opening) in cases {
        let lesson = LESSONS.iter().find(|lesson| lesson.name == name).unwrap();
        let cards = (0..2).map(|choice| {
            let mut visit = open(lesson, chapter, false, 0).unwrap();
            visit.answer(Effect::Lesson(LessonMsg::Guess(StudentResponse::Choice(choice))));
            visit.card()
        });
        let card = cards.into_iter().find(|card| card.verdict == Some(Verdict::Incorrect)).unwrap();
        assert!(card.headline.starts_with("The answer is") && card.text.plain(&[]).starts_with(opening), "{card:?}");
    }
}
