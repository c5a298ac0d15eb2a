//! Illustrates Kafka's polling thread in the [*Executor* panel](crate::app::panels::executor). That thread loops: it
//! waits for a message, handles it, notifies listeners, and checks its state.
//!
//! The thread is not simulated. It makes the same calls to `poll()` as the executor mode with one poll task, so its
//! [`TaskList`] is derived from the list of that mode.

use super::list::{Row, TaskList, TaskState};
use super::summary::time_between;
use crate::label;
use crate::raft::TaskKind;

/// A phase of the thread's loop that has nothing to report.
fn phase(label_id: &str, poll: &Row) -> Row {
    Row { name: label!(label_id), message: None, summary: String::new(), ..poll.clone() }
}

/// Rewrites a list of poll tasks as the phases of the thread.
pub fn polling_thread_list(polls: &TaskList) -> TaskList {
    let mut past: Vec<Row> = Vec::new();
    for poll in &polls.past {
        if let Some(previous) = past.last().filter(|previous| previous.at_us < poll.at_us) {
            let time = label!("executor-lasted", time = time_between(previous.at_us, poll.at_us));
            past.push(Row { time, state: TaskState::Ran, ..phase("executor-phase-wait", poll) });
        }
        if poll.kind != TaskKind::Poll {
            past.push(poll.clone());
        } else if poll.message.is_none() {
            past.push(Row { name: label!("executor-phase-state"), ..poll.clone() });
        } else {
            past.push(Row { name: label!("executor-phase-message"), ..poll.clone() });
            if poll.state == TaskState::Ran {
                past.push(phase("executor-phase-listeners", poll));
            }
        }
    }
    // A thread has no queue of tasks, only the next phase of its loop.
    let next_phase = polls.waiting.iter().find(|row| row.kind == TaskKind::Poll).map(|poll| match poll.state {
        TaskState::Due => Row { time: label!("executor-next"), ..phase("executor-phase-state", poll) },
        _ => phase("executor-phase-wait", poll),
    });
    TaskList {
        title: label!("executor-thread"),
        subtitle: label!("executor-thread-origin"),
        past,
        waiting: next_phase.into_iter().collect(),
        notes: polls.notes.clone(),
        ..TaskList::default()
    }
}
