use super::geometry::Layout;
use super::lanes::{Card, TaskState};
use super::other_mode::Mirror;
use super::picture::{Focus, Picture, Subject};
use super::queues::ExecutorSnapshot;
use crate::app::common::view::replay::Transition;
use crate::app::common::view::wording;
use crate::app::stage::narration::view::summary::narration;
use crate::explain::explain;
use crate::raft::{ExecutorMode, Family, Fault, ProtocolSettings, ReplicaId, ReplicaSet};
use crate::scenario::Run;
use crate::seeds::{is_quick, sample};
use crate::session::Session;
use crate::sim::{Action, Command, Stream, TraceEventKind, scale};

const STAGE: (f64, f64) = (60.0, 24.0);

fn cluster(family: Family, mode: ExecutorMode, seed: u8) -> Session {
    let mut run = Run::new(ProtocolSettings::of(family), 3 + seed % 3, seed.into());
    run.client.form = mode;
    Session::from_run(run).unwrap()
}

fn picture(session: &Session, subject: Subject) -> Picture {
    let before = Transition::last(session).map(|last| last.before);
    let mut snapshots = vec![ExecutorSnapshot::new(session, session.sim(), before.as_ref(), session.last_step())];
    if subject == Subject::Designs {
        snapshots.push(Mirror::new(session).catch_up(session).unwrap().0);
    }
    Picture::new(session, &snapshots, subject, Focus::default())
}

/// Calls `check` after each action of seeded random runs, in both protocols and both executor modes.
fn random_runs(check: impl Fn(&Session, &Picture, &str)) {
    for (family, seed) in Family::ALL.into_iter().flat_map(|family| sample(0..6).map(move |seed| (family, seed))) {
        let mut session =
            cluster(family, if seed % 2 == 0 { ExecutorMode::SeparateEvents } else { ExecutorMode::OnePoll }, seed);
        let mut stream = Stream::of_link(seed.into(), ReplicaId(0), ReplicaId(1));
        for turn in 0..200 {
            let replica = session.sim().ids().nth(scale(stream.draw(), 3) as usize).unwrap();
            match scale(stream.draw(), 30) {
                _ if session.sim().replica(replica).is_none() => {
                    session.act(Command::Restart { replica, is_wiped: false }).unwrap();
                }
                0 => session.act(Command::Crash { replica, keep_unflushed: false }).unwrap(),
                1 => session.act(Command::Append { replica, key: 0, value: turn, count: 1 }).unwrap(),
                2 => session.step_back(),
                3..7 => session.set_playhead(session.next_due_us()),
                7..16 => assert!(session.step()),
                _ => assert!(session.step_task()),
            }
            check(&session, &picture(&session, Subject::Executors), &format!("{family:?}, seed {seed}, action {turn}"));
        }
    }
}

#[test]
fn the_lanes_equal_the_queues_of_the_executors() {
    random_runs(|session, picture, context| {
        for lane in picture.node_lanes.iter().chain(picture.single_node_lanes.iter().flatten()) {
            let queue = session.sim().raft_client(lane.id).map(|client| client.queue()).unwrap_or_default();
            let queued: Vec<_> = queue.iter().map(|it| (it.0, it.1, it.0 <= session.playhead_us())).collect();
            let shown = lane
                .future_cards
                .iter()
                .filter_map(|card| Some((card.sort_key, card.task_number?, card.state == TaskState::Due)));
            assert_eq!(shown.collect::<Vec<_>>(), queued, "{context}");
        }
    });
}

