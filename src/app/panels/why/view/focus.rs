//! Chooses the question that the *Why?* panel answers first. It follows the narration's headline: if that announces a
//! commit, for example, the panel explains why the entry was committed.

use crate::app::common::view::changes::last_notable_change;
use crate::app::stage::narration::view::headline::{Summary, situation, summary, summary_of};
use crate::cause::{Focus, Inquiry, Topic};
use crate::explain::{Headline, headline};
use crate::session::Session;
use crate::text::{Part, Referent};

/// The topic of a headline, with the log entry and the candidate that it names.
fn focus_of(headline: &Headline, summary: &Summary) -> Focus {
    let offset = summary.text.parts.iter().find_map(|part| match part {
        Part::Thing(Referent::Entry(offset), _) => Some(*offset),
        _ => None,
    });
    let (topic, candidate) = match *headline {
        _ if summary.is_about_loss => (Topic::Loss, None),
        Headline::Broken { .. } => (Topic::Violation, None),
        // Too few nodes are available for a quorum.
        Headline::TooFew { .. } => (Topic::Stall, None),
        Headline::Waits { .. } => (Topic::Uncommitted, None),
        // No node leads. In the next cases, one or more candidates are asking for votes.
        Headline::Nobody => (Topic::Election, None),
        Headline::Asks { candidate, .. } => (Topic::Election, Some(candidate)),
        Headline::Rivals { candidates, .. }
        | Headline::PreVote { candidates, .. }
        | Headline::SplitVote { candidates, .. } => (Topic::Election, candidates.iter().next()),
        // Any other headline is about the leader, unless it names a log entry.
        _ if offset.is_none() => (Topic::Leader, None),
        Headline::Done(_) | Headline::Leaders(_) | Headline::Leads { .. } => (Topic::Commit, None),
    };
    Focus { topic, offset, node: candidate }
}

/// Prepares the present moment of a run for questions about its causes.
#[must_use]
pub fn inquire(session: &Session) -> Inquiry {
    let last_change = last_notable_change(session).map(|(_, change, _)| change);
    Inquiry::new(session, focus_of(&situation(session, last_change), &summary(session, last_change)))
}

/// Like [`inquire`], for the package. Its answers must not change with the page's choice of a headline, so their
/// subject is that of the released [`headline`].
pub(super) fn inquire_stably(session: &Session) -> Inquiry {
    let last_change = last_notable_change(session).map(|(_, change, _)| change);
    let headline = headline(session.sim(), last_change);
    Inquiry::new(session, focus_of(&headline, &summary_of(session, headline.clone(), last_change)))
}
