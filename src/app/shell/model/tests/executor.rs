//! The executor picture in whole visits.

use super::tab::BrowserTab;
use crate::app::common::view::options::with_protocol;
use crate::app::panels::protocol_view::model::workspace::Arrangement;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::places::{NavigationMsg, Place};
use crate::app::stage::cluster::model::actions::Selected;
use crate::app::stage::playback::model::next_task::first_campaigner;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::protocol_view::{Pane, ProtocolMsg};
use crate::app::stage::run::model::view_state::ViewMsg;
use crate::raft::{ExecutorMode, Family, ReplicaId, RoleKind};
use crate::scenario::Run;
use crate::session::Session;
use crate::sim::{Command, Groups};

fn arrangement(tab: &BrowserTab) -> Arrangement {
    tab.page().source().arrangement((85.0, 40.0))
}

/// The position, the tasks run within the next step, and the clock.
fn moment(tab: &BrowserTab) -> (u64, u32, u64) {
    let session = tab.page().session().unwrap();
    (session.position(), session.sim().tasks_into(), session.playhead_us())
}

fn executor_tab(family: Family) -> BrowserTab {
    BrowserTab::open(&format!("?view=protocol&tab=executor#{}", with_protocol(&Run::newcomer(), family).to_link()))
}

#[test]
fn one_button_elects_a_node_and_back_and_a_link_return_to_each_press() {
    for node in (0..5).map(ReplicaId) {
        let mut tab = executor_tab(Family::Classic.other());
        assert!(!tab.page().protocol_view.fills_stage());
        let event = tab.page().session().unwrap().sim().campaign(node).unwrap();
        tab.send(Effect::perform([Command::RunNow { event }]));
        let mut moments = Vec::new();
        while tab.page().session().unwrap().leader().is_none() {
            assert_eq!(tab.page().protocol_view.task_node, Some(node));
            moments.push(moment(&tab));
            tab.send(Effect::RunNextTask(node));
            let shared = BrowserTab::open(&format!("?view=protocol&tab=executor#{}", tab.moment()));
            assert_eq!((moment(&shared), shared.page().protocol_view.task_node), (moment(&tab), Some(node)));
            assert!(moments.len() <= 35, "node {node}");
        }
        println!("node {node} is elected in {} presses", moments.len());
        assert_eq!(tab.page().session().unwrap().leader(), Some((node, 1)));
        while let Some(earlier_moment) = moments.pop() {
            tab.send(Effect::Playback(PlaybackMsg::Back { is_event: false }));
            assert_eq!(moment(&tab), earlier_moment);
        }
    }
}

#[test]
fn a_new_cluster_lists_the_node_that_acts_first_and_one_press_reaches_its_election() {
    let modes = [ExecutorMode::SeparateEvents, ExecutorMode::OnePoll];
    for (family, mode) in Family::ALL.into_iter().flat_map(|family| modes.map(|mode| (family, mode))) {
        for seed in 0..5 {
            let mut run = with_protocol(&Run { seed, ..Run::newcomer() }, family);
            run.client.mode = mode;
            let mut tab = BrowserTab::open(&format!("?view=protocol&tab=executor#{}", run.to_link()));
            let campaigners = |session: &Session| -> Vec<ReplicaId> {
                let role = |id| session.sim().status(id).unwrap().role;
                session
                    .sim()
                    .ids()
                    .filter(|&id| matches!(role(id), RoleKind::Prospective | RoleKind::Candidate))
                    .collect()
            };
            let mut ahead = tab.page().session().unwrap().detached();
            while campaigners(&ahead).is_empty() && ahead.step_task() {}
            let node = tab.page().protocol_view.task_node.unwrap();
            assert_eq!(campaigners(&ahead), [node], "{family:?}, {mode:?}, seed {seed}");

            let start = moment(&tab);
            tab.send(Effect::RunToFirstElection(node));
            assert_eq!(moment(&tab), (ahead.position(), ahead.sim().tasks_into(), ahead.playhead_us()));
            assert_eq!(first_campaigner(tab.page().session().unwrap()), None);
            tab.send(Effect::Playback(PlaybackMsg::Back { is_event: false }));
            assert_eq!(moment(&tab), start);
        }
    }
}

#[test]
fn the_list_stays_with_the_selected_node_until_another_is_chosen() {
    let mut tab = executor_tab(Family::Classic);
    tab.send(Effect::View(ViewMsg::Select(Some(Selected::Node(ReplicaId(2))))));
    assert_eq!(tab.page().protocol_view.task_node, Some(ReplicaId(2)));
    tab.send(Effect::ShowTasks(ReplicaId(3)));
    for _ in 0..10 {
        assert_eq!(tab.page().protocol_view.task_node, Some(ReplicaId(3)));
        tab.send(Effect::Playback(PlaybackMsg::Step { is_event: true }));
    }
}

