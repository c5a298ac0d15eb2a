//! The labels of the cluster view, the timeline and their buttons.

use crate::raft::{ReplicaId, ReplicaSet, Rule};
use crate::sim::{Command, EventName};
use crate::text::keys::key_name;
use crate::text::{Phrases, Sentence};
use crate::{label, tr};

impl Phrases {
    /// A write: `x = 3`.
    pub fn write(self, key: u16, value: u64) -> String {
        format!("{} = {value}", key_name(key))
    }

    /// Describes a partition by its sides.
    pub fn partition_sides(self, groups: &[ReplicaSet]) -> Sentence {
        match *groups {
            [first, second] => tr!(for self, "view-two-sides", first, second),
            _ => tr!(for self, "view-many-sides", count = groups.len()),
        }
    }

    /// Names the sender and the receiver of a message. The page shows this if it no longer knows why the message was
    /// sent.
    pub fn sender_and_receiver(self, from: ReplicaId, to: ReplicaId) -> Sentence {
        tr!(for self, "view-route", from, to)
    }

    /// The label of a button that navigates to a node.
    pub fn go_to_label(self, node: ReplicaId) -> Sentence {
        tr!(for self, "view-to-node", node)
    }

    /// The label of the button that moves a node to `node`'s side of a partition.
    pub fn connect_label(self, node: ReplicaId) -> Sentence {
        tr!(for self, "view-connect", node)
    }

    /// The label of the menu item that replaces a voter with `node`.
    pub fn replace_voter_label(self, node: ReplicaId) -> Sentence {
        tr!(for self, "view-replace-voter", node)
    }

    /// The label of the button that undoes a command.
    pub fn undo_label(self, command: &Command) -> &'static str {
        match command {
            Command::Crash { .. } => self.label("view-undo-the-crash"),
            Command::Restart { .. } => self.label("view-undo-the-restart"),
            Command::Append { .. } | Command::ClientRequest { .. } => self.label("view-undo-the-write"),
            Command::SetRate { .. } => self.label("view-undo-the-writes"),
            Command::Partition { .. } => self.label("view-undo-the-partition"),
            Command::SetCut { is_cut: true, .. } => self.label("view-undo-the-block"),
            Command::Heal | Command::SetCut { .. } => self.label("view-undo-the-repair"),
            Command::RunNow { event: EventName::Timer { .. } } => self.label("view-undo-the-timeout"),
            Command::RunNow { event: EventName::Delivery { .. } } => self.label("view-undo-the-delivery"),
            Command::Drop { .. } => self.label("view-undo-the-drop"),
            Command::SetHeld { is_held: true, .. } => self.label("view-undo-the-hold"),
            _ => self.label("page-undo"),
        }
    }

    /// One of the two majorities of joint consensus.
    pub fn joint_majority(self, is_new: bool, needed_count: u32, voter_count: u32) -> String {
        if is_new {
            label!(for self, "view-new-voters", need = needed_count, voters = voter_count)
        } else {
            label!(for self, "view-old-voters", need = needed_count, voters = voter_count)
        }
    }

    /// Tells screen readers when a node's election timeout expires.
    pub fn timeout_due(self, due_us: u64) -> Sentence {
        tr!(for self, "view-timeout", time = self.time(due_us))
    }

    /// The nodes on the same side of a partition.
    pub fn same_side(self, nodes: ReplicaSet) -> Sentence {
        tr!(for self, "view-side", nodes)
    }

    /// The labels of a leader's bar in the timeline, the longest first: leader and term, the term, and its bare number.
    pub fn leadership_labels(self, leader: ReplicaId, term: u32) -> [Sentence; 3] {
        [self.notified_leader(term, Some(leader)), self.term(term), term.into()]
    }

    /// Warns that some programs truncate a URL of this length.
    pub fn long_link_warning(self, length: usize) -> String {
        label!(for self, "view-long-link", length)
    }

    /// Names the network link between two nodes.
    pub fn link_name(self, from: ReplicaId, to: ReplicaId) -> Sentence {
        tr!(for self, "view-link", from, to)
    }

    /// The label of the action that swaps the arrival times of two messages.
    pub fn swap_label(self, other_message: &str) -> String {
        label!(for self, "view-swap", other = other_message)
    }

    /// Which rules are disabled, in a short and a full form. Both are empty if none is.
    pub fn disabled_rules_notice(self, rules: &[Rule]) -> (String, String) {
        if rules.is_empty() {
            return Default::default();
        }
        let (protocol, count) = (self.terminology().protocol, rules.len());
        let rules = self.list(rules.iter().map(|&rule| tr!(for self, "view-quoted", text = self.rule_label(rule))));
        (label!(for self, "view-altered", protocol, count), label!(for self, "view-altered-rules", protocol, rules))
    }

    /// The default name of a branch of the run. Branch 0 is the original.
    pub fn branch_name(self, branch_id: u32) -> String {
        if branch_id == 0 {
            self.label("view-original").into()
        } else {
            label!(for self, "view-branch", number = branch_id + 1)
        }
    }
}
