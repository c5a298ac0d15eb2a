//! Describes an experiment, such as "How long is the cluster without a leader after a crash, for these three
//! timeouts?".
//!
//! Its [`Design`] names the situation to simulate (a [`Preset`]), the configurations to compare (each a [`Setting`]),
//! and the number of *trials*: simulations that differ only in their seed. Whatever it leaves open comes from the *base
//! run*, which on the page is the open run.

use super::sweep::{Sweep, SweptParameter};
use crate::raft::classic::Quorum;
use crate::raft::{Family, ProtocolSettings, RuleChange};
use crate::scenario::v1::ProtocolName;
use crate::scenario::{Code, InputError, Run};
use crate::sim::PPM;
use serde::{Deserialize, Serialize};

pub const SETTINGS_MAX: usize = 6;
pub const TRIALS_MAX: u32 = 10_000;
const SYNC_MS_MAX: u32 = 3_600_000;
const TIMEOUT_MS_MAX: u32 = 600_000;

/// The state that each trial starts from.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Preset {
    /// Empty nodes elect a leader and commit a write.
    ColdStart,
    /// The leader of an idle cluster crashes, and its successor commits a write.
    #[default]
    LeaderCrash,
    /// The leader commits writes one after another.
    SteadyWrites,
    /// Steady writes on links that lose messages.
    LossyNetwork,
    /// The experiment of §9.3 of the paper: a leader crashes while two followers lack its last entry.
    #[serde(rename = "figure_16")]
    Figure16,
    /// The cluster starts from the base run's current state and commits a write.
    CurrentMoment,
    /// A bare majority is running, and a write commits only after the leader has repaired one follower's log.
    LogRepair,
}

impl Preset {
    pub const ALL: &[Self] = &[
        Self::ColdStart,
        Self::LeaderCrash,
        Self::SteadyWrites,
        Self::LossyNetwork,
        Self::LogRepair,
        Self::Figure16,
        Self::CurrentMoment,
    ];

    /// Its name in files and on the command line.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::ColdStart => "cold_start",
            Self::LeaderCrash => "leader_crash",
            Self::SteadyWrites => "steady_writes",
            Self::LossyNetwork => "lossy_network",
            Self::LogRepair => "log_repair",
            Self::Figure16 => "figure_16",
            Self::CurrentMoment => "current_moment",
        }
    }

    /// The settings that it compares unless others are given.
    #[must_use]
    pub fn settings(self) -> Vec<Setting> {
        let with_timeout_range = |range_ms| Setting { election_timeout_ms: Some(range_ms), ..Setting::default() };
        match self {
            // Five of the timeout ranges that the figure plots, in milliseconds.
            Self::Figure16 => [[150, 150], [150, 155], [150, 200], [150, 300], [12, 24]].map(with_timeout_range).into(),
            _ => vec![Setting::default()],
        }
    }

    /// The values that the omitted fields of a setting take.
    #[must_use]
    pub fn defaults_for(self, base_run: &Run) -> Setting {
        let (preset_defaults, links) = (self.base_overrides(), base_run.links);
        let timeout_range_ms = match &base_run.protocol {
            ProtocolSettings::KRaft(kraft) => [kraft.election_timeout_ms, kraft.election_timeout_ms.saturating_mul(2)],
            ProtocolSettings::Classic(raft) => [raft.election_min_ms, raft.election_max_ms],
        };
        Setting {
            nodes: preset_defaults.nodes.or(Some(base_run.replicas)),
            election_timeout_ms: preset_defaults.election_timeout_ms.or(Some(timeout_range_ms)),
            latency_ms: preset_defaults
                .latency_ms
                .or(Some([links.latency_min_us, links.latency_max_us].map(|us| us / 1_000))),
            loss_percent: preset_defaults.loss_percent.or(Some(links.loss_ppm / (PPM / 100))),
            sync_ms: Some(base_run.extensions.disk.durations.sync_us / 1_000)
                .filter(|&ms| ms > 0 && self != Self::Figure16),
            ..preset_defaults
        }
    }

    /// The defaults that this preset uses in place of the values of the base run.
    fn base_overrides(self) -> Setting {
        match self {
            Self::LossyNetwork => Setting { loss_percent: Some(20), ..Setting::default() },
            // The paper's cluster had five servers and a round trip of about 15 ms.
            Self::Figure16 => Setting {
                protocol: Some(ProtocolName::Classic),
                nodes: Some(5),
                election_timeout_ms: Some([150, 300]),
                latency_ms: Some([7, 8]),
                loss_percent: Some(0),
                ..Setting::default()
            },
            _ => Setting::default(),
        }
    }
}

