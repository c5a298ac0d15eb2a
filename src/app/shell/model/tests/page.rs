//! The page without a browser: the open run, the state that persists between visits, and the effects of actions.

use crate::app::common::model::route::Screen;
use crate::app::common::model::test_storage::{Origin, Storage};
use crate::app::places::check_logs::model::state::CheckLogsMsg;
use crate::app::places::what_if::model::find_violation::{FindViolationMsg, SearchOptions};
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::page::Page;
use crate::app::shell::model::tests::Visit;
use crate::app::shell::model::tests::lessons::LESSONS;
use crate::app::shell::model::tests::visit::begin_run;
use crate::app::stage::cluster::model::actions::{ClusterAction, Selected};
use crate::app::stage::playback::model::player::{Pace, PlaybackMsg};
use crate::app::stage::run::model::branch_message::BranchMsg;
use crate::app::stage::run::model::effect::{Effect, Redraw};
use crate::app::stage::run::model::lesson_player::LessonMsg;
use crate::app::stage::run::model::possible_actions::possible_actions;
use crate::app::stage::run::model::view_state::{Overlay, ViewMsg};
use crate::app::stage::saved_runs::model::current;
use crate::app::stage::saved_runs::model::current::RunsMsg;
use crate::lesson::{LessonStart, Stage, StudentResponse};
use crate::raft::{ReplicaId, ReplicaSet, Rule};
use crate::report::narration::summary::narration;
use crate::report::needs::action_explanations;
use crate::scenario::{Chapter, Run, link};
use crate::seeds::{is_quick, sample};
use crate::session::Session;
use crate::sim::{Property, client_id};
use crate::text::Notice;

impl Visit {
    /// Plays frames until a condition holds.
    fn tick_until(&mut self, what: &str, holds: impl Fn(&Page) -> bool) {
        for _ in 0..10_000 {
            if holds(&self.page) {
                return;
            }
            self.page.handle(PageMsg::Tick(16.0), /* narration_word_count */ 10, &mut self.browser);
        }
        panic!("{what}: not within 160 s");
    }
}

fn leader(page: &Page) -> Option<ReplicaId> {
    page.session()?.leader().map(|(id, _)| id)
}

fn elected() -> Visit {
    let mut visit = Visit::new("");
    visit.send(Effect::Playback(PlaybackMsg::PlayPause));
    visit.tick_until("a leader", |page| leader(page).is_some());
    visit.send(Effect::Playback(PlaybackMsg::PlayPause));
    visit
}

fn moment(page: &Page) -> String {
    page.session().expect("a run").run().to_link()
}

#[test]
fn a_new_visit_restores_the_previous_run() {
    let visit = elected();
    assert_eq!(moment(&Visit::with(&visit.browser.local).page), moment(&visit.page));
}

#[test]
fn a_storage_failure_is_reported_once() {
    let mut visit = Visit::open(Storage { is_full: true, ..Storage::default() }, "");
    visit.send(Effect::Act(ClusterAction::Crash(ReplicaId(1))));
    visit.send(PageMsg::Unload);
    assert_eq!(visit.page.notice, Some(Notice::NotKept));
    visit.send(Effect::Playback(PlaybackMsg::Step { is_event: true }));
    visit.send(PageMsg::Unload);
    assert_eq!(visit.page.notice, None);
}

#[test]
fn opening_another_link_resets_playback_the_notice_and_the_panel() {
    let other = Run::newcomer().at_start(9).to_link();
    let mut visit = Visit::new(&other);
    visit.send(Effect::Playback(PlaybackMsg::Pace(Pace::Fast)));
    visit.send(Effect::Playback(PlaybackMsg::PlayPause));
    visit.send(Effect::Notify(Notice::NothingLeft));
    visit.send(Effect::Toggle(Overlay::Branches));
    visit.send(Effect::Runs(RunsMsg::Address(Run::newcomer().to_link())));
    assert_eq!((visit.page.playback.pace(), visit.page.playback.is_active()), (Pace::Flowing, false));
    assert_eq!((visit.page.notice.clone(), visit.page.view_state.overlay()), (None, Overlay::None));
}

