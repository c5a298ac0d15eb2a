//! When a task is judged, and how a wrong answer is corrected.

use super::Visit;
use super::lessons::{LESSONS, node};
use crate::app::shell::model::message::PageMsg;
use crate::app::stage::chapter::model::content::Verdict;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::lesson_player::LessonMsg;
use crate::internal::page::{next_events, previews};
use crate::lesson::StudentResponse;
use crate::lesson::challenge::is_student_action;
use crate::raft::Replica;
use crate::sim::Command;

const WATCH: &str = "Let’s see what happens…";
const PLAY_OR_PAUSE: Effect = Effect::Playback(PlaybackMsg::PlayPause);

/// Pauses the solution of the open challenge after each action, and at several moments between them.
fn check_solution(mut visit: Visit, name: &str) {
    let mut solution = visit.page.context().challenge_attempt().unwrap().solution().unwrap();
    let (start, end) = (solution.position(), solution.length());
    let actions = solution.commands().iter().filter(|action| !action.is_planned && action.step >= start);
    let action_ends: Vec<_> = actions.map(|action| action.step + 1).collect();
    let stride = (end - start) / 12 + 1;
    let positions = action_ends.first().copied().unwrap_or(start + 1)..end;
    for position in positions.filter(|position| action_ends.contains(position) || (end - 1 - position) % stride == 0) {
        solution.seek(position);
        visit.page.control().continue_attempt(solution.detached());
        visit.page.project();
        let card = visit.card();
        let text = card.text.plain(&[]);
        assert!(
            card.verdict == Some(Verdict::Neutral) && card.question.is_some() && card.premise.is_some(),
            "{name}: {text}"
        );
        let missing_parts = &visit.page.lesson_player.course().unwrap().notes().challenge.lacks;
        let has_more_actions = action_ends.last().is_some_and(|&last| position < last);
        assert!(
            text == WATCH || has_more_actions && missing_parts.iter().any(|part| text.contains(part)),
            "{name}: {text}"
        );
    }
    solution.seek(end);
    visit.page.control().continue_attempt(solution);
    visit.page.project();
    assert!(visit.is_solved(), "{name}");
}

#[test]
fn no_solution_meets_a_failure_message_on_its_way() {
    for lesson in LESSONS.iter().filter(|lesson| lesson.challenge.is_some()) {
        let name = &lesson.name;
        check_solution(Visit::at_challenge(name), name);
        for chapter in (0..lesson.chapters.len()).filter(|&chapter| lesson.chapters[chapter].exercise.is_some()) {
            let mut visit = Visit::new("");
            visit.open_question(name, chapter, 0);
            visit.send(Effect::StartFollowUp);
            check_solution(visit, &format!("{name} {chapter}"));
        }
    }
}

#[test]
fn forward_goes_to_the_verdict_of_every_right_move_while_it_plays_or_is_paused() {
    for (lesson, is_playing) in LESSONS.iter().flat_map(|lesson| [(lesson, true), (lesson, false)]) {
        if lesson.challenge.is_none() {
            continue;
        }
        let mut visit = Visit::at_challenge(&lesson.name);
        let mut solution = visit.page.context().challenge_attempt().unwrap().solution().unwrap();
        let last_action = solution.commands().iter().rfind(|action| is_student_action(action));
        let Some(after_last_action) = last_action.map(|action| action.step + 1) else { continue };
        solution.seek(after_last_action);
        visit.page.control().continue_attempt(solution.detached());
        if is_playing {
            visit.page.control().play_turn();
        }
        visit.page.project();
        if visit.card().text.plain(&[]) == WATCH {
            let forward_button = visit.card().buttons.remove(0);
            assert_eq!(forward_button.text, "Continue", "{}", lesson.name);
            visit.send(forward_button.effect);
        }
        assert!(visit.is_solved() && visit.card().question.is_none(), "{}", lesson.name);
    }
}

#[test]
fn forward_only_ends_the_turn_of_a_first_move() {
    let mut visit = Visit::at_challenge("kraft-resignation");
    visit.send(Effect::perform([Command::Crash { replica: node(2), keep_unflushed: false }]));
    visit.send(Effect::Lesson(LessonMsg::Next));
    assert_eq!(visit.card().text.plain(&[]), "So far: Node 2 crashed. Node 1 has not resigned.");
}

#[test]
fn a_preview_names_the_deletion_that_violates_safety() {
    let visit = Visit::at_challenge("late-message");
    let mut solution = visit.page.context().challenge_attempt().unwrap().solution().unwrap();
    solution.seek(solution.length());
    solution.seek(solution.sim().violations()[0].step - 1);
    let previews = previews(&solution, &next_events(&solution, 10).0);
    assert!(
        previews.contains(&"Safety is violated: node 2 deletes its log from entry 2 on".to_owned()),
        "{previews:?}"
    );
}

#[test]
fn a_right_and_a_wrong_move_are_both_watched_before_they_are_judged() {
    let crash = |number| Effect::perform([Command::Crash { replica: node(number), keep_unflushed: false }]);
    for (second, verdict) in [(3, Verdict::Correct), (4, Verdict::Incorrect)] {
        let mut visit = Visit::at_challenge("kraft-resignation");
        visit.play(crash(2));
        assert_eq!(visit.card().text.plain(&[]), "So far: Node 2 crashed. Node 1 has not resigned.");
        visit.send(crash(second));
        assert_eq!(visit.card().text.plain(&[]), WATCH);
        visit.play(PageMsg::Tick(0.0));
        assert_eq!(visit.card().verdict, Some(verdict));
    }
}

#[test]
fn a_membership_change_is_praised_only_once_it_is_committed() {
    let mut visit = Visit::new("");
    visit.begin("replace-a-controller", 2, 0);
    let script = visit.page.lesson_player.course().unwrap().open().unwrap();
    let removal = script.commands().iter().find(|action| action.step >= script.position()).unwrap().command;
    visit.send(Effect::Perform(vec![removal]));
    assert_eq!((visit.is_solved(), visit.card().text.plain(&[]).as_str()), (true, WATCH));
    visit.send(PLAY_OR_PAUSE);
    assert_eq!(visit.card().text.plain(&[]), WATCH);
    visit.play(visit.card().buttons[0].effect.clone());
    assert_eq!(visit.card().headline, "You did it.");
    let sim = visit.page.session().unwrap().sim();
    assert_eq!(sim.replica(node(1)).unwrap().log().end_offset(), sim.committed_log().end_offset());
}

#[test]
fn a_correction_gives_the_answer_before_the_reasons() {
    let mut visit = Visit::new("");
    visit.open_question("log-repair", 1, 0);
    visit.answer(Effect::Lesson(LessonMsg::Guess(StudentResponse::Choice(0))));
    assert_eq!(visit.card().headline, "The answer is “no”.");
    assert_eq!(
        visit.card().correction.unwrap(),
        "You said “yes”. At index 2, the leader has term 6 and node 2 has term 5."
    );
    assert!(visit.card().text.plain(&[]).starts_with("The entries at index 2 conflict too."));
}
