//! Tells from their timestamps that lines which seem to be one server's log are the logs of several.
//!
//! Time runs backwards where the next server's log was pasted. It also does so between rotated files, and in a file
//! with the newest line first, but one server's lines never give two different accounts of the same period.

use crate::timestamp::{MINUTE_US, SECOND_US, Scale, Stamp};
use raftwerk_engine::raft::RoleKind;
use std::collections::BTreeMap;
use std::ops::RangeInclusive;

/// Threads that race to print may swap lines that are this close.
const SWAP_MAX_US: i64 = SECOND_US;
/// A longer silence may be the period of a rotated file that comes later, as `raft.log.3` does after `raft.log.10` and
/// `raft.log.2`.
const SILENCE_MAX_US: i64 = 10 * MINUTE_US;

/// How long a leader's requests may go on failing after it has stepped down. hashicorp/raft waits 10 s for a reply.
const LINGERING_MAX_US: i64 = 30 * SECOND_US;

/// The timelines of one section, by file and prefix.
pub(crate) type Timelines = BTreeMap<(String, String), Timeline>;

/// What a line says about the server that wrote it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Claim {
    None,
    Starts,
    Stops,
    /// It has taken this role.
    Role(RoleKind),
    /// It replicates to a peer, as only a leader does.
    Replicates,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct TimedLine {
    pub number: u32,
    pub stamp: Stamp,
    /// Whether it names its author.
    pub is_named: bool,
    pub claim: Claim,
}

/// Consecutive lines in which time does not jump back. There is at least one.
#[derive(Debug)]
struct Block {
    /// Sorted.
    times_us: Vec<i64>,
    first_line: u32,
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
#[derive(Clone, Debug, Default)]
pub(crate) struct Timeline {
    /// In the order of the file, unless lines were added since [`Self::sort`].
    lines: Vec<TimedLine>,
}

impl Timeline {
    /// Adds a line, unless its time cannot be compared with the others. A time of day recurs every day.
    pub(crate) fn add(&mut self, line: TimedLine) {
        let form = |stamp: Stamp| (stamp.scale, stamp.offset_min.is_some());
        if line.stamp.scale >= Scale::MonthAndDay
            && self.lines.first().is_none_or(|first_line| form(first_line.stamp) == form(line.stamp))
        {
            self.lines.push(line);
        }
    }

    pub(crate) fn sort(&mut self) {
        self.lines.sort_by_key(|line| line.number);
    }

    /// The pairs of successive lines between which time jumps back, in order.
    pub(crate) fn jumps(&self) -> Vec<RangeInclusive<u32>> {
        let jumps = self.lines.windows(2).filter(|pair| !is_in_order(&pair[0], &pair[1]));
        jumps.map(|pair| pair[0].number..=pair[1].number).collect()
    }

    /// The blocks, in the order in which their periods begin.
    fn blocks(&self) -> Vec<Block> {
        let mut blocks = Vec::new();
        for lines in self.lines.chunk_by(is_in_order) {
            let mut times_us: Vec<_> = lines.iter().map(utc_us).collect();
            times_us.sort_unstable();
            let is_named = lines.iter().any(|line| line.is_named);
            blocks.push(Block { times_us, first_line: lines[0].number, is_named });
        }
        blocks.sort_by_key(|block| block.times_us[0]);
        blocks
    }

    /// The first line of a block that does not name its author, and has other lines for a period than another block.
    pub(crate) fn second_account(&self) -> Option<u32> {
        let blocks = self.blocks();
        // Of the blocks so far, the one that ends last.
        let mut earlier_block = blocks.first()?;
        for block in &blocks[1..] {
            if let Some(unnamed_block) = [block, earlier_block].into_iter().find(|block| !block.is_named)
                && block.times_us.iter().any(|&time_us| earlier_block.omits(time_us))
            {
                return Some(unnamed_block.first_line);
            }
            if block.end_us() > earlier_block.end_us() {
                earlier_block = block;
            }
        }
        None
    }

    /// The first line in which a server stops, although its supposed author then campaigns without having started.
    pub(crate) fn stop_of_running_server<Author: Eq>(&self, author_of: impl Fn(u32) -> Author) -> Option<u32> {
        let changes = || self.lines.iter().filter(|line| !matches!(line.claim, Claim::None | Claim::Replicates));
        let (stop, _) = changes().zip(changes().skip(1)).find(|(line, next_line)| {
            line.claim == Claim::Stops
                && matches!(next_line.claim, Claim::Role(role) if role != RoleKind::Follower)
                && utc_us(next_line) > utc_us(line)
                && author_of(line.number) == author_of(next_line.number)
        })?;
        Some(stop.number)
    }

    /// The first line that only a leader logs, but whose supposed author had long had another role by then.
    pub(crate) fn replication_by_follower<Author: Ord>(&self, author_of: impl Fn(u32) -> Author) -> Option<u32> {
        let mut roles_by_author = BTreeMap::<_, Vec<(i64, bool)>>::new();
        for line in &self.lines {
            if let Claim::Role(role) = line.claim {
                let is_leader = role == RoleKind::Leader;
                roles_by_author.entry(author_of(line.number)).or_default().push((utc_us(line), is_leader));
            }
        }
        roles_by_author.values_mut().for_each(|roles| roles.sort_by_key(|&(time_us, _)| time_us));
        let is_by_follower = |line: &&TimedLine| {
            let Some(roles) = roles_by_author.get(&author_of(line.number)) else { return false };
            let [start, end] = [-LINGERING_MAX_US, SWAP_MAX_US]
                .map(|offset_us| roles.partition_point(|&(time_us, _)| time_us <= utc_us(line) + offset_us));
            // The role that it had at the start of that period, and those that it took since.
            start > 0 && roles[start - 1..end].iter().all(|&(_, is_leader)| !is_leader)
        };
        let mut replications = self.lines.iter().filter(|line| line.claim == Claim::Replicates);
        replications.find(is_by_follower).map(|line| line.number)
    }
}

fn utc_us(line: &TimedLine) -> i64 {
    line.stamp.local_us_in_zone(Some(0))
}

fn is_in_order(previous_line: &TimedLine, next_line: &TimedLine) -> bool {
    utc_us(previous_line) - utc_us(next_line) <= SWAP_MAX_US
}
