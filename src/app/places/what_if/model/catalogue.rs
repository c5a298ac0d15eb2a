//! Lists the [rule changes](super::rule_change) that *What if?* offers, grouped by the topic of the rule.

use crate::raft::{Family, ProtocolSettings, QUORUM, Variant};

/// The topics of the changes that the rulebooks attach to no single rule.
const EXPLICIT_TOPICS: [(&str, &[&str]); 2] = [
    ("quorums", &[QUORUM, "both_majorities", "removed_does_not_count", "only_voters"]),
    ("reads", &["lease_and_restart", "lease_and_terms", "lease_and_transfer", "run_once"]),
];

/// The topics of Figure 2 come first, followed by the later sections of the paper. Any others come last.
const TOPIC_ORDER: [&str; 7] = ["election", "replication", "commit", "terms", "membership", "snapshots", "reads"];

/// The rules of Figure 2 that can be disabled. Each precedes the variants in its topic.
const FIGURE_2_RULES: [&str; 6] =
    ["one_vote", "compare_logs", "check_prev", "cut_at_conflict", "count_own_term", "refuse_old_term"];

/// The topic of the rule that a change replaces or disables. A [`Variant`] always replaces a rule of the paper's Raft.
/// A rule's `switch` is the name of the change that disables it.
fn topic_of(name: &str, family: Family) -> &'static str {
    if let Some((topic, _)) = EXPLICIT_TOPICS.iter().find(|(_, names)| names.contains(&name)) {
        return topic;
    }
    let replaced_rule = Variant::named(name).map(Variant::standard_rule);
    let rulebook = if replaced_rule.is_some() { Family::PAPER } else { family }.rulebook();
    let rulebook_section = rulebook
        .iter()
        .find(|(_, rules)| rules.iter().any(|&rule| Some(rule) == replaced_rule || rule.switch == Some(name)));
    rulebook_section.map_or("other", |(topic, _)| topic)
}

/// Each topic with the names of its changes. `family` is the protocol whose rules can be disabled.
pub fn changes_by_topic(family: Family) -> Vec<(&'static str, Vec<&'static str>)> {
    let variants = Variant::ALL.iter().map(|variant| variant.name());
    let mut groups: Vec<(&str, Vec<&str>)> = Vec::new();
    let (figure_2_rules, other_rules): (Vec<_>, Vec<_>) =
        ProtocolSettings::rules(family).into_iter().partition(|name| FIGURE_2_RULES.contains(name));
    for name in figure_2_rules.into_iter().chain([QUORUM]).chain(variants).chain(other_rules) {
        let topic = topic_of(name, family);
        match groups.iter_mut().find(|(other_topic, _)| *other_topic == topic) {
            Some((_, names)) => names.push(name),
            None => groups.push((topic, vec![name])),
        }
    }
    groups.sort_by_key(|(topic, _)| {
        TOPIC_ORDER.iter().position(|other_topic| other_topic == topic).unwrap_or(TOPIC_ORDER.len())
    });
    groups
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::report::wording::rule_change_name;

    #[test]
    fn the_list_opens_with_the_election_rules_and_every_change_has_its_wording() {
        for family in Family::ALL {
            let groups = changes_by_topic(family);
            assert_eq!(
                groups.iter().take(3).map(|group| group.0).collect::<Vec<_>>(),
                ["election", "replication", "commit"]
            );
            for name in ProtocolSettings::possible_changes(family) {
                assert!(rule_change_name(name).contains(' '), "{name}");
            }
        }
    }

    #[test]
    fn every_change_is_listed_once_under_the_topic_of_its_rule() {
        for family in Family::ALL {
            let groups = changes_by_topic(family);
            let count: usize = groups.iter().map(|(_, names)| names.len()).sum();
            assert_eq!(count, 1 + Variant::ALL.len() + ProtocolSettings::rules(family).len());
            let (_, election_changes) = groups.iter().find(|(topic, _)| *topic == "election").unwrap();
            assert!(
                election_changes.contains(&"longest_log_wins") && election_changes.contains(&"one_vote"),
                "{election_changes:?}"
            );
        }
    }
}
