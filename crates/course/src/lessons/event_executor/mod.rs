//! The [script](crate::lessons) of the lesson “How can an event executor replace Kafka’s poll loop?”
//!
//! The same write and failover are played twice: with one poll task per node, like Kafka's polling thread, and with a
//! separate task for each event. Both runs act identically.
//!
//! Chapters show the polling run, unless `in_run(1)` selects the event-driven one.
//!
//! See [how to read a script](super#reading-a-script).

mod challenge;

use crate::prelude::*;
use raftwerk::internal::lesson::beat::TestStep;
use raftwerk::raft::{ExecutorMode, TaskKind, Timer, TimerKind};
use raftwerk::sim::{TraceEvent, TraceEventKind};

pub const PLAN: LessonPlan = LessonPlan::new(Topic::KRaft, play, challenge::spec).minutes(5);

/// Three controllers whose executors run in this mode, after node 1 has been elected. Also returns the last moment at
/// which node 2 has handled a message from it.
fn controllers(seed: u64, mode: ExecutorMode) -> Result<(Script, Beat), String> {
    let mut run = Script::kraft_with_brokers(seed, 0).session.base().at_start(seed);
    run.client.mode = mode;
    let mut script = Script::from_run(run);
    script.wait_ms(3_000);
    claim(script.leaders() == [1] && script.log(2).len() == 1, "node 1 is the leader")?;
    let is_delivery = |event: &TraceEvent| {
        event.replica == id(2) && matches!(event.kind, TraceEventKind::Delivered { from, .. } if from == id(1))
    };
    let last_delivery = script.session.traces().rfind(|(_, trace)| trace.iter().any(is_delivery));
    let (position, _) = last_delivery.ok_or("node 2 gets a Fetch response")?;
    Ok((script, Beat { position, ..Beat::default() }.marking_nodes(&[2])))
}

/// Writes a record and runs until it is in flight to node 2.
fn send_record(script: &mut Script) -> Result<(), String> {
    script.write(1, 1);
    script.run_until("a Fetch response with the record", |script| {
        script.session.sim().flights().any(|(key, flight)| key.to == id(2) && flight.message.summary().entries > 0)
    })
}

/// Runs until node 2 learns that the record is committed.
fn await_commit(script: &mut Script) -> Result<Beat, String> {
    script.run_until("the new high watermark", |script| script.commit_index(2) == 2)?;
    Ok(script.beat_now().marking_nodes(&[2]))
}

/// The tasks of the last event.
fn tasks_run(script: &Script) -> impl Iterator<Item = TaskKind> {
    script.session.last_step().iter().filter_map(|event| match event.kind {
        TraceEventKind::Task { kind, .. } => Some(kind),
        _ => None,
    })
}

fn has_run(script: &Script, task: TaskKind) -> bool {
    tasks_run(script).any(|kind| kind == task)
}

/// Crashes the leader and runs until node 2 succeeds it. Returns the crash, node 2's timeout and its win.
fn fail_over(script: &mut Script) -> Result<[Beat; 3], String> {
    script.crash(1);
    // A response in flight would still move a fetch timeout that the student is about to read.
    script.await_all_messages();
    let leader_crashed = script.beat_now();
    let now_us = script.session.sim().now_us();
    claim(script.tasks(2).iter().all(|&(due_us, _)| due_us > now_us), "node 2 has no task due")?;
    script.run_until("node 2's timeout", |script| script.role(2) == Some(RoleKind::Prospective))?;
    Ok([leader_crashed, script.beat_now().marking_nodes(&[2]), script.await_win(2)?])
}

/// The number of tasks that the executors of the running nodes have run.
fn task_count(script: &Script) -> u64 {
    let clients = script.nodes().filter_map(|node| script.session.sim().raft_client(id(node)));
    clients.map(|client| client.executor().counters()).map(|(_, completed_count)| completed_count).sum()
}

