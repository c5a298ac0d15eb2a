//! Decides whether the last event belongs under a headline. A reader takes that sentence for the headline's reason, so
//! an event about something else is left to the list of steps.

use super::statement::Statement;
use crate::cause::Topic;
use crate::explain::Change;
use crate::report::changes::last_notable_change;
use crate::report::stops::last_stop;
use crate::session::Session;

/// Whether the last event that is worth a sentence is about the same thing as the headline.
pub(crate) fn supports(session: &Session, statement: &Statement) -> bool {
    let stop = last_stop(session);
    if stop.is_some() && stop == statement.position {
        return true;
    }
    if stop.is_some_and(|step| session.first_lost_heartbeat(step).is_some()) {
        return matches!(statement.focus.topic, Topic::Stall | Topic::Uncommitted);
    }
    let change = last_notable_change(session).filter(|&(step, ..)| Some(step) == stop).map(|(_, change, _)| change);
    let is_fault = matches!(change, Some(Change::Stopped(_) | Change::Started(_) | Change::Network));
    let is_about_leadership = matches!(change, Some(Change::Elected { .. } | Change::Deposed(_) | Change::Role(_)));
    let is_about_votes = matches!(change, Some(Change::Campaigns(_) | Change::Counted { .. } | Change::Vote { .. }));
    // An event without a change is an acknowledgement, or tells a follower of a commit.
    let is_about_logs = matches!(change, None | Some(Change::Committed { .. } | Change::Log(_) | Change::Truncated(_)));
    let is_about_request = matches!(change, Some(Change::Noted { .. } | Change::Refused { .. }));
    match statement.focus.topic {
        Topic::Election | Topic::Defeat => is_about_votes || is_about_leadership || is_fault,
        Topic::Leader | Topic::StepDown => is_about_leadership,
        Topic::Commit | Topic::Uncommitted | Topic::Loss => is_about_logs,
        Topic::Read | Topic::Request | Topic::Result => is_about_logs || is_about_request,
        Topic::Stall => is_fault,
        Topic::Violation => false,
        Topic::Event => true,
    }
}
