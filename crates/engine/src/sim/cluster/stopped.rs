//! A summary of a node's executor (its task queue) at the moment when the node stopped.
//!
//! It is kept only so that the user interface can show what the node was doing. It does not affect the simulation or
//! its [digests](super::Digests).

use crate::executor::MockEventExecutor;
use crate::raft::{CompletedTask, ExecutorMode, RaftClientDriver, Task, TaskKind};

#[derive(Clone, Debug, Default)]
pub struct StoppedExecutor {
    /// The number of tasks that it ran.
    pub count: u64,
    /// How many of those were polls that found nothing to do.
    pub idle: u64,
    /// The last task that it ran.
    pub last: Option<CompletedTask>,
    /// The tasks that were still queued: due time in global microseconds, task number (0 if unknown) and kind.
    pub dropped: Vec<(u64, u64, TaskKind)>,
}

impl StoppedExecutor {
    pub(super) fn from_driver(driver: &RaftClientDriver<MockEventExecutor<Task>>) -> Self {
        let client = driver.client();
        let mut dropped = client.queue();
        // A graceful shutdown has already emptied the queue. In `SeparateEvents` mode each armed timer had a task of
        // its own, so those tasks can be reconstructed from the timers, though without their numbers.
        if client.ended().is_some() && client.settings().mode == ExecutorMode::SeparateEvents {
            let timers = client
                .waking()
                .map(|(timer, state)| (client.clock().global_us(state.at_us), 0, TaskKind::Timer(timer)));
            dropped.extend(timers);
        }
        Self { count: client.executor().counters().1, idle: client.empty_polls(), last: driver.last_ran(), dropped }
    }
}
