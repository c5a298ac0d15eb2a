//! Collects the messages that the cluster view draws as arrows. Each becomes a [`Flight`], whether it is still
//! travelling, was lost by the network, or has just been dropped by the user.

use crate::app::common::view::consistency_check::ConsistencyCheck;
use crate::label;
use crate::order::Order;
use crate::raft::{AnyKind, MessageSummary, ReplicaId, RequestPurpose, Rpc, Traffic, Verdict};
use crate::report::rpc::{MessageId, MessageName, MessageNamer, ReplyOutcome, Sign, accessible_name, carried_entries};
use crate::session::Session;
use crate::sim::{Command, FlightName, Placed, TraceEventKind};
use std::rc::Rc;

/// The style in which a message is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageStyle {
    /// A request, drawn solid.
    Request,
    /// A reply, drawn dashed.
    Response,
    /// A heartbeat.
    Heartbeat,
    /// A reply that reports nothing new.
    HeartbeatResponse,
}

/// The words from which an arrow's label is made.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ArrowText {
    /// The RPC, or a client's request. It is empty for a response in the story, which has not introduced RPCs yet.
    pub name: String,
    /// Whether the label may name the message's term.
    pub has_term: bool,
    pub outcome: Option<ReplyOutcome>,
}

impl ArrowText {
    pub fn request(name: String) -> Self {
        Self { name, ..Self::default() }
    }

    pub fn response(sign: Sign, words: String) -> Self {
        Self { outcome: Some(ReplyOutcome::new(sign, words)), ..Self::default() }
    }

    /// A response by its outcome, and a request by its name.
    pub fn summary(&self) -> String {
        self.outcome.as_ref().map_or_else(|| self.name.clone(), ToString::to_string)
    }
}

impl From<&MessageName> for ArrowText {
    fn from(name: &MessageName) -> Self {
        Self { name: name.name.clone(), has_term: name.has_term, outcome: name.outcome.clone() }
    }
}

/// A message between two nodes, or between a client and a node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Flight {
    /// The key by which it is selected: sender, receiver, number, and whether it is a duplicate. A lost message has
    /// none.
    pub name: Option<FlightName>,
    pub from: ReplicaId,
    pub to: ReplicaId,
    /// Its number on the link.
    pub number: u32,
    pub style: MessageStyle,
    pub text: ArrowText,
    /// Its accessible name.
    pub label: String,
    /// Whether an action delayed it, swapped it with another message, or created it as a duplicate.
    pub is_altered: bool,
    /// The terms of the entries that it carries.
    pub entries: Vec<u32>,
    /// The term in the message.
    pub term: u32,
    /// When it was sent and when it arrives, in global microseconds.
    pub flight_us: (u64, u64),
    /// Whether it is a rejection.
    pub is_rejection: bool,
    /// `None` unless the message is lost. If an action dropped it, the inner value is its progress at that time, in
    /// thousandths.
    pub lost: Option<Option<u16>>,
    /// If the message is held, its progress at the time of the hold, in thousandths.
    pub held: Option<u16>,
    /// Whether it is routine traffic of a healthy cluster, such as a heartbeat.
    pub is_routine: bool,
    /// Its category in the message filter.
    pub traffic: Traffic,
    /// `None` for a client's message, and in a story that has not introduced RPCs yet.
    pub rpc: Option<Rpc>,
}

impl Flight {
    pub(crate) const fn id(&self) -> MessageId {
        (self.from, self.to, self.number)
    }

    /// Whether it requests, grants or refuses a vote or a pre-vote.
    pub(crate) fn is_about_vote(&self) -> bool {
        // The message filter counts a leadership transfer among the votes.
        self.traffic == Traffic::Votes && self.rpc.is_none_or(Rpc::is_vote)
    }

    pub(crate) fn carries_snapshot(&self) -> bool {
        let rpc = if self.style == MessageStyle::Request { Rpc::InstallSnapshot } else { Rpc::FetchSnapshot };
        self.rpc == Some(rpc) && !self.is_rejection
    }

