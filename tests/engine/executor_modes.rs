//! The two executor modes: one poll event, and separate events.
//!
//! Both run the same protocol, so they must behave identically. Each replica passes through the same sequence of time,
//! role, persisted record and commit position, and each directed link carries the same messages at the same times. The
//! *protocol* digest covers exactly those values, in the order of the events.

use crate::common;
use crate::seeds::seeds;
use raftwerk::raft::kraft::KRaftReplica;
use raftwerk::raft::{ClientSettings, ExecutorMode, Family, ProtocolSettings, ReplicaId, TaskKind};
use raftwerk::scenario::Run;
use raftwerk::session::Session;
use raftwerk::sim::{Command, Sim, TraceEvent, TraceEventKind, Writes};
use std::collections::BTreeMap;

const ONE_POLL: ClientSettings = ClientSettings { mode: ExecutorMode::OnePoll, poll_state_max_age_ms: 0 };

/// Per replica and per directed link what happened, in words that differ when anything differs.
#[derive(Debug, Default, PartialEq)]
struct Story {
    replicas: Vec<Vec<String>>,
    /// By the link's ends; clients have some too.
    links: BTreeMap<(ReplicaId, ReplicaId), Vec<String>>,
}

impl Story {
    fn new(replicas: u8) -> Self {
        let n = usize::from(replicas);
        Self { replicas: vec![Vec::new(); n], links: BTreeMap::new() }
    }

    fn add(&mut self, sim: &Sim, trace: &[TraceEvent]) {
        for event in trace {
            if let TraceEventKind::Sent { to, number, at_us, outcome, summary } = event.kind {
                let line = format!("{} #{number} {summary:?} {at_us} {outcome:?}", event.at_us);
                self.links.entry((event.replica, to)).or_default().push(line);
            }
        }
        for id in sim.ids() {
            // What KRaft has written; the paper's servers write what their status says.
            let stored = sim.replica(id).and_then(|replica| replica.kraft().map(KRaftReplica::stored));
            let line = format!("{:?} {stored:?}", sim.status(id));
            let story = &mut self.replicas[id.index()];
            if story.last().is_none_or(|last| !last.ends_with(&line)) {
                story.push(format!("{} {line}", sim.now_us()));
            }
        }
    }
}

/// Whether a state machine of the paper's Raft does more than take entries: it answers somebody, or writes a snapshot.
fn machine_acts(run: &Run) -> bool {
    let is_answered = |command: Command| match command {
        Command::Ask { .. } | Command::ClientRead { .. } => true,
        Command::AddClient { options } => options.writes != Writes::Set,
        _ => false,
    };
    let ProtocolSettings::Classic(settings) = &run.protocol else { return false };
    settings.snapshot_every > 0 || run.commands.iter().map(|placed| placed.command).any(is_answered)
}

fn replay(run: Run) -> (Session, Story) {
    let end = run.position;
    let start = run.rewound();
    let mut session = Session::from_run(start).expect("the commands fit");
    let mut story = Story::new(session.sim().replicas());
    while session.position() < end && session.step() {
        story.add(session.sim(), session.last_step());
    }
    (session, story)
}

#[test]
fn both_modes_behave_identically_over_2000_seeds_with_faults() {
    for seed in seeds(2_000) {
        let separate = common::faulty_run(seed, 300).run();
        let mut one_poll = separate.clone();
        one_poll.client = ONE_POLL;
        let (a, b) = (Session::from_run(separate.clone()).expect("it opens"), Session::from_run(one_poll.clone()));
        let b = b.unwrap_or_else(|error| panic!("seed {seed}: {error}"));
        if a.digests().protocol == b.digests().protocol && a.position() == b.position() {
            continue;
        }
        // One poll event lets the state machine act before other events of the same instant, separate events after them. The digest
        // sees that order. The stories do not, so they must agree in any case.
        let may_differ = machine_acts(&separate);
        // Say where, before saying that.
        let ((_, a), (_, b)) = (replay(separate), replay(one_poll));
        assert_eq!(a, b, "seed {seed}");
        assert!(may_differ, "seed {seed}: the digests differ and the stories do not");
    }
}

