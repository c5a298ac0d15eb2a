//! Chooses the question that the *Why?* panel answers first. It follows the narration's headline: if that announces a
//! commit, for example, the panel explains why the entry was committed.

use crate::app::common::view::wording::language;
use crate::app::stage::narration::view::headline::headline;
use crate::app::stage::narration::view::stable_focus::stable_focus;
use crate::cause::Inquiry;
use crate::milestone::Milestone;
use crate::session::Session;
use crate::text::Sentence;
use crate::tr;

/// Prepares the present moment of a run for questions about its causes.
#[must_use]
pub fn inquire(session: &Session) -> Inquiry {
    Inquiry::new(session, headline(session).focus)
}

/// Like [`inquire`], for the package, whose answers must not change with the page's choice of a headline.
pub(super) fn inquire_stably(session: &Session) -> Inquiry {
    Inquiry::new(session, stable_focus(session))
}

/// The question about the result in the headline, if that has no topic of its own.
pub(super) fn result_question(inquiry: &Inquiry) -> Option<Sentence> {
    let milestones = inquiry.session().milestones_at(inquiry.focused_step()?);
    let question_about = |milestone: &Milestone| {
        let (message_id, node) = match *milestone {
            Milestone::SnapshotInstalled { node, .. } => ("why-snapshot-installed", node),
            Milestone::SnapshotSent { leader, .. } => ("why-snapshot-sent", leader),
            Milestone::SnapshotTaken { nodes, .. } => ("why-snapshot-taken", nodes.iter().next()?),
            Milestone::CaughtUp { nodes } => ("why-caught-up", nodes.iter().next()?),
            Milestone::ConfigurationInEffect { .. } | Milestone::ConfigurationCommitted { .. } => {
                return Some(tr!("why-configuration"));
            }
            Milestone::ReadWaits { .. } => return Some(tr!("why-read-waits")),
            Milestone::Retried(_) => return Some(tr!("why-retry")),
            _ => return None,
        };
        Some(tr!(message_id, node = language().who(node)))
    };
    Some(milestones.iter().find_map(question_about).unwrap_or_else(|| tr!("why-result")))
}