    /// Whether it is a request that tells its receiver something, rather than asking for something.
    pub(crate) fn is_announcement(&self) -> bool {
        self.style == MessageStyle::Request && self.rpc.map(Rpc::purpose) == Some(RequestPurpose::Announcement)
    }

    /// The progress of the message at a time, from 0 to 1.
    #[must_use]
    #[expect(clippy::cast_precision_loss, reason = "a picture needs no more than 52 bits")]
    pub fn gone(&self, at_us: u64) -> f64 {
        if let Some(thousandths) = self.held {
            return f64::from(thousandths) / 1_000.0;
        }
        let (sent_us, arrives_us) = self.flight_us;
        if self.lost.is_some() && at_us >= arrives_us {
            return 1.0;
        }
        let duration_us = arrives_us.saturating_sub(sent_us).max(1) as f64;
        (at_us.saturating_sub(sent_us) as f64 / duration_us).min(1.0)
    }
}

fn message_style(summary: &MessageSummary<AnyKind>) -> MessageStyle {
    let is_heartbeat_traffic = summary.traffic() == Traffic::Heartbeats;
    match summary.verdict {
        Verdict::Request if is_heartbeat_traffic && summary.kind.rpc() == Some(Rpc::AppendEntries) => {
            MessageStyle::Heartbeat
        }
        Verdict::Request => MessageStyle::Request,
        Verdict::Acknowledged if is_heartbeat_traffic => MessageStyle::HeartbeatResponse,
        _ => MessageStyle::Response,
    }
}

/// A message with only what its summary says. The caller adds its name, its entries, and whether it is lost or held.
pub(crate) fn basic_flight(
    name: &MessageName,
    (from, to): (ReplicaId, ReplicaId),
    number: u32,
    summary: &MessageSummary<AnyKind>,
    flight_us: (u64, u64),
) -> Flight {
    Flight {
        name: None,
        from,
        to,
        number,
        style: message_style(summary),
        text: name.into(),
        entries: Vec::new(),
        term: summary.epoch,
        flight_us,
        is_rejection: summary.verdict == Verdict::Refused,
        lost: None,
        is_altered: false,
        label: String::new(),
        held: None,
        is_routine: summary.traffic() == Traffic::Heartbeats,
        traffic: summary.traffic(),
        rpc: name.rpc,
    }
}

/// The number of recent actions that are searched for changes to a message.
const RECENT_ACTIONS_MAX: usize = 30;

/// Whether a recent action delayed a message, swapped it with another one, or created it as a duplicate.
fn was_manipulated(session: &Session, flight_name: FlightName) -> bool {
    session.commands().iter().rev().take(RECENT_ACTIONS_MAX).any(|action| match action.command {
        Command::Delay { from, to, number, is_copy, .. } => (from, to, number, is_copy) == flight_name,
        Command::Duplicate { from, to, number, .. } => (from, to, number, true) == flight_name,
        Command::Swap { one, other } => [one, other].contains(&flight_name),
        _ => false,
    })
}

/// The messages that an action has just dropped. They stay until the next event that is not a drop or a new wall, but
/// no longer than until they would have arrived.
fn dropped_flights(session: &Session) -> impl Iterator<Item = Flight> {
    let now_us = session.playhead_us();
    let past_actions = session.commands().iter().rev().skip_while(|action| action.step >= session.position());
    // Walk back through the actions and the steps together: past a new wall, and then over the drops.
    let latest_actions =
        past_actions.zip((0..session.position()).rev()).take_while(|(action, step)| action.step == *step);
    let latest_drops = latest_actions
        .skip_while(|(action, _)| {
            matches!(action.command, Command::Partition { .. } | Command::SetCut { is_cut: true, .. })
        })
        .take_while(|(action, _)| matches!(action.command, Command::Drop { .. }));
    let flights = latest_drops.take(RECENT_ACTIONS_MAX).filter_map(|(action, _)| dropped_flight(session, action));
    flights.filter(move |&Flight { flight_us: (_, arrives_us), .. }| arrives_us > now_us)
}

