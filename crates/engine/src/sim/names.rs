//! Formats the names of simulation events, such as `link 2>3 #17` for the delivery of the 17th message from node 2 to
//! node 3. [`EventName`] has an example of each kind. The names count nodes and clients from 1, whereas their ids count
//! from 0.
//!
//! Users of the JavaScript package look events up by these names, so the names are stable and never translated.

use super::clients::{ClientTimer, client_number};
use super::command::{EventName, FlightName};
use crate::raft::{ReplicaId, Timer, TimerKind};
use std::fmt;

impl fmt::Display for EventName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Self::Delivery { from, to, number, is_copy } => {
                write!(f, "link {}>{} #{number}{}", Endpoint(from), Endpoint(to), if is_copy { " copy" } else { "" })
            }
            Self::Timer { replica, timer: Timer { kind, peer }, number } => {
                write!(f, "timer {replica} {}", timer_label(kind))?;
                if let Some(peer) = peer {
                    write!(f, " for node {peer}")?;
                }
                write!(f, " #{number}")
            }
            Self::Task { replica, number } => write!(f, "task {replica} #{number}"),
            Self::Client { client, timer, number } => {
                write!(f, "client {} {} #{number}", client + 1, client_timer_label(timer))
            }
        }
    }
}

impl From<FlightName> for EventName {
    fn from((from, to, number, is_copy): FlightName) -> Self {
        Self::Delivery { from, to, number, is_copy }
    }
}

/// Formats an endpoint of a link: a replica's number, or `c` and a client's number.
struct Endpoint(ReplicaId);

impl fmt::Display for Endpoint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match client_number(self.0) {
            Some(client) => write!(f, "c{}", client + 1),
            None => self.0.fmt(f),
        }
    }
}

const fn timer_label(kind: TimerKind) -> &'static str {
    match kind {
        TimerKind::Election => "election timeout",
        TimerKind::Fetch => "fetch timeout",
        TimerKind::CheckQuorum => "check-quorum timeout",
        TimerKind::BeginQuorumEpoch => "BeginQuorumEpoch round",
        TimerKind::Request => "request timeout",
        TimerKind::RetryBackoff => "retry backoff",
        TimerKind::LongPoll => "parked fetch timeout",
        TimerKind::Shutdown => "shutdown timeout",
        TimerKind::Linger => "linger",
        TimerKind::Heartbeat => "heartbeat",
        TimerKind::UpdateVoter => "UpdateVoter period",
        TimerKind::VoterChange => "voter change timeout",
        TimerKind::Transfer => "transfer timeout",
        TimerKind::CatchUp => "catch-up timeout",
    }
}

const fn client_timer_label(timer: ClientTimer) -> &'static str {
    match timer {
        ClientTimer::Timeout => "timeout",
        ClientTimer::Retry => "retry",
        ClientTimer::Next => "next request",
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::client_id;

    #[test]
    fn event_names_are_stable() {
        let (one, three) = (ReplicaId(0), ReplicaId(2));
        let timer = |kind, peer| EventName::Timer { replica: three, timer: Timer { kind, peer }, number: 4 };
        for (event, name) in [
            (EventName::from((one, three, 17, false)), "link 1>3 #17"),
            (EventName::from((client_id(1), three, 2, true)), "link c2>3 #2 copy"),
            (timer(TimerKind::Election, None), "timer 3 election timeout #4"),
            (timer(TimerKind::Request, Some(one)), "timer 3 request timeout for node 1 #4"),
            (EventName::Task { replica: three, number: 9 }, "task 3 #9"),
            (EventName::Client { client: 0, timer: ClientTimer::Next, number: 5 }, "client 1 next request #5"),
        ] {
            assert_eq!(event.to_string(), name);
        }
    }
}
