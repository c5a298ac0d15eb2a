//! Chooses the wording of a run in which the user has changed Raft's rules.
//!
//! A standard message, such as "a majority has the entry", can be false under a changed rule. `changed_rules.ftl` then
//! has a *counterpart*, whose id is that of the message with `--` and a [`Suffix`]. For example, if the quorum sizes
//! are changed, `reason-leads--quorum` replaces `reason-leads`. A few suffixes depend on a setting or on the event
//! instead. [`Phrases`](super::Phrases) holds the [`Suffixes`] that apply to a run.

use crate::explain::is_forced_timeout;
use crate::raft::RuleChange::{Disabled, Variant as With};
use crate::raft::{ProtocolSettings, RoleKind, Rpc, Rule, RuleChange, StateMachineRequest, Variant};
use crate::sim::{Command, TraceEvent, TraceEventKind, notes_of};

/// Defines [`Suffix`]. A line has the variant, its text in message ids, and the changed rules that select it, if any.
macro_rules! suffixes {
    ($($(#[$comment:meta])* $suffix:ident = $text:literal $(if changed [$($rule:expr),+])?;)*) => {
        /// A circumstance in which some messages need other words. If several apply to a message, the first one wins.
        #[derive(Clone, Copy)]
        enum Suffix { $($(#[$comment])* $suffix),* }

        const SUFFIXES: &[(Suffix, &str, &[RuleChange])] = &[$((Suffix::$suffix, $text, &[$($($rule),+)?])),*];
    };
}

suffixes! {
    /// A KRaft node becomes prospective and at once a candidate, so it requests no pre-votes.
    NoPreVotes = "no-pre-votes";
    /// A KRaft node has already changed its role, and perhaps its epoch, before it becomes prospective.
    SecondRole = "second-role";
    /// The user has fired a timer, so no timeout has expired.
    Forced = "forced";
    UnverifiedMatch = "unverified-match" if changed [With(Variant::MatchFromLogEnd), With(Variant::UseStaleResponses), Disabled(Rule::CheckPrev)];
    SelfCount = "self-count" if changed [Disabled(Rule::RemovedDoesNotCount)];
    Observers = "observers" if changed [Disabled(Rule::OnlyVoters)];
    StaleVotes = "stale-votes" if changed [With(Variant::CountStaleVotes)];
    AnyEpoch = "any-epoch" if changed [Disabled(Rule::OwnEpoch)];
    OnAll = "on-all" if changed [With(Variant::CommitIfOnAll)];
    Quorum = "quorum" if changed [RuleChange::Quorum];
    SecondVote = "second-vote"
        if changed [Disabled(Rule::OneVote), Disabled(Rule::VoteOnDisk), With(Variant::VolatileVote), With(Variant::VolatileTerm), With(Variant::ClearVoteOnAppend)];
    KeptVote = "kept-vote" if changed [With(Variant::KeepVoteAcrossTerms)];
    ByLength = "by-length" if changed [With(Variant::LongestLogWins)];
    ByTerm = "by-term" if changed [With(Variant::LastTermOnly)];
    /// Voters compare logs, as they do in standard Raft. Here it is the counterpart that relies on the rule, so the
    /// suffix is selected unless the rule is disabled.
    LogsCompared = "logs-compared";
    StrictlyNewer = "strictly-newer" if changed [With(Variant::StrictlyNewerLog)];
    ResetOnAnyRequest = "reset-on-any-request" if changed [With(Variant::ResetOnAnyVoteRequest)];
    NoReset = "no-reset" if changed [With(Variant::NoResetOnAppend)];
    ResetOnAcceptance = "reset-on-acceptance" if changed [With(Variant::NoResetOnRejectedAppend)];
    UnverifiedCommit = "unverified-commit" if changed [With(Variant::CommitToLogEnd), With(Variant::CommitBeforeCheck), Disabled(Rule::CheckPrev)];
    AlwaysTruncates = "always-truncates" if changed [Disabled(Rule::CutAtConflict)];
    CommittedConfiguration = "committed-configuration" if changed [Disabled(Rule::ConfigFromLog)];
    OneMajority = "one-majority" if changed [Disabled(Rule::BothMajorities)];
    EarlyTransfer = "early-transfer" if changed [Disabled(Rule::TransferWhenCaughtUp)];
    /// The leader serves reads under a lease.
    Leases = "leases";
    /// The event belongs to a pre-vote, not to an election.
    PreVote = "pre-vote";
    /// The event handles a read, so the leader sends heartbeats to confirm that it still leads.
    Read = "read";
    /// A message or a command caused the event, so its heartbeats are not the periodic ones.
    Unscheduled = "unscheduled";
}

/// The suffixes that a run selects, with one bit for each.
#[derive(Clone, Copy, Debug)]
pub struct Suffixes(u32);

const _: () = assert!(SUFFIXES.len() <= u32::BITS as usize);

impl Suffixes {
    pub const STANDARD: Self = Self(0);

    pub fn of(protocol: &ProtocolSettings) -> Self {
        let is_changed = |&change: &RuleChange| protocol.has(change);
        SUFFIXES
            .iter()
            .fold(Self::STANDARD, |suffixes, &(suffix, _, rules)| suffixes.with(suffix, rules.iter().any(is_changed)))
            .with(Suffix::Leases, protocol.has_leases())
            .with(Suffix::LogsCompared, !protocol.has(Rule::CompareLogs))
    }

    const fn with(self, suffix: Suffix, is_selected: bool) -> Self {
        Self(self.0 | (is_selected as u32) << suffix as u32)
    }

    /// Also selects the suffixes for the input with this trace.
    pub fn in_step(self, trace: &[TraceEvent]) -> Self {
        let any_event = |test: fn(TraceEventKind) -> bool| trace.iter().any(|event| test(event.kind));
        let is_read = |kind| match kind {
            TraceEventKind::Command(Command::Ask { request: StateMachineRequest::Read { .. }, .. }) => true,
            TraceEventKind::Delivered { summary, .. } => summary.kind.rpc() == Some(Rpc::ReadIndex),
            _ => false,
        };
        // `RunNow` only brings forward an event that was already scheduled.
        let is_unscheduled = |kind| match kind {
            TraceEventKind::Command(command) => !matches!(command, Command::RunNow { .. }),
            other => matches!(other, TraceEventKind::Delivered { .. }),
        };
        let new_roles = || notes_of(trace).filter_map(|note| Some(note.role_change()?.to));
        let becomes = |role| new_roles().any(|new_role| new_role == role);
        self.with(Suffix::Forced, is_forced_timeout(trace))
            .with(Suffix::NoPreVotes, becomes(RoleKind::Prospective) && becomes(RoleKind::Candidate))
            .with(Suffix::SecondRole, new_roles().skip(1).any(|role| role == RoleKind::Prospective))
            .with(Suffix::PreVote, any_event(|kind| matches!(kind, TraceEventKind::Note(note) if note.is_pre_vote())))
            .with(Suffix::Read, any_event(is_read))
            .with(Suffix::Unscheduled, any_event(is_unscheduled))
    }

    /// The id of the counterpart that replaces a message, if one exists.
    pub fn counterpart(self, id: &str, exists: impl Fn(&str) -> bool) -> Option<String> {
        let selected_suffixes = SUFFIXES.iter().filter(|&&(suffix, ..)| self.0 & 1 << suffix as u32 != 0);
        selected_suffixes.map(|(_, text, _)| format!("{id}--{text}")).find(|id| exists(id))
    }
}
