//! The challenge and the exercise.

use crate::challenges::prelude::*;

pub fn design() -> Design {
    Design {
        setup: &[ForceTimeout(1), Wait(1_000), Crash(3)],
        tools: &[Tool::Voters],
        actions: 2,
        goal: vec![Is(Spare(1)), Is(committed(0, 2))],
        solution: &[ChangeMembers(1, Add, &[4]), ChangeMembers(1, Add, &[5])],
        refers_to: "voters <membership",
        ..on(growing(5, &[4, 5]))
    }
}

pub fn second_change() -> Design {
    Design {
        setup: &[
            ForceTimeout(3),
            Wait(2_500),
            Partition(&[&[3, 4, 5], &[1, 2]]),
            ChangeMembers(3, Add, &[4]),
            Wait(2_500),
        ],
        tools: &[Tool::Voters, Tool::Partition],
        goal: vec![Is(committed(3, 1)), Voter(5)],
        solution: &[Heal, ChangeMembers(3, Add, &[5])],
        refers_to: "log voters without-one_change",
        ..on(manual(5, |raft| (raft.rules.no_op, raft.newcomers) = (true, ids(&[4, 5]).collect())))
    }
}
