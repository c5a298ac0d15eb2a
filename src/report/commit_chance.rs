//! Decides whether an uncommitted entry can still be committed. "Possible" means that a simulated continuation of the
//! run commits it. "Never" means that no *holder*, a node with the entry in its log, can be elected.

use crate::explain::dead_end::blocking_voters;
use crate::explain::{committed_entry, entry_on, holders, is_running, is_same_entry, is_superseded, stored_log};
use crate::order::Order;
use crate::raft::{Entry, Log, ReplicaId, ReplicaSet};
use crate::session::Session;
use crate::text::{Phrases, Sentence};
use crate::tr;
use std::cell::OnceCell;
use std::cmp::Reverse;

/// The number of holders that are tried as the leader.
const ATTEMPTS_MAX: usize = 2;

#[derive(Clone, Copy)]
pub enum Chance {
    /// The entry commits if `leader` leads. With `needs_repairs`, the continuation restarts nodes or restores links.
    Possible { leader: ReplicaId, needs_repairs: bool },
    /// These voters have more up-to-date logs than every holder, and no holder can win without them.
    Never(ReplicaSet),
    /// No continuation that was tried commits the entry, but nothing rules it out either.
    Undetermined,
}

impl Chance {
    /// The verdict as a sentence about `entry_count` consecutive entries.
    pub fn describe(self, phrases: Phrases, entry_count: u64) -> Sentence {
        match self {
            Self::Possible { leader, needs_repairs } => {
                let message_id = if needs_repairs { "answer-can-commit-repaired" } else { "answer-can-commit" };
                tr!(for phrases, message_id, count = entry_count, leader = phrases.who(leader))
            }
            Self::Never(voters_ahead) => {
                tr!(for phrases, "answer-never-commits", count = entry_count, nodes = phrases.nodes(voters_ahead))
                    .by("Raft §5.4.1")
            }
            Self::Undetermined => tr!(for phrases, "answer-commit-undetermined", count = entry_count),
        }
    }
}

/// Computes the chances of entries in one state. It simulates at most one continuation for each node, and reuses it for
/// all entries.
pub struct Chances<'a> {
    session: &'a Session,
    /// For each node, a continuation of the run in which it leads and commits its whole log, if one is found.
    continuations: Vec<OnceCell<Option<Session>>>,
}

impl<'a> Chances<'a> {
    pub fn new(session: &'a Session) -> Self {
        Self { session, continuations: session.sim().ids().map(|_| OnceCell::new()).collect() }
    }

    /// `None` if the entry, or one that conflicts with it, is committed.
    pub fn of(&self, offset: u64, entry: Entry) -> Option<Chance> {
        let sim = self.session.sim();
        if committed_entry(sim, offset).is_some() || is_superseded(sim, offset, entry) {
            return None;
        }
        if let Some(voters_ahead) = blocking_voters(sim, offset, entry) {
            return Some(Chance::Never(voters_ahead));
        }
        let mut ranked_holders: Vec<_> = holders(sim, offset, entry).iter().collect();
        let leader = sim.leader().map(|(id, _)| id);
        // Try the most promising holders first: the leader, then voters, then the most up-to-date logs.
        ranked_holders.order_by_key(|&id| {
            Reverse((leader == Some(id), sim.is_voter(id), stored_log(sim, id).map(Log::last), is_running(sim, id)))
        });
        let commits_entry = |&id: &ReplicaId| {
            let session = self.continuations[id.index()].get_or_init(|| self.session.commit_log_of(id)).as_ref();
            session
                .and_then(|session| entry_on(session.sim(), id, offset))
                .is_some_and(|final_entry| is_same_entry(final_entry, entry))
        };
        // The network is *whole* if it has no partition and no cut link.
        let needs_repairs = !sim.is_whole() || !sim.ids().all(|id| is_running(sim, id));
        let committing_leader = ranked_holders.into_iter().take(ATTEMPTS_MAX).find(commits_entry);
        Some(committing_leader.map_or(Chance::Undetermined, |leader| Chance::Possible { leader, needs_repairs }))
    }
}
