//! The results that §9.3 of the Raft paper reports for Figure 16.

use super::design::{Preset, Setting};
use serde::Serialize;

/// A published time without a leader, in milliseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "statistic", content = "ms", rename_all = "snake_case")]
pub enum PublishedResult {
    /// Elections consistently took longer.
    Over(u32),
    Median(u32),
    Mean(u32),
    /// The worst of 1,000 trials.
    Worst(u32),
}

impl PublishedResult {
    #[must_use]
    pub const fn ms(self) -> u32 {
        match self {
            Self::Over(ms) | Self::Median(ms) | Self::Mean(ms) | Self::Worst(ms) => ms,
        }
    }
}

/// The paper's result for a setting that differs from its experiment only in the timeouts and the latency.
#[must_use]
pub fn published(preset: Preset, setting: &Setting) -> Option<PublishedResult> {
    let is_comparable = preset == Preset::Figure16
        && setting.nodes.is_none_or(|nodes| nodes == 5)
        && setting.loss_percent.is_none_or(|percent| percent == 0)
        && setting.sync_ms.is_none_or(|ms| ms == 0)
        && setting.pre_vote != Some(true)
        && setting.change.is_none()
        && setting.quorum.is_none()
        && setting.node_timeout.is_none();
    match setting.election_timeout_ms.filter(|_| is_comparable)? {
        [150, 150] => Some(PublishedResult::Over(10_000)),
        [150, 155] => Some(PublishedResult::Median(287)),
        [150, 200] => Some(PublishedResult::Worst(513)),
        [12, 24] => Some(PublishedResult::Mean(35)),
        _ => None,
    }
}
