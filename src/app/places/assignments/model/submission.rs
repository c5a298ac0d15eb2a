//! The *result* that a student hands in for an assignment, and its text format, which must never change.
//!
//! Only the text's *symbols* carry information: its ASCII letters and digits, in either case. A result therefore
//! survives wrapping, quoting and any character encoding. The markers [`START`] and [`END`] contain letters that the
//! symbols between them never use.
//!
//! Between the markers are a version, the body and a checksum. `X` separates the parts of the body: the student's id in
//! hex, the assignment's digits, the answers, each challenge's link in hex, and each challenge's help counts. `B`
//! separates the answers, and `A` separates an answer's fields, and the counts.

use super::assignment::{Assignment, VERSIONS};
use super::checksum::{checksum, strip_valid_checksum};
use super::help::HelpCounts;
use super::student_id::StudentId;
use crate::practice::Kind;
use std::iter::zip;

pub const START: &str = "RWRESULT";
pub const END: &str = "RWCLOSE";

/// The answer to one problem: the numbers that the student entered in each of its input fields.
pub type AnswerValues = Vec<Vec<u64>>;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Submission {
    pub assignment: Assignment,
    pub student_id: StudentId,
    /// The first answer to each problem.
    pub answers: Vec<Option<AnswerValues>>,
    /// The link to the run that solved each challenge; empty if none did.
    pub solution_links: Vec<String>,
    /// How much help the student had with each challenge; empty before version 4 of the format.
    pub help_counts: Vec<HelpCounts>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unreadable {
    Damaged,
    NewerVersion,
}

/// For each input field of a kind of problem, whether it holds a list of single digits, such as the terms of a log. The
/// symbols `112` then mean `[1, 1, 2]`, and otherwise the number 112.
const fn list_fields(kind: Kind) -> &'static [bool] {
    match kind {
        Kind::Vote | Kind::Bug => &[false, false],
        Kind::Append => &[false, false, true, false],
        Kind::Election => &[true],
        Kind::Commit => &[false],
        // At most twelve decisions of four fields.
        Kind::Node => &[true; 48],
    }
}

pub fn encode_answer(values: &[Vec<u64>]) -> String {
    values.iter().map(|field| field.iter().map(u64::to_string).collect()).collect::<Vec<String>>().join("A")
}

pub fn decode_answer(kind: Kind, text: &str) -> Option<AnswerValues> {
    let decode_field = |(digits, &is_list): (&str, &bool)| {
        let digit_list = || digits.chars().map(|digit| digit.to_digit(10).map(u64::from)).collect();
        if is_list && !digits.is_empty() { digit_list() } else { Some(vec![digits.parse().ok()?]) }
    };
    let field_count = text.split('A').count();
    // A *Play a node* problem has a varying number of decisions, so it may use fewer fields.
    let is_complete =
        field_count == list_fields(kind).len() || kind == Kind::Node && field_count < list_fields(kind).len();
    text.split('A').zip(list_fields(kind)).map(decode_field).collect::<Option<_>>().filter(|_| is_complete)
}

pub fn hex(text: &str) -> String {
    text.bytes().map(|byte| format!("{byte:02X}")).collect()
}

/// The id at the start of a result's symbols, which can often be read even if the rest is damaged.
pub fn student_id_in(symbols: &str) -> Option<StudentId> {
    // The id lies between the version's digit and the first `X`.
    StudentId::new(&from_hex(symbols.get(1..)?.split_once('X')?.0)?).ok()
}

pub fn from_hex(digits: &str) -> Option<String> {
    let byte_at = |offset| u8::from_str_radix(digits.get(offset..offset + 2)?, 16).ok();
    String::from_utf8((0..digits.len()).step_by(2).map(byte_at).collect::<Option<_>>()?).ok()
}

fn encode_counts(counts: &[usize]) -> String {
    counts.iter().map(usize::to_string).collect::<Vec<_>>().join("A")
}

fn decode_counts(text: &str, expected_length: usize) -> Option<HelpCounts> {
    let counts: HelpCounts =
        text.split('A').map(|count| count.parse::<u8>().ok().map(usize::from)).collect::<Option<_>>()?;
    (counts.len() == expected_length).then_some(counts)
}

