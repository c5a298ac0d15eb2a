//! Recognises the log entries that a client's retry has created. Such an entry has the same value as an earlier one,
//! so the page must say which of the two it means.

use crate::sim::{ClientRequest, Sim};

/// Whether the entry with this offset and term repeats a write that a leader had already appended.
pub fn is_retry(sim: &Sim, offset: u64, term: u32) -> bool {
    // A client that has never been in doubt has only followed redirects. A second entry then comes from a request that
    // the network has duplicated.
    let was_retried = |request: &&ClientRequest| request.attempts > 1 && request.is_doubtful;
    let retried_requests = sim.clients().iter().flat_map(|client| client.requests()).filter(was_retried);
    retried_requests
        .flat_map(|request| request.taken.iter().skip(1))
        .any(|entry| entry.offset == offset && entry.epoch == term)
}
