//! Tells from their timestamps that lines which seem to be one server's log are the logs of several.
//!
//! Time runs backwards where the next server's log was pasted. It also does so between rotated files, and in a file
//! with the newest line first, but one server's lines never give two different accounts of the same period.

use crate::timestamp::{MINUTE_US, SECOND_US, Scale, Stamp};

/// Threads that race to print may swap lines that are this close.
const SWAP_MAX_US: i64 = SECOND_US;
/// A longer silence may be the period of a rotated file that comes later, as `raft.log.3` does after `raft.log.10` and
/// `raft.log.2`.
const SILENCE_MAX_US: i64 = 10 * MINUTE_US;

/// Consecutive lines in which time does not jump back. There is at least one.
#[derive(Debug)]
struct Block {
    /// Sorted.
    times_us: Vec<i64>,
    /// Whether one of the lines names its author.
    is_named: bool,
}

impl Block {
    fn end_us(&self) -> i64 {
        self.times_us[self.times_us.len() - 1]
    }

    /// Whether the block has lines shortly before and after this time, but none at it.
    fn omits(&self, time_us: i64) -> bool {
        let Err(next) = self.times_us.binary_search(&time_us) else { return false };
        (1..self.times_us.len()).contains(&next) && self.times_us[next] - self.times_us[next - 1] <= SILENCE_MAX_US
    }
}

/// The times of the lines that have the same file and prefix.
#[derive(Debug, Default)]
pub(crate) struct Timeline {
    first_stamp: Option<Stamp>,
    /// Each line's time, and whether it names its author.
    lines: Vec<(i64, bool)>,
}

impl Timeline {
    /// Adds the next line, unless its time cannot be compared with the others. A time of day recurs every day.
    pub(crate) fn add(&mut self, stamp: Option<Stamp>, is_named: bool) {
        let Some(stamp) = stamp.filter(|stamp| stamp.scale >= Scale::MonthAndDay) else { return };
        let first_stamp = *self.first_stamp.get_or_insert(stamp);
        if stamp.scale == first_stamp.scale && stamp.offset_min.is_some() == first_stamp.offset_min.is_some() {
            self.lines.push((stamp.local_us_in_zone(first_stamp.offset_min), is_named));
        }
    }

    /// The blocks, in the order in which their periods begin.
    fn blocks(&self) -> Vec<Block> {
        let mut blocks = Vec::new();
        for lines in self.lines.chunk_by(|(previous_us, _), (next_us, _)| previous_us - next_us <= SWAP_MAX_US) {
            let mut times_us: Vec<_> = lines.iter().map(|&(time_us, _)| time_us).collect();
            times_us.sort_unstable();
            blocks.push(Block { times_us, is_named: lines.iter().any(|&(_, is_named)| is_named) });
        }
        blocks.sort_by_key(|block| block.times_us[0]);
        blocks
    }

    /// Whether two blocks have different lines for the same period, and at least one does not name its author.
    pub(crate) fn mixes_servers(&self) -> bool {
        let blocks = self.blocks();
        // Of the blocks so far, the one that ends last.
        let Some(mut earlier_block) = blocks.first() else { return false };
        for block in &blocks[1..] {
            let are_both_named = earlier_block.is_named && block.is_named;
            if !are_both_named && block.times_us.iter().any(|&time_us| earlier_block.omits(time_us)) {
                return true;
            }
            if block.end_us() > earlier_block.end_us() {
                earlier_block = block;
            }
        }
        false
    }
}
