//! The page without a browser: the open run, the state that persists between visits, and the effects of actions.

use crate::environment::Storage;
use crate::seeds::{is_quick, sample};
use crate::storage::tab::begin_run;
use raftwerk::lesson::{self, Lesson, LessonStart, LessonWording, Stage, StudentResponse};
use raftwerk::page::acts::{ClusterAction, Selected, commands, menu};
use raftwerk::page::hunting::{HuntMsg, SearchOptions, Task, work};
use raftwerk::page::look::{Panel, ViewMsg};
use raftwerk::page::outside::{PageEnvironment, Slot};
use raftwerk::page::runs::{self, RunsMsg};
use raftwerk::page::school::LessonMsg;
use raftwerk::page::time::{Pace, TimeMsg};
use raftwerk::page::traced::TraceMsg;
use raftwerk::page::{BranchMsg, Msg, Page, Redraw};
use raftwerk::raft::{ReplicaId, ReplicaSet};
use raftwerk::scenario::{Chapter, Run, link};
use raftwerk::session::Session;
use raftwerk::sim::{Property, client_id};
use raftwerk::text::Notice;
use raftwerk::view::narration::narration;

/// Lets real time pass until something is so.
fn until(page: &mut Page, environment: &mut Storage, what: &str, is_so: impl Fn(&Page) -> bool) {
    for _ in 0..10_000 {
        if is_so(page) {
            return;
        }
        page.update(Msg::Tick(16.0), 10, environment);
    }
    panic!("{what}: not within 160 s");
}

fn leader(page: &Page) -> Option<ReplicaId> {
    page.session()?.leader().map(|(id, _)| id)
}

fn elected(environment: &mut Storage) -> Page {
    let mut page = Page::new("", environment);
    page.update(Msg::Time(TimeMsg::PlayPause), 0, environment);
    until(&mut page, environment, "a leader", |page| leader(page).is_some());
    page.update(Msg::Time(TimeMsg::PlayPause), 0, environment);
    page
}

fn moment(page: &Page) -> String {
    page.session().expect("a run").run().to_link()
}

#[test]
fn a_programs_partition_drops_no_message() {
    let isolate = ClusterAction::CutOff { nodes: ReplicaSet::only(ReplicaId(0)), with_client: false };
    for msg in [Msg::Act(isolate), Msg::Do(commands(&Session::newcomer(), isolate))] {
        let environment = &mut Storage::default();
        let mut page = Page::new("", environment);
        page.update(Msg::Act(ClusterAction::TimeOut(ReplicaId(0))), 0, environment);
        page.update(msg, 0, environment);
        let sim = page.session().expect("a run").sim();
        assert_eq!(sim.flights().filter(|(key, _)| sim.is_blocked(key.from, key.to)).count(), 4);
    }
}

#[test]
fn a_new_visit_restores_the_previous_run() {
    let mut environment = Storage::default();
    let here = moment(&elected(&mut environment));
    assert_eq!(moment(&Page::new("", &mut environment)), here);
}

#[test]
fn a_storage_failure_is_reported_once() {
    let mut environment = Storage { is_full: true, ..Storage::default() };
    let mut page = Page::new("", &mut environment);
    page.update(Msg::Act(ClusterAction::Crash(ReplicaId(1))), 0, &mut environment);
    page.update(Msg::Leave, 0, &mut environment);
    assert_eq!(page.notice, Some(Notice::NotKept));
    page.update(Msg::Time(TimeMsg::Step { is_event: true }), 0, &mut environment);
    page.update(Msg::Leave, 0, &mut environment);
    assert_eq!(page.notice, None);
}

#[test]
fn opening_another_link_resets_playback_the_notice_and_the_panel() {
    let mut environment = Storage::default();
    let other = Run::newcomer().at_start(9).to_link();
    let mut page = Page::new(&other, &mut environment);
    page.update(Msg::Time(TimeMsg::Pace(Pace::Fast)), 0, &mut environment);
    page.update(Msg::Time(TimeMsg::PlayPause), 0, &mut environment);
    page.update(Msg::Tell(Notice::NothingLeft), 0, &mut environment);
    page.update(Msg::Look(ViewMsg::Show(Panel::Safety)), 0, &mut environment);
    page.update(Msg::Runs(RunsMsg::Address(Run::newcomer().to_link())), 0, &mut environment);
    assert_eq!((page.time.pace(), page.time.is_going()), (Pace::Flowing, false));
    assert_eq!((page.notice.clone(), page.look.panel), (None, Panel::Narration));
}

