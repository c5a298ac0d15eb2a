//! The headlines about a read that waits or has been answered.

use super::moment::Moment;
use super::requests;
use super::statement::Statement;
use crate::cause::{Focus, Topic};
use crate::milestone::{Milestone, Reached, Read, ReadBasis};
use crate::report::entry_names::read_result;
use crate::report::wording::language;
use crate::requests::{OpenRequest, Request};
use crate::text::Sentence;
use crate::tr;

fn still_open(moment: &Moment<'_>, read: Read) -> Option<OpenRequest> {
    let is_same =
        |open: &&OpenRequest| matches!(open.request, Request::Read(other) if other.ticket == read.request.ticket);
    moment.requests.iter().find(is_same).copied()
}

fn answer_reason(moment: &Moment<'_>, basis: ReadBasis) -> Option<Sentence> {
    match basis {
        ReadBasis::Confirmation => Some(tr!(for moment.phrases, "because-read-confirmed")),
        ReadBasis::ReadIndex => Some(tr!("because-read-index")),
        ReadBasis::Lease => Some(tr!("because-lease")),
        ReadBasis::OwnState => Some(tr!("because-own-state")),
        ReadBasis::Other => None,
    }
}

/// The headline for a read that has advanced. `None` if it has since ended without an answer.
pub(super) fn progress(moment: &Moment<'_>, reached: &Reached) -> Option<Statement> {
    match reached.milestone {
        Milestone::ReadWaits { read, .. } => Some(requests::describe(moment.session, still_open(moment, read)?)),
        Milestone::ReadConfirmed { read } => {
            let text = tr!(for moment.phrases, "headline-read-confirmed", leader = language().who(read.held_by));
            let open = Some(still_open(moment, read)?);
            let progress = Statement::new(text, Focus { request: open, ..Focus::on(Topic::Request) });
            Some(requests::unless_blocked(moment, open, progress))
        }
        Milestone::ReadAnswered { request, value, basis, .. } => {
            let (node, result) = (language().who(request.node), read_result(request.key, value));
            let text = tr!("headline-read-answered", node = node, result = result).capital();
            Some(Statement::new(text, Focus::on(Topic::Read)).because(answer_reason(moment, basis)))
        }
        _ => None,
    }
}
