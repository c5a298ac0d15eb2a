//! [`RuleOptions`]: the ways in which a simulation can deviate from Raft's standard rules.
//!
//! To see what a rule is for, a user can disable a [`Rule`], replace one by a [`Variant`], or replace majorities by
//! *separate quorum sizes* ([`Quorum`]): one for elections and one for commits. The options also select pipelining, and
//! the [`Revision`] of this implementation.

use super::variant::{QUORUM_RULES, Quorum, Variant};
use crate::raft::checks::ProtocolRule;
use crate::raft::rule::Rule;
use crate::raft::voters::Voters;

/// A revision of the simulated rules. Scenario files and shared links store it as the number `behaviour`.
///
/// Opening a stored run replays it, so a correction to the rules would change its result. Each correction therefore
/// gets a new number, and a stored run keeps the number that it was recorded with. KRaft's revisions share the
/// numbering; see [`Behaviour`](crate::raft::kraft::Behaviour).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Revision {
    /// `behaviour` 1 and 2: a leader never lowers matchIndex, so it cannot repair a follower that has lost entries.
    /// The follower lacks them until the next election, and with pipelining the leader resends them in a growing number
    /// of requests. Nothing else differs between the revisions.
    Original,
    /// `behaviour` 3: a leader resends the entries that a follower has lost.
    Repairing,
    /// The scenario file has no `behaviour`. Nodes behave as under `Repairing`. If `Original` gives the same result,
    /// the run is saved as `Original`.
    Unspecified,
}

/// The disabled rules, the variants, the quorum sizes, the use of pipelining and the revision of the rules.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RuleOptions {
    /// One bit for each [`Rule`].
    disabled: u32,
    /// One bit for each [`Variant`].
    variants: u32,
    quorum: Option<Quorum>,
    /// True if pipelining is off.
    awaits_response: bool,
    revision: Revision,
}

impl RuleOptions {
    /// Standard Raft under the current revision, without pipelining.
    pub const CURRENT: Self =
        Self { disabled: 0, variants: 0, quorum: None, awaits_response: true, revision: Revision::Repairing };
    /// Standard Raft as release 1.0 simulated it, with pipelining. It is for runs that must stay as they were generated.
    pub const ORIGINAL: Self = Self { awaits_response: false, revision: Revision::Original, ..Self::CURRENT };

    /// The same options, with these rules disabled too.
    #[must_use]
    pub fn without(mut self, rules: impl IntoIterator<Item = Rule>) -> Self {
        rules.into_iter().for_each(|rule| self.set(rule, true));
        self
    }

    /// Whether a rule is disabled.
    #[must_use]
    #[inline]
    pub const fn contains(self, rule: Rule) -> bool {
        self.disabled & (1 << rule as u8) != 0
    }

    /// Whether a rule is enabled.
    #[inline]
    pub(super) const fn enforces(self, rule: Rule) -> bool {
        !self.contains(rule)
    }

    /// Disables a rule if `is_off` is true, and otherwise enables it.
    pub const fn set(&mut self, rule: Rule, is_off: bool) {
        if is_off {
            self.disabled |= 1 << rule as u8;
        } else {
            self.disabled &= !(1 << rule as u8);
        }
    }

    /// Whether no rule is disabled. The other options, such as variants, are not considered.
    #[must_use]
    pub const fn is_empty(self) -> bool {
        self.disabled == 0
    }

    /// The disabled rules.
    pub fn iter(self) -> impl Iterator<Item = Rule> {
        Rule::OF_RAFT.into_iter().filter(move |rule| self.contains(*rule))
    }

    /// Whether a leader advances nextIndex when it sends entries (dissertation §10.2.2). Otherwise it does so on the
    /// response, as in Figure 2.
    #[must_use]
    #[inline]
    pub const fn has_pipelining(self) -> bool {
        !self.awaits_response
    }

    pub const fn set_pipelining(&mut self, is_enabled: bool) {
        self.awaits_response = !is_enabled;
    }

    #[must_use]
    #[inline]
    pub const fn revision(self) -> Revision {
        self.revision
    }

    /// Sets the revision. Options with a variant or with separate quorum sizes use [`Revision::Repairing`] regardless
    /// of the argument.
    pub const fn set_revision(&mut self, revision: Revision) {
        self.revision = if self.variants != 0 || self.quorum.is_some() { Revision::Repairing } else { revision };
    }

    #[must_use]
    #[inline]
    pub const fn has_variant(self, variant: Variant) -> bool {
        self.variants & (1 << variant as u8) != 0
    }

    pub const fn set_variant(&mut self, variant: Variant, is_used: bool) {
        self.variants = self.variants & !(1 << variant as u8) | (is_used as u32) << variant as u8;
        // Switch to `Repairing` if the options now require it.
        self.set_revision(self.revision);
    }

    pub fn variants(self) -> impl Iterator<Item = Variant> {
        Variant::ALL.iter().copied().filter(move |&variant| self.has_variant(variant))
    }

    /// The separate sizes of the election and commit quorums; `None` if both are majorities.
    #[must_use]
    #[inline]
    pub const fn quorum(self) -> Option<Quorum> {
        self.quorum
    }

    pub const fn set_quorum(&mut self, quorum: Option<Quorum>) {
        self.quorum = quorum;
        // Switch to `Repairing` if the options now require it.
        self.set_revision(self.revision);
    }

    /// Returns `voters` with the quorum size that elects a leader, which by default is a majority.
    pub(crate) const fn with_election_quorum(self, voters: Voters) -> Voters {
        match self.quorum {
            Some(quorum) => voters.with_quorum(quorum.election),
            None => voters,
        }
    }

    /// Returns `voters` with the quorum size that commits an entry or confirms a leader, which by default is a
    /// majority.
    #[inline]
    pub(crate) const fn with_commit_quorum(self, voters: Voters) -> Voters {
        match self.quorum {
            Some(quorum) => voters.with_quorum(quorum.commit),
            None => voters,
        }
    }

    /// The rule to display where a replica applies `standard`. That is `standard` itself, unless a variant or separate
    /// quorum sizes replace it with a rule that has a different text.
    #[inline]
    pub(crate) fn displayed_rule(self, standard: &'static ProtocolRule) -> &'static ProtocolRule {
        if self.variants == 0 && self.quorum.is_none() {
            return standard;
        }
        let variant =
            self.variants().find(|variant| variant.is_replacement() && std::ptr::eq(variant.standard_rule(), standard));
        let for_quorum = || {
            QUORUM_RULES
                .iter()
                .find(|(replaced, _)| self.quorum.is_some() && std::ptr::eq(*replaced, standard))
                .map(|(_, replacement)| replacement)
        };
        variant.map(Variant::rule).or_else(for_quorum).unwrap_or(standard)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_rule_has_the_number_of_its_position() {
        for (position, rule) in Rule::OF_RAFT.into_iter().enumerate() {
            assert_eq!(rule as usize, position);
            assert_eq!(RuleOptions::CURRENT.without([rule]).iter().collect::<Vec<_>>(), [rule]);
        }
    }
}
