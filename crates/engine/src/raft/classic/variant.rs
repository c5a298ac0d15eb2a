//! Variants: changes to the rules of Figure 2 that a user can select to see their effect. Some are common
//! implementation mistakes, and some are optimisations. `docs/reference/methods.md` describes each one.
//!
//! This file only lists them. The protocol code tests `has_variant` wherever a variant acts differently. Each variant
//! has its own rule text, which the user interface shows in place of the standard rule from `rulebook.rs`, or in
//! addition to it.

use super::rulebook;
use crate::raft::checks::{ProtocolRule, RuleName};

/// What a variant does to Raft's guarantees.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Impact {
    /// The variant preserves safety and progress.
    Safe,
    /// The variant is safe, but delays progress.
    Slower,
    /// The variant can violate a safety property.
    Unsafe,
    /// The variant is safe, but a connected majority may never commit another entry.
    NoProgress,
}

/// The numbers of nodes that elect a leader and that commit an entry, in place of majorities.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Quorum {
    pub election: u8,
    pub commit: u8,
}

impl Quorum {
    #[must_use]
    pub const fn new(election: u8, commit: u8) -> Self {
        Self { election, commit }
    }

    /// Whether the sizes are safe in a cluster with this many voters: any two election quorums must intersect, and so
    /// must any election quorum and any commit quorum.
    #[must_use]
    pub const fn intersects(self, voters: u8) -> bool {
        self.election > voters / 2 && self.election.saturating_add(self.commit) > voters
    }
}

macro_rules! variants {
    ($($(#[$doc:meta])* $variant:ident = $name:literal, $impact:ident, $how:ident $standard:ident;)*) => {
        /// A change to one of Raft's rules. Stored runs identify a variant by its position, so new variants go at the
        /// end.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Variant { $($(#[$doc])* $variant,)* }

        static RULES: &[ProtocolRule] = &[$(
            ProtocolRule {
                id: concat!("raft-variant-", $name),
                name: rulebook::$standard.name,
                source: "",
                switch: None,
            },
        )*];

        impl Variant {
            pub const ALL: &[Self] = &[$(Self::$variant,)*];

            /// The variant's name in scenario files and on the command line.
            #[must_use]
            pub const fn name(self) -> &'static str {
                match self { $(Self::$variant => $name,)* }
            }

            #[must_use]
            pub const fn impact(self) -> Impact {
                match self { $(Self::$variant => Impact::$impact,)* }
            }

            /// The standard rule that the variant changes. A run can use at most one variant of each standard rule.
            #[must_use]
            pub fn standard_rule(self) -> &'static ProtocolRule {
                match self { $(Self::$variant => &rulebook::$standard,)* }
            }

            /// Whether the variant's rule is displayed in place of the standard one, and not in addition to it.
            pub(super) const fn is_replacement(self) -> bool {
                match self { $(Self::$variant => variants!(@ $how),)* }
            }
        }
    };
    (@ replaces) => { true };
    (@ extends) => { false };
}

