//! An [assignment](crate::app::places::assignments): how many problems of each kind it has, and which lessons'
//! [challenges](crate::lesson::challenge::Challenge).
//!
//! There is no server, so the link holds all of it as a short [code](Assignment::code), and a student's problems follow
//! from that code and their id. Links that were handed out must keep working, so neither the code nor the choice of
//! seeds may change.

use super::checksum::{checksum, strip_valid_checksum};
use super::student_id::{StudentId, to_half_width};
use crate::app::places::practice::model::kind_name;
use crate::label;
use crate::practice::{Kind, Problem, RandomStream};
use crate::scenario::plain;

pub const PROBLEMS_MAX: usize = 50;
pub const CHALLENGES_MAX: usize = 10;
pub const KINDS: [Kind; 6] = [Kind::Vote, Kind::Append, Kind::Election, Kind::Commit, Kind::Bug, Kind::Node];
/// A serial number has six digits.
const SERIAL_COUNT: u64 = 1_000_000;
/// The number of the random stream that draws the seeds. It differs from those of the problem generator (one for each
/// kind) and of `Progress` (255).
const SEED_STREAM: u8 = 254;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Assignment {
    /// The number of problems of each kind, in the order of [`KINDS`].
    pub problem_counts: [usize; 6],
    /// Distinguishes assignments with the same counts.
    serial: u64,
    /// The [key](challenge_key) of each challenge, and then zeros.
    challenge_key_slots: [u32; CHALLENGES_MAX],
    pub format: ChallengeFormat,
}

/// How an assignment sets its challenges, and what a result records of them. Each format extends the previous one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChallengeFormat {
    /// Every challenge has fixed roles and logs. An assignment without challenges has this format too.
    Fixed,
    /// A challenge's starting situation varies between several cases, and results record hints and shown solutions.
    Varied,
    /// Results also record failed attempts.
    WithFailures,
}

impl ChallengeFormat {
    /// The digit that marks this format at the end of [`Assignment::code_digits`].
    const fn suffix(self) -> &'static str {
        match self {
            Self::Fixed => "",
            Self::Varied => "1",
            Self::WithFailures => "2",
        }
    }

    /// How many of the [counts](super::help::HelpCounts) a result has for each challenge.
    pub const fn recorded_counts(self) -> usize {
        match self {
            Self::Fixed => 0,
            Self::Varied => 2,
            Self::WithFailures => 3,
        }
    }
}

/// Identifies a lesson's challenge by five digits, whatever its position in the course. The key is never 0, which marks
/// an unused slot.
pub fn challenge_key(lesson: &str) -> u32 {
    u32::from_str_radix(&checksum(lesson), 16).unwrap_or(0) % 99_999 + 1
}

/// Version 2 of the link and of the result adds challenges, version 3 adds *Play a node*, version 4 varies the
/// challenges, and version 5 counts failed attempts. An assignment uses the lowest version that can hold it.
pub const VERSIONS: [char; 5] = ['1', '2', '3', '4', '5'];

impl Assignment {
    /// Reads the counts of the form, where an empty field means 0. The error is a message for the lecturer.
    pub fn new(typed_counts: &[String], challenge_keys: &[u32], entropy: u64) -> Result<Self, String> {
        let mut problem_counts = [0; 6];
        for (count, text) in problem_counts.iter_mut().zip(typed_counts).filter(|(_, text)| !text.trim().is_empty()) {
            let number = text.trim().chars().map(to_half_width).collect::<String>().parse().ok();
            *count = number
                .filter(|&number| number <= PROBLEMS_MAX)
                .ok_or_else(|| label!("assignment-bad-count", value = plain(text, 20), max = PROBLEMS_MAX))?;
        }
        let format = if challenge_keys.is_empty() { ChallengeFormat::Fixed } else { ChallengeFormat::WithFailures };
        let mut assignment =
            Self { problem_counts, serial: entropy % SERIAL_COUNT, challenge_key_slots: [0; CHALLENGES_MAX], format };
        let challenge_key_slots = assignment.challenge_key_slots.get_mut(..challenge_keys.len());
        challenge_key_slots
            .ok_or_else(|| label!("assignment-too-many-challenges", max = CHALLENGES_MAX))?
            .copy_from_slice(challenge_keys);
        assignment
            .validated()
            .ok_or_else(|| label!("assignment-bad-total", total = assignment.problem_count(), max = PROBLEMS_MAX))
    }

    fn validated(self) -> Option<Self> {
        let lacks_challenges = self.is_varied() && self.challenge_keys().is_empty();
        (self.problem_count() <= PROBLEMS_MAX && self.task_count() > 0 && !lacks_challenges).then_some(self)
    }

    pub fn challenge_keys(&self) -> &[u32] {
        &self.challenge_key_slots[..self.challenge_key_slots.iter().take_while(|&&key| key > 0).count()]
    }

    pub fn version(&self) -> char {
        match self.format {
            ChallengeFormat::WithFailures => '5',
            ChallengeFormat::Varied => '4',
            ChallengeFormat::Fixed if self.problem_counts[Kind::Node as usize] > 0 => '3',
            ChallengeFormat::Fixed if !self.challenge_keys().is_empty() => '2',
            ChallengeFormat::Fixed => '1',
        }
    }

    /// Whether the challenges vary their starting situations; see [`ChallengeFormat::Varied`].
    pub fn is_varied(&self) -> bool {
        self.format != ChallengeFormat::Fixed
    }

    /// The number of problems and challenges.
    pub fn task_count(&self) -> usize {
        self.problem_count() + self.challenge_keys().len()
    }

