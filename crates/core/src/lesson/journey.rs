//! Finds the [message that a beat names](NamedMessage) in a run, with the moments at which it left and arrived.

use super::movement::{MessageKind, NamedMessage};
use super::story::{BID_LATENCY_US, bids, is_saved};
use crate::order::Order;
use crate::raft::{AnyKind, MessageSummary, ReplicaId, Rpc, Traffic, Verdict};
use crate::session::Session;
use crate::sim::{Command, SendOutcome, TraceEvent, TraceEventKind, client_id};
use std::cmp::Reverse;
use std::collections::BTreeSet;

impl MessageKind {
    fn of(summary: &MessageSummary<AnyKind>) -> Option<Self> {
        let is_vote = summary.kind.rpc().is_some_and(Rpc::is_vote);
        let (is_client, has_entries) = (summary.traffic() == Traffic::Clients, summary.entries > 0);
        Some(match (summary.kind.rpc(), summary.verdict) {
            (None, Verdict::Request) if is_client => Self::ClientRequest,
            (None, _) if is_client => Self::ClientResponse,
            (_, Verdict::Request) if is_vote => Self::VoteRequest,
            (_, Verdict::Refused) if is_vote => Self::RefusedVote,
            _ if is_vote => Self::GrantedVote,
            (Some(Rpc::AppendEntries | Rpc::Fetch), Verdict::Refused) => Self::Rejection,
            (Some(Rpc::AppendEntries), Verdict::Request) if has_entries => Self::Entries,
            (Some(Rpc::AppendEntries), Verdict::Request) => Self::Heartbeat,
            (Some(Rpc::AppendEntries), _) => Self::Acknowledgement,
            (Some(Rpc::Fetch), Verdict::Request) => Self::Fetch,
            (Some(Rpc::Fetch), _) if has_entries => Self::Entries,
            (Some(Rpc::Fetch), _) => Self::FetchResponse,
            (Some(Rpc::InstallSnapshot), Verdict::Request) => Self::Snapshot,
            (Some(Rpc::BeginQuorumEpoch), Verdict::Request) => Self::BeginQuorumEpoch,
            (Some(Rpc::EndQuorumEpoch), Verdict::Request) => Self::EndQuorumEpoch,
            (Some(Rpc::TimeoutNow), _) => Self::TimeoutNow,
            _ => return None,
        })
    }
}

/// A position of a run, and a time before its next event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Moment {
    pub position: u64,
    pub at_us: u64,
}

impl Moment {
    pub fn of(session: &Session) -> Self {
        Self { position: session.position(), at_us: session.playhead_us() }
    }

    /// Brings a run to this moment, even if it has not been played that far.
    pub fn visit(self, session: &mut Session) {
        while session.position() < self.position && session.step() {}
        session.seek(self.position);
        session.set_playhead(self.at_us);
    }
}

/// The way of one message through a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Journey {
    pub from: ReplicaId,
    pub to: ReplicaId,
    /// Its number on the link.
    pub number: u32,
    pub start: Moment,
    /// When it arrived or was lost; `None` while it is in flight.
    pub end: Option<Moment>,
    pub is_lost: bool,
}

impl Journey {
    pub const fn id(&self) -> (ReplicaId, ReplicaId, u32) {
        (self.from, self.to, self.number)
    }

    fn ends_before(&self, other: &Self) -> bool {
        self.end.is_some_and(|end| end.at_us < other.start.at_us)
    }
}

/// The retained events up to the present, each with the moment after it.
fn past_events(session: &Session) -> impl Iterator<Item = (Moment, &TraceEvent)> {
    let steps = session.traces().filter(|&(position, _)| position <= session.position());
    steps.flat_map(|(position, trace)| trace.iter().map(move |event| (Moment { position, at_us: event.at_us }, event)))
}

fn network_journeys(session: &Session, kind: MessageKind) -> Vec<Journey> {
    let mut journeys = Vec::new();
    for (moment, event) in past_events(session) {
        let (ended_id, is_lost) = match event.kind {
            TraceEventKind::Sent { to, number, outcome, summary, .. } if MessageKind::of(&summary) == Some(kind) => {
                let is_lost = matches!(outcome, SendOutcome::Lost | SendOutcome::Cut);
                let end = is_lost.then_some(moment);
                journeys.push(Journey { from: event.replica, to, number, start: moment, end, is_lost });
                continue;
            }
            TraceEventKind::Delivered { from, number, .. } => ((from, event.replica, number), false),
            TraceEventKind::Command(Command::Drop { from, to, number, .. }) => ((from, to, number), true),
            _ => continue,
        };
        if let Some(journey) = journeys.iter_mut().rfind(|journey| journey.id() == ended_id) {
            journey.end = Some(moment);
            journey.is_lost = is_lost;
        }
    }
    journeys
}

/// The latest bid that has arrived.
fn bid_journey(session: &Session) -> Option<Journey> {
    let bid = bids(session).into_iter().rfind(|bid| bid.step < session.position())?;
    let mut departure = session.clone();
    departure.seek_time(bid.at_us.saturating_sub(BID_LATENCY_US));
    Some(Journey {
        from: client_id(bid.bidder as u8),
        to: bid.node,
        number: u32::try_from(bid.value).ok()?,
        start: Moment::of(&departure),
        end: Some(Moment { position: bid.step + 1, at_us: bid.at_us }),
        is_lost: false,
    })
}

/// The response to the latest bid, if the last event has saved that bid.
fn bid_response_journey(session: &Session) -> Option<Journey> {
    let bid = bid_journey(session)?;
    let previous_sim = session.after_step(session.position() - 1)?;
    let is_just_saved = is_saved(session.sim(), bid.number.into()) && !is_saved(&previous_sim, bid.number.into());
    is_just_saved.then(|| Journey { from: bid.to, to: bid.from, start: Moment::of(session), end: None, ..bid })
}

impl NamedMessage {
    /// Finds the message in a run that is at the beat's event. It prefers one that has just arrived, then one in
    /// flight, and then the latest. For a plural, those that travelled on other links at the same time follow.
    pub fn find(&self, session: &Session) -> Vec<Journey> {
        let mut journeys = match self.kind {
            MessageKind::Bid => Vec::from_iter(bid_journey(session)),
            MessageKind::BidResponse => Vec::from_iter(bid_response_journey(session)),
            kind => network_journeys(session, kind),
        };
        let fits = |number: Option<u8>, id: ReplicaId| number.is_none_or(|number| number == id.0 + 1);
        journeys.retain(|journey| fits(self.sender, journey.from) && fits(self.receiver, journey.to));
        journeys.order_by_key(|journey| {
            let is_receiver_down =
                session.sim().ids().any(|id| id == journey.to && session.sim().replica(id).is_none());
            let has_just_ended = journey.end.is_some_and(|end| end.position == session.position());
            let has_just_arrived = has_just_ended && !journey.is_lost;
            (is_receiver_down, !has_just_arrived, journey.end.is_some(), Reverse(journey.start), journey.is_lost)
        });
        let Some(&first) = journeys.first() else { return journeys };
        if !self.is_plural {
            return vec![first];
        }
        let mut links = BTreeSet::new();
        journeys.retain(|other| !other.ends_before(&first) && !first.ends_before(other));
        journeys.retain(|journey| links.insert((journey.from, journey.to)));
        journeys
    }
}
