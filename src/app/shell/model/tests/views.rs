//! The plain data that the page draws.

use crate::app::common::view::message_filter::{EventFilter, TrafficKinds};
use crate::app::panels::events::view::history::events;
use crate::app::panels::inspector::view::causes::Thread;
use crate::app::stage::cluster::view::layout::SceneLayout;
use crate::app::stage::cluster::view::placement::StageArea;
use crate::app::stage::cluster::view::scene::scene;
use crate::app::stage::node_table::view::columns::SlotState;
use crate::app::stage::node_table::view::run::{TableOptions, node_table};
use crate::raft::{Family, ReplicaId, Traffic, Verdict};
use crate::report::costs::{Costs, costs};
use crate::report::export::lines;
use crate::report::fields;
use crate::report::narration::summary::narration;
use crate::scenario::{Run, Start};
use crate::session::Session;
use crate::sim::{Command, Groups, TraceEventKind};
use std::collections::BTreeMap;

#[test]
fn a_log_that_differs_from_the_leaders_is_marked() {
    // Node 1 is about to win with the longer history; node 3 holds records that it does not have.
    let start = |log: &[u32], voted| Start { log: log.to_vec(), epoch: 4, voted, ..Start::default() };
    let starts = vec![start(&[1, 1, 3], Some(ReplicaId(0))), start(&[1, 1, 3], None), start(&[1, 1, 2, 2], None)];
    let mut run = Run::of(Family::KRaft).resized(3);
    run.starts = starts;
    let mut session = Session::from_run(run).expect("it opens");
    while session.leader().is_none() {
        assert!(session.step());
    }
    session.step();
    let table = node_table(&session, &TableOptions { width_rem: 60.0, ..TableOptions::default() });
    assert!(table.columns.iter().map(|column| column.first_offset).eq(0..4));
    let states = |row: usize| table.rows[row].cells.iter().map(|cell| cell.slot.state).collect::<Vec<_>>();
    assert_eq!(states(0), [SlotState::Uncommitted; 4]);
    assert_eq!(states(2)[..2], [SlotState::Uncommitted; 2]);
    assert_eq!(states(2)[2..], [SlotState::Conflicting; 2]);
    assert_eq!(table.rows[0].cells[3].command, crate::label!("table-leader-change", node = "1"));
}

fn session(replicas: u8, seed: u64) -> Session {
    Session::from_run(Run::of(Family::KRaft).resized(replicas).at_start(seed)).expect("it opens")
}

#[test]
fn nodes_do_not_overlap_or_leave_the_view_in_a_cluster_of_any_size() {
    let grounds = [(936.0, 632.0), (390.0, 516.0), (320.0, 240.0), (480.0, 272.0)];
    for ((width, height), count) in grounds.into_iter().flat_map(|ground| (1..=25).map(move |count| (ground, count))) {
        let area = StageArea { width, height, rem: 16.0, has_client: true };
        let layout = SceneLayout::new(&scene(&session(count, 1)), &area, &[]);
        assert_eq!(layout.positions.len(), usize::from(count));
        for (place, position) in layout.positions.iter().enumerate() {
            let ((x, y), r) = (position.centre, position.radius);
            assert!(x >= r && x <= width - r && y >= r && y <= height - r, "{count} in {width} x {height}: {x} {y}");
            for other in &layout.positions[..place] {
                let apart = (x - other.centre.0).hypot(y - other.centre.1);
                assert!(apart >= r + other.radius, "{count} in {width} x {height}: {apart}");
            }
        }
    }
}

#[test]
fn a_partition_draws_a_line_between_the_sides_and_healing_removes_it() {
    let area = StageArea { width: 936.0, height: 632.0, rem: 16.0, has_client: true };
    let mut session = session(5, 1);
    let whole = SceneLayout::new(&scene(&session), &area, &[]);
    assert!(whole.partition_lines.is_empty());
    let mut groups = Groups::default();
    groups.put(ReplicaId(1), 1);
    groups.put(ReplicaId(2), 1);
    groups.put(ReplicaId(3), 2);
    session.act(Command::Partition { groups }).expect("anybody can be parted");
    let parted = SceneLayout::new(&scene(&session), &area, &[]);
    assert!(!parted.partition_lines.is_empty());
    assert_eq!(parted.partition_lines.letters, ['A', 'B', 'B', 'C', 'A']);
    session.act(Command::Heal).expect("it is parted");
    assert!(SceneLayout::new(&scene(&session), &area, &[]).partition_lines.is_empty());
}

#[test]
fn hidden_message_types_are_not_drawn() {
    let mut session = session(5, 3);
    let (mut votes, mut others) = (0, 0);
    for _ in 0..200 {
        session.step();
        let all = scene(&session);
        let rest = all.clone().without(TrafficKinds::default().toggled(Traffic::Votes));
        votes += all.flights.len() - rest.flights.len();
        others += rest.flights.len();
        assert!(
            rest.flights.iter().all(|flight| !["Vote", "PreVote", "RequestVote"].contains(&flight.text.name.as_str()))
        );
    }
    assert!(votes > 50 && others > 50, "{votes} {others}");
}

