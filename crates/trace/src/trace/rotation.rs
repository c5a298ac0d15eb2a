//! Restores the order of one node's lines from rotated, concatenated or overlapping files.
//!
//! Time also runs backwards when a clock is set or threads race to print. Lines within a file are therefore reordered
//! only if their terms agree with the new order.

use super::clock::Clock;
use super::import::Format;
use super::line::{Event, EventKind, Note, ReportedState};

const SECOND_US: u64 = 1_000_000;
/// A longer pause between two files may hide a file that was not imported.
const CONTINUOUS_US: u64 = 2 * SECOND_US;
/// How many events with the same time are searched for a duplicate.
const DUPLICATE_WINDOW: usize = 256;

/// An event with the indexes of its file and its *block*: consecutive lines in which time does not run backwards.
#[derive(Clone, Copy)]
struct EventInBlock {
    event: usize,
    block: usize,
    file: usize,
}

/// Joins the events that a node has in each file into one sequence. `files` and the result hold indexes into `events`.
/// Adds a [`Note::Gap`] wherever lines may be missing.
pub(super) fn join(
    events: &mut Vec<Event>,
    mut files: Vec<Vec<usize>>,
    clock: Option<Clock>,
    format: Format,
) -> Vec<usize> {
    let tick_us = if clock.is_some_and(Clock::is_coarse) { SECOND_US } else { 1 };
    let time = |event: usize| events[event].at_us / tick_us * tick_us;
    // Files and blocks are ordered by their first and last time, and then by their first and last term. An event's
    // `now` is the state that its line reports.
    let sort_key = |positions: &[usize]| {
        let terms = || positions.iter().filter_map(|&event| events[event].now.term);
        (time(positions[0]), time(positions[positions.len() - 1]), terms().next(), terms().next_back())
    };
    files.retain(|file| !file.is_empty());
    // `journalctl -r` and log search tools list the newest line first.
    for file in &mut files {
        // It takes at least three different times to tell a reversed file from a single jump of the clock.
        let has_many_times = file.chunk_by(|&one, &next| time(one) == time(next)).nth(2).is_some();
        if has_many_times && file.iter().rev().is_sorted_by_key(|&event| time(event)) {
            file.reverse();
        }
    }
    files.sort_by_cached_key(|file| sort_key(file));

    let (mut entries, mut block_keys) = (Vec::new(), Vec::new());
    for (file, positions) in files.iter().enumerate() {
        for block in positions.chunk_by(|&one, &next| time(one) <= time(next)) {
            entries.extend(block.iter().map(|&event| EventInBlock { event, block: block_keys.len(), file }));
            block_keys.push(sort_key(block));
        }
    }
    // Sort by time if that makes terms decrease less often, or equally often in rotated or overlapping files.
    let mut is_reordered = false;
    if let Some(clock) = clock.filter(|_| block_keys.len() > 1) {
        let backward_jumps = || entries.windows(2).filter(|pair| time(pair[1].event) < time(pair[0].event));
        // A clock that shows the uptime goes back at each restart, although the lines are in order.
        let restarts_clock =
            clock.is_elapsed() && backward_jumps().any(|pair| events[pair[1].event].what == EventKind::Start);
        let mut sorted = entries.clone();
        sorted.sort_by_key(|event| (time(event.event), block_keys[event.block], event.block));
        let sorted = without_duplicates(events, &sorted, tick_us);
        // Rotated files that were concatenated in the wrong order: time jumps far back, and sorting moves whole blocks.
        let is_rotation = backward_jumps().any(|pair| time(pair[0].event) - time(pair[1].event) > SECOND_US)
            && sorted.chunk_by(|one, next| one.block == next.block).count() <= block_keys.len();
        // Overlapping files: each is in order, and they share some lines.
        let is_overlap = sorted.len() < entries.len() && block_keys.len() == files.len();
        let (before, after) = (count_term_decreases(events, &entries), count_term_decreases(events, &sorted));
        if !restarts_clock && (after < before || after == before && (is_rotation || is_overlap)) {
            (entries, is_reordered) = (sorted, true);
        }
    }

    let mut sequence = Vec::with_capacity(entries.len());
    for (index, event) in entries.iter().enumerate() {
        let previous = entries[index.saturating_sub(1)];
        let Event { line, at_us, node, .. } = events[event.event];
        if previous.file != event.file || is_reordered && previous.block != event.block {
            // If each block has only a single timestamp, their times do not show that one continues the other.
            let is_instant = |block: usize| matches!(block_keys[block], (first_us, last_us, ..) if first_us == last_us);
            let is_continuous = format.is_known_system()
                && at_us.abs_diff(events[previous.event].at_us) <= CONTINUOUS_US
                && !(is_instant(previous.block) && is_instant(event.block));
            if !is_continuous {
                sequence.push(events.len());
                let gap = EventKind::Note(Note::Gap);
                events.push(Event { line, at_us, node, what: gap, now: ReportedState::default() });
            }
        }
        sequence.push(event.event);
    }
    sequence
}

fn count_term_decreases(events: &[Event], entries: &[EventInBlock]) -> usize {
    let terms = || entries.iter().filter_map(|event| events[event.event].now.term);
    terms().zip(terms().skip(1)).filter(|(one, next)| next < one).count()
}

/// Drops events that another block has at the same time.
fn without_duplicates(events: &[Event], sorted: &[EventInBlock], tick_us: u64) -> Vec<EventInBlock> {
    let mut kept: Vec<EventInBlock> = Vec::with_capacity(sorted.len());
    for entry in sorted {
        let event = &events[entry.event];
        let recent = kept.iter().rev().take(DUPLICATE_WINDOW).map(|other| (other.block, &events[other.event]));
        let is_duplicate = recent
            .take_while(|(_, other)| other.at_us / tick_us == event.at_us / tick_us)
            .any(|(block, other)| block != entry.block && other.what == event.what && other.now == event.now);
        if !is_duplicate {
            kept.push(*entry);
        }
    }
    kept
}
