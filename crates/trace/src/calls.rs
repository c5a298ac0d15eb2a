//! Links the log lines of each RPC (a *call*) by their `message.id`, so that a response can be traced to its request.
//!
//! A call has up to four lines: the caller sends the request, the handler starts, the handler returns, and the caller
//! receives the response.

use crate::line::{Event, EventKind, Message, ReportedState};
use crate::numbering::{NumberedRequest, Numbering};
use serde::{Deserialize, Serialize};

/// What a line says about its call, besides the message itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct CallTag {
    pub id: u32,
    /// Whether the link was disabled when the request was sent.
    is_cut: bool,
}

impl CallTag {
    #[expect(clippy::cast_possible_truncation, reason = "32 bits tell the calls of one import apart")]
    pub(crate) const fn new(id: u64, is_cut: bool) -> Self {
        Self { id: id as u32, is_cut }
    }
}

/// The four lines of a call, in order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum CallStage {
    Request,
    HandlerStart,
    HandlerEnd,
    Response,
}

/// The message of an event, and its stage.
pub(crate) const fn stage_and_message(event: &Event) -> Option<(CallStage, &Message)> {
    match &event.what {
        EventKind::Send(message) if message.is_answer => Some((CallStage::HandlerEnd, message)),
        EventKind::Send(message) => Some((CallStage::Request, message)),
        EventKind::Receive(message) if message.is_answer => Some((CallStage::Response, message)),
        EventKind::Receive(message) => Some((CallStage::HandlerStart, message)),
        _ => None,
    }
}

/// Connects one event to the other lines of its call.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
struct CallLink {
    /// One more than the position of the call's previous line, or 0. This is smaller than an `Option`, which matters
    /// with a million events.
    previous: u32,
    /// Whether the line has a [`CallTag`], from which `is_cut` is copied.
    is_tagged: bool,
    is_cut: bool,
    /// Whether its call has a later line.
    is_continued: bool,
}

/// For each event of a trace, the previous line of its call. Empty if the trace has no usable ids.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Calls {
    links: Vec<CallLink>,
    /// See [`Self::has_only_messages`].
    has_only_messages: bool,
    /// What the sequence of ids reveals about missing lines.
    numbering: Numbering,
    /// How long the recording continued after its last line.
    pub(crate) silence_us: u64,
}

/// The time in which a tester stops all nodes at the end of a test.
const TEARDOWN_US: u64 = 250_000;

/// The events that send a request with an id, in order.
fn numbered_requests<'a>(events: &'a [Event], tags: &'a [TaggedLine]) -> impl Iterator<Item = NumberedRequest> + 'a {
    let (mut tags, mut event_count, mut follows_stop) = (tags.iter().peekable(), 0, false);
    (0..).zip(events).filter_map(move |(position, event)| {
        event_count += u32::from(event.what != EventKind::State);
        follows_stop |= event.what == EventKind::Stop;
        let (_, tag) = tags.next_if(|&&(tagged_position, _)| tagged_position == position)?;
        (stage_and_message(event)?.0 == CallStage::Request).then_some(NumberedRequest {
            id: tag.id,
            event_count,
            line: event.line,
            follows_stop,
        })
    })
}

fn encode_position(position: Option<usize>) -> u32 {
    position.and_then(|position| u32::try_from(position + 1).ok()).unwrap_or(0)
}

/// The position of an event, and the tag on its line.
type TaggedLine = (u32, CallTag);

/// Orders lines by their call (id, caller and callee, kind of RPC), then by stage, and then by position.
fn sort_key(events: &[Event], (position, tag): TaggedLine) -> (impl Ord, CallStage, u32) {
    let (stage, message) = stage_and_message(&events[position as usize]).expect("only messages have tags");
    let caller_and_callee = if message.is_answer { (message.to, message.from) } else { (message.from, message.to) };
    ((tag.id, caller_and_callee, message.kind), stage, position)
}

fn stage_of(events: &[Event], line: TaggedLine) -> CallStage {
    sort_key(events, line).1
}

/// The number of requests that share a call's id, or 0 unless there are several. We cannot tell their responses apart.
fn ambiguous_request_count(events: &[Event], call_lines: &[TaggedLine]) -> usize {
    let first_stage = stage_of(events, call_lines[0]);
    let count = call_lines.iter().take_while(|&&line| stage_of(events, line) == first_stage).count();
    if first_stage <= CallStage::HandlerStart && count > 1 { count } else { 0 }
}