#[test]
fn a_linked_run_is_saved_only_after_an_action_and_the_users_own_run_is_kept() {
    let first_visit = elected();
    let own = moment(&first_visit.page);
    let guest = Run::newcomer().at_start(9).resized(3).to_link();
    let mut visit = Visit::at(&first_visit.browser.local, &guest);
    assert!(visit.page.runs.is_guest());
    visit.send(PageMsg::Unload);
    assert_eq!(moment(&Visit::with(&visit.browser.local).page), own, "looking keeps nothing");
    visit.send(Effect::Act(ClusterAction::Crash(ReplicaId(1))));
    assert!(!visit.page.runs.is_guest());
    let mut saved = visit.page.runs.saved(&visit.browser).into_iter().filter_map(|run| run.run);
    assert!(saved.any(|run| run.to_link() == own), "the user's own run is among the saved runs");
}

#[test]
fn an_invalid_link_shows_only_its_error_and_an_invalid_file_changes_nothing() {
    let mut visit = elected();
    let own = moment(&visit.page);
    visit.send(Effect::Runs(RunsMsg::OpenText("{".into())));
    assert!(matches!(visit.page.notice, Some(Notice::CannotOpen(_))));
    assert_eq!(moment(&visit.page), own);
    visit.send(Effect::Runs(RunsMsg::Address("1.AAAA".into())));
    assert!(matches!(visit.page.runs.current(), current::CurrentRun::InvalidLink(_)) && visit.page.session().is_none());
    visit.send(Effect::Runs(RunsMsg::Back));
    assert_eq!(moment(&visit.page), own);
}

#[test]
fn playback_pauses_while_a_menu_is_open_and_resumes_after_an_action() {
    let mut visit = elected();
    let leader = leader(&visit.page).expect("just elected");
    visit.send(Effect::Playback(PlaybackMsg::PlayPause));
    assert!(visit.page.is_moving());
    visit.send(Effect::View(ViewMsg::Select(Some(Selected::Node(leader)))));
    assert!(!visit.page.is_moving());
    assert_eq!(visit.send(PageMsg::Tick(16.0)), Redraw::Nothing);
    visit.send(Effect::Act(ClusterAction::Crash(leader)));
    assert!(visit.page.is_moving(), "as before");
    visit.tick_until("the next leader", |page| page.session().is_some_and(|it| it.leader().is_some()));
}

#[test]
fn an_action_in_the_past_keeps_the_old_branch_and_switching_returns_to_it() {
    let mut visit = elected();
    let own = moment(&visit.page);
    visit.send(Effect::Playback(PlaybackMsg::GoToStep(2)));
    visit.send(Effect::Act(ClusterAction::Crash(ReplicaId(0))));
    let Some(Notice::OtherFuture(before)) = visit.page.notice else { panic!("{:?}", visit.page.notice) };
    assert_eq!(visit.page.session().map(|session| session.branches().len()), Some(2));
    visit.send(Effect::Branches(BranchMsg::Switch(before)));
    visit.send(Effect::Playback(PlaybackMsg::GoToStep(u64::MAX)));
    assert_eq!(moment(&visit.page), own);
}

#[test]
fn reconnecting_each_isolated_node_heals_the_partition() {
    let mut visit = elected();
    let cut = ClusterAction::Partition { nodes: [1, 2].map(ReplicaId).into_iter().collect(), with_client: true };
    visit.send(Effect::Act(cut));
    let groups = visit.page.session().expect("a run").sim().groups();
    let [home, away] = [0, 1].map(|node| groups.of(ReplicaId(node)));
    assert!(home != away && groups.of(client_id(0)) == away, "the client was cut off with nodes 2 and 3");
    for node in [1, 2].map(ReplicaId) {
        let session = visit.page.session().expect("a run");
        let all = possible_actions(session, Selected::Node(node));
        assert!(all.iter().any(|row| row.text == "Connect to node 1"), "{all:?}");
        visit.send(Effect::Act(ClusterAction::Join { node, with: ReplicaId(0) }));
    }
    assert!(visit.page.session().is_some_and(|session| session.sim().is_whole()));
}

