//! Chooses the question that the *Why?* panel answers first. It follows the narration's headline: if that announces a
//! commit, for example, the panel explains why the entry was committed.

use crate::app::common::view::changes::last_notable_change;
use crate::app::stage::narration::view::lost_write::LostWrite;
use crate::app::stage::narration::view::summary::narration;
use crate::cause::{Focus, Inquiry, Topic};
use crate::explain::{Headline, headline};
use crate::session::Session;
use crate::text::{Part, Referent};

/// The topic of the current headline, with the log entry and the candidate that it names.
fn focus_of_headline(session: &Session) -> Focus {
    // Narrate the last event even if it is routine, as after a single step.
    let current_narration = narration(session, /* is_single */ true);
    let offset = current_narration.headline.parts.iter().find_map(|part| match part {
        Part::Thing(Referent::Entry(offset), _) => Some(*offset),
        _ => None,
    });
    let (topic, candidate) = match headline(session.sim(), last_notable_change(session).map(|(_, change, _)| change)) {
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
        _ if LostWrite::find(session).is_some() => (Topic::Loss, None),
        Headline::Done(_) | Headline::Leaders(_) | Headline::Leads { .. } => (Topic::Commit, None),
    };
    Focus { topic, offset, node: candidate }
}

/// Prepares the present moment of a run for questions about its causes.
#[must_use]
pub fn inquire(session: &Session) -> Inquiry {
    Inquiry::new(session, focus_of_headline(session))
}
