//! The position at which the answer to a shared question stops.

use crate::app::common::view::milestone::Milestone;
use crate::app::common::view::write_fate::{WriteFate, WriteFates};
use crate::session::Session;

/// Without a milestone, the answer plays for the cluster's longest timeout, but for at most this many events.
const QUIET_EVENTS_MAX: u64 = 200;

/// Where *See what happens* stops.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ending {
    pub position: u64,
    /// Whether the link names the position.
    pub is_chosen: bool,
    /// The fate of a write in question, if it is decided at this position.
    pub fate: Option<WriteFate>,
    pub run: RunIdentity,
}

/// Changes when another run opens, or when an action changes the later events of this one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RunIdentity {
    pub generation: u64,
    pub branch: u32,
    pub actions: usize,
}

impl Ending {
    /// The value of the parameter `until`.
    pub fn parameter(self) -> Option<String> {
        self.is_chosen.then(|| self.position.to_string())
    }
}

/// What follows a question. Its sender and its recipient compute the same.
pub struct Outcomes {
    /// The ending if the link names none.
    pub default_ending: u64,
    pub fates: Vec<WriteFate>,
}

impl Outcomes {
    /// The question at the position `asked` is about the writes that are undecided there. Otherwise it is about what
    /// the sender's last action leaves undecided: writes first, and then an election.
    pub fn of(session: &Session, asked: u64) -> Self {
        let last_action = session.actions().last().map(|action| action.step).filter(|&step| step >= asked);
        let starts = [asked].into_iter().chain(last_action.map(|step| step + 1));
        starts
            .map(|start| WriteFates::after(session, start))
            .find_map(|writes| Some(Self { default_ending: writes.end()?, fates: writes.fates }))
            .unwrap_or_else(|| Self {
                default_ending: ending_without_writes(session, last_action.unwrap_or(asked)),
                fates: Vec::new(),
            })
    }

    pub fn fate_at(&self, position: u64) -> Option<WriteFate> {
        self.fates.iter().copied().rfind(|fate| fate.position == position)
    }
}

/// The result of the next election after `start`, or else any milestone, or else the end of one timeout.
fn ending_without_writes(session: &Session, start: u64) -> u64 {
    let mut future = session.clone();
    for advance in [Milestone::advance_to_election_result, Milestone::advance_to_next] {
        future.seek(start);
        if advance(&mut future).is_some() {
            return future.position();
        }
    }
    future.seek(start);
    let latest_us = future.playhead_us().saturating_add(future.base().protocol.longest_timeout_us());
    while future.step() && future.next_due_us() <= latest_us && future.position() < start + QUIET_EVENTS_MAX {}
    future.position()
}
