//! The localised narration of a run: sentences for the headline, a line about the last change, and the reason
//! for a node's state.
//!
//! `explain` decides what to say, and this file picks the message. Throughout, `need` is the size of a quorum, and
//! `left` the number of voters that are running. `Terminology::pulls` is true for KRaft.

use crate::explain::{Change, Direction, Reason, Write};
use crate::raft::{ReplicaId, ReplicaSet, RoleKind};
use crate::sim::Property;
use crate::text::{Phrases, Referent, Sentence, selectable};
use crate::tr;

/// The context that the line below the headline needs, in addition to the change that it describes.
#[derive(Clone, Copy, Debug)]
pub struct ChangeContext {
    /// The number of votes that elect a leader.
    pub quorum_size: u32,
    pub voters: ReplicaSet,
    /// The number of voters that are running and not paused.
    pub running_voter_count: u32,
    /// The role of the node that changed; `None` if it is not running.
    pub role: Option<RoleKind>,
    /// The epoch of that node.
    pub epoch: u32,
    /// The leader that the node knows, if that leader is running.
    pub leader: Option<ReplicaId>,
    /// The leader that the node knows, if that leader has stopped since. One of its messages arrived late.
    pub stopped_leader: Option<ReplicaId>,
    /// The newest entry in the node's log, if a client wrote it.
    pub write: Option<Write>,
    /// Whether the node will lose its newest entry, because another entry is committed at the same index.
    pub is_conflicting: bool,
    /// Whether the node's newest entry changes the voters.
    pub has_new_voters: bool,
    /// Whether all nodes can reach each other.
    pub is_connected: bool,
    /// Whether the user triggered the event manually.
    pub is_forced: bool,
}

/// `x = 3`, linked to its log entry.
fn write_name(phrases: Phrases, write: Write) -> Sentence {
    selectable(Referent::Entry(write.offset), phrases.write(write.key, write.value))
}

impl Phrases {
    /// Says which safety property is violated, or names the committed write that is missing, if there is one.
    pub fn violated(self, property: Property, term: u32, missing_write: Option<Write>) -> Sentence {
        let terminology = self.terminology();
        if let Some(write) = missing_write {
            return tr!(for self, "violated-write-lost", write = write_name(self, write));
        }
        let commit_word = terminology.fields.commit;
        match property {
            Property::ElectionSafety => tr!(for self, "violated-election-safety", term = self.term(term)).capital(),
            Property::LeaderAppendOnly => tr!(for self, "violated-leader-append-only"),
            Property::LogMatching => {
                tr!(for self, "violated-log-matching", index_word = terminology.place, term_word = terminology.epoch)
            }
            Property::LeaderCompleteness => {
                tr!(for self, "violated-leader-completeness", entry_word = terminology.entry)
            }
            Property::StateMachineSafety => {
                tr!(
                    for self,
                    "violated-state-machine-safety",
                    entries_word = terminology.entries,
                    index_word = terminology.place
                )
            }
            Property::MonotonicEpoch => tr!(for self, "violated-monotonic-epoch", term_word = terminology.epoch),
            Property::MonotonicCommit => tr!(for self, "violated-monotonic-commit", commit_word),
            Property::HighWatermarkOnMajority => tr!(for self, "violated-high-watermark-on-majority"),
            Property::LeaderHighWatermark => {
                tr!(for self, "violated-leader-high-watermark", commit_word)
            }
            Property::LinearizableReads => tr!(for self, "violated-linearizable-reads"),
            Property::ExactlyOnce => tr!(for self, "violated-exactly-once"),
        }
    }

    /// Names the leaders of several terms.
    pub fn leaders(self, leaders: &[(ReplicaId, u32)]) -> Sentence {
        let leader_in_term = |&(node, term)| tr!(for self, "headline-leader-in-term", node, term = self.term(term));
        tr!(for self, "headline-leaders", count = leaders.len(), list = self.list(leaders.iter().map(leader_in_term)))
    }

