//! The final [challenge](ChallengeSpec) of the lesson “Is it safe to restore one node from a backup?”
//!
//! Only nodes 1 and 2 store x = 7, and node 2 will be restored from an older backup in six seconds. The student must
//! make the entry survive the next election, for example by letting node 3 catch up first.

use crate::challenges::prelude::*;

/// The leader is isolated, and node 2 restarts from its backup.
pub const RESTORE: [Step; 3] = [Partition(&[&[2, 3], &[1]]), Crash(2), RestoreBackup(2)];

/// Node 2 has a backup from before x = 7, which only nodes 1 and 2 store.
pub const OLD_BACKUP: &[Step] =
    &[ForceTimeout(1), Wait(1_500), TakeBackup(2), Partition(&[&[1, 2], &[3]]), Write(1, 7), Wait(1_500)];

const DELAYED_RESTORE: &[Step] = &[Wait(6_000), RESTORE[0], RESTORE[1], RESTORE[2]];

pub fn design() -> Design {
    Design {
        setup: OLD_BACKUP,
        given: vec![leader(1), Is(Copies { offset: 1, count: 2 })],
        events: DELAYED_RESTORE,
        tools: &[Tool::Partition, Tool::Backup],
        actions: 1,
        limit_ms: 20_000,
        goal: vec![Elapsed(7), Is(Elected(1)), Is(Value { node: 3, x: 7 })],
        solution: &[Heal],
        refers_to: "log",
        ..on(production(|raft| raft.rules.pre_vote = true))
    }
}
