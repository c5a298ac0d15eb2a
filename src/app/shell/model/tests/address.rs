//! The address bar and *Copy link* open what is on screen, in another browser.

use super::lessons::LESSONS;
use super::tab::{BrowserTab, PLACES, Random, STORY, Storage, run_link};
use crate::app::common::model::environment::PageEnvironment;
use crate::app::common::model::route::Screen;
use crate::app::panels::share::model::targets::{TARGET_FIELD, Target};
use crate::app::shell::model::app::address::ADDRESS_MAX;
use crate::app::shell::model::app::entry::Entry;
use crate::app::shell::model::app::history::{HistoryChange, IDLE_MS};
use crate::app::shell::model::app::{App, AppMsg, LessonDownload, LoadConditions};
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::shortcuts::{Key, Shortcut};
use crate::app::stage::cluster::model::actions::Selected;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::lesson_player::LessonMsg;
use crate::app::stage::run::model::view_state::{Overlay, ViewMsg};
use crate::app::stage::saved_runs::model::store;
use crate::lesson::walkthrough::Walkthrough;
use crate::lesson::{Stage, StudentResponse};
use crate::raft::ReplicaId;
use crate::seeds::seeds;
use crate::text::Notice;

const STEP: Effect = Effect::Playback(PlaybackMsg::Step { is_event: false });
const PAGE_DOWN: AppMsg = AppMsg::Key(Key::Shortcut(Shortcut::Page(true)));
/// Returns to a goal after the state editor has replaced the fragment of its link.
const GOAL_WITHOUT_FRAGMENT_SEED: u64 = 91;

fn lecture_link() -> String {
    let text =
        r#"{"raftwerk_walkthrough": 1, "title": "Lecture", "steps": [{"lesson": "who-leads"}, {"lesson": "timing"}]}"#;
    format!("#{}", Walkthrough::from_file(text).unwrap().unwrap().link().unwrap())
}

/// What the user sees, read without any route. In a chapter, it leaves out the user's own answer and attempt.
fn seen(tab: &BrowserTab) -> String {
    let page = tab.page();
    let content = match (&tab.app.place_states().practice_page, page.screen(), page.lesson_player.course()) {
        (Some(practice), ..) => format!("{practice:?}"),
        (_, Some(Screen::StateEditor), _) => format!("{:?}", page.shared_table()),
        (_, Some(screen), _) => format!("{screen:?}"),
        (.., Some(course)) => {
            let beat = page
                .lesson_player
                .unfinished_passage()
                .filter(|passage| !passage.is_answer)
                .map(|passage| passage.index);
            format!("{:?} {} {beat:?} {}", course.place(), course.is_at_follow_up(), course.words().asks)
        }
        (.., None) => format!("{} {} {:?}", tab.moment(), page.view_state.is_protocol_view, page.view_state.subject()),
    };
    format!("{}: {content}", tab.app.title())
}

fn act_at_random(tab: &mut BrowserTab, random: &mut Random, links: &[String]) {
    let node = tab.page().session().map_or(ReplicaId(0), |session| random.pick(&Vec::from_iter(session.sim().ids())));
    let shows_run = tab.app.shared_route().is_none() && tab.page().screen().is_none();
    match random.pick(if shows_run { &[0, 1, 2, 3, 4, 4, 4, 5, 6, 7, 8, 9, 10][..] } else { &[0, 1, 2] }) {
        0 => tab.go(random.pick(&PLACES)),
        1 => tab.follow(&random.pick(links)),
        2 if tab.index > 0 => tab.back(),
        2 => tab.reload(),
        3 => tab.send(STEP),
        4 => tab.send(PAGE_DOWN),
        5 => tab.send(Effect::SkipBeats),
        6 => tab.crash(node.0 + 1),
        7 => tab.send(Effect::View(ViewMsg::Select(Some(Selected::Node(node))))),
        8 => tab.send(Effect::View(ViewMsg::ToggleProtocolView)),
        9 => tab.send(Effect::Show(Overlay::STATE_EDITOR)),
        _ => tab.send(Effect::Playback(PlaybackMsg::PlayPause)),
    }
    for _ in 0..random.pick(&[0, 3, 40]) {
        tab.send(PageMsg::Tick(250.0));
    }
    if tab.page().is_moving() {
        tab.send(Effect::Playback(PlaybackMsg::PlayPause));
    }
}

