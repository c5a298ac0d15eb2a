//! Labels for cluster settings and for the rules that can be disabled.

use crate::text::Phrases;

impl Phrases {
    /// The label of the setting at a path of the scenario format, and its unit or a hint. Both are empty for an unknown
    /// path.
    pub fn setting_label(self, path: &str) -> (&'static str, &'static str) {
        match path {
            "replicas" => (self.label("setting-nodes"), self.label("setting-node-range")),
            "seed" => (self.label("setting-random-seed"), ""),
            "links.latency_min_us" => (self.label("setting-min-latency"), "ms"),
            "links.latency_max_us" => (self.label("setting-max-latency"), "ms"),
            "links.loss_ppm" => (self.label("setting-message-loss"), "%"),
            "raft_client.poll_state_max_age_ms" => (self.label("setting-max-poll-age"), "ms"),
            "raft_client.form" => (self.label("setting-executor-mode"), ""),
            "protocol.kraft.observers" => (self.label("setting-observers"), self.label("setting-observers-hint")),
            "protocol.kraft.election_timeout_ms" => {
                (self.label("setting-election-timeout"), self.label("setting-election-timeout-hint"))
            }
            "protocol.kraft.fetch_timeout_ms" => (self.label("setting-fetch-timeout"), "ms"),
            "protocol.kraft.linger_ms" => (self.label("setting-append-linger"), "ms"),
            "protocol.kraft.bootstrap" => {
                (self.label("setting-leader-discovery"), self.label("setting-leader-discovery-hint"))
            }
            "protocol.kraft.voters_from" => (self.label("setting-quorum-type"), ""),
            "protocol.kraft.auto_join" => (self.label("setting-auto-join"), self.label("setting-auto-join-hint")),
            "protocol.kraft.snapshot_every" => {
                (self.label("setting-snapshot-interval"), self.label("setting-snapshot-records"))
            }
            "protocol.classic.election_min_ms" => (self.label("setting-min-election-timeout"), "ms"),
            "protocol.classic.election_max_ms" => (self.label("setting-max-election-timeout"), "ms"),
            "protocol.classic.heartbeat_ms" => (self.label("setting-heartbeat-interval"), "ms"),
            "protocol.classic.batch" => (self.label("setting-max-batch-size"), self.label("setting-batch-hint")),
            "protocol.classic.backtracking" => (self.label("setting-backtracking"), ""),
            "protocol.classic.refused" => (self.label("setting-rejected-candidate"), ""),
            "protocol.classic.newcomers" => (self.label("setting-spare-nodes"), self.label("setting-spare-nodes-hint")),
            "protocol.classic.snapshot_every" => {
                (self.label("setting-snapshot-interval"), self.label("setting-snapshot-entries"))
            }
            "protocol.classic.reads" => (self.label("setting-read-mode"), ""),
            "protocol.classic.rules.no_op" => (self.label("setting-no-op-entry"), self.label("setting-no-op-hint")),
            "protocol.classic.rules.pre_vote" => ("PreVote", self.label("setting-pre-vote-hint")),
            "protocol.classic.rules.check_quorum" => ("CheckQuorum", self.label("setting-check-quorum-hint")),
            "protocol.classic.pipelining" => (self.label("setting-pipelining"), self.label("setting-pipelining-hint")),
            _ => ("", ""),
        }
    }

    /// The label of the rule with this key; empty if the key is unknown.
    pub fn rule_label(self, key: &str) -> &'static str {
        match key {
            "one_vote" => self.label("switch-one-vote"),
            "vote_on_disk" => self.label("switch-vote-on-disk"),
            "entries_on_disk" => self.label("switch-entries-on-disk"),
            "compare_logs" => self.label("switch-compare-logs"),
            "count_own_term" => self.label("switch-count-own-term"),
            "check_prev" => self.label("switch-check-prev"),
            "cut_at_conflict" => self.label("switch-cut-at-conflict"),
            "refuse_old_term" => self.label("switch-refuse-old-term"),
            "keep_known" => self.label("switch-keep-known"),
            "sessions_in_snapshot" => self.label("switch-sessions-in-snapshot"),
            "config_from_log" => self.label("switch-config-from-log"),
            "config_rolls_back" => self.label("switch-config-rolls-back"),
            "one_change" => self.label("switch-one-change"),
            "change_after_own_entry" => self.label("switch-change-after-own-entry"),
            "joint" => self.label("switch-joint"),
            "both_majorities" => self.label("switch-both-majorities"),
            "removed_does_not_count" => self.label("switch-removed-does-not-count"),
            "round_for_reads" => self.label("switch-round-for-reads"),
            "own_entry_for_reads" => self.label("switch-own-entry-for-reads"),
            "lease_needs_votes" => self.label("switch-lease-needs-votes"),
            "lease_and_restart" => self.label("switch-lease-and-restart"),
            "lease_and_terms" => self.label("switch-lease-and-terms"),
            "lease_and_transfer" => self.label("switch-lease-and-transfer"),
            "pre_vote_lease" => self.label("switch-pre-vote-lease"),
            "run_once" => self.label("switch-run-once"),
            "catch_up" => self.label("switch-catch-up"),
            "transfer_when_caught_up" => self.label("switch-transfer-when-caught-up"),
            "own_epoch" => self.label("switch-own-epoch"),
            "only_voters" => self.label("switch-only-voters"),
            _ => "",
        }
    }

    /// The options of the setting at a path; empty if it has none.
    pub fn setting_options(self, path: &str) -> Vec<&'static str> {
        match path {
            "raft_client.form" => vec![self.label("option-separate-events"), self.label("option-one-poll-event")],
            "protocol.classic.backtracking" => vec![
                self.label("option-one-entry-at-a-time"),
                self.label("option-one-term-at-a-time"),
                self.label("option-using-both-logs"),
            ],
            "protocol.kraft.voters_from" => {
                vec![self.label("option-static"), self.label("option-static-upgradable"), self.label("option-dynamic")]
            }
            "protocol.classic.reads" => {
                vec![self.label("option-log"), "ReadIndex", self.label("option-lease"), self.label("option-local")]
            }
            "protocol.classic.refused" => {
                vec![self.label("option-keeps-waiting"), self.label("option-becomes-follower")]
            }
            _ => Vec::new(),
        }
    }
}
