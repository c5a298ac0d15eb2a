//! Says how a [rerun](crate::moves::Rerun) under another protocol or option goes differently from its original.

use crate::app::stage::steps::view::move_names::series_name;
use crate::executor::MICROS_PER_MILLI;
use crate::moves::{Deviation, DeviationKind, Difference, Failure, Hindrance, Series};
use crate::raft::{ClientResponse, RefusedRequest, ReplicaId, RequestError};
use crate::report::entry_names::{read_result, write_text};
use crate::report::wording::{self, language, phrases};
use crate::session::Session;
use crate::text::Sentence;
use crate::{label, tr};

fn node_name(node: ReplicaId) -> Sentence {
    language().who(node)
}

fn difference_clause(difference: Difference) -> Sentence {
    match difference {
        Difference::Leads { node, instead_of: Some(other) } => {
            tr!("repeat-leads-instead", node = node_name(node), other = node_name(other))
        }
        Difference::Leads { node, instead_of: None } => tr!("repeat-leads", node = node_name(node)),
        Difference::AlsoLeads(node) => tr!("repeat-also-leads", node = node_name(node)),
        Difference::DoesNotLead(node) => tr!("repeat-does-not-lead", node = node_name(node)),
        Difference::Commits { write, count, is_fewer } => {
            let write = write_text(write).unwrap_or_default();
            match count {
                0 => tr!("repeat-not-committed", write = write),
                1 if !is_fewer => tr!("repeat-committed", write = write),
                _ => tr!("repeat-committed-times", write = write, count = count),
            }
        }
        Difference::Voter { node, is_voter } => {
            tr!(if is_voter { "repeat-is-voter" } else { "repeat-is-no-voter" }, node = node_name(node))
        }
        Difference::ReadReturns { key, value } => tr!("repeat-read-returns", result = read_result(key, value)),
        Difference::ReadUnanswered => tr!("repeat-read-unanswered"),
        Difference::Violation { is_present: true } => tr!("repeat-violation"),
        Difference::Violation { is_present: false } => tr!("repeat-no-violation"),
    }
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

/// The two runs of a rerun.
#[derive(Clone, Copy)]
pub struct RunPair<'a> {
    pub original: &'a Session,
    pub repeated: &'a Session,
}

fn describe(RunPair { original, repeated }: RunPair<'_>, opening: String, deviation: &Deviation) -> String {
    let name = deviation.action.and_then(|action| Some(series_name(original, Series::first_of(&[action])?)));
    let duration = |duration_us: u64| phrases(original).duration(duration_us - duration_us % MICROS_PER_MILLI);
    let sentence = match (deviation.kind, name.unwrap_or_default()) {
        (DeviationKind::Result(difference), name) if name.is_empty() => {
            tr!("repeat-differs-at-once", opening = opening, difference = difference_clause(difference))
        }
        (DeviationKind::Result(difference), name) => {
            tr!("repeat-differs", opening = opening, name = name, difference = difference_clause(difference))
        }
        (DeviationKind::Failed(failure), name) => match failure_reason(repeated, failure) {
            (Some(node), reason) => {
                tr!("repeat-refused", opening = opening, name = name, node = node_name(node), reason = reason)
            }
            (None, reason) => tr!("repeat-failed", opening = opening, name = name, reason = reason),
        },
        (DeviationKind::Resigned(node), _) => tr!("repeat-resigned", opening = opening, node = node_name(node)),
        (DeviationKind::VotersWaited { duration_us, winner, chosen_node }, name) => {
            let (duration, other) = (duration(duration_us), node_name(chosen_node));
            if winner == chosen_node {
                tr!("repeat-voters-waited", opening = opening, name = name, duration = duration, winner = other)
            } else {
                let winner = node_name(winner);
                tr!(
                    "repeat-voters-chose-other",
                    opening = opening,
                    name = name,
                    duration = duration,
                    winner = winner,
                    other = other
                )
            }
        }
        (DeviationKind::RequestWaited { duration_us, winner }, name) => {
            let (duration, winner) = (duration(duration_us), node_name(winner));
            tr!("repeat-request-waited", opening = opening, name = name, duration = duration, winner = winner)
        }
    };
    wording::plain(original, &sentence)
}

/// Names the first of some deviations. `rules` opens that sentence, as in "With PreVote". Of the others, only the last
/// of the `past_count` that have happened is named, so that each is named at its own moment.
pub fn describe_deviations(
    runs: RunPair<'_>,
    rules: String,
    deviations: &[Deviation],
    past_count: usize,
) -> Vec<String> {
    let Some(first) = deviations.first() else { return Vec::new() };
    let mut sentences = vec![describe(runs, rules, first)];
    let latest_index = past_count.saturating_sub(1);
    if latest_index > 0 {
        sentences.push(describe(runs, label!("repeat-after-that"), &deviations[latest_index]));
    }
    let unnamed = deviations.iter().enumerate().skip(1).filter(|&(index, _)| index != latest_index);
    let failure_count = unnamed.filter(|(_, deviation)| matches!(deviation.kind, DeviationKind::Failed(_))).count();
    if failure_count > 0 {
        sentences.push(label!("repeat-more-failed", count = failure_count));
    }
    sentences
}
