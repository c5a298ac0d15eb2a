//! Reads and sets the ways in which a simulation deliberately deviates from its protocol.
//!
//! There are three kinds of deviation, each of which has a name in scenario files. A rule can be disabled. A rule can
//! be replaced by a [`Variant`], such as a common implementation mistake. Elections and commits can use separate
//! [`Quorum`] sizes instead of majorities. KRaft supports only disabled rules.
//!
//! A deviation is called a [`RuleChange`]. For membership changes, see `classic/change.rs` and `kraft/change.rs`.

use super::any::{AnyReplica, Family, ProtocolSettings};
use super::checks::ProtocolRule;
use super::classic::{ClassicSettings, Impact, Quorum, RuleOptions, Variant};
use super::either::Either;
use super::rule::Rule;
use super::voters::Voters;

/// One way in which a run deviates from its protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RuleChange {
    Disabled(Rule),
    Variant(Variant),
    /// Elections and commits have separate [`Quorum`] sizes.
    Quorum,
}

impl RuleChange {
    /// Its name in scenario files, in URLs and on the command line.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Disabled(rule) => rule.name(),
            Self::Variant(variant) => variant.name(),
            Self::Quorum => "quorum",
        }
    }

    /// The change with this [name](Self::name), in either protocol.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        let changes = Family::ALL.into_iter().flat_map(ProtocolSettings::possible_changes);
        changes.chain([Self::Quorum]).find(|change| change.name() == name)
    }
}

impl From<Rule> for RuleChange {
    fn from(rule: Rule) -> Self {
        Self::Disabled(rule)
    }
}

impl From<Variant> for RuleChange {
    fn from(variant: Variant) -> Self {
        Self::Variant(variant)
    }
}

impl ProtocolSettings {
    const fn options(&self) -> Option<RuleOptions> {
        match self {
            Self::Classic(settings) => Some(settings.options),
            Self::KRaft(_) => None,
        }
    }

