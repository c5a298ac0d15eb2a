//! From Kafka's polling thread to an event executor: the same run in both executor modes.

mod challenge;

use crate::prelude::*;
use raftwerk::raft::{Form, TaskKind, Timer, TimerKind};
use raftwerk::sim::What;

pub const PLAN: Plan = Plan::new(Topic::KRaft, play, challenge::design).minutes(5);

fn controllers(seed: u64, form: Form) -> Result<Script, String> {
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

fn has_run(run: &Script, task: TaskKind) -> bool {
    run.session.last_step().iter().any(|event| matches!(event.what, What::Task { kind, .. } if kind == task))
}

/// Crashes the leader and runs until node 2 succeeds it. Returns both beats.
fn fail_over(run: &mut Script) -> Result<(Beat, Beat), String> {
    run.crash(1);
    let crashed = run.moment();
    run.until("an election", |run| !run.leaders().is_empty())?;
    let elected = run.decided(crashed.position, 2, Win, RuleName::MajorityVotes)?;
    Ok((crashed, elected))
}

fn task_count(run: &Script) -> u64 {
    run.nodes().filter_map(|node| run.session.sim().raft_client(id(node))).map(|it| it.executor().counters().1).sum()
}

// `Script::here` would move the playhead, and both runs must receive their commands at the same times.
fn play(seed: u64) -> Result<Played, String> {
    let mut poll = controllers(seed, Form::OnePoll)?;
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
    fail_over(&mut poll)?;

    let mut events = controllers(seed, Form::SeparateEvents)?;
    let resting = events.moment();
    send_record(&mut events)?;
    let in_flight = events.moment().marking(&[2]);
    let fetch_timeout = TaskKind::Timer(Timer::new(TimerKind::Fetch));
    let before_us = events.deadline_us(2, fetch_timeout)?;
    events.await_delivery(1, 2)?;
    let handled = events.moment().marking(&[2]);
    claim(has_run(&events, TaskKind::Message(id(1))) && events.log(2).len() == 2, "a task handles the response")?;
    claim(events.deadline_us(2, fetch_timeout)? > before_us, "a later fetch timeout replaces the earlier one")?;
    let (crashed, elected) = fail_over(&mut events)?;

    let outcome = |run: &Script| (run.session.sim().now_us(), run.session.digests().protocol);
    claim(outcome(&poll) == outcome(&events), "both modes take the same actions at the same times")?;
    claim(task_count(&events) > task_count(&poll), "separate events need more tasks")?;

    let length = events.log(3).len();
    events.until("a record from the new leader", |run| run.log(3).len() > length)?;
    claim(has_run(&events, TaskKind::Message(id(2))), "node 3 handles a Fetch response")?;
    let fetched = events.moment().marking(&[3]);

    let chapters = vec![
        Chapter::text().refers_to("threads").opening(&[idle.clone(), idle.marking(&[1]), idle.clone()]),
        Chapter::text().refers_to("executor").opening(&[idle.clone(), idle.marking(&[2]), idle]),
        Chapter::choices(&[Condition::Entries { node: 2, count: 2 }])
            .highlighting(&[2])
            .refers_to("executor")
            .opening(&[sent.clone(), sent])
            .answer(&[polled.marking(&[2])])
            .thumbnail(),
        Chapter::text().in_run(1).highlighting(&[2]).refers_to("executor").opening(&[
            resting.clone(),
            resting,
            in_flight.stopping(),
            handled.clone(),
            handled,
        ]),
        Chapter::choices(&[leads(2), leads(3)])
            .in_run(1)
            .highlighting(&[2, 3])
            .refers_to("executor")
            .opening(&[crashed.marking(&[1]), crashed.marking(&[2])])
            .answer(&[elected.marking(&[2])]),
        Chapter::text().in_run(1).highlighting(&[3]).refers_to("modes").opening(&[fetched]),
    ];
    Played::safe(&[&poll, &events], chapters)
}