    /// One short sentence about the last change, for the line below the headline.
    pub fn brief(self, change: Change, context: &ChangeContext) -> Sentence {
        let terminology = self.terminology();
        let ChangeContext { quorum_size: need, voters, running_voter_count: left, role, epoch: term, .. } = *context;
        let ChangeContext { leader, stopped_leader, write, is_connected, is_conflicting, .. } = *context;
        let term_name = |term| self.term(term);
        match change {
            Change::Elected { leader, .. } if voters == ReplicaSet::only(leader) => {
                tr!(for self, "brief-elected-alone")
            }
            Change::Elected { leader, .. } => tr!(for self, "brief-elected", leader, need),
            Change::Campaigns(node) if context.is_forced => tr!(for self, "brief-forced-timeout", node),
            Change::Campaigns(node) => tr!(for self, "brief-timeout", node),
            Change::Counted { candidate, from, is_granted: true } => {
                tr!(for self, "brief-vote-received", candidate, from)
            }
            Change::Counted { candidate, from, .. } => tr!(for self, "brief-rejection-received", candidate, from),
            Change::Vote { by: voter, to, is_granted: true } => {
                tr!(for self, "brief-vote-granted", voter, to, term_word = terminology.epoch)
            }
            Change::Vote { by: voter, to, .. } => tr!(for self, "brief-vote-rejected", voter, to),
            Change::Stopped(node) if left < need => tr!(for self, "brief-quorum-lost", node, need, left),
            Change::Stopped(node) if left == need => tr!(for self, "brief-bare-quorum", node, left),
            Change::Stopped(node) => tr!(for self, "brief-stopped", node, left),
            Change::Started(node) => tr!(for self, "brief-started", node, term = term_name(term)),
            Change::Network if is_connected => tr!(for self, "brief-healed"),
            Change::Network => tr!(for self, "brief-partitioned"),
            Change::Deposed(node) => match leader {
                Some(leader) => {
                    tr!(for self, "brief-steps-down-and-follows", node, leader, term = term_name(term))
                }
                None => tr!(for self, "brief-steps-down", node, term = term_name(term)),
            },
            Change::Role(node) => match (role, leader, stopped_leader) {
                (Some(RoleKind::Follower), Some(leader), _) => {
                    tr!(for self, "brief-follows", node, leader, term = term_name(term))
                }
                (_, _, Some(leader)) => tr!(for self, "brief-late-leader", node, leader),
                _ => tr!(for self, "brief-term", node, term = term_name(term)),
            },
            Change::Committed { .. } => tr!(for self, "brief-committed"),
            Change::Log(node) => match write {
                Some(write) if is_conflicting => {
                    tr!(for self, "brief-conflicting-append", node, write = write_name(self, write))
                }
                Some(write) => tr!(for self, "brief-append", node, write = write_name(self, write)),
                None if context.has_new_voters => tr!(for self, "brief-configuration", node),
                None => tr!(for self, "brief-log-changed", node),
            },
            Change::Truncated(node) => match leader {
                Some(leader) => {
                    tr!(for self, "brief-truncates-to-leader", node, entries_word = terminology.entries, leader)
                }
                None => tr!(for self, "brief-truncates", node, entries_word = terminology.entries),
            },
            Change::Noted { by, note } => self.note(by, &note),
            Change::Refused { by, why: error } => self.rejection(by, error),
        }
        .capital()
    }

    /// Introduces a cluster of `count` voters before anything has happened.
    pub fn introduction(self, count: u32) -> Sentence {
        match count {
            1 => tr!(for self, "brief-start-alone"),
            _ if self.terminology().pulls => tr!(for self, "brief-start-kraft", count),
            _ => tr!(for self, "brief-start-raft", count),
        }
    }

    /// Why a node is in its current state, such as a candidate that still lacks votes.
    pub fn reason(self, reason: Reason) -> Sentence {
        let term_name = |term| self.term(term);
        match reason {
            Reason::Down { epoch: term, entries: 0 } => {
                tr!(for self, "reason-down-empty", term = term_name(term))
            }
            Reason::Down { epoch: term, entries } => {
                tr!(for self, "reason-down", term = term_name(term), entries = self.entries(entries))
            }
            Reason::Paused => tr!(for self, "reason-paused"),
            Reason::Leads { of: 1, .. } => tr!(for self, "reason-leads-alone"),
            Reason::Leads { of: voters, .. } => tr!(for self, "reason-leads", voters),
            Reason::LeadsInIsolation(Direction::Outbound) => tr!(for self, "reason-isolated-leader"),
            Reason::LeadsInIsolation(Direction::Inbound) => tr!(for self, "reason-unheard-leader"),
            Reason::LeadsInVain { with: peers, of: voters } => {
                tr!(for self, "reason-minority-leader", peers, count = peers.len() + 1, voters)
            }
            Reason::LeftBehind { epoch: term } => {
                tr!(for self, "reason-stale-leader", term = term_name(term))
            }
            Reason::Asks { votes, need } => tr!(for self, "reason-candidate", votes, need),
            Reason::Follows(leader) => tr!(for self, "reason-follows", leader),
            // A long list of voters is replaced with their number.
            Reason::Observes { voters } if voters.len() > 5 => {
                tr!(for self, "reason-observes-many", count = voters.len())
            }
            Reason::Observes { voters } => tr!(for self, "reason-observes", voters),
            Reason::Waits => tr!(for self, "reason-waits"),
            Reason::WouldLose { is_apart: true } => tr!(for self, "reason-minority"),
            Reason::WouldLose { .. } => tr!(for self, "reason-would-lose"),
            Reason::AsksPreVotes { votes, need } => tr!(for self, "reason-pre-votes", votes, need),
            Reason::LogBehind { own, ahead, theirs } => self.log_behind(own, ahead, theirs),
            Reason::NewDisk => tr!(for self, "reason-new-disk").by("KIP-853"),
            Reason::LacksMajorityOf(voters) => self.about_nodes("reason-lacks-majority", voters),
            Reason::Resigned => tr!(for self, "reason-resigned"),
        }
    }
}
