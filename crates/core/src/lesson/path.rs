//! The learning path: the lessons that every student should take, numbered in the recommended order. It begins with the
//! introductory [story](super::story).

/// The only step that is not a lesson: a [practice](crate::practice) run, in which the student acts as one node.
pub const PLAY_A_NODE: &str = "play-a-node";

/// The seed of that run. It gives one of the shortest runs, which starts with a vote and then an append without a
/// conflict.
pub const PLAY_A_NODE_SEED: u64 = 1_515;

/// The chapters that only repeat the story, each as the lesson's name and the chapter's number from 1.
pub(super) const REPEATED_CHAPTERS: [(&str, usize); 2] = [("who-leads", 4), ("who-leads", 5)];
/// The chapters whose exercise has the same solution as the challenge that follows it.
pub(super) const REPEATED_EXERCISES: [(&str, usize); 1] = [("no-answer", 3)];

pub const STEPS: [&str; 10] = [
    super::story::NAME,
    "who-leads",
    "log-repair",
    "what-a-node-knows",
    PLAY_A_NODE,
    "safety-argument",
    "no-answer",
    "leader-reads",
    "snapshots",
    "three-to-five",
];

/// The number of a step, from 1.
pub fn step_number(name: &str) -> Option<usize> {
    STEPS.iter().position(|&step| step == name).map(|index| index + 1)
}

/// The steps after the named one. `None` if it is not on the path.
pub fn steps_after(name: &str) -> Option<&'static [&'static str]> {
    Some(&STEPS[step_number(name)?..])
}

/// The course *From Raft to KRaft*. Each of these lessons names the following one as its next.
pub const KRAFT_LESSONS: [&str; 6] =
    ["who-asks-whom", "kraft-election", "kraft-log-repair", "kraft-resignation", "event-executor", "graceful-shutdown"];
