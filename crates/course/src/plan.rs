//! What each [lesson](crate::lessons) gives the generator: a [`LessonPlan`] with its script and metadata, and the
//! [`PlayedLesson`] that the script returns for each seed.

use crate::challenges::spec::ChallengeSpec;
use crate::chapter::Chapter;
use crate::script::{Script, claim};

/// The heading under which a lesson is listed. The number is `Lesson::topic`.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Topic {
    /// The lessons that follow the sections of the paper.
    Paper = 0,
    Faults = 1,
    Rules = 2,
    KRaft = 3,
    Clients = 4,
    Outages = 5,
}

/// Plays a script with a seed. An error rejects the seed, and names the claim that failed.
type Play = fn(u64) -> Result<PlayedLesson, String>;

pub struct LessonPlan {
    pub topic: Topic,
    pub play: Play,
    /// Describes the challenge that ends the lesson.
    pub challenge: fn() -> ChallengeSpec,
    /// How long a student is expected to need.
    pub minutes: u8,
    /// The seeds to try before all others. A student first sees the run of the first seed that the script accepts.
    pub seeds: &'static [u64],
    /// The id of the lesson that takes this one's place in the list.
    pub successor: Option<&'static str>,
}

impl LessonPlan {
    pub const fn new(topic: Topic, play: Play, challenge: fn() -> ChallengeSpec) -> Self {
        Self { topic, play, challenge, minutes: 5, seeds: &[], successor: None }
    }

    pub const fn minutes(self, minutes: u8) -> Self {
        Self { minutes, ..self }
    }

    pub const fn seeds(self, seeds: &'static [u64]) -> Self {
        Self { seeds, ..self }
    }

    /// Unlists the lesson. Its links, progress and grades remain valid.
    pub const fn replaced_by(self, successor: &'static str) -> Self {
        Self { successor: Some(successor), ..self }
    }
}

/// The result of a script with one seed.
pub struct PlayedLesson {
    pub run_links: Vec<String>,
    pub chapters: Vec<Chapter>,
}

impl PlayedLesson {
    /// Collects the runs and chapters. Rejects the seed if any run violates a safety property.
    pub fn expect_safe(scripts: &[&Script], chapters: Vec<Chapter>) -> Result<Self, String> {
        claim(scripts.iter().all(|script| script.is_safe()), "every run is safe")?;
        Self::new(scripts, chapters)
    }

    /// Collects the runs and chapters. Rejects the seed unless some run violates a safety property.
    pub fn expect_violation(scripts: &[&Script], chapters: Vec<Chapter>) -> Result<Self, String> {
        claim(scripts.iter().any(|script| !script.is_safe()), "a run violates a safety property")?;
        Self::new(scripts, chapters)
    }

    /// Rejects the seed if the narration would have to go back in time. A *beat* ties one sentence of a chapter to a
    /// position in the run.
    fn new(scripts: &[&Script], chapters: Vec<Chapter>) -> Result<Self, String> {
        for (chapter, chapter_number) in chapters.iter().zip(1..) {
            let is_ordered =
                chapter.beats.opening.iter().chain(&chapter.beats.answer).is_sorted_by_key(|beat| beat.position);
            claim(is_ordered, &format!("the beats of chapter {chapter_number} are in order"))?;
        }
        Ok(Self { run_links: scripts.iter().map(|script| script.link()).collect(), chapters })
    }
}
