//! A problem that a server logs without a change of leader, such as a peer that it cannot reach.
//! [`problem_reports`](crate::problem_reports) collects them, and the report shows them as hints.

use crate::clock::Clock;
use crate::format::Format;
use crate::timestamp::Stamp;
use serde::{Deserialize, Serialize};

/// The kind of a problem. It determines the meaning of `subject` and `detail` in a [`ProblemReport`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Problem {
    /// Requests to the subject fail. The detail is the last error.
    UnreachablePeer,
    /// The node rejects the subject as a candidate. The detail is the reason.
    RejectedCandidate,
    /// The node gets requests for the subject, which is another voter key. The detail is its own key.
    WrongVoterKey,
    /// Writes to the node's disk take a second or more. There is no subject or detail.
    SlowDisk,
    /// The leader sends heartbeats late. There is no subject or detail.
    LateHeartbeat,
}

/// A disk write of which a server has warned.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct SlowWrite {
    pub duration_us: u64,
    /// The line of the warning.
    pub line: u32,
    pub(crate) start: Option<Stamp>,
}

impl SlowWrite {
    /// The time at which the write began, in the same zone and form as the other times of a section with this `clock`.
    #[must_use]
    pub fn start_time(&self, clock: Option<Clock>) -> Option<String> {
        self.start.map(|start| Clock::at(start, clock).time(0))
    }
}

/// The lines of one node about one problem.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ProblemReport {
    pub problem: Problem,
    /// The product, such as `Vault` or `Kafka`.
    pub system: String,
    /// Kafka's node id, TiKV's store, or else the line's prefix or file.
    pub node: String,
    pub subject: String,
    pub detail: String,
    pub count: u32,
    /// The first and the last line.
    pub lines: [u32; 2],
    /// Only a slow disk has one.
    pub slowest_write: Option<SlowWrite>,
    pub(crate) format: Format,
    pub(crate) time: Option<Stamp>,
}

impl ProblemReport {
    /// Whether both are about the same problem. An unreachable peer is one problem even if its errors differ.
    pub(crate) fn is_same_problem(&self, other: &Self) -> bool {
        (self.problem, self.format, &self.node, &self.subject)
            == (other.problem, other.format, &other.node, &other.subject)
            && (self.problem == Problem::UnreachablePeer || self.detail == other.detail)
    }
}
