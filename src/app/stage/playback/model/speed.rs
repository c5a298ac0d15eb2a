//! Chooses a playback speed at which the user can follow the messages in flight, and the length of the pauses for
//! reading. The speed depends only on the run.

use crate::app::stage::cluster::view::messages::Flight;
use crate::app::stage::cluster::view::scene::Scene;
use crate::explain::Change;
use crate::raft::RoleKind;
use crate::session::Session;
use crate::sim::MarkKind;
use std::rc::Rc;
use unicode_width::UnicodeWidthChar;

/// The most real time that one tick accounts for, in milliseconds. A page that was suspended resumes where it stopped.
pub(super) const TICK_MAX_MS: f64 = 250.0;

/// The real time that the fastest vote or entry takes on screen before the first leader is elected, in milliseconds.
const FIRST_ELECTION_FLIGHT_MS: f64 = 900.0;
/// The same after that election.
const FLIGHT_MS: f64 = 600.0;
/// The same if only routine messages, such as heartbeats, are in flight.
const ROUTINE_FLIGHT_MS: f64 = 400.0;
/// The most real time that a period without messages takes while there is no leader, in milliseconds.
const LEADERLESS_IDLE_MAX_MS: f64 = 2_500.0;
/// The same with a leader. It is shorter, because the next event is usually just a heartbeat.
const IDLE_MAX_MS: f64 = 1_200.0;
/// The factor by which an idle period is slowed down, up to the limit above.
const IDLE_SLOWDOWN: f64 = 5.0;
/// The length of the automatic pause at a notable event, in milliseconds. `Cut` is the truncation of a log, `Counted` a
/// vote response that reaches its candidate, and `Noted` an event such as a snapshot or a membership change.
pub(crate) const fn change_pause_ms(change: Change) -> f64 {
    match change {
        Change::Elected { .. } | Change::Truncated(_) => 700.0,
        Change::Campaigns(_) => 500.0,
        Change::Stopped(_) | Change::Started(_) | Change::Network | Change::Deposed(_) => 400.0,
        Change::Counted { .. } => 350.0,
        Change::Committed { .. } | Change::Noted { .. } | Change::Refused { .. } => 300.0,
        Change::Role(_) | Change::Vote { .. } | Change::Log(_) => 0.0,
    }
}

/// Whether a message is worth watching: it is not routine, lost or held.
fn is_worth_watching(flight: &Rc<Flight>) -> bool {
    !flight.is_routine && flight.lost.is_none() && flight.held.is_none()
}

#[expect(clippy::cast_precision_loss, reason = "the time between two events is short")]
pub(crate) const fn to_f64(us: u64) -> f64 {
    us as f64
}

/// The playback speed for the current moment, in virtual microseconds per real millisecond.
pub(crate) fn adaptive_speed(session: &Session, scene: &Scene) -> f64 {
    let now_us = session.playhead_us();
    // `flight_us` holds the times at which a message is sent and arrives.
    let in_flight = || scene.flights.iter().filter(|flight| flight.flight_us.1 > now_us && flight.held.is_none());
    let shortest_flight_us = |flights: &mut dyn Iterator<Item = &Rc<Flight>>| {
        let spans_us = flights.map(|flight| flight.flight_us);
        spans_us.map(|(sent_us, arrives_us)| arrives_us.saturating_sub(sent_us)).min().map(to_f64)
    };
    let has_had_leader = session.marks().iter().any(|mark| {
        mark.step < session.position() && matches!(mark.kind, MarkKind::Became { role: RoleKind::Leader, .. })
    });
    if let Some(flight_us) = shortest_flight_us(&mut in_flight().filter(|flight| is_worth_watching(flight))) {
        return flight_us / if has_had_leader { FLIGHT_MS } else { FIRST_ELECTION_FLIGHT_MS };
    }
    if let Some(flight_us) = shortest_flight_us(&mut in_flight()) {
        return flight_us / ROUTINE_FLIGHT_MS;
    }
    let gap_us = to_f64(session.next_due_us().saturating_sub(session.sim().now_us()));
    let idle_max_ms = if session.leader().is_some() { IDLE_MAX_MS } else { LEADERLESS_IDLE_MAX_MS };
    let real_ms = (gap_us / 1_000.0 * IDLE_SLOWDOWN).min(idle_max_ms).max(1.0);
    gap_us / real_ms
}

/// How long a reader needs for this many words, in milliseconds.
pub(crate) fn reading_ms_for_words(word_total: usize) -> f64 {
    const WORD_MS: f64 = 250.0;
    const SHORTEST_MS: f64 = 1_500.0;
    (to_f64(word_total as u64) * WORD_MS).max(SHORTEST_MS)
}

pub(crate) fn reading_ms(text: &str) -> f64 {
    reading_ms_for_words(word_count(text))
}

/// The length of a text for its reading time. Chinese has no spaces, and about two characters to a word.
pub(crate) fn word_count(text: &str) -> usize {
    let is_wide = |letter: char| letter.width() == Some(2);
    let spaced_words =
        text.split(|letter: char| letter.is_whitespace() || is_wide(letter)).filter(|word| !word.is_empty());
    spaced_words.count() + text.chars().filter(|&letter| is_wide(letter) && letter.is_alphabetic()).count().div_ceil(2)
}

#[cfg(test)]
mod tests {
    use super::word_count;

    #[test]
    fn chinese_text_is_counted_by_its_characters() {
        assert_eq!(word_count("Node 1 is the leader in term 2."), 8);
        assert_eq!(word_count("节点 1 是任期 2 的领导者。"), 7);
        assert_eq!(word_count(""), 0);
    }
}
