//! Conditions on a run's state and past events. Lessons check them, and the page and the JavaScript package can run
//! until one holds.
//!
//! Past events are looked up in the [`Mark`]s, the list of notable events such as role changes, commits and faults. A
//! [`Jump`] names a kind of event.

use super::{Jump, Session};
use crate::explain::{Question, QuestionAnswer, ask, has_quorum, reach};
use crate::milestone::{LogEntry, Milestone};
use crate::raft::{NoteCategory, Replica, ReplicaId, ReplicaSet, RoleKind, Voters};
use crate::scenario::v1::Big;
use crate::sim::{Mark, MarkKind, RequestResult, TraceEvent, TraceEventKind, fate, notes_of};
use serde::{Deserialize, Deserializer, Serialize};

const ANY_NODE: u8 = 0;

/// A condition that can hold at a moment. Nodes count from 1, and node 0 means any node. Offsets count from 0, except that
/// the npm package takes Raft's indexes, which count from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(all(feature = "typescript", target_arch = "wasm32"), derive(tsify::Tsify))]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Condition {
    /// A node has a role.
    Role {
        #[serde(default, deserialize_with = "node_or_null")]
        node: u8,
        #[serde(with = "RoleWord")]
        #[cfg_attr(all(feature = "typescript", target_arch = "wasm32"), tsify(type = "RoleWord"))]
        role: RoleKind,
    },
    /// Exactly so many nodes lead, perhaps in different terms.
    Leaders(u32),
    /// A node could be elected now.
    CanWin {
        #[serde(default)]
        node: u8,
    },
    /// No node reaches a majority, so nobody can be elected and nothing can be committed.
    NoMajority,
    /// Exactly so many of the running voters could fail now, and the others would still be a majority.
    Spare(u32),
    /// A node knows that the entry at an offset is committed.
    Committed {
        #[serde(default)]
        node: u8,
        #[serde(deserialize_with = "number_or_text")]
        #[cfg_attr(all(feature = "typescript", target_arch = "wasm32"), tsify(type = "Whole"))]
        offset: u64,
    },
    /// Exactly so many logs have an entry at an offset.
    Copies {
        #[serde(deserialize_with = "number_or_text")]
        #[cfg_attr(all(feature = "typescript", target_arch = "wasm32"), tsify(type = "Whole"))]
        offset: u64,
        count: u32,
    },
    /// The log of a node has exactly so many entries.
    Entries {
        #[serde(default)]
        node: u8,
        #[serde(deserialize_with = "number_or_text")]
        #[cfg_attr(all(feature = "typescript", target_arch = "wasm32"), tsify(type = "Whole"))]
        count: u64,
    },
    /// The entry of a node at an offset is from a term.
    EntryTerm {
        #[serde(default)]
        node: u8,
        #[serde(deserialize_with = "number_or_text")]
        #[cfg_attr(all(feature = "typescript", target_arch = "wasm32"), tsify(type = "Whole"))]
        offset: u64,
        term: u32,
    },
    /// A write that a node took is in no log any more, or another entry was committed in its place.
    Vanished,
    /// The state machine of a node has this value for x.
    Value {
        #[serde(default)]
        node: u8,
        #[serde(deserialize_with = "number_or_text")]
        #[cfg_attr(all(feature = "typescript", target_arch = "wasm32"), tsify(type = "Whole"))]
        x: u64,
    },
    /// The term of a node is at least `from`.
    Term {
        #[serde(default)]
        node: u8,
        /// The lowest term for which this holds.
        from: u32,
    },
    /// Before the last election, the cluster had no leader for at least `from_ms`.
    Gap {
        /// The shortest time for which this holds, in milliseconds.
        #[serde(deserialize_with = "number_or_text")]
        #[cfg_attr(all(feature = "typescript", target_arch = "wasm32"), tsify(type = "Whole"))]
        from_ms: u64,
    },
    /// A safety property is broken.
    Broken,
    /// Exactly so many leaders have been elected since the step that [`Session::holds`] is given.
    Elected(u32),
    /// All nodes run, and each of them has been stopped since the step that [`Session::holds`] is given.
    Restarted,
    /// Nothing is left to do.
    NothingLeft,
    /// Such an event has happened since the step that [`Session::holds`] is given.
    Next(Jump),
    /// At most heartbeats remain: no node will change its role, term, log or commit index by itself.
    Idle,
    /// The last event has truncated the last copy of a write. Unlike with [`Vanished`](Self::Vanished), no duplicate of it
    /// survives, and no client will retry it. Files and the npm package have no name for this condition.
    #[serde(skip)]
    WriteLost,
}

