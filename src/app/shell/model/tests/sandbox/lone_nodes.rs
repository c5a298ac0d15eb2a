//! What the page shows agrees with the engine for a cluster of one, and for a cancelled timer.

use super::*;
use crate::app::stage::run::model::comparison::ComparisonTarget;
use crate::explain::Question;
use crate::raft::{RoleKind, TaskKind, TimerKind};
use crate::report::wording;
use crate::sim::{Command, MarkKind};

impl Sandbox {
    pub(super) fn unstarted(family: Family, replicas: u8) -> Self {
        Self::linked(&Run { replicas, ..Self::new(family).session().run() })
    }
}

#[test]
fn the_client_of_a_single_node_learns_that_its_write_is_saved() {
    for family in Family::ALL {
        let mut sandbox = Sandbox::unstarted(family, 1);
        sandbox.step_until_leader();
        sandbox.click("Write");
        sandbox.wait_ms(100);
        assert_eq!((sandbox.values(1), sandbox.receipt()), (vec![1], "x = 1: saved".to_owned()), "{family:?}");
    }
}

#[test]
fn a_single_controller_counts_as_the_leader_from_the_start() {
    let mut sandbox = Sandbox::unstarted(Family::KRaft, 1);
    sandbox.click("Write");
    sandbox.wait_ms(5_000);
    assert_eq!(crate::report::costs::costs(sandbox.session(), 0).leaderless_us, 0);
    sandbox.compare(ComparisonTarget::Protocol);
    assert!(sandbox.table()[0].contains("First leader: node 1") && !sandbox.table()[0].contains("not yet"));
}

#[test]
fn a_node_with_a_cancelled_timer_times_out_only_if_something_wakes_it() {
    for family in Family::ALL {
        let (mut sandbox, replica) = (Sandbox::unstarted(family, 3), ReplicaId(0));
        let queue = sandbox.sim().raft_client(replica).unwrap().queue();
        let is_election_timer = |kind| matches!(kind, TaskKind::Timer(timer) if timer.kind == TimerKind::Election);
        let &(_, number, _) = queue.iter().find(|&&(_, _, kind)| is_election_timer(kind)).unwrap();
        sandbox.perform(Command::Cancel { replica, number: number.try_into().unwrap() });
        let answer = wording::answer(sandbox.session(), Question::WhyNotElected { replica }).plain(&[]);
        assert!(answer.contains("only if something else wakes it after its timeout"), "{answer}");

        let has_timed_out = |sandbox: &Sandbox| {
            sandbox.session().past_marks().iter().any(|mark| {
                mark.replica == replica
                    && matches!(mark.kind, MarkKind::Became { role: RoleKind::Candidate | RoleKind::Prospective, .. })
            })
        };
        sandbox.click("Partition, 1, Split");
        sandbox.wait_ms(8_000);
        // In KRaft, the node's other timers wake it.
        assert_eq!(has_timed_out(&sandbox), family == Family::KRaft);
        sandbox.click("Heal");
        sandbox.wait_ms(4_000);
        assert!(has_timed_out(&sandbox), "{family:?}");
    }
}