/// How many nodes are needed to elect a leader and to commit an entry, instead of a majority.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct QuorumSizes {
    pub election: u8,
    pub commit: u8,
}

impl QuorumSizes {
    #[must_use]
    pub const fn new(election: u8, commit: u8) -> Self {
        Self { election, commit }
    }
}

/// The time until one node's election timer expires, counted from the start of the measurement.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct NodeTimeout {
    /// Counted from 1.
    pub node: u8,
    pub ms: u32,
}

/// How one of the compared clusters differs from the base run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Setting {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub protocol: Option<ProtocolName>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub nodes: Option<u8>,
    /// The shortest and the longest election timeout. The other timeouts are scaled with the shortest.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub election_timeout_ms: Option<[u32; 2]>,
    /// The shortest and the longest one-way latency.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub latency_ms: Option<[u32; 2]>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub loss_percent: Option<u32>,
    /// How long a disk sync takes on every node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sync_ms: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pre_vote: Option<bool>,
    /// A rule variant, or a rule to disable.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub change: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub quorum: Option<QuorumSizes>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node_timeout: Option<NodeTimeout>,
}

/// An experiment as the user specifies it. [`Study::of`](super::Study::of) validates it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Design {
    pub preset: Preset,
    /// The number of trials per setting.
    pub trials: u32,
    /// The seed of the first trial of each setting.
    pub seed: u32,
    /// The settings to compare. If empty, those of the preset are used.
    pub settings: Vec<Setting>,
    /// Varies one value of the only setting.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sweep: Option<Sweep>,
    /// Whether [`Preset::CurrentMoment`] keeps the messages in flight.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub keep_messages: bool,
    /// Whether [`Preset::CurrentMoment`] keeps the election timers that the user has set.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub keep_timers: bool,
}

impl Default for Design {
    fn default() -> Self {
        Self {
            preset: Preset::default(),
            trials: 1_000,
            seed: 0,
            settings: Vec::new(),
            sweep: None,
            keep_messages: false,
            keep_timers: false,
        }
    }
}

/// Rejects a value outside `min..=max`. `path` names its field.
pub(super) fn check_range(path: &str, value: u32, min: u32, max: u32) -> Result<(), InputError> {
    if (min..=max).contains(&value) {
        return Ok(());
    }
    Err(InputError::out_of_range(path, value.into(), min.into()..=max.into()))
}

/// Scales a value in proportion to a reference value. The result is at least 1.
fn scaled(value: u32, new_reference: u32, old_reference: u32) -> u32 {
    u32::try_from(u64::from(value) * u64::from(new_reference) / u64::from(old_reference.max(1)))
        .unwrap_or(u32::MAX)
        .max(1)
}

/// Sets the election timeout, and keeps the ratio of the other timeouts to it.
fn set_timeouts(protocol: &mut ProtocolSettings, [min_ms, max_ms]: [u32; 2], preset: Preset) -> Result<(), InputError> {
    match protocol {
        ProtocolSettings::Classic(raft) => {
            // In the paper's experiment, the heartbeat interval is half of the shortest timeout.
            let heartbeat_ms = if preset == Preset::Figure16 {
                min_ms / 2
            } else {
                scaled(raft.heartbeat_ms, min_ms, raft.election_min_ms)
            };
            (raft.election_min_ms, raft.election_max_ms, raft.heartbeat_ms) = (min_ms, max_ms, heartbeat_ms.max(1));
        }
        ProtocolSettings::KRaft(_) if max_ms != min_ms && max_ms != min_ms.saturating_mul(2) => {
            let message = "KRaft draws its election timeout from a value to twice that value";
            return Err(InputError::new(Code::Contradiction, "election_timeout_ms", message));
        }
        ProtocolSettings::KRaft(settings) => {
            let old_timeout_ms = std::mem::replace(&mut settings.election_timeout_ms, min_ms);
            let other_timeouts = [
                &mut settings.fetch_timeout_ms,
                &mut settings.request_timeout_ms,
                &mut settings.fetch_max_wait_ms,
                &mut settings.retry_backoff_ms,
                &mut settings.election_backoff_max_ms,
            ];
            for timeout_ms in other_timeouts {
                *timeout_ms = scaled(*timeout_ms, min_ms, old_timeout_ms);
            }
        }
    }
    Ok(())
}

