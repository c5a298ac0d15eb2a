//! Chooses the headline: one result, which the sentence below it can give a reason for.

use super::moment::Moment;
use super::statement::Statement;
use super::{catch_up, election, leadership, membership, reads, refusals, requests, stall, violation, writes};
use crate::cause::Topic;
use crate::session::Session;

/// The first of these that has something to say gives the headline.
const PRIORITIES: [fn(&Moment<'_>) -> Option<Statement>; 19] = [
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
    election::forced_beside_leader,
    // The present state.
    requests::latest,
    requests::inherited_write,
    writes::doomed,
    // Campaigns that disturb nobody.
    leadership::lost_pre_vote,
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

/// What a headline is about: a write by its text, or a read or the leader by its topic. Other news is not among the
/// results that a comparison lists.
fn subject(statement: &Statement) -> Option<(Topic, String)> {
    match statement.focus.topic {
        topic @ (Topic::Commit | Topic::Loss | Topic::Uncommitted) => Some((topic, statement.text.plain(&[]))),
        topic @ (Topic::Leader | Topic::Read) => Some((topic, String::new())),
        _ => None,
    }
}

/// The headlines of two runs that have the same results. If they are about different ones, the second run takes the
/// subject of the first, or else the first that of the second.
#[must_use]
pub fn headlines_on_one_subject(runs: [&Session; 2]) -> [Statement; 2] {
    let [first, second] = runs.map(headline);
    let (Some(first_subject), Some(second_subject)) = (subject(&first), subject(&second)) else {
        return [first, second];
    };
    if first_subject == second_subject {
        return [first, second];
    }
    let headline_about = |session: &Session, wanted: (Topic, String)| {
        let moment = Moment::of(session);
        let mut statements = PRIORITIES.iter().filter_map(|rule| rule(&moment)).chain([leadership::present(&moment)]);
        statements.find(|statement| subject(statement).as_ref() == Some(&wanted))
    };
    match headline_about(runs[1], first_subject) {
        Some(matching) => [first, matching],
        None => [headline_about(runs[0], second_subject).unwrap_or(first), second],
    }
}
