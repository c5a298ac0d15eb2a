//! The moment of a win. It lasts while the clock stands still and the user only delivers messages, as in *Deliver all*.

use super::leadership::announcement;
use super::statement::Statement;
use crate::cause::Topic;
use crate::raft::{ReplicaId, RoleKind};
use crate::session::Session;
use crate::sim::{Command, EventName, MarkKind};
use crate::text::Sentence;

/// The leader and its term, at the moment of its win.
#[must_use]
pub fn standing_win(session: &Session) -> Option<(ReplicaId, u32)> {
    let (leader, term) = session.sim().leader()?;
    let mut present_marks = session.past_marks().iter().rev().take_while(|mark| mark.at_us == session.playhead_us());
    let win = present_marks
        .find(|mark| mark.replica == leader && matches!(mark.kind, MarkKind::Became { role: RoleKind::Leader, .. }))?;
    let mut later_actions = session.past_commands().iter().rev().take_while(|action| action.step >= win.step);
    later_actions
        .all(|action| matches!(action.command, Command::RunNow { event: EventName::Delivery { .. } }))
        .then_some((leader, term))
}

/// Says who has won, if the headline at the moment of a win is about something else, such as an inherited entry.
#[must_use]
pub fn unnamed_winner(session: &Session, headline: &Statement) -> Option<Sentence> {
    if matches!(headline.focus.topic, Topic::Leader | Topic::Violation) {
        return None;
    }
    let (leader, _) = standing_win(session)?;
    Some(announcement(session, leader))
}
