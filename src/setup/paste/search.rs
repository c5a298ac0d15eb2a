//! Reads a paste once for each combination of answers, and ranks the results.

use super::reader::Reader;
use super::reading::{BYTES_MAX, Choice, PasteError, Reading, Readings};
use super::token::Line;
use super::{grid, list, markup, rows, terms, token};
use crate::raft::REPLICAS_MAX;
use crate::scenario::{Code, InputError};
use crate::setup::finding::Problem;
use crate::setup::parse::{ENTRIES_MAX, log};
use crate::setup::table::{Column, Row, Table};

const ATTEMPTS_MAX: usize = 24;

fn attempt(lines: &[Line], reader: &mut Reader<'_>) -> Result<Vec<Row>, PasteError> {
    let (mut nodes, rest) = grid::read(lines, reader)?;
    list::read(&rest, &mut nodes, reader)?;
    if !nodes.iter().any(|node| {
        node.has_log()
            || node.has_colon && node.log.entries.is_empty() && node.log.commands.is_empty()
            || rest.len() < lines.len()
    }) {
        return Err(PasteError::NoLogs);
    }
    terms::resolve_pairs(&mut nodes, terms::legend(lines), reader);
    terms::resolve_digits(&mut nodes, reader);
    let rows = rows::rows(nodes, reader)?;
    reader.report_the_rest(lines);
    Ok(rows)
}

fn has_valid_logs(reading: &Reading) -> bool {
    reading.rows.iter().all(|row| log(row.get(Column::Log)).is_ok())
}

/// Whether a reading's own choices can explain why its terms decrease. A question may show an impossible log on
/// purpose, so other choices are never ruled out by it.
fn is_refuted(reading: &Reading) -> bool {
    use Choice::{NoPairs, NumberInLog, NumberInName, UnnamedContinue, WholeNumbers};
    let can_cause_it =
        |choice: &Choice| matches!(choice, NoPairs | NumberInLog | NumberInName | UnnamedContinue | WholeNumbers);
    reading.choices.iter().any(can_cause_it) && !has_valid_logs(reading)
}

/// Finds every reading of a paste. The plausible ones come first.
///
/// # Errors
/// If the paste has no logs, or exceeds a limit.
pub fn read(text: &str) -> Result<Readings, PasteError> {
    if text.len() > BYTES_MAX {
        return Err(PasteError::TooLong);
    }
    let text = markup::strip(text);
    let lines = token::lines(&text);
    let (mut found, mut error): (Vec<(Reading, bool)>, _) = (Vec::new(), None);
    let mut script = Vec::new();
    for attempts in 1.. {
        let mut reader = Reader::new(&text, &script);
        let result = attempt(&lines, &mut reader);
        let Reader { mut questions, choices, notes, is_unusual, .. } = reader;
        match result {
            Ok(rows) if found.iter().any(|(it, _)| it.rows == rows) => {}
            Ok(rows) => found.push((Reading { rows, choices, notes }, is_unusual)),
            Err(cause) => error = error.or(Some(cause)),
        }
        while questions.pop_if(|it| it.answer + 1 == it.options.len()).is_some() {}
        script = questions.iter().map(|it| it.answer).collect();
        match script.last_mut() {
            None => break,
            Some(_) if attempts == ATTEMPTS_MAX || error == Some(PasteError::TooManyReadings) => {
                return Err(error.filter(|_| found.is_empty()).unwrap_or(PasteError::TooManyReadings));
            }
            Some(answer) => *answer += 1,
        }
    }
    if found.is_empty() {
        return Err(error.unwrap_or(PasteError::NoLogs));
    }
    let has_valid = found.iter().any(|(it, _)| has_valid_logs(it));
    let (plausible, others): (Vec<_>, Vec<_>) =
        found.into_iter().partition(|(it, is_unusual)| !(*is_unusual || has_valid && is_refuted(it)));
    let chosen = (plausible.len() == 1 || plausible.len() + others.len() == 1).then_some(0);
    Ok(Readings { all: plausible.into_iter().chain(others).map(|(reading, _)| reading).collect(), chosen })
}

impl PasteError {
    pub(crate) fn problem(self) -> Problem {
        let invalid = |cause: &str| Problem::Invalid(InputError::new(Code::Shape, "logs", cause));
        match self {
            Self::TooLong => invalid("the text is too long"),
            Self::TooManyNodes => Problem::TooManyNodes(REPLICAS_MAX),
            Self::TooManyEntries => Problem::TooManyEntries(ENTRIES_MAX),
            Self::TooManyReadings => invalid("the text can be read in several ways"),
            Self::NoLogs => invalid("the text contains no logs"),
        }
    }
}

impl Table {
    /// Replaces the rows with those of a reading.
    pub fn use_reading(&mut self, reading: &Reading) {
        (self.rows, self.voters_changed) = (reading.rows.clone(), false);
    }

    /// Replaces the rows with the pasted logs. Use [`read`] to get the notes, or to choose among several readings.
    ///
    /// # Errors
    /// If the paste cannot be read, or has several plausible readings; then the table is unchanged.
    pub fn paste(&mut self, text: &str) -> Result<(), Problem> {
        match read(text) {
            Ok(Readings { all, chosen: Some(chosen) }) => self.use_reading(&all[chosen]),
            Ok(_) => return Err(PasteError::TooManyReadings.problem()),
            Err(PasteError::NoLogs) if text.trim().is_empty() => {}
            Err(error) => return Err(error.problem()),
        }
        Ok(())
    }
}
