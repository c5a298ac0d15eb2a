//! The view of one node shows nothing that the node cannot observe.

use super::tab::{BrowserTab, Random, run_link};
use crate::app::panels::protocol_view::model::contents::Widths;
use crate::app::shell::model::places::Place;
use crate::app::stage::node_table::view::columns::{LogSpace, SlotState};
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::lesson_player::LessonMsg;
use crate::app::stage::run::model::view_state::Viewpoint;
use crate::app::stage::viewpoint::view::observations::Observations;
use crate::app::stage::viewpoint::view::table::known_table;
use crate::raft::{Family, ReplicaId};
use crate::scenario::Run;
use crate::seeds::seeds;
use crate::session::Session;
use crate::sim::{Command, Groups, TraceEventKind};

/// Everything that the page draws or speaks of a run in the view of a node.
fn screen(session: &Session, node: ReplicaId) -> Vec<String> {
    let tab = BrowserTab::open(&format!("?node={node}#{}", session.run().to_link()));
    let page = tab.page();
    assert_eq!((page.context().viewer(), page.playhead_us()), (Some(node), Some(session.playhead_us())));
    let contents = page.source().panel_contents(
        &|_| true,
        Widths { table_space: LogSpace { width_rem: 30.0, is_large: true, ..LogSpace::default() }, diagram_rem: 0.0 },
    );
    let events: Vec<_> = page.source().steps().unwrap().into_iter().map(|step| step.name).collect();
    let card = contents.inspection.as_ref().map(|inspection| {
        (&inspection.title, &inspection.text, inspection.event.as_ref().map(|view| (&view.rows, &view.reaction)))
    });
    let parts: [&dyn std::fmt::Debug; 6] = [
        &page.scene,
        &page.source().narration(),
        &page.source().timeline().map(|timeline| timeline.leaders),
        &events,
        &contents.table,
        &card,
    ];
    parts.map(|it| format!("{it:?}")).into()
}

fn assert_same_view(runs: [&Session; 2], node: ReplicaId, context: &str) {
    assert_ne!(runs[0].digests(), runs[1].digests(), "{context}");
    for (first, second) in screen(runs[0], node).into_iter().zip(screen(runs[1], node)) {
        assert_eq!(first, second, "{context}");
    }
}

fn wait(session: &mut Session, ms: u64) {
    let end_us = session.playhead_us() + 1_000 * ms;
    while session.next_due_us() <= end_us && session.step() {}
    session.set_playhead(end_us);
}

/// Acts on one of these nodes, or on any message that is not addressed to another one.
fn disturb(session: &mut Session, nodes: &[ReplicaId], random: &mut Random) {
    let (sim, replica) = (session.sim(), random.pick(nodes));
    let mut groups = Groups::default();
    groups.put(replica, 1);
    let mut all = vec![
        Command::Crash { replica, keep_unflushed: false },
        Command::Restart { replica, is_wiped: random.pick(&[false, true]) },
        Command::Partition { groups },
        Command::SetTimeout { replica, after_us: 0 },
    ];
    let leader = sim.leader().map(|it| it.0).filter(|node| nodes.contains(node));
    all.extend(
        leader.into_iter().flat_map(|replica| [Command::Append { replica, key: 0, value: sim.steps(), count: 1 }; 3]),
    );
    let flight = sim.flights().map(|it| it.0).find(|key| nodes.contains(&key.to));
    all.extend(flight.map(|key| Command::Drop {
        from: key.from,
        to: key.to,
        number: key.number,
        is_copy: key.is_copy,
    }));
    // An action that the state does not allow changes nothing.
    let _ = session.act(random.pick(&all));
}

