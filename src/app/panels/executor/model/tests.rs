use super::ModeComparison;
use crate::app::common::view::replay::Transition;
use crate::app::panels::disks::model::{DiskOperation, actions};
use crate::app::panels::executor::view::list::{Row, TaskList, TaskState};
use crate::app::panels::executor::view::picture::{Focus, Picture, Subject};
use crate::app::stage::playback::model::next_task::{TaskGoal, TaskMoves};
use crate::explain::explain;
use crate::raft::{ExecutorMode, Family, Fault, ProtocolSettings, ReplicaId, RoleKind, Rpc, TaskKind, TimerKind};
use crate::report::narration::summary::narration;
use crate::report::wording;
use crate::scenario::Run;
use crate::seeds::{is_quick, sample};
use crate::session::Session;
use crate::sim::{Command, Durations, Stream, SyncMode, TraceEventKind, scale};
use std::cell::Cell;

fn cluster(family: Family, mode: ExecutorMode, seed: u8) -> Session {
    let mut run = Run::new(ProtocolSettings::of(family), 3 + seed % 3, seed.into());
    run.client.mode = mode;
    Session::from_run(run).unwrap()
}

fn focus(node: ReplicaId) -> Focus {
    Focus { subject: Subject::Executor, node, task: None, elapsed_us: 0 }
}

fn lists(session: &Session, focus: Focus) -> Vec<TaskList> {
    let before = Transition::last(session).map(|last| last.before);
    let is_comparing = focus.subject == Subject::Designs;
    let mut comparison = ModeComparison::default();
    comparison.follow(is_comparing.then_some(session), 0);
    let (snapshots, _) = comparison.executors(session, before.as_ref(), is_comparing);
    Picture::new(session, &snapshots, focus).lists
}

fn list(session: &Session, node: ReplicaId) -> TaskList {
    lists(session, focus(node)).remove(0)
}

/// Calls `check` with a node after each action of seeded random runs, in both protocols and both executor modes.
fn random_runs(check: impl Fn(&Session, ReplicaId, &str)) {
    for (family, seed) in Family::ALL.into_iter().flat_map(|family| sample(0..6).map(move |seed| (family, seed))) {
        let mut session =
            cluster(family, if seed % 2 == 0 { ExecutorMode::SeparateEvents } else { ExecutorMode::OnePoll }, seed);
        if seed >= 4 {
            let slow_sync = DiskOperation::SetDurations(Durations::new(40_000, 0, 0, SyncMode::Blocking));
            session.act_all(&actions(session.sim(), None, slow_sync)).unwrap();
        }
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
            check(&session, replica, &format!("{family:?}, seed {seed}, action {turn}"));
        }
    }
}

#[test]
fn the_listed_tasks_run_in_the_listed_order_and_cancelled_ones_never_do() {
    let compared_count = Cell::new(0);
    random_runs(|session, node, context| {
        let TaskList { waiting, cancelled, .. } = list(session, node);
        let queue = session.sim().raft_client(node).map(|client| client.queue()).unwrap_or_default();
        assert!(waiting.iter().map(|row| (row.at_us, row.number, row.kind)).eq(queue), "{context}");
        let mut sim = session.sim().clone();
        let mut remaining_rows = waiting.iter();
        for _ in 0..60 {
            sim.step();
            for event in sim.last_step().iter().filter(|event| event.replica == node) {
                let TraceEventKind::Task { number, .. } = event.kind else { continue };
                assert!(cancelled.iter().all(|row| row.number != number), "{context}");
                if waiting.iter().any(|row| row.number == number) {
                    let row = remaining_rows.find(|row| row.number == number).expect(context);
                    assert!(event.at_us >= row.at_us, "{context}");
                    assert_eq!(row.state == TaskState::Due, row.at_us <= session.playhead_us(), "{context}");
                    compared_count.set(compared_count.get() + 1);
                }
            }
        }
    });
    assert!(compared_count.get() > 100);
}

