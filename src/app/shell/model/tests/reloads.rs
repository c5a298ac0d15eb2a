//! A reload returns to what a student has done in a lesson.

use super::lessons::LESSONS;
use super::tab::{BrowserTab, Random, STORY};
use crate::app::shell::model::app::AppMsg;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::shortcuts::{Key, Shortcut};
use crate::app::stage::cluster::model::actions::Selected;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::lesson_player::{ChallengeMsg, LessonMsg};
use crate::app::stage::run::model::view_state::ViewMsg;
use crate::raft::ReplicaId;
use crate::seeds::sample;

fn select(tab: &mut BrowserTab, nodes: &[u8]) {
    for node in nodes {
        tab.play(Effect::View(ViewMsg::Select(Some(Selected::Node(ReplicaId(node - 1))))));
    }
}

/// The student's place and choices, and the run that shows them.
fn state(tab: &BrowserTab) -> String {
    let course = tab.page().lesson_player.course().unwrap();
    let place = (course.place(), course.is_at_follow_up(), course.stage());
    format!(
        "{place:?} {:?} {:?} {}",
        course.majorities(),
        course.attempt().map(|attempt| attempt.setting_index),
        tab.moment()
    )
}

fn assert_survives_reload(tab: &mut BrowserTab, context: &str) {
    let before = state(tab);
    tab.reload();
    if tab.page().lesson_player.unfinished_passage().is_some() {
        tab.send(Effect::SkipBeats);
    }
    assert_eq!(state(tab), before, "{context}");
}

#[test]
fn both_majorities_survive_a_reload_in_either_chapter() {
    let mut tab = BrowserTab::open("?lesson=safety-argument&beat=last");
    for node in [2, 4, 5] {
        select(&mut tab, &[node]);
        assert_survives_reload(&mut tab, &format!("holder {node}"));
    }
    tab.play(Effect::Lesson(LessonMsg::Next));
    tab.send(Effect::SkipBeats);
    assert_survives_reload(&mut tab, "no voter");
    for node in [1, 3, 4] {
        select(&mut tab, &[node]);
        assert_survives_reload(&mut tab, &format!("voter {node}"));
    }
    let shared = tab.page().lesson_player.course().unwrap().chosen_majorities().overlap();
    assert!(shared.iter().eq([ReplicaId(3)]));
}

#[test]
fn every_answer_and_attempt_survives_a_reload() {
    let lessons = LESSONS.iter().chain([&*STORY]).filter(|lesson| !lesson.is_scenario());
    for (seed, lesson) in sample((0..).zip(lessons)) {
        let (mut tab, random) = (BrowserTab::open(&format!("?lesson={}", lesson.name)), &mut Random::new(seed));
        for turn in 0..3 * lesson.step_count() {
            tab.send(Effect::SkipBeats);
            let course = tab.page().lesson_player.course().expect(&lesson.name);
            if course.is_over() {
                break;
            }
            let has_settings =
                course.is_open() && course.attempt().is_some_and(|attempt| attempt.challenge.runs.len() > 1);
            match random.pick(&[0, 1]) {
                0 if has_settings => tab.play(Effect::Challenge(ChallengeMsg::ChooseSetting(1))),
                0 if course.has_question() => {
                    tab.play(AppMsg::Key(Key::Shortcut(Shortcut::Digit(random.pick(&[0, 1])))));
                }
                _ => tab.play(Effect::Lesson(LessonMsg::Next)),
            }
            if tab.page().lesson_player.unfinished_passage().is_some() {
                tab.send(Effect::SkipBeats);
            }
            tab.send(PageMsg::Tick(0.0));
            assert_survives_reload(&mut tab, &format!("{} after turn {turn}", lesson.name));
        }
    }
}

#[test]
fn a_reload_skips_no_beat_of_a_question_or_its_answer() {
    let beat = |tab: &BrowserTab| {
        tab.page().lesson_player.unfinished_passage().map(|passage| (passage.is_answer, passage.index))
    };
    for url in ["?lesson=invent-raft&chapter=21", "?lesson=joint-consensus&chapter=4"] {
        for choice in 0..3 {
            let mut tab = BrowserTab::open(url);
            for is_answer in [false, true] {
                if is_answer {
                    tab.send(AppMsg::Key(Key::Shortcut(Shortcut::Digit(choice))));
                }
                let last_index = tab.page().lesson_player.unfinished_passage().unwrap().beats.len() - 1;
                // The last of several beats may appear together with the question or the result.
                for index in 0..last_index.max(1) {
                    tab.reload();
                    assert_eq!(beat(&tab), Some((is_answer, index)), "{url}, choice {choice}");
                    while beat(&tab) == Some((is_answer, index)) {
                        tab.send(Effect::Lesson(LessonMsg::Next));
                    }
                }
                tab.send(Effect::SkipBeats);
            }
            tab.reload();
            assert_eq!(beat(&tab), None, "a finished answer does not play again: {url}");
        }
    }
}