#[test]
fn the_address_and_the_copied_link_open_what_is_on_screen() {
    let links = [
        "?lesson=two-leaders&chapter=2".into(),
        "?lesson=timing&variant=3".into(),
        "?lesson=invent-raft&chapter=11".into(),
        "?lesson=write-done&chapter=2".into(),
        "?practice=vote".into(),
        format!("#{}", run_link(2)),
        format!("?view=protocol#{}", run_link(3)),
        format!("?goal=no-majority#{}", run_link(2)),
        lecture_link(),
    ];
    let with_election = [&links[..], &["?election".into(), "?election".into()]].concat();
    let visits = seeds(60).map(|seed| (seed, &with_election[..])).chain([(GOAL_WITHOUT_FRAGMENT_SEED, &links[..])]);
    for (seed, links) in visits {
        let (mut tab, random, mut path) = (BrowserTab::sandbox(), &mut Random::new(seed), Vec::new());
        for _ in 0..25 {
            act_at_random(&mut tab, random, links);
            path.push(tab.address().to_owned());
            // The panel of a table has no choices, and its link is the table's own.
            let copied =
                tab.page().shared_table().map_or_else(|| tab.shared(), |table| format!("#{}", table.link().unwrap()));
            for link in [tab.address(), &copied] {
                let other = BrowserTab::open(link);
                assert_eq!(seen(&other), seen(&tab), "seed {seed}, {link}: {path:#?}");
                assert!(
                    other.page().lesson_player.course().is_none_or(|course| course.stage() == Stage::Told),
                    "{link}"
                );
            }
        }
    }
}

#[test]
fn a_link_from_a_lesson_reopens_its_question_also_for_a_student_who_has_answered_it() {
    let mut sender = BrowserTab::open("?lesson=two-leaders&chapter=2");
    sender.send(Effect::SkipBeats);
    let (link, question) = (sender.shared(), sender.moment());
    sender.play(Effect::Lesson(LessonMsg::Guess(StudentResponse::ShowMe)));
    assert_eq!((sender.shared(), sender.address()), (link.clone(), link.as_str()));
    for recipient in [BrowserTab::open(&link), sender.beside(&link)] {
        let lesson_player = &recipient.page().lesson_player;
        assert!(lesson_player.course().unwrap().has_question() && lesson_player.unfinished_passage().is_none());
        assert_eq!(recipient.moment(), question);
    }
}

#[test]
fn share_offers_the_users_run_after_an_action_in_a_task() {
    let mut tab = BrowserTab::open(&format!("?goal=no-majority#{}", run_link(2)));
    tab.send(Effect::Show(Overlay::Share));
    assert_eq!(tab.page().sharing().unwrap().targets, [Target::Goal]);
    tab.crash(1);
    assert_eq!(tab.page().sharing().unwrap().targets, [Target::Goal, Target::Attempt]);
    tab.send(PageMsg::SetField(TARGET_FIELD.into(), "1".into()));
    assert_eq!(tab.shared(), format!("#{}", tab.moment()));
}

#[test]
fn a_reload_keeps_the_users_run_with_its_branches_and_makes_no_copy() {
    for start in ["?view=simple".to_owned(), format!("#{}", run_link(2))] {
        let mut tab = BrowserTab::open(&start);
        tab.crash(1);
        tab.send(Effect::Playback(PlaybackMsg::Back { is_event: true }));
        tab.crash(2);
        for _ in 0..3 {
            tab.send(STEP);
            let moment = tab.moment();
            assert_eq!((tab.address(), tab.index), (format!("#{moment}").as_str(), 0));
            tab.reload();
            assert_eq!((tab.moment(), tab.page().session().unwrap().branches().len()), (moment, 2));
            assert_eq!(store::list(&tab.storage).len(), 1);
        }
    }
}

#[test]
fn a_received_run_keeps_its_link_until_it_moves_and_is_not_saved_by_a_reload() {
    let link = format!("#{}.", run_link(2));
    let mut tab = BrowserTab::open(&link);
    assert_eq!(tab.address(), link);
    tab.send(STEP);
    let moment = tab.moment();
    tab.reload();
    assert_eq!((tab.moment(), tab.storage.items()), (moment, Vec::new()));
}

