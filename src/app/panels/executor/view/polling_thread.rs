//! Illustrates Kafka's polling thread in the [*Executor* panel](crate::app::panels::executor). That thread loops: it
//! waits for a message, handles it, notifies listeners, and checks its state.
//!
//! The thread is not simulated. It makes the same calls to `poll()` as the executor mode with one poll task, so its
//! [`Lane`] (a node's row of task cards) is derived from that mode's lane.

use super::lanes::{Card, Lane, TaskState};
use crate::label;

/// Splits one poll task into a card for each phase of the thread's loop, between two waits.
fn phases(poll: &Card) -> Vec<Card> {
    let phase = |name| Card::new(name, poll.detail.clone(), TaskState::Ran, poll.order);
    let Some(message) = poll.received.clone() else {
        return vec![Card { sent: poll.sent.clone(), ..phase(label!("executor-phase-state")) }];
    };
    let (responses, requests) = poll.sent.iter().cloned().partition(|sent| sent.is_response);
    vec![
        Card { received: Some(message), sent: responses, ..phase(label!("executor-phase-message")) },
        phase(label!("executor-phase-listeners")),
        Card { sent: requests, ..phase(label!("executor-phase-state")) },
    ]
}

/// Redraws a lane of poll tasks as the phases of the thread.
pub fn polling_thread_lane(poll_lane: &Lane) -> Lane {
    let mut past: Vec<Card> = Vec::new();
    for card in poll_lane.past.iter().flat_map(phases) {
        match past.last_mut() {
            // Handling a message ends with a state check. If another poll follows at the same time (a card's `detail`),
            // its state check is merged into that card.
            Some(last) if last.name == card.name && last.detail == card.detail => last.sent.extend(card.sent),
            _ => past.push(card),
        }
    }
    // A thread has no queue of tasks. Its future is a single wait, which ends when the last queued poll is due.
    let wait_card =
        |card: &Card| Card::new(label!("executor-phase-wait"), card.detail.clone(), TaskState::Scheduled, card.order);
    let future = poll_lane.waiting().next_back().map(wait_card).into_iter().collect();
    Lane { past, future, can_cancel: false, ..poll_lane.clone() }
}
