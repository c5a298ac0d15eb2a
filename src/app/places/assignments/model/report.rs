//! Builds the lecturer's three tables from a graded [`Collection`] of results: the scores by student, the mistakes by
//! Raft rule, and notices about entries that need attention, such as damaged or conflicting ones.

use super::assignment::KINDS;
use super::collection::{Collection, Entry, Status};
use super::pages::untitled;
use super::student_id::StudentId;
use super::submission::Submission;
use super::table::{Cell, Table};
use crate::app::places::practice::model::review::rule_name;
use crate::app::places::practice::model::{name, rule_wording};
use crate::label;
use crate::practice::{Kind, Mark};
use crate::raft::checks::ProtocolRule;

pub struct Report {
    pub students: Table,
    /// The index of the entry in each row of `student_table`.
    pub student_entries: Vec<usize>,
    pub rules: Table,
    /// Every entry that is not simply one student's complete result.
    pub notices: Table,
    /// The index of the entry in each row of `notice_table`.
    pub notice_entries: Vec<usize>,
}

/// Whether a problem was answered correctly. It has a mark for each rule that it tests, or none if it is unanswered.
fn is_correct(marks: &[Mark]) -> bool {
    !marks.is_empty() && marks.iter().all(|mark| mark.is_correct)
}

impl Entry {
    fn correct_count(&self) -> usize {
        self.marks.iter().filter(|marks| is_correct(marks)).count() + self.challenges_solved()
    }

    fn challenges_solved(&self) -> usize {
        self.solved.iter().filter(|&&is_solved| is_solved).count()
    }

    fn answered(&self) -> usize {
        self.submission.as_ref().map_or(0, Submission::answered)
    }

    /// The number of problems in which the student applied a rule correctly, or incorrectly.
    fn mark_count(&self, rule: &'static ProtocolRule, is_correct: bool) -> usize {
        self.marks.iter().flatten().filter(|&&mark| mark == Mark { rule, is_correct }).count()
    }

    fn student_key(&self) -> &str {
        self.student_id.as_ref().map_or("", StudentId::key)
    }

    fn id_cell(&self) -> Cell {
        self.student_id.as_ref().map_or(Cell::Text(String::new()), |student_id| Cell::Id(student_id.text().to_owned()))
    }

    /// Where the result was found, such as a file and a line.
    fn source(&self) -> String {
        let (name, line, _) = &self.received;
        // For mail, the name has a second line with the sender and the subject. Pasted text has no name, and line 0
        // means the whole file.
        let (name, origin) = name.split_once('\n').unwrap_or((name, ""));
        let source = match (name, *line) {
            ("", line) => label!("assignment-source-pasted", line = line.max(1)),
            (name, 0) => label!("assignment-source-file", name = name),
            (name, line) => label!("assignment-source-line", name = name, line = line),
        };
        if origin.is_empty() { source } else { format!("{source} › {origin}") }
    }

    /// What the lecturer should know about this entry; empty if nothing.
    fn notice(&self, total: usize) -> String {
        let (correct, answered) = (self.correct_count(), self.answered());
        let notice = match self.status {
            Status::Counted => None,
            Status::CountedDespiteConflict => Some(label!("assignment-conflict-counted", correct = correct)),
            Status::Conflicting => Some(label!("assignment-conflict", correct = correct)),
            Status::Identical => Some(label!("assignment-identical")),
            Status::Superseded => Some(label!("assignment-superseded")),
            Status::OtherAssignment => self
                .submission
                .as_ref()
                .map(|submission| label!("assignment-foreign", name = untitled(&submission.assignment))),
            Status::Damaged => Some(label!("assignment-damaged")),
            Status::NewerVersion => Some(label!("assignment-newer")),
            Status::NoResult => Some(label!("assignment-no-result")),
            Status::UndecodedMail => Some(label!("assignment-undecoded")),
            Status::UnreadableFile => Some(label!("assignment-unreadable")),
        };
        let incomplete = (self.is_counted() && answered < total)
            .then(|| label!("assignment-incomplete", answered = answered, total = total));
        let sentences = notice.into_iter().chain(incomplete);
        sentences.reduce(|first, second| label!("name-sentences", first = first, second = second)).unwrap_or_default()
    }
}

