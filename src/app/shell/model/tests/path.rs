//! The path, its exercises, and the choice of two majorities.

use super::Visit;
use super::lessons::{LESSONS, lesson_named, node};
use super::tab::BrowserTab;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::common::model::next_step::NextStep;
use crate::app::common::model::route::{Route, Screen};
use crate::app::panels::protocol_view::model::contents::run_table;
use crate::app::places::lessons::model::record::LessonStatus;
use crate::app::shell::model::page::Page;
use crate::app::stage::chapter::model::outline::{LineState, current_text, outline};
use crate::app::stage::cluster::model::actions::{ClusterAction, Selected};
use crate::app::stage::cluster::view::clients::NamedClient;
use crate::app::stage::node_table::view::columns::LogSpace;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::lesson_player::{ChallengeMsg, FINISHED_LESSONS_KEY, LessonMsg};
use crate::app::stage::run::model::view_state::ViewMsg;
use crate::lesson::challenge::Challenge;
use crate::lesson::{Course, Stage, StudentResponse, path};
use crate::scenario::Run;
use crate::sim::{Command, Groups};

const NEXT: Effect = Effect::Lesson(LessonMsg::Next);

impl Visit {
    fn advance_until(&mut self, is_there: impl Fn(&Self) -> bool) {
        for _ in 0..200 {
            if is_there(self) {
                return;
            }
            self.play(NEXT);
        }
        panic!("the lesson never gets there");
    }

    fn at_exercise(lesson: &str, chapter: usize) -> Self {
        let mut visit = Self::new("");
        visit.begin(lesson, chapter, 0);
        visit.advance_until(|visit| visit.page.context().challenge_attempt().is_some());
        visit
    }

    fn at_answer(lesson: &str, chapter: usize) -> Self {
        let mut visit = Self::new("");
        visit.begin(lesson, chapter, 0);
        visit.advance_until(|visit| matches!(visit.stage(), Stage::Shown(_)));
        visit
    }

    fn solve(&mut self, challenge: &Challenge) {
        if challenge.setting > 0 {
            self.play(Effect::Challenge(ChallengeMsg::ChooseSetting(challenge.setting)));
        }
        let plans = Run::from_link(&challenge.runs[0]).unwrap().unwrap().plans;
        for &index in &challenge.solution {
            self.play(match plans[index].command {
                Command::SetTimeout { replica, .. } => Effect::Act(ClusterAction::TimeOut(replica)),
                action => Effect::Perform(vec![action]),
            });
        }
    }

    fn select(&mut self, numbers: &[u8]) {
        numbers.iter().for_each(|&number| self.play(Effect::View(ViewMsg::Select(Some(Selected::Node(node(number)))))));
    }

    fn bands(&self) -> Vec<String> {
        self.page.source().bands().into_iter().map(|band| band.description).collect()
    }

    fn receipts(&self) -> Vec<String> {
        self.page.source().clients().iter().map(NamedClient::description).collect()
    }
}

#[test]
fn each_lesson_of_the_path_leads_to_the_next_step_and_the_last_to_the_summary() {
    for (index, name) in path::STEPS.into_iter().enumerate().skip(1).filter(|(_, name)| *name != path::PLAY_A_NODE) {
        let mut visit = Visit::new("");
        visit.page.view_state.has_reduced_motion = true;
        visit.begin(name, 0, 0);
        assert_eq!(visit.card().lesson_number, Some(index + 1));
        visit.advance_until(|visit| visit.card().next_lesson.is_some());
        assert_eq!(visit.card().next_lesson, Some(NextStep::of_path(path::STEPS.get(index + 1).copied())), "{name}");
        assert_eq!(visit.record().next_step(), path::STEPS.get(index + 1).copied());
    }
    let summary = BrowserTab::open(&NextStep::PathEnd.route(&Route::default()).to_url(""));
    assert_eq!(summary.page().screen(), Some(Screen::PathEnd));
    assert!(!summary.app.place_states().lessons.is_empty());
}

#[test]
fn every_exercise_is_solved_by_hand_and_does_not_count_as_the_challenge() {
    for lesson in LESSONS.iter() {
        for (chapter, exercise) in
            lesson.chapters.iter().enumerate().filter_map(|(at, chapter)| Some((at, chapter.exercise.as_ref()?)))
        {
            let (name, mut visit) = (&lesson.name, Visit::at_exercise(&lesson.name, chapter));
            assert_eq!(visit.card().question.as_ref(), Some(&exercise.wording.asks));
            visit.solve(&exercise.challenge);
            assert!(visit.is_solved(), "{name} {chapter}");
            assert_ne!(visit.record().status(lesson), LessonStatus::Solved, "{name}");

            visit.page = Page::new("", &mut visit.browser);
            visit.begin(name, chapter, 0);
            assert!(
                visit.is_solved() && visit.page.lesson_player.course().unwrap().is_at_follow_up(),
                "{name} {chapter}"
            );
        }
    }
}

