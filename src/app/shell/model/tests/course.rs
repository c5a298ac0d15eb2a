//! Follow-up questions, the cases of a challenge, and solutions other than the lesson's own.

use super::Visit;
use super::lessons::{LESSONS, isolate, node, restart, time_out};
use super::tab::BrowserTab;
use crate::app::shell::model::message::PageMsg;
use crate::app::stage::chapter::model::content::ButtonStyle;
use crate::app::stage::cluster::model::actions::ClusterAction;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::lesson_player::{ChallengeMsg, LessonMsg};
use crate::lesson::StudentResponse;

fn reload(visit: &mut Visit, name: &str, chapter: usize) {
    visit.return_without_link();
    visit.begin(name, chapter, 0);
}

const fn answer(choice: usize) -> Effect {
    Effect::Lesson(LessonMsg::Guess(StudentResponse::Choice(choice)))
}

#[test]
fn a_follow_up_shares_the_number_of_its_chapter_but_not_its_answer() {
    let mut visit = Visit::new("");
    visit.begin("write-done", 1, 0);
    visit.answer(answer(2));
    let moment = visit.page.session().unwrap().position();
    visit.play(Effect::Lesson(LessonMsg::Next));
    reload(&mut visit, "write-done", 0);
    let question = visit.card().question.unwrap();
    assert!(question.starts_with("Why"));
    assert_eq!((visit.card().progress, visit.page.session().unwrap().position()), (Some((1, 5)), moment));

    visit.answer(answer(0));
    reload(&mut visit, "write-done", 0);
    assert_eq!(
        visit.card().correction.unwrap(),
        "You said “The other two are sure to receive it later”. The messages to them could still be lost."
    );
    assert_eq!(visit.record().missed_questions(&LESSONS).iter().map(|it| it.2).collect::<Vec<_>>(), [question]);
    (0..2).for_each(|_| visit.play(Effect::Lesson(LessonMsg::Back)));
    assert!(visit.card().question.unwrap().starts_with("How many"));
    assert_eq!(visit.page.lesson_player.course().unwrap().response(), Some(StudentResponse::Choice(2)));
}

#[test]
fn authored_answers_are_marked() {
    for (chapter, correct) in [(1, 2), (2, 1), (3, 0), (4, 2)] {
        for choice in 0..3 {
            let mut visit = Visit::new("");
            visit.begin("what-a-node-knows", chapter, 0);
            visit.play(answer(choice));
            visit.send(Effect::SkipBeats);
            assert_eq!(
                visit.page.lesson_player.course().unwrap().outcome(),
                (Some(StudentResponse::Choice(correct)), choice == correct)
            );
        }
    }
}

#[test]
fn no_way_leads_back_to_a_case_whose_solution_was_shown() {
    let ways: [fn(&mut Visit); 4] = [
        |visit| visit.play(Effect::Challenge(ChallengeMsg::Retry)),
        |visit| visit.play(Effect::Lesson(LessonMsg::Back)),
        |visit| visit.begin("who-leads", 5, 6),
        |visit| {
            reload(visit, "who-leads", 5);
            assert_eq!(visit.page.session().unwrap().leader(), Some((node(4), 1)));
            visit.play(Effect::Challenge(ChallengeMsg::Retry));
            reload(visit, "who-leads", 5);
        },
    ];
    for way in ways {
        let mut visit = Visit::at_challenge("who-leads");
        visit.play(Effect::Lesson(LessonMsg::Guess(StudentResponse::ShowMe)));
        way(&mut visit);
        assert_eq!(visit.card().question.unwrap(), "Make node 1 the leader.");
        [restart(1), restart(2), time_out(1)].into_iter().for_each(|msg| visit.play(msg));
        assert!(visit.is_solved());
    }
}

#[test]
fn a_leader_that_forgets_its_own_vote_elects_a_second_one() {
    let mut visit = Visit::at_challenge("vote-on-disk");
    [
        Effect::Act(ClusterAction::Crash(node(1))).into(),
        restart(1),
        Effect::Act(ClusterAction::Heal).into(),
        time_out(3),
    ]
    .into_iter()
    .for_each(|msg| visit.play(msg));
    assert!(visit.is_solved());
}

/// Steps through ten seconds, or until the task is solved.
fn wait(visit: &mut Visit) {
    let end_us = visit.page.playhead_us().map(|now_us| now_us + 10_000_000);
    while visit.page.playhead_us() < end_us && !visit.is_solved() {
        visit.send(Effect::Playback(PlaybackMsg::Step { is_event: true }));
    }
}

#[test]
fn a_direct_write_counts_as_lost_only_once_it_is_overwritten() {
    for is_isolated in [true, false] {
        let mut visit = Visit::new("");
        visit.begin("lose-a-write", 1, 0);
        if is_isolated {
            visit.send(isolate(3));
        }
        visit.send(Effect::Act(ClusterAction::WriteHere(node(3))));
        wait(&mut visit);
        assert!(!visit.is_solved());
        visit.send(Effect::Act(ClusterAction::Heal));
        wait(&mut visit);
        assert_eq!(visit.is_solved(), is_isolated);
    }
}

#[test]
fn elections_are_impossible_without_a_majority_even_if_the_old_leader_still_runs() {
    let mut visit = Visit::new("");
    visit.begin("who-leads", 4, 0);
    for (number, is_solved) in [(3, false), (4, true)] {
        visit.send(Effect::Act(ClusterAction::Crash(node(number))));
        assert_eq!(visit.is_solved(), is_solved);
    }
    assert!(visit.page.session().unwrap().leader().is_some());
}

#[test]
fn the_main_button_alone_leads_through_every_chapter_to_the_challenge() {
    let wording: serde_json::Value =
        serde_json::from_str(&std::fs::read_to_string("lessons/en.json").unwrap()).unwrap();
    let card = |tab: &BrowserTab| tab.page().source().chapter_card(&tab.page().source().narration().unwrap()).unwrap();
    for lesson in LESSONS.iter().filter(|lesson| !lesson.is_scenario()) {
        let name = &lesson.name;
        let mut tab = BrowserTab::with_reduced_motion(&format!("?lesson={name}"));
        let title = wording[name]["title"].as_str().unwrap();
        assert_eq!(card(&tab).title, title);
        assert_eq!(tab.app.title(), format!("{title} · Raftwerk"));

        tab.play(PageMsg::Tick(0.0));
        let mut press_count = 0;
        while card(&tab).limits_text.is_none() {
            let buttons = card(&tab).buttons;
            let give_up = buttons.iter().find(|button| button.text == "Just show me");
            let primary = buttons.iter().find(|button| button.style == ButtonStyle::Forward);
            tab.play(give_up.or(primary).expect(name).effect.clone());
            press_count += 1;
            assert!(press_count < if lesson.has_beats() { 50 } else { 20 }, "{name}");
        }
        let task = wording[name]["challenge"]["asks"].as_str().unwrap().replace(['{', '}'], "");
        assert_eq!((card(&tab).question, card(&tab).instruction), (Some(task), None), "{name}");
    }
}
