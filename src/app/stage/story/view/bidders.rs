//! Shows the clients of the [story](crate::app::stage::story), in which the cluster runs an auction. Each [`Bidder`]
//! writes bids, and has [receipts](crate::app::stage::cluster::view::clients::Receipt): labels that say what became of
//! them. A bid that was reported as saved, but is now lost or unavailable, is a *broken promise*.
//!
//! The simulation appends a bid instantly, without a message. This file adds an arrow for the [`BID_LATENCY_US`] before
//! that event, and one for the answer after the commit.

use super::names::{bidder_name, node_name, price};
use crate::app::stage::cluster::view::clients::{NamedClient, RECEIPT_LINES_MAX, Receipt, ReceiptState};
use crate::app::stage::cluster::view::messages::{ArrowText, Flight, MessageStyle};
use crate::app::stage::cluster::view::scene::NO_TERM;
use crate::explain::leaders;
use crate::label;
use crate::lesson::StoryPlace;
use crate::lesson::story::{self, BID_LATENCY_US, Bid, Bidder, Flaw, Status, Vocabulary, bids, is_saved, receipts};
use crate::order::Order;
use crate::raft::{ReplicaId, Traffic};
use crate::report::rpc::Sign;
use crate::session::Session;
use crate::sim::{Sim, TraceEventKind, client_id};

pub fn reachable_leaders(sim: &Sim, bidder: Bidder) -> impl Iterator<Item = ReplicaId> {
    leaders(sim).map(|(id, _)| id).filter(move |&id| bidder.reaches(id, sim.groups()))
}

fn receipt(story::Receipt { bid, status }: story::Receipt, vocabulary: Vocabulary) -> Receipt {
    let price = price(bid.value);
    let lowercase_name = |id| node_name(id, vocabulary).to_lowercase();
    let broken_promise =
        |reason| (vec![label!("story-promised", price = price.as_str()), reason], ReceiptState::Broken);
    let (lines, state) = match status {
        Status::Waiting => (vec![label!("story-waiting", price = price.as_str())], ReceiptState::Pending),
        Status::Unanswered => (vec![label!("story-unanswered", price = price.as_str())], ReceiptState::Pending),
        Status::Saved => (vec![label!("story-saved", value = price.as_str())], ReceiptState::Saved),
        Status::Unavailable => broken_promise(label!("story-unavailable")),
        Status::MissingOn(id) | Status::ReplacedOn(id) => {
            broken_promise(label!("story-missing", who = lowercase_name(id)))
        }
    };
    Receipt { lines, state }
}

/// A label that says why a bidder cannot simply bid: it reaches no leader, or several.
pub fn bidding_obstacle(session: &Session, bidder: Bidder, vocabulary: Vocabulary) -> Option<Receipt> {
    let text = match (reachable_leaders(session.sim(), bidder).count(), vocabulary) {
        (0, Vocabulary::Server) => label!("story-cannot-bid"),
        (0, _) if vocabulary < Vocabulary::Roles => label!("story-no-primary"),
        (0, _) => label!("story-no-leader"),
        (2.., _) if Flaw::TwoLeaders.holds(session) => label!("story-which-leader"),
        _ => return None,
    };
    Some(Receipt { lines: vec![text], state: ReceiptState::Pending })
}

/// As many receipts as fit, in their order. Broken promises take precedence, and then the latest.
fn most_important_receipts(receipts: Vec<Receipt>) -> Vec<Receipt> {
    let mut ranked_receipts: Vec<_> = receipts.into_iter().enumerate().rev().collect();
    ranked_receipts.order_by_key(|(_, receipt)| receipt.state != ReceiptState::Broken);
    let mut free_lines = RECEIPT_LINES_MAX;
    // Keep each receipt that still fits, and deduct its lines.
    ranked_receipts.retain(|(_, receipt)| {
        free_lines.checked_sub(receipt.lines.len()).map(|remaining_lines| free_lines = remaining_lines).is_some()
    });
    ranked_receipts.order_by_key(|&(index, _)| index);
    ranked_receipts.into_iter().map(|(_, receipt)| receipt).collect()
}

/// Shows the client's latest pending receipt as a failure, for a run in which no answer will ever come.
pub fn mark_endless_wait(client: &mut NamedClient) {
    let mut receipts = std::mem::take(&mut client.receipts);
    if let Some(pending_receipt) = receipts.iter_mut().rfind(|receipt| receipt.state == ReceiptState::Pending) {
        pending_receipt.lines.push(label!("story-bidding-stopped"));
        pending_receipt.state = ReceiptState::Broken;
    }
    client.receipts = most_important_receipts(receipts);
}

