//! Reports the checks for which a log lacks the information, so that "no findings" is not mistaken for "correct".

use crate::calls::{Calls, stage_and_message};
use crate::import::Trace;
use crate::line::{Event, EventKind, Kind, Message};
use crate::rpc::CheckSummary;
use crate::state_checker::StateChecker;
use raftwerk_engine::raft::{ReplicaId, ReplicaSet, RoleKind};
use serde::{Deserialize, Serialize};

/// A group of rules that need the same information.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Check {
    OneLeader,
    OneVote,
    UpToDate,
    Persistence,
    Replication,
    Commit,
    Apply,
    /// Listed only if messages show the commit indexes of leaders but not those of followers.
    FollowerCommit,
}

impl Check {
    /// All but `FollowerCommit`, which only [`Coverage::add_messages`] reports.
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
            Self::FollowerCommit => "follower_commit",
        }
    }

    /// Whether the events state the values that this check compares. `event.now` is the state that a line prints.
    fn is_possible(self, events: &[Event]) -> bool {
        let any_event = |predicate: fn(&Event) -> bool| events.iter().any(predicate);
        let send_events = || events.iter().filter(|event| matches!(event.what, EventKind::Send(_)));
        let receive_events = || events.iter().filter(|event| matches!(event.what, EventKind::Receive(_)));
        let has_grants =
            || messages(send_events(), Kind::Vote).any(|vote| vote.ok == Some(true) && vote.term.is_some());
        let has_appends = || messages(receive_events(), Kind::Append).any(|message| message.index.is_some());
        match self {
            Self::OneLeader => any_event(|event| event.now.role == Some(RoleKind::Leader) && event.now.term.is_some()),
            Self::OneVote => {
                has_grants() || any_event(|event| event.now.vote.flatten().is_some() && event.now.term.is_some())
            }
            Self::UpToDate => {
                has_grants()
                    && any_event(|event| event.now.last_term.is_some() || event.now.log.is_some())
                    && messages(events, Kind::Vote).any(|message| message.log_term.is_some())
            }
            Self::Persistence => {
                any_event(|event| event.what == EventKind::Start) && any_event(|event| event.now.term.is_some())
            }
            Self::Replication => {
                has_appends() && any_event(|event| event.now.last.is_some() || event.now.log.is_some())
            }
            Self::Commit | Self::FollowerCommit => has_appends() && any_event(|event| event.now.commit.is_some()),
            Self::Apply => {
                any_event(|event| matches!(event.what, EventKind::Apply(_)))
                    && any_event(|event| event.what == EventKind::Start)
            }
        }
    }
}

/// The requests and responses of one kind of RPC that these events send or receive.
fn messages<'a>(events: impl IntoIterator<Item = &'a Event>, kind: Kind) -> impl Iterator<Item = &'a Message> {
    events
        .into_iter()
        .filter_map(stage_and_message)
        .map(|(_, message)| message)
        .filter(move |message| message.kind == kind)
}

/// Reports which checks a trace allowed, and which it did not.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Coverage {
    /// The checks for which the log lacks the information.
    pub impossible: Vec<Check>,
    /// The number of elections whose votes and voters are in the log, so that the majority was checked.
    pub counted_elections: usize,
    /// Nodes that others mention, but that have no lines of their own.
    #[serde(serialize_with = "crate::line::members")]
    pub nodes_without_lines: ReplicaSet,
}

impl Coverage {
    /// The coverage of the checks of printed state, once `checker` has seen every event.
    pub(crate) fn from_checker(trace: &Trace, checker: &StateChecker) -> Self {
        let mut nodes_without_lines: ReplicaSet = (0..).map(ReplicaId).take(trace.names.len()).collect();
        trace.events.iter().for_each(|event| nodes_without_lines.remove(event.node));
        let impossible = Check::ALL.into_iter().filter(|check| !check.is_possible(&trace.events)).collect();
        Self { impossible, counted_elections: checker.counted_elections, nodes_without_lines }
    }

    /// Removes from `impossible` the checks that the recorded RPCs allow, even if no line prints a node's state.
    pub(crate) fn add_messages(&mut self, events: &[Event], calls: &Calls, summary: &CheckSummary) {
        let requests = |kind: Kind| {
            events.iter().filter_map(move |event| match &event.what {
                EventKind::Send(request) if request.kind == kind && !request.is_answer => Some(request),
                _ => None,
            })
        };
        // `calls` pairs each response with its request, if the log gives them ids.
        let has_linked_responses = !calls.is_empty()
            && events.iter().any(|event| matches!(&event.what, EventKind::Send(message) if message.is_answer));
        let shows_results = |kind: Kind| {
            has_linked_responses && !messages(events, kind).any(|message| message.is_answer && message.ok.is_none())
        };
        let (has_votes, has_acknowledgements) = (shows_results(Kind::Vote), shows_results(Kind::Append));
        // Whether no line is missing, and requests name a log entry by its index and term.
        let shows_entry_ids = |kind| {
            summary.is_intact
                && requests(kind).any(|message| message.term.and(message.index).and(message.log_term).is_some())
        };
        // The nodes' logs can be reconstructed if each append also lists the terms of all its entries.
        let can_rebuild_logs = has_acknowledgements
            && shows_entry_ids(Kind::Append)
            && requests(Kind::Append).all(|message| message.entries == message.terms.len().try_into().ok());
        // A leader's commits can be verified if the log starts with the cluster, and shows up to which index each
        // acknowledgement reaches. The followers' commit indexes still appear in no message.
        let can_check_commits = summary.is_complete
            && has_acknowledgements
            && summary.bounds_acknowledgements
            && requests(Kind::Append).all(|message| message.commit.and(message.entries).is_some());
        if can_check_commits && self.impossible.contains(&Check::Commit) {
            self.impossible.push(Check::FollowerCommit);
        }
        self.impossible.retain(|check| match check {
            Check::OneLeader => !requests(Kind::Append).any(|message| message.term.is_some()),
            Check::OneVote => !(has_votes && requests(Kind::Vote).all(|message| message.term.is_some())),
            Check::UpToDate => !(can_rebuild_logs && has_votes && shows_entry_ids(Kind::Vote)),
            Check::Persistence => {
                !(has_linked_responses
                    && summary.is_intact
                    && events.iter().any(|event| event.what == EventKind::Start))
            }
            Check::Replication => !can_rebuild_logs,
            Check::Commit => !can_check_commits,
            Check::Apply | Check::FollowerCommit => true,
        });
        self.counted_elections = self.counted_elections.max(summary.counted_elections);
    }
}
