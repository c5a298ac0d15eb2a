//! Finds two patterns in logged messages that often explain a stalled test: a follower keeps rejecting appends, or a
//! node rejects candidates term after term but never campaigns itself. They are not violations: a correct node can show
//! them too.

use crate::calls::{CallStage, Calls, stage_and_message};
use crate::line::{Event, EventKind, Kind, Message};
use crate::violation::{Hint, Stall};
use raftwerk_engine::raft::{ReplicaId, RoleKind};

const SECOND_US: u64 = 1_000_000;
/// The shortest streaks that give a hint, as a count and a duration.
const REJECTIONS_MIN: (u32, u64) = (10, 2 * SECOND_US);
const PASSIVE_TERMS_MIN: (u32, u64) = (5, 3 * SECOND_US);

/// Consecutive rejections by one node.
#[derive(Clone, Copy)]
struct Streak {
    /// The indexes of the events with the first and the last rejection.
    first_event: usize,
    last_event: usize,
    count: u32,
    /// The term of the last rejected request, its sender and its index.
    term: u32,
    peer: ReplicaId,
    index: Option<u64>,
}

impl Streak {
    fn extend(earlier_streak: Option<Self>, event_index: usize, term: u32, request: &Message) -> Self {
        let (first_event, count) = earlier_streak.map_or((event_index, 0), |streak| (streak.first_event, streak.count));
        Self { first_event, last_event: event_index, count: count + 1, term, peer: request.from, index: request.index }
    }

    fn is_at_least(self, events: &[Event], (count, duration_us): (u32, u64)) -> bool {
        self.count >= count
            && events[self.last_event].at_us.saturating_sub(events[self.first_event].at_us) >= duration_us
    }
}

/// The streaks of one node. Rejected votes count once per term.
#[derive(Clone, Copy, Default)]
struct HintDetector {
    rejected_appends: Option<Streak>,
    rejected_votes: Option<Streak>,
    longest_rejected_votes: Option<Streak>,
}

fn is_campaign(event: &Event) -> bool {
    matches!(event.now.role, Some(RoleKind::Candidate | RoleKind::Prospective)) && event.what == EventKind::State
        || matches!(
            stage_and_message(event),
            Some((CallStage::Request, Message { kind: Kind::Vote | Kind::PreVote, .. }))
        )
}

impl HintDetector {
    fn record_response(&mut self, events: &[Event], event_index: usize, request: &Message, response: &Message) {
        // The rejection of a stale request says nothing about the log or the timer.
        let Some(term) = request.term.filter(|&term| response.term.is_none_or(|responder_term| responder_term <= term))
        else {
            return;
        };
        match (request.kind, response.ok) {
            (Kind::Append, Some(false)) if self.rejected_appends.is_none_or(|streak| streak.term <= term) => {
                let earlier_streak = self.rejected_appends.filter(|streak| streak.term == term);
                self.rejected_appends = Some(Streak::extend(earlier_streak, event_index, term, request));
            }
            (Kind::Append, Some(true)) => self.rejected_appends = None,
            (Kind::Vote, Some(false)) if self.rejected_votes.is_none_or(|streak| streak.term < term) => {
                let streak = Streak::extend(self.rejected_votes, event_index, term, request);
                self.rejected_votes = Some(streak);
                let is_longest = self.longest_rejected_votes.is_none_or(|longest| longest.count < streak.count);
                if is_longest && streak.is_at_least(events, PASSIVE_TERMS_MIN) {
                    self.longest_rejected_votes = Some(streak);
                }
            }
            (Kind::Vote, Some(true)) => self.rejected_votes = None,
            _ => {}
        }
    }
}

/// Whether any heartbeat succeeds. Some implementations leave `Success` unset in their responses to heartbeats.
pub(super) fn accepts_heartbeats(events: &[Event], calls: &Calls) -> bool {
    events.iter().enumerate().any(|(event_index, event)| {
        matches!(stage_and_message(event), Some((_, Message { kind: Kind::Append, ok: Some(true), .. })))
            && calls.request(events, event_index).is_some_and(|(_, request)| request.entries == Some(0))
    })
}

/// Returns at most one hint of each kind per node. The log must have timestamps, since the hints depend on durations.
pub(crate) fn hints(node_count: usize, events: &[Event], calls: &Calls) -> Vec<Hint> {
    let mut detectors = vec![HintDetector::default(); node_count];
    let counts_heartbeats = calls.is_empty() || accepts_heartbeats(events, calls);
    // The last request for each pair of receiver (row) and sender (column). In a log without RPC ids, a response is
    // assumed to answer that request.
    let mut last_requests: Vec<Option<&Message>> = vec![None; node_count * node_count];
    for (event_index, event) in events.iter().enumerate() {
        let detector = &mut detectors[event.node.index()];
        if is_campaign(event) || matches!(event.what, EventKind::Start | EventKind::Stop) {
            detector.rejected_votes = None;
        }
        match stage_and_message(event) {
            Some((CallStage::HandlerStart, request)) => {
                last_requests[request.to.index() * node_count + request.from.index()] = Some(request);
                // A node that hears from a leader has no reason to campaign.
                if !matches!(request.kind, Kind::Vote | Kind::PreVote) {
                    detector.rejected_votes = None;
                }
            }
            Some((CallStage::HandlerEnd, response)) => {
                let last_request = last_requests[response.from.index() * node_count + response.to.index()];
                let request = calls.request(events, event_index).map(|(_, request)| request).or(last_request);
                if let Some(request) = request.filter(|message| {
                    message.kind == response.kind && (counts_heartbeats || message.entries != Some(0))
                }) {
                    detector.record_response(events, event_index, request, response);
                }
            }
            _ => {}
        }
    }
    let end_us = events.last().map_or(0, |event| event.at_us);
    let shows_campaigns = events.iter().any(is_campaign);
    let hint = |streak: Streak, stall| Hint {
        node: events[streak.first_event].node,
        events: [streak.first_event, streak.last_event],
        stall,
    };
    let rejection_hints = detectors.iter().filter_map(|detector| detector.rejected_appends).filter_map(|streak| {
        let Streak { term, peer: leader, count, index, .. } = streak;
        // Rejections explain a stall only if they continue into the last second of the log.
        let lasts_to_end =
            streak.is_at_least(events, REJECTIONS_MIN) && events[streak.last_event].at_us + SECOND_US >= end_us;
        lasts_to_end.then(|| hint(streak, Stall::Refusals { term, leader, count, previous_index: index }))
    });
    let passive_streaks =
        detectors.iter().filter_map(|detector| detector.longest_rejected_votes).filter(|_| shows_campaigns);
    rejection_hints
        .chain(passive_streaks.map(|streak| hint(streak, Stall::NeverCampaigns { terms: streak.count })))
        .collect()
}