fn by_student(collection: &Collection, students: &[&Entry], rules: &[&'static ProtocolRule]) -> Table {
    let assignment = &collection.assignment;
    let (total, kinds) = (assignment.task_count(), assignment.kinds());
    let challenge_count = Some(assignment.challenge_keys().len()).filter(|&count| count > 0);
    let used_kinds: Vec<_> = KINDS.into_iter().zip(assignment.counts).filter(|&(_, count)| count > 0).collect();
    let column_with_total = |name: String, total: usize| label!("assignment-column-of", name = name, total = total);
    let mut columns = vec![
        label!("assignment-id"),
        column_with_total(label!("assignment-correct"), total),
        label!("assignment-answered"),
    ];
    columns.extend(used_kinds.iter().map(|&(kind, count)| column_with_total(name(kind), count)));
    let node_problems = assignment.counts[Kind::Node as usize];
    columns.extend((node_problems > 0).then(|| label!("assignment-decisions")));
    columns.extend(challenge_count.map(|count| column_with_total(label!("assignment-challenges"), count)));
    let help_columns = [label!("assignment-hints"), label!("assignment-solutions"), label!("assignment-failures")];
    columns.extend(help_columns.into_iter().take(assignment.format.recorded_counts()));
    columns.extend([label!("assignment-missed-rules"), label!("assignment-notice")]);
    let row = |entry: &&Entry| {
        let count_correct = |kind| {
            kinds
                .iter()
                .zip(&entry.marks)
                .filter(|&(&problem_kind, marks)| problem_kind == kind && is_correct(marks))
                .count()
        };
        let missed =
            rules.iter().filter(|rule| entry.mark_count(rule, /* is_correct */ false) > 0).map(|rule| rule_name(rule));
        let missed = missed.reduce(|list, next| label!("name-list", list = list, next = next)).unwrap_or_default();
        let mut row = vec![entry.id_cell(), Cell::Number(entry.correct_count()), Cell::Number(entry.answered())];
        row.extend(used_kinds.iter().map(|&(kind, _)| Cell::Number(count_correct(kind))));
        // A *Play a node* problem consists of many decisions. If there are such problems, one column has the mean
        // percentage of correct decisions.
        let percent =
            |marks: &Vec<Mark>| 100 * marks.iter().filter(|mark| mark.is_correct).count() / marks.len().max(1);
        let node_marks = kinds.iter().zip(&entry.marks).filter(|&(&kind, _)| kind == Kind::Node);
        let percent_sum: usize = node_marks.map(|(_, marks)| percent(marks)).sum();
        row.extend(percent_sum.checked_div(node_problems).map(Cell::Number));
        row.extend(challenge_count.map(|_| Cell::Number(entry.challenges_solved())));
        row.extend(entry.submission.iter().flat_map(Submission::total_help).map(Cell::Number));
        row.extend([Cell::Text(missed), Cell::Text(entry.notice(total))]);
        row
    };
    Table { columns, rows: students.iter().map(row).collect() }
}

fn by_rule(students: &[&Entry], rules: &[&'static ProtocolRule]) -> Table {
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
        let numbers = [counts(true).sum(), counts(false).sum(), counts(false).filter(|&count| count > 0).count()];
        let mut row = vec![Cell::Text(rule_name(rule))];
        row.extend(numbers.map(Cell::Number));
        row.push(Cell::Text(format!("{} ({})", rule_wording(rule), rule.source)));
        row
    };
    Table { columns, rows: rules.iter().map(row).collect() }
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
        let (mut students, mut notices, mut notice_entries) =
            (Vec::<&Entry>::new(), Table { columns, rows: Vec::new() }, Vec::<usize>::new());
        let mut student_entries = Vec::new();
        for (index, entry) in collection.entries.iter().enumerate() {
            if entry.is_counted() {
                let row = students.partition_point(|other| other.student_key() < entry.student_key());
                students.insert(row, entry);
                student_entries.insert(row, index);
            }
            let notice = entry.notice(collection.assignment.task_count());
            if !notice.is_empty() {
                // Harmless duplicates come last, and a student's other entries are adjacent.
                let is_harmless = |entry: &Entry| matches!(entry.status, Status::Identical | Status::Superseded);
                let row = notice_entries.partition_point(|&other| {
                    let other = &collection.entries[other];
                    (is_harmless(other), other.student_key()) <= (is_harmless(entry), entry.student_key())
                });
                notices.rows.insert(row, vec![entry.id_cell(), Cell::Text(notice), Cell::Text(entry.source())]);
                notice_entries.insert(row, index);
            }
        }
        Self {
            students: by_student(collection, &students, &rules),
            student_entries,
            rules: by_rule(&students, &rules),
            notices,
            notice_entries,
        }
    }
}