#[test]
fn the_protocol_digest_agrees_with_the_recorded_states_and_messages() {
    let mut different = 0;
    for seed in seeds(20) {
        let separate = common::faulty_run(seed, 300).run();
        let mut one_poll = separate.clone();
        one_poll.client = ONE_POLL;
        let ((a, told_a), (b, told_b)) = (replay(separate.clone()), replay(one_poll));
        assert_eq!(told_a, told_b, "seed {seed}");
        let is_same = a.digests().protocol == b.digests().protocol;
        assert!(is_same || machine_acts(&separate), "seed {seed}");
        let mut other = separate.clone();
        (other.seed, other.commands, other.position) = (separate.seed + 1, Vec::new(), 100);
        let (c, told_c) = replay(other);
        // A sole voter without commands can behave the same under another seed.
        assert!(told_c == told_a || c.digests().protocol != a.digests().protocol, "seed {seed}");
        different += usize::from(told_c != told_a);
    }
    let total = seeds(20).count();
    assert!(different * 10 >= total * 9, "only {different} of {total} seeds had a different run to compare");
}

/// Tasks of an idle cluster of five, by kind, and messages, over `steps` events once it has a leader.
fn count(client: ClientSettings, steps: u64) -> (u64, u64, u64, u64) {
    let run = Run { client, ..Run::of(Family::KRaft) };
    let mut session = Session::from_run(run).expect("a valid run");
    while session.leader().is_none() {
        assert!(session.step());
    }
    for _ in 0..500 {
        session.step();
    }
    let totals = |session: &Session| {
        let clients = session.sim().ids().filter_map(|id| session.sim().raft_client(id));
        clients.fold((0, 0, 0), |(accepted, ran, empty), client| {
            let (a, r) = client.executor().counters();
            (accepted + a, ran + r, empty + client.empty_polls())
        })
    };
    let before = totals(&session);
    let mut messages = 0;
    for _ in 0..steps {
        session.step();
        let delivered = |event: &&TraceEvent| matches!(event.kind, TraceEventKind::Delivered { .. });
        messages += session.last_step().iter().filter(delivered).count() as u64;
    }
    let after = totals(&session);
    (after.0 - before.0, after.1 - before.1, after.2 - before.2, messages)
}

#[test]
fn the_tasks_queued_and_run_for_a_message_are_pinned() {
    // Per message of an idle cluster: what is queued (timers that are armed and then overtaken included), what is run,
    // and how many looks at the state find nothing.
    let per_message =
        |(queued, ran, empty, messages): (u64, u64, u64, u64)| [queued, ran, empty].map(|count| count * 100 / messages);
    let separate = per_message(count(ClientSettings::default(), 4_000));
    let one_poll = per_message(count(ONE_POLL, 4_000));
    assert_eq!(separate, SEPARATE, "separate events: tasks queued, run and empty per 100 messages");
    assert_eq!(one_poll, ONE_POLL_TASKS, "one poll event: tasks queued, run and empty per 100 messages");
}

const SEPARATE: [u64; 3] = [532, 358, 150];
const ONE_POLL_TASKS: [u64; 3] = [358, 258, 50];

#[test]
fn a_poll_precedes_a_message_of_the_same_instant() {
    for client in [ClientSettings::default(), ONE_POLL] {
        let run = Run { client, ..Run::of(Family::KRaft) };
        let mut session = Session::from_run(run).expect("a valid run");
        let mut seen = 0;
        // When each replica last looked.
        let mut looked_us = [None; 5];
        for _ in 0..2_000 {
            session.step();
            for event in session.last_step() {
                let looked_us = &mut looked_us[event.replica.index()];
                match event.kind {
                    TraceEventKind::Task {
                        kind: TaskKind::PollState | TaskKind::Timer(_) | TaskKind::Poll, ..
                    } => {
                        *looked_us = Some(event.at_us);
                    }
                    TraceEventKind::Task { kind: TaskKind::Message(_), .. } => {
                        seen += 1;
                        assert_eq!(*looked_us, Some(event.at_us));
                    }
                    _ => {}
                }
            }
        }
        assert!(seen > 500 || client.mode == ExecutorMode::OnePoll);
    }
}

