//! Finds where playback stops after the question in a shared link.
//!
//! The sender attaches a question to a moment, such as "Will this write survive?". The recipient answers, and the run
//! plays to its *ending*: the position at which the outcome is visible. Unless the link names that position, it is
//! found by simulating ahead.

use crate::app::common::view::milestone::Milestone;
use crate::app::common::view::write_fate::{WriteFate, WriteFates};
use crate::session::Session;

/// If no [`Milestone`], such as a win or a commit, follows the question, the run plays for the cluster's longest
/// timeout, but for at most this many events.
const QUIET_EVENTS_MAX: u64 = 200;

/// Where *See what happens* stops.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ending {
    pub position: u64,
    /// Whether the link names the position.
    pub is_from_link: bool,
    /// The write that is committed or lost at this position, if the question is about one.
    pub fate: Option<WriteFate>,
    /// The run for which the ending was computed.
    pub run: RunIdentity,
    /// Whether the user has paused elsewhere or continued past the answer.
    pub is_exploring: bool,
}

/// Changes when another run opens, or when an action changes the later events of this one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RunIdentity {
    /// The number of runs that the page has shown so far.
    pub generation: u64,
    pub branch: u32,
    pub action_count: usize,
}

impl Ending {
    /// The value of the URL parameter `until`; `None` for a default ending.
    pub fn until_parameter(self) -> Option<String> {
        self.is_from_link.then(|| self.position.to_string())
    }
}

/// What happens after a question. It depends only on the run, so the sender and the recipient get the same result.
pub struct Outcomes {
    /// The ending if the link names none.
    pub default_ending: u64,
    /// Where each undecided write is committed or lost.
    pub fates: Vec<WriteFate>,
}

impl Outcomes {
    /// Simulates ahead from a question. It is taken to be about the writes that are undecided at `question_position`.
    /// If there are none, it is about what the sender's last action leaves undecided: writes first, and then an
    /// election.
    pub fn of(session: &Session, question_position: u64) -> Self {
        let last_action_step =
            session.actions().last().map(|action| action.step).filter(|&step| step >= question_position);
        let start_positions = [question_position].into_iter().chain(last_action_step.map(|step| step + 1));
        start_positions
            .map(|start_position| WriteFates::after(session, start_position))
            .find_map(|write_fates| Some(Self { default_ending: write_fates.end()?, fates: write_fates.fates }))
            .unwrap_or_else(|| Self {
                default_ending: ending_without_writes(session, last_action_step.unwrap_or(question_position)),
                fates: Vec::new(),
            })
    }

    pub fn fate_at(&self, position: u64) -> Option<WriteFate> {
        self.fates.iter().copied().rfind(|fate| fate.position == position)
    }
}

/// The position at which the next election is decided. Failing that, it is the position of the next milestone, or the
/// one reached after the longest timeout.
fn ending_without_writes(session: &Session, start_position: u64) -> u64 {
    let mut lookahead = session.clone();
    for advance in [Milestone::advance_to_election_result, Milestone::advance_to_next] {
        lookahead.seek(start_position);
        if advance(&mut lookahead).is_some() {
            return lookahead.position();
        }
    }
    lookahead.seek(start_position);
    let deadline_us = lookahead.playhead_us().saturating_add(lookahead.base().protocol.longest_timeout_us());
    while lookahead.step()
        && lookahead.next_due_us() <= deadline_us
        && lookahead.position() < start_position + QUIET_EVENTS_MAX
    {}
    lookahead.position()
}
