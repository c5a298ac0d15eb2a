//! The headlines about a read that waits or has been answered.

use super::leadership::reaches_majority;
use super::moment::Moment;
use super::statement::Statement;
use crate::app::common::view::entry_names::read_result;
use crate::app::common::view::wording::language;
use crate::cause::{Focus, Topic};
use crate::milestone::{Milestone, Reached, Read, ReadBasis};
use crate::raft::{ReadWait, ReplicaId};
use crate::sim::Sim;
use crate::text::Sentence;
use crate::tr;

/// What a read is waiting for now.
fn present_wait(sim: &Sim, read: Read) -> Option<(ReplicaId, ReadWait)> {
    sim.read_wait(
        *sim.reads().iter().find(|request| request.ticket == read.request.ticket && request.response.is_none())?,
    )
}

fn wait_reason(moment: &Moment<'_>, held_by: ReplicaId, wait: ReadWait) -> Sentence {
    let (phrases, node) = (moment.phrases, language().who(held_by));
    match wait {
        ReadWait::ReadIndex => tr!("because-read-awaits-index", node = node),
        ReadWait::FirstCommit => tr!("because-read-awaits-commit", node = node),
        ReadWait::Confirmation if reaches_majority(moment.sim, held_by) => {
            tr!(for phrases, "because-read-awaits-confirmation", node = node)
        }
        ReadWait::Confirmation => tr!(for phrases, "because-read-unconfirmed", node = node),
        ReadWait::Apply => tr!("because-read-awaits-apply", node = node),
        ReadWait::OwnEntry => tr!("because-read-awaits-entry", node = node),
    }
    .capital()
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

/// The headline for a read that has advanced. `None` if it has since advanced further.
pub(super) fn progress(moment: &Moment<'_>, reached: &Reached) -> Option<Statement> {
    match reached.milestone {
        Milestone::ReadWaits { read, wait } if present_wait(moment.sim, read) == Some((read.held_by, wait)) => {
            let reason = wait_reason(moment, read.held_by, wait);
            Some(Statement::of_event(tr!("headline-read-waits"), reached).because(reason))
        }
        Milestone::ReadConfirmed { read } if present_wait(moment.sim, read).is_some() => {
            let text = tr!(for moment.phrases, "headline-read-confirmed", leader = language().who(read.held_by));
            Some(Statement::of_event(text, reached))
        }
        Milestone::ReadAnswered { request, value, basis, .. } => {
            let (node, result) = (language().who(request.node), read_result(request.key, value));
            let text = tr!("headline-read-answered", node = node, result = result).capital();
            Some(Statement::new(text, Focus::on(Topic::Read)).because(answer_reason(moment, basis)))
        }
        _ => None,
    }
}
