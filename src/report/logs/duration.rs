//! Says how long a cluster had no leader before an election, for the report on an imported log. A log usually proves
//! only bounds, so the text may be a range, a minimum or a maximum.

use super::names::node_name;
use crate::label;
use crate::trace::{Cause, Clock, Election, Interval, Trace};

const US_PER_MS: u64 = 1_000;
const US_PER_SECOND: u64 = 1_000_000;

/// Whether a length is a lower bound, which is rounded down, or an upper bound, which is rounded up.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Bound {
    Lower,
    Upper,
}

/// The length of an interval. If the timestamps have only whole seconds, the true length may differ by up to a second,
/// so the bound is widened by that much.
pub(super) fn bound_us(trace: &Trace, clock: Clock, interval: Interval, bound: Bound) -> u64 {
    if !clock.is_coarse() {
        return interval.length_us(&trace.events);
    }
    let second_of = |event: usize| trace.events[event].at_us / US_PER_SECOND;
    let seconds = second_of(interval.to).saturating_sub(second_of(interval.from));
    US_PER_SECOND * if bound == Bound::Lower { seconds.saturating_sub(1) } else { seconds + 1 }
}

/// Formats a length as `250 ms`, `1.5 s`, `3 min 20 s` or `2 h 5 min`.
pub(super) fn format_length(length_us: u64, clock: Clock, bound: Bound) -> String {
    // Round to the last unit that is shown. The format changes at one second, two minutes and two hours.
    let unit_us = match length_us / US_PER_SECOND {
        0 => US_PER_MS,
        1..120 => 100 * US_PER_MS,
        120..7200 => US_PER_SECOND,
        _ => 60 * US_PER_SECOND,
    };
    let rounded_ms =
        if bound == Bound::Lower { length_us / unit_us } else { length_us.div_ceil(unit_us) } * unit_us / US_PER_MS;
    match rounded_ms / 1000 {
        0 => format!("{rounded_ms} ms"),
        seconds @ 1..120 if clock.is_coarse() => format!("{seconds} s"),
        seconds @ 1..120 => format!("{seconds}.{} s", rounded_ms / 100 % 10),
        seconds @ 120..7200 => format!("{} min {} s", seconds / 60, seconds % 60),
        seconds => format!("{} h {} min", seconds / 3600, seconds / 60 % 60),
    }
}

/// Formats the length of an interval. A lower bound of less than a millisecond says nothing, and gives `None`.
pub(super) fn format_bound(trace: &Trace, clock: Clock, interval: Interval, bound: Bound) -> Option<String> {
    let length_us = bound_us(trace, clock, interval, bound);
    (bound == Bound::Upper || length_us >= US_PER_MS).then(|| format_length(length_us, clock, bound))
}

/// The time without a leader before an election, as a range or a single bound. If the log proves no bound for the
/// cluster, it is the time for which one node had no leader. `None` if that is unknown too.
#[must_use]
pub fn duration(trace: &Trace, clock: Option<Clock>, election: &Election) -> Option<String> {
    let clock = clock?;
    let format_bound = |interval: Option<Interval>, bound| format_bound(trace, clock, interval?, bound);
    let (lower_bound, upper_bound) =
        (format_bound(election.shortest, Bound::Lower), format_bound(election.longest, Bound::Upper));
    // Without a lower bound, the time since the old leader stepped down says more than an upper bound alone. The
    // exception is a leader that a higher term deposed, because its successor probably took over at once.
    if lower_bound.is_none()
        && (upper_bound.is_none() || !matches!(election.cause, Cause::HigherTerm(_)))
        && let Some((duration, leader)) = format_bound(election.since_step_down, Bound::Lower).zip(election.previous)
    {
        return Some(label!("trace-since-step-down", duration = duration, node = node_name(trace, leader)));
    }
    Some(match (lower_bound, upper_bound) {
        (Some(lower_bound), Some(upper_bound)) if lower_bound == upper_bound => lower_bound,
        (Some(lower_bound), Some(upper_bound)) => {
            label!("trace-between", shortest = lower_bound, longest = upper_bound)
        }
        (Some(lower_bound), None) => label!("trace-at-least", duration = lower_bound),
        (None, Some(upper_bound)) => label!("trace-at-most", duration = upper_bound),
        (None, None) => {
            let name_of_node = node_name(trace, trace.events[election.on_one_node?.from].node);
            label!(
                "trace-on-one-node",
                duration = format_bound(election.on_one_node, Bound::Lower)?,
                node = name_of_node
            )
        }
    })
}