/// Reads a 64-bit number that is given as a number or as decimal text.
fn number_or_text<'de, D: Deserializer<'de>>(deserializer: D) -> Result<u64, D::Error> {
    #[derive(Deserialize)]
    #[serde(untagged, expecting = "expected a whole number below 2^64, as a number or as text")]
    enum Whole {
        Number(u64),
        Text(Big),
    }
    let (Whole::Number(number) | Whole::Text(Big(number))) = Whole::deserialize(deserializer)?;
    Ok(number)
}

fn node_or_null<'de, D: Deserializer<'de>>(deserializer: D) -> Result<u8, D::Error> {
    Option::deserialize(deserializer).map(Option::unwrap_or_default)
}

/// The names of roles in files and in the package.
#[derive(Serialize, Deserialize)]
#[cfg_attr(all(feature = "typescript", target_arch = "wasm32"), derive(tsify::Tsify))]
#[serde(remote = "RoleKind", rename_all = "snake_case")]
enum RoleWord {
    Unattached,
    Prospective,
    Candidate,
    Leader,
    Follower,
    Resigned,
}

impl Condition {
    /// The node in the condition, if it has one.
    fn node_mut(&mut self) -> Option<&mut u8> {
        match self {
            Self::Role { node, .. }
            | Self::CanWin { node }
            | Self::Committed { node, .. }
            | Self::Entries { node, .. }
            | Self::EntryTerm { node, .. }
            | Self::Value { node, .. }
            | Self::Term { node, .. } => Some(node),
            _ => None,
        }
    }

    /// Restricts the condition to one node, if it applies to any node.
    #[must_use]
    pub fn of(mut self, id: ReplicaId) -> Self {
        if let Some(node) = self.node_mut().filter(|node| **node == ANY_NODE) {
            *node = id.0 + 1;
        }
        self
    }

    /// Converts the condition's entry index, counted from `first_index`, to an offset. Returns `None` if the index is
    /// below `first_index`.
    #[must_use]
    pub fn counted_from(mut self, first_index: u64) -> Option<Self> {
        if let Self::Committed { offset, .. } | Self::Copies { offset, .. } | Self::EntryTerm { offset, .. } = &mut self
        {
            *offset = offset.checked_sub(first_index)?;
        }
        Some(self)
    }

    /// Whether the condition's node, if it names one, exists in a cluster of `node_count` nodes.
    #[must_use]
    pub fn suits(mut self, node_count: u8) -> bool {
        self.node_mut().is_none_or(|node| *node <= node_count)
    }
}

