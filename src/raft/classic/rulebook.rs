//! The rules of Raft that a replica reports as it applies them.

crate::raft::checks::rulebook! {
    "terms" {
        HIGHER_TERM = "raft-higher-term", "§5.1", None;
        CURRENT_TERM = "raft-current-term", "§5.1", None;
        LEADER_TERM = "raft-leader-term", "§5.1", Some("refuse_old_term");
        FOLLOW_LEADER = "raft-follow-leader", "§5.2", None;
    }
    "election" {
        PRE_VOTE = "raft-pre-vote", "D §9.6", None;
        START_ELECTION = "raft-start-election", "§5.2", None;
        LEADER_CONTACT = "raft-leader-contact", "D §4.2.3", None;
        PRE_VOTE_CONTACT = "raft-pre-vote-contact", "D §9.6", Some("pre_vote_lease");
        ONE_VOTE = "raft-one-vote", "§5.2", Some("one_vote");
        UP_TO_DATE = "raft-up-to-date", "§5.4.1", Some("compare_logs");
        GRANT_VOTE = "raft-grant-vote", "§5.2", Some("vote_on_disk");
        CURRENT_ELECTION = "raft-current-election", "§5.2", None;
        MAJORITY_VOTES = "raft-majority-votes", "§5.2", None;
        BECOME_LEADER = "raft-become-leader", "§5.3", None;
        CHECK_QUORUM = "raft-check-quorum", "D §6.2", None;
    }
    "replication" {
        NO_OP = "raft-no-op", "§8", None;
        CLIENT_COMMAND = "raft-client-command", "§5.3", None;
        HEARTBEAT = "raft-heartbeat", "§5.2", None;
        SEND_ENTRIES = "raft-send-entries", "§5.3", None;
        CONSISTENCY = "raft-consistency", "§5.3", Some("check_prev");
        CONFLICT = "raft-conflict", "§5.3", Some("cut_at_conflict");
        APPEND = "raft-append", "§5.3", Some("entries_on_disk");
        MATCH_INDEX = "raft-match-index", "§5.3", None;
        NEXT_INDEX = "raft-next-index", "§5.3", None;
    }
    "commit" {
        MAJORITY_MATCH = "raft-majority-match", "§5.3", None;
        OWN_TERM = "raft-own-term", "§5.4.2", Some("count_own_term");
        FOLLOWER_COMMIT = "raft-follower-commit", "§5.3", None;
        APPLY = "raft-apply", "§5.3", None;
    }
    "snapshots" {
        TAKE_SNAPSHOT = "raft-take-snapshot", "§7", Some("sessions_in_snapshot");
        SEND_SNAPSHOT = "raft-send-snapshot", "§7", None;
        NEW_SNAPSHOT = "raft-new-snapshot", "§7", Some("keep_known");
    }
    "membership" {
        ONE_CHANGE = "raft-one-change", "D §4.1", Some("one_change");
        CHANGE_AFTER_COMMIT = "raft-change-after-commit", "D §4.1 (2015)", Some("change_after_own_entry");
        CATCH_UP = "raft-catch-up", "D §4.2.1", Some("catch_up");
        LATEST_CONFIGURATION = "raft-latest-configuration", "§6", Some("config_from_log");
        LEAVE_JOINT = "raft-leave-joint", "§6", Some("joint");
        REMOVED_LEADER = "raft-removed-leader", "§6", None;
        TRANSFER = "raft-transfer", "D §3.10", Some("transfer_when_caught_up");
    }
    "reads" {
        READ_AFTER_COMMIT = "raft-read-after-commit", "§8", Some("own_entry_for_reads");
        READ_QUORUM = "raft-read-quorum", "§8", Some("round_for_reads");
    }
}
