//! Converts the start and end times that the user types for an export into a range of events, and checks its size.

use crate::app::common::model::fields::{format_number, read};
use crate::executor::MICROS_PER_MILLI;
use crate::label;
use crate::report::export::mermaid;
use crate::report::mermaid_limit::{MERMAID_MAX, last_fitting_end, mermaid_length};
use crate::session::Session;
use crate::text::Failure;

/// The most events in one export, and the most that are simulated to reach its start.
const EVENTS_MAX: u64 = 100_000;
/// Times are typed in seconds, and parsed to whole milliseconds.
const MILLIS_PER_SECOND: u32 = 1_000;

/// The first and last event between two times typed in seconds, and a copy of the session that is simulated that far.
///
/// # Errors
/// [`Failure`] if a time is not a number, or the range is empty or too long. A range is never shortened.
pub fn parse_step_range(session: &Session, from_text: &str, to_text: &str) -> Result<(Session, u64, u64), Failure> {
    let [from_label, to_label] = &[label!("share-start-time"), label!("share-end-time")];
    let parse_time_us = |label: &str, text| {
        let time_ms = read(label, text, MILLIS_PER_SECOND).map_err(|_| Failure::ExportTime(label.to_owned()));
        time_ms.map(|ms| u64::from(ms) * MICROS_PER_MILLI)
    };
    let (from_us, to_us) = (parse_time_us(from_label, from_text)?, parse_time_us(to_label, to_text)?);
    let mut export_session = session.clone();
    // Goes to just before the start time, so that events at exactly that time are included.
    match from_us.checked_sub(1) {
        Some(before_us) => {
            export_session.seek_time(before_us);
            if !advance(&mut export_session, before_us) {
                return Err(Failure::ExportTooFar);
            }
        }
        None => export_session.seek(0),
    }
    let first_event = export_session.position() + 1;
    if !advance(&mut export_session, to_us) {
        // The error suggests the latest end time that stays within the limit.
        let fitting_end_ms =
            u32::try_from(export_session.next_due_us().saturating_sub(1) / MICROS_PER_MILLI).unwrap_or(u32::MAX);
        return Err(Failure::ExportTooLong(format_number(fitting_end_ms, MILLIS_PER_SECOND)));
    }
    let last_event = export_session.position();
    if last_event < first_event { Err(Failure::ExportEmpty) } else { Ok((export_session, first_event, last_event)) }
}

/// Checks that Mermaid renders the diagram of a range.
///
/// # Errors
/// [`Failure::DiagramTooLong`], with the last end time that fits.
pub(crate) fn check_diagram(diagram: &str, session: &Session, from_text: &str, to_text: &str) -> Result<(), Failure> {
    if mermaid_length(diagram) <= MERMAID_MAX {
        return Ok(());
    }
    let format_seconds = |ms| format_number(u32::try_from(ms).unwrap_or(u32::MAX), MILLIS_PER_SECOND);
    let diagram_until = |ms| {
        parse_step_range(session, from_text, &format_seconds(ms))
            .map(|(session, first_event, last_event)| mermaid(&session, first_event, last_event))
            .ok()
    };
    // The field name is empty, because it would only appear in an error.
    let [from_ms, to_ms] = [from_text, to_text].map(|text| read("", text, MILLIS_PER_SECOND).map_or(0, u64::from));
    let fitting_end_ms = last_fitting_end(from_ms, to_ms, |ms| diagram_until(ms).unwrap_or_default());
    Err(Failure::DiagramTooLong(fitting_end_ms.filter(|&ms| diagram_until(ms).is_some()).map(format_seconds)))
}

/// Runs the events up to a time. Returns false if there are too many.
fn advance(session: &mut Session, until_us: u64) -> bool {
    let position_limit = session.position() + EVENTS_MAX;
    while session.next_due_us() <= until_us {
        if session.position() >= position_limit {
            return false;
        }
        // `step_unseen` runs a step without keeping its trace for display, which is faster.
        if !session.step_unseen() {
            break;
        }
    }
    true
}
