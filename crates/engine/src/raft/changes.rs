//! Reads and sets the ways in which a simulation deliberately deviates from its protocol.
//!
//! There are three kinds of deviation, each of which has a name in scenario files. A rule can be disabled. A rule can
//! be replaced by a [`Variant`], such as a common implementation mistake. Elections and commits can use separate
//! [`Quorum`] sizes instead of majorities. KRaft supports only disabled rules.
//!
//! The method names call a deviation a *change*. For membership changes, see `classic/change.rs` and `kraft/change.rs`.

use super::any::{AnyReplica, Family, ProtocolSettings};
use super::checks::ProtocolRule;
use super::classic::{ClassicSettings, Impact, Quorum, Rule, RuleOptions, Variant};
use super::either::Either;
use super::voters::Voters;

/// The name under which [`ProtocolSettings::changes`] lists separate quorum sizes.
pub const QUORUM: &str = "quorum";

impl ProtocolSettings {
    const fn options(&self) -> Option<RuleOptions> {
        match self {
            Self::Classic(settings) => Some(settings.options),
            Self::KRaft(_) => None,
        }
    }

    /// The names that [`apply_change`](Self::apply_change) accepts for a protocol.
    #[must_use]
    pub fn possible_changes(family: Family) -> Vec<&'static str> {
        let variants = Variant::ALL.iter().filter(|_| family == Family::PAPER).map(|variant| variant.name());
        variants.chain(Self::rules(family)).collect()
    }

    /// The variants in use.
    pub fn variants(&self) -> impl Iterator<Item = Variant> + use<> {
        self.options().into_iter().flat_map(RuleOptions::variants)
    }

    /// The names of all deviations that these settings select.
    #[must_use]
    pub fn changes(&self) -> Vec<&'static str> {
        let variants = self.variants().map(Variant::name).chain(self.quorum().map(|_| QUORUM));
        variants.chain(self.switched_off()).collect()
    }

    /// Selects the variant, or disables the rule, that has this name. Returns false if the protocol has neither.
    pub fn apply_change(&mut self, name: &str) -> bool {
        if let (Self::Classic(settings), Some(variant)) = (&mut *self, Variant::named(name)) {
            settings.options.set_variant(variant, true);
            return true;
        }
        self.switch(name, false);
        self.switched_off().contains(&name)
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
        self.variants().any(|variant| variant.standard_rule().switch == Some("compare_logs"))
    }
}