/// The message that an action has dropped, if it is a drop.
pub(super) fn dropped_flight(session: &Session, action: &Placed) -> Option<Flight> {
    let Command::Drop { from, to, number, is_copy: false } = action.command else { return None };
    // The simulator no longer has the message, so it is rebuilt from the event that sent it.
    let times_and_summary = session.sent().find_map(|event| match event.kind {
        TraceEventKind::Sent { to: receiver, number: sent_number, at_us, summary, .. }
            if (event.replica, receiver, sent_number) == (from, to, number) =>
        {
            Some((event.at_us, at_us, summary))
        }
        _ => None,
    });
    let (sent_us, arrives_us, summary) = times_and_summary?;
    let thousandths = action.at_us.saturating_sub(sent_us) * 1_000 / arrives_us.saturating_sub(sent_us).max(1);
    let ends_at_wall = session.sim().is_blocked(from, to);
    let lost_progress = Some((!ends_at_wall).then(|| u16::try_from(thousandths).unwrap_or(1_000)));
    let name = MessageNamer::since(session, sent_us).name_summary((from, to, number), &summary);
    Some(Flight { lost: lost_progress, ..basic_flight(&name, (from, to), number, &summary, (sent_us, arrives_us)) })
}

/// All messages in the cluster view, in order of arrival.
pub(crate) fn flights(session: &Session) -> Vec<Rc<Flight>> {
    let sim = session.sim();
    let namer = MessageNamer::in_flight(session);
    let mut flights: Vec<Flight> = sim
        .flights()
        .map(|(key, flight)| {
            let summary = flight.message.summary();
            // `paused_arrival_us` is when a message reached a paused node. While it waits there, it is drawn as having arrived.
            let arrives_us = flight.paused_arrival_us.unwrap_or(key.at_us);
            // How far a held message had come, in thousandths of its latency.
            let held_progress = flight.held.map(|(held_since_us, remaining_us)| {
                let flown_us = held_since_us.saturating_sub(flight.sent_us);
                u16::try_from(flown_us * 1_000 / (flown_us + remaining_us).max(1)).unwrap_or(1_000)
            });
            let name = namer.name_message((key.from, key.to, key.number), &flight.message);
            let mut base_flight =
                basic_flight(&name, (key.from, key.to), key.number, &summary, (flight.sent_us, arrives_us));
            // A rejection by the log consistency check names the index that did not match, counted from 1.
            let is_rejection = base_flight.is_rejection;
            if is_rejection && let Some(check) = ConsistencyCheck::of(sim, key.from, key.to, &flight.message) {
                let words = label!("arrow-no-match", index = check.offset + 1);
                base_flight.text.outcome = Some(ReplyOutcome::new(Sign::No, words));
            }
            let flight_name = (key.from, key.to, key.number, key.is_copy);
            let is_manipulated = was_manipulated(session, flight_name);
            let records = carried_entries(&flight.message, key.from);
            let entry_terms = records.iter().flat_map(|records| records.entries()).map(|entry| entry.epoch).collect();
            let label = accessible_name(session, &name, key.from, key.to);
            Flight {
                name: Some(flight_name),
                is_altered: is_manipulated,
                label,
                held: held_progress,
                entries: entry_terms,
                ..base_flight
            }
        })
        .collect();
    // The messages that the network has lost are drawn until they would have arrived.
    for lost_message in session.lost() {
        if let TraceEventKind::Sent { to, number, at_us, summary, .. } = lost_message.sent.kind {
            let name = namer.name_summary((lost_message.sent.replica, to, number), &summary);
            let base_flight = basic_flight(
                &name,
                (lost_message.sent.replica, to),
                number,
                &summary,
                (lost_message.sent.at_us, at_us),
            );
            flights.push(Flight { lost: Some(None), ..base_flight });
        }
    }
    flights.extend(dropped_flights(session));
    flights.order_by_key(|flight| {
        // A lost message has no name, and a duplicate follows its original.
        (flight.flight_us.1, flight.from, flight.to, flight.number, flight.name.map(|(.., is_copy)| is_copy))
    });
    flights.into_iter().map(Rc::new).collect()
}
