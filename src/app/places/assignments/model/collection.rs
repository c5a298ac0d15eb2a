//! The [results](crate::app::places::assignments::model::submission::Submission) that a lecturer has collected for one
//! assignment. Each result that is found in a paste, a file or a mail becomes an [`Entry`]. A student may hand in
//! several, so this file also merges those that agree, decides which one counts, and grades it.
//!
//! Only the received text is stored. Grading generates each problem again, one per call, so that the caller can spread
//! it over time.

use super::assignment::{Assignment, generate_problem};
use super::challenges::is_solved;
use super::grade::Grade;
use super::received::{Finding, ReceivedResult};
use super::scan::{ENTRIES_MAX, scan};
use super::student_id::StudentId;
use super::submission::{Submission, Unreadable, student_id_in};
use crate::app::common::model::environment::PageEnvironment;
use crate::label;
use crate::lesson::Lesson;
use crate::order::Order;
use crate::scenario::plain;
use std::cmp::Reverse;
use std::collections::BTreeMap;

const FILE_NAME_MAX: usize = 120;

/// The content of a file or a paste. `www/bridge/results.js` sends it.
#[derive(serde::Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Content {
    Text(String),
    /// A file that declares UTF-16, and the same bytes read as UTF-8. If files were joined, the mark applies only to the
    /// first. A result is ASCII, so the second reading has those of the others.
    Utf16(String, String),
    /// What the worker has found in mail.
    Mail(Vec<ReceivedResult>),
    /// The same for a mail that was first added as [`Self::Undecoded`].
    Retried(Vec<ReceivedResult>),
    /// The source of mail, if the worker is unavailable or has failed.
    Undecoded(String),
    Unreadable,
}

fn is_readable(result: &ReceivedResult) -> bool {
    result.finding.symbols().is_some_and(|symbols| Submission::decode(symbols).is_ok())
}

/// Adds what only a second reading of the same file has found. That reading may garble the results of the first, which
/// come before the others, so a damaged one among that many is left out.
fn with_further_results(mut results: Vec<ReceivedResult>, second_reading: Vec<ReceivedResult>) -> Vec<ReceivedResult> {
    let first_count = results.len();
    for (index, result) in second_reading.into_iter().enumerate() {
        let is_known = results[..first_count].iter().any(|known| known.finding == result.finding);
        if !is_known && (index >= first_count || is_readable(&result)) {
            results.push(result);
        }
    }
    results
}

impl Content {
    /// The results in a file. A file without any gets a placeholder, so that the lecturer notices it.
    fn find_results(&self, file_name: &str) -> Vec<ReceivedResult> {
        let placeholder = |finding| ReceivedResult::in_file(file_name, 0, finding);
        let results_in = |text| {
            scan(text)
                .into_iter()
                .map(|(line, symbols)| ReceivedResult::in_file(file_name, line, Finding::Symbols(symbols)))
        };
        let mut results: Vec<_> = match self {
            Self::Text(text) => results_in(text).collect(),
            Self::Utf16(text, as_utf8) => {
                with_further_results(results_in(text).collect(), results_in(as_utf8).collect())
            }
            Self::Mail(results) | Self::Retried(results) => results
                .iter()
                .map(|result| ReceivedResult { file_name: file_name.to_owned(), ..result.clone() })
                .collect(),
            // In undecoded mail, an intact result can look damaged, so only the readable ones are listed.
            Self::Undecoded(text) => {
                results_in(text).filter(is_readable).chain([placeholder(Finding::UndecodedMail)]).collect()
            }
            Self::Unreadable => Vec::new(),
        };
        if results.is_empty() && !file_name.is_empty() {
            results.push(placeholder(if matches!(self, Self::Unreadable) {
                Finding::UnreadableFile
            } else {
                Finding::NoResult
            }));
        }
        results
    }
}

/// Whether an entry counts for its student's grade, or why it does not.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    Counted,
    /// Counted, although the student has another result with different answers.
    CountedDespiteConflict,
    /// It disagrees with the student's counted result.
    Conflicting,
    /// It repeats an earlier entry.
    Identical,
    /// A later result has the same answers and more.
    Superseded,
    /// It agrees with the counted result, which is graded with the answers of both.
    Merged,
    OtherAssignment,
    Damaged,
    NewerVersion,
    NoResult,
    UnreadableFile,
    UndecodedMail,
}

/// One received result, or the placeholder for a file without one.
pub struct Entry {
    pub received: ReceivedResult,
    /// The result as it was received; `None` if it cannot be read.
    decoded: Option<Submission>,
    /// What is graded. For a counted entry, that includes the results that were merged into it.
    pub submission: Option<Submission>,
    /// The student, even if the rest of the result is damaged.
    pub student_id: Option<StudentId>,
    pub status: Status,
    /// The grades of the problems graded so far.
    pub problem_grades: Vec<Grade>,
    /// Whether each of the challenges replayed so far is solved.
    pub challenge_grades: Vec<bool>,
}