#[test]
fn a_task_leaves_the_list_only_by_running_or_by_being_shown_as_cancelled() {
    let [replaced_count, cancelled_count] = [Cell::new(0), Cell::new(0)];
    random_runs(|session, node, context| {
        let [mut stepped, mut crashed] = [session.detached(), session.detached()];
        let crash = Command::Crash { replica: node, keep_unflushed: false };
        let has_crashed = crashed.act(crash).is_ok();
        // A transaction restores the trace of an unfinished event, which a copy lacks.
        stepped.transaction(|session| session.step_task().ok_or(())).expect(context);
        for moved in [Some(stepped), has_crashed.then_some(crashed)].iter().flatten() {
            for node in session.sim().ids() {
                let (old, new) = (list(session, node), list(moved, node));
                let has = |rows: &[Row], task: &Row| rows.iter().any(|row| row.number == task.number);
                assert!(new.cancelled.iter().all(|task| !has(&new.past, task)), "{context}: {new:?}");
                let last_message = new.past.last().and_then(|row| row.message.as_ref());
                // A response answers one request.
                let mut is_answer_unused = last_message.is_some_and(|name| name.ends_with("response"));
                for task in old.waiting.iter().filter(|task| !has(&new.waiting, task) && !has(&new.past, task)) {
                    let replaces_task = |row: &Row| row.kind == task.kind && row.summary.contains("replaces");
                    if has(&new.cancelled, task) {
                        cancelled_count.update(|count| count + 1);
                    } else if new.waiting.iter().any(replaces_task) {
                        replaced_count.update(|count| count + 1);
                    } else if task.is_timer(TimerKind::Request) && is_answer_unused {
                        is_answer_unused = false;
                    } else {
                        let is_woken_poll = task.kind == TaskKind::Poll && moved.sim().replica(node).is_some();
                        assert!(is_woken_poll, "{context}: {task:?} has vanished from {new:?}");
                    }
                }
            }
        }
    });
    assert!(replaced_count.get() > 10 && cancelled_count.get() > 10);
}

#[test]
fn the_task_that_a_win_queues_is_shown_as_replaced() {
    for (family, name) in [(Family::Classic, "heartbeat"), (Family::KRaft, "BeginQuorumEpoch round")] {
        let mut session = cluster(family, ExecutorMode::SeparateEvents, 0);
        while session.leader().is_none() && session.step_task() {}
        let (leader, _) = session.leader().unwrap();
        let row = |session: &Session| list(session, leader).waiting.into_iter().find(|row| row.name == name).unwrap();
        assert_eq!(row(&session).time, "due now");
        assert!(session.step_task());
        assert_eq!(row(&session).summary, "Just reset. It replaces a cancelled task.");
    }
}

#[test]
fn a_fetch_to_the_node_itself_says_what_it_is_for() {
    let (mut session, node) = (cluster(Family::KRaft, ExecutorMode::SeparateEvents, 0), ReplicaId(0));
    let is_to_itself = |row: &Row| row.summary.contains("Sent Fetch to itself");
    let row = (0..100).find_map(|_| {
        TaskMoves::default().run(&mut session, node, TaskGoal::Next).unwrap();
        list(&session, node).past.pop().filter(is_to_itself)
    });
    assert!(row.unwrap().summary.contains("To find the leader"));
}

