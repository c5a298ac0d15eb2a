//! The record of a stopped node's executor. It does not affect the run and is not part of any digest.

use crate::executor::MockEventExecutor;
use crate::raft::{CompletedTask, Form, RaftClientDriver, Task, TaskKind};

#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct StoppedExecutor {
    /// The number of tasks that it ran, and of the polls among them that found nothing to do.
    pub count: u64,
    pub idle: u64,
    pub last: Option<CompletedTask>,
    /// The tasks that never ran: deadline in global microseconds, number (0 if unknown) and kind.
    pub dropped: Vec<(u64, u64, TaskKind)>,
}

impl StoppedExecutor {
    pub(super) fn of(driver: &RaftClientDriver<MockEventExecutor<Task>>) -> Self {
        let client = driver.client();
        let mut dropped = client.queue();
        // A graceful shutdown has emptied the queue already, but the client still lists the timers that had tasks.
        if client.ended().is_some() && client.settings().form == Form::SeparateEvents {
            let timers =
                client.waking().map(|(timer, it)| (client.clock().global_us(it.at_us), 0, TaskKind::Timer(timer)));
            dropped.extend(timers);
        }
        Self { count: client.executor().counters().1, idle: client.empty_polls(), last: driver.last_ran(), dropped }
    }
}