#[test]
fn every_waiting_task_is_drawn_or_counted_and_no_cards_overlap() {
    random_runs(|_, picture, context| {
        let layout = Layout::of_cluster(&picture.node_lanes, &picture.flights, STAGE, true);
        for (index, lane) in picture.node_lanes.iter().enumerate() {
            let mut cards: Vec<_> = layout
                .cards
                .iter()
                .filter(|card| card.lane_index == index && card.card.state != TaskState::Cancelled)
                .collect();
            let drawn = cards.iter().filter(|card| card.card.task_number.is_some()).count();
            assert_eq!(
                drawn + layout.omitted_counts[index],
                lane.future_cards.iter().filter_map(|card| card.task_number).count(),
                "{context}"
            );
            cards.sort_by(|a, b| a.centre.0.total_cmp(&b.centre.0));
            let sides =
                cards.iter().flat_map(|card| [card.centre.0 - card.width / 2.0, card.centre.0 + card.width / 2.0]);
            assert!([layout.lanes_start_x].into_iter().chain(sides).chain([STAGE.0]).is_sorted(), "{context}");
        }
    });
}

/// Runs until a follower has handled an `AppendEntries` request, and returns that follower.
fn replicate(session: &mut Session) -> usize {
    loop {
        assert!(session.step());
        let event = session.last_step()[0];
        if matches!(event.what, TraceEventKind::Delivered { summary, .. } if summary.kind.rpc() == Some("AppendEntries"))
        {
            return event.replica.index();
        }
    }
}

#[test]
fn a_message_becomes_a_task_that_replaces_the_election_timeout() {
    let mut session = cluster(Family::PAPER, ExecutorMode::SeparateEvents, 0);
    let follower = replicate(&mut session);
    let picture = picture(&session, Subject::Executors);
    assert_eq!(picture.followed_node, follower);
    let layout = Layout::of_cluster(&picture.node_lanes, &picture.flights, STAGE, false);
    let cards = || layout.cards.iter().filter(|card| card.lane_index == follower);
    let task = cards().find(|card| card.card.name == "AppendEntries").unwrap();
    assert!(layout.arrows.iter().any(|arrow| Some(arrow.message) == task.card.received.as_ref()));
    let timeouts: Vec<_> =
        cards().filter(|card| card.card.name == "election timeout").map(|card| card.card.state).collect();
    assert_eq!(timeouts, [TaskState::Cancelled, TaskState::Rescheduled]);
}

#[test]
fn a_completed_shutdown_shows_that_its_timeout_never_ran() {
    let lessons = |path| std::fs::read_to_string(path).unwrap();
    let all = crate::lesson::all(&lessons("lessons/all.json"), &lessons("lessons/en.json")).unwrap();
    let (lesson, _) = all.iter().find(|(lesson, _)| lesson.name == "graceful-shutdown").unwrap();
    for variant in &lesson.variants {
        let session = variant.at(&lesson.chapters[0], variant.places[0].1.unwrap()).unwrap();
        let picture = picture(&session, Subject::Executors);
        let layout = Layout::of_cluster(&picture.node_lanes, &picture.flights, STAGE, false);
        assert!(
            layout.cards.iter().any(|card| card.card.name == "shutdown timeout" && card.card.detail == "never ran")
        );
        assert_eq!(picture.node_lanes[0].notes, ["The graceful shutdown completed."]);
    }
}

#[test]
fn the_comparison_shows_one_message_under_all_three_designs() {
    for mode in [ExecutorMode::OnePoll, ExecutorMode::SeparateEvents] {
        let mut session = cluster(Family::PAPER, mode, 0);
        let follower = replicate(&mut session);
        let lanes = picture(&session, Subject::Designs).single_node_lanes.remove(follower);
        let receiver = |cards: &[Card]| cards.iter().find(|card| card.received.is_some()).unwrap().name.clone();
        let receivers: Vec<_> = lanes.iter().map(|lane| receiver(&lane.past_cards)).collect();
        assert_eq!(receivers, ["handle message", "poll", "AppendEntries"]);
        assert!(lanes[0].name.contains("illustration"));
        let can_cancel: Vec<_> = lanes.iter().map(|lane| lane.can_cancel).collect();
        assert_eq!(can_cancel, [false, mode == ExecutorMode::OnePoll, mode == ExecutorMode::SeparateEvents]);
    }
}

