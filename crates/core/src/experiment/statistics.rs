//! Summarises the [trials](Trial) that an experiment has simulated for one configuration: the percentiles of each
//! measurement, and the share of trials that ended in each way.
//!
//! A trial *reaches the limit* if it runs out of time or events before it finishes.

use super::design::Preset;
use super::trial::Trial;
use crate::order::Order;
use serde::Serialize;

/// A quantity that is measured in each trial.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Measure {
    /// The time without a leader.
    #[default]
    Leaderless,
    Terms,
    Candidates,
    CommitLatency,
    /// The number of messages per committed write.
    Messages,
}

impl Measure {
    pub const ALL: &[Self] = &[Self::Leaderless, Self::Terms, Self::Candidates, Self::CommitLatency, Self::Messages];

    /// The quantities that the trials of a preset measure.
    #[must_use]
    pub const fn of_preset(preset: Preset) -> &'static [Self] {
        if matches!(preset, Preset::Figure16) { &[Self::Leaderless, Self::Terms, Self::Candidates] } else { Self::ALL }
    }

    /// Its key in JSON and its column in CSV.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Leaderless => "leaderless_ms",
            Self::Terms => "terms",
            Self::Candidates => "candidates",
            Self::CommitLatency => "commit_latency_ms",
            Self::Messages => "messages_per_write",
        }
    }

    /// Its value in a trial that has finished; `None` if the trial had no election or no write to measure.
    #[must_use]
    pub fn of(self, trial: &Trial) -> Option<f64> {
        let per_write = |total: u64| (trial.writes > 0).then(|| total as f64 / f64::from(trial.writes));
        match self {
            _ if trial.is_limited => None,
            Self::Leaderless => Some(trial.leaderless_us as f64 / 1e3),
            Self::Terms => (trial.terms > 0).then_some(trial.terms.into()),
            Self::Candidates => (trial.terms > 0).then_some(trial.candidates.into()),
            Self::CommitLatency => per_write(trial.commit_us).map(|latency_us| latency_us / 1e3),
            Self::Messages => per_write(trial.messages),
        }
    }
}

/// The numbers of the trials with their values, in ascending order. Those that reached the limit come last, without a
/// value: they would have taken longer than any other.
#[must_use]
pub fn ranked(trials: &[Trial], measure: Measure) -> Vec<(u32, Option<f64>)> {
    let mut ranked_values: Vec<_> = (0..)
        .zip(trials)
        .filter(|(_, trial)| trial.is_limited || measure.of(trial).is_some())
        .map(|(trial_number, trial)| (trial_number, measure.of(trial)))
        .collect();
    ranked_values.order_by(|(_, left_value), (_, right_value)| {
        left_value.unwrap_or(f64::INFINITY).total_cmp(&right_value.unwrap_or(f64::INFINITY))
    });
    ranked_values
}

/// The distribution of a measured quantity. A percentile is `None` if it falls among the trials that reached the limit.
/// The mean is `None` if any trial reached it.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
pub struct Distribution {
    pub trials: usize,
    pub mean: Option<f64>,
    pub p50: Option<f64>,
    pub p90: Option<f64>,
    pub p99: Option<f64>,
    pub max: Option<f64>,
}

impl Distribution {
    /// The item at a percentile, by the nearest-rank method.
    #[must_use]
    pub fn at<T: Copy>(sorted_items: &[T], percent: usize) -> Option<T> {
        sorted_items.get((sorted_items.len() * percent).div_ceil(100).saturating_sub(1)).copied()
    }

    /// `None` if no trial has measured the quantity.
    #[must_use]
    pub fn of(trials: &[Trial], measure: Measure) -> Option<Self> {
        let ranked_values = ranked(trials, measure);
        let [p50, p90, p99, max] =
            [50, 90, 99, 100].map(|percent| Self::at(&ranked_values, percent).and_then(|(_, value)| value));
        let mean = ranked_values
            .iter()
            .map(|&(_, value)| value)
            .sum::<Option<f64>>()
            .map(|sum| sum / ranked_values.len() as f64);
        (!ranked_values.is_empty()).then_some(Self { trials: ranked_values.len(), mean, p50, p90, p99, max })
    }
}

/// A share of the trials, with its 95 % Wilson score interval.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
pub struct Share {
    pub count: usize,
    pub share: f64,
    pub low: f64,
    pub high: f64,
}

impl Share {
    fn of(trials: &[Trial], predicate: impl Fn(&Trial) -> bool) -> Self {
        // 95% of a normal distribution lies within this many standard deviations of its mean.
        const Z_SCORE: f64 = 1.96;
        let (count, total) = (trials.iter().filter(|trial| predicate(trial)).count(), trials.len().max(1) as f64);
        let (share, correction) = (count as f64 / total, Z_SCORE * Z_SCORE / total);
        let centre = (share + correction / 2.0) / (1.0 + correction);
        let margin = Z_SCORE * ((share * (1.0 - share) + correction / 4.0) / total).sqrt() / (1.0 + correction);
        Self { count, share, low: (centre - margin).max(0.0), high: (centre + margin).min(1.0) }
    }
}

/// A node, counted from 1, and the share of trials in which it was elected.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
pub struct Winner {
    pub node: u8,
    #[serde(flatten)]
    pub share: Share,
}

/// The shares of the trials of one setting.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Summary {
    /// The trials that reached the limit of time or events.
    pub limited: Share,
    /// The trials that violated a safety property.
    pub violated: Share,
    /// The trials in which exactly one node was a candidate.
    pub one_candidate: Share,
    /// The trials whose first election had no winner.
    pub split_vote: Share,
    /// The nodes that won an election.
    pub winners: Vec<Winner>,
}

/// How a trial ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "code", content = "node", rename_all = "snake_case")]
pub enum Ending {
    Limit,
    SplitVote,
    Winner(u8),
}

/// Consecutive values of a [sweep](super::Sweep), and how most of their trials end, if any ending has a majority.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct SweepInterval {
    pub from: u32,
    pub to: u32,
    pub ending: Option<Ending>,
}

impl Summary {
    #[must_use]
    pub fn of(trials: &[Trial]) -> Self {
        let highest_winner = trials.iter().filter_map(|trial| trial.winner).max().unwrap_or(0);
        let winners = (1..=highest_winner)
            .map(|node| Winner { node, share: Share::of(trials, |trial| trial.winner == Some(node)) });
        Self {
            limited: Share::of(trials, |trial| trial.is_limited),
            violated: Share::of(trials, |trial| trial.is_violated),
            one_candidate: Share::of(trials, |trial| trial.candidates == 1 && !trial.is_limited),
            split_vote: Share::of(trials, |trial| trial.is_split),
            winners: winners.filter(|winner| winner.share.count > 0).collect(),
        }
    }

    /// The endings with their shares. A trial can have a split vote before its winner or its limit.
    pub fn endings(&self) -> impl Iterator<Item = (Ending, Share)> {
        let winners = self.winners.iter().map(|winner| (Ending::Winner(winner.node), winner.share));
        [(Ending::Limit, self.limited), (Ending::SplitVote, self.split_vote)].into_iter().chain(winners)
    }

    /// The first of the [endings](Self::endings) that more than half of the trials have.
    #[must_use]
    pub fn usual_ending(&self) -> Option<Ending> {
        self.endings().find(|(_, share)| share.share > 0.5).map(|(ending, _)| ending)
    }
}
