//! The shares of the outcomes, which the worker computes.

use crate::outcome::Shares;

#[derive(Clone, Debug, Default)]
pub struct Sampling {
    /// The state and the time for which the worker was last asked.
    pub(super) moment: Option<(u64, u64)>,
    pub(super) shares: Option<Shares>,
    /// Whether the browser has refused to start the worker.
    pub is_blocked: bool,
}
