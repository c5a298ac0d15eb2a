//! Restores the order of one node's lines from rotated, concatenated or overlapping files.
//!
//! Time also runs backwards when a clock is set or threads race to print. Lines within a file are therefore reordered
//! only if their terms agree with the new order.

use crate::clock::Clock;
use crate::format::Format;
use crate::line::{Event, EventKind, Note, ReportedState};
use raftwerk_engine::raft::RoleKind;
use std::cmp::Ordering;

const MILLISECOND_US: u64 = 1_000;
const SECOND_US: u64 = 1_000_000;
/// A longer pause between two files may hide a file that was not imported.
const CONTINUOUS_US: u64 = 2 * SECOND_US;
/// How many events with the same time are searched for a duplicate.
const DUPLICATE_WINDOW: usize = 256;

/// An event with the indexes of its file and its *block*: consecutive lines in which time does not run backwards.
#[derive(Clone, Copy)]
struct EventInBlock {
    event_index: usize,
    block: usize,
    file: usize,
}

/// Joins the events that a node has in each file into one sequence. `files` and the result hold indexes into `events`.
/// Adds a [`Note::Gap`] wherever lines may be missing.
pub(crate) fn join_files(
    events: &mut Vec<Event>,
    mut files: Vec<Vec<usize>>,
    clock: Option<Clock>,
    format: Format,
) -> Vec<usize> {
    let tick_us = if clock.is_some_and(Clock::is_coarse) { SECOND_US } else { 1 };
    let time_us = |event_index: usize| events[event_index].at_us / tick_us * tick_us;
    // Files and blocks are ordered by their first and last time, and then by their first and last term. An event's
    // `now` is the state that its line reports.
    let sort_key = |event_indexes: &[usize]| {
        let terms = || event_indexes.iter().filter_map(|&event_index| events[event_index].now.term);
        (
            time_us(event_indexes[0]),
            time_us(event_indexes[event_indexes.len() - 1]),
            terms().next(),
            terms().next_back(),
        )
    };
    files.retain(|file| !file.is_empty());
    // `journalctl -r` and log search tools list the newest line first. Many of them compare only whole milliseconds.
    let sorting_time =
        |&event_index: &usize| (time_us(event_index) + clock.map_or(0, Clock::phase_us)) / MILLISECOND_US;
    let is_tie = |one: &usize, other: &usize| sorting_time(one) == sorting_time(other);
    for file in &mut files {
        // Two different times may be a single jump of the clock, so then the terms must fall too.
        let time_count = file.chunk_by(is_tie).take(3).count();
        let terms = || file.iter().filter_map(|&event_index| events[event_index].now.term);
        let is_plausible = time_count == 3 || time_count == 2 && terms().next() > terms().next_back();
        if is_plausible && file.iter().rev().is_sorted_by_key(sorting_time) {
            file.reverse();
            settle_ties(events, file.chunk_by_mut(is_tie).collect(), tick_us);
        }
    }
    files.sort_by_cached_key(|file| sort_key(file));

    let (mut entries, mut block_keys) = (Vec::new(), Vec::new());
    for (file, event_indexes) in files.iter().enumerate() {
        for block in event_indexes.chunk_by(|&earlier, &later| time_us(earlier) <= time_us(later)) {
            entries.extend(block.iter().map(|&event_index| EventInBlock {
                event_index,
                block: block_keys.len(),
                file,
            }));
            block_keys.push(sort_key(block));
        }
    }
    // Sort by time if that makes terms decrease less often, or equally often in rotated or overlapping files.
    let mut is_reordered = false;
    if let Some(clock) = clock.filter(|_| block_keys.len() > 1) {
        let backward_jumps =
            || entries.windows(2).filter(|pair| time_us(pair[1].event_index) < time_us(pair[0].event_index));
        // A clock that shows the uptime goes back at each restart, although the lines are in order.
        let restarts_clock =
            clock.is_elapsed() && backward_jumps().any(|pair| events[pair[1].event_index].what == EventKind::Start);
        let mut sorted_entries = entries.clone();
        sorted_entries.sort_by_key(|entry| (time_us(entry.event_index), block_keys[entry.block], entry.block));
        let sorted_entries = without_duplicates(events, &sorted_entries, tick_us);
        // Rotated files that were concatenated in the wrong order: time jumps far back, and sorting moves whole blocks.
        let is_rotation = backward_jumps()
            .any(|pair| time_us(pair[0].event_index) - time_us(pair[1].event_index) > SECOND_US)
            && sorted_entries.chunk_by(|earlier, later| earlier.block == later.block).count() <= block_keys.len();
        // Overlapping files: each is in order, and they share some lines.
        let is_overlap = sorted_entries.len() < entries.len() && block_keys.len() == files.len();
        let (decreases_unsorted, decreases_sorted) =
            (count_term_decreases(events, &entries), count_term_decreases(events, &sorted_entries));
        if !restarts_clock
            && (decreases_sorted < decreases_unsorted
                || decreases_sorted == decreases_unsorted && (is_rotation || is_overlap))
        {
            (entries, is_reordered) = (sorted_entries, true);
        }
    }

    let mut sequence = Vec::with_capacity(entries.len());
    for (index, entry) in entries.iter().enumerate() {
        let previous_entry = entries[index.saturating_sub(1)];
        let Event { line, at_us, node, .. } = events[entry.event_index];
        if previous_entry.file != entry.file || is_reordered && previous_entry.block != entry.block {
            // If each block has only a single timestamp, their times do not show that one continues the other.
            let is_instant = |block: usize| matches!(block_keys[block], (first_us, last_us, ..) if first_us == last_us);
            let is_continuous = format.is_known_system()
                && at_us.abs_diff(events[previous_entry.event_index].at_us) <= CONTINUOUS_US
                && !(is_instant(previous_entry.block) && is_instant(entry.block));
            if !is_continuous {
                sequence.push(events.len());
                let gap = EventKind::Note(Note::Gap);
                events.push(Event { line, at_us, node, what: gap, now: ReportedState::default() });
            }
        }
        sequence.push(entry.event_index);
    }
    sequence
}

