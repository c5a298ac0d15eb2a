//! Takes the messages in flight into account, so that their delivery cannot contradict a verdict.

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
        let mut future = session.detached();
        for _ in 0..STEPS_MAX {
            if !self.is_unsettled(&future) || !future.step_unseen() {
                break;
            }
        }
        future
    }

    pub(super) fn stays_solved(&self, session: &Session) -> bool {
        !self.is_unsettled(session) || self.unmet(&self.settled(session)).is_none()
    }
}
