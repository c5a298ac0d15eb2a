//! When sentences appear, and what makes them move on.

use super::lessons::LESSONS;
use super::named_messages::labels;
use super::tab::BrowserTab;
use crate::app::shell::model::message::PageMsg;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::lesson_player::LessonMsg;
use crate::lesson::StudentResponse;

const NEXT: Effect = Effect::Lesson(LessonMsg::Next);
const FRAME_MS: f64 = 250.0;

/// The sentence on the card; empty between two sentences.
pub fn sentence(tab: &BrowserTab) -> String {
    let card = tab.page().source().chapter_card(&tab.page().source().narration().unwrap()).unwrap();
    let beat = card.beat.unwrap_or_default();
    [beat.text_before.plain(&[]), beat.highlighted_phrase, beat.text_after.plain(&[])].concat()
}

fn beat_index(tab: &BrowserTab) -> Option<usize> {
    tab.page().lesson_player.unfinished_passage().map(|passage| passage.index)
}

/// Plays the current beat frame by frame. Returns how long its sentence stood before its event.
fn check_beat(tab: &mut BrowserTab) -> f64 {
    let passage = tab.page().lesson_player.unfinished_passage().unwrap();
    let (beat, text, index) = (passage.beat().clone(), passage.texts().pop().unwrap().replace('*', ""), passage.index);
    let may_end = passage.is_at_last_beat() && passage.ends_by_itself;
    let (mut gap_ms, mut movement_ms) = (0.0, 0.0);
    while tab.page().is_moving() {
        if sentence(tab).is_empty() {
            // Only a message in a wall keeps its words. One node's view and a pair of runs are not narrated.
            let has_label = labels(tab.page()).iter().any(|label| !label.contains("sent before"));
            assert!(
                !has_label || tab.page().context().viewer().is_some() || tab.page().compared_run.is_some(),
                "{text}"
            );
            assert!(tab.page().context().references().unwrap().nodes.is_empty(), "{text}");
            gap_ms += FRAME_MS;
        } else {
            assert_eq!(sentence(tab), text);
            assert!(beat.movement.is_some(), "a result comes with its event: {text}");
            movement_ms += FRAME_MS;
        }
        tab.send(PageMsg::Tick(FRAME_MS));
    }
    assert!(gap_ms <= 1_000.0 && (movement_ms == 0.0 || movement_ms >= 2_000.0), "{text}");
    assert!(may_end || beat_index(tab) == Some(index), "it waits: {text}");
    assert_eq!(tab.page().session().unwrap().position(), beat.position, "{text}");
    movement_ms
}

#[test]
fn a_sentence_appears_with_its_movement_or_its_result_and_then_waits() {
    let lessons = crate::seeds::sample(LESSONS.iter().filter(|lesson| lesson.has_beats()));
    let mut movement_count = 0;
    for name in lessons.into_iter().map(|lesson| lesson.name.as_str()).chain(["invent-raft", "tour"]) {
        let mut tab = BrowserTab::open(&format!("?lesson={name}&beat=1"));
        let is_over = |tab: &BrowserTab| {
            tab.page().lesson_player.course().is_none_or(|course| course.graded_attempt().is_some() || course.is_over())
        };
        while beat_index(&tab).is_some() || !is_over(&tab) {
            tab.send(NEXT);
            if beat_index(&tab).is_some() {
                movement_count += usize::from(check_beat(&mut tab) > 0.0);
            }
        }
    }
    assert!(movement_count > 20, "{movement_count}");
}

#[test]
fn play_lasts_through_a_question_and_ends_with_continue_or_pause() {
    for interruption in [NEXT, Effect::Playback(PlaybackMsg::PlayPause)] {
        let mut tab = BrowserTab::open("?lesson=log-repair&chapter=4");
        assert!(!tab.page().is_moving() && tab.page().context().hides_transport());
        tab.play(Effect::PlayBeats);
        assert!(tab.page().lesson_player.course().unwrap().has_question() && !tab.page().context().hides_transport());
        tab.send(Effect::Lesson(LessonMsg::Guess(StudentResponse::ShowMe)));
        while beat_index(&tab) == Some(0) {
            assert!(tab.page().context().is_playing_beats());
            tab.send(PageMsg::Tick(FRAME_MS));
        }
        tab.play(interruption);
        assert_eq!(beat_index(&tab), Some(1));
    }
}

#[test]
fn the_timers_run_while_they_are_said_to_count_down() {
    for query in ["tour&chapter=2&beat=1", "who-leads&beat=2"] {
        let mut tab = BrowserTab::open(&format!("?lesson={query}"));
        tab.send(NEXT);
        assert!(sentence(&tab).contains(" down ") && tab.page().is_moving());
        while tab.page().is_moving() {
            let before_us = tab.page().playhead_us();
            tab.send(PageMsg::Tick(FRAME_MS));
            assert!(tab.page().playhead_us() > before_us, "{query}");
        }
        assert_eq!(tab.page().session().unwrap().position(), 0, "no timer expires");
    }
}
