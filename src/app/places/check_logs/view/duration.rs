//! Words how long a cluster had no leader before an election, for the report on an imported log. A log usually proves
//! only bounds, so the text may be a range, a minimum or a maximum.

use super::replay::node_name;
use crate::label;
use crate::trace::{Cause, Clock, Election, Interval, Trace};

const MS_US: u64 = 1_000;
const SECOND_US: u64 = 1_000_000;

/// Whether a length is a lower bound, which is rounded down, or an upper bound, which is rounded up.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Side {
    Lower,
    Upper,
}

/// The length of an interval. With whole seconds in the log, each of its ends may be up to a second later.
pub(super) fn bound_us(trace: &Trace, clock: Clock, interval: Interval, side: Side) -> u64 {
    if !clock.is_coarse() {
        return interval.length_us(&trace.events);
    }
    let second = |event: usize| trace.events[event].at_us / SECOND_US;
    let seconds = second(interval.to).saturating_sub(second(interval.from));
    SECOND_US * if side == Side::Lower { seconds.saturating_sub(1) } else { seconds + 1 }
}

/// Formats a length as `250 ms`, `1.5 s`, `3 min 20 s` or `2 h 5 min`.
pub(super) fn format_length(us: u64, clock: Clock, side: Side) -> String {
    // Round to the last unit that is shown. The format changes at one second, two minutes and two hours.
    let unit_us = match us / SECOND_US {
        0 => MS_US,
        1..120 => 100 * MS_US,
        120..7200 => SECOND_US,
        _ => 60 * SECOND_US,
    };
    let ms = if side == Side::Lower { us / unit_us } else { us.div_ceil(unit_us) } * unit_us / MS_US;
    match ms / 1000 {
        0 => format!("{ms} ms"),
        seconds @ 1..120 if clock.is_coarse() => format!("{seconds} s"),
        seconds @ 1..120 => format!("{seconds}.{} s", ms / 100 % 10),
        seconds @ 120..7200 => format!("{} min {} s", seconds / 60, seconds % 60),
        seconds => format!("{} h {} min", seconds / 3600, seconds / 60 % 60),
    }
}

/// The time without a leader before an election, as a range or a single bound. If the log proves no bound for the
/// cluster, it is the time for which one node had no leader. `None` if that is unknown too.
#[must_use]
pub fn duration(trace: &Trace, clock: Option<Clock>, election: &Election) -> Option<String> {
    let clock = clock?;
    let bound = |interval: Option<Interval>, side| {
        let us = bound_us(trace, clock, interval?, side);
        // A lower bound of less than a millisecond says nothing.
        (side == Side::Upper || us >= MS_US).then(|| format_length(us, clock, side))
    };
    let (shortest, longest) = (bound(election.shortest, Side::Lower), bound(election.longest, Side::Upper));
    // Without a lower bound, the time since the old leader stepped down says more than an upper bound alone. The
    // exception is a leader that a higher term deposed, because its successor probably took over at once.
    if shortest.is_none()
        && (longest.is_none() || !matches!(election.cause, Cause::HigherTerm(_)))
        && let Some((duration, leader)) = bound(election.since_step_down, Side::Lower).zip(election.previous)
    {
        return Some(label!("trace-since-step-down", duration = duration, node = node_name(trace, leader)));
    }
    Some(match (shortest, longest) {
        (Some(shortest), Some(longest)) if shortest == longest => shortest,
        (Some(shortest), Some(longest)) => label!("trace-between", shortest = shortest, longest = longest),
        (Some(shortest), None) => label!("trace-at-least", duration = shortest),
        (None, Some(longest)) => label!("trace-at-most", duration = longest),
        (None, None) => {
            let node = node_name(trace, trace.events[election.on_one_node?.from].node);
            label!("trace-on-one-node", duration = bound(election.on_one_node, Side::Lower)?, node = node)
        }
    })
}
