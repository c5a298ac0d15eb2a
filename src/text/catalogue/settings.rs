//! Labels for cluster settings and for the rules that can be disabled.

use super::locale::{Locale, Localized};

/// The label of the setting at a path of the scenario format, and its unit or a hint. Both are empty for an unknown
/// path.
pub fn setting_label(locale: Locale, path: &str) -> (&'static str, &'static str) {
    match path {
        "replicas" => (locale.label("setting-nodes"), locale.label("setting-node-range")),
        "seed" => (locale.label("setting-random-seed"), ""),
        "links.latency_min_us" => (locale.label("setting-min-latency"), "ms"),
        "links.latency_max_us" => (locale.label("setting-max-latency"), "ms"),
        "links.loss_ppm" => (locale.label("setting-message-loss"), "%"),
        "raft_client.poll_state_max_age_ms" => (locale.label("setting-max-poll-age"), "ms"),
        "raft_client.form" => (locale.label("setting-executor-mode"), ""),
        "protocol.kraft.observers" => (locale.label("setting-observers"), locale.label("setting-observers-hint")),
        "protocol.kraft.election_timeout_ms" => {
            (locale.label("setting-election-timeout"), locale.label("setting-election-timeout-hint"))
        }
        "protocol.kraft.fetch_timeout_ms" => (locale.label("setting-fetch-timeout"), "ms"),
        "protocol.kraft.linger_ms" => (locale.label("setting-append-linger"), "ms"),
        "protocol.kraft.bootstrap" => {
            (locale.label("setting-leader-discovery"), locale.label("setting-leader-discovery-hint"))
        }
        "protocol.kraft.voters_from" => (locale.label("setting-quorum-type"), ""),
        "protocol.kraft.auto_join" => (locale.label("setting-auto-join"), locale.label("setting-auto-join-hint")),
        "protocol.kraft.snapshot_every" => {
            (locale.label("setting-snapshot-interval"), locale.label("setting-snapshot-records"))
        }
        "protocol.classic.election_min_ms" => (locale.label("setting-min-election-timeout"), "ms"),
        "protocol.classic.election_max_ms" => (locale.label("setting-max-election-timeout"), "ms"),
        "protocol.classic.heartbeat_ms" => (locale.label("setting-heartbeat-interval"), "ms"),
        "protocol.classic.batch" => (locale.label("setting-max-batch-size"), locale.label("setting-batch-hint")),
        "protocol.classic.backtracking" => (locale.label("setting-backtracking"), ""),
        "protocol.classic.refused" => (locale.label("setting-rejected-candidate"), ""),
        "protocol.classic.newcomers" => (locale.label("setting-spare-nodes"), locale.label("setting-spare-nodes-hint")),
        "protocol.classic.snapshot_every" => {
            (locale.label("setting-snapshot-interval"), locale.label("setting-snapshot-entries"))
        }
        "protocol.classic.reads" => (locale.label("setting-read-mode"), ""),
        "protocol.classic.rules.no_op" => (locale.label("setting-no-op-entry"), locale.label("setting-no-op-hint")),
        "protocol.classic.rules.pre_vote" => ("PreVote", locale.label("setting-pre-vote-hint")),
        "protocol.classic.rules.check_quorum" => ("CheckQuorum", locale.label("setting-check-quorum-hint")),
        "protocol.classic.pipelining" => (locale.label("setting-pipelining"), locale.label("setting-pipelining-hint")),
        _ => ("", ""),
    }
}

/// The options of each setting that has any.
pub fn option_labels(locale: Locale) -> Vec<(&'static str, Vec<&'static str>)> {
    vec![
        ("raft_client.form", vec![locale.label("option-separate-events"), locale.label("option-one-poll-event")]),
        (
            "protocol.classic.backtracking",
            vec![
                locale.label("option-one-entry-at-a-time"),
                locale.label("option-one-term-at-a-time"),
                locale.label("option-using-both-logs"),
            ],
        ),
        (
            "protocol.kraft.voters_from",
            vec![
                locale.label("option-static"),
                locale.label("option-static-upgradable"),
                locale.label("option-dynamic"),
            ],
        ),
        (
            "protocol.classic.reads",
            vec![locale.label("option-log"), "ReadIndex", locale.label("option-lease"), locale.label("option-local")],
        ),
        (
            "protocol.classic.refused",
            vec![locale.label("option-keeps-waiting"), locale.label("option-becomes-follower")],
        ),
    ]
}

/// The label of the rule with this key; empty if the key is unknown.
pub fn rule_label(locale: Locale, key: &str) -> &'static str {
    match key {
        "one_vote" => locale.label("switch-one-vote"),
        "vote_on_disk" => locale.label("switch-vote-on-disk"),
        "entries_on_disk" => locale.label("switch-entries-on-disk"),
        "compare_logs" => locale.label("switch-compare-logs"),
        "count_own_term" => locale.label("switch-count-own-term"),
        "check_prev" => locale.label("switch-check-prev"),
        "cut_at_conflict" => locale.label("switch-cut-at-conflict"),
        "refuse_old_term" => locale.label("switch-refuse-old-term"),
        "keep_known" => locale.label("switch-keep-known"),
        "sessions_in_snapshot" => locale.label("switch-sessions-in-snapshot"),
        "config_from_log" => locale.label("switch-config-from-log"),
        "config_rolls_back" => locale.label("switch-config-rolls-back"),
        "one_change" => locale.label("switch-one-change"),
        "change_after_own_entry" => locale.label("switch-change-after-own-entry"),
        "joint" => locale.label("switch-joint"),
        "both_majorities" => locale.label("switch-both-majorities"),
        "removed_does_not_count" => locale.label("switch-removed-does-not-count"),
        "round_for_reads" => locale.label("switch-round-for-reads"),
        "own_entry_for_reads" => locale.label("switch-own-entry-for-reads"),
        "lease_needs_votes" => locale.label("switch-lease-needs-votes"),
        "lease_and_restart" => locale.label("switch-lease-and-restart"),
        "lease_and_terms" => locale.label("switch-lease-and-terms"),
        "lease_and_transfer" => locale.label("switch-lease-and-transfer"),
        "pre_vote_lease" => locale.label("switch-pre-vote-lease"),
        "run_once" => locale.label("switch-run-once"),
        "catch_up" => locale.label("switch-catch-up"),
        "transfer_when_caught_up" => locale.label("switch-transfer-when-caught-up"),
        "own_epoch" => locale.label("switch-own-epoch"),
        "only_voters" => locale.label("switch-only-voters"),
        _ => "",
    }
}
