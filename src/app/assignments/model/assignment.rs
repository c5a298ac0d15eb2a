//! An assignment, its code, and the problems that it gives each student. The code and the choice of seeds are frozen.

use super::checksum::{checksum, verified};
use super::student_id::{StudentId, narrow};
use crate::app::practice::model::name;
use crate::label;
use crate::practice::{Draws, Kind, Problem};
use crate::scenario::plain;

pub const PROBLEMS_MAX: usize = 50;
const VERSION: char = '1';
const SERIALS: u64 = 1_000_000;
/// The random stream of the seeds. The generator uses one for each kind, and `Progress` uses 255.
const STREAM: u8 = 254;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Assignment {
    /// The number of problems of each kind, in the order of [`Kind::ALL`].
    pub counts: [usize; 5],
    /// Distinguishes assignments with the same counts.
    serial: u64,
}

impl Assignment {
    /// Reads the counts of the form, where an empty field means 0. The error is a message for the lecturer.
    pub fn new(typed: &[String; 5], entropy: u64) -> Result<Self, String> {
        let mut counts = [0; 5];
        for (count, text) in counts.iter_mut().zip(typed).filter(|(_, text)| !text.trim().is_empty()) {
            let number = text.trim().chars().map(narrow).collect::<String>().parse().ok();
            *count = number
                .filter(|&it| it <= PROBLEMS_MAX)
                .ok_or_else(|| label!("assignment-bad-count", value = plain(text, 20), max = PROBLEMS_MAX))?;
        }
        let assignment = Self { counts, serial: entropy % SERIALS };
        assignment
            .checked()
            .ok_or_else(|| label!("assignment-bad-total", total = assignment.total(), max = PROBLEMS_MAX))
    }

    fn checked(self) -> Option<Self> {
        (1..=PROBLEMS_MAX).contains(&self.total()).then_some(self)
    }

    pub fn total(&self) -> usize {
        self.counts.iter().sum()
    }

    /// The kind of each problem.
    pub fn kinds(&self) -> Vec<Kind> {
        Kind::ALL.into_iter().zip(self.counts).flat_map(|(kind, count)| std::iter::repeat_n(kind, count)).collect()
    }

    pub fn serial(&self) -> String {
        format!("{:06}", self.serial)
    }

    /// Two digits for each count and six for the serial number. They identify the assignment in results and storage.
    pub fn digits(&self) -> String {
        self.counts.map(|count| format!("{count:02}")).concat() + &self.serial()
    }

    pub fn from_digits(digits: &str) -> Option<Self> {
        let mut counts = [0; 5];
        for (index, count) in counts.iter_mut().enumerate() {
            *count = digits.get(2 * index..2 * index + 2)?.parse().ok()?;
        }
        Self { counts, serial: digits.get(10..)?.parse::<u64>().ok()? % SERIALS }
            .checked()
            .filter(|it| it.digits() == digits)
    }

    /// The value of the URL parameter.
    pub fn code(&self) -> String {
        let digits = self.digits();
        format!("{VERSION}-{}-{}-{}", &digits[..10], &digits[10..], checksum(&format!("{VERSION}{digits}")))
    }

    /// The error is a message for the user.
    pub fn from_code(code: &str) -> Result<Self, String> {
        let symbols = code.trim().replace('-', "").to_ascii_uppercase();
        let body = verified(&symbols).ok_or_else(|| label!("assignment-damaged-link"))?;
        let digits = body.strip_prefix(VERSION).ok_or_else(|| label!("assignment-newer-link"))?;
        Self::from_digits(digits).ok_or_else(|| label!("assignment-invalid-link", max = PROBLEMS_MAX))
    }

    /// The kind and the seed of each of a student's problems. No case repeats until its kind has used every case.
    pub fn seeds(&self, id: &StudentId) -> Vec<(Kind, u64)> {
        const HASH: crc::Crc<u64, crc::NoTable> = crc::Crc::<u64, crc::NoTable>::new(&crc::CRC_64_XZ);
        let mut draws = Draws::new(HASH.checksum((self.digits() + id.key()).as_bytes()), STREAM);
        let mut seeds = Vec::new();
        for (kind, count) in Kind::ALL.into_iter().zip(self.counts) {
            let (mut unused, end) = (Vec::new(), seeds.len() + count);
            while seeds.len() < end {
                if unused.is_empty() {
                    unused = kind.cases().to_vec();
                }
                let seed = draws.below(u32::MAX).into();
                if let Some(index) = unused.iter().position(|&case| case == kind.case(seed)) {
                    unused.remove(index);
                    seeds.push((kind, seed));
                }
            }
        }
        seeds
    }

    /// The counts in words.
    pub fn summary(&self) -> String {
        let used = Kind::ALL.into_iter().zip(self.counts).filter(|&(_, count)| count > 0);
        let parts: Vec<_> = used.map(|(kind, count)| format!("{count}\u{a0}×\u{a0}{}", name(kind))).collect();
        parts.join(" · ")
    }
}

/// The problem of a seed, or of the next seed if the generator gives up.
pub fn problem((kind, seed): (Kind, u64)) -> Problem {
    (seed..).find_map(|seed| Problem::generate(kind, seed)).expect("the seeds do not end")
}
