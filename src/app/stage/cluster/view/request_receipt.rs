//! What a client of the sandbox shows about one of its requests.

use super::lines::line_width;
use crate::label;
use crate::raft::ReplicaId;
use crate::sim::{ClientRequest, Outcome};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequestStatus {
    /// It is behind an earlier request of a client that retries.
    Queued,
    Waiting,
    Retrying,
    Saved,
    /// It was saved, after an attempt whose outcome the client never learned.
    SavedByRetry,
    Answered,
    /// A read has found that its key has no value.
    NoValue,
    /// A read has returned another value than the one that was committed when it began.
    Stale,
    NoAnswer,
    Rejected,
}

impl RequestStatus {
    pub(super) const fn of_request(request: &ClientRequest) -> Self {
        match request.outcome {
            Outcome::Asked if request.attempts > 1 => Self::Retrying,
            Outcome::Waits => Self::Queued,
            Outcome::Asked => Self::Waiting,
            Outcome::Acknowledged { .. } if request.is_doubtful => Self::SavedByRetry,
            Outcome::Acknowledged { .. } => Self::Saved,
            Outcome::Refused => Self::Rejected,
            Outcome::Unknown => Self::NoAnswer,
        }
    }

    pub fn text(self) -> String {
        label!(match self {
            Self::Queued => "client-queued",
            Self::Waiting => "client-caption-waiting",
            Self::Retrying => "client-caption-retrying",
            Self::Saved => "client-caption-saved",
            Self::SavedByRetry => "client-caption-saved-by-retry",
            Self::Answered => "client-caption-answered",
            Self::NoValue => "client-caption-no-value",
            Self::Stale => "client-caption-stale",
            Self::NoAnswer => "client-caption-no-answer",
            Self::Rejected => "client-rejected",
        })
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RequestReceipt {
    /// Counted from 0. The toolbar's requests belong to the first client.
    pub client: u8,
    /// Such as `x = 2` or `read x`.
    pub request: String,
    pub status: RequestStatus,
    /// The node that took the request directly.
    pub node: Option<ReplicaId>,
    /// Whether it is a write that has just been handed over.
    pub is_new: bool,
    pub is_read: bool,
}

impl RequestReceipt {
    /// The width of its two lines, in units of the font size.
    pub fn width(&self) -> f64 {
        line_width(&self.request).max(line_width(&self.status.text()))
    }

    pub fn text(&self) -> String {
        label!("receipt-line", asked = self.request.as_str(), answer = self.status.text())
    }
}
