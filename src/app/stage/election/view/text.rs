//! The text of an [election by hand](crate::app::stage::election): the headline and the line of the
//! [narration](crate::report::narration), and an instruction.

use crate::cause::Topic;
use crate::explain::{Contenders, reach};
use crate::label;
use crate::raft::ReplicaSet;
use crate::report::narration::headline::headline;
use crate::report::narration::line::{Viewing, line};
use crate::report::narration::summary::Narration;
use crate::report::wording;
use crate::session::Session;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ElectionText {
    pub headline: String,
    /// The headline's reason, and the rule behind the last move.
    pub explanation: String,
    /// What the user can do next.
    pub instruction: String,
}

/// What to do about a headline with this topic.
fn instruction(session: &Session, topic: Topic) -> String {
    let sim = session.sim();
    let Contenders { leaders, campaigners } = Contenders::of(sim);
    let can_be_replaced =
        |leader| sim.voters().is_majority(reach(sim, leader, sim.voters()).without(ReplicaSet::only(leader)));
    label!(match (topic, &leaders[..]) {
        (Topic::Stall, _) => "election-select-restart",
        (Topic::Leader, &[(leader, _), ..]) if can_be_replaced(leader) => "election-select-crash",
        (Topic::Leader, _) => "election-select-restart",
        _ if campaigners.is_empty() => "election-select-node",
        (Topic::Election, _) if session.position() == 1 => "election-select-rival",
        (Topic::Election, _) => "election-select-arrow",
        _ => "election-select-candidate",
    })
}

pub fn election_text(session: &Session) -> ElectionText {
    let statement = headline(session);
    let explanation =
        line(session, &statement, &Narration::default(), Viewing { is_by_hand: true, ..Viewing::default() });
    ElectionText {
        headline: wording::plain(session, &statement.text),
        explanation: wording::plain(session, &explanation),
        instruction: instruction(session, statement.focus.topic),
    }
}
