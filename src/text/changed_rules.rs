//! Chooses the wording of a run with changed rules.
//!
//! A standard message can be false under a changed rule. `changed_rules.ftl` then has a counterpart, whose id is that
//! of the message with `--` and a suffix. [`Phrases`](super::Phrases) carries the selection. An event whose timer is
//! fired manually has counterparts too, because no timeout has expired in it. So do notes whose purpose is only
//! apparent from the rest of their event.

use crate::explain::is_forced_timeout;
use crate::raft::{ProtocolSettings, QUORUM, StateMachineRequest};
use crate::sim::{Command, TraceEvent, TraceEventKind};

/// Each suffix, with the changes that select it. If a message has several counterparts, the earlier one is used.
const SUFFIXES: &[(&str, &[&str])] = &[
    ("forced", &[]),
    ("unverified-match", &["match_from_log_end", "use_stale_responses", "check_prev"]),
    ("self-count", &["removed_does_not_count"]),
    ("observers", &["only_voters"]),
    ("stale-votes", &["count_stale_votes"]),
    ("on-all", &["commit_if_on_all"]),
    ("quorum", &[QUORUM]),
    ("second-vote", &["one_vote", "vote_on_disk", "volatile_vote", "volatile_term", "clear_vote_on_append"]),
    ("kept-vote", &["keep_vote_across_terms"]),
    ("by-length", &["longest_log_wins"]),
    ("by-term", &["last_term_only"]),
    ("logs-compared", &[]),
    ("strictly-newer", &["strictly_newer_log"]),
    ("no-reset", &["no_reset_on_append"]),
    ("reset-on-acceptance", &["no_reset_on_rejected_append"]),
    ("unverified-commit", &["commit_to_log_end", "commit_before_check", "check_prev"]),
    ("always-truncates", &["cut_at_conflict"]),
    ("committed-configuration", &["config_from_log"]),
    ("one-majority", &["both_majorities"]),
    ("early-transfer", &["transfer_when_caught_up"]),
    ("leases", &[]),
    ("pre-vote", &[]),
    ("read", &[]),
    ("unscheduled", &[]),
];

/// The suffixes that a run selects, with one bit for each.
#[derive(Clone, Copy, Debug)]
pub struct Rules(u32);

const _: () = assert!(SUFFIXES.len() <= u32::BITS as usize);

impl Rules {
    pub const STANDARD: Self = Self(0);

    pub fn of(protocol: &ProtocolSettings) -> Self {
        let changes = protocol.changes();
        let selected =
            SUFFIXES.iter().enumerate().filter(|(_, (_, names))| changes.iter().any(|it| names.contains(it)));
        Self(selected.map(|(bit, _)| 1 << bit).sum())
            .with("leases", protocol.has_leases())
            .with("logs-compared", !changes.contains(&"compare_logs"))
    }

    fn with(self, suffix: &str, is_selected: bool) -> Self {
        let bit = SUFFIXES.iter().position(|&(other, _)| other == suffix).expect("a listed suffix");
        Self(self.0 | u32::from(is_selected) << bit)
    }

    /// Also selects the suffixes for the event with this trace.
    pub fn in_step(self, trace: &[TraceEvent]) -> Self {
        let has = |test: fn(TraceEventKind) -> bool| trace.iter().any(|event| test(event.what));
        let is_read = |what| match what {
            TraceEventKind::Command(Command::Ask { ask: StateMachineRequest::Read { .. }, .. }) => true,
            TraceEventKind::Delivered { summary, .. } => summary.kind.rpc() == Some("ReadIndex"),
            _ => false,
        };
        let is_request = |what| match what {
            TraceEventKind::Command(command) => !matches!(command, Command::RunNow { .. }),
            other => matches!(other, TraceEventKind::Delivered { .. }),
        };
        self.with("forced", is_forced_timeout(trace))
            .with("pre-vote", has(|what| matches!(what, TraceEventKind::Note(note) if note.is_pre_vote())))
            .with("read", has(is_read))
            .with("unscheduled", has(is_request))
    }

    /// The id of the counterpart that replaces a message, if one exists.
    pub fn counterpart(self, id: &str, exists: impl Fn(&str) -> bool) -> Option<String> {
        let selected = SUFFIXES.iter().enumerate().filter(|(bit, _)| self.0 >> bit & 1 == 1);
        selected.map(|(_, (suffix, _))| format!("{id}--{suffix}")).find(|id| exists(id))
    }
}