#[test]
fn a_linked_run_is_saved_only_after_an_action_and_the_users_own_run_is_kept() {
    let mut environment = Storage::default();
    let own = moment(&elected(&mut environment));
    let guest = Run::newcomer().at_start(9).resized(3).to_link();
    let mut page = Page::new(&guest, &mut environment);
    assert!(page.runs.is_guest());
    page.update(Msg::Leave, 0, &mut environment);
    assert_eq!(environment.read(Slot::Run), Some(own.clone()), "looking keeps nothing");
    page.update(Msg::Act(ClusterAction::Crash(ReplicaId(1))), 0, &mut environment);
    assert!(!page.runs.is_guest());
    let mut saved = page.runs.saved(&environment).into_iter().filter_map(|run| run.record);
    assert!(saved.any(|run| Run::from(run).to_link() == own), "the user's own run is among the saved runs");
}

#[test]
fn an_invalid_link_shows_only_its_error_and_an_invalid_file_changes_nothing() {
    let mut environment = Storage::default();
    let mut page = elected(&mut environment);
    let own = moment(&page);
    page.update(Msg::Runs(RunsMsg::Given("{".into())), 0, &mut environment);
    assert!(matches!(page.notice, Some(Notice::CannotOpen(_))));
    assert_eq!(moment(&page), own);
    page.update(Msg::Runs(RunsMsg::Address("1.AAAA".into())), 0, &mut environment);
    assert!(matches!(page.runs.run(), runs::Run::Bad(_)) && page.session().is_none());
    page.update(Msg::Runs(RunsMsg::Back), 0, &mut environment);
    assert_eq!(moment(&page), own);
}

#[test]
fn playback_pauses_while_a_menu_is_open_and_resumes_after_an_action() {
    let mut environment = Storage::default();
    let mut page = elected(&mut environment);
    let leader = leader(&page).expect("just elected");
    page.update(Msg::Time(TimeMsg::PlayPause), 0, &mut environment);
    assert!(page.is_moving());
    page.update(Msg::Look(ViewMsg::Choose(Some(Selected::Node(leader)))), 0, &mut environment);
    assert!(!page.is_moving());
    assert_eq!(page.update(Msg::Tick(16.0), 0, &mut environment), Redraw::Nothing);
    page.update(Msg::Act(ClusterAction::Crash(leader)), 0, &mut environment);
    assert!(page.is_moving(), "as before");
    until(&mut page, &mut environment, "the next leader", |page| {
        page.session().is_some_and(|it| it.leader().is_some())
    });
}

#[test]
fn an_action_in_the_past_keeps_the_old_branch_and_switching_returns_to_it() {
    let mut environment = Storage::default();
    let mut page = elected(&mut environment);
    let own = moment(&page);
    page.update(Msg::Time(TimeMsg::GoToStep(2)), 0, &mut environment);
    page.update(Msg::Act(ClusterAction::Crash(ReplicaId(0))), 0, &mut environment);
    let Some(Notice::OtherFuture(before)) = page.notice else { panic!("{:?}", page.notice) };
    assert_eq!(page.session().map(|session| session.branches().len()), Some(2));
    page.update(Msg::Futures(BranchMsg::Switch(before)), 0, &mut environment);
    page.update(Msg::Time(TimeMsg::GoToStep(u64::MAX)), 0, &mut environment);
    assert_eq!(moment(&page), own);
}

#[test]
fn reconnecting_each_isolated_node_heals_the_partition() {
    let mut environment = Storage::default();
    let mut page = elected(&mut environment);
    let cut = ClusterAction::CutOff { nodes: [1, 2].map(ReplicaId).into_iter().collect(), with_client: true };
    page.update(Msg::Act(cut), 0, &mut environment);
    let groups = page.session().expect("a run").sim().groups();
    let [home, away] = [0, 1].map(|node| groups.of(ReplicaId(node)));
    assert!(home != away && groups.of(client_id(0)) == away, "the client was cut off with nodes 2 and 3");
    for node in [1, 2].map(ReplicaId) {
        let session = page.session().expect("a run");
        let all = menu(session, Selected::Node(node)).expect("its menu").rows;
        assert!(all.iter().any(|row| row.text == "Connect to node 1"), "{all:?}");
        page.update(Msg::Act(ClusterAction::Join { node, with: ReplicaId(0) }), 0, &mut environment);
    }
    assert!(page.session().is_some_and(|session| session.sim().is_whole()));
}

