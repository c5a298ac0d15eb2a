//! The data of the sequence diagram of version 1.0, [kept for compatibility](super). Each node has a [`Lane`], and each
//! message is a [`Line`] between two lanes. Lines end at the scheduled arrival times instead of the actual ones.

use crate::app::common::view::message_filter::{TrafficKinds, is_routine_traffic, kind};
use crate::app::common::view::rpc::MessageId;
use crate::app::common::view::wording;
use crate::app::panels::inspector::view::causes::{Part, Thread};
use crate::raft::{ReplicaId, RoleKind, Verdict};
use crate::session::Session;
use crate::sim::{MarkKind, SendOutcome, TraceEvent, TraceEventKind, client_id, client_number};

/// The maximum number of messages that are drawn.
const LINES_MAX: usize = 600;

/// A part of a lane in which the node keeps its role and its term.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stretch {
    /// The start and end, in global microseconds.
    pub span_us: (u64, u64),
    /// The role; `None` while the node is down.
    pub role: Option<RoleKind>,
    pub term: u32,
}

/// The lifeline of a node or a client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lane {
    pub id: ReplicaId,
    /// Its short name.
    pub name: String,
    /// The node's successive roles and terms.
    pub stretches: Vec<Stretch>,
}

/// A message, drawn from the lane of its sender to that of its receiver.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Line {
    pub id: MessageId,
    /// The lane of the sender and the lane of the receiver.
    pub rows: (usize, usize),
    /// When it was sent, and when it arrives or would have arrived, in global microseconds.
    pub flight_us: (u64, u64),
    pub term: u32,
    pub is_answer: bool,
    pub is_lost: bool,
    /// Whether it is routine traffic of a healthy cluster.
    pub is_quiet: bool,
    /// Its role in the causal chain of the selected message.
    pub part: Option<Part>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Lanes {
    /// The lanes of the nodes, then those of the clients.
    pub lanes: Vec<Lane>,
    pub lines: Vec<Line>,
    /// The visible time range, in global microseconds.
    pub span_us: (u64, u64),
    /// The interval between ticks of the time axis, in global microseconds.
    pub every_us: u64,
    /// The current time, in global microseconds.
    pub now_us: u64,
    /// Whether a message is selected. Messages outside its causal chain are then dimmed.
    pub has_thread: bool,
}

/// Builds the sequence diagram around the current time. It covers `length_us`, four fifths of it in the past. If that
/// is `None`, it covers the whole run, and at least one second.
#[must_use]
pub fn lanes(
    session: &Session,
    length_us: Option<u64>,
    hidden_kinds: TrafficKinds,
    selected_message: Option<MessageId>,
) -> Lanes {
    let sim = session.sim();
    let now_us = session.playhead_us();
    let span_us = match length_us {
        None => (0, session.known_us().max(1_000_000)),
        Some(length_us) => {
            let to_us = (now_us + length_us / 5).max(length_us);
            (to_us - length_us, to_us)
        }
    };
    let client_ids = (0..sim.clients().len()).filter_map(|client| u8::try_from(client).ok()).map(client_id);
    let empty_lane = |id: ReplicaId| Lane { id, name: wording::short_node_name(session, id), stretches: Vec::new() };
    let mut lanes: Vec<Lane> = sim.ids().chain(client_ids).map(empty_lane).collect();
    add_role_periods(session, &mut lanes, span_us);
    let causal_chain =
        selected_message.map_or_else(Thread::default, |selected_message| Thread::of(session, selected_message));
    let row_of = |id: ReplicaId| client_number(id).map_or(id.index(), |client| usize::from(sim.replicas() + client));
    let line = |event: &TraceEvent| match event.what {
        TraceEventKind::Sent { to, number, at_us, fate: outcome, summary }
            if at_us >= span_us.0 && !hidden_kinds.has(kind(&summary)) =>
        {
            Some(Line {
                id: (event.replica, to, number),
                rows: (row_of(event.replica), row_of(to)),
                flight_us: (event.at_us, at_us),
                term: summary.epoch,
                is_answer: summary.verdict != Verdict::REQUEST,
                is_lost: matches!(outcome, SendOutcome::Lost | SendOutcome::Cut),
                is_quiet: is_routine_traffic(&summary),
                part: causal_chain.part((event.replica, to, number)),
            })
        }
        _ => None,
    };
    let lines: Vec<Line> = session.sent().filter_map(line).filter(|line| line.rows.0 != line.rows.1).collect();
    Lanes {
        lines: lines[lines.len().saturating_sub(LINES_MAX)..].to_vec(),
        every_us: tick_interval_us(span_us.1 - span_us.0),
        has_thread: causal_chain.pinned.is_some(),
        lanes,
        span_us,
        now_us,
    }
}

/// Fills each lane with the roles that its node has had. The current role lasts until the next event.
fn add_role_periods(session: &Session, lanes: &mut [Lane], span_us: (u64, u64)) {
    let node_count = usize::from(session.sim().replicas());
    let mut current_periods: Vec<Stretch> =
        vec![Stretch { span_us: (0, 0), role: Some(RoleKind::Unattached), term: 0 }; node_count];
    let mut end_period = |row: usize, period: &Stretch, at_us: u64| {
        let (from_us, to_us) = (period.span_us.0.max(span_us.0), at_us.min(span_us.1));
        if to_us > from_us {
            lanes[row].stretches.push(Stretch { span_us: (from_us, to_us), ..*period });
        }
    };
    for mark in session.marks().iter().take_while(|mark| mark.step <= session.position()) {
        let row = mark.replica.index();
        let Some(period) = current_periods.get_mut(row) else { continue };
        let (role, term) = match mark.what {
            MarkKind::Became { role, epoch } => (Some(role), epoch),
            MarkKind::Stopped => (None, period.term),
            MarkKind::Committed { .. } | MarkKind::Fault | MarkKind::Broken => continue,
        };
        end_period(row, period, mark.at_us);
        *period = Stretch { span_us: (mark.at_us, mark.at_us), role, term };
    }
    for (row, period) in current_periods.iter().enumerate() {
        end_period(row, period, session.next_due_us());
    }
}

/// The interval between ticks: the smallest of 100 µs, 200 µs, 500 µs, 1 ms and so on that fits at most seven times
/// into the duration.
fn tick_interval_us(length_us: u64) -> u64 {
    let round_intervals_us =
        [1, 2, 5].into_iter().flat_map(|digit| (2..10).map(move |power| digit * 10_u64.pow(power)));
    round_intervals_us.filter(|interval_us| length_us / interval_us <= 7).min().unwrap_or(length_us)
}
