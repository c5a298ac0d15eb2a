//! The card that compares an incoming message with its receiver's state in a practice problem. It is the inspector's
//! card, reworded because the student plays the receiver.

use crate::app::panels::inspector::view::comparison::{Comparison, Topic};
use crate::app::panels::inspector::view::event::{EventView, event_view};
use crate::label;
use crate::practice::Problem;
use crate::report::flights::message_of;
use crate::session::Session;
use crate::sim::EventName;

/// The card of the next delivery. Once the student has answered, it marks the row of the rule that the problem is
/// about.
pub fn delivery_card(
    session: &Session,
    event_name: EventName,
    problem: &Problem,
    is_unanswered: bool,
) -> Option<EventView> {
    let (mut card, receiver_status) =
        (event_view(session, event_name, is_unanswered)?, session.sim().status(event_name.place())?);
    // The second column is that of the receiver.
    card.headings[1] = label!("viewpoint-you");
    let is_deciding = |row: &Comparison| row.topic.rules().contains(&problem.case.rule().name);
    let has_deciding_row = !is_unanswered && card.rows.iter().any(is_deciding);
    for row in &mut card.rows {
        if has_deciding_row {
            row.is_deciding = is_deciding(row);
        }
        match (row.topic, receiver_status.voted) {
            // The inspector's own text would give away that an earlier vote no longer counts.
            (Topic::Vote, Some(candidate)) => {
                row.receiver_value = if candidate == event_name.place() {
                    label!("practice-voted-for-self")
                } else {
                    label!("node-voted-for", node = candidate.to_string())
                };
            }
            // A leader has this value for every follower, so the text says which one is meant.
            (Topic::Progress, _) => {
                let (sender, ..) = message_of(event_name)?;
                row.receiver_value =
                    label!("practice-for-sender", value = row.receiver_value.as_str(), node = sender.to_string());
            }
            _ => {}
        }
    }
    Some(card)
}