#[test]
fn any_waiting_task_can_fail_and_its_link_shows_the_stopped_driver() {
    let count = std::cell::Cell::new(0);
    random_runs(|session, before, context| {
        let Some(lane) = before.node_lanes.iter().find(|lane| lane.can_cancel).filter(|_| session.position() % 10 == 0)
        else {
            return;
        };
        for number in lane.waiting_cards().filter_map(|card| card.task_number) {
            let mut session = session.detached();
            session.perform(Action::FailTask { replica: lane.id, number: number.try_into().unwrap() }).expect(context);
            let reopened = Session::from_run(Run::from_link(&session.run().to_link()).unwrap().unwrap()).unwrap();
            assert!(reopened.sim().fault(lane.id).is_some() && reopened.sim().replica(lane.id).is_none(), "{context}");
            let after = picture(&reopened, Subject::Executors);
            let failed = &after.node_lanes[after.followed_node];
            assert_eq!((failed.id, failed.past_cards.last().unwrap().state), (lane.id, TaskState::Failed), "{context}");
            assert_eq!(failed.waiting_cards().count(), 0, "{context}");
            assert!(failed.notes[0].starts_with("A task threw an exception."), "{context}");
            let narration = narration(&reopened, false);
            #[expect(clippy::disallowed_methods, reason = "the released calls must report the exception too")]
            let sentence = wording::sentence(&reopened, &explain(reopened.last_step(), false));
            for text in [narration.brief, narration.full, sentence].map(|sentence| sentence.plain(&[])) {
                assert!(text.contains("threw an exception") && !text.contains("full"), "{context}: {text}");
            }
            count.set(count.get() + 1);
        }
    });
    assert!(count.get() > if is_quick() { 20 } else { 100 });
}

#[test]
fn a_full_executor_outside_a_simulation_is_still_called_full() {
    let language = wording::language();
    let sentence = language.fault(language.words(Family::PAPER), ReplicaId(0), Fault::ExecutorFull);
    assert!(sentence.plain(&[]).contains("queue is full"));
}

#[test]
fn every_card_that_a_lesson_names_is_in_the_picture() {
    let read = |path| std::fs::read_to_string(path).unwrap();
    let mut count = 0;
    for unit in crate::lesson::unit::all(&read("lessons/all.json"), &read("lessons/en.json")).unwrap() {
        for (variant, chapters) in unit.lesson.variants.iter().zip(&unit.beats) {
            for (chapter, beats) in unit.lesson.chapters.iter().zip(chapters) {
                for beat in beats.opening.iter().chain(&beats.answer).filter(|beat| beat.task.is_some()) {
                    let session = variant.at(chapter, beat.position).unwrap();
                    let before = Transition::last(&session).map(|last| last.before);
                    let snapshots =
                        [ExecutorSnapshot::new(&session, session.sim(), before.as_ref(), session.last_step())];
                    let focus = Focus { nodes: ReplicaSet::only(ReplicaId(beat.nodes[0] - 1)), task: beat.task };
                    let picture = Picture::new(&session, &snapshots, Subject::Executors, focus);
                    let layout = Layout::of_cluster(&picture.node_lanes, &picture.flights, STAGE, false);
                    let context = format!("{}, seed {}: {beat:?}", unit.lesson.name, variant.seed);
                    assert_eq!(layout.cards.iter().filter(|placed| placed.card.is_marked).count(), 1, "{context}");
                    assert!(
                        picture.single_node_lanes[picture.followed_node][0]
                            .past_cards
                            .iter()
                            .chain(&picture.single_node_lanes[picture.followed_node][0].future_cards)
                            .any(|card| card.is_marked),
                        "{context}"
                    );
                    count += 1;
                }
            }
        }
    }
    assert!(count > 0);
}
