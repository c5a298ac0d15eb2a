//! *Raft in three minutes*.

use super::story::card;
use super::tab::{BrowserTab, TOUR};
use crate::app::common::model::next_step::NextStep;
use crate::app::shell::model::message::PageMsg;
use crate::app::stage::playback::model::player::TimeMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::lesson_player::LessonMsg;
use crate::lesson::story::{Status, leaders, receipts, values_in_log};

const FRAME_MS: f64 = 20.0;

fn sentence(tab: &BrowserTab) -> String {
    let beat = card(tab).beat.unwrap();
    [beat.text_before.plain(&[]), beat.highlighted_phrase, beat.text_after.plain(&[])].concat()
}

fn all_sentences() -> Vec<String> {
    let story = TOUR.story.as_ref().unwrap();
    story.chapters.iter().flat_map(|chapter| &story.text_of(chapter).says).map(|text| text.replace('*', "")).collect()
}

#[test]
fn it_plays_every_sentence_without_a_click_within_200_seconds_and_450_words() {
    let mut tab = BrowserTab::open("?lesson=tour");
    let (mut shown, mut elapsed_ms, mut most_leaders) = (Vec::new(), 0.0, 0);
    while tab.page().is_moving() {
        assert!(card(&tab).question.is_none() && elapsed_ms <= 200_000.0);
        tab.send(PageMsg::Tick(FRAME_MS));
        shown.push(sentence(&tab));
        most_leaders = most_leaders.max(leaders(tab.page().session().unwrap().sim()).count());
        elapsed_ms += FRAME_MS;
    }
    shown.dedup();
    shown.retain(|text| *text != crate::label!("lessons-watch"));
    assert_eq!(shown, all_sentences());
    let narration_words = shown.join(" ").split_whitespace().count();
    println!("{narration_words} words in {elapsed_ms} ms");
    assert!(narration_words <= 450);

    let session = tab.page().session().unwrap();
    let (sim, statuses) = (session.sim(), receipts(session).into_iter().map(|receipt| receipt.status));
    assert!(statuses.eq([Status::Saved, Status::Unanswered, Status::Saved]));
    assert!(most_leaders == 2 && sim.ids().all(|id| values_in_log(sim, id).eq([1, 3])));
}

#[test]
fn the_viewer_can_hurry_pause_and_go_back_across_chapters() {
    let (mut tab, all) = (BrowserTab::open("?lesson=tour"), all_sentences());
    for expected in &all[1..] {
        for _ in 0..2 {
            if sentence(&tab) != *expected {
                tab.send(Effect::Lesson(LessonMsg::Next));
            }
        }
        assert_eq!(sentence(&tab), *expected);
    }
    for expected in all.iter().rev().skip(1) {
        tab.send(Effect::Lesson(LessonMsg::Back));
        assert_eq!((sentence(&tab), tab.page().is_moving()), (expected.clone(), false));
    }
    for is_playing in [true, false] {
        tab.send(Effect::Playback(TimeMsg::PlayPause));
        assert_eq!(tab.page().is_moving(), is_playing);
    }
}

#[test]
fn it_ends_by_offering_the_story_and_its_run_in_the_sandbox() {
    let mut tab = BrowserTab::open("?lesson=tour&chapter=7");
    tab.play(PageMsg::Tick(FRAME_MS));
    let (card, position) = (card(&tab), tab.page().session().unwrap().position());
    assert_eq!(card.next_lesson, Some(NextStep::Lesson("invent-raft".to_owned())));
    assert_eq!(card.buttons[0].text, "Open this run in the sandbox");
    tab.send(card.buttons[0].effect.clone());
    let session = tab.page().session().unwrap();
    assert!(tab.page().context().is_sandbox() && session.position() == position);
    assert!(session.base().protocol.changes().is_empty());
}
