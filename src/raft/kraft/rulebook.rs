//! The rules of KRaft that a replica reports as it applies them.

crate::raft::checks::rulebook! {
    "terms" {
        HIGHER_EPOCH = "kraft-higher-epoch", "KIP-595", None;
        CURRENT_EPOCH = "kraft-current-epoch", "KIP-595", None;
        EXPECTED_RESPONSE = "kraft-expected-response", "KIP-595", None;
        FOLLOW_LEADER = "kraft-follow-leader", "KIP-595", None;
        DISCOVER = "kraft-discover", "KIP-595", None;
    }
    "election" {
        PRE_VOTE = "kraft-pre-vote", "KIP-996", None;
        LEADER_CONTACT = "kraft-leader-contact", "KIP-996", None;
        MAJORITY_PRE_VOTES = "kraft-majority-pre-votes", "KIP-996", None;
        START_ELECTION = "kraft-start-election", "KIP-595", None;
        VOTER_KEY = "kraft-voter-key", "KIP-853", None;
        ONE_VOTE = "kraft-one-vote", "KIP-595", Some("one_vote");
        NO_LEADER = "kraft-no-leader", "KIP-595", None;
        UP_TO_DATE = "kraft-up-to-date", "KIP-595", Some("compare_logs");
        GRANT_VOTE = "kraft-grant-vote", "KIP-595", Some("vote_on_disk");
        MAJORITY_VOTES = "kraft-majority-votes", "KIP-595", None;
        BEGIN_QUORUM = "kraft-begin-quorum", "KIP-595", None;
        CHECK_QUORUM = "kraft-check-quorum", "KAFKA-15489", None;
        SUCCESSOR = "kraft-successor", "KIP-595", None;
    }
    "replication" {
        LEADER_CHANGE = "kraft-leader-change", "KIP-595", None;
        APPEND_BATCH = "kraft-append-batch", "KIP-595", None;
        ONLY_LEADER = "kraft-only-leader", "KIP-595", None;
        CONSISTENCY = "kraft-consistency", "KIP-595", None;
        LONG_POLL = "kraft-long-poll", "KIP-595", None;
        TRUNCATE = "kraft-truncate", "KIP-595", None;
        APPEND = "kraft-append", "KIP-595", None;
    }
    "commit" {
        ONLY_VOTERS = "kraft-only-voters", "KIP-595", Some("only_voters");
        OWN_EPOCH = "kraft-own-epoch", "KAFKA-12619", Some("own_epoch");
        HIGH_WATERMARK = "kraft-high-watermark", "KIP-595", None;
        FOLLOWER_WATERMARK = "kraft-follower-watermark", "KIP-595", None;
    }
    "snapshots" {
        SEND_SNAPSHOT = "kraft-send-snapshot", "KIP-630", None;
    }
    "membership" {
        ONE_CHANGE = "kraft-one-change", "KIP-853", Some("one_change");
        LATEST_VOTERS = "kraft-latest-voters", "KIP-853", None;
    }
}