impl Session {
    /// Whether a condition holds now. Events count only if they happened after `since_step`.
    #[must_use]
    pub fn holds(&self, condition: Condition, since_step: u64) -> bool {
        let sim = self.sim();
        let node_satisfies = |node: u8, predicate: &dyn Fn(ReplicaId) -> bool| {
            sim.ids().any(|id| (node == ANY_NODE || id.0 + 1 == node) && predicate(id))
        };
        let role_of = |id: ReplicaId| sim.replica(id).map(|replica| replica.status().role);
        let log_of = |id: ReplicaId| sim.log(id).or_else(|| sim.disk_log(id));
        let new_marks = || {
            let marks = self.marks();
            let first_new_mark = marks.partition_point(|mark| mark.step <= since_step);
            marks[first_new_mark..].iter().take_while(|mark| mark.step <= self.position())
        };
        match condition {
            Condition::Role { node, role: required_role } => {
                node_satisfies(node, &|id| role_of(id) == Some(required_role))
            }
            Condition::Leaders(count) => {
                sim.ids().filter(|&id| role_of(id) == Some(RoleKind::Leader)).count() == count as usize
            }
            // Ask why the node could not be elected. It can win if `Nothing` prevents it, or it leads already.
            Condition::CanWin { node } => node_satisfies(node, &|id| {
                matches!(
                    ask(sim, self.playhead_us(), [], Question::WhyNotElected { replica: id }),
                    QuestionAnswer::Nothing | QuestionAnswer::Leads
                )
            }),
            Condition::NoMajority => !node_satisfies(ANY_NODE, &|id| {
                !sim.is_paused(id) && has_quorum(sim, id, |voters| reach(sim, id, voters))
            }),
            Condition::Spare(count) => {
                let running_voters: ReplicaSet =
                    sim.ids().filter(|&id| sim.is_voter(id) && sim.replica(id).is_some()).collect();
                let tolerated_failures = |voter_set: ReplicaSet| {
                    voter_set.intersection(running_voters).len().saturating_sub(Voters::new(voter_set).majority())
                };
                let voters = sim.voters();
                // During joint consensus, both configurations must keep their majority.
                voters.both().map_or(tolerated_failures(voters.all()), |[old, new]| {
                    tolerated_failures(old).min(tolerated_failures(new))
                }) == count
            }
            Condition::Idle => self.is_idle(),
            Condition::Committed { node, offset } => node_satisfies(node, &|id| {
                let commit_index = sim.replica(id).and_then(|replica| replica.status().committed);
                commit_index.is_some_and(|commit_index| commit_index > offset)
            }),
            Condition::Copies { offset, count } => {
                let has_entry = |id: &ReplicaId| {
                    // An entry before the start of the log is in the snapshot.
                    log_of(*id).is_some_and(|log| offset < log.start().end_offset || log.get(offset).is_some())
                };
                sim.ids().filter(has_entry).count() == count as usize
            }
            Condition::Entries { node, count } => {
                node_satisfies(node, &|id| log_of(id).is_some_and(|log| log.end_offset() == count))
            }
            Condition::EntryTerm { node, offset, term } => node_satisfies(node, &|id| {
                log_of(id).and_then(|log| log.get(offset)).is_some_and(|entry| entry.epoch == term)
            }),
            Condition::Vanished => (0..).zip(sim.clients()).any(|(client, client_state)| {
                client_state.requests().any(|request| {
                    // `request.appended_at` lists the log entries that were created for it. `fate` tells what became of one.
                    let is_gone = |&appended_entry: &_| {
                        matches!(
                            fate(sim, client, request.number, appended_entry),
                            RequestResult::Lost | RequestResult::Overwritten
                        )
                    };
                    request.appended_at.iter().any(is_gone)
                })
            }),
            Condition::WriteLost => self.just_lost_write().is_some(),
            Condition::Value { node, x } => node_satisfies(node, &|id| {
                // The listener is the state machine. Its pairs are sorted by key, and x is key 0.
                sim.replica(id).and_then(|replica| replica.listener().map().first().copied()) == Some((0, x))
            }),
            Condition::Term { node, from } => {
                node_satisfies(node, &|id| sim.status(id).is_some_and(|status| status.epoch >= from))
            }
            Condition::Gap { from_ms } => self.leaderless_ms().is_some_and(|gap_ms| gap_ms >= from_ms),
            Condition::Broken => !sim.violations().is_empty(),
            Condition::Elected(count) => {
                new_marks().filter(|mark| Jump::Election.matches_mark(mark)).count() == count as usize
            }
            Condition::Restarted => sim.ids().all(|id| {
                sim.replica(id).is_some()
                    && new_marks().any(|mark| mark.replica == id && mark.kind == MarkKind::Stopped)
            }),
            Condition::NothingLeft => self.next_due_us() == crate::executor::NEVER,
            Condition::Next(jump) => {
                new_marks().any(|mark| jump.matches_mark(mark))
                    || self.position() > since_step && jump.matches_last_step(self)
            }
        }
    }