impl Entry {
    /// Decodes a result. It counts as another assignment's until [`Collection::classify`] has looked at it.
    fn new(received: ReceivedResult) -> Self {
        let decoded = match &received.finding {
            Finding::Symbols(symbols) => Submission::decode(symbols).map_err(|fault| match fault {
                Unreadable::Damaged => Status::Damaged,
                Unreadable::NewerVersion => Status::NewerVersion,
            }),
            Finding::NoResult => Err(Status::NoResult),
            Finding::UnreadableFile => Err(Status::UnreadableFile),
            Finding::UndecodedMail => Err(Status::UndecodedMail),
        };
        let status = decoded.as_ref().err().copied().unwrap_or(Status::OtherAssignment);
        Self {
            student_id: received.finding.symbols().and_then(student_id_in),
            received,
            submission: decoded.clone().ok(),
            decoded: decoded.ok(),
            status,
            problem_grades: Vec::new(),
            challenge_grades: Vec::new(),
        }
    }

    /// Changes what is graded, which discards the grades of anything else.
    fn set_submission(&mut self, submission: Submission) {
        if self.submission.as_ref() != Some(&submission) {
            self.submission = Some(submission);
            self.problem_grades.clear();
            self.challenge_grades.clear();
        }
    }

    const fn graded_count(&self) -> usize {
        self.problem_grades.len() + self.challenge_grades.len()
    }

    pub const fn is_counted(&self) -> bool {
        matches!(self.status, Status::Counted | Status::CountedDespiteConflict)
    }

    /// Whether the page shows this entry's score.
    fn is_scored(&self) -> bool {
        self.is_counted() || self.status == Status::Conflicting
    }
}

/// One of a student's different results, and the index of its entry.
type Version = (usize, Submission);

pub struct Collection {
    pub assignment: Assignment,
    /// In the order of arrival.
    pub entries: Vec<Entry>,
    /// The text in the storage as this tab last read or wrote it, which reveals changes by other tabs.
    stored_json: Option<String>,
    pub is_saved: bool,
    /// The entries of each removal and their index, for *Undo*.
    removals: Vec<(usize, Vec<Entry>)>,
}

fn parse_stored(stored_json: Option<&str>) -> Option<Vec<ReceivedResult>> {
    serde_json::from_str(stored_json.unwrap_or("[]")).ok()
}

impl Collection {
    pub fn open(assignment: Assignment, environment: &dyn PageEnvironment) -> Self {
        let mut collection =
            Self { assignment, entries: Vec::new(), stored_json: None, is_saved: true, removals: Vec::new() };
        collection.refresh(environment);
        collection
    }

    fn storage_key(&self) -> String {
        format!("assignment-results.1.{}", self.assignment.code_digits())
    }

    /// Adopts the changes of other tabs, and keeps the entries that could not be saved. Returns false if the storage is
    /// unchanged.
    pub fn refresh(&mut self, environment: &dyn PageEnvironment) -> bool {
        let stored_json = environment.item(&self.storage_key());
        if stored_json == self.stored_json {
            return false;
        }
        let Some(results) = parse_stored(stored_json.as_deref()) else {
            self.is_saved = false;
            return true;
        };
        let mut previous_entries = std::mem::take(&mut self.entries);
        for received in results {
            let previous_index = previous_entries.iter().position(|entry| entry.received == received);
            self.entries
                .push(previous_index.map_or_else(|| Entry::new(received), |index| previous_entries.remove(index)));
        }
        if !self.is_saved {
            self.entries.append(&mut previous_entries);
        }
        self.stored_json = stored_json;
        self.classify();
        true
    }

    /// Classifies and stores the entries after a change. A stored list that cannot be read is never overwritten.
    fn save(&mut self, environment: &mut dyn PageEnvironment) {
        self.classify();
        let (key, results) = (self.storage_key(), self.entries.iter().map(|entry| &entry.received).collect::<Vec<_>>());
        let text = serde_json::to_string(&results).ok().filter(|_| !results.is_empty());
        // Write only if no other tab has written meanwhile, and read the text back to confirm it.
        self.is_saved = environment.item(&key) == self.stored_json
            && environment.set_item(&key, text.as_deref())
            && environment.item(&key) == text;
        if self.is_saved {
            self.stored_json = text;
        }
    }

