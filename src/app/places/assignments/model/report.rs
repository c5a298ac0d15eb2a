//! Builds the lecturer's three tables from a graded [`Collection`] of results: the scores by student, the mistakes by
//! Raft rule, and notices about entries that need attention, such as damaged or conflicting ones.

use super::assignment::KINDS;
use super::collection::{Collection, Entry, Status};
use super::pages::default_title;
use super::received::ReceivedResult;
use super::student_id::StudentId;
use super::submission::Submission;
use super::table::{Cell, Table};
use crate::app::places::practice::model::review::rule_name;
use crate::app::places::practice::model::{kind_name, rule_wording};
use crate::label;
use crate::practice::{Kind, Mark};
use crate::raft::checks::ProtocolRule;

pub struct Report {
    pub student_table: Table,
    /// The index of the entry in each row of `student_table`.
    pub student_entry_indexes: Vec<usize>,
    pub rule_table: Table,
    /// Every entry that is not simply one student's complete result.
    pub notice_table: Table,
    /// The index of the entry in each row of `notice_table`.
    pub notice_entry_indexes: Vec<usize>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Section {
    Notices,
    Students,
    Rules,
}

/// A button that downloads a table as CSV.
pub struct Download {
    pub text: String,
    /// Plain ids suit a script. Otherwise they are escaped, so that a spreadsheet keeps their leading zeros.
    pub has_plain_ids: bool,
}

impl Section {
    /// In the order of the page. The notices come first, because they can change the grades.
    pub const ALL: [Self; 3] = [Self::Notices, Self::Students, Self::Rules];

    pub fn title(self) -> String {
        match self {
            Self::Notices => label!("assignment-notices"),
            Self::Students => label!("assignment-by-student"),
            Self::Rules => label!("assignment-by-rule"),
        }
    }

    /// `serial` identifies the assignment.
    pub fn file_name(self, serial: &str) -> String {
        let content = match self {
            Self::Notices => "notices",
            Self::Students => "students",
            Self::Rules => "rules",
        };
        format!("raftwerk-{serial}-{content}.csv")
    }

    /// The notices have buttons with other names, so that nobody takes their file for the grades.
    pub fn downloads(self) -> Vec<Download> {
        let escaped = |text| Download { text, has_plain_ids: false };
        let plain = |text| Download { text, has_plain_ids: true };
        match self {
            Self::Notices => vec![escaped(label!("assignment-download-list")), plain(label!("assignment-plain-list"))],
            Self::Students => vec![escaped(label!("experiment-csv")), plain(label!("assignment-plain-csv"))],
            Self::Rules => vec![escaped(label!("experiment-csv"))],
        }
    }
}

impl Entry {
    fn correct_count(&self) -> usize {
        self.problem_grades.iter().filter(|grade| grade.is_correct()).count() + self.challenges_solved()
    }

    fn challenges_solved(&self) -> usize {
        self.challenge_grades.iter().filter(|&&is_solved| is_solved).count()
    }

    fn answered_count(&self) -> usize {
        self.submission.as_ref().map_or(0, Submission::answered_count)
    }

    /// The number of decisions in which the student applied a rule correctly, or incorrectly.
    fn mark_count(&self, rule: &'static ProtocolRule, is_correct: bool) -> usize {
        let marks = self.problem_grades.iter().flat_map(|grade| &grade.marks);
        marks.filter(|&&mark| mark == Mark { rule, is_correct }).count()
    }

    fn student_key(&self) -> &str {
        self.student_id.as_ref().map_or("", StudentId::key)
    }

    fn id_cell(&self) -> Cell {
        self.student_id.as_ref().map_or(Cell::Text(String::new()), |student_id| Cell::Id(student_id.text().to_owned()))
    }

