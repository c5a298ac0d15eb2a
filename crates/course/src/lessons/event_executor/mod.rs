//! The [script](crate::lessons) of the lesson “How can an event executor replace Kafka’s poll loop?”
//!
//! The same write and failover are played twice: with one poll task per node, like Kafka's polling thread, and with a
//! separate task for each event. Both runs act identically.
//!
//! A [`Beat`] ties a sentence of `en.toml` to a moment of the run.

mod challenge;

use crate::prelude::*;
use raftwerk::raft::{ExecutorMode, TaskKind, Timer, TimerKind};
use raftwerk::sim::TraceEventKind;

pub const PLAN: Plan = Plan::new(Topic::KRaft, play, challenge::design).minutes(5);

fn controllers(seed: u64, form: ExecutorMode) -> Result<Script, String> {
    let mut record = Script::controllers(seed, 0).session.base().at_start(seed);
    record.client.form = form;
    let mut run = Script::of(record);
    run.wait(3_000);
    claim(run.leaders() == [1] && run.log(2).len() == 1, "node 1 is the leader")?;
    Ok(run)
}

/// Writes a record and runs until it is in flight to node 2.
fn send_record(run: &mut Script) -> Result<(), String> {
    run.write(1, 1);
    run.until("a Fetch response with the record", |run| {
        run.session.sim().flights().any(|(key, flight)| key.to == id(2) && flight.message.summary().entries > 0)
    })
}

/// Runs until node 2 learns that the record is committed.
fn await_commit(run: &mut Script) -> Result<Beat, String> {
    run.until("the new high watermark", |run| run.commit_index(2) == 2)?;
    Ok(run.moment().marking(&[2]))
}

/// The tasks of the last event.
fn tasks_run(run: &Script) -> impl Iterator<Item = TaskKind> {
    run.session.last_step().iter().filter_map(|event| match event.what {
        TraceEventKind::Task { kind, .. } => Some(kind),
        _ => None,
    })
}

fn has_run(run: &Script, task: TaskKind) -> bool {
    tasks_run(run).any(|kind| kind == task)
}

/// Crashes the leader and runs until node 2 succeeds it. Returns the crash, node 2's timeout and its win.
fn fail_over(run: &mut Script) -> Result<[Beat; 3], String> {
    run.crash(1);
    let crashed = run.moment();
    run.until("node 2's timeout", |run| run.role(2) == Some(RoleKind::Prospective))?;
    Ok([crashed, run.moment().marking(&[2]), run.await_win(2)?])
}

/// The number of tasks that the executors of the running nodes have run.
fn task_count(run: &Script) -> u64 {
    let clients = run.nodes().filter_map(|node| run.session.sim().raft_client(id(node)));
    clients.map(|client| client.executor().counters()).map(|(_, completed)| completed).sum()
}

// `Script::idle_briefly` would move the playhead, and both runs must receive their commands at the same times.
fn play(seed: u64) -> Result<Played, String> {
    let mut poll = controllers(seed, ExecutorMode::OnePoll)?;
    let idle = poll.moment();
    claim(poll.nodes().all(|node| matches!(poll.tasks(node)[..], [(_, TaskKind::Poll)])), "each queue has one poll")?;
    send_record(&mut poll)?;
    let sent = poll.moment().marking(&[2]);
    let scheduled_us = poll.deadline_us(2, TaskKind::Poll)?;
    poll.await_delivery(1, 2)?;
    let polled = poll.decided(sent.position, 2, Append, RuleName::Append)?;
    let is_early = has_run(&poll, TaskKind::Poll) && poll.session.sim().now_us() < scheduled_us;
    claim(is_early && poll.log(2).len() == 2, "the poll runs early and appends the record")?;
    claim(poll.deadline_us(2, TaskKind::Poll)? > poll.session.sim().now_us(), "the poll reschedules itself")?;
    await_commit(&mut poll)?;
    fail_over(&mut poll)?;

    let mut events = controllers(seed, ExecutorMode::SeparateEvents)?;
    let resting = events.moment();
    send_record(&mut events)?;
    let fetch_timeout = TaskKind::Timer(Timer::new(TimerKind::Fetch));
    let before_us = events.deadline_us(2, fetch_timeout)?;
    events.await_delivery(1, 2)?;
    let handled = events.moment().marking(&[2]);
    claim(has_run(&events, TaskKind::Message(id(1))) && events.log(2).len() == 2, "a task handles the response")?;
    let tasks = [TaskKind::PollState, TaskKind::Message(id(1)), TaskKind::PollState];
    claim(tasks_run(&events).eq(tasks), "a stale state is polled before the message, and again after it")?;
    claim(events.deadline_us(2, fetch_timeout)? > before_us, "a later fetch timeout replaces the earlier one")?;
    let told = await_commit(&mut events)?;
    claim(has_run(&events, TaskKind::PollListeners), "the commit reaches the listeners")?;
    let [crashed, timeout, elected] = fail_over(&mut events)?;

    let outcome = |run: &Script| (run.session.sim().now_us(), run.session.digests().protocol);
    claim(outcome(&poll) == outcome(&events), "both modes take the same actions at the same times")?;
    claim(task_count(&events) > task_count(&poll), "separate events need more tasks")?;

    let length = events.log(3).len();
    events.until("a record from the new leader", |run| run.log(3).len() > length)?;
    claim(has_run(&events, TaskKind::Message(id(2))), "node 3 handles a Fetch response")?;
    let fetched = events.moment().marking(&[3]);

    let waiting = idle.marking(&[2]).at_task(TaskMark::WaitingPoll);
    let chapters = vec![
        Chapter::text().refers_to("threads").opening(&[idle.clone(), idle.marking(&[1]), idle.clone()]),
        Chapter::text().refers_to("executor").opening(&[idle.clone(), waiting.clone(), waiting]),
        Chapter::choices(&[Condition::Entries { node: 2, count: 2 }])
            .refers_to("executor")
            .opening(&[sent.clone(), sent.at_task(TaskMark::WaitingPoll)])
            .answer(&[polled.at_task(TaskMark::Message)])
            .thumbnail(),
        Chapter::text()
            .in_run(1)
            .refers_to("executor")
            .opening(&[
                resting,
                handled.at_task(TaskMark::Message),
                handled.at_task(TaskMark::PollState),
                told.at_task(TaskMark::PollListeners),
            ])
            .follow_up(handled),
        Chapter::choices(&[leads(2), leads(3)])
            .in_run(1)
            .refers_to("executor")
            .opening(&[
                crashed.marking(&[1]),
                crashed.marking(&[2]).at_task(TaskMark::FetchTimeout).stopping(),
                crashed.marking(&[2]),
            ])
            .answer(&[timeout.at_task(TaskMark::FetchTimeout), elected.at_task(TaskMark::Message)])
            .follow_up(elected.marking(&[3])),
        Chapter::text().in_run(1).refers_to("modes").opening(&[fetched]),
    ];
    Played::safe(&[&poll, &events], chapters)
}
