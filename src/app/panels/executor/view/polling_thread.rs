//! Illustrates Kafka's polling thread in the [*Executor* panel](crate::app::panels::executor). That thread loops: it
//! waits for a message, handles it, notifies listeners, and checks its state.
//!
//! The thread is not simulated. It makes the same calls to `poll()` as the executor mode with one poll task, so its
//! [`Lane`] (a node's row of task cards) is derived from that mode's lane.

use super::lanes::{Card, Lane, TaskState};
use crate::label;

/// Splits one poll task into a card for each phase of the thread's loop, between two waits.
fn phase_cards(poll_card: &Card) -> Vec<Card> {
    let phase_card = |name| Card::new(name, poll_card.detail.clone(), TaskState::Ran, poll_card.sort_key);
    let Some(message) = poll_card.received.clone() else {
        return vec![Card { sent: poll_card.sent.clone(), ..phase_card(label!("executor-phase-state")) }];
    };
    let (responses, requests) = poll_card.sent.iter().cloned().partition(|sent_message| sent_message.is_response);
    vec![
        Card { received: Some(message), sent: responses, ..phase_card(label!("executor-phase-message")) },
        phase_card(label!("executor-phase-listeners")),
        Card { sent: requests, ..phase_card(label!("executor-phase-state")) },
    ]
}

/// Redraws a lane of poll tasks as the phases of the thread.
pub fn polling_thread_lane(poll_lane: &Lane) -> Lane {
    let mut past_cards: Vec<Card> = Vec::new();
    for card in poll_lane.past_cards.iter().flat_map(phase_cards) {
        match past_cards.last_mut() {
            // Handling a message ends with a state check. If another poll follows at the same time (a card's `detail`),
            // its state check is merged into that card.
            Some(last_card) if last_card.name == card.name && last_card.detail == card.detail => {
                last_card.sent.extend(card.sent);
            }
            _ => past_cards.push(card),
        }
    }
    // A thread has no queue of tasks. Its future is a single wait, which ends when the last queued poll is due.
    let wait_card = |card: &Card| {
        Card::new(label!("executor-phase-wait"), card.detail.clone(), TaskState::Scheduled, card.sort_key)
    };
    let future_cards = poll_lane.waiting_cards().next_back().map(wait_card).into_iter().collect();
    Lane { past_cards, future_cards, can_cancel: false, ..poll_lane.clone() }
}