    /// The write for which [`Condition::WriteLost`] holds, or the first of several.
    #[doc(hidden)]
    #[must_use]
    pub fn just_lost_write(&self) -> Option<LogEntry> {
        // A search asks after every event, and milestones cost far more than this test.
        if !notes_of(self.sim().last_step()).any(|note| note.summary().category == NoteCategory::Truncation) {
            return None;
        }
        self.milestones_at(self.position()).into_iter().find_map(|milestone| match milestone {
            Milestone::Lost { writes } => writes.first().copied(),
            _ => None,
        })
    }

    /// Whether a client writes continuously, or is waiting for the result of a request.
    pub(super) fn has_busy_client(&self) -> bool {
        let mut clients = self.sim().clients().iter();
        clients.any(|client| client.every_us() > 0 || client.requests().any(|request| !request.is_settled()))
    }

    /// Whether nothing but heartbeats will happen. It runs a copy of the cluster for two of its longest timeouts, and
    /// looks for any progress.
    fn is_idle(&self) -> bool {
        /// Limits the cost when timeouts are very long compared with the heartbeat interval.
        const STEPS_MAX: u32 = 5_000;
        let sim = self.sim();
        let has_commands =
            !self.scheduled().is_empty() || self.commands().last().is_some_and(|placed| placed.step >= self.position());
        if has_commands || self.has_busy_client() || sim.leader().is_none() {
            return self.next_due_us() == crate::executor::NEVER;
        }
        // The last arrival of a message, ignoring those that the user holds or that wait at a paused node.
        let last_arrival_us = sim
            .flights()
            .filter(|(_, flight)| flight.held.is_none() && flight.paused_arrival_us.is_none())
            .map(|(key, _)| key.at_us)
            .max();
        let quiet_us = 2 * sim.settings().protocol.longest_timeout_us();
        let end_us = last_arrival_us.unwrap_or(0).max(sim.now_us()).saturating_add(quiet_us);
        // Nodes report their decisions as notes. Routine ones have the category `Other`.
        let is_progress = |event: &TraceEvent| match event.kind {
            TraceEventKind::Note(note) => note.summary().category != NoteCategory::Other,
            _ => false,
        };
        let mut lookahead = sim.clone();
        for _ in 0..STEPS_MAX {
            if lookahead.next_due_us() > end_us || !lookahead.step() {
                break;
            }
            if lookahead.last_step().iter().any(is_progress) {
                return false;
            }
        }
        sim.ids().all(|id| sim.status(id) == lookahead.status(id))
    }

    /// How long the cluster had no leader before the last election, in milliseconds.
    fn leaderless_ms(&self) -> Option<u64> {
        let position = self.position();
        let marks = self.marks();
        let is_election = |mark: &&Mark| Jump::Election.matches_mark(mark);
        let last_election = marks.iter().rev().skip_while(|mark| mark.step > position).find(is_election)?;
        let previous_election =
            marks.iter().take_while(|mark| mark.step < last_election.step).filter(is_election).last()?;
        let ends_leadership = |mark: &&Mark| {
            let is_end = matches!(mark.kind, MarkKind::Stopped | MarkKind::Became { .. });
            is_end && mark.replica == previous_election.replica && mark.step > previous_election.step
        };
        // An old leader may still lead when the next one is elected.
        Some(last_election.at_us.saturating_sub(marks.iter().find(ends_leadership)?.at_us) / 1_000)
    }
}