#[test]
fn a_press_runs_one_task_whose_row_says_what_changed() {
    random_runs(|session, node, context| {
        let before = session.sim();
        let Some(old_client) = before.raft_client(node) else { return };
        let mut moved = session.detached();
        let mut moves = TaskMoves::default();
        moves.run(&mut moved, node, TaskGoal::Next).expect(context);
        let new_client = moved.sim().raft_client(node).unwrap();
        let [(_, old_count), (_, new_count)] = [old_client, new_client].map(|client| client.executor().counters());
        assert_eq!(new_count, old_count + 1, "{context}");

        let row = list(&moved, node).past.pop().unwrap();
        let context = format!("{context}: {row:?}");
        if let Some(due_row) = list(session, node).waiting.first().filter(|row| row.state == TaskState::Due) {
            assert_eq!(row.number, due_row.number, "{context}");
        }
        let [old, new] = [before, moved.sim()].map(|sim| sim.status(node).unwrap());
        let says = |words: &str| row.summary.contains(words);
        assert_eq!(says("Became the leader"), new.role == RoleKind::Leader && old.role != new.role, "{context}");
        assert_eq!(says("Became a candidate"), new.role == RoleKind::Candidate && new.epoch > old.epoch, "{context}");
        assert!(!says("Appended") || new.end_offset > old.end_offset, "{context}");
        assert!(!says("as committed") || new.committed > old.committed, "{context}");
        assert!(!says("Granted its vote") || new.voted.is_some_and(|voted| voted != node), "{context}");
        assert!(!says("Checked the state") || (old.role, old.end_offset) == (new.role, new.end_offset), "{context}");
        if says("Counted") || says("Granted") {
            let expected = if says("Counted") { "Vote response" } else { "Vote request" };
            assert!(row.message.as_ref().is_some_and(|name| name.ends_with(expected)), "{context}");
        }
        assert!(!matches!(row.kind, TaskKind::Message(_)) || row.message.is_some(), "{context}");

        assert!(moves.reverse(&mut moved), "{context}");
        assert_eq!(moved.run().to_link(), session.detached().run().to_link(), "{context}");
    });
}

#[test]
fn the_past_rows_survive_a_cancellation_its_undo_and_a_link() {
    let node = ReplicaId(0);
    let mut session = cluster(Family::Classic.other(), ExecutorMode::SeparateEvents, 0);
    for press in 0..30 {
        TaskMoves::default().run(&mut session, node, TaskGoal::Next).unwrap();
        let TaskList { past, waiting, .. } = list(&session, node);
        assert_eq!(list(&Session::from_run(session.run()).unwrap(), node).past, past, "press {press}");
        let number = waiting.last().unwrap().number.try_into().unwrap();
        session.act_all(&[Command::Cancel { replica: node, number }]).unwrap();
        assert!(list(&session, node).past.contains(past.last().unwrap()), "press {press}");
        session.undo().unwrap();
        assert_eq!(list(&session, node).past, past, "press {press}");
    }
}

/// Runs until a follower has handled an `AppendEntries` request, and returns that follower.
fn replicate(session: &mut Session) -> ReplicaId {
    loop {
        assert!(session.step());
        let event = session.last_step()[0];
        if matches!(event.kind, TraceEventKind::Delivered { summary, .. } if summary.kind.rpc() == Some(Rpc::AppendEntries))
        {
            return event.replica;
        }
    }
}

#[test]
fn a_message_becomes_a_task_that_replaces_the_election_timeout() {
    let mut session = cluster(Family::Classic, ExecutorMode::SeparateEvents, 0);
    let follower = replicate(&mut session);
    let TaskList { past, waiting, cancelled, .. } = list(&session, follower);
    assert!(past.iter().any(|row| row.message.as_deref() == Some("AppendEntries request")));
    assert_eq!(waiting.iter().map(|row| &row.name).collect::<Vec<_>>(), ["election timeout"]);
    assert!(waiting[0].summary.contains("cancelled") && cancelled.is_empty());
}

#[test]
fn a_completed_shutdown_shows_that_its_timeout_never_ran() {
    let lessons = |path| std::fs::read_to_string(path).unwrap();
    let all = crate::lesson::Lesson::read_all(&lessons("lessons/all.json"), &lessons("lessons/en.json")).unwrap();
    let lesson = all.iter().find(|lesson| lesson.name == "graceful-shutdown").unwrap();
    for (variant, timing) in lesson.variants.iter().zip(&lesson.chapters[0].timings) {
        let session = variant.at(&lesson.chapters[0], timing.answer_position.unwrap()).unwrap();
        let TaskList { cancelled, notes, .. } = list(&session, ReplicaId(0));
        assert!(cancelled.iter().any(|row| row.name == "shutdown timeout" && row.time == "never ran"));
        assert_eq!(notes, ["The graceful shutdown completed."]);
    }
}