#[test]
fn reusing_a_recent_poll_before_a_message_runs_fewer_tasks() {
    let aged = ClientSettings { poll_state_max_age_ms: 10_000, ..ClientSettings::default() };
    let (fresh, aged) = (count(ClientSettings::default(), 2_000), count(aged, 2_000));
    assert!(aged.1 < fresh.1, "fewer tasks run: {aged:?} {fresh:?}");
    assert!(aged.2 < fresh.2, "fewer looks find nothing: {aged:?} {fresh:?}");
}

#[test]
fn neither_mode_busy_polls_in_an_idle_cluster() {
    // Nothing is due between two events of an idle cluster, and no instant has more than a handful of tasks.
    for client in [ClientSettings::default(), ONE_POLL] {
        let run = Run { client, ..Run::of(Family::KRaft) };
        let mut session = Session::from_run(run).expect("a valid run");
        for _ in 0..5_000 {
            session.step();
            let tasks =
                session.last_step().iter().filter(|event| matches!(event.kind, TraceEventKind::Task { .. })).count();
            assert!((1..=12).contains(&tasks), "{tasks} tasks at event {}", session.position());
            let now_us = session.sim().now_us();
            // The cluster's own idea of what is next agrees with its executors'.
            let first =
                session.sim().ids().filter_map(|id| session.sim().raft_client(id)).map(|client| client.next_due_us());
            let flying = session.sim().flights().map(|(key, _)| key.at_us);
            assert_eq!(Some(session.sim().next_due_us()), first.chain(flying).min());
            for id in session.sim().ids() {
                let due_us = session.sim().raft_client(id).map(|client| client.next_due_us());
                let is_late = due_us.is_some_and(|due_us| due_us < now_us);
                assert!(!is_late, "node {id} at event {}", session.position());
            }
        }
    }
}

#[test]
fn a_cancelled_poll_does_not_prevent_the_next_one() {
    for client in [ClientSettings::default(), ONE_POLL] {
        let run = Run { client, ..Run::of(Family::KRaft) };
        let mut session = Session::from_run(run).expect("a valid run");
        let (mut chances, mut lost) = (0, 0);
        for _ in 0..6_000 {
            // Now and then what would look at the state is taken away in the middle of a step.
            session.step_task();
            let looks = session.sim().open_on().and_then(|id| {
                let mut queue = session.sim().raft_client(id)?.queue().into_iter();
                let (_, number, _) = queue.find(|(_, _, kind)| matches!(kind, TaskKind::PollState | TaskKind::Poll))?;
                Some((id, u32::try_from(number).expect("few")))
            });
            let Some((replica, number)) = looks else { continue };
            chances += 1;
            if chances % 40 == 0 {
                session.act(Command::Cancel { replica, number }).expect("it waits");
                lost += 1;
            }
        }
        assert!(lost > 20, "{client:?}: {lost} were lost");
        // Every node goes on: it runs tasks over the next events, and one leads.
        let ran = |session: &Session| {
            let clients = session.sim().ids().filter_map(|id| session.sim().raft_client(id));
            clients.map(|client| client.executor().counters().1).collect::<Vec<_>>()
        };
        let before = ran(&session);
        for _ in 0..2_000 {
            session.step();
        }
        assert!(ran(&session).iter().zip(&before).all(|(now, before)| *now > before + 20), "{client:?}");
        assert!(session.leader().is_some());
    }
}
