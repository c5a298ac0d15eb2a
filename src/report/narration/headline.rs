//! Chooses the headline: one result, which the sentence below it can give a reason for.

use super::moment::Moment;
use super::statement::Statement;
use super::{catch_up, election, leadership, membership, reads, refusals, requests, stall, violation, writes};
use crate::session::Session;

/// The first of these that has something to say gives the headline.
const PRIORITIES: [fn(&Moment<'_>) -> Option<Statement>; 17] = [
    violation::first,
    refusals::refused_move,
    requests::made_without_quorum,
    stall::diagnosis,
    election::in_progress,
    // The results since the user's last move.
    writes::loss,
    writes::duplicate,
    membership::new_configuration,
    catch_up::snapshot_transfer,
    progress_of_request,
    leadership::latest_change,
    catch_up::new_snapshot,
    catch_up::caught_up_nodes,
    // The present state.
    requests::latest,
    requests::inherited_write,
    writes::doomed,
    election::beside_leader,
];

fn progress_of_request(moment: &Moment<'_>) -> Option<Statement> {
    let rules = [writes::progress, requests::copied_write, reads::progress];
    moment.latest(|reached| rules.iter().find_map(|rule| rule(moment, reached)))
}

/// The headline of the current moment. If nothing else applies, it says who leads.
#[must_use]
pub fn headline(session: &Session) -> Statement {
    let moment = Moment::of(session);
    PRIORITIES.iter().find_map(|rule| rule(&moment)).unwrap_or_else(|| leadership::present(&moment))
}