impl Setting {
    /// This setting with one value of a sweep.
    pub(super) fn with_swept_value(&self, sweep: Sweep, value: u32, base_run: &Run, preset: Preset) -> Self {
        let defaults = preset.defaults_for(base_run);
        let [min_timeout_ms, max_timeout_ms] =
            self.election_timeout_ms.or(defaults.election_timeout_ms).unwrap_or_default();
        let family = self.protocol.or(defaults.protocol).map_or(base_run.protocol.family(), Family::from);
        let mut setting = self.clone();
        match sweep.field {
            SweptParameter::NodeTimeoutMs => setting.node_timeout = Some(NodeTimeout { node: sweep.node, ms: value }),
            SweptParameter::ElectionTimeoutMs => {
                // Raft keeps the width of its range. KRaft's range always ends at twice its start.
                let range_width_ms =
                    if family == Family::Classic { max_timeout_ms.saturating_sub(min_timeout_ms) } else { value };
                setting.election_timeout_ms = Some([value, value.saturating_add(range_width_ms)]);
            }
            SweptParameter::TimeoutRangeMs => {
                setting.election_timeout_ms = Some([min_timeout_ms, min_timeout_ms.saturating_add(value)]);
            }
            SweptParameter::LatencyMs => setting.latency_ms = Some([value, value]),
            SweptParameter::LossPercent => setting.loss_percent = Some(value),
            SweptParameter::SyncMs => setting.sync_ms = Some(value),
            SweptParameter::Nodes => setting.nodes = Some(u8::try_from(value).unwrap_or(u8::MAX)),
        }
        setting
    }

    /// Applies this setting to the base run, and returns the result at its start. The path of an error is relative to
    /// the setting.
    pub(super) fn to_run(&self, base_run: &Run, preset: Preset) -> Result<Run, InputError> {
        let defaults = preset.base_overrides();
        let contradiction = |path, message: &str| Err(InputError::new(Code::Contradiction, path, message));
        let family = self.protocol.or(defaults.protocol).map_or(base_run.protocol.family(), Family::from);
        // Keep the base run's settings, but not its initial logs and names. Each trial replaces the seed 0.
        let mut run = Run { starts: Vec::new(), names: Vec::new(), title: String::new(), ..base_run.at_start(0) };
        if preset == Preset::Figure16 {
            if family != Family::Classic {
                return contradiction("protocol", "Figure 16 is an experiment with the paper's Raft");
            }
            run = Run::of(family);
        } else if family != base_run.protocol.family() {
            // Convert the base run to the other protocol.
            run = run.under(family);
        }
        run.replicas = self.nodes.or(defaults.nodes).unwrap_or(run.replicas);
        if preset == Preset::CurrentMoment && run.replicas != base_run.replicas {
            return contradiction("nodes", "the current moment has a fixed number of nodes");
        }
        if let Some(range_ms) = self.election_timeout_ms.or(defaults.election_timeout_ms) {
            set_timeouts(&mut run.protocol, range_ms, preset)?;
        }
        if let Some(range_ms) = self.latency_ms.or(defaults.latency_ms) {
            [run.links.latency_min_us, run.links.latency_max_us] = range_ms.map(|ms| ms.saturating_mul(1_000));
        }
        if let Some(percent) = self.loss_percent.or(defaults.loss_percent) {
            check_range("loss_percent", percent, 0, 100)?;
            run.links.loss_ppm = percent * (PPM / 100);
        }
        if let Some(ms) = self.sync_ms {
            check_range("sync_ms", ms, 0, SYNC_MS_MAX)?;
            run.extensions.disk.durations.sync_us = ms * 1_000;
        }
        match (&mut run.protocol, self.pre_vote) {
            (ProtocolSettings::Classic(raft), Some(is_enabled)) => raft.rules.pre_vote = is_enabled,
            (ProtocolSettings::KRaft(kraft), Some(is_enabled)) => kraft.rules.pre_vote = is_enabled,
            (_, None) => {}
        }
        // `apply_change` and `set_quorum` change the protocol, and return false if it has no such option.
        if let Some(name) = self
            .change
            .as_ref()
            .filter(|name| !RuleChange::named(name).is_some_and(|change| run.protocol.apply_change(change)))
        {
            let message = format!("this protocol has no rule or variant “{name}”");
            return Err(InputError::new(Code::NoSuch, "change", message));
        }
        if self.quorum.is_some_and(|sizes| !run.protocol.set_quorum(Quorum::new(sizes.election, sizes.commit))) {
            return contradiction("quorum", "only the paper's Raft has separate quorum sizes");
        }
        if let Some(NodeTimeout { node, ms }) = self.node_timeout {
            if !(1..=run.replicas).contains(&node) {
                return Err(InputError::new(Code::NoSuch, "node_timeout.node", format!("there is no node {node}")));
            }
            check_range("node_timeout.ms", ms, 0, TIMEOUT_MS_MAX)?;
        }
        run.validate()?;
        Ok(run)
    }
}
