//! Merges the files of one section into a trace.

use super::clock::align;
use super::error::ReadError;
use super::import::{Section, Trace};
use super::line::Event;
use super::nodes::{Authors, Nodes};
use super::split::Part;
use super::{infer, order, rotation};

/// The spacing of events without a time, in microseconds.
const STEP_US: u64 = 20_000;

/// Returns the section, and the number of lines that could not be attributed to a node.
pub(super) fn merge(mut parts: Vec<Part>) -> Result<(Section, usize), ReadError> {
    // Ties are broken by position, which must not depend on the order in which the files were given.
    parts.sort_by(|one, other| one.file.cmp(&other.file));
    let (format, title, files) = (parts[0].format, parts[0].title.clone(), parts.len());
    let authors: Vec<_> = parts.iter().map(Authors::new).collect();
    let nodes = Nodes::new(format, authors.iter().flat_map(|it| it.records(&authors)).map(|record| record.draft))?;

    let mut unused: usize = parts.iter().map(|part| part.statements).sum();
    let mut events: Vec<Event> = Vec::with_capacity(unused + files * nodes.names.len());
    let mut stamps = vec![Vec::new(); files];
    let mut by_node_and_file = vec![vec![Vec::new(); files]; nodes.names.len()];
    for (file, part) in authors.iter().enumerate() {
        for record in part.records(&authors) {
            let (stamp, may_lack_end) = (record.draft.time, record.may_lack_end);
            unused -= usize::from(!record.draft.what.is_pause());
            let Some(event) = nodes.event(record.line, record.draft) else { continue };
            if may_lack_end && has_cut_term(&event, &events[events.len() - stamps[file].len()..]) {
                unused += 1;
                continue;
            }
            by_node_and_file[event.node.index()][file].push(events.len());
            stamps[file].push(stamp);
            events.push(event);
        }
    }
    drop(authors);
    drop(parts);

    let clock = align(&stamps).map(|(clock, times)| {
        events.iter_mut().zip(times).for_each(|(event, at_us)| event.at_us = at_us);
        clock
    });
    let mut sequences = Vec::new();
    for mut files in by_node_and_file {
        infer::drop_announcements(&events, &mut files);
        let sequence = rotation::join(&mut events, files, clock, format);
        infer::complete(&mut events, &sequence, format);
        sequences.push(sequence);
    }
    if clock.is_none() && files > 1 {
        sequences.iter().for_each(|sequence| use_terms_as_time(&mut events, sequence));
    }
    let mut moved = order::interleave(&mut events, &sequences, format, clock.is_some_and(|clock| clock.is_coarse()));
    if clock.is_none() {
        events.iter_mut().zip(0..).for_each(|(event, place)| event.at_us = place * STEP_US);
        moved = 0;
    }
    let trace = Trace { format, names: nodes.names, events, unread: (0, Vec::new()), moved };
    Ok((Section { title, trace, clock, omitted_observers: nodes.omitted_observers }, unused))
}

/// Whether the term in a file's unterminated last line has fewer digits than the node's previous or next term.
fn has_cut_term(event: &Event, earlier: &[Event]) -> bool {
    let previous = earlier.iter().rev().filter(|it| it.node == event.node).find_map(|it| it.now.term);
    let is_cut = |(term, previous): (u32, u32)| {
        term < previous && term.checked_ilog10() < previous.saturating_add(1).checked_ilog10()
    };
    event.now.term.zip(previous).is_some_and(is_cut)
}

/// Without times, terms are the only clock that separate files share.
fn use_terms_as_time(events: &mut [Event], sequence: &[usize]) {
    let mut term = 0;
    for &place in sequence {
        term = events[place].now.term.unwrap_or(term);
        events[place].at_us = term.into();
    }
}