/// The place of an event among those of one election, or of one request that a node handles.
const fn step(event: &Event) -> Option<u8> {
    Some(match (&event.what, event.now.role) {
        (EventKind::Note(Note::Timeout { .. }), _) => 0,
        (EventKind::Receive(_), _) => 3,
        (EventKind::Send(message), _) if message.is_answer => 4,
        (EventKind::Note(Note::Tally(_)), _) => 4,
        (_, Some(RoleKind::Prospective)) => 1,
        (_, Some(RoleKind::Candidate)) => 2,
        (_, Some(RoleKind::Leader)) => 5,
        _ => return None,
    })
}

/// Orders the `ties` of a reversed file: its runs of events with equal times. A tool that reads backwards has reversed
/// them too, but one that sorts by time has not. Their contents decide which it was. The order may also be arbitrary, so
/// a term that still falls within a tie is no proof of anything, and is sorted away.
fn settle_ties(events: &[Event], ties: Vec<&mut [usize]>, tick_us: u64) {
    let progress = |&[earlier, later]: &[usize; 2]| {
        let measures = |event: &Event| {
            [Some(event.at_us / tick_us), event.now.term.map(u64::from), step(event).map(u64::from), event.now.commit]
        };
        let pairs = measures(&events[earlier]).into_iter().zip(measures(&events[later]));
        pairs.filter_map(|(before, after)| Some(after?.cmp(&before?))).fold(Ordering::Equal, Ordering::then) as i64
    };
    let is_backwards = ties.iter().flat_map(|tie| tie.array_windows()).map(progress).sum::<i64>() < 0;
    for tie in ties {
        if is_backwards {
            tie.reverse();
        }
        // An event without a term stays with the one before it.
        let (mut term, mut sorted_tie) = (None, Vec::new());
        for &event_index in &*tie {
            term = events[event_index].now.term.or(term);
            sorted_tie.push((term, event_index));
        }
        sorted_tie.sort_by_key(|&(term, _)| term);
        tie.iter_mut().zip(sorted_tie).for_each(|(slot, (_, event_index))| *slot = event_index);
    }
}

fn count_term_decreases(events: &[Event], entries: &[EventInBlock]) -> usize {
    let terms = || entries.iter().filter_map(|entry| events[entry.event_index].now.term);
    terms().zip(terms().skip(1)).filter(|(term, next_term)| next_term < term).count()
}

/// Drops events that another block has at the same time.
fn without_duplicates(events: &[Event], sorted_entries: &[EventInBlock], tick_us: u64) -> Vec<EventInBlock> {
    let mut kept_entries: Vec<EventInBlock> = Vec::with_capacity(sorted_entries.len());
    for entry in sorted_entries {
        let event = &events[entry.event_index];
        let recent_events = kept_entries
            .iter()
            .rev()
            .take(DUPLICATE_WINDOW)
            .map(|kept_entry| (kept_entry.block, &events[kept_entry.event_index]));
        let is_duplicate = recent_events
            .take_while(|(_, kept_event)| kept_event.at_us / tick_us == event.at_us / tick_us)
            .any(|(block, kept_event)| {
                block != entry.block && kept_event.what == event.what && kept_event.now == event.now
            });
        if !is_duplicate {
            kept_entries.push(*entry);
        }
    }
    kept_entries
}