#[test]
fn each_side_that_a_node_can_join_has_its_own_key() {
    let mut visit = elected();
    for node in [1, 2].map(ReplicaId) {
        let isolate = ClusterAction::Partition { nodes: ReplicaSet::only(node), with_client: false };
        visit.send(Effect::Act(isolate));
    }
    let rows = possible_actions(visit.session(), Selected::Node(ReplicaId(1)));
    let keys: String =
        rows.iter().filter(|row| row.text.starts_with("Connect to")).filter_map(|row| row.shortcut_key).collect();
    assert_eq!(keys, "IJ");
}

#[test]
fn a_run_too_large_for_a_link_does_not_replace_the_saved_run() {
    let mut visit = elected();
    let before = moment(&visit.page);
    // Text that cannot be packed: each letter depends on all before it.
    let mut state = 1_u32;
    let mut letter = || {
        state = state.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
        char::from_u32(0x4e00 + (state >> 19)).expect("a letter")
    };
    let chapter = |_| Chapter { position: 0, text: (0..1_200).map(|_| letter()).collect(), ..Chapter::default() };
    let mut run = Run::newcomer();
    run.chapters = (0..1_000).map(chapter).collect();
    assert!(run.to_link().len() > link::FRAGMENT_MAX);
    visit.reload();
    visit.send(begin_run(run));
    visit.send(PageMsg::Unload);
    assert_eq!(visit.page.session().expect("it is shown").base().chapters.len(), 1_000);
    let next = Visit::with(&visit.browser.local).page;
    assert_eq!((moment(&next), &next.notice), (before, &None), "the next visit finds the run before it");
}

#[test]
fn a_hunt_finds_the_violation_of_a_disabled_rule_and_explains_each_action() {
    let mut visit = Visit::new("");
    visit.send(Effect::Toggle(Overlay::Screen(Screen::WhatIf)));
    let wish = SearchOptions { rule_change: Some(Rule::OneVote.into()), ..SearchOptions::default() };
    visit.send(PageMsg::FindViolation(FindViolationMsg::SetOptions(wish)));
    visit.send(PageMsg::FindViolation(FindViolationMsg::Start(1, 0.0)));
    assert!(visit.page.violation_search.is_running());
    visit.run_worker();
    assert!(!visit.page.violation_search.is_running());
    let counterexample = visit.page.violation_search.counterexample.clone().expect("two leaders in one term");
    assert!(counterexample.description.contains("two leaders"), "{}", counterexample.description);
    assert!(counterexample.action_count < 10, "{counterexample:?}");
    visit.send(Effect::Runs(RunsMsg::OpenText(counterexample.link)));
    let session = visit.page.session().expect("the run that was found");
    assert_eq!(session.sim().violations()[0].property, Property::ElectionSafety);
    assert_eq!(action_explanations(session).len(), counterexample.action_count);
}

#[test]
fn a_hunt_ends_when_it_is_stopped_or_its_panel_or_tab_is_hidden() {
    let mut visit = Visit::new("");
    let ends = [
        PageMsg::FindViolation(FindViolationMsg::Stop),
        Effect::Toggle(Overlay::Screen(Screen::WhatIf)).into(),
        PageMsg::TabHidden(true),
    ];
    for end in ends {
        visit.send(PageMsg::TabHidden(false));
        visit.send(Effect::Toggle(Overlay::Screen(Screen::WhatIf)));
        visit.send(PageMsg::FindViolation(FindViolationMsg::Start(1, 0.0)));
        assert!(
            visit.page.violation_search.is_running() && !visit.browser.worker_task.borrow().is_empty(),
            "before {end:?}"
        );
        visit.send(end.clone());
        assert!(
            !visit.page.violation_search.is_running() && visit.browser.worker_task.borrow().is_empty(),
            "after {end:?}"
        );
        visit.page.view_state.close();
    }
}

