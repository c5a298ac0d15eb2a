//! *Raft in three minutes*.

use super::rhythm::sentence;
use super::story::card;
use super::tab::{BrowserTab, TOUR};
use crate::app::common::model::next_step::NextStep;
use crate::app::shell::model::message::PageMsg;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::lesson_player::LessonMsg;
use crate::explain::leaders;
use crate::lesson::story::{Status, receipts, values_in_log};

const FRAME_MS: f64 = 20.0;
const NEXT: Effect = Effect::Lesson(LessonMsg::Next);

fn all_sentences() -> Vec<String> {
    let story = TOUR.story.as_ref().unwrap();
    story.chapters.iter().flat_map(|chapter| &story.text_of(chapter).says).map(|text| text.replace('*', "")).collect()
}

/// Lets the tour play to its end. Returns each sentence with the time until the next.
fn watch(tab: &mut BrowserTab) -> Vec<(String, f64)> {
    let mut shown: Vec<(String, f64)> = Vec::new();
    while tab.page().is_moving() {
        assert!(card(tab).question.is_none());
        tab.send(PageMsg::Tick(FRAME_MS));
        match shown.last_mut() {
            Some((text, duration_ms)) if *text == sentence(tab) || sentence(tab).is_empty() => *duration_ms += FRAME_MS,
            _ => shown.push((sentence(tab), FRAME_MS)),
        }
    }
    shown
}

/// The tour, paused at the first sentence that contains a phrase.
fn paused_at(phrase: &str) -> BrowserTab {
    let mut tab = BrowserTab::open("?lesson=tour");
    while !sentence(&tab).contains(phrase) {
        tab.send(NEXT);
    }
    watch(&mut tab);
    tab
}

fn logs(tab: &BrowserTab) -> Vec<Vec<u64>> {
    let sim = tab.page().session().unwrap().sim();
    sim.ids().map(|id| values_in_log(sim, id).collect()).collect()
}

fn statuses(tab: &BrowserTab) -> Vec<Status> {
    receipts(tab.page().session().unwrap()).iter().map(|receipt| receipt.status).collect()
}

#[test]
fn it_plays_every_sentence_without_a_click_within_210_seconds_and_450_words() {
    let (shown, durations_ms): (Vec<_>, Vec<_>) = watch(&mut BrowserTab::open("?lesson=tour")).into_iter().unzip();
    assert_eq!(shown, all_sentences());
    let (word_count, total_ms) = (shown.join(" ").split_whitespace().count(), durations_ms.iter().sum::<f64>());
    println!("{word_count} words in {total_ms} ms: {durations_ms:?}");
    assert!(word_count <= 450 && total_ms <= 210_000.0);
    assert_eq!(shown.join(" ").matches("consensus").count(), 1);

    let crash_index = shown.iter().position(|text| text.contains("crashes for good")).unwrap();
    assert!(durations_ms[..crash_index].iter().sum::<f64>() <= 10_000.0);
    for (definition, duration_ms) in shown.iter().zip(durations_ms).filter(|(text, _)| text.contains(" called ")) {
        let word_count = u32::try_from(definition.split_whitespace().count()).unwrap();
        assert!(f64::from(word_count) / duration_ms * 60_000.0 <= 160.0, "too many words a minute: {definition}");
    }
}

#[test]
fn the_run_shows_what_each_rule_is_for() {
    let leader_terms = |tab: &BrowserTab| -> Vec<_> {
        leaders(tab.page().session().unwrap().sim()).map(|(id, term)| (id.0 + 1, term)).collect()
    };
    let tab = paused_at("crashes for good");
    assert_eq!((logs(&tab).len(), statuses(&tab)), (1, vec![Status::Unavailable]));
    for (phrase, expected_leaders) in
        [("is committed", vec![(1, 1)]), ("refuses", vec![]), ("two copies", vec![]), ("and wins", vec![(3, 3)])]
    {
        let tab = paused_at(phrase);
        assert_eq!(logs(&tab), [vec![1], vec![], vec![1]], "{phrase}");
        assert_eq!((statuses(&tab), leader_terms(&tab)), (vec![Status::Saved], expected_leaders), "{phrase}");
    }
    assert_eq!(leader_terms(&paused_at("two leaders")), [(2, 4), (3, 3)]);
    let tab = paused_at("conflicts");
    assert_eq!(logs(&tab), [[1, 3], [1, 3], [1, 2]]);
    assert_eq!(leader_terms(&tab), [(2, 4)]);
    let tab = paused_at("guarantees");
    assert_eq!(logs(&tab), [[1, 3]; 3]);
    assert_eq!(statuses(&tab), [Status::Saved, Status::Unanswered, Status::Saved]);
}

