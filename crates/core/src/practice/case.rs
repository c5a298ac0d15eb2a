//! The kinds of [practice problems](super) that a student can choose, the situations (*cases*) that each kind asks
//! about, and the rule of Raft that decides each case.

use super::random::RandomStream;
use crate::raft::Family;
use crate::raft::checks::ProtocolRule;

/// The type of question. Its discriminant selects the generator's random stream, so it must not change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// How does a node handle this RequestVote?
    Vote = 0,
    /// How does a follower handle this AppendEntries?
    Append = 1,
    /// Which nodes can win an election?
    Election = 2,
    /// What is the leader's commitIndex after this acknowledgement?
    Commit = 3,
    /// Which of these events violates a rule, and which rule?
    Bug = 4,
    /// *Play a node*: the student makes a series of decisions for one node in a run.
    Node = 5,
}

/// The situation that determines a problem's answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Case {
    // RequestVote. Each rejection has exactly one reason.
    StaleCandidate,
    AlreadyVoted,
    /// The candidate's last entry has an older term than the voter's.
    OlderLastTerm,
    ShorterLog,
    NewerLastTerm,
    LongEnoughLog,
    /// The voter has voted for a rival, but in an earlier term.
    VoteInNewTerm,
    RepeatedRequest,
    // AppendEntries.
    StaleLeader,
    /// The follower has no entry at prevLogIndex.
    MissingEntry,
    /// The follower's entry at prevLogIndex has another term than prevLogTerm.
    TermMismatch,
    Conflict,
    NewEntries,
    /// The follower already has these entries and later ones, which it must keep.
    KnownEntries,
    /// leaderCommit is beyond the last new entry.
    CommitLimited,
    // A successful AppendEntries response.
    NoMajority,
    /// A majority stores the entry, but it is from an earlier term (§5.4.2).
    OldTermEntry,
    MajorityReached,
    /// A majority stores new entries, but not all of the acknowledged ones.
    MajorityBehind,
    /// An entry of the current term also commits entries of earlier terms.
    IndirectCommit,
    // An election.
    LongerLogLoses,
    ShorterLogLoses,
    WinsDespiteRejection,
    TooFewRunning,
    // Another response to a candidate or a leader.
    VoteCounted,
    VoteRejected,
    VoteRepeated,
    Elected,
    StepsDown,
    /// The leader lowers nextIndex after a rejection.
    Backtracks,
}

impl Kind {
    /// All kinds, in the order in which the page lists them.
    pub const OFFERED: [Self; 6] = [Self::Node, Self::Vote, Self::Append, Self::Election, Self::Commit, Self::Bug];
    /// The kinds that ask a single question.
    pub const SINGLE_QUESTION: [Self; 5] = [Self::Vote, Self::Append, Self::Election, Self::Commit, Self::Bug];

    /// The name in URLs and in storage.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Vote => "vote",
            Self::Append => "append",
            Self::Election => "election",
            Self::Commit => "commit",
            Self::Bug => "bug",
            Self::Node => "node",
        }
    }

    /// The cases from which a seed selects. In a `bug` problem, a node handles the case incorrectly.
    #[must_use]
    pub const fn cases(self) -> &'static [Case] {
        use Case::*;
        match self {
            Self::Vote => &[
                StaleCandidate,
                AlreadyVoted,
                OlderLastTerm,
                ShorterLog,
                NewerLastTerm,
                LongEnoughLog,
                VoteInNewTerm,
                RepeatedRequest,
            ],
            // One rejection is listed twice, so that half of all requests are rejected.
            Self::Append => &[
                StaleLeader,
                MissingEntry,
                TermMismatch,
                TermMismatch,
                Conflict,
                NewEntries,
                KnownEntries,
                CommitLimited,
            ],
            Self::Election => &[LongerLogLoses, ShorterLogLoses, WinsDespiteRejection, TooFewRunning],
            Self::Commit => &[NoMajority, OldTermEntry, MajorityReached, MajorityBehind, IndirectCommit],
            Self::Bug => &[AlreadyVoted, OlderLastTerm, StaleLeader, TermMismatch, KnownEntries, OldTermEntry],
            // Here the case only selects the opening. With `Conflict`, two times in three, the student's node has
            // entries that the next leader lacks.
            Self::Node => &[Conflict, Conflict, NewEntries],
        }
    }

    /// The rules that decide problems of this kind.
    #[must_use]
    pub fn rules(self) -> Vec<&'static ProtocolRule> {
        let mut rules = Vec::new();
        for rule in self.cases().iter().map(|case| case.rule()) {
            if !rules.contains(&rule) {
                rules.push(rule);
            }
        }
        rules
    }

    /// The case of a seed, which is known without generating the problem.
    #[must_use]
    pub fn case(self, seed: u64) -> Case {
        self.draw_case(seed).0
    }

    /// Draws the case of a seed. Also returns the stream, from which the rest of the problem is drawn.
    pub(super) fn draw_case(self, seed: u64) -> (Case, RandomStream) {
        let mut random = RandomStream::new(seed, self as u8);
        (self.cases()[random.index(self.cases().len())], random)
    }
}

impl Case {
    /// The deciding rule. Its id is part of a storage key.
    #[must_use]
    pub fn rule(self) -> &'static ProtocolRule {
        use Case::*;
        let rule_id = match self {
            StaleCandidate => "raft-current-term",
            AlreadyVoted | RepeatedRequest => "raft-one-vote",
            OlderLastTerm | ShorterLog | NewerLastTerm | LongEnoughLog | LongerLogLoses | ShorterLogLoses => {
                "raft-up-to-date"
            }
            VoteInNewTerm | StepsDown => "raft-higher-term",
            StaleLeader => "raft-leader-term",
            MissingEntry | TermMismatch | Backtracks => "raft-consistency",
            Conflict | KnownEntries => "raft-conflict",
            NewEntries => "raft-append",
            CommitLimited => "raft-follower-commit",
            NoMajority | MajorityReached | MajorityBehind => "raft-majority-match",
            OldTermEntry | IndirectCommit => "raft-own-term",
            WinsDespiteRejection | TooFewRunning | VoteCounted | VoteRejected | VoteRepeated | Elected => {
                "raft-majority-votes"
            }
        };
        let mut rules = Family::Classic.rulebook().iter().flat_map(|(_, rules)| rules.iter());
        rules.find(|rule| rule.id == rule_id).expect("the rulebook has every deciding rule")
    }
}