#[test]
fn the_comparison_shows_one_message_under_all_three_designs() {
    for mode in [ExecutorMode::OnePoll, ExecutorMode::SeparateEvents] {
        let mut session = cluster(Family::Classic, mode, 0);
        let follower = replicate(&mut session);
        let lists = lists(&session, Focus { subject: Subject::Designs, ..focus(follower) });
        let marked: Vec<&Row> = lists.iter().flat_map(|list| &list.past).filter(|row| row.is_marked).collect();
        let inbound = format!("inbound-message from node {}", session.leader().unwrap().0);
        assert_eq!(marked.iter().map(|row| &row.name).collect::<Vec<_>>(), ["handle message", "poll", &inbound]);
        assert!(marked.iter().all(|row| (&row.message, &row.summary) == (&marked[0].message, &marked[0].summary)));
        assert!(lists[0].subtitle.contains("illustration"));
        let can_cancel: Vec<_> = lists.iter().map(|list| list.can_cancel).collect();
        assert_eq!(can_cancel, [false, mode == ExecutorMode::OnePoll, mode == ExecutorMode::SeparateEvents]);
    }
}

#[test]
fn any_waiting_task_can_fail_and_its_link_shows_the_stopped_driver() {
    let count = Cell::new(0);
    random_runs(|session, node, context| {
        if session.position() % 10 != 0 || list(session, node).is_blocked {
            return;
        }
        for Row { number, .. } in list(session, node).waiting {
            let mut session = session.detached();
            session.act(Command::FailTask { replica: node, number: number.try_into().unwrap() }).expect(context);
            let reopened = Session::from_run(Run::from_link(&session.run().to_link()).unwrap().unwrap()).unwrap();
            assert!(reopened.sim().fault(node).is_some() && reopened.sim().replica(node).is_none(), "{context}");
            let failed = list(&reopened, node);
            assert_eq!(failed.past.last().unwrap().state, TaskState::Failed, "{context}");
            assert_eq!(failed.waiting, [], "{context}");
            assert!(failed.notes[0].starts_with("A task threw an exception."), "{context}");
            let narration = narration(&reopened, false);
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
    let sentence = language.fault(ReplicaId(0), Fault::ExecutorFull);
    assert!(sentence.plain(&[]).contains("queue is full"));
}

#[test]
fn every_task_that_a_lesson_names_is_in_the_picture() {
    let read = |path| std::fs::read_to_string(path).unwrap();
    let mut count = 0;
    for lesson in crate::lesson::Lesson::read_all(&read("lessons/all.json"), &read("lessons/en.json")).unwrap() {
        for chapter in &lesson.chapters {
            for (variant, crate::lesson::Timing { beats, .. }) in lesson.variants.iter().zip(&chapter.timings) {
                for beat in beats.opening.iter().chain(&beats.answer).filter(|beat| beat.task.is_some()) {
                    let session = variant.at(chapter, beat.position).unwrap();
                    let list = &lists(&session, Focus { task: beat.task, ..focus(ReplicaId(beat.nodes[0] - 1)) })[0];
                    let rows = list.past.iter().chain(&list.waiting).chain(&list.cancelled);
                    let context = format!("{}, seed {}: {beat:?}", lesson.name, variant.seed);
                    assert_eq!(rows.filter(|row| row.is_marked).count(), 1, "{context}");
                    count += 1;
                }
            }
        }
    }
    assert!(count > 0);
}

#[test]
fn a_voter_that_hears_from_the_winner_learns_who_leads() {
    let mut session = cluster(Family::Classic, ExecutorMode::SeparateEvents, 0);
    assert!(session.elect(ReplicaId(0)));
    let voter = ReplicaId(1);
    while session.sim().status(voter).unwrap().leader.is_none() && session.step() {}
    let rows = format!("{:?}", list(&session, voter));
    assert!(rows.contains("Learned who leads term 1.") && !rows.contains("Became a follower in term 1"), "{rows}");
}
