//! The run to which *Try without this rule* leads.

use crate::decision::{Refusal, run_without};
use crate::raft::Rule;
use crate::session::Session;

/// What a run without a rule keeps of the one that it repeats.
#[derive(Clone, Debug)]
pub struct RuleTrial {
    /// It is at the moment that the user has left.
    pub original: Session,
    pub rule: Rule,
    /// The position after the first event that goes differently.
    pub position: u64,
    /// What the original has refused in that event.
    pub refusal: Option<Refusal>,
    /// The hash of the new run's state there.
    digest: u32,
}

impl RuleTrial {
    pub(super) fn begin(original: &Session, rule: Rule, end: u64) -> Option<(Self, Session)> {
        let session = run_without(original, rule, end)?;
        let (position, digest) = (session.position(), session.sim().short_digest());
        Some((
            Self { original: original.clone(), rule, position, refusal: Refusal::at(original, position), digest },
            session,
        ))
    }

    /// Whether the new run is at the event that goes differently. The user may have gone back and chosen another.
    pub fn is_at_difference(&self, session: &Session) -> bool {
        (session.position(), session.sim().short_digest()) == (self.position, self.digest)
    }
}
