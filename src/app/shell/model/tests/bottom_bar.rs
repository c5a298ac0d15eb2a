//! *Back* and the forward button, which are pressed many times in a row.

use super::lessons::LESSONS;
use super::tab::BrowserTab;
use crate::app::shell::model::message::PageMsg;
use crate::app::stage::chapter::model::content::Card;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::lesson_player::LessonMsg;
use crate::app::stage::run::model::paging::Paging;
use crate::lesson::walkthrough::{Step, Walkthrough};
use crate::lesson::{Course, StudentResponse, story};

const PRESSES_MAX: usize = 500;

/// The card as it is drawn, and the buttons that it has in the bar.
fn card_and_paging(tab: &BrowserTab) -> (Card, Paging) {
    let source = tab.page().source();
    let mut card = source.chapter_card(&source.narration().unwrap()).unwrap();
    let paging = card.take_bar_buttons(/* has_transport */ false).unwrap().paging;
    (card, paging)
}

/// Presses the forward button until it is unavailable, and gives up each question on the way. Returns the last card.
fn press_forward_to_the_end(url: &str) -> Card {
    let mut tab = BrowserTab::with_reduced_motion(url);
    tab.play(PageMsg::Tick(0.0));
    let chapter_index = |tab: &BrowserTab| tab.page().lesson_player.course().map(Course::chapter_index);
    for _ in 0..PRESSES_MAX {
        let (card, paging) = card_and_paging(&tab);
        let can_reveal =
            tab.page().lesson_player.course().is_some_and(|course| course.can_reveal() && !course.is_open_ended());
        let (index_before, text) = (chapter_index(&tab), card.headline.clone());
        match paging.forward {
            Some(effect) => tab.play(effect),
            None if can_reveal => tab.play(Effect::Lesson(LessonMsg::Guess(StudentResponse::ShowMe))),
            None => return card,
        }
        assert!(chapter_index(&tab) >= index_before, "{url} has left or gone back after {text:?}");
    }
    panic!("{url} does not end");
}

#[test]
fn the_forward_button_stops_at_the_end_of_a_lesson_and_the_card_leads_on() {
    for lesson in LESSONS.iter().filter(|lesson| !lesson.is_scenario()) {
        let card = press_forward_to_the_end(&format!("?lesson={}", lesson.name));
        assert!(card.next_lesson.is_some() || !card.buttons.is_empty(), "{}", lesson.name);
    }
    assert!(press_forward_to_the_end("?lesson=tour").next_lesson.is_some());
}

#[test]
fn the_forward_button_never_leaves_a_walkthrough_that_ends_within_the_story() {
    let tab = BrowserTab::open(&format!("?lesson={}", story::NAME));
    let (_, chapter_count) = tab.page().lesson_player.course().unwrap().place();
    for chapter in 1..=u16::try_from(chapter_count).unwrap() {
        let step = Step { chapters: Some([chapter, chapter]), ..Step::of_lesson(story::NAME) };
        let link = Walkthrough::new("Lecture".into(), vec![step]).link().unwrap();
        let card = press_forward_to_the_end(&format!("#{link}"));
        assert!(!card.buttons.is_empty() || !card.choices.is_empty(), "chapter {chapter} is a dead end");
    }
}

#[test]
fn at_a_question_the_bar_only_goes_back_and_the_card_offers_the_answer() {
    let mut tab = BrowserTab::open("?lesson=log-repair&chapter=2");
    tab.play(Effect::SkipBeats);
    let (card, paging) = card_and_paging(&tab);
    assert!(paging.back.is_some() && paging.forward.is_none());
    assert_eq!(card.buttons.iter().map(|button| button.text.as_str()).collect::<Vec<_>>(), ["Just show me"]);
}