#[test]
fn each_attack_ends_at_the_decision_of_the_shared_node_and_offers_a_counterexample() {
    let decisions = [
        (
            2,
            "Node 3: “I’m rejecting node 1’s request. Messages from term 2 don’t count in term 3, \
             and they don’t reset my timer.”",
        ),
        (3, "Node 3: “I won’t vote for node 5. Its log is less up-to-date: it ends in term 1, mine in term 2.”"),
        (5, "Node 3: “I won’t vote for node 5. Its log is less up-to-date: it ends in term 1, mine in term 2.”"),
    ];
    for (chapter, quotation) in decisions {
        let mut visit = Visit::at_exercise("safety-argument", chapter);
        visit.solve(&lesson_named("safety-argument").chapters[chapter].exercise.as_ref().unwrap().challenge);
        let card = visit.card();
        assert_eq!((visit.quotation().as_str(), card.headline.as_str()), (quotation, "The attack fails."));
        assert!(card.rule.is_some() && card.counterexample_link.is_some_and(|link| !link.is_empty()));
    }
}

#[test]
fn the_voters_meet_the_holders_that_the_student_chose() {
    let mut visit = Visit::new("");
    visit.begin("safety-argument", 0, 0);
    visit.select(&[2, 1, 1, 4]);
    assert!(!visit.is_solved());
    visit.select(&[5]);
    assert!(visit.is_solved() && visit.quotation().starts_with("Node 2: “I’m committing index 2."));

    visit.play(NEXT);
    visit.select(&[1, 3, 4]);
    assert_eq!(visit.bands(), ["store x = 7: nodes 2, 4 and 5", "your voters: nodes 1, 3 and 4"]);
    assert!(visit.quotation().starts_with("Node 4: “I won’t vote for node 3."));
    assert!(visit.card().text.plain(&[]).starts_with("The two groups share node 4."));

    visit.select(&[4, 2]);
    assert!(visit.quotation().starts_with("Node 2: “I won’t vote for node 3."));
    visit.play(NEXT);
    assert_eq!((visit.stage(), visit.bands().len()), (Stage::Shown(StudentResponse::ShowMe), 2));
}

#[test]
fn a_task_that_needs_a_second_partition_keeps_the_tool_and_names_the_majority() {
    let mut visit = Visit::new("");
    visit.begin("two-leaders", 3, 0);
    let mut groups = Groups::default();
    [1, 2].into_iter().for_each(|number| groups.put(node(number), 1));
    visit.send(Effect::perform([Command::Partition { groups }]));
    assert!(visit.card().text.plain(&[]).ends_with("Nodes 3, 4 and 5 still form a majority."));
    let tools: Vec<_> = visit.page.source().toolbar_content().buttons.into_iter().map(|button| button.text).collect();
    assert!(tools.ends_with(&["Partition".into(), "Heal".into()]), "{tools:?}");
}

#[test]
fn both_sides_of_a_split_configuration_show_their_own_voters() {
    let visit = Visit::at_answer("three-to-five", 0);
    let scene = visit.page.scene.as_ref().unwrap();
    assert!(scene.nodes.iter().all(|node| !node.is_observer));
    let visit = Visit::at_answer("three-to-five", 1);
    let scene = visit.page.scene.as_ref().unwrap();
    assert!(scene.nodes.iter().all(|it| it.is_observer == (it.id == node(5))));
}

#[test]
fn the_tallies_of_a_joint_configuration_appear_only_with_the_answer() {
    let note_count = |page: &Page| {
        let (space, has_votes) = (LogSpace { width_rem: 30.0, is_large: false, ..LogSpace::default() }, false);
        run_table(page.context(), page.session().unwrap(), None, space, has_votes).notes.len()
    };
    assert_eq!(note_count(BrowserTab::open("?lesson=joint-consensus&chapter=2&beat=last").page()), 0);
    assert_eq!(note_count(&Visit::at_answer("joint-consensus", 1).page), 1);
}

#[test]
fn the_advice_covers_both_voter_sets_if_neither_has_a_majority() {
    let visit = Visit::at_challenge("joint-consensus");
    let advice = crate::internal::report::advice(visit.page.session().unwrap()).unwrap().plain(&[]);
    assert!(advice.contains("nodes 2, 3, 5"), "{advice}");
}

#[test]
fn a_client_shows_what_it_was_told() {
    let mut visit = Visit::new("");
    visit.begin("no-answer", 0, 0);
    assert_eq!(visit.receipts(), ["client 1, x = 1 no response yet", "client 2, x = 2 committed"]);
    assert_eq!(Visit::at_answer("leader-reads", 1).receipts(), ["client, read: x = 1 (stale)"]);
}

/// The chapters that a student sees, counted from 1, each with whether its follow-up is on display.
fn chapters_seen(visit: &mut Visit, lesson: &str) -> Vec<(usize, bool)> {
    visit.page.view_state.has_reduced_motion = true;
    visit.begin(lesson, 0, 0);
    let mut seen = Vec::new();
    while visit.card().next_lesson.is_none() {
        let course = visit.page.lesson_player.course().unwrap();
        seen.push((course.chapter_index() + 1, course.is_at_follow_up()));
        visit.play(NEXT);
    }
    seen.dedup();
    seen
}