#[test]
fn each_side_that_a_node_can_join_has_its_own_key() {
    let mut environment = Storage::default();
    let mut page = elected(&mut environment);
    for node in [1, 2].map(ReplicaId) {
        let isolate = ClusterAction::CutOff { nodes: ReplicaSet::only(node), with_client: false };
        page.update(Msg::Act(isolate), 0, &mut environment);
    }
    let rows = menu(page.session().expect("a run"), Selected::Node(ReplicaId(1))).expect("its menu").rows;
    let keys: String = rows.iter().filter(|row| row.text.starts_with("Connect to")).map(|row| row.letter).collect();
    assert_eq!(keys, "IJ");
}

#[test]
fn a_run_too_large_for_a_link_does_not_replace_the_saved_run() {
    let mut environment = Storage::default();
    let before = moment(&elected(&mut environment));
    // Text that cannot be packed: each letter depends on all before it.
    let mut state = 1_u32;
    let mut letter = || {
        state = state.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
        char::from_u32(0x4e00 + (state >> 19)).expect("a letter")
    };
    let chapter =
        |_| Chapter { position: 0, text: (0..1_200).map(|_| letter()).collect(), choices: Vec::new(), right: None };
    let mut run = Run::newcomer();
    run.chapters = (0..1_000).map(chapter).collect();
    assert!(run.to_link().len() > link::FRAGMENT_MAX);
    let mut page = Page::new("", &mut environment);
    page.update(begin_run(run), 0, &mut environment);
    page.update(Msg::Leave, 0, &mut environment);
    assert_eq!(page.session().expect("it is shown").base().chapters.len(), 1_000);
    let next = Page::new("", &mut environment);
    assert_eq!((moment(&next), &next.notice), (before, &None), "the next visit finds the run before it");
}

#[test]
fn a_hunt_finds_the_violation_of_a_disabled_rule_and_explains_each_action() {
    let mut environment = Storage::default();
    let mut page = Page::new("", &mut environment);
    page.update(Msg::Look(ViewMsg::Show(Panel::Hunt)), 0, &mut environment);
    let wish = SearchOptions { off: Some("one_vote"), ..SearchOptions::default() };
    page.update(Msg::Hunt(HuntMsg::Wish(wish)), 0, &mut environment);
    page.update(Msg::Hunt(HuntMsg::Go(1, 0.0)), 0, &mut environment);
    assert!(page.hunting.is_going());
    // What the worker does, here.
    let task: Task = serde_json::from_str(&environment.task).expect("a task");
    let mut now_ms = 0.0;
    let mut tell = |news| {
        now_ms += 50.0;
        let news = serde_json::to_string(&news).expect("plain data");
        page.update(Msg::Hunt(HuntMsg::News(news, now_ms)), 0, &mut environment);
    };
    work(&task, &mut tell).expect("a good task");
    assert!(!page.hunting.is_going());
    let counterexample = page.hunting.catch.clone().expect("two leaders in one term");
    assert!(counterexample.says.contains("two leaders"), "{}", counterexample.says);
    assert!(counterexample.acts < 10 && counterexample.needs.len() == counterexample.acts, "{counterexample:?}");
    page.update(Msg::Runs(RunsMsg::Given(counterexample.run)), 0, &mut environment);
    let session = page.session().expect("the run that was found");
    assert_eq!(session.sim().violations()[0].property, Property::ElectionSafety);
}

#[test]
fn a_hunt_ends_when_it_is_stopped_or_its_panel_or_tab_is_hidden() {
    let mut environment = Storage::default();
    let mut page = Page::new("", &mut environment);
    let ends = [Msg::Hunt(HuntMsg::Stop), Msg::Look(ViewMsg::Show(Panel::Hunt)), Msg::Hidden(true)];
    for end in ends {
        page.update(Msg::Hidden(false), 0, &mut environment);
        page.update(Msg::Look(ViewMsg::Show(Panel::Hunt)), 0, &mut environment);
        page.update(Msg::Hunt(HuntMsg::Go(1, 0.0)), 0, &mut environment);
        assert!(page.hunting.is_going() && !environment.task.is_empty(), "before {end:?}");
        page.update(end.clone(), 0, &mut environment);
        assert!(!page.hunting.is_going() && environment.task.is_empty(), "after {end:?}");
        page.look.close();
    }
}