pub fn named_bidder(session: &Session, bidder: Bidder, story_place: StoryPlace<'_>) -> NamedClient {
    let vocabulary = story_place.clip.vocabulary;
    // The viewer of the tour places no bids, so the obstacle would only distract from the election.
    let obstacle = bidding_obstacle(session, bidder, vocabulary).filter(|_| !story_place.story.is_tour());
    let bidder_receipts = receipts(session).into_iter().filter(|receipt| receipt.bid.bidder == bidder);
    let labels = bidder_receipts.map(|outcome| receipt(outcome, vocabulary)).chain(obstacle);
    NamedClient {
        name: bidder_name(bidder),
        receipts: most_important_receipts(labels.collect()),
        neighbour: bidder.nearby_node(session.sim().groups()),
        is_referenced: false,
        is_selectable: false,
    }
}

/// The bids whose acknowledgement is still travelling, each with the node that committed it and the time of the commit.
fn answered_bids(session: &Session) -> Vec<(Bid, ReplicaId, u64)> {
    let past_steps = session.traces().rev().skip_while(|&(step, _)| step > session.begun());
    let events = past_steps.flat_map(|(step, trace)| trace.iter().map(move |event| (step, event)));
    let commits = events
        .take_while(|(_, event)| event.at_us + BID_LATENCY_US > session.playhead_us())
        .filter(|(_, event)| matches!(event.kind, TraceEventKind::Note(note) if note.commit().is_some()));
    let answers = commits.filter_map(|(step, event)| {
        let (sim_before, sim_after) = session.after_step(step.checked_sub(1)?).zip(session.after_step(step))?;
        // A bid is acknowledged if this very step saved it, and no partition separates its bidder from the node.
        let is_answered = move |bid: &Bid| {
            is_saved(&sim_after, bid.value)
                && !is_saved(&sim_before, bid.value)
                && bid.bidder.reaches(event.replica, sim_after.groups())
        };
        Some(bids(session).into_iter().filter(is_answered).map(|bid| (bid, event.replica, event.at_us)))
    });
    answers.flatten().collect()
}

/// The arrow of a bid, or of its acknowledgement. `says` is its visible text, and `label` is for screen readers. The
/// user cannot select it (`name`) or tamper with it (`is_touched`), and it is never a rejection.
fn flight(bid: Bid, node: ReplicaId, style: MessageStyle, sent_us: u64, vocabulary: Vocabulary) -> Flight {
    let mut endpoints = [(client_id(bid.bidder as u8), bidder_name(bid.bidder)), (node, node_name(node, vocabulary))];
    let text = if style == MessageStyle::Request {
        ArrowText::request(label!("story-arrow-bid", price = price(bid.value)))
    } else {
        endpoints.reverse();
        ArrowText::response(Sign::Yes, label!("story-arrow-saved"))
    };
    let [(from, sender_name), (to, receiver_name)] = endpoints;
    Flight {
        name: None,
        from,
        to,
        number: u32::try_from(bid.value).unwrap_or(u32::MAX),
        style,
        label: label!("story-message", name = text.summary(), from = sender_name, to = receiver_name),
        text,
        is_altered: false,
        // A bid is drawn as data.
        entries: Vec::from_iter((style == MessageStyle::Request).then_some(NO_TERM)),
        term: NO_TERM,
        flight_us: (sent_us, sent_us + BID_LATENCY_US),
        is_rejection: false,
        lost: None,
        held: None,
        is_routine: false,
        traffic: Traffic::Heartbeats,
        rpc: None,
    }
}

/// The bids and the answers in flight. A bid stays while the run is paused at its arrival, so that a static picture
/// shows it.
pub fn bid_flights(session: &Session, vocabulary: Vocabulary) -> Vec<Flight> {
    let now_us = session.playhead_us();
    let travelling_bids =
        bids(session).into_iter().filter(|bid| (now_us..=now_us + BID_LATENCY_US).contains(&bid.at_us));
    let requests = travelling_bids
        .map(|bid| flight(bid, bid.node, MessageStyle::Request, bid.at_us.saturating_sub(BID_LATENCY_US), vocabulary));
    let answers = answered_bids(session).into_iter();
    requests
        .chain(answers.map(|(bid, node, at_us)| flight(bid, node, MessageStyle::Response, at_us, vocabulary)))
        .collect()
}

/// The next time at which a bid departs or an answer arrives.
pub fn next_change_us(session: &Session) -> Option<u64> {
    let departures = bids(session).into_iter().map(|bid| bid.at_us.saturating_sub(BID_LATENCY_US));
    let arrivals = answered_bids(session).into_iter().map(|(.., at_us)| at_us + BID_LATENCY_US);
    departures.chain(arrivals).filter(|&at_us| at_us > session.playhead_us()).min()
}
