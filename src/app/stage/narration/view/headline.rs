//! Chooses the headline: one result, which the sentence below it can give a reason for.

use super::moment::Moment;
use super::statement::Statement;
use super::{catch_up, election, leadership, membership, reads, refusals, stall, violation, writes};
use crate::session::Session;

/// The first of these that has something to say gives the headline.
const PRIORITIES: [fn(&Moment<'_>) -> Option<Statement>; 15] = [
    violation::first,
    refusals::refused_move,
    stall::diagnosis,
    election::in_progress,
    // The results since the user's last move.
    writes::loss,
    writes::duplicate,
    membership::new_configuration,
    catch_up::snapshot_transfer,
    latest_request,
    leadership::latest_change,
    catch_up::new_snapshot,
    catch_up::caught_up_nodes,
    // The present state.
    writes::unsettled,
    membership::pending_addition,
    election::beside_leader,
];

fn latest_request(moment: &Moment<'_>) -> Option<Statement> {
    moment.latest(|reached| writes::progress(moment, reached).or_else(|| reads::progress(moment, reached)))
}

/// The headline of the current moment. If nothing else applies, it says who leads.
#[must_use]
pub fn headline(session: &Session) -> Statement {
    let moment = Moment::of(session);
    PRIORITIES.iter().find_map(|rule| rule(&moment)).unwrap_or_else(|| leadership::present(&moment))
}