#[test]
fn actions_do_not_change_the_run_while_an_imported_log_is_open() {
    let mut environment = Storage::default();
    let mut page = elected(&mut environment);
    let own = moment(&page);
    let log = "{\"node\":1,\"term\":1}\n{\"node\":2,\"term\":1}";
    page.update(Msg::Runs(RunsMsg::Given(log.into())), 0, &mut environment);
    assert!(page.traced.is_some() && page.session().is_none());
    for msg in
        [Msg::Futures(BranchMsg::Undo), Msg::Act(ClusterAction::Crash(ReplicaId(0))), Msg::Time(TimeMsg::GoTo(0))]
    {
        page.update(msg, 0, &mut environment);
    }
    page.update(Msg::Trace(TraceMsg::Close), 0, &mut environment);
    assert_eq!(moment(&page), own);
    // A run that is wrong somewhere is no log, whatever stands before it.
    page.update(Msg::Runs(RunsMsg::Given("\n{\n  \"format\": 1,\n  \"protocl\": 2\n}".into())), 0, &mut environment);
    assert!(page.traced.is_none() && matches!(page.notice, Some(Notice::CannotOpen(_))), "{:?}", page.notice);
}

fn lessons() -> Vec<(Lesson, LessonWording)> {
    lesson::all(include_str!("../../lessons/all.json"), include_str!("../../lessons/en.json")).expect("good files")
}

/// The message that begins a lesson.
fn begin(name: &str) -> Msg {
    let files = lessons().into_iter().find(|(lesson, _)| lesson.name == name).expect("a lesson");
    Msg::School(LessonMsg::Begin(Box::new(files), LessonStart::default()))
}

/// Time that simply went on would leave the lesson behind, and its answer would change under the reader's eyes.
#[test]
fn play_continues_a_lesson_to_its_next_chapter() {
    let mut environment = Storage::default();
    let mut page = Page::new("", &mut environment);
    page.update(begin("two-leaders"), 0, &mut environment);
    let at = |page: &Page| page.school.course().map(|course| (course.place().0, course.stage(), course.outcome()));
    page.update(Msg::School(LessonMsg::Guess(StudentResponse::Choice(2))), 0, &mut environment);
    until(&mut page, &mut environment, "the answer", |page| !page.time.is_going());
    let two = StudentResponse::Choice(2);
    assert_eq!(at(&page), Some((0, Stage::Shown(two), (Some(two), true))));
    page.update(Msg::Time(TimeMsg::Step { is_event: false }), 0, &mut environment);
    until(&mut page, &mut environment, "the next moment", |page| !page.time.is_going());
    assert_eq!(at(&page), Some((0, Stage::Shown(two), (Some(two), true))), "the answer stays while time goes on");
    page.update(Msg::Time(TimeMsg::PlayPause), 0, &mut environment);
    until(&mut page, &mut environment, "the next chapter", |page| !page.time.is_going());
    assert_eq!(at(&page).map(|it| (it.0, it.1)), Some((1, Stage::Told)));
}

/// Whoever pauses on the way to a chapter has not read it yet: *Play* does not skip it, nor answer its question.
#[test]
fn play_after_a_pause_leads_to_the_same_chapter() {
    let mut environment = Storage::default();
    let mut page = Page::new("", &mut environment);
    page.update(begin("two-leaders"), 0, &mut environment);
    page.update(Msg::School(LessonMsg::Guess(StudentResponse::Choice(2))), 0, &mut environment);
    until(&mut page, &mut environment, "the answer", |page| !page.time.is_going());
    page.update(Msg::School(LessonMsg::Next), 0, &mut environment);
    page.update(Msg::Time(TimeMsg::PlayPause), 0, &mut environment);
    assert!(!page.time.is_going(), "it is paused on the way");
    page.update(Msg::Time(TimeMsg::PlayPause), 0, &mut environment);
    until(&mut page, &mut environment, "the next chapter", |page| !page.time.is_going());
    let at = page.school.course().map(|course| (course.place().0, course.stage()));
    assert_eq!(at, Some((1, Stage::Told)));
}

#[test]
fn leaving_a_lesson_discards_its_remaining_scripted_actions() {
    let mut environment = Storage::default();
    let mut page = Page::new("", &mut environment);
    page.update(begin("who-leads"), 0, &mut environment);
    assert!(page.session().expect("a run").has_future());
    page.update(Msg::School(LessonMsg::Leave), 0, &mut environment);
    assert!(!page.session().expect("a run").has_future());
}

#[test]
fn a_notice_stays_until_the_next_user_input() {
    let mut environment = Storage::default();
    let mut page = elected(&mut environment);
    page.update(Msg::Time(TimeMsg::PlayPause), 0, &mut environment);
    page.update(Msg::Tell(Notice::WasHidden), 0, &mut environment);
    let position = page.session().expect("a run").position();
    until(&mut page, &mut environment, "ten events more", |page| {
        page.session().is_some_and(|session| session.position() > position + 10)
    });
    assert_eq!(page.notice, Some(Notice::WasHidden));
    page.update(Msg::Time(TimeMsg::PlayPause), 0, &mut environment);
    assert_eq!(page.notice, None);
}