/// Whether nine in ten requests have an id of their own, and nine in ten responses repeat that of a request.
fn ids_identify_calls<'a>(events: &[Event], calls: impl Iterator<Item = &'a [TaggedLine]>) -> bool {
    let (mut unique_requests, mut ambiguous_requests, mut linked_responses, mut orphan_responses) = (0, 0, 0, 0);
    let is_response = |line| stage_of(events, line) >= CallStage::HandlerEnd;
    for call_lines in calls {
        match ambiguous_request_count(events, call_lines) {
            0 if is_response(call_lines[0]) => orphan_responses += call_lines.len(),
            0 => {
                unique_requests += 1;
                linked_responses += call_lines.iter().filter(|&&line| is_response(line)).count();
            }
            count => ambiguous_requests += count,
        }
    }
    unique_requests >= 9 * ambiguous_requests && linked_responses >= 9 * orphan_responses
}

/// Whether calls lack a line before their last one. A program may never print some stages, so that counts only if nine
/// in ten calls have them all, or if ids are skipped too.
fn has_lost_stages<'a>(events: &[Event], calls: impl Iterator<Item = &'a [TaggedLine]>, numbering: Numbering) -> bool {
    let (mut whole_count, mut damaged_count) = (0, 0);
    // The first calls may have begun before the log.
    for call_lines in calls.skip_while(|call_lines| stage_of(events, call_lines[0]) != CallStage::Request) {
        // A call that reaches its third stage, for example, must have three lines.
        match stage_of(events, call_lines[call_lines.len() - 1]) {
            CallStage::Request => {}
            last_stage if (last_stage as usize) < call_lines.len() => whole_count += 1,
            _ => damaged_count += 1,
        }
    }
    damaged_count > 0 && (whole_count >= 9 * damaged_count || numbering.has_excused_skips && whole_count > 0)
}

/// Moves `numbering.missing_from` back if a call shows that the log has lost a line.
fn note_missing_lines(numbering: &mut Numbering, call_lines: &[TaggedLine], last_request: Option<NumberedRequest>) {
    let (_, CallTag { id, .. }) = call_lines[call_lines.len() - 1];
    // An id above that of the last request shows that this call's request line is missing.
    if let Some(request) = last_request.filter(|request| id > request.id) {
        numbering.missing_from = numbering.missing_from.into_iter().chain([request.line + 1]).min();
    }
}

/// Links the lines of each stage of a call to those of the stage before.
fn link_stages(links: &mut [CallLink], events: &[Event], call_lines: &[TaggedLine]) {
    let mut previous_stage_lines: &[TaggedLine] = &[];
    for lines in call_lines.chunk_by(|&current, &next| stage_of(events, current) == stage_of(events, next)) {
        // The network may duplicate a message, so a later stage can have several lines.
        for (copy_index, &(position, tag)) in lines.iter().enumerate() {
            let previous_position = previous_stage_lines
                .get(copy_index)
                .or(previous_stage_lines.last())
                .map(|&(position, _)| position as usize);
            links[position as usize] = CallLink {
                previous: encode_position(previous_position),
                is_tagged: true,
                is_cut: tag.is_cut,
                is_continued: false,
            };
            if let Some(previous_position) = previous_position {
                links[previous_position].is_continued = true;
            }
        }
        previous_stage_lines = lines;
    }
}

