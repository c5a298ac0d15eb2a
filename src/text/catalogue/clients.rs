//! Describes a client and its requests: what the client knows of each, and what really became of it.

use crate::label;
use crate::sim::{ClientState, Outcome, RequestResult};
use crate::text::Phrases;

impl Phrases {
    /// The client's last write and its outcome, as far as the client knows.
    pub fn client_status(self, last_write: Option<(String, Outcome)>) -> String {
        let Some((write, outcome)) = last_write else { return self.label("client-idle").into() };
        match outcome {
            Outcome::Waits | Outcome::Asked => label!(for self, "client-write-pending", write),
            Outcome::Acknowledged { .. } => label!(for self, "client-write-committed", write),
            Outcome::Refused => label!(for self, "client-write-rejected", write),
            Outcome::Unknown => label!(for self, "client-write-unknown", write),
        }
    }

    /// The fields of a client: its known state and its settings.
    pub fn client_fields(self, state: &ClientState) -> Vec<(&'static str, String)> {
        let (tally, options) = (state.tally(), state.options());
        vec![
            (self.label("client-assumed-leader"), self.who(state.assumed_leader()).plain(&[])),
            (self.label("client-acknowledged"), tally.acknowledged.to_string()),
            (self.label("client-rejected"), tally.refused.to_string()),
            (self.label("client-unknown"), tally.unknown.to_string()),
            (self.label("client-request-timeout"), format!("{} ms", options.timeout_ms)),
            (self.label("client-max-attempts"), options.attempts.to_string()),
        ]
    }

    /// The outcome of a request, as its client knows it.
    pub fn request_outcome(self, outcome: Outcome) -> String {
        match outcome {
            Outcome::Waits => self.label("client-queued").into(),
            Outcome::Asked => self.label("client-no-response-yet").into(),
            Outcome::Acknowledged { offset } => {
                label!(for self, "result-committed", offset = self.index(offset))
            }
            Outcome::Refused => self.label("client-rejected").into(),
            Outcome::Unknown => self.label("client-unknown").into(),
        }
    }

    /// What really became of a request, whatever its client knows.
    pub fn request_result(self, result: RequestResult, offset: u64) -> String {
        let outcome = match result {
            RequestResult::Committed => self.label("client-committed"),
            RequestResult::Overwritten => self.label("client-overwritten"),
            RequestResult::Lost => self.label("client-lost"),
            RequestResult::Open => self.label("client-pending"),
        };
        label!(for self, "client-outcome-at", outcome, index = self.terminology().number(offset))
    }

    /// Reports how many nodes store an entry.
    pub fn stored_on(self, count: u32) -> String {
        label!(for self, "view-on-nodes", count)
    }
}