#[test]
fn actions_do_not_change_the_run_while_an_imported_log_is_open() {
    let mut visit = elected();
    let own = moment(&visit.page);
    let log = "{\"node\":1,\"term\":1}\n{\"node\":2,\"term\":1}";
    visit.send(Effect::Runs(RunsMsg::OpenText(log.into())));
    assert!(visit.page.imported_logs.is_some() && visit.page.session().is_none());
    for msg in [
        Effect::Branches(BranchMsg::Undo),
        Effect::Act(ClusterAction::Crash(ReplicaId(0))),
        Effect::Playback(PlaybackMsg::GoTo(0)),
    ] {
        visit.send(msg);
    }
    visit.send(PageMsg::CheckLogs(CheckLogsMsg::Close));
    assert_eq!(moment(&visit.page), own);
    // A run that is wrong somewhere is no log, whatever stands before it.
    visit.send(Effect::Runs(RunsMsg::OpenText("\n{\n  \"format\": 1,\n  \"protocl\": 2\n}".into())));
    assert!(
        visit.page.imported_logs.is_none() && matches!(visit.page.notice, Some(Notice::CannotOpen(_))),
        "{:?}",
        visit.page.notice
    );
}

/// Time that simply went on would leave the lesson behind, and its answer would change under the reader's eyes.
#[test]
fn play_continues_a_lesson_to_its_next_chapter() {
    let mut visit = Visit::new("");
    visit.open_question("two-leaders", 0, 0);
    let at =
        |page: &Page| page.lesson_player.course().map(|course| (course.place().0, course.stage(), course.outcome()));
    visit.send(Effect::Lesson(LessonMsg::Guess(StudentResponse::Choice(2))));
    visit.finish_reading();
    let two = StudentResponse::Choice(2);
    assert_eq!(at(&visit.page), Some((0, Stage::Shown(two), (Some(two), true))));
    visit.send(Effect::Playback(PlaybackMsg::Step { is_event: false }));
    visit.tick_until("the next moment", |page| !page.playback.is_active());
    assert_eq!(at(&visit.page), Some((0, Stage::Shown(two), (Some(two), true))), "the answer stays while time goes on");
    visit.send(Effect::Playback(PlaybackMsg::PlayPause));
    visit.tick_until("the next chapter", |page| !page.playback.is_active());
    assert_eq!(at(&visit.page).map(|it| (it.0, it.1)), Some((1, Stage::Told)));
}

/// Whoever pauses on the way to a chapter has not read it yet: *Play* does not skip it, nor answer its question.
#[test]
fn play_after_a_pause_leads_to_the_same_chapter() {
    let mut visit = Visit::new("");
    visit.open_question("two-leaders", 0, 0);
    visit.send(Effect::Lesson(LessonMsg::Guess(StudentResponse::Choice(2))));
    visit.finish_reading();
    visit.send(Effect::Lesson(LessonMsg::Next));
    visit.send(Effect::Playback(PlaybackMsg::PlayPause));
    assert!(visit.page.playback.is_active() && visit.course().chapter_index() == 1);
    visit.send(Effect::Playback(PlaybackMsg::PlayPause));
    assert!(!visit.page.playback.is_active(), "it is paused on the way");
    visit.send(Effect::Playback(PlaybackMsg::PlayPause));
    visit.tick_until("the next chapter", |page| !page.playback.is_active());
    let at = visit.page.lesson_player.course().map(|course| (course.place().0, course.stage()));
    assert_eq!(at, Some((1, Stage::Told)));
}

#[test]
fn leaving_a_lesson_discards_its_remaining_scripted_actions() {
    let mut visit = Visit::new("");
    visit.start_lesson("who-leads", LessonStart::default());
    assert!(visit.page.session().expect("a run").has_future());
    visit.send(Effect::Lesson(LessonMsg::Leave));
    assert!(!visit.page.session().expect("a run").has_future());
}

#[test]
fn a_notice_stays_until_the_next_user_input() {
    let mut visit = elected();
    visit.send(Effect::Playback(PlaybackMsg::PlayPause));
    visit.send(Effect::Notify(Notice::WasHidden));
    let position = visit.page.session().expect("a run").position();
    visit
        .tick_until("ten events more", |page| page.session().is_some_and(|session| session.position() > position + 10));
    assert_eq!(visit.page.notice, Some(Notice::WasHidden));
    visit.send(Effect::Playback(PlaybackMsg::PlayPause));
    assert_eq!(visit.page.notice, None);
}

