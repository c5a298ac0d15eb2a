//! Which safety property each rule of the protocols protects.

use crate::sim::Property;

/// The safety property that a rule protects, given the rule's name in scenario files. `None` if disabling the rule
/// affects only liveness.
#[must_use]
pub fn protected_property(rule: &str) -> Option<Property> {
    Some(match rule {
        "one_vote" | "vote_on_disk" | "joint" => Property::ElectionSafety,
        "check_prev" => Property::LogMatching,
        "sessions_in_snapshot" => Property::StateMachineSafety,
        "own_epoch" => Property::LeaderHighWatermark,
        "run_once" => Property::ExactlyOnce,
        "pre_vote_lease" | "catch_up" | "transfer_when_caught_up" => return None,
        "round_for_reads" | "own_entry_for_reads" => Property::LinearizableReads,
        lease if lease.starts_with("lease") => Property::LinearizableReads,
        _ => Property::LeaderCompleteness,
    })
}
