//! Finds missing lines from the ids of the requests.
//!
//! The recorder's id is the number of the request's own line within its group, so every missing line shows at the next
//! request. Up to version 1.2 it counted calls, which shows only missing requests.

use serde::{Deserialize, Serialize};

/// The first line of a call.
#[derive(Clone, Copy)]
pub(super) struct Request {
    pub id: u32,
    /// The number of messages, starts and stops up to and including this one.
    pub ordinal: u32,
    pub line: u32,
    /// Whether a node has stopped before it. In another program, a killed instance may take ids without printing.
    pub follows_stop: bool,
}

#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub(super) struct Numbering {
    /// Whether the ids count lines. Otherwise a lost message cannot be told from a missing line.
    pub counts_lines: bool,
    /// The id of the first request, if the ids count calls.
    pub first_call: Option<u32>,
    /// Whether lines are missing before the first request.
    pub lacks_start: bool,
    /// The first line from which lines may be missing.
    pub missing_from: Option<u32>,
}

impl Numbering {
    pub(super) const UNKNOWN: Self =
        Self { counts_lines: false, first_call: None, lacks_start: false, missing_from: None };

    /// For programs other than the recorder, the ids are treated as a counter only if most of them follow one.
    pub(super) fn new(mut requests: impl Iterator<Item = Request>, is_recorded: bool) -> Self {
        let Some(first) = requests.next() else {
            return Self { missing_from: is_recorded.then_some(0), ..Self::UNKNOWN };
        };
        let (mut previous, mut first_gap, mut skips_calls) = (first, None, false);
        let (mut line_steps, mut call_steps, mut steps) = (0, 0, 0);
        for request in requests {
            let Some(step) = request.id.checked_sub(previous.id).filter(|&step| step > 0) else { return Self::UNKNOWN };
            let counts_lines = step == request.ordinal - previous.ordinal;
            first_gap = first_gap.or((!counts_lines).then_some(previous.line + 1));
            skips_calls |= step > 1 && (is_recorded || !request.follows_stop);
            line_steps += u64::from(counts_lines);
            call_steps += u64::from(step == 1);
            (previous, steps) = (request, steps + 1);
        }
        let starts_with_line = first.id > 1 && first.id == first.ordinal;
        let counts_calls = call_steps > line_steps || first.id <= 1;
        match first_gap {
            _ if !is_recorded && 2 * line_steps.max(call_steps) <= steps => Self::UNKNOWN,
            _ if counts_calls && !skips_calls => {
                Self { first_call: Some(first.id), lacks_start: first.id > 1, ..Self::UNKNOWN }
            }
            None if !counts_calls => Self { counts_lines: true, lacks_start: !starts_with_line, ..Self::UNKNOWN },
            Some(_) if !counts_calls && starts_with_line => {
                Self { counts_lines: true, missing_from: first_gap, ..Self::UNKNOWN }
            }
            _ => Self { missing_from: Some(0), ..Self::UNKNOWN },
        }
    }
}
