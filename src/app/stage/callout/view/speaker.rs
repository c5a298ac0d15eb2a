//! Helpers for the text of a [callout](crate::app::stage::callout), the speech bubble in which a node explains its
//! decision. The [`Speaker`] is that node, and its *peer* is the sender of the message that it has handled.

use crate::app::common::view::table_parts::TERM_KEYS;
use crate::app::stage::cluster::view::scene::node_label;
use crate::decision::{Compared, Decision, repeats_vote};
use crate::explain::entry_on;
use crate::label;
use crate::raft::checks::ValueName;
use crate::raft::{ReplicaId, ReplicaSet, RuleChange, Voters};
use crate::report::wording;
use crate::session::Session;
use crate::sim::Sim;
use crate::text::{Phrases, Terminology};

/// The reason for a decision, and where the picture shows the values that the node compared.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Reason {
    pub text: String,
    /// The log entries to frame in the table, as nodes and offsets.
    pub entries: Vec<(ReplicaId, u64)>,
    /// The variables to highlight in the table: a node, and the variable's column key in each protocol.
    pub variables: Vec<(ReplicaId, &'static [&'static str])>,
    /// The nodes that it counted towards a majority.
    pub counted_nodes: ReplicaSet,
    /// Whether this is an objection that a changed rule lets the node ignore.
    pub is_ignored: bool,
    /// Whether the node has granted or counted the same vote before.
    pub is_repetition: bool,
    /// Says that the log which a voter compared has lost entries.
    pub lost_log: Option<String>,
}

impl From<String> for Reason {
    fn from(text: String) -> Self {
        Self { text, ..Self::default() }
    }
}

/// The result of a decision, and its reason.
pub(super) type Statement = (String, Reason);

/// A node's decision, with the state of the cluster before and after it.
#[derive(Clone, Copy)]
pub(super) struct Speaker<'a> {
    pub session: &'a Session,
    pub sim_before: &'a Sim,
    pub sim_after: &'a Sim,
    pub decision: &'a Decision,
}

impl Speaker<'_> {
    pub fn terminology(self) -> &'static Terminology {
        wording::words(self.session)
    }

    pub fn phrases(self) -> Phrases {
        wording::phrases(self.session)
    }

    /// Whether the run alters the protocol in the named way, such as `longest_log_wins`.
    pub fn has_rule_change(self, change: impl Into<RuleChange>) -> bool {
        self.session.base().protocol.has(change)
    }

    /// The label that is drawn inside a node's circle. It is short even if the node has a long name.
    pub fn node_name(self, id: ReplicaId) -> String {
        node_label(self.session, id)
    }

    pub fn peer_name(self) -> Option<String> {
        self.decision.peer.map(|id| self.node_name(id))
    }

    /// A term as the protocol calls it: "term 3" or "epoch 3".
    pub fn term_text(self, term: u64) -> String {
        format!("{} {term}", self.terminology().epoch)
    }

    pub fn current_term_text(self) -> Option<String> {
        Some(self.term_text(self.sim_after.status(self.decision.node)?.epoch.into()))
    }

    /// Whether it grants or counts a vote for the second time.
    pub fn repeats_vote(self) -> bool {
        repeats_vote(self.sim_before, self.sim_after.last_step())
    }

    /// The position of an entry as the protocol counts it, such as "index 3".
    pub fn index_text(self, offset: u64) -> String {
        format!("{} {}", self.terminology().place, self.terminology().number(offset))
    }

    /// "2 entries" or "2 records".
    pub fn entry_count_text(self, count: u64) -> String {
        label!(if self.terminology().pulls { "name-record-count" } else { "name-entry-count" }, count = count)
    }

    /// The voters with which it decided. The decision itself can change them.
    pub fn voters(self) -> Option<Voters> {
        Some(self.sim_before.votes(self.decision.node).or_else(|| self.sim_after.votes(self.decision.node))?.voters)
    }

    /// The sender's entry that the message names, unless the sender has replaced it since.
    pub fn peer_entry(self, offset: u64, term: u64) -> Option<(ReplicaId, u64)> {
        let peer = self.decision.peer?;
        (u64::from(entry_on(self.sim_after, peer, offset)?.epoch) == term).then_some((peer, offset))
    }

    /// A reason that compares the entries of both nodes at one offset.
    pub fn entry_comparison(self, text: String, offset: u64, peer_term: u64) -> Reason {
        let entries = [(self.decision.node, offset)].into_iter().chain(self.peer_entry(offset, peer_term)).collect();
        Reason { entries, ..text.into() }
    }

    /// The reason if the message's term differs from the node's.
    pub fn term_mismatch(self) -> Option<Reason> {
        let Compared { theirs, own } = self.decision.check.compared(&[ValueName::Term, ValueName::Epoch])?;
        let text = if self.decision.keeps_timer(self.sim_before, self.sim_after) {
            label!("callout-timer-kept", theirs = self.term_text(theirs), own = self.term_text(own))
        } else if theirs < own {
            label!("callout-older-term", theirs = self.term_text(theirs), own = self.term_text(own))
        } else {
            label!("callout-higher-term", theirs = self.term_text(theirs), own = self.term_text(own))
        };
        // The sender's term is highlighted too, unless it has changed since the message was sent.
        let still_has_term =
            |&id: &ReplicaId| self.sim_after.status(id).is_some_and(|status| u64::from(status.epoch) == theirs);
        let nodes = [self.decision.node].into_iter().chain(self.decision.peer.filter(still_has_term));
        Some(Reason { variables: nodes.map(|id| (id, &TERM_KEYS[..])).collect(), ..text.into() })
    }
}

/// The first voter set of a joint configuration in which the counted nodes are no majority: its name, and how many
/// more of its nodes are needed.
pub(super) fn joint_shortfall(counted_nodes: ReplicaSet, [old, new]: [ReplicaSet; 2]) -> Option<(String, u32)> {
    [(label!("callout-old-voters"), old), (label!("callout-new-voters"), new)]
        .into_iter()
        .map(|(name, set)| (name, set.intersection(counted_nodes).len(), Voters::new(set).majority()))
        .find(|(_, count, majority)| count < majority)
        .map(|(name, count, majority)| (name, majority - count))
}