/// What the old leader had written alone is lost when the network is whole again. Who wonders where it went is told.
#[test]
fn after_a_partition_heals_the_narration_names_the_entries_that_the_old_leader_discards() {
    let mut visit = elected();
    let old = leader(&visit.page).expect("a leader");
    let alone = ClusterAction::Partition { nodes: ReplicaSet::only(old), with_client: false };
    visit.send(Effect::Act(alone));
    visit.send(Effect::Act(ClusterAction::WriteHere(old)));
    visit.send(Effect::Playback(PlaybackMsg::PlayPause));
    visit.tick_until("another leader", |page| leader(page).is_some_and(|id| id != old));
    let new = leader(&visit.page).expect("a leader");
    visit.send(Effect::Act(ClusterAction::WriteHere(new)));
    visit.send(Effect::Act(ClusterAction::Heal));
    let told = |says: &str| {
        let says = says.to_owned();
        let brief = |session: &Session| narration(session, false).brief.plain(session.names());
        move |page: &Page| page.session().is_some_and(|session| brief(session) == says)
    };
    let [old, new] = [old, new].map(|id| id.0 + 1);
    visit.tick_until("who is deposed", told(&format!("Node {old} steps down and is now in term 2.")));
    let loss = format!("Node {old} deletes entries that conflict with the log of its leader, node {new}.");
    visit.tick_until("what is lost", told(&loss));
}

/// Whoever only presses the one button sees each answer where the lesson's run gives it, also beyond a broken promise.
#[test]
fn a_played_lesson_shows_the_answers_that_its_runs_produce() {
    let (origin, mut answers) = (Origin::default(), 0);
    for lesson in sample(LESSONS.iter().filter(|lesson| !lesson.is_scenario())) {
        let name = &lesson.name;
        let mut visit = Visit::with(&origin);
        visit.start_lesson(name, LessonStart::default());
        while let Some(course) = visit.page.lesson_player.course() {
            let chapter = course.place().0;
            let shows_answer = matches!(course.stage(), Stage::Shown(_)) && !course.is_at_follow_up();
            if shows_answer && let Some(truth) = course.answer(chapter) {
                assert_eq!(course.outcome().0, Some(truth), "{name:?}, chapter {chapter}");
                answers += 1;
            }
            visit.send(Effect::Lesson(LessonMsg::Next));
            visit.tick_until("the end of the chapter", |page| {
                page.lesson_player.course().is_none() || !page.playback.is_active()
            });
        }
    }
    assert!(answers > if is_quick() { 5 } else { 40 }, "{answers} answers");
}

/// What a class gets of a lesson belongs to the lesson's run: in a cluster of one's own it would be a link to something else.
#[test]
fn a_new_cluster_does_not_offer_the_previous_lesson_for_sharing() {
    let mut visit = Visit::new("");
    visit.open_question("two-leaders", 0, 0);
    visit.send(Effect::Lesson(LessonMsg::Leave));
    assert!(visit.page.lesson_player.latest().is_some(), "its run is still there");
    visit.send(begin_run(Run::newcomer()));
    assert!(visit.page.lesson_player.latest().is_none() && visit.page.lesson_player.has_left());
    visit.send(Effect::Lesson(LessonMsg::Resume));
    assert!(visit.page.lesson_player.latest().is_some());
}

/// Whoever does not see the fuses and the water hears of them, under the names that the nodes have.
#[test]
fn a_nodes_hint_states_its_election_timeout_and_its_side_of_a_partition() {
    let mut visit = Visit::new("");
    let mut run = Run::newcomer().resized(3);
    run.names = ["Ada", "Bo", "Cy"].map(str::to_owned).into();
    visit.send(begin_run(run));
    let hint = |page: &Page, place: usize| page.scene.as_ref().expect("a stage").nodes[place].hint.clone();
    let patience = hint(&visit.page, 0);
    assert!(patience.starts_with("times out at ") && patience.ends_with(" s"), "{patience}");
    let alone = ClusterAction::Partition { nodes: ReplicaSet::only(ReplicaId(0)), with_client: false };
    visit.send(Effect::Act(alone));
    assert_eq!(hint(&visit.page, 0), format!("{patience}, partition side: Ada"));
    assert!(hint(&visit.page, 1).ends_with(", partition side: Bo, Cy"), "{}", hint(&visit.page, 1));
}