/// What the old leader had written alone is lost when the network is whole again. Who wonders where it went is told.
#[test]
fn after_a_partition_heals_the_narration_names_the_entries_that_the_old_leader_discards() {
    let mut environment = Storage::default();
    let mut page = elected(&mut environment);
    let old = leader(&page).expect("a leader");
    let alone = ClusterAction::CutOff { nodes: ReplicaSet::only(old), with_client: false };
    page.update(Msg::Act(alone), 0, &mut environment);
    page.update(Msg::Act(ClusterAction::WriteHere(old)), 0, &mut environment);
    page.update(Msg::Time(TimeMsg::PlayPause), 0, &mut environment);
    until(&mut page, &mut environment, "another leader", |page| leader(page).is_some_and(|id| id != old));
    let new = leader(&page).expect("a leader");
    page.update(Msg::Act(ClusterAction::WriteHere(new)), 0, &mut environment);
    page.update(Msg::Act(ClusterAction::HEAL), 0, &mut environment);
    let told = |says: &str| {
        let says = says.to_owned();
        let brief = |session: &Session| narration(session, false).brief.plain(session.names());
        move |page: &Page| page.session().is_some_and(|session| brief(session) == says)
    };
    let [old, new] = [old, new].map(|id| id.0 + 1);
    until(&mut page, &mut environment, "who is deposed", told(&format!("Node {old} steps down and is now in term 2.")));
    let loss = format!("Node {old} deletes entries that conflict with the log of its leader, node {new}.");
    until(&mut page, &mut environment, "what is lost", told(&loss));
}

/// Whoever only presses the one button sees each answer where the lesson's run gives it, also beyond a broken promise.
#[test]
fn a_played_lesson_shows_the_answers_that_its_runs_produce() {
    let (mut environment, mut answers) = (Storage::default(), 0);
    for (lesson, _) in sample(lessons().iter().filter(|(lesson, _)| !lesson.chapters.is_empty())) {
        let name = &lesson.name;
        let mut page = Page::new("", &mut environment);
        page.update(begin(name), 0, &mut environment);
        while let Some(course) = page.school.course() {
            let chapter = course.place().0;
            let truth = course.answer(chapter).filter(|_| matches!(course.stage(), Stage::Shown(_)));
            if let Some(truth) = truth {
                assert_eq!(course.outcome().0, Some(truth), "{name:?}, chapter {chapter}");
                answers += 1;
            }
            page.update(Msg::School(LessonMsg::Next), 0, &mut environment);
            until(&mut page, &mut environment, "the end of the chapter", |page| {
                page.school.course().is_none() || !page.time.is_going()
            });
        }
    }
    assert!(answers > if is_quick() { 5 } else { 40 }, "{answers} answers");
}

/// What a class gets of a lesson belongs to the lesson's run: in a cluster of one's own it would be a link to something else.
#[test]
fn a_new_cluster_does_not_offer_the_previous_lesson_for_sharing() {
    let mut environment = Storage::default();
    let mut page = Page::new("", &mut environment);
    page.update(begin("two-leaders"), 0, &mut environment);
    page.update(Msg::School(LessonMsg::Leave), 0, &mut environment);
    assert!(page.school.latest().is_some(), "its run is still there");
    page.update(begin_run(Run::newcomer()), 0, &mut environment);
    assert!(page.school.latest().is_none() && page.school.has_left());
    page.update(Msg::School(LessonMsg::Resume), 0, &mut environment);
    assert!(page.school.latest().is_some());
}

/// Whoever does not see the fuses and the water hears of them, under the names that the nodes have.
#[test]
fn a_nodes_hint_states_its_election_timeout_and_its_side_of_a_partition() {
    let mut environment = Storage::default();
    let mut page = Page::new("", &mut environment);
    let mut run = Run::newcomer().resized(3);
    run.names = ["Ada", "Bo", "Cy"].map(str::to_owned).into();
    page.update(begin_run(run), 0, &mut environment);
    let hint = |page: &Page, place: usize| page.scene.as_ref().expect("a stage").nodes[place].hint.clone();
    let patience = hint(&page, 0);
    assert!(patience.starts_with("times out at ") && patience.ends_with(" s"), "{patience}");
    let alone = ClusterAction::CutOff { nodes: ReplicaSet::only(ReplicaId(0)), with_client: false };
    page.update(Msg::Act(alone), 0, &mut environment);
    assert_eq!(hint(&page, 0), format!("{patience}, partition side: Ada"));
    assert!(hint(&page, 1).ends_with(", partition side: Bo, Cy"), "{}", hint(&page, 1));
}