#[test]
fn one_press_brings_one_sentence_at_any_moment_of_playback() {
    let all = all_sentences();
    let index = |tab: &BrowserTab| all.iter().position(|text| *text == sentence(tab)).unwrap();
    for chapter in 1..=6 {
        for frame_count in [0, 3, 12, 25, 40] {
            for is_forward in [true, false] {
                let mut tab = BrowserTab::open(&format!("?lesson=tour&chapter={chapter}"));
                (0..frame_count).for_each(|_| tab.send(PageMsg::Tick(250.0)));
                while sentence(&tab).is_empty() {
                    tab.send(PageMsg::Tick(FRAME_MS));
                }
                let expected = if is_forward { index(&tab) + 1 } else { index(&tab).saturating_sub(1) };
                tab.send(if is_forward { NEXT } else { Effect::Lesson(LessonMsg::Back) });
                watch(&mut tab);
                assert_eq!(index(&tab), expected, "chapter {chapter}, frame {frame_count}");
                assert!(tab.page().context().reached_beat().is_some());
            }
        }
    }
}

#[test]
fn selecting_a_distant_part_shows_its_first_sentence_within_a_second() {
    let mut tab = BrowserTab::open("?lesson=tour&chapter=2");
    for (part, start) in [(5, "The network recovers"), (2, "Bob bids"), (4, "Now a network fault")] {
        tab.send(card(&tab).progress_segments[part].1.clone());
        (0..4).for_each(|_| tab.send(PageMsg::Tick(250.0)));
        assert!(sentence(&tab).starts_with(start) && tab.page().is_moving(), "{}", sentence(&tab));
    }
}

#[test]
fn released_links_open_the_corresponding_part() {
    let released_beat_counts =
        [("problem", 3), ("roles", 2), ("election", 4), ("write", 3), ("crash", 4), ("partition", 5), ("repair", 4)];
    for (chapter, (id, beat_count)) in (1..).zip(released_beat_counts) {
        for beat in 1..=beat_count {
            let tab = BrowserTab::open(&format!("?lesson=tour&chapter={chapter}&beat={beat}"));
            assert_eq!(tab.page().context().story().unwrap().chapter.id, id);
            assert!(tab.page().context().reached_beat().is_some());
        }
    }
}

#[test]
fn the_viewer_can_hurry_pause_and_go_back_across_chapters() {
    let (mut tab, all) = (BrowserTab::open("?lesson=tour"), all_sentences());
    for expected in &all[1..] {
        tab.send(NEXT);
        // A second press skips the events before the sentence.
        if sentence(&tab).is_empty() {
            tab.send(NEXT);
        }
        assert_eq!(sentence(&tab), *expected);
    }
    for expected in all.iter().rev().skip(1) {
        tab.send(Effect::Lesson(LessonMsg::Back));
        assert_eq!((sentence(&tab), tab.page().is_moving()), (expected.clone(), false));
    }
    for is_playing in [true, false] {
        tab.send(Effect::Playback(PlaybackMsg::PlayPause));
        assert_eq!(tab.page().is_moving(), is_playing);
    }
    tab.send(NEXT);
    watch(&mut tab);
    tab.send(Effect::Playback(PlaybackMsg::PlayPause));
    watch(&mut tab);
    assert_eq!(Some(&sentence(&tab)), all.last());
}

#[test]
fn it_ends_by_offering_the_story_the_election_and_its_run_in_the_sandbox() {
    let mut tab = BrowserTab::open("?lesson=tour&chapter=7");
    tab.play(PageMsg::Tick(FRAME_MS));
    let (card, position) = (card(&tab), tab.page().session().unwrap().position());
    assert_eq!(card.next_lesson, Some(NextStep::Lesson("invent-raft".to_owned())));
    assert!(card.offers_election);
    assert_eq!(card.buttons[0].text, "Open in sandbox");
    tab.send(card.buttons[0].effect.clone());
    let session = tab.page().session().unwrap();
    assert!(tab.page().context().is_sandbox() && session.position() == position);
    assert!(session.base().protocol.changes().is_empty());
}
