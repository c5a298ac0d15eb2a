use crate::app::common::view::replay::Transition;
use crate::app::panels::executor::view::other_mode::Mirror;
use crate::app::panels::executor::view::queues::{ExecutorSnapshot, NodeExecutor, Task};
use crate::app::shell::model::tests::protocol_view::runs::{cluster, random_schedules, time_out};
use crate::raft::{ExecutorMode, Family};
use crate::scenario::Run;
use crate::session::Session;
use crate::sim::{Command, EventName};

fn task_count(nodes: &[NodeExecutor]) -> u64 {
    nodes.iter().map(|node| node.queues.count).sum()
}

#[test]
fn a_message_passes_through_the_queue_task_by_task() {
    let mut session = cluster(Family::Classic, 2);
    time_out(&mut session, 1);
    let first_count = task_count(&ExecutorSnapshot::new(&session, session.sim(), None, &[]).nodes[1..]);
    let mut step = || {
        session.step_task();
        let before = Transition::last(&session).unwrap().before;
        let queues =
            ExecutorSnapshot::new(&session, session.sim(), Some(&before), session.last_step()).nodes.remove(1).queues;
        let names = |tasks: Vec<Task>| tasks.into_iter().map(|task| task.name).collect::<Vec<_>>().join(", ");
        (queues.count - first_count, [queues.ready, queues.scheduled, queues.cancelled].map(names))
    };
    assert_eq!(step(), (1, ["inbound-message from 1", "election timeout", ""].map(String::from)));
    assert_eq!(step(), (2, ["poll-state, poll-listeners", "election timeout", "election timeout"].map(String::from)));
}

#[test]
fn the_comparison_counts_the_tasks_of_a_real_run_in_the_other_mode() {
    for family in Family::ALL {
        let mut session = cluster(family, 3);
        let mut run = Run::of(family).resized(3);
        run.client.mode = ExecutorMode::OnePoll;
        let (mut other, mut mirror) = (Session::from_run(run).unwrap(), Mirror::new(&session));
        let mut compared_count = 0;
        for _ in 0..300 {
            session.step();
            let (mirrored, _) = mirror.catch_up(&session).unwrap();
            if session.next_due_us() > session.playhead_us() {
                while other.next_due_us() <= session.playhead_us() {
                    other.step();
                }
                assert_eq!(
                    task_count(&mirrored.nodes),
                    task_count(&ExecutorSnapshot::new(&other, other.sim(), None, &[]).nodes)
                );
                compared_count += 1;
            }
        }
        assert!(compared_count >= 100, "{family:?}: only {compared_count} moments were compared");
    }
}

#[test]
fn both_modes_reach_the_same_state_under_manual_schedules() {
    let mut mirror = None;
    random_schedules(|session, context| {
        let (mirrored, has_diverged) = mirror.get_or_insert_with(|| Mirror::new(session)).catch_up(session).unwrap();
        assert_ne!(mirrored.mode, session.base().client.mode, "{context}");
        let reorders_tasks =
            session.commands().iter().any(|it| matches!(it.command, Command::RunNow { event: EventName::Task { .. } }));
        assert!(reorders_tasks || !has_diverged, "{context}");
    });
}
