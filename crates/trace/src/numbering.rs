//! Detects lines that are missing from a log of RPCs, so that a missing line is not mistaken for a lost message.
//!
//! The [recorder](crate#terms) gives each request an id from a counter. There are two kinds of counter:
//!
//! - It *counts lines*: the id is the number of the request's own line within its Raft group. If the requests 10 and 15
//!   are only four lines apart, one line between them is missing.
//! - It *counts calls*, in recorders up to version 1.2: the ids are 1, 2, 3 and so on. A skipped id shows a missing
//!   request, but other missing lines go unnoticed.

use serde::{Deserialize, Serialize};

/// A line that sends a request.
#[derive(Clone, Copy)]
pub(crate) struct NumberedRequest {
    pub id: u32,
    /// The number of messages, starts and stops up to and including this one.
    pub event_count: u32,
    pub line: u32,
    /// Whether a node has stopped before it. A killed node may use up ids without printing them.
    pub follows_stop: bool,
}

/// Which kind of counter the ids follow, and which lines they show to be missing.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Numbering {
    /// Whether the ids count lines. Otherwise a lost message cannot be told from a missing line.
    pub counts_lines: bool,
    /// Whether lines are missing before the first request.
    pub lacks_start: bool,
    /// Whether a counter of calls skips ids, but only after a node has stopped.
    pub has_excused_skips: bool,
    /// The first line from which lines may be missing. It is 0 if they may be missing anywhere.
    pub missing_from: Option<u32>,
}

impl Numbering {
    const UNKNOWN: Self =
        Self { counts_lines: false, lacks_start: false, has_excused_skips: false, missing_from: None };

    /// Compares the increase between successive ids with both kinds of counter. Unless the recorder has printed them
    /// (`is_from_recorder`), the ids are treated as a counter only if most of them follow one.
    pub(crate) fn new(mut requests: impl Iterator<Item = NumberedRequest>, is_from_recorder: bool) -> Self {
        let Some(first_request) = requests.next() else {
            return Self { missing_from: is_from_recorder.then_some(0), ..Self::UNKNOWN };
        };
        let (mut previous_request, mut first_gap_line, mut skips_calls) = (first_request, None, false);
        let (mut line_counter_matches, mut call_counter_matches, mut pair_count) = (0, 0, 0);
        let mut has_excused_skips = false;
        for request in requests {
            let Some(id_increase) = request.id.checked_sub(previous_request.id).filter(|&id_increase| id_increase > 0)
            else {
                return Self::UNKNOWN;
            };
            let counts_lines = id_increase == request.event_count - previous_request.event_count;
            first_gap_line = first_gap_line.or((!counts_lines).then_some(previous_request.line + 1));
            skips_calls |= id_increase > 1 && !request.follows_stop;
            has_excused_skips |= id_increase > 1 && request.follows_stop;
            line_counter_matches += u64::from(counts_lines);
            call_counter_matches += u64::from(id_increase == 1);
            (previous_request, pair_count) = (request, pair_count + 1);
        }
        // The nodes' starts precede the first request, so a counter of lines is above 1 there.
        let has_all_earlier_lines = first_request.id > 1 && first_request.id == first_request.event_count;
        let counts_calls = call_counter_matches > line_counter_matches || first_request.id <= 1;
        match first_gap_line {
            // At most half of the successive pairs fit either counter, so the ids are something else.
            _ if !is_from_recorder && 2 * line_counter_matches.max(call_counter_matches) <= pair_count => Self::UNKNOWN,
            _ if counts_calls && !skips_calls => {
                Self { lacks_start: first_request.id > 1, has_excused_skips, ..Self::UNKNOWN }
            }
            None if !counts_calls => Self { counts_lines: true, lacks_start: !has_all_earlier_lines, ..Self::UNKNOWN },
            Some(_) if !counts_calls && has_all_earlier_lines => {
                Self { counts_lines: true, missing_from: first_gap_line, ..Self::UNKNOWN }
            }
            // Lines are missing, but the ids do not show where.
            _ => Self { missing_from: Some(0), ..Self::UNKNOWN },
        }
    }
}
