//! The headline after a node has refused the user's move, or has given it up.

use super::moment::Moment;
use super::statement::Statement;
use crate::cause::ResultQuestion;
use crate::milestone::Milestone;
use crate::raft::{AppendError, ChangeError, ClientResponse, RefusedRequest, RequestError};
use crate::report::refusals::refusal_name;
use crate::report::wording::language;
use crate::sim::MarkKind;
use crate::text::{Phrases, Sentence};
use crate::tr;

fn reason(phrases: Phrases, request: RefusedRequest) -> Option<Sentence> {
    let error = match request {
        RefusedRequest::Failed(error) => error,
        RefusedRequest::UnfinishedTransfer { to } => {
            return Some(tr!("because-no-takeover", node = language().who(to)).capital());
        }
        RefusedRequest::NotVoter => return Some(tr!("because-not-voter")),
    };
    Some(match error {
        RequestError::Append(AppendError::NotLeader { .. })
        | RequestError::Change(ChangeError::NotLeader)
        | RequestError::NotLeader { .. } => tr!("because-not-leader"),
        RequestError::Transferring { to } => tr!("because-transferring", node = language().who(to)),
        RequestError::NothingNew => tr!("because-nothing-new"),
        RequestError::Change(ChangeError::Busy | ChangeError::LastNotCommitted) => tr!("because-change-unfinished"),
        RequestError::Change(ChangeError::NothingCommitted) => {
            tr!("because-change-too-early", term_word = phrases.terminology().epoch)
        }
        RequestError::Change(ChangeError::Behind) => tr!("because-voter-behind"),
        RequestError::Change(ChangeError::Unreachable) => tr!("because-voter-silent"),
        RequestError::Change(ChangeError::TimedOut) => tr!("because-change-timed-out"),
        RequestError::Change(ChangeError::Configured) => tr!("because-static-quorum"),
        _ => return None,
    })
}

fn read_reason(response: Option<ClientResponse>) -> Option<Sentence> {
    Some(match response? {
        ClientResponse::NotLeader { leader: None } => tr!("because-no-known-leader"),
        ClientResponse::NotLeader { .. } => tr!("because-not-leader"),
        ClientResponse::Transferring { to } => tr!("because-transferring", node = language().who(to)),
        _ => return None,
    })
}

/// A refusal is the headline until time passes or anything else happens.
pub(super) fn refused_move(moment: &Moment<'_>) -> Option<Statement> {
    let last_position = moment.news.last()?.position;
    let mut later_marks = moment.recent_marks().take_while(|mark| mark.step > last_position);
    if moment.session.trace_at(last_position)?.first()?.at_us < moment.session.playhead_us()
        || later_marks.any(|mark| matches!(mark.kind, MarkKind::Became { .. }))
    {
        return None;
    }
    moment.latest_until(
        |_| true,
        |reached| {
            let (text, reason) = match reached.milestone {
                Milestone::Refused { node, request } => {
                    (tr!("headline-clause", clause = refusal_name(node, request)), reason(moment.phrases, request))
                }
                Milestone::ReadRefused { request } => {
                    let text = tr!("headline-read-refused", node = language().who(request.node)).capital();
                    (text, read_reason(request.response))
                }
                _ => return None,
            };
            let was_open = ResultQuestion::about_abandonment(moment.session, reached.position).is_some();
            Some(if was_open { Statement::of_result(text, reached) } else { Statement::plain(text) }.because(reason))
        },
    )
}