// Each line has the variant, its name in files, its impact, and the standard rule that it changes. The variant's text
// is displayed in place of that rule (`replaces`) or in addition to it (`extends`).
variants! {
    /// currentTerm is not persisted.
    VolatileTerm = "volatile_term", Unsafe, replaces RESTART;
    /// votedFor is not persisted.
    VolatileVote = "volatile_vote", Unsafe, replaces RESTART;
    /// The log is not persisted.
    VolatileLog = "volatile_log", Unsafe, replaces RESTART;
    /// commitIndex is persisted.
    PersistentCommit = "persistent_commit", Safe, replaces RESTART;
    /// Voters compare logs only by length.
    LongestLogWins = "longest_log_wins", Unsafe, replaces UP_TO_DATE;
    /// Voters compare logs only by last term.
    LastTermOnly = "last_term_only", Unsafe, replaces UP_TO_DATE;
    /// Voters require a strictly more up-to-date log.
    StrictlyNewerLog = "strictly_newer_log", NoProgress, replaces UP_TO_DATE;
    /// Every RequestVote resets the election timer.
    ResetOnAnyVoteRequest = "reset_on_any_vote_request", Slower, extends GRANT_VOTE;
    /// Granting a vote does not reset the election timer.
    NoResetOnVote = "no_reset_on_vote", Slower, replaces GRANT_VOTE;
    /// A higher term resets the election timer.
    ResetOnHigherTerm = "reset_on_higher_term", Slower, replaces HIGHER_TERM;
    /// votedFor is not cleared in a new term.
    KeepVoteAcrossTerms = "keep_vote_across_terms", NoProgress, replaces HIGHER_TERM;
    /// Every AppendEntries clears votedFor.
    ClearVoteOnAppend = "clear_vote_on_append", Unsafe, replaces FOLLOW_LEADER;
    /// A follower caps leaderCommit at the end of its log.
    CommitToLogEnd = "commit_to_log_end", Unsafe, replaces FOLLOWER_COMMIT;
    /// A follower adopts leaderCommit despite a failed consistency check.
    CommitBeforeCheck = "commit_before_check", Unsafe, extends FOLLOWER_COMMIT;
    /// A leader commits older entries that every node in its configuration stores.
    CommitIfOnAll = "commit_if_on_all", Unsafe, extends OWN_TERM;
    /// A success sets matchIndex to the leader's last index.
    MatchFromLogEnd = "match_from_log_end", Unsafe, replaces MATCH_INDEX;
    /// A late response can lower matchIndex.
    MatchCanDecrease = "match_can_decrease", Safe, extends MATCH_INDEX;
    /// A rejection resets nextIndex to matchIndex + 1.
    NextIndexFromStart = "next_index_from_start", Safe, replaces NEXT_INDEX;
    /// Votes from earlier elections count.
    CountStaleVotes = "count_stale_votes", Unsafe, extends CURRENT_ELECTION;
    /// A leader uses responses from earlier terms.
    UseStaleResponses = "use_stale_responses", Unsafe, extends CURRENT_TERM;
    /// AppendEntries does not reset the election timer.
    NoResetOnAppend = "no_reset_on_append", NoProgress, replaces FOLLOW_LEADER;
    /// A rejected AppendEntries does not reset the election timer.
    NoResetOnRejectedAppend = "no_reset_on_rejected_append", NoProgress, replaces FOLLOW_LEADER;
}

impl Variant {
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|variant| variant.name() == name)
    }

    /// Whether the variant can be combined with lease reads. A lease assumes that a follower which has responded to a
    /// heartbeat starts no election for a whole timeout.
    #[must_use]
    pub const fn supports_leases(self) -> bool {
        !matches!(self, Self::NoResetOnAppend | Self::NoResetOnRejectedAppend)
    }

    /// The rule that describes this variant, for display.
    #[must_use]
    pub fn rule(self) -> &'static ProtocolRule {
        &RULES[self as usize]
    }
}

macro_rules! quorum_rules {
    ($($standard:ident = $id:literal;)*) => {
        /// Each rule that mentions a majority, with the rule that is displayed instead if a [`Quorum`] replaces
        /// majorities.
        pub(super) static QUORUM_RULES: &[(&ProtocolRule, ProtocolRule)] = &[$((
            &rulebook::$standard,
            ProtocolRule { id: $id, name: rulebook::$standard.name, source: "", switch: None },
        ),)*];
    };
}

quorum_rules! {
    MAJORITY_VOTES = "raft-variant-quorum-votes";
    MAJORITY_PRE_VOTES = "raft-variant-quorum-pre-votes";
    MAJORITY_MATCH = "raft-variant-quorum-match";
    CHECK_QUORUM = "raft-variant-quorum-contact";
    READ_QUORUM = "raft-variant-quorum-read";
}

/// The rule that rejects membership changes if a [`Quorum`] replaces majorities.
pub(super) static FIXED_MEMBERSHIP: ProtocolRule =
    ProtocolRule { id: "raft-variant-quorum-fixed", name: RuleName::FixedMembership, source: "", switch: None };