#[test]
fn the_address_restores_a_run_that_could_not_be_saved_and_its_warning() {
    let mut tab = BrowserTab::with(Storage { is_full: true, ..Storage::default() }, "?view=simple");
    tab.crash(1);
    let moment = tab.moment();
    tab.reload();
    assert_eq!((tab.moment(), &tab.page().notice), (moment, &Some(Notice::NotKept)));
}

#[test]
fn a_run_that_outgrows_the_address_leaves_it() {
    let mut tab = BrowserTab::open(&format!("?lang=en#{}", run_link(2)));
    let letters: Vec<char> = ('!'..='~').collect();
    let mut random = Random::new(1);
    tab.send(Effect::Rename((0..ADDRESS_MAX).map(|_| random.pick(&letters)).collect()));
    assert_eq!(tab.address(), "?lang=en");
    let long = tab.moment();
    tab.reload();
    assert_eq!(tab.moment(), long);

    let mut recipient = BrowserTab::open(&format!("#{long}"));
    assert_eq!(recipient.address(), format!("#{long}"));
    recipient.send(STEP);
    assert_eq!(recipient.address(), "");
}

fn app(url: &str, is_framed: bool) -> App {
    App::new(
        Entry::parse(url, None),
        LoadConditions { is_framed, ..LoadConditions::default() },
        None,
        Box::new(Storage::default()),
    )
}

#[test]
fn stepping_writes_one_address_after_a_pause_or_when_the_focus_leaves() {
    for is_blurred in [false, true] {
        let mut app = app(&format!("#{}", run_link(2)), false);
        app.update(STEP.into(), 0);
        assert_eq!(app.take_history_work(0.0).changes.len(), 1);
        for second in 1..=70 {
            app.update(STEP.into(), 0);
            let work = app.take_history_work(f64::from(second) * 1_000.0);
            assert_eq!((work.changes, work.retry_ms), (Vec::new(), Some(IDLE_MS)));
        }
        if is_blurred {
            app.update(AppMsg::Blurred, 0);
        }
        let work = app.take_history_work(if is_blurred { 70_000.0 } else { 70_000.0 + IDLE_MS });
        let [HistoryChange::Replace(entry)] = &work.changes[..] else { panic!("{:?}", work.changes) };
        assert_eq!(entry.address.fragment, app.page().session().unwrap().run().to_link());
    }
}

#[test]
fn a_frame_leaves_its_address_alone() {
    let mut app = app(&format!("#{}", run_link(2)), true);
    app.update(STEP.into(), 0);
    assert_eq!(app.take_history_work(0.0).changes, []);
}

#[test]
fn a_fragment_that_is_no_link_does_not_displace_a_problem_or_a_lesson() {
    for query in ["?practice=vote&seed=4", "?lesson=timing&chapter=2"] {
        assert_eq!(seen(&BrowserTab::open(&format!("{query}#page=1"))), seen(&BrowserTab::open(query)));
    }
}

#[test]
fn a_linked_lesson_opens_without_the_others_and_page_up_fetches_them() {
    let lesson_named = |name: &str| LESSONS.iter().find(|lesson| lesson.name == name).unwrap().clone();
    let (previous, linked) = (lesson_named("who-leads"), lesson_named(&lesson_named("who-leads").next));
    let entry = Entry::parse(&format!("?lesson={}", linked.name), None);
    let mut app = App::new(entry, LoadConditions::default(), Some(linked.clone()), Box::new(Storage::default()));
    assert_eq!(app.page().lesson_player.lesson().unwrap().name(), linked.name);
    assert_eq!(app.place_states().download, LessonDownload::NotRequested);
    app.update(AppMsg::Key(Key::Shortcut(Shortcut::Page(false))), 0);
    assert_eq!(app.place_states().download, LessonDownload::Requested);
    app.update(AppMsg::LessonsLoaded(Some(LESSONS.iter().chain([&*STORY]).cloned().collect())), 0);
    assert_eq!(app.page().lesson_player.lesson().unwrap().name(), previous.name);
}

#[test]
fn a_linked_lesson_respects_reduced_motion_from_its_first_beat() {
    for prefers_reduced_motion in [false, true] {
        let entry = Entry::parse("?lesson=invent-raft&chapter=5&play=answer", None);
        let load_conditions = LoadConditions { prefers_reduced_motion, ..LoadConditions::default() };
        let app = App::new(entry, load_conditions, Some(STORY.clone()), Box::new(Storage::default()));
        assert_eq!(app.page().playback.is_active(), !prefers_reduced_motion);
    }
}