    /// The number of problems.
    pub fn problem_count(&self) -> usize {
        self.problem_counts.iter().sum()
    }

    /// The kind of each problem.
    pub fn kinds(&self) -> Vec<Kind> {
        KINDS.into_iter().zip(self.problem_counts).flat_map(|(kind, count)| std::iter::repeat_n(kind, count)).collect()
    }

    pub fn serial(&self) -> String {
        format!("{:06}", self.serial)
    }

    /// The text that identifies the assignment in results and storage. It consists of:
    ///
    /// - 10 digits: two for the count of each of the first five [`KINDS`]
    /// - 6 digits: the serial number
    /// - 5 digits for the key of each challenge
    /// - 2 digits for the count of [`Kind::Node`] (*Play a node*), unless it is 0
    /// - the format: `1` in version 4, `2` in version 5, and nothing before
    pub fn code_digits(&self) -> String {
        let [other_counts @ .., node_problems] = self.problem_counts.map(|count| format!("{count:02}"));
        let key_digits: String = self.challenge_keys().iter().map(|key| format!("{key:05}")).collect();
        let digits = other_counts.concat() + &self.serial() + &key_digits;
        digits + if node_problems == "00" { "" } else { &node_problems } + self.format.suffix()
    }

    /// Parses the result of [`Self::code_digits`].
    pub fn from_digits(text: &str) -> Option<Self> {
        // After the first 16 digits, each challenge takes five. The remainder shows which of the last parts are
        // present: two digits for *Play a node*, and one for the format.
        let format = match text.len().checked_sub(16)? % 5 {
            1 | 3 if text.ends_with(ChallengeFormat::Varied.suffix()) => ChallengeFormat::Varied,
            1 | 3 => ChallengeFormat::WithFailures,
            _ => ChallengeFormat::Fixed,
        };
        let digits = text.strip_suffix(format.suffix())?;
        let mut problem_counts = [0; 6];
        if digits.len().checked_sub(16)? % 5 == 2 {
            problem_counts[Kind::Node as usize] = digits.get(digits.len() - 2..)?.parse().ok()?;
        }
        for (index, count) in problem_counts.iter_mut().enumerate().take(Kind::SINGLE_QUESTION.len()) {
            *count = digits.get(2 * index..2 * index + 2)?.parse().ok()?;
        }
        let mut challenge_key_slots = [0; CHALLENGES_MAX];
        for (index, key) in challenge_key_slots.iter_mut().enumerate() {
            *key = digits.get(16 + 5 * index..21 + 5 * index).map_or(Some(0), |key| key.parse().ok())?;
        }
        Self { problem_counts, serial: digits.get(10..16)?.parse().ok()?, challenge_key_slots, format }
            .validated()
            .filter(|assignment| assignment.code_digits() == text)
    }

    /// The value of the URL parameter: the version, the digits and a checksum.
    pub fn code(&self) -> String {
        let (digits, version) = (self.code_digits(), self.version());
        format!("{version}-{}-{}-{}", &digits[..10], &digits[10..], checksum(&format!("{version}{digits}")))
    }

    /// Parses the result of [`Self::code`]. The error is a message for the user.
    pub fn from_code(code: &str) -> Result<Self, String> {
        let normalised_code = code.trim().replace('-', "").to_ascii_uppercase();
        let version_and_digits =
            strip_valid_checksum(&normalised_code).ok_or_else(|| label!("assignment-damaged-link"))?;
        let digits = version_and_digits.strip_prefix(VERSIONS).ok_or_else(|| label!("assignment-newer-link"))?;
        Self::from_digits(digits)
            .filter(|assignment| version_and_digits.starts_with(assignment.version()))
            .ok_or_else(|| label!("assignment-invalid-link", max = PROBLEMS_MAX))
    }

    /// The kind and the seed of each of a student's problems. No [case](crate::practice::Case) repeats until its kind
    /// has used every case.
    pub fn seeds(&self, student_id: &StudentId) -> Vec<(Kind, u64)> {
        const HASH: crc::Crc<u64> = crc::Crc::<u64>::new(&crc::CRC_64_XZ);
        let mut random =
            RandomStream::new(HASH.checksum((self.code_digits() + student_id.key()).as_bytes()), SEED_STREAM);
        let mut seeds = Vec::new();
        for (kind, count) in KINDS.into_iter().zip(self.problem_counts) {
            let (mut unused_cases, target_length) = (Vec::new(), seeds.len() + count);
            while seeds.len() < target_length {
                if unused_cases.is_empty() {
                    unused_cases = kind.cases().to_vec();
                }
                let seed = random.below(u32::MAX).into();
                if let Some(index) = unused_cases.iter().position(|&case| case == kind.case(seed)) {
                    unused_cases.remove(index);
                    seeds.push((kind, seed));
                }
            }
        }
        seeds
    }

    /// The content in one line, such as "2 × RequestVote · 1 × AppendEntries".
    pub fn summary(&self) -> String {
        let used_kinds = KINDS.into_iter().zip(self.problem_counts).filter(|&(_, count)| count > 0);
        let mut count_labels: Vec<_> =
            used_kinds.map(|(kind, count)| format!("{count}\u{a0}×\u{a0}{}", kind_name(kind))).collect();
        let count = self.challenge_keys().len();
        count_labels.extend((count > 0).then(|| format!("{count}\u{a0}×\u{a0}{}", label!("assignment-challenges"))));
        count_labels.join(" · ")
    }
}

/// The problem of a seed, or of the next seed if the generator gives up.
pub fn generate_problem((kind, seed): (Kind, u64)) -> Problem {
    (seed..).find_map(|seed| Problem::generate(kind, seed)).expect("the seeds do not end")
}
