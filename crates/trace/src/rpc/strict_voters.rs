//! Finds a voter whose comparison of logs is stricter than that of §5.4.1: it rejects up-to-date candidates although it
//! has not voted. The voter's log is known from its own vote requests, so this needs a complete
//! [recording](crate#terms).

use crate::calls::{CallStage, Calls, stage_and_message};
use crate::detail::Entry;
use crate::line::{Event, EventKind, Kind};
use crate::violation::{Hint, Stall};
use raftwerk_engine::raft::ReplicaId;
use std::collections::{BTreeMap, BTreeSet};

/// A hint needs rejections in this many terms. One rejection may have another reason, such as a vote for itself that a
/// crash kept from being sent.
const TERMS_MIN: usize = 2;

#[derive(Clone, Default)]
struct Voter {
    /// The last entry according to its latest vote request, and the index of that event. `None` once its log may have
    /// changed.
    known_last_entry: Option<(Entry, usize)>,
    /// The highest term that it has seen, and the highest in which it may have led or followed a leader.
    term: u32,
    leader_term: u32,
    /// The terms in which it has campaigned or may have voted, since a leader was last elected.
    voted_terms: BTreeSet<u32>,
    /// By term, its rejections of up-to-date candidates since the last election.
    rejections: BTreeMap<u32, Rejection>,
}

/// The rejection of a candidate whose log is at least as up-to-date as the voter's.
#[derive(Clone, Copy)]
struct Rejection {
    /// The voter's own vote request, which shows its last entry, and its rejection.
    event_indexes: [usize; 2],
    candidate: ReplicaId,
    candidate_last_entry: Entry,
    voter_last_entry: Entry,
}

impl Voter {
    /// Describes its last rejection, if it has rejected up-to-date candidates in enough terms without voting for
    /// anyone.
    fn hint(&self, node: ReplicaId) -> Option<Hint> {
        let withheld_votes: Vec<_> =
            self.rejections.iter().filter(|(term, _)| !self.voted_terms.contains(term)).collect();
        let (&term, &Rejection { event_indexes, candidate, candidate_last_entry, voter_last_entry }) =
            *withheld_votes.last()?;
        let term_count = u32::try_from(withheld_votes.len()).ok().filter(|_| withheld_votes.len() >= TERMS_MIN)?;
        Some(Hint {
            node,
            events: event_indexes,
            stall: Stall::StrictVoter {
                term,
                terms: term_count,
                candidate,
                offered: candidate_last_entry,
                own: voter_last_entry,
            },
        })
    }
}

/// The voters that have withheld their vote since the last election.
pub(crate) fn strict_voters(node_count: usize, events: &[Event], calls: &Calls) -> Vec<Hint> {
    let (mut voters, mut leader_term) = (vec![Voter::default(); node_count], 0);
    for (event_index, event) in events.iter().enumerate() {
        let voter = &mut voters[event.node.index()];
        // A restart may lose entries that were not persisted.
        voter.known_last_entry.take_if(|_| event.what == EventKind::Start);
        let Some((stage, message)) = stage_and_message(event).filter(|(_, message)| message.kind != Kind::PreVote)
        else {
            continue;
        };
        let term = message.term.unwrap_or(0);
        voter.term = voter.term.max(term);
        // At the stage `Request`, this node sends a request. At `HandlerEnd`, it sends its response to one.
        match (stage, message.kind) {
            (CallStage::Request, Kind::Vote) => {
                voter.voted_terms.insert(term);
                // A delayed request is outdated if the node has since had a leader in that term or a later one.
                voter.known_last_entry =
                    Entry::named_by(message).filter(|_| term > voter.leader_term).zip(Some(event_index));
            }
            (CallStage::HandlerEnd, Kind::Vote) => {
                let Some((_, request)) = calls.request(events, event_index) else { continue };
                let term = request.term.unwrap_or(0);
                if message.ok != Some(false) {
                    voter.voted_terms.insert(term);
                } else if let Some((candidate_last_entry, (voter_last_entry, own_request_index))) =
                    Entry::named_by(request).zip(voter.known_last_entry)
                    && candidate_last_entry >= voter_last_entry
                    && term == voter.term
                {
                    let rejection = Rejection {
                        event_indexes: [own_request_index, event_index],
                        candidate: request.from,
                        candidate_last_entry,
                        voter_last_entry,
                    };
                    voter.rejections.insert(term, rejection);
                }
            }
            (_, Kind::Vote) | (CallStage::Response | CallStage::HandlerStart, _) => {}
            (CallStage::HandlerEnd, _) if message.ok == Some(false) => {}
            // The node leads, or has accepted a leader's request, so its log may have changed.
            (CallStage::Request | CallStage::HandlerEnd, _) => {
                (voter.known_last_entry, voter.leader_term) = (None, voter.term);
                // A new leader was elected, so the earlier rejections did no lasting harm.
                if stage == CallStage::Request && term > leader_term {
                    leader_term = term;
                    for voter in &mut voters {
                        voter.rejections.clear();
                        voter.voted_terms.retain(|&voted_term| voted_term >= term);
                    }
                }
            }
        }
    }
    (0..).map(ReplicaId).zip(&voters).filter_map(|(node, voter)| voter.hint(node)).collect()
}
