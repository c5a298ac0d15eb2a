//! The table of KRaft's rules, which the user interface shows to explain a replica's decisions.
//!
//! The protocol code names a rule in `check!` when it evaluates a condition, and in `applied!` when it takes an action.
//! The rules are grouped by topic. The topic "terms" is about epochs, Kafka's word for the paper's terms. Each line has
//! the form `CONSTANT = id, source, switch;`:
//!
//! | Column | Meaning |
//! | --- | --- |
//! | Constant | The name by which the code refers to the rule |
//! | Id | Selects the rule's text, the message `rule-<id>` in `locales/en/rules.ftl` |
//! | Source | The Kafka Improvement Proposal (KIP-595) or Kafka issue (KAFKA-15489) that specifies the rule |
//! | Switch | The [`Rule`] by which a user can disable it, if safety depends on it |
//!
//! When you write a rule's text, use "must" for a condition. For an action, name everything that it changes or sends.

use crate::raft::rule::Rule;

crate::raft::checks::rulebook! {
    "terms" {
        RESTART = "kraft-restart", "KIP-595", None;
        HIGHER_EPOCH = "kraft-higher-epoch", "KIP-595", None;
        CURRENT_EPOCH = "kraft-current-epoch", "KIP-595", None;
        EXPECTED_RESPONSE = "kraft-expected-response", "KIP-595", None;
        REQUEST_TIMEOUT = "kraft-request-timeout", "KIP-595", None;
        BACKOFF = "kraft-backoff", "KIP-595", None;
        FOLLOW_LEADER = "kraft-follow-leader", "KIP-595", None;
        UNATTACHED = "kraft-unattached", "KIP-595", None;
        DISCOVER = "kraft-discover", "KIP-595", None;
        ONLY_LEADER = "kraft-only-leader", "KIP-595", None;
    }
    "election" {
        PRE_VOTE = "kraft-pre-vote", "KIP-996", None;
        REQUEST_VOTES = "kraft-request-votes", "KIP-595", None;
        LEADER_CONTACT = "kraft-leader-contact", "KIP-996", None;
        GRANT_PRE_VOTE = "kraft-grant-pre-vote", "KIP-996", None;
        MAJORITY_PRE_VOTES = "kraft-majority-pre-votes", "KIP-996", None;
        PRE_VOTE_FAILED = "kraft-pre-vote-failed", "KIP-996", None;
        START_ELECTION = "kraft-start-election", "KIP-595", None;
        VOTER_KEY = "kraft-voter-key", "KIP-853", None;
        ONE_VOTE = "kraft-one-vote", "KIP-595", Some(Rule::OneVote);
        NO_LEADER = "kraft-no-leader", "KIP-595", None;
        UP_TO_DATE = "kraft-up-to-date", "KIP-595", Some(Rule::CompareLogs);
        GRANT_VOTE = "kraft-grant-vote", "KIP-595", Some(Rule::VoteOnDisk);
        REPEAT_VOTE = "kraft-repeat-vote", "KIP-595", None;
        LATE_VOTE = "kraft-late-vote", "KIP-595", None;
        MAJORITY_VOTES = "kraft-majority-votes", "KIP-595", None;
        BECOME_LEADER = "kraft-become-leader", "KIP-595", None;
        BEGIN_QUORUM = "kraft-begin-quorum", "KIP-595", None;
        ACKNOWLEDGE = "kraft-acknowledge", "KIP-595", None;
        QUORUM_TIMER = "kraft-quorum-timer", "KAFKA-15489", None;
    }
    "resignation" {
        CHECK_QUORUM = "kraft-check-quorum", "KAFKA-15489", None;
        SHUTDOWN = "kraft-shutdown", "KIP-595", None;
        RESIGN = "kraft-resign", "KIP-595", None;
        ABORT_REQUESTS = "kraft-abort-requests", "KAFKA-10677", None;
        END_QUORUM = "kraft-end-quorum", "KIP-595", None;
        SUCCESSOR = "kraft-successor", "KIP-595", None;
        RESIGNED_TIMEOUT = "kraft-resigned-timeout", "KIP-595", None;
        SHUTDOWN_END = "kraft-shutdown-end", "KIP-595", None;
    }
    "replication" {
        LEADER_CHANGE = "kraft-leader-change", "KIP-595", None;
        ACCUMULATE = "kraft-accumulate", "KIP-595", None;
        APPEND_BATCH = "kraft-append-batch", "KIP-595", None;
        FETCH = "kraft-fetch", "KIP-595", None;
        CONSISTENCY = "kraft-consistency", "KIP-595", None;
        FETCH_OFFSET = "kraft-fetch-offset", "KIP-595", None;
        LONG_POLL = "kraft-long-poll", "KIP-595", None;
        LONG_POLL_END = "kraft-long-poll-end", "KIP-595", None;
        SERVE_FETCH = "kraft-serve-fetch", "KIP-595", None;
        KEEP_COMMITTED = "kraft-keep-committed", "KIP-595", None;
        TRUNCATE = "kraft-truncate", "KIP-595", None;
        APPEND = "kraft-append", "KIP-595", None;
        FETCH_TIMER = "kraft-fetch-timer", "KIP-595", None;
    }
    "commit" {
        ONLY_VOTERS = "kraft-only-voters", "KIP-595", Some(Rule::OnlyVoters);
        OWN_EPOCH = "kraft-own-epoch", "KAFKA-12619", Some(Rule::OwnEpoch);
        MAJORITY_OFFSET = "kraft-majority-offset", "KIP-595", None;
        HIGH_WATERMARK = "kraft-high-watermark", "KIP-595", None;
        FOLLOWER_WATERMARK = "kraft-follower-watermark", "KIP-595", None;
        APPLY = "kraft-apply", "KIP-595", None;
    }
    "snapshots" {
        SNAPSHOT_PROGRESS = "kraft-snapshot-progress", "KIP-630", None;
        TAKE_SNAPSHOT = "kraft-take-snapshot", "KIP-630", None;
        IN_LOG = "kraft-in-log", "KIP-630", None;
        FETCH_SNAPSHOT = "kraft-fetch-snapshot", "KIP-630", None;
        SNAPSHOT_EXISTS = "kraft-snapshot-exists", "KIP-630", None;
        SERVE_SNAPSHOT = "kraft-serve-snapshot", "KIP-630", None;
        INSTALL_SNAPSHOT = "kraft-install-snapshot", "KIP-630", None;
    }
    "membership" {
        NO_PENDING_CHANGE = "kraft-no-pending-change", "KIP-853", Some(Rule::OneChange);
        CHANGE_AFTER_COMMIT = "kraft-change-after-commit", "KIP-853", None;
        DYNAMIC_QUORUM = "kraft-dynamic-quorum", "KIP-853", None;
        ONE_CHANGE = "kraft-one-change", "KIP-853", Some(Rule::OneChange);
        FLUSHES = "kraft-flushes", "KIP-853", None;
        NEW_VOTER = "kraft-new-voter", "KIP-853", None;
        CONNECTION = "kraft-connection", "KIP-853", None;
        ASK_VERSIONS = "kraft-ask-versions", "KIP-853", None;
        REPORT_VERSIONS = "kraft-report-versions", "KIP-853", None;
        CAUGHT_UP = "kraft-caught-up", "KIP-853", None;
        ADD_VOTER = "kraft-add-voter", "KIP-853", None;
        KNOWN_VOTER = "kraft-known-voter", "KIP-853", None;
        VOTER_REMAINS = "kraft-voter-remains", "KIP-853", None;
        REMOVE_VOTER = "kraft-remove-voter", "KIP-853", None;
        LATEST_VOTERS = "kraft-latest-voters", "KIP-853", None;
        CHANGE_COMMITTED = "kraft-change-committed", "KIP-853", None;
        CHANGE_TIMEOUT = "kraft-change-timeout", "KIP-853", None;
        REMOVED_LEADER = "kraft-removed-leader", "KIP-853", None;
        UPDATE_PERIOD = "kraft-update-period", "KIP-853", None;
        REQUEST_CHANGE = "kraft-request-change", "KIP-853", None;
        UPDATE_VOTER = "kraft-update-voter", "KIP-853", None;
        UPGRADABLE = "kraft-upgradable", "KIP-853", None;
        KNOWN_DIRECTORIES = "kraft-known-directories", "KIP-853", None;
    }
}