#[test]
fn if_no_task_can_come_the_run_stays_and_the_page_says_why() {
    let replica = ReplicaId(0);
    let mut groups = Groups::default();
    groups.put(replica, 1);
    let queue = executor_tab(Family::Classic).page().session().unwrap().sim().raft_client(replica).unwrap().queue();
    let cancellations = queue.iter().map(|&(_, task, _)| Command::Cancel { replica, number: task.try_into().unwrap() });
    for (commands, reason) in [
        (vec![Command::Crash { replica, keep_unflushed: false }], "is down"),
        (vec![Command::Pause { replica }], "is paused"),
        (cancellations.chain([Command::Partition { groups }]).collect(), "its queue is empty"),
    ] {
        let mut tab = executor_tab(Family::Classic);
        tab.send(Effect::perform(commands));
        let start = moment(&tab);
        tab.send(Effect::RunNextTask(replica));
        let (text, _) = tab.page().notice_text().unwrap();
        assert!(text.contains(reason) && moment(&tab) == start, "{text}");
    }
}

#[test]
fn a_lesson_shows_its_own_panel_after_the_protocol_view_was_chosen() {
    let mut tab = BrowserTab::sandbox();
    tab.send(Effect::View(ViewMsg::ToggleProtocolView));
    tab.follow("?lesson=event-executor");
    assert_eq!(arrangement(&tab), Arrangement::Simple(Some(Pane::Modes)));
    tab.go(Place::Sandbox);
    assert_eq!(arrangement(&tab), Arrangement::Workspace(Pane::Next));
    tab.send(PageMsg::Navigate(NavigationMsg::ResumeLesson));
    assert_eq!(arrangement(&tab), Arrangement::Simple(Some(Pane::Modes)));
    tab.follow("?lesson=graceful-shutdown&view=protocol");
    assert_eq!(arrangement(&tab), Arrangement::Workspace(Pane::Next));
}

#[test]
fn the_list_of_tasks_replaces_the_speech_bubble() {
    let mut tab = BrowserTab::open(&format!("?view=protocol#{}", Run::newcomer().to_link()));
    let has_bubble = |tab: &BrowserTab| tab.page().source().callout().is_some();
    let event = tab.page().session().unwrap().sim().campaign(ReplicaId(0)).unwrap();
    tab.send(Effect::perform([Command::RunNow { event }]));
    tab.send(Effect::Playback(PlaybackMsg::Step { is_event: true }));
    assert!(has_bubble(&tab));
    tab.send(Effect::Protocol(ProtocolMsg::Show(Pane::Executor)));
    assert!(!has_bubble(&tab));
}

#[test]
fn tasks_always_replace_the_table_and_the_sequence_diagram_does_so_in_a_low_window() {
    let mut tab = executor_tab(Family::Classic);
    let has_table = |tab: &BrowserTab, height| tab.page().source().arrangement((85.0, height)).shows(Pane::State);
    assert!(!has_table(&tab, 60.0));
    tab.send(Effect::Protocol(ProtocolMsg::Show(Pane::Sequence)));
    assert!(has_table(&tab, 60.0));
    assert!(!has_table(&tab, 40.0));
}

#[test]
fn the_line_beside_the_executor_describes_only_the_task_that_has_just_run() {
    let mut tab = executor_tab(Family::KRaft);
    let node = ReplicaId(0);
    let event = tab.page().session().unwrap().sim().campaign(node).unwrap();
    tab.send(Effect::perform([Command::RunNow { event }]));
    let mut lines = Vec::new();
    while tab.page().session().unwrap().leader().is_none() {
        tab.send(Effect::RunNextTask(node));
        lines.push(tab.page().source().narration().unwrap().full.plain(&[]));
    }
    assert!(lines.iter().all(|line| line.starts_with("Node 1 runs ") && !line.contains("Event ")), "{lines:#?}");
    assert!(lines.contains(&"Node 1 runs poll-state. It sends 4 messages.".to_owned()), "{lines:#?}");
    assert_eq!(lines.iter().filter(|line| line.contains("candidate")).count(), 1, "{lines:#?}");
}

#[test]
fn the_address_keeps_the_node_whose_tasks_are_listed() {
    for node in (0..5).map(ReplicaId) {
        let mut tab = executor_tab(Family::Classic.other());
        let event = tab.page().session().unwrap().sim().campaign(ReplicaId(0)).unwrap();
        tab.send(Effect::perform([Command::RunNow { event }]));
        tab.send(Effect::ShowTasks(node));
        let shared_address = tab.shared();
        assert_eq!(shared_address.contains("tasks="), node != ReplicaId(0));
        assert_eq!(BrowserTab::open(&shared_address).page().protocol_view.task_node, Some(node));
        tab.reload();
        assert_eq!(tab.page().protocol_view.task_node, Some(node));
    }
}
