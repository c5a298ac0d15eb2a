//! Says how a [rerun](crate::moves::Rerun) under another protocol or option has made a move differently, or what only
//! one of two runs has recorded.

use super::results::repeated_result;
use crate::app::stage::steps::view::move_names::series_name;
use crate::moves::{Deviation, DeviationKind, Difference, Failure, Hindrance, Parting, Peculiarity, Series};
use crate::raft::{ClientResponse, RefusedRequest, ReplicaId, RequestError};
use crate::report::wording::{self, language, phrases};
use crate::session::Session;
use crate::text::Sentence;
use crate::{label, tr};

fn node_name(node: ReplicaId) -> Sentence {
    language().who(node)
}

/// The node that has refused a move, if one has, and the clause that says why the move has failed.
fn failure_reason(repeated: &Session, failure: Failure) -> (Option<ReplicaId>, Sentence) {
    let phrases = phrases(repeated);
    match failure {
        Failure::Hindered(Hindrance::NoLeader) => (None, tr!("repeat-no-leader")),
        Failure::Hindered(Hindrance::AlreadyLeader(node)) => {
            (None, tr!("repeat-already-leader", node = node_name(node)))
        }
        Failure::Hindered(Hindrance::NoMessage { from, to }) => {
            (None, tr!("repeat-no-message", from = node_name(from), to = node_name(to)))
        }
        Failure::Hindered(Hindrance::Rejected(error)) => (None, language().command_error(&error)),
        Failure::Hindered(Hindrance::RunIsFull) => (None, tr!("repeat-full")),
        Failure::LeaderOutOfReach => (None, tr!("repeat-leader-out-of-reach")),
        Failure::Refused { request: RefusedRequest::UnfinishedTransfer { to }, .. } => {
            (None, tr!("repeat-no-takeover", node = node_name(to)))
        }
        Failure::Refused { node, request: RefusedRequest::NotVoter } => (Some(node), tr!("repeat-not-voter")),
        Failure::Refused { node, request: RefusedRequest::Failed(error) } => {
            (Some(node), phrases.rejection_reason(error))
        }
        Failure::ReadRefused { node, response: ClientResponse::Transferring { to } } => {
            (Some(node), phrases.rejection_reason(RequestError::Transferring { to }))
        }
        Failure::ReadRefused { node, .. } => (Some(node), tr!("repeat-not-leader")),
    }
}

/// The clause that says why a fault has no fair counterpart in the repeated run.
fn parting_reason(repeated: &Session, parting: Parting) -> Sentence {
    match parting {
        Parting::ExtraLeader(node) => tr!("parting-extra-leader", node = node_name(node)),
        Parting::MissingLeader => tr!("parting-missing-leader"),
        Parting::UnlikeLeader(node) => tr!("parting-unlike-leader", node = node_name(node)),
        Parting::OtherVoters => tr!("parting-other-voters"),
        Parting::OtherNodesRunning => tr!("parting-other-nodes"),
        Parting::Failed(failure) => {
            let (_, reason) = failure_reason(repeated, failure);
            reason
        }
    }
}

/// `opening` names the rules of the repeated run, as in "With PreVote".
fn describe_deviation([original, repeated]: [&Session; 2], opening: String, deviation: Deviation) -> String {
    let name = Series::first_of(&[deviation.command]).map(|series| series_name(original, series)).unwrap_or_default();
    let sentence = match deviation.kind {
        DeviationKind::Failed(failure) => match failure_reason(repeated, failure) {
            (Some(node), reason) => {
                tr!("repeat-refused", opening = opening, name = name, node = node_name(node), reason = reason)
            }
            (None, reason) => tr!("repeat-failed", opening = opening, name = name, reason = reason),
        },
        DeviationKind::Parted(parting) => {
            tr!("repeat-parted", name = name, opening = opening, reason = parting_reason(repeated, parting))
        }
        DeviationKind::Resigned(node) => tr!("repeat-resigned", opening = opening, node = node_name(node)),
        DeviationKind::VotersWaited(node) => tr!("repeat-voters-waited", opening = opening, node = node_name(node)),
        DeviationKind::RequestWaited(winner) => {
            tr!("repeat-request-waited", opening = opening, name = name, winner = node_name(winner))
        }
    };
    wording::plain(original, &sentence)
}

/// `opening` names the rules of `session`, the run that has the peculiarity.
fn describe_peculiarity(session: &Session, opening: String, peculiarity: Peculiarity) -> String {
    let sentence = match peculiarity {
        Peculiarity::RefusedPreVote(node) => tr!("repeat-pre-vote-refused", opening = opening, node = node_name(node)),
        Peculiarity::LostQuorum(node) if wording::words(session).pulls => {
            tr!("repeat-too-few-fetches", opening = opening, node = node_name(node))
        }
        Peculiarity::LostQuorum(node) => tr!("repeat-no-quorum", opening = opening, node = node_name(node)),
        Peculiarity::PreVoteRounds => tr!("repeat-pre-vote-rounds", opening = opening),
    };
    wording::plain(session, &sentence)
}

/// `openings` name the rules of each run.
pub fn describe_difference(runs: [&Session; 2], openings: [String; 2], difference: Difference) -> String {
    let ([_, repeated], [_, opening]) = (runs, openings.clone());
    match difference {
        Difference::Deviation(deviation) => describe_deviation(runs, opening, deviation),
        Difference::Peculiarity(side, peculiarity) => {
            describe_peculiarity(runs[side], openings[side].clone(), peculiarity)
        }
        Difference::Winners => label!("repeat-other-winners"),
        Difference::Result(row) => {
            let sentence = tr!("repeat-result", opening = opening, result = repeated_result(repeated, row));
            wording::plain(repeated, &sentence)
        }
    }
}
