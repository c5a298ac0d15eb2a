//! Labels for cluster settings and for the rules that can be disabled.

use crate::raft::Rule;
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

    pub fn rule_label(self, rule: Rule) -> &'static str {
        match rule {
            Rule::OneVote => self.label("switch-one-vote"),
            Rule::VoteOnDisk => self.label("switch-vote-on-disk"),
            Rule::EntriesOnDisk => self.label("switch-entries-on-disk"),
            Rule::CompareLogs => self.label("switch-compare-logs"),
            Rule::CountOwnTerm => self.label("switch-count-own-term"),
            Rule::CheckPrev => self.label("switch-check-prev"),
            Rule::CutAtConflict => self.label("switch-cut-at-conflict"),
            Rule::RefuseOldTerm => self.label("switch-refuse-old-term"),
            Rule::KeepKnown => self.label("switch-keep-known"),
            Rule::SessionsInSnapshot => self.label("switch-sessions-in-snapshot"),
            Rule::ConfigFromLog => self.label("switch-config-from-log"),
            Rule::ConfigRollsBack => self.label("switch-config-rolls-back"),
            Rule::OneChange => self.label("switch-one-change"),
            Rule::ChangeAfterOwnEntry => self.label("switch-change-after-own-entry"),
            Rule::Joint => self.label("switch-joint"),
            Rule::BothMajorities => self.label("switch-both-majorities"),
            Rule::RemovedDoesNotCount => self.label("switch-removed-does-not-count"),
            Rule::RoundForReads => self.label("switch-round-for-reads"),
            Rule::OwnEntryForReads => self.label("switch-own-entry-for-reads"),
            Rule::LeaseNeedsVotes => self.label("switch-lease-needs-votes"),
            Rule::LeaseAndRestart => self.label("switch-lease-and-restart"),
            Rule::LeaseAndTerms => self.label("switch-lease-and-terms"),
            Rule::LeaseAndTransfer => self.label("switch-lease-and-transfer"),
            Rule::PreVoteLease => self.label("switch-pre-vote-lease"),
            Rule::RunOnce => self.label("switch-run-once"),
            Rule::CatchUp => self.label("switch-catch-up"),
            Rule::TransferWhenCaughtUp => self.label("switch-transfer-when-caught-up"),
            Rule::OwnEpoch => self.label("switch-own-epoch"),
            Rule::OnlyVoters => self.label("switch-only-voters"),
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