    /// Adds the results in pasted text, which has no name, or in files.
    /// Returns how many results were found, or a message if nothing was added.
    pub fn add(
        &mut self,
        sources: &[(String, Content)],
        environment: &mut dyn PageEnvironment,
    ) -> Result<usize, String> {
        self.refresh(environment);
        let mut new_results = Vec::new();
        for (file_name, content) in sources {
            new_results.append(&mut content.find_results(&plain(file_name, FILE_NAME_MAX)));
            if self.entries.len() + new_results.len() > ENTRIES_MAX {
                return Err(label!("assignment-too-many", max = ENTRIES_MAX));
            }
        }
        if new_results.is_empty() {
            let are_all_readable = sources.iter().all(|(_, content)| !matches!(content, Content::Unreadable));
            return Err(if are_all_readable {
                label!("assignment-none-pasted")
            } else {
                label!("assignment-unreadable")
            });
        }
        let result_count = new_results.iter().filter(|result| result.finding.symbols().is_some()).count();
        for (file_name, _) in sources.iter().filter(|(_, content)| matches!(content, Content::Retried(_))) {
            let placeholder = ReceivedResult::in_file(&plain(file_name, FILE_NAME_MAX), 0, Finding::UndecodedMail);
            if let Some(index) = self.entries.iter().rposition(|entry| entry.received == placeholder) {
                self.entries.remove(index);
            }
        }
        self.entries.extend(new_results.into_iter().map(Entry::new));
        self.save(environment);
        Ok(result_count)
    }

    /// Removes the entry at an index, or all entries.
    pub fn remove(&mut self, index: Option<usize>, environment: &mut dyn PageEnvironment) {
        // If another tab has changed the list, the index may now mean another entry, so nothing is removed. A list that
        // could not be saved is exempt: unreadable storage counts as changed every time.
        if !self.refresh(environment) || !self.is_saved {
            let end = index.map_or(usize::MAX, |index| index + 1).min(self.entries.len());
            let start = index.unwrap_or(0).min(end);
            self.removals.push((start, self.entries.drain(start..end).collect()));
            self.save(environment);
        }
    }

    pub const fn can_undo(&self) -> bool {
        !self.removals.is_empty()
    }

    /// Restores the entries of the last removal.
    pub fn undo(&mut self, environment: &mut dyn PageEnvironment) {
        self.refresh(environment);
        if let Some((index, entries)) = self.removals.pop() {
            let later_entries = self.entries.split_off(index.min(self.entries.len()));
            self.entries.extend(entries);
            self.entries.extend(later_entries);
            self.save(environment);
        }
    }

    /// Sets the status of this assignment's results, and what is graded for each.
    fn classify(&mut self) {
        let mut versions_by_student = BTreeMap::<String, Vec<Version>>::new();
        for (index, entry) in self.entries.iter_mut().enumerate() {
            let submission = entry.decoded.clone().filter(|submission| submission.assignment == self.assignment);
            let Some(submission) = submission else { continue };
            let versions = versions_by_student.entry(submission.student_id.key().to_owned()).or_default();
            if versions.iter().any(|(_, other)| other.includes(&submission) && submission.includes(other)) {
                entry.status = Status::Identical;
            } else {
                versions.push((index, submission));
            }
        }
        for versions in versions_by_student.into_values() {
            self.merge_versions(versions);
        }
    }

    /// Of a student's results, the one with the most answers counts, then the one that admits the most help, then the
    /// first. In the same order, each of the others is merged into it if they agree.
    fn merge_versions(&mut self, mut versions: Vec<Version>) {
        versions.order_by_key(|(_, submission)| Reverse((submission.answered_count(), submission.total_help())));
        let mut versions = versions.into_iter();
        let Some((counted_index, counted)) = versions.next() else { return };
        let (mut merged, mut counted_status) = (counted.clone(), Status::Counted);
        for (index, submission) in versions {
            self.entries[index].status = if counted.includes(&submission) {
                Status::Superseded
            } else if merged.agrees_with(&submission) {
                merged.merge(&submission);
                Status::Merged
            } else {
                counted_status = Status::CountedDespiteConflict;
                Status::Conflicting
            };
            self.entries[index].set_submission(submission);
        }
        self.entries[counted_index].status = counted_status;
        self.entries[counted_index].set_submission(merged);
    }

    /// The numbers of graded problems and of all problems to grade.
    pub fn progress(&self) -> (usize, usize) {
        let scored_entries = || self.entries.iter().filter(|entry| entry.is_scored());
        (scored_entries().map(Entry::graded_count).sum(), scored_entries().count() * self.assignment.task_count())
    }

    /// Grades one problem or challenge. False if none is left.
    pub fn grade_next(&mut self, lessons: &[Lesson]) -> bool {
        let task_count = self.assignment.task_count();
        let ungraded_entry =
            self.entries.iter_mut().find(|entry| entry.is_scored() && entry.graded_count() < task_count);
        let Some(Entry { submission: Some(submission), problem_grades, challenge_grades, .. }) = ungraded_entry else {
            return false;
        };
        // The problems are graded first, and then the challenges. The length of each list is the next index to grade.
        if problem_grades.len() == self.assignment.problem_count() {
            challenge_grades.push(is_solved(
                &self.assignment,
                challenge_grades.len(),
                &submission.solution_links[challenge_grades.len()],
                lessons,
            ));
            return true;
        }
        let index = problem_grades.len();
        let grade = |answer| Grade::of(&generate_problem(self.assignment.seeds(&submission.student_id)[index]), answer);
        problem_grades.push(submission.answers[index].as_deref().map(grade).unwrap_or_default());
        true
    }
}
