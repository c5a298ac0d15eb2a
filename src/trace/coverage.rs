//! Reports the checks for which a log lacks the information, so that "no findings" is not mistaken for "correct".

use super::import::Trace;
use super::judge::Judge;
use super::line::{Event, Kind, What};
use crate::raft::{ReplicaId, ReplicaSet, RoleKind};
use serde::{Deserialize, Serialize};

/// A group of rules that need the same information.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Check {
    OneLeader,
    OneVote,
    UpToDate,
    Persistence,
    Replication,
    Commit,
    Apply,
}

impl Check {
    const ALL: [Self; 7] = [
        Self::OneLeader,
        Self::OneVote,
        Self::UpToDate,
        Self::Persistence,
        Self::Replication,
        Self::Commit,
        Self::Apply,
    ];

    /// A stable name for programs.
    #[must_use]
    pub const fn code(self) -> &'static str {
        match self {
            Self::OneLeader => "one_leader",
            Self::OneVote => "one_vote",
            Self::UpToDate => "up_to_date",
            Self::Persistence => "persistence",
            Self::Replication => "replication",
            Self::Commit => "commit",
            Self::Apply => "apply",
        }
    }

    fn is_possible(self, events: &[Event]) -> bool {
        let any = |filter: fn(&Event) -> bool| events.iter().any(filter);
        let grants = || {
            any(
                |it| matches!(&it.what, What::Send(it) if it.kind == Kind::Vote && it.ok == Some(true) && it.term.is_some()),
            )
        };
        let appends =
            || any(|it| matches!(&it.what, What::Receive(it) if it.kind == Kind::Append && it.index.is_some()));
        match self {
            Self::OneLeader => any(|it| it.now.role == Some(RoleKind::Leader) && it.now.term.is_some()),
            Self::OneVote => grants() || any(|it| it.now.vote.flatten().is_some() && it.now.term.is_some()),
            Self::UpToDate => {
                grants()
                    && any(|it| it.now.last_term.is_some() || it.now.log.is_some())
                    && any(
                        |it| matches!(&it.what, What::Send(it) | What::Receive(it) if it.kind == Kind::Vote && it.log_term.is_some()),
                    )
            }
            Self::Persistence => any(|it| it.what == What::Start) && any(|it| it.now.term.is_some()),
            Self::Replication => appends() && any(|it| it.now.last.is_some() || it.now.log.is_some()),
            Self::Commit => appends() && any(|it| it.now.commit.is_some()),
            Self::Apply => any(|it| matches!(it.what, What::Apply(_))) && any(|it| it.what == What::Start),
        }
    }
}

/// What could not be checked in a trace.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Coverage {
    pub impossible: Vec<Check>,
    /// The number of elections whose votes and voters are in the log, so that the majority was checked.
    pub counted_elections: usize,
    /// Nodes that others mention, but that have no lines of their own.
    #[serde(serialize_with = "super::line::members")]
    pub nodes_without_lines: ReplicaSet,
}

impl Coverage {
    #[must_use]
    pub fn of(trace: &Trace) -> Self {
        let mut judge = Judge::new(trace.names.len());
        let mut nodes_without_lines: ReplicaSet = (0..).map(ReplicaId).take(trace.names.len()).collect();
        for event in &trace.events {
            judge.go_on(event);
            nodes_without_lines.remove(event.node);
        }
        let impossible = Check::ALL.into_iter().filter(|check| !check.is_possible(&trace.events)).collect();
        Self { impossible, counted_elections: judge.counted_elections, nodes_without_lines }
    }
}