impl Submission {
    /// The sum of each count over all challenges.
    pub fn total_help(&self) -> HelpCounts {
        (0..self.assignment.format.recorded_counts())
            .map(|help_kind_index| self.help_counts.iter().map(|counts| counts[help_kind_index]).sum())
            .collect()
    }

    pub fn encode(&self) -> String {
        let answers = self.answers.iter().map(|answer| answer.as_deref().map(encode_answer).unwrap_or_default());
        let answers = answers.collect::<Vec<_>>().join("B");
        let mut body_sections = vec![hex(self.student_id.text()), self.assignment.code_digits(), answers];
        body_sections.extend(self.solution_links.iter().map(|link| hex(link)));
        body_sections.extend(self.help_counts.iter().map(|counts| encode_counts(counts)));
        let (version, body) = (self.assignment.version(), body_sections.join("X"));
        format!("{START}{version}-{body}-{}-{END}", checksum(&format!("{version}{body}")))
    }

    /// Reads the upper-case letters and digits that follow [`START`], up to and including [`END`].
    pub fn decode(symbols: &str) -> Result<Self, Unreadable> {
        let body = symbols.strip_suffix(END).and_then(strip_valid_checksum).ok_or(Unreadable::Damaged)?;
        if !body.starts_with(VERSIONS) {
            return Err(Unreadable::NewerVersion);
        }
        Self::from_body(body).ok_or(Unreadable::Damaged)
    }

    fn from_body(body: &str) -> Option<Self> {
        let mut body_sections = body.split('X').skip(1);
        let (assignment, answers) = (Assignment::from_digits(body_sections.next()?)?, body_sections.next()?);
        let solution_links =
            body_sections.by_ref().take(assignment.challenge_keys().len()).map(from_hex).collect::<Option<Vec<_>>>()?;
        let help_counts = body_sections
            .map(|text| decode_counts(text, assignment.format.recorded_counts()))
            .collect::<Option<Vec<_>>>()?;
        // Without problems, the empty list of answers still splits into one piece.
        if answers.split('B').count() != assignment.problem_count().max(1)
            || solution_links.len() != assignment.challenge_keys().len()
            || !body.starts_with(assignment.version())
            || help_counts.len() != if assignment.is_varied() { solution_links.len() } else { 0 }
        {
            return None;
        }
        let decode_optional_answer =
            |(kind, text): (Kind, &str)| if text.is_empty() { Some(None) } else { decode_answer(kind, text).map(Some) };
        let answers = assignment
            .kinds()
            .into_iter()
            .zip(answers.split('B'))
            .map(decode_optional_answer)
            .collect::<Option<_>>()?;
        Some(Self { assignment, student_id: student_id_in(body)?, answers, solution_links, help_counts })
    }

    /// The number of answered problems and solved challenges.
    pub fn answered_count(&self) -> usize {
        self.answers.iter().flatten().count() + self.solution_links.iter().filter(|link| !link.is_empty()).count()
    }

    /// Whether both have the same answer wherever both have one. Two solutions of a challenge never disagree.
    pub fn agrees_with(&self, other: &Self) -> bool {
        zip(&self.answers, &other.answers).all(|(own, other)| own.is_none() || other.is_none() || own == other)
    }

    /// Adds the answers and solutions that only `other` has. A later result repeats the help of an earlier one, so
    /// each count becomes the higher of the two, and not their sum.
    pub fn merge(&mut self, other: &Self) {
        for (own, other) in zip(&mut self.answers, &other.answers).filter(|(own, _)| own.is_none()) {
            own.clone_from(other);
        }
        for (own, other) in zip(&mut self.solution_links, &other.solution_links).filter(|(own, _)| own.is_empty()) {
            own.clone_from(other);
        }
        for (own, &other) in zip(self.help_counts.iter_mut().flatten(), other.help_counts.iter().flatten()) {
            *own = other.max(*own);
        }
    }

    /// Whether this has every answer and all the help of another result.
    pub fn includes(&self, other: &Self) -> bool {
        zip(&self.answers, &other.answers).all(|(own_value, other)| other.is_none() || own_value == other)
            && zip(&self.solution_links, &other.solution_links)
                .all(|(own_value, other)| other.is_empty() || own_value == other)
            && zip(self.help_counts.iter().flatten(), other.help_counts.iter().flatten())
                .all(|(own_value, other)| own_value >= other)
    }
}