fn random_run(seed: u64, random: &mut Random) -> Session {
    let run = Run::newcomer().at_start(seed).under(random.pick(&Family::ALL));
    let mut session = Session::from_run(run).unwrap();
    let nodes: Vec<_> = session.sim().ids().collect();
    for _ in 0..6 {
        wait(&mut session, random.pick(&[50, 400, 3_000]));
        disturb(&mut session, &nodes, random);
    }
    wait(&mut session, random.pick(&[0, 100, 200]));
    session
}

#[test]
fn changing_what_a_node_cannot_observe_leaves_its_view_the_same() {
    for seed in seeds(80) {
        let random = &mut Random::new(seed);
        let mut quiet = random_run(seed, random);
        let node = ReplicaId(random.pick(&[0, 1, 2]));
        let others: Vec<_> = quiet.sim().ids().filter(|&id| id != node).collect();
        // From here on, the node receives only the messages that are already in flight.
        let mut busy = quiet.clone();
        for &other in &others {
            let _ = quiet.act(Command::Crash { replica: other, keep_unflushed: false });
            busy.act(Command::SetCut { from: other, to: node, is_cut: true }).unwrap();
        }
        for ms in [0, 30, 60, 500, 3_000, 3_000] {
            disturb(&mut busy, &others, random);
            [&mut quiet, &mut busy].into_iter().for_each(|session| wait(session, ms));
            assert_same_view([&quiet, &busy], node, &format!("seed {seed}, {ms} ms"));
        }
    }
}

#[test]
fn each_pair_of_the_lesson_looks_the_same_and_differs_in_the_stated_fact() {
    let facts: [fn(&Session) -> bool; 4] = [
        |session| session.sim().replica(ReplicaId(0)).is_none(),
        |session| session.sim().committed_log().get(0) != session.sim().log(ReplicaId(2)).unwrap().get(0),
        |session| session.leader().unwrap().0 != ReplicaId(0),
        |session| session.sim().log(ReplicaId(1)).unwrap().end_offset() == 1,
    ];
    for variant in 1..=10 {
        for (chapter, fact) in (2..).zip(facts) {
            let url = format!("?lesson=what-a-node-knows&chapter={chapter}&variant={variant}");
            let mut tab = BrowserTab::open(&url);
            let runs = [tab.page().session().unwrap(), tab.page().compared_run.as_ref().unwrap().session()];
            assert_eq!(runs.map(fact), [true, false], "{url}");
            assert_same_view(runs, tab.page().context().viewer().unwrap(), &url);
            assert_eq!(tab.page().scene.as_ref(), tab.page().compared_scene(), "{url}");
            tab.send(Effect::SkipBeats);
            tab.play(Effect::Lesson(LessonMsg::Next));
            assert_eq!((tab.page().context().viewer(), tab.page().compared_run.is_some()), (None, true), "{url}");
        }
    }
}

#[test]
fn step_and_back_move_by_one_event_of_the_node_and_follow_a_new_branch() {
    let mut tab = BrowserTab::open(&format!("?node=2#{}", run_link(1)));
    let count = |tab: &BrowserTab| tab.page().viewpoint.main.as_ref().unwrap().observations.events().len();
    let start = count(&tab);
    let moves = (1..=8)
        .map(|it| (PlaybackMsg::Step { is_event: false }, it))
        .chain((3..8).rev().map(|it| (PlaybackMsg::Back { is_event: false }, it)));
    for (msg, expected) in moves {
        tab.send(Effect::Playback(msg));
        assert_eq!(count(&tab), start + expected);
        let (page, node) = (tab.page(), ReplicaId(1));
        let messages = page.session().unwrap().last_step().iter().filter_map(|event| match event.kind {
            TraceEventKind::Delivered { from, .. } => Some((from, node)),
            TraceEventKind::Sent { to, .. } => Some((node, to)),
            _ => None,
        });
        assert!(page.scene.as_ref().unwrap().flights.iter().map(|flight| (flight.from, flight.to)).eq(messages));
        assert!(page.source().narration().unwrap().brief.plain(&[]).contains("ode 2"));
    }
    for seed in 0..20 {
        let (random, node) = (&mut Random::new(seed), ReplicaId(0));
        let mut session = random_run(seed, random);
        let mut seen = Observations::new(&session, node);
        session.seek(session.position() / 2);
        disturb(&mut session, &[node], random);
        wait(&mut session, 9_000);
        seen.catch_up(&session, node);
        assert_eq!(format!("{:?}", seen.events()), format!("{:?}", Observations::new(&session, node).events()));
    }
}

