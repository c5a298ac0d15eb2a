//! Takes the messages in flight into account when deciding whether a [challenge](super) is solved or failed.
//!
//! A run has *settled* when no message is in flight. If [`Challenge::settles`] is set, the goal must still hold at that
//! point, and a failure is not reported earlier.

use super::Challenge;
use crate::session::Session;

/// Bounds the wait, in case the network is never idle.
const STEPS_MAX: usize = 500;

impl Challenge {
    /// Whether a failure has to wait for messages in flight.
    pub(super) fn is_unsettled(&self, session: &Session) -> bool {
        self.settles && session.sim().flights().next().is_some()
    }

    /// The run once all messages in flight and their responses have arrived, without further actions.
    fn settled(&self, session: &Session) -> Session {
        let mut lookahead = session.detached();
        for _ in 0..STEPS_MAX {
            if !self.is_unsettled(&lookahead) || !lookahead.step_unseen() {
                break;
            }
        }
        lookahead
    }

    /// Whether a goal that holds now will still hold once the run has settled.
    pub(super) fn stays_solved(&self, session: &Session) -> bool {
        !self.is_unsettled(session) || self.unmet_check(&self.settled(session)).is_none()
    }
}