#[test]
fn the_thread_of_a_vote_response_leads_back_to_a_timeout_and_forward_to_the_election() {
    let mut session = session(5, 3);
    let mut answer = None;
    while session.leader().is_none() {
        assert!(session.step());
        // The first vote that is granted, as it is sent.
        answer = answer.or_else(|| {
            session.last_step().iter().find_map(|event| match event.kind {
                TraceEventKind::Sent { to, number, summary, .. } if summary.verdict == Verdict::Granted => {
                    Some((event.replica, to, number))
                }
                _ => None,
            })
        });
    }
    let thread = Thread::of(&session, answer.expect("a vote was granted"));
    assert_eq!(thread.causes.len(), 1, "the request");
    assert_eq!(thread.cause_steps.len(), 2, "the step that answered, and the timeout that asked");
    assert!(thread.arrived.is_some());
    let first = thread.cause_steps[1];
    let (_, trace) = session.traces().find(|&(step, _)| step == first).expect("it is remembered");
    assert!(trace.iter().any(|event| matches!(event.kind, TraceEventKind::Fired { .. })));
    assert!(thread.consequences.iter().all(|id| !thread.causes.contains(id)));
}

#[test]
fn the_event_list_shows_past_and_upcoming_events_and_can_be_filtered() {
    let mut session = session(5, 3);
    while session.leader().is_none() {
        session.step();
    }
    let end = session.position();
    session.seek(end / 2);
    let all = events(&session, &EventFilter::default(), 60, 6);
    assert_eq!(all.iter().filter(|line| line.is_here).count(), 1);
    assert_eq!(all.iter().filter(|line| line.is_ahead).count(), 6);
    assert!(all.windows(2).all(|pair| pair[0].step > pair[1].step), "the newest first");
    session.seek(end);
    let search = EventFilter { search: "LEADER OF EPOCH".into(), ..EventFilter::default() };
    let found = events(&session, &search, 60, 0);
    assert!(!found.is_empty() && found.iter().all(|line| line.text.contains("leader of epoch")));
    let changes = EventFilter { kind: 1, replica: Some(ReplicaId(0)), ..EventFilter::default() };
    for line in events(&session, &changes, 60, 0) {
        let (_, trace) = session.traces().find(|&(step, _)| step == line.step).expect("it is remembered");
        assert!(trace.iter().any(|event| event.replica == ReplicaId(0)));
    }
}

#[test]
fn fields_changed_by_the_last_step_are_marked_after_stepping_forward_or_back() {
    let mut session = session(5, 3);
    while session.leader().is_none() {
        session.step_and_look();
    }
    let (leader, _) = session.leader().expect("it has one");
    let marked = |session: &Session| {
        let before = session.before().expect("it is kept");
        fields::mark_changes(fields::replica(session, session.sim(), leader), &fields::replica(session, before, leader))
    };
    let forward = marked(&session);
    assert!(forward.iter().any(|row| row.name == "role" && row.is_changed));
    assert!(forward.iter().any(|row| row.name == "membership" && !row.is_changed));
    session.step_and_look();
    session.step_back();
    assert_eq!(marked(&session), forward);
}

#[test]
fn the_costs_of_a_run_agree_with_its_trace() {
    let mut session = Session::newcomer();
    assert!(session.elect(ReplicaId(1)));
    session.seek(session.position() + 200);
    for _ in 0..200 {
        session.step();
    }
    let half_us = session.playhead_us() / 2;
    let (whole, rest) = (costs(&session, 0), costs(&session, half_us));
    let (mut sent, mut late) = (0, 0);
    session.visit_traces(1, session.position(), &mut |_, trace| {
        for event in trace.iter().filter(|event| matches!(event.kind, TraceEventKind::Sent { .. })) {
            sent += 1;
            late += u32::from(event.at_us > half_us);
        }
    });
    let sum = |costs: &Costs| costs.sent.iter().map(|(_, count)| count).sum::<u32>();
    assert_eq!((sum(&whole), sum(&rest)), (sent, late));
    for costs in [whole, rest] {
        let led: u64 = costs.led.iter().map(|(_, us)| us).sum();
        assert_eq!(led + costs.leaderless_us, costs.span_us.1 - costs.span_us.0, "one leader at a time, or none");
    }
}

/// A vote that the protocol forbids is not explained by its rules, and what it breaks is named.
#[test]
fn the_narration_explains_a_vote_under_a_disabled_rule_and_the_resulting_violation() {
    for runs in [
        include_str!("../../../../../lessons/rules/raft.json"),
        include_str!("../../../../../lessons/rules/kraft.json"),
    ] {
        let runs: BTreeMap<String, String> = serde_json::from_str(runs).expect("a run for each rule");
        for (rule, says) in
            [("one_vote", "although it already voted for"), ("compare_logs", "is less up-to-date than the voter’s")]
        {
            let run = Run::from_link(&runs[rule]).expect("a good link").expect("a link");
            let mut session = Session::from_run(run).expect("it opens");
            while session.sim().violations().is_empty() && session.step() {}
            let lines = lines(&session, 1, session.position());
            assert!(lines.iter().any(|line| line.text.contains(says)), "{rule}");
            let headline = narration(&session, false).headline.plain(session.names());
            let broken = if rule == "one_vote" {
                "has two leaders."
            } else {
                "x = 1 was committed, but the new leader lacks it."
            };
            assert!(headline.contains(broken), "{rule}: {headline}");
        }
    }
}
