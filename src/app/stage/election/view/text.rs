//! The text of an [election by hand](crate::app::stage::election): the headline and the line of the
//! [narration](crate::report::narration), and an instruction.

use crate::cause::Topic;
use crate::explain::{Contenders, reach};
use crate::label;
use crate::raft::{ReplicaSet, Traffic};
use crate::report::narration::headline::headline;
use crate::report::narration::line::{Viewing, line};
use crate::report::narration::summary::Narration;
use crate::report::narration::winner::standing_win;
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

/// Whether a node has just won without harm, and its first heartbeats are still on their way.
pub fn awaits_heartbeats(session: &Session) -> bool {
    let is_safe = session.sim().violations().is_empty();
    standing_win(session).filter(|_| is_safe).is_some_and(|(winner, _)| {
        session
            .sim()
            .flights()
            .any(|(key, flight)| key.from == winner && flight.message.summary().traffic() != Traffic::Votes)
    })
}

/// What to do about a headline with this topic.
fn instruction(session: &Session, topic: Topic) -> String {
    let sim = session.sim();
    let (Contenders { leaders, campaigners }, voters) = (Contenders::of(sim), sim.voters());
    let has_majority = voters.is_majority(sim.ids().filter(|&id| sim.replica(id).is_some()).collect());
    let is_partitioned = sim.groups().last() > 0;
    let has_arrows = sim.flights().next().is_some() && (topic != Topic::Defeat || !leaders.is_empty());
    let supporters = |leader| reach(sim, leader, voters);
    label!(match leaders[..] {
        _ if !has_majority => "election-select-restart",
        [] if has_arrows && session.position() == 1 => "election-select-rival",
        [_] if topic == Topic::Leader && awaits_heartbeats(session) => "election-select-heartbeats",
        _ if has_arrows => "election-select-arrow",
        [_, _, ..] if is_partitioned => "election-select-heal",
        _ if is_partitioned && !sim.ids().any(|id| voters.is_majority(supporters(id))) => "election-select-heal",
        [(leader, _)] if !voters.is_majority(supporters(leader)) => "election-select-node",
        [(leader, _)]
            if topic == Topic::Leader
                && campaigners.is_empty()
                && voters.is_majority(supporters(leader).without(ReplicaSet::only(leader))) =>
        {
            "election-select-crash"
        }
        [_] => "election-select-leader",
        [_, _, ..] => "election-select-any-leader",
        [] if campaigners.is_empty() => "election-select-node",
        [] => "election-select-candidate",
    })
}

pub fn election_text(session: &Session, is_playing: bool) -> ElectionText {
    let statement = headline(session);
    let explanation =
        line(session, &statement, &Narration::default(), Viewing { is_by_hand: true, ..Viewing::default() });
    ElectionText {
        headline: wording::plain(session, &statement.text),
        explanation: wording::plain(session, &explanation),
        instruction: if is_playing {
            label!("election-select-pause")
        } else {
            instruction(session, statement.focus.topic)
        },
    }
}