// `Script::idle_briefly` would move the playhead, and both runs must receive their commands at the same times.
fn play(seed: u64) -> Result<PlayedLesson, String> {
    let (mut polling, first_response) = controllers(seed, ExecutorMode::OnePoll)?;
    let polling_idle = polling.beat_now();
    claim(
        polling.nodes().all(|node| matches!(polling.tasks(node)[..], [(_, TaskKind::Poll)])),
        "each queue has one poll",
    )?;
    send_record(&mut polling)?;
    let record_sent = polling.beat_now().marking_nodes(&[2]);
    let poll_deadline_us = polling.deadline_us(2, TaskKind::Poll)?;
    polling.await_delivery(1, 2)?;
    let record_appended = polling.decision_after(record_sent.position, 2, Append, RuleName::Append)?;
    let is_early = has_run(&polling, TaskKind::Poll) && polling.session.sim().now_us() < poll_deadline_us;
    claim(is_early && polling.log(2).len() == 2, "the poll runs early and appends the record")?;
    claim(polling.deadline_us(2, TaskKind::Poll)? > polling.session.sim().now_us(), "the poll reschedules itself")?;
    await_commit(&mut polling)?;
    fail_over(&mut polling)?;

    let (mut event_driven, _) = controllers(seed, ExecutorMode::SeparateEvents)?;
    let event_driven_idle = event_driven.beat_now();
    send_record(&mut event_driven)?;
    let fetch_timeout = TaskKind::Timer(Timer::new(TimerKind::Fetch));
    let old_deadline_us = event_driven.deadline_us(2, fetch_timeout)?;
    event_driven.await_delivery(1, 2)?;
    let response_handled = event_driven.beat_now().marking_nodes(&[2]);
    claim(
        has_run(&event_driven, TaskKind::Message(id(1))) && event_driven.log(2).len() == 2,
        "a task handles the response",
    )?;
    let expected_tasks = [TaskKind::PollState, TaskKind::Message(id(1)), TaskKind::PollState];
    claim(
        tasks_run(&event_driven).eq(expected_tasks),
        "a stale state is polled before the message, and again after it",
    )?;
    claim(
        event_driven.deadline_us(2, fetch_timeout)? > old_deadline_us,
        "a later fetch timeout replaces the earlier one",
    )?;
    let commit_learned = await_commit(&mut event_driven)?;
    claim(has_run(&event_driven, TaskKind::PollListeners), "the commit reaches the listeners")?;
    let [leader_crashed, timeout, successor_elected] = fail_over(&mut event_driven)?;

    // The digest is a hash of the protocol's actions so far.
    let outcome = |script: &Script| (script.session.sim().now_us(), script.session.digests().protocol);
    claim(outcome(&polling) == outcome(&event_driven), "both modes take the same actions at the same times")?;
    claim(task_count(&event_driven) > task_count(&polling), "separate events need more tasks")?;

    let log_length = event_driven.log(3).len();
    event_driven.run_until("a record from the new leader", |script| script.log(3).len() > log_length)?;
    claim(has_run(&event_driven, TaskKind::Message(id(2))), "node 3 handles a Fetch response")?;
    let record_fetched = event_driven.beat_now().marking_nodes(&[3]);

    let poll_waiting = polling_idle.marking_nodes(&[2]).marking_task(TaskMark::WaitingPoll);
    let chapters = vec![
        Chapter::text().on_screen("modes").opening_beats(&[
            first_response.clone(),
            first_response.clone(),
            first_response,
        ]),
        Chapter::text().on_screen("executor").opening_beats(&[
            polling_idle.marking_nodes(&[2]),
            poll_waiting.clone(),
            poll_waiting,
        ]),
        // Choices: "on arrival" if node 2 already has the record, and otherwise "when the wait times out".
        Chapter::choices(&[Condition::Entries { node: 2, count: 2 }])
            .on_screen("executor")
            .opening_beats(&[
                record_sent.showing(one(Message::Entries).from(1).to(2)),
                record_sent.marking_task(TaskMark::WaitingPoll).showing(one(Message::Entries).from(1).to(2)),
            ])
            .answer_beats(&[record_appended
                .marking_task(TaskMark::Message)
                .showing(one(Message::Entries).from(1).to(2))])
            .use_as_thumbnail(),
        Chapter::text()
            .in_run(1)
            .on_screen("executor")
            .opening_beats(&[
                event_driven_idle,
                response_handled.marking_task(TaskMark::Message).showing(one(Message::Entries).from(1).to(2)),
                response_handled.marking_task(TaskMark::PollState).showing(one(Message::Fetch).from(2).to(1)),
                commit_learned
                    .marking_task(TaskMark::PollListeners)
                    .showing(one(Message::FetchResponse).from(1).to(2).with(Field::HighWatermark)),
            ])
            .follow_up_beat(
                response_handled.marking_task(TaskMark::PollBeforeMessage).showing(one(Message::Entries).from(1).to(2)),
            ),
        // Choices: "node 2" or "node 3", whichever leads.
        Chapter::choices(&[leads(2), leads(3)])
            .in_run(1)
            .on_screen("executor")
            .opening_beats(&[
                leader_crashed.marking_nodes(&[1]).marking_test_step(TestStep::CreateClock),
                leader_crashed
                    .marking_nodes(&[2])
                    .marking_task(TaskMark::FetchTimeout)
                    .marking_test_step(TestStep::ScheduleTimeout)
                    .with_playback_pause(),
                leader_crashed.marking_nodes(&[2]).marking_test_step(TestStep::FindNothingDue),
            ])
            .answer_beats(&[
                timeout
                    .marking_task(TaskMark::FetchTimeout)
                    .marking_test_step(TestStep::ExpireTimeout)
                    .showing(every(Message::VoteRequest).from(2)),
                successor_elected
                    .marking_task(TaskMark::Message)
                    .marking_test_step(TestStep::HandleResponse)
                    .showing(one(Message::GrantedVote).from(3).to(2)),
            ])
            .follow_up_beat(successor_elected.marking_nodes(&[3])),
        Chapter::text().in_run(1).on_screen("modes").opening_beats(&[record_fetched]),
    ];
    PlayedLesson::expect_safe(&[&polling, &event_driven], chapters)
}