#[test]
fn only_a_student_who_has_finished_the_story_skips_what_repeats_it() {
    let mut student = Visit::new("");
    student.browser.set_item(FINISHED_LESSONS_KEY, Some("invent-raft"));
    let mut skipped = Vec::new();
    for lesson in ["who-leads", "log-repair", "what-a-node-knows", "no-answer"] {
        let (own, all) = (chapters_seen(&mut student, lesson), chapters_seen(&mut Visit::new(""), lesson));
        skipped.push(all.into_iter().filter(|place| !own.contains(place)).collect::<Vec<_>>());
        assert_ne!(student.record().step_status(lesson), LessonStatus::New);
    }
    assert_eq!(skipped, [vec![(4, false), (4, true), (5, false)], vec![], vec![], vec![(3, true)]]);
}

#[test]
fn the_outline_states_a_result_only_after_the_chapter_that_establishes_it() {
    let mut visit = Visit::new("");
    visit.page.view_state.has_reduced_motion = true;
    visit.begin("safety-argument", 0, 0);
    let mut results = Vec::new();
    while visit.page.lesson_player.course().unwrap().ordering().is_none() {
        let count =
            outline(visit.page.context()).unwrap().iter().filter(|line| line.state == LineState::Established).count();
        if results.last().is_none_or(|&(_, last)| last != count) {
            assert!(count == 0 || !visit.page.lesson_player.course().unwrap().is_open());
            results.push((visit.card().progress.unwrap().0 + 1, count));
        }
        visit.play(NEXT);
    }
    assert_eq!(results, [(1, 0), (2, 3), (3, 4), (5, 6), (6, 7), (7, 8), (8, 10), (9, 11)]);
}

#[test]
fn the_folded_outline_shows_the_question_of_the_current_chapter() {
    for (chapter, question) in [(4, "Could node 3 lose the entry?"), (7, "What if node 5’s last term is later?")] {
        let mut visit = Visit::new("");
        visit.begin("safety-argument", chapter, 0);
        assert_eq!(current_text(&outline(visit.page.context()).unwrap()), Some(question));
    }
}

#[test]
fn the_steps_of_the_argument_are_accepted_only_in_their_order() {
    let mut visit = Visit::new("");
    visit.begin("safety-argument", 8, 0);
    visit.advance_until(|visit| visit.page.lesson_player.course().unwrap().ordering().is_some());
    for (placed, start) in
        ["Take the first", "One of its voters", "The leader’s log", "If their", "Otherwise", "Either way"]
            .into_iter()
            .enumerate()
    {
        let (right, wrong): (Vec<_>, Vec<_>) =
            visit.card().choices.into_iter().partition(|choice| choice.text.starts_with(start));
        assert_eq!((wrong.len(), outline(visit.page.context()).unwrap().len()), (5 - placed, placed));
        for rule_change in wrong {
            visit.play(rule_change.effect);
            assert!(visit.card().correction.is_some_and(|text| !text.is_empty()) && !visit.is_solved());
        }
        visit.play(right[0].effect.clone());
        assert_eq!(visit.card().correction, None);
    }
    assert!(visit.is_solved());
}

#[test]
fn a_step_during_an_open_question_shows_the_answer() {
    for lesson in LESSONS.iter().filter(|lesson| lesson.is_listed()) {
        for chapter in 0..lesson.chapters.len() {
            let mut visit = Visit::new("");
            visit.page.view_state.has_reduced_motion = true;
            visit.begin(&lesson.name, chapter, 0);
            visit.send(Effect::SkipBeats);
            if visit.page.lesson_player.course().is_some_and(Course::has_question) {
                visit.send(Effect::Playback(PlaybackMsg::Step { is_event: false }));
                let given = visit.page.lesson_player.course().unwrap().response();
                assert_eq!(given, Some(StudentResponse::ShowMe), "{} {chapter}", lesson.name);
            }
        }
    }
}

#[test]
fn a_read_that_is_not_stale_is_explained() {
    let read = || Effect::Act(ClusterAction::Read);
    let mut visit = Visit::new("");
    visit.begin("leader-reads", 4, 0);
    visit.play(read());
    assert!(visit.card().text.plain(&[]).ends_with("The read returned 1, which is still the latest committed value."));

    visit.play(Effect::Challenge(ChallengeMsg::Retry));
    visit.play(Effect::Act(ClusterAction::TimeOut(node(2))));
    visit.send(Effect::perform([Command::Append { replica: node(2), key: 0, value: 2, count: 1 }]));
    visit.play(read());
    let text = visit.card().text.plain(&[]);
    assert!(
        text.ends_with("The read returned 1, but it began before the write of 2 was committed, so that is allowed."),
        "{text}"
    );
    assert!(visit.receipts()[0].contains("read: x = 1"));
}
