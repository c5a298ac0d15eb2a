//! The decision behind each answer of the lessons without beats.
//!
//! A question that is absent here is about a timer, a state, or something that does not happen. Its script claims that.

use crate::beats::ANY;
use crate::script::id;
use raftwerk::decision::Decision;
use raftwerk::decision::Outcome::{
    self, AwaitReplicas, Commit, GrantVote, RejectRequest, RejectVote, StepDown, Truncate, Win,
};
use raftwerk::lesson::{Chapter, Variant};

/// The lesson, the number of the chapter, the deciding node, its decision, and the rule that decides.
const DECISIONS: &[(&str, usize, u8, Outcome, &str)] = &[
    ("two-ask-at-once", 1, 3, RejectVote, "one-vote"),
    ("two-ask-at-once", 2, ANY, Win, "majority-votes"),
    ("leader-dies", 2, 2, RejectVote, "up-to-date"),
    ("leader-dies", 3, 1, Truncate, "conflict"),
    ("leader-dies", 4, 2, Commit, "own-term"),
    ("how-many-may-fail", 1, 1, Commit, "own-term"),
    ("how-many-may-fail", 2, 1, AwaitReplicas, "majority-match"),
    ("voted-out-leader", 2, 1, Commit, "own-term"),
    ("voted-out-leader", 5, 3, RejectRequest, "leader-term"),
    ("late-message", 1, 2, RejectRequest, "consistency"),
    ("late-message", 3, 2, Truncate, "conflict"),
    ("nobody-can-lead", 1, ANY, RejectVote, "up-to-date"),
    ("nobody-can-lead", 2, ANY, Win, "majority-votes"),
    ("nobody-can-lead", 3, 3, StepDown, "higher-term"),
    ("timing", 3, ANY, Win, "majority-votes"),
    ("timing", 4, ANY, Win, "majority-votes"),
    ("figure-16", 1, ANY, RejectVote, "one-vote"),
    ("figure-16", 2, ANY, Win, "majority-votes"),
    ("pre-vote", 1, 1, StepDown, "higher-term"),
    ("heartbeat", 1, 2, RejectRequest, "consistency"),
    ("heartbeat", 2, 1, Commit, "own-term"),
    ("joint-consensus", 1, 1, AwaitReplicas, "majority-match"),
    ("joint-consensus", 2, 1, AwaitReplicas, "majority-match"),
    ("joint-consensus", 3, 1, AwaitReplicas, "majority-match"),
    ("joint-consensus", 4, 1, StepDown, "removed-leader"),
    ("redirects-and-leases", 4, 1, RejectVote, "leader-contact"),
    ("two-of-three-gone", 1, 1, StepDown, "check-quorum"),
    ("two-of-three-gone", 3, 1, Commit, "own-epoch"),
    ("empty-disk", 1, 2, GrantVote, "up-to-date"),
    ("empty-disk", 2, 1, Truncate, "truncate"),
    ("empty-disk", 3, 2, RejectVote, "up-to-date"),
    ("restart", 1, ANY, Win, "majority-votes"),
    ("restart", 2, 1, StepDown, "resign"),
    ("slow-disk", 2, 1, StepDown, "higher-term"),
    ("slow-leader", 2, 1, Commit, "own-term"),
    ("restored-backup", 2, ANY, GrantVote, "up-to-date"),
    ("partial-partition", 2, 3, StepDown, "higher-term"),
    ("stale-controller", 2, ANY, Win, "majority-votes"),
];

/// Fails unless each of the lesson's decisions is made between its question and its answer.
pub fn verify(lesson: &str, chapters: &[Chapter], variant: &Variant) -> Result<(), String> {
    for &(_, number, node, outcome, rule) in DECISIONS.iter().filter(|&&(name, ..)| name == lesson) {
        let (question, answer) = variant.places[number - 1];
        let session = answer.and_then(|answer| variant.at(&chapters[number - 1], answer));
        let decisions = session.map(|session| Decision::since(&session, question)).unwrap_or_default();
        let is_expected = |decision: &Decision| {
            (decision.outcome, decision.check.name.as_str()) == (outcome, rule)
                && (node == ANY || decision.node == id(node))
        };
        if !decisions.iter().any(|(_, decision)| is_expected(decision)) {
            return Err(format!("{lesson} {number}, seed {}: no {outcome:?} by {rule}", variant.seed));
        }
    }
    Ok(())
}
