//! The headline of a run that has violated a safety property. It is about the first violation.

use super::moment::Moment;
use super::statement::Statement;
use super::write_names::rename_writes;
use crate::cause::{Focus, Topic};
use crate::explain::{ClusterState, Write};
use crate::milestone::{Milestone, write_committed_before};
use crate::report::wording::language;
use crate::session::Session;
use crate::sim::{Property, Sim, Violation};
use crate::text::{Phrases, Sentence};
use crate::tr;

/// Says what a violation consists of. `missing_write` is the committed write that a new leader lacks.
pub(crate) fn describe(sim: &Sim, phrases: Phrases, violation: Violation, missing_write: Option<Write>) -> Sentence {
    let Violation { property, step, epoch, replica, other, offset, .. } = violation;
    match (property, offset) {
        (Property::StateMachineSafety, _) if other.is_some() => {
            tr!("violated-same-state", entries_word = phrases.terminology().entries)
        }
        (Property::HighWatermarkOnMajority, Some(end @ 1..)) if sim.first_discard_of_committed() == Some(step) => {
            tr!("violated-discarded", node = language().who(replica), entry = phrases.entry(end - 1)).capital()
        }
        _ => phrases.violated(property, epoch, missing_write),
    }
}

/// Sets a stale value beside the committed one.
fn stale_read(session: &Session, violation: Violation) -> Option<Statement> {
    let (request, value) = session.milestones_at(violation.step).into_iter().find_map(|milestone| match milestone {
        Milestone::ReadAnswered { request, value, is_stale: true, .. } => Some((request, value?)),
        _ => None,
    })?;
    let (_, committed_value) = write_committed_before(session.sim(), session.marks(), violation.step, request.key)?;
    if value == committed_value {
        return None;
    }
    let [stale, committed] = [value, committed_value].map(|value| language().write(request.key, value));
    let text = tr!("violated-stale-value", node = language().who(request.node), stale = stale).capital();
    Some(Statement::new(text, Focus::on(Topic::Violation)).because(tr!("because-stale", committed = committed)))
}

pub(super) fn first(moment: &Moment<'_>) -> Option<Statement> {
    let ClusterState::Broken { lacks } = moment.state else { return None };
    let violation = *moment.sim.violations().first()?;
    let statement = match violation.property {
        Property::LinearizableReads if let Some(statement) = stale_read(moment.session, violation) => statement,
        property => {
            let (name, _) = moment.phrases.property(property);
            let initial_entry = |offset| {
                moment.sim.ever_committed(offset).filter(|entry| moment.session.has_invented_value(offset, entry.epoch))
            };
            let text =
                rename_writes(moment.session, describe(moment.sim, moment.phrases, violation, lacks), &initial_entry);
            Statement::new(text, Focus::on(Topic::Violation)).because(tr!("because-violation", property = name))
        }
    };
    Some(Statement { position: Some(violation.step), ..statement })
}