    /// Where the result was found, such as a file and a line.
    fn source(&self) -> String {
        let ReceivedResult { file_name, mail_origin, line, .. } = &self.received;
        let source = match (file_name.as_str(), *line) {
            ("", line) => label!("assignment-source-pasted", line = line.max(1)),
            (name, 0) => label!("assignment-source-file", name = name),
            (name, line) => label!("assignment-source-line", name = name, line = line),
        };
        match mail_origin {
            Some(origin) if !origin.is_empty() => format!("{source} › {origin}"),
            _ => source,
        }
    }

    /// What the lecturer should know about this entry; empty if nothing.
    fn notice(&self, task_count: usize) -> String {
        let (correct_count, answered_count) = (self.correct_count(), self.answered_count());
        let notice = match self.status {
            Status::Counted => None,
            Status::CountedDespiteConflict => Some(label!("assignment-conflict-counted", correct = correct_count)),
            Status::Conflicting => Some(label!("assignment-conflict", correct = correct_count)),
            Status::Identical => Some(label!("assignment-identical")),
            Status::Superseded => Some(label!("assignment-superseded")),
            Status::Merged => Some(label!("assignment-merged")),
            Status::OtherAssignment => self
                .submission
                .as_ref()
                .map(|submission| label!("assignment-foreign", name = default_title(&submission.assignment))),
            Status::Damaged => Some(label!("assignment-damaged")),
            Status::NewerVersion => Some(label!("assignment-newer")),
            Status::NoResult => Some(label!("assignment-no-result")),
            Status::UndecodedMail => Some(label!("assignment-undecoded")),
            Status::UnreadableFile => Some(label!("assignment-unreadable")),
        };
        let incomplete_notice = (self.is_counted() && answered_count < task_count)
            .then(|| label!("assignment-incomplete", answered = answered_count, total = task_count));
        let sentences = notice.into_iter().chain(incomplete_notice);
        sentences.reduce(|first, second| label!("name-sentences", first = first, second = second)).unwrap_or_default()
    }
}

fn table_by_student(collection: &Collection, students: &[&Entry], rules: &[&'static ProtocolRule]) -> Table {
    let assignment = &collection.assignment;
    let (task_count, kinds) = (assignment.task_count(), assignment.kinds());
    let challenge_count = Some(assignment.challenge_keys().len()).filter(|&count| count > 0);
    let used_kinds: Vec<_> = KINDS.into_iter().zip(assignment.problem_counts).filter(|&(_, count)| count > 0).collect();
    let column_with_total =
        |name: String, task_count: usize| label!("assignment-column-of", name = name, total = task_count);
    let mut columns = vec![
        label!("assignment-id"),
        column_with_total(label!("assignment-correct"), task_count),
        label!("assignment-answered"),
    ];
    columns.extend(used_kinds.iter().map(|&(kind, count)| column_with_total(kind_name(kind), count)));
    let node_problem_count = assignment.problem_counts[Kind::Node as usize];
    columns.extend((node_problem_count > 0).then(|| label!("assignment-decisions")));
    columns.extend(challenge_count.map(|count| column_with_total(label!("assignment-challenges"), count)));
    let help_columns = [label!("assignment-hints"), label!("assignment-solutions"), label!("assignment-failures")];
    columns.extend(help_columns.into_iter().take(assignment.format.recorded_counts()));
    columns.extend([label!("assignment-missed-rules"), label!("assignment-notice")]);
    let row = |entry: &&Entry| {
        let count_correct = |kind| {
            kinds
                .iter()
                .zip(&entry.problem_grades)
                .filter(|&(&problem_kind, grade)| problem_kind == kind && grade.is_correct())
                .count()
        };
        let missed_rule_names =
            rules.iter().filter(|rule| entry.mark_count(rule, /* is_correct */ false) > 0).map(|rule| rule_name(rule));
        let missed_rule_names = missed_rule_names
            .reduce(|list, next_name| label!("name-list", list = list, next = next_name))
            .unwrap_or_default();
        let mut row = vec![entry.id_cell(), Cell::Number(entry.correct_count()), Cell::Number(entry.answered_count())];
        row.extend(used_kinds.iter().map(|&(kind, _)| Cell::Number(count_correct(kind))));
        // A *Play a node* problem consists of many decisions. If there are such problems, one column has the mean
        // percentage of correct decisions.
        let node_grades = kinds.iter().zip(&entry.problem_grades).filter(|&(&kind, _)| kind == Kind::Node);
        let percent_sum: usize = node_grades.map(|(_, grade)| grade.correct_decisions_percent).sum();
        row.extend(percent_sum.checked_div(node_problem_count).map(Cell::Number));
        row.extend(challenge_count.map(|_| Cell::Number(entry.challenges_solved())));
        row.extend(entry.submission.iter().flat_map(Submission::total_help).map(Cell::Number));
        row.extend([Cell::Text(missed_rule_names), Cell::Text(entry.notice(task_count))]);
        row
    };
    Table { column_names: columns, rows: students.iter().map(row).collect() }
}

fn table_by_rule(students: &[&Entry], rules: &[&'static ProtocolRule]) -> Table {
    let columns = vec![
        label!("assignment-column-rule"),
        label!("assignment-correct"),
        label!("assignment-wrong"),
        label!("assignment-students-wrong"),
        label!("assignment-wording"),
    ];
    let row = |&rule: &&'static ProtocolRule| {
        let counts = |is_correct| students.iter().map(move |entry| entry.mark_count(rule, is_correct));
        // The correct answers, the wrong answers, and the students with at least one wrong answer.
        let totals = [counts(true).sum(), counts(false).sum(), counts(false).filter(|&count| count > 0).count()];
        let mut row = vec![Cell::Text(rule_name(rule))];
        row.extend(totals.map(Cell::Number));
        row.push(Cell::Text(format!("{} ({})", rule_wording(rule), rule.source)));
        row
    };
    Table { column_names: columns, rows: rules.iter().map(row).collect() }
}

impl Report {
    pub fn new(collection: &Collection) -> Self {
        let mut rules = Vec::new();
        for rule in collection.assignment.kinds().into_iter().flat_map(Kind::marked_rules) {
            if !rules.contains(&rule) {
                rules.push(rule);
            }
        }
        let columns = vec![label!("assignment-id"), label!("assignment-notice"), label!("assignment-source")];
        let (mut counted_entries, mut notice_table, mut notice_entry_indexes) =
            (Vec::<&Entry>::new(), Table { column_names: columns, rows: Vec::new() }, Vec::<usize>::new());
        let mut student_entry_indexes = Vec::new();
        for (index, entry) in collection.entries.iter().enumerate() {
            if entry.is_counted() {
                let row_index =
                    counted_entries.partition_point(|other_entry| other_entry.student_key() < entry.student_key());
                counted_entries.insert(row_index, entry);
                student_entry_indexes.insert(row_index, index);
            }
            let notice = entry.notice(collection.assignment.task_count());
            if !notice.is_empty() {
                // Harmless duplicates come last, and a student's other entries are adjacent.
                let is_harmless =
                    |entry: &Entry| matches!(entry.status, Status::Identical | Status::Superseded | Status::Merged);
                let row_index = notice_entry_indexes.partition_point(|&other_index| {
                    let other_entry = &collection.entries[other_index];
                    (is_harmless(other_entry), other_entry.student_key()) <= (is_harmless(entry), entry.student_key())
                });
                notice_table
                    .rows
                    .insert(row_index, vec![entry.id_cell(), Cell::Text(notice), Cell::Text(entry.source())]);
                notice_entry_indexes.insert(row_index, index);
            }
        }
        Self {
            student_table: table_by_student(collection, &counted_entries, &rules),
            student_entry_indexes,
            rule_table: table_by_rule(&counted_entries, &rules),
            notice_table,
            notice_entry_indexes,
        }
    }
}