    /// The rules that a user can disable in a protocol.
    #[must_use]
    pub const fn rules(family: Family) -> &'static [Rule] {
        match family {
            Family::KRaft => &Rule::OF_KRAFT,
            Family::Classic => &Rule::OF_RAFT,
        }
    }

    /// The changes that [`apply_change`](Self::apply_change) accepts for a protocol.
    #[must_use]
    pub fn possible_changes(family: Family) -> Vec<RuleChange> {
        let variants = Variant::ALL.iter().copied().filter(|_| family == Family::Classic).map(RuleChange::Variant);
        variants.chain(Self::rules(family).iter().copied().map(RuleChange::Disabled)).collect()
    }

    /// Whether these settings have a change. Given a [`Rule`], that is whether the rule is disabled.
    #[must_use]
    pub fn has(&self, change: impl Into<RuleChange>) -> bool {
        match (self, change.into()) {
            (Self::Classic(settings), RuleChange::Disabled(rule)) => settings.options.contains(rule),
            (Self::Classic(settings), RuleChange::Variant(variant)) => settings.options.has_variant(variant),
            (Self::Classic(settings), RuleChange::Quorum) => settings.options.quorum().is_some(),
            (Self::KRaft(settings), RuleChange::Disabled(rule)) => {
                let mut rules = settings.rules;
                rules.switch(rule) == Some(&mut false)
            }
            (Self::KRaft(_), RuleChange::Variant(_) | RuleChange::Quorum) => false,
        }
    }

    /// The variants in use.
    pub fn variants(&self) -> impl Iterator<Item = Variant> + use<> {
        self.options().into_iter().flat_map(RuleOptions::variants)
    }

    /// The [rules](Self::rules) that are disabled.
    #[must_use]
    pub fn switched_off(&self) -> Vec<Rule> {
        Self::rules(self.family()).iter().copied().filter(|&rule| self.has(rule)).collect()
    }

    /// All changes that these settings have.
    #[must_use]
    pub fn changes(&self) -> Vec<RuleChange> {
        let variants = self.variants().map(RuleChange::Variant).chain(self.quorum().map(|_| RuleChange::Quorum));
        variants.chain(self.switched_off().into_iter().map(RuleChange::Disabled)).collect()
    }

    /// Enables or disables a rule. Ignores one that the protocol does not have.
    pub fn switch(&mut self, rule: Rule, is_on: bool) {
        match self {
            Self::KRaft(settings) => {
                if let Some(flag) = settings.rules.switch(rule) {
                    *flag = is_on;
                }
            }
            Self::Classic(settings) if Rule::OF_RAFT.contains(&rule) => settings.options.set(rule, !is_on),
            Self::Classic(_) => {}
        }
    }

    /// Selects a variant, or disables a rule. Returns false if the protocol does not have it. Quorum sizes are set
    /// with [`set_quorum`](Self::set_quorum).
    pub fn apply_change(&mut self, change: impl Into<RuleChange>) -> bool {
        let change = change.into();
        match (&mut *self, change) {
            (_, RuleChange::Disabled(rule)) => self.switch(rule, false),
            (Self::Classic(settings), RuleChange::Variant(variant)) => settings.options.set_variant(variant, true),
            (Self::KRaft(_), RuleChange::Variant(_)) | (_, RuleChange::Quorum) => return false,
        }
        self.has(change)
    }

    /// Restores the standard protocol.
    pub fn clear_changes(&mut self) {
        self.switched_off().into_iter().for_each(|rule| self.switch(rule, true));
        if let Self::Classic(settings) = self {
            Variant::ALL.iter().for_each(|&variant| settings.options.set_variant(variant, false));
            settings.options.set_quorum(None);
        }
    }

    /// Switches a running replica to the disabled rules and variants of these settings. Afterwards the replica's
    /// quorums are majorities, so the settings must not have separate quorum sizes. A KRaft replica is left unchanged.
    pub(crate) const fn apply_changes_to(&self, replica: &mut AnyReplica) {
        if let (Some(options), Either::Classic(replica)) = (self.options(), replica) {
            replica.adopt_options(options);
        }
    }

    /// The default settings of the paper's Raft, but with the timeouts of `self` and at most `batch` entries per
    /// AppendEntries. The result has no PreVote, CheckQuorum or deviation. Returns `None` for KRaft.
    #[must_use]
    pub fn plain_raft(&self, batch: u8) -> Option<Self> {
        let &Self::Classic(ClassicSettings { election_min_ms, election_max_ms, heartbeat_ms, .. }) = self else {
            return None;
        };
        let plain = ClassicSettings::default();
        Some(Self::Classic(ClassicSettings { election_min_ms, election_max_ms, heartbeat_ms, batch, ..plain }))
    }

    /// The separate sizes of the election and commit quorums; `None` if both are majorities.
    #[must_use]
    pub const fn quorum(&self) -> Option<Quorum> {
        match self.options() {
            Some(options) => options.quorum(),
            None => None,
        }
    }

    /// Sets separate quorum sizes. Returns false if the protocol does not support them.
    pub const fn set_quorum(&mut self, quorum: Quorum) -> bool {
        let Self::Classic(settings) = self else { return false };
        settings.options.set_quorum(Some(quorum));
        true
    }

    /// Returns `voters` with its quorum size set to the number of voters that must store an entry to commit it. That
    /// number is a majority unless the settings have separate quorum sizes.
    #[must_use]
    #[inline]
    pub const fn committers(&self, voters: Voters) -> Voters {
        match self.options() {
            Some(options) => options.with_commit_quorum(voters),
            None => voters,
        }
    }

    /// The rule to display instead of `standard`, if a variant or separate quorum sizes modify that rule. `None` if
    /// these settings leave `standard` unmodified.
    #[must_use]
    pub fn changed_rule(&self, standard: &'static ProtocolRule) -> Option<&'static ProtocolRule> {
        let options = self.options()?;
        let variant = options.variants().find(|variant| variant.standard_rule() == standard);
        variant.map(Variant::rule).or_else(|| Some(options.displayed_rule(standard)).filter(|&rule| rule != standard))
    }

    /// Whether committed entries stay safe under these deviations, in a cluster of `replicas` nodes. In KRaft, every
    /// disabled rule counts as unsafe.
    #[must_use]
    pub fn protects_log(&self, replicas: u8) -> bool {
        let Some(options) = self.options() else { return self.switched_off().is_empty() };
        options.variants().all(|variant| variant.impact() != Impact::Unsafe)
            && options.quorum().is_none_or(|quorum| quorum.intersects(replicas))
            && !options.iter().any(Rule::protects_log)
    }

    /// Whether a variant changes how a voter decides that a candidate's log is up-to-date (§5.4.1).
    #[must_use]
    pub fn changes_log_comparison(&self) -> bool {
        self.variants().any(|variant| variant.standard_rule().switch == Some(Rule::CompareLogs))
    }
}