#[test]
fn the_view_is_shared_and_restored_and_an_invalid_node_is_named() {
    let mut tab = BrowserTab::sandbox();
    tab.send(Effect::SetViewpoint(Some(Viewpoint::of(ReplicaId(2)))));
    tab.reload();
    tab.follow("?lesson=timing&node=1");
    assert_eq!(tab.page().context().viewer(), Some(ReplicaId(0)));
    tab.go(Place::Sandbox);
    assert_eq!(tab.shared().split('#').next(), Some("?node=3"));
    for value in ["0", "6", "x"] {
        let tab = BrowserTab::open(&format!("?node={value}#{}", run_link(1)));
        assert!(
            format!("{:?}", tab.page().notice).contains(&format!("“{value}”"))
                && tab.page().view_state.viewpoint.is_none()
        );
    }
}

#[test]
fn a_crash_erases_what_a_node_has_heard_and_leaves_the_other_logs_unknown() {
    for seed in seeds(40) {
        let random = &mut Random::new(seed);
        let (mut session, replica) = (random_run(seed, random), ReplicaId(random.pick(&[0, 1, 2])));
        let _ = session.act(Command::Crash { replica, keep_unflushed: false });
        session.act(Command::Restart { replica, is_wiped: random.pick(&[false, true]) }).unwrap();
        let seen = Observations::new(&session, replica);
        assert!(session.sim().ids().all(|id| seen.last_heard(id).is_none()), "seed {seed}");
        assert_eq!(seen.events().len() - seen.forgotten_count(), 2, "seed {seed}");
        let table =
            known_table(&session, replica, LogSpace { width_rem: 40.0, is_large: true, ..LogSpace::default() }, true);
        let mut others = table.rows.iter().filter(|row| row.id != replica).flat_map(|row| &row.cells);
        assert!(others.all(|cell| cell.slot.state == SlotState::Unknown), "seed {seed}");
        let own_end = session.sim().status(replica).unwrap().end_offset;
        assert_eq!((table.spare_columns, table.columns.last().unwrap().last_offset), (0, own_end), "seed {seed}");
    }
}

#[test]
fn no_other_view_opens_until_the_question_is_answered() {
    for chapter in 2..=5 {
        let mut tab = BrowserTab::open(&format!("?lesson=what-a-node-knows&chapter={chapter}&beat=last"));
        let node = tab.page().context().viewer().unwrap();
        for other in [None, Some(Viewpoint { node, is_revealed: true }), Some(Viewpoint::of(ReplicaId(4)))] {
            tab.send(Effect::SetViewpoint(other));
            assert_eq!(tab.page().context().viewer(), Some(node), "chapter {chapter}");
        }
        tab.play(Effect::Lesson(LessonMsg::Next));
        for is_revealed in [false, true] {
            tab.send(Effect::SetViewpoint(Some(Viewpoint { node, is_revealed })));
            assert_eq!(tab.page().context().viewer().is_none(), is_revealed, "chapter {chapter}");
        }
    }
}

#[test]
fn the_story_gives_no_role_to_a_server_that_has_gone_silent() {
    let tab = BrowserTab::open("?lesson=invent-raft&chapter=10&beat=last");
    for scene in [tab.page().scene.as_ref(), tab.page().compared_scene()] {
        assert_eq!(scene.unwrap().nodes.iter().map(|node| node.state_word).collect::<Vec<_>>(), ["server", "primary"]);
    }
}
