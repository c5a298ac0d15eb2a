//! A *sweep* repeats an experiment for evenly spaced values of one parameter, such as latencies from 10 to 200 ms. The
//! rest of its [`Setting`](super::Setting) stays the same.

use serde::{Deserialize, Serialize};

/// A value that an experiment can sweep.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SweptParameter {
    /// The time until the election timer of [`Sweep::node`] expires.
    NodeTimeoutMs,
    /// The shortest election timeout. The width of the range stays.
    ElectionTimeoutMs,
    /// The width of the range of election timeouts.
    TimeoutRangeMs,
    LatencyMs,
    LossPercent,
    SyncMs,
    Nodes,
}

impl SweptParameter {
    pub const ALL: &[Self] = &[
        Self::NodeTimeoutMs,
        Self::ElectionTimeoutMs,
        Self::TimeoutRangeMs,
        Self::LatencyMs,
        Self::LossPercent,
        Self::SyncMs,
        Self::Nodes,
    ];

    #[must_use]
    pub const fn name(self) -> &'static str {
        ["node_timeout_ms", "election_timeout_ms", "timeout_range_ms", "latency_ms", "loss_percent", "sync_ms", "nodes"]
            [self as usize]
    }
}

/// Varies one value of a setting over a range.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Sweep {
    pub field: SweptParameter,
    /// For [`SweptParameter::NodeTimeoutMs`], counted from 1.
    #[serde(default)]
    pub node: u8,
    pub from: u32,
    pub to: u32,
}

impl Sweep {
    #[must_use]
    pub const fn new(parameter: SweptParameter, node: u8, from: u32, to: u32) -> Self {
        Self { field: parameter, node, from, to }
    }

    /// The values to try. The range is divided into at most 20 whole steps, and both ends are included.
    #[must_use]
    pub fn values(self) -> Vec<u32> {
        let step = self.to.saturating_sub(self.from).div_ceil(20).max(1);
        (self.from..self.to).step_by(step as usize).chain([self.to]).collect()
    }
}
