//! Pauses playback so that the user can read a [callout](crate::app::stage::callout), the speech bubble in which a node
//! explains its decision.

use super::speed::reading_ms;
use crate::app::stage::callout::view::commits::deserves_stop;
use crate::app::stage::callout::view::content::Callout;
use crate::decision::{Decision, Outcome};
use crate::raft::checks::RuleName;
use crate::session::Session;
use std::collections::BTreeSet;

/// Remembers for which decisions playback has paused.
#[derive(Clone, Debug, Default)]
pub struct CalloutPauses {
    pub is_enabled: bool,
    pub(super) pause_position: Option<u64>,
    /// The outcome, rule and term of each decision that has been shown since the user last acted or went back.
    pub(super) shown_decisions: BTreeSet<(Outcome, RuleName, u32)>,
}

/// How long the callout of the last event takes to read.
pub fn callout_reading_ms(session: &Session) -> Option<f64> {
    Callout::for_last_event(session).map(|callout| {
        let role_change = callout.role_change.as_deref().unwrap_or_default();
        reading_ms(format!("{role_change} {} {}", callout.result, callout.explanation()).trim())
    })
}

impl CalloutPauses {
    /// Records a notable decision, and returns whether it deserves a pause. One that repeats in the same term does not,
    /// such as each further commit.
    pub(super) fn record_if_new(&mut self, decision: &Decision, session: &Session, is_simple_sandbox: bool) -> bool {
        let term = session.sim().status(decision.node).map_or(0, |status| status.epoch);
        deserves_stop(session.sim(), decision, is_simple_sandbox)
            && self.shown_decisions.insert((decision.outcome, decision.check.name, term))
    }
}
