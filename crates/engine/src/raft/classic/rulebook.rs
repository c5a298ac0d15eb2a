//! The table of Raft's rules, which the user interface shows to explain a node's decisions.
//!
//! The protocol code names a rule in `check!` when it evaluates a condition, and in `applied!` when it takes an action.
//! The rules are grouped by topic, and each line has the form `CONSTANT = id, source, switch;`:
//!
//! | Column | Meaning |
//! | --- | --- |
//! | Constant | The name by which the code refers to the rule |
//! | Id | Selects the rule's text, the message `rule-<id>` in `locales/en/rules.ftl` |
//! | Source | "§5.2" is a section of the extended Raft paper, and "D §4.1" a section of Ongaro's dissertation. |
//! | Switch | The name of the [`Rule`](super::Rule) with which a user can disable it; `None` if there is none |
//!
//! The source "(2015)" is Ongaro's later correction to the dissertation, and "etcd" marks a rule from that
//! implementation.
//!
//! When you write a rule's text, use "must" for a condition. For an action, name everything that it changes or sends.

use crate::raft::rule::Rule;

crate::raft::checks::rulebook! {
    "terms" {
        RESTART = "raft-restart", "§5.1", None;
        HIGHER_TERM = "raft-higher-term", "§5.1", None;
        CURRENT_TERM = "raft-current-term", "§5.1", None;
        LEADER_TERM = "raft-leader-term", "§5.1", Some(Rule::RefuseOldTerm);
        ONE_LEADER = "raft-one-leader", "§5.2", None;
        FOLLOW_LEADER = "raft-follow-leader", "§5.2", None;
        ONLY_LEADER = "raft-only-leader", "§5.1", None;
        KNOWN_LEADER = "raft-known-leader", "D §6.2", None;
        STEP_DOWN = "raft-step-down", "§5.1", None;
    }
    "election" {
        NON_VOTER = "raft-non-voter", "D §4.2.2", None;
        PRE_VOTE = "raft-pre-vote", "D §9.6", None;
        START_ELECTION = "raft-start-election", "§5.2", None;
        LEADER_CONTACT = "raft-leader-contact", "D §4.2.3", Some(Rule::LeaseNeedsVotes);
        TRANSFER_VOTE = "raft-transfer-vote", "D §4.2.3", None;
        PRE_VOTE_CONTACT = "raft-pre-vote-contact", "D §9.6", Some(Rule::PreVoteLease);
        ONE_VOTE = "raft-one-vote", "§5.2", Some(Rule::OneVote);
        UP_TO_DATE = "raft-up-to-date", "§5.4.1", Some(Rule::CompareLogs);
        GRANT_VOTE = "raft-grant-vote", "§5.2", Some(Rule::VoteOnDisk);
        GRANT_PRE_VOTE = "raft-grant-pre-vote", "D §9.6", None;
        CURRENT_ELECTION = "raft-current-election", "§5.2", None;
        ALREADY_WON = "raft-already-won", "§5.2", None;
        LEFT_ELECTION = "raft-left-election", "§5.2", None;
        MAJORITY_PRE_VOTES = "raft-majority-pre-votes", "D §9.6", None;
        MAJORITY_VOTES = "raft-majority-votes", "§5.2", None;
        CONCEDE = "raft-concede", "etcd", None;
        BECOME_LEADER = "raft-become-leader", "§5.3", None;
        CHECK_QUORUM = "raft-check-quorum", "D §6.2", None;
        QUORUM_TIMER = "raft-quorum-timer", "D §6.2", None;
    }
    "replication" {
        NO_OP = "raft-no-op", "§8", None;
        CLIENT_COMMAND = "raft-client-command", "§5.3", None;
        HEARTBEAT = "raft-heartbeat", "§5.2", None;
        SEND_ENTRIES = "raft-send-entries", "§5.3", None;
        PIPELINE = "raft-pipeline", "D §10.2.2", None;
        CONSISTENCY = "raft-consistency", "§5.3", Some(Rule::CheckPrev);
        TERM_ORDER = "raft-term-order", "§5.3", None;
        KEEP_COMMITTED = "raft-keep-committed", "§5.4.3", None;
        CONFLICT = "raft-conflict", "§5.3", Some(Rule::CutAtConflict);
        APPEND = "raft-append", "§5.3", Some(Rule::EntriesOnDisk);
        ACKNOWLEDGE = "raft-acknowledge", "§5.3", None;
        MATCH_INDEX = "raft-match-index", "§5.3", None;
        NEXT_INDEX = "raft-next-index", "§5.3", None;
        LOST_ENTRIES = "raft-lost-entries", "D §3.8", None;
        NO_PROGRESS = "raft-no-progress", "§5.3", None;
    }
    "commit" {
        MAJORITY_MATCH = "raft-majority-match", "§5.3", None;
        OWN_TERM = "raft-own-term", "§5.4.2", Some(Rule::CountOwnTerm);
        COMMIT = "raft-commit", "§5.3", None;
        FOLLOWER_COMMIT = "raft-follower-commit", "§5.3", None;
        APPLY = "raft-apply", "§5.3", None;
    }
    "snapshots" {
        SNAPSHOT_PROGRESS = "raft-snapshot-progress", "§7", None;
        TAKE_SNAPSHOT = "raft-take-snapshot", "§7", Some(Rule::SessionsInSnapshot);
        SEND_SNAPSHOT = "raft-send-snapshot", "§7", None;
        NEW_SNAPSHOT = "raft-new-snapshot", "§7", Some(Rule::KeepKnown);
        KNOWN_SNAPSHOT = "raft-known-snapshot", "§7", None;
        STORE_CHUNK = "raft-store-chunk", "§7", None;
        INSTALL_SNAPSHOT = "raft-install-snapshot", "§7", None;
    }
    "membership" {
        ONE_CHANGE = "raft-one-change", "D §4.1", Some(Rule::OneChange);
        NO_CATCH_UP = "raft-no-catch-up", "D §4.2.1", None;
        CHANGE_AFTER_COMMIT = "raft-change-after-commit", "D §4.1 (2015)", Some(Rule::ChangeAfterOwnEntry);
        VALID_CHANGE = "raft-valid-change", "D §4.1", None;
        CATCH_UP = "raft-catch-up", "D §4.2.1", Some(Rule::CatchUp);
        CATCH_UP_FAILED = "raft-catch-up-failed", "D §4.2.1", None;
        APPEND_CONFIGURATION = "raft-append-configuration", "§6", None;
        LATEST_CONFIGURATION = "raft-latest-configuration", "§6", Some(Rule::ConfigFromLog);
        REVERT_CONFIGURATION = "raft-revert-configuration", "D §4.1", Some(Rule::ConfigRollsBack);
        LEAVE_JOINT = "raft-leave-joint", "§6", Some(Rule::Joint);
        REMOVED_LEADER = "raft-removed-leader", "§6", None;
    }
    "transfer" {
        FORWARD_TRANSFER = "raft-forward-transfer", "D §3.10", None;
        TRANSFER_TARGET = "raft-transfer-target", "D §3.10", None;
        START_TRANSFER = "raft-start-transfer", "D §3.10", None;
        NO_TRANSFER = "raft-no-transfer", "D §3.10", None;
        TRANSFER = "raft-transfer", "D §3.10", Some(Rule::TransferWhenCaughtUp);
        TIMEOUT_NOW = "raft-timeout-now", "D §3.10", None;
        ABORT_TRANSFER = "raft-abort-transfer", "D §3.10", None;
    }
    "reads" {
        LOCAL_READ = "raft-local-read", "D §6.4", None;
        ASK_READ_INDEX = "raft-ask-read-index", "D §6.4", None;
        READ_AFTER_COMMIT = "raft-read-after-commit", "§8", Some(Rule::OwnEntryForReads);
        LEASE = "raft-lease", "D §6.4.1", None;
        READ_QUORUM = "raft-read-quorum", "§8", Some(Rule::RoundForReads);
        SEND_READ_INDEX = "raft-send-read-index", "D §6.4", None;
        RESPOND = "raft-respond", "§8", None;
        ABORT_REQUESTS = "raft-abort-requests", "D §6.2", None;
        SESSION_EXPIRED = "raft-session-expired", "D §6.3", None;
    }
}
