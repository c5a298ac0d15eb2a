//! The definition of a lesson, and constructors for its chapters and variants.

use crate::script;
use raftwerk::lesson::beat::Beats;
use raftwerk::lesson::{Chapter, Question, Variant};
use raftwerk::raft::RoleKind;
use raftwerk::session::Condition;

/// A lesson as its script has it.
pub struct Plan {
    /// The name of the lesson.
    pub name: &'static str,
    /// The place of its path.
    pub path: usize,
    /// How many minutes it takes.
    pub minutes: u8,
    /// What its chapters ask and point at.
    pub chapters: fn() -> Vec<Chapter>,
    /// The chapter whose moment stands on its card, from 0.
    pub still: usize,
    /// The seed that everybody sees first, if it is a variant.
    pub seed: u64,
    /// Plays the script; an error says why a seed is no variant.
    pub play: fn(u64) -> Result<Played, String>,
}

/// The result of a script with one seed.
pub struct Played {
    pub variant: Variant,
    /// The beats of each chapter; empty if the lesson has none.
    pub beats: Vec<Beats>,
}

/// A node leads; 0 is any.
pub const fn leads(node: u8) -> Condition {
    Condition::Role { node, role: RoleKind::Leader }
}

/// A node knows that the entry at an offset is committed; 0 is any.
pub const fn committed(node: u8, offset: u64) -> Condition {
    Condition::Committed { node, offset }
}

/// A chapter with a task: all of this is to be brought about by hand.
pub fn task(all: &[Condition]) -> Chapter {
    Chapter { asks: Some(Question::Task(all.to_vec())), ..Chapter::default() }
}

/// A chapter that asks for a node.
pub fn node(condition: Condition, looks_at: &[u8]) -> Chapter {
    Chapter { asks: Some(Question::Node(condition)), looks_at: looks_at.to_vec(), ..Chapter::default() }
}

/// A chapter that offers choices.
pub fn choices(all: &[Condition], looks_at: &[u8]) -> Chapter {
    Chapter { asks: Some(Question::Choices(all.to_vec())), looks_at: looks_at.to_vec(), ..Chapter::default() }
}

/// What a script has made: its runs, and where the chapters stand. `is_kept` says whether no promise is broken in any of them.
pub fn variant(
    seed: u64,
    runs: &[&script::Script],
    places: &[(u64, Option<u64>)],
    is_kept: bool,
) -> Result<Played, String> {
    script::claim(runs.iter().all(|run| run.is_kept()) == is_kept, "promises are kept, or not")?;
    let variant = Variant { seed, runs: runs.iter().map(|run| run.link()).collect(), places: places.to_vec() };
    Ok(Played { variant, beats: Vec::new() })
}

/// Like [`variant`], for chapters that end at their last beats.
pub fn variant_with_beats(
    seed: u64,
    runs: &[&script::Script],
    beats: Vec<Beats>,
    is_safe: bool,
) -> Result<Played, String> {
    let place = |Beats { opening, answer }: &Beats| {
        script::claim(opening.iter().chain(answer).is_sorted_by_key(|beat| beat.position), "the beats are in order")?;
        Ok((opening.last().ok_or("a chapter opens with a beat")?.position, answer.last().map(|beat| beat.position)))
    };
    let places: Vec<_> = beats.iter().map(place).collect::<Result<_, String>>()?;
    Ok(Played { beats, ..variant(seed, runs, &places, is_safe)? })
}

/// A chapter in another run of the lesson: the same script with one thing changed.
pub fn other(chapter: Chapter) -> Chapter {
    Chapter { run: 1, ..chapter }
}

/// A chapter in the third run of the lesson.
pub fn third(chapter: Chapter) -> Chapter {
    Chapter { run: 2, ..chapter }
}

/// A chapter that only tells.
pub fn tells(looks_at: &[u8]) -> Chapter {
    Chapter { looks_at: looks_at.to_vec(), ..Chapter::default() }
}

/// A question that the run cannot decide. The correct choice is the one for which the text has no correction.
pub fn authored(run: usize) -> Chapter {
    Chapter { run, ..choices(&[], &[]) }
}
