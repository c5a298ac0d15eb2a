//! Lists the [rule changes](super::proposal) that *What if?* offers, grouped by the topic of the rule.

use crate::order::Order;
use crate::raft::checks::ProtocolRule;
use crate::raft::{Family, ProtocolSettings, Rule, RuleChange, Variant};

/// The topics of Figure 2 come first, followed by the later sections of the paper. Any others come last.
const TOPIC_ORDER: [&str; 7] = ["election", "replication", "commit", "terms", "membership", "snapshots", "reads"];

/// The rules of Figure 2 that can be disabled. Each precedes the variants in its topic.
const FIGURE_2_RULES: [Rule; 6] =
    [Rule::OneVote, Rule::CompareLogs, Rule::CheckPrev, Rule::CutAtConflict, Rule::CountOwnTerm, Rule::RefuseOldTerm];

/// The topic of the rule that a change replaces or disables. A [`Variant`] always replaces a rule of the paper's Raft.
fn topic_of(change: RuleChange, family: Family) -> &'static str {
    let section = |family: Family, is_changed: &dyn Fn(&ProtocolRule) -> bool| {
        let section = family.rulebook().iter().find(|(_, rules)| rules.iter().any(|rule| is_changed(rule)));
        section.map_or("other", |&(topic, _)| topic)
    };
    match change {
        // The rulebooks attach these to no single rule.
        RuleChange::Quorum
        | RuleChange::Disabled(Rule::BothMajorities | Rule::RemovedDoesNotCount | Rule::OnlyVoters) => "quorums",
        RuleChange::Disabled(Rule::LeaseAndRestart | Rule::LeaseAndTerms | Rule::LeaseAndTransfer | Rule::RunOnce) => {
            "reads"
        }
        RuleChange::Disabled(disabled) => section(family, &|rule| rule.switch == Some(disabled)),
        RuleChange::Variant(variant) => section(Family::Classic, &|rule| rule == variant.standard_rule()),
    }
}

/// Each topic with its changes. `family` is the protocol whose rules can be disabled.
pub fn changes_by_topic(family: Family) -> Vec<(&'static str, Vec<RuleChange>)> {
    let rules = |is_in_figure_2| {
        let rules = ProtocolSettings::rules(family).iter().copied();
        rules.filter(move |rule| FIGURE_2_RULES.contains(rule) == is_in_figure_2).map(RuleChange::Disabled)
    };
    let variants = Variant::ALL.iter().copied().map(RuleChange::Variant);
    let mut groups: Vec<(&str, Vec<RuleChange>)> = Vec::new();
    for change in rules(true).chain([RuleChange::Quorum]).chain(variants).chain(rules(false)) {
        let topic = topic_of(change, family);
        match groups.iter_mut().find(|(other_topic, _)| *other_topic == topic) {
            Some((_, changes)) => changes.push(change),
            None => groups.push((topic, vec![change])),
        }
    }
    groups.order_by_key(|(topic, _)| {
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
            for change in ProtocolSettings::possible_changes(family) {
                assert!(rule_change_name(change).contains(' '), "{change:?}");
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
                election_changes.contains(&Variant::LongestLogWins.into())
                    && election_changes.contains(&Rule::OneVote.into()),
                "{election_changes:?}"
            );
        }
    }
}