impl Calls {
    /// Links the events that have the same id, nodes and kind of RPC. `tags` pairs indexes into `events` with their
    /// ids.
    ///
    /// A program may use `id` for something else, such as the sender or a counter of all messages. The ids are ignored
    /// unless nine in ten requests have one of their own, and nine in ten responses repeat one, or the
    /// [recorder](crate#terms) has printed them. `first_lost_line` is the first line that is known to be
    /// damaged or missing.
    pub(crate) fn new(
        events: &[Event],
        mut tags: Vec<TaggedLine>,
        is_from_recorder: bool,
        first_lost_line: Option<u32>,
    ) -> Self {
        if tags.is_empty() && !is_from_recorder {
            return Self::default();
        }
        let mut numbering = Numbering::new(numbered_requests(events, &tags), is_from_recorder);
        numbering.missing_from = numbering.missing_from.into_iter().chain(first_lost_line).min();
        // If the ids count the lines of the log, a jump between two requests reveals a gap. That leaves gaps after the
        // last request, so we remember it before sorting.
        let last_request = numbering.counts_lines.then(|| numbered_requests(events, &tags).last()).flatten();
        tags.sort_by_key(|(_, tag)| tag.id);
        tags.chunk_by_mut(|(_, current), (_, next)| current.id == next.id)
            .for_each(|lines| lines.sort_by_key(|&line| sort_key(events, line)));
        let calls = || tags.chunk_by(|current, next| sort_key(events, *current).0 == sort_key(events, *next).0);
        if !is_from_recorder && !ids_identify_calls(events, calls()) {
            return Self::default();
        }
        if !numbering.counts_lines && has_lost_stages(events, calls(), numbering) {
            numbering.missing_from = Some(0);
        }
        let mut links = vec![CallLink::default(); events.len()];
        for call_lines in calls() {
            note_missing_lines(&mut numbering, call_lines, last_request);
            if ambiguous_request_count(events, call_lines) == 0 {
                link_stages(&mut links, events, call_lines);
            }
        }
        // `event.now` is the node's state, such as its term and role, as far as the line reports it.
        let has_state = |event: &Event| stage_and_message(event).is_some() && event.now != ReportedState::default();
        Self { links, has_only_messages: !events.iter().any(has_state), numbering, ..Self::default() }
    }

    /// Updates the links after the events were reordered. The new position of a dropped event is `None`.
    pub(crate) fn reorder(&mut self, new_positions: &[Option<usize>], event_count: usize) {
        if self.is_empty() {
            return;
        }
        let mut links = vec![CallLink::default(); event_count];
        for (position, new_position) in new_positions.iter().enumerate() {
            let Some(new_position) = new_position else { continue };
            let previous_position = self
                .previous(position)
                .and_then(|previous_position| new_positions[previous_position])
                .filter(|previous_position| previous_position < new_position);
            links[*new_position] = CallLink { previous: encode_position(previous_position), ..self.links[position] };
        }
        self.links = links;
    }

    pub(crate) const fn is_empty(&self) -> bool {
        self.links.is_empty()
    }

    /// Whether no line of a message shows a node's state. That is so whenever the messages were logged outside the
    /// nodes, whether by our recorder or by another program.
    pub const fn has_only_messages(&self) -> bool {
        self.has_only_messages
    }

    pub(crate) const fn numbering(&self) -> Numbering {
        self.numbering
    }

    /// The first line from which lines may be missing. It is 0 if they may be missing anywhere.
    pub const fn missing_from(&self) -> Option<u32> {
        self.numbering.missing_from
    }

    /// The time from an event to the end of the log, or of the failed test that it records.
    pub fn until_end_us(&self, events: &[Event], position: usize) -> u64 {
        events[events.len() - 1].at_us.saturating_sub(events[position].at_us) + self.silence_us
    }

    /// Whether an event is so late that it may be part of the tester's cleanup.
    pub(crate) fn is_teardown(&self, events: &[Event], position: usize) -> bool {
        self.until_end_us(events, position) < TEARDOWN_US
    }

    pub(crate) fn is_continued(&self, position: usize) -> bool {
        self.links.get(position).is_some_and(|link| link.is_continued)
    }

    pub(crate) fn has_id(&self, position: usize) -> bool {
        self.links.get(position).is_some_and(|link| link.is_tagged)
    }

    /// Whether the event sends a request on a network link that the test has disabled.
    pub fn is_cut(&self, position: usize) -> bool {
        self.links.get(position).is_some_and(|link| link.is_cut)
    }

    pub(crate) fn previous(&self, position: usize) -> Option<usize> {
        (self.links.get(position)?.previous as usize).checked_sub(1)
    }

    /// The latest earlier line of a call that shows its request.
    pub fn request<'a>(&self, events: &'a [Event], position: usize) -> Option<(usize, &'a Message)> {
        let mut earlier_positions = std::iter::successors(self.previous(position), |&position| self.previous(position));
        earlier_positions.find_map(|position| {
            let (_, message) = stage_and_message(&events[position])?;
            (!message.is_answer).then_some((position, message))
        })
    }
}
