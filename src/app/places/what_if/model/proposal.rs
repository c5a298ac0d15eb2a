//! The change to the protocol that the user asks about in *What if?*: a disabled rule, a [`Variant`] that replaces a
//! rule, or other quorum sizes.
//!
//! Its impact is known in advance. This file also sets up the evidence for it: the search for a counterexample, and the
//! experiment that shows what a safe change costs.

use super::catalogue::changes_by_topic;
use crate::app::common::model::route::Parameters;
use crate::experiment::{Design, Measure, Preset, QuorumSizes, Setting};
use crate::explain::protected_property;
use crate::hunt::{RandomSearch, SearchCriteria};
use crate::raft::{Family, Impact, Quorum, Rule, RuleChange, Variant};
use crate::scenario::{InputError, Run};

/// The length of a search that only confirms the known impact.
const SHORT_SEARCH_EVENTS: u64 = 2_000_000;
/// The length of a search for unsafe quorum sizes, which have no stored counterexample.
const LONG_SEARCH_EVENTS: u64 = 20_000_000;
/// The largest cluster that is offered for separate quorum sizes.
pub const NODES_MAX: u8 = 9;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Proposal {
    pub change: RuleChange,
    /// The cluster size and the quorum sizes, which matter only for [`RuleChange::Quorum`].
    pub nodes: u8,
    pub quorum: Quorum,
}

impl Default for Proposal {
    fn default() -> Self {
        Self { change: Rule::OneVote.into(), nodes: 5, quorum: Quorum::new(4, 2) }
    }
}

impl Proposal {
    /// The change in a URL, if it is offered for a run of this protocol.
    pub fn from_parameters(parameters: &Parameters, family: Family) -> Option<Self> {
        let name = parameters.get("change")?;
        let mut offered_changes = changes_by_topic(family).into_iter().flat_map(|(_, changes)| changes);
        let change = offered_changes.find(|change| change.name() == name)?;
        // `quorum=5-4-2` means five nodes, of which four elect a leader and two commit an entry.
        let Some(sizes) = parameters.get("quorum") else { return Some(Self { change, ..Self::default() }) };
        let sizes: Vec<u8> = sizes.split('-').map(|size| size.parse().ok()).collect::<Option<_>>()?;
        let [nodes, election, commit] = sizes.try_into().ok()?;
        let is_valid = nodes <= NODES_MAX && [election, commit].iter().all(|size| (1..=nodes).contains(size));
        is_valid.then(|| Self { change, nodes, quorum: Quorum::new(election, commit) })
    }

    pub fn to_parameters(self) -> Parameters {
        let Self { change, nodes, quorum } = self;
        let sizes = (change == RuleChange::Quorum)
            .then(|| ("quorum", format!("{nodes}-{}-{}", quorum.election, quorum.commit)));
        [("change", change.name().to_owned())].into_iter().chain(sizes).collect()
    }

    pub const fn variant(self) -> Option<Variant> {
        if let RuleChange::Variant(variant) = self.change { Some(variant) } else { None }
    }

    pub fn is_about_quorum(self) -> bool {
        self.change == RuleChange::Quorum
    }

    /// The protocol to which the change applies. Variants and quorum sizes exist only for the paper's Raft, whereas a
    /// rule is disabled in the current run's protocol.
    pub fn family(self, current_family: Family) -> Family {
        if self.is_about_quorum() || self.variant().is_some() { Family::Classic } else { current_family }
    }

    /// Its impact, which an argument or a stored counterexample establishes.
    pub const fn impact(self) -> Impact {
        match self.change {
            RuleChange::Variant(variant) => variant.impact(),
            RuleChange::Quorum if self.quorum.intersects(self.nodes) => Impact::Safe,
            RuleChange::Disabled(rule) if protected_property(rule).is_none() => Impact::Slower,
            RuleChange::Quorum | RuleChange::Disabled(_) => Impact::Unsafe,
        }
    }

    /// Whether an experiment can show what the change costs. No [`Preset`] restarts a node, which `PersistentCommit`
    /// would need, or exercises the rules that can be disabled safely.
    pub fn has_cost_experiment(self) -> bool {
        let is_exercised =
            self.is_about_quorum() || self.variant().is_some_and(|variant| variant != Variant::PersistentCommit);
        self.impact() != Impact::Unsafe && is_exercised
    }

    /// A new run with the settings of `cluster` and this change. Earlier changes of that cluster stay.
    pub fn apply(self, cluster: &Run) -> Result<Run, InputError> {
        let mut run = cluster.under(self.family(cluster.protocol.family())).at_start(cluster.seed).into_new_run();
        if self.is_about_quorum() {
            if run.replicas != self.nodes {
                run = run.resized(self.nodes);
            }
            run.protocol.set_quorum(self.quorum);
        } else {
            run.protocol.apply_change(self.change);
        }
        run.validate().map(|()| run)
    }

    /// The search for a counterexample, and its limit in events. Its seed is always 0, so that everyone gets the
    /// same result.
    pub fn search(self, current_family: Family) -> Result<(RandomSearch, u64), InputError> {
        let family = self.family(current_family);
        let search = if self.is_about_quorum() {
            RandomSearch::new(
                SearchCriteria { cluster: Some(self.apply(&Run::of(family))?), ..SearchCriteria::default() },
                0,
            )
        } else {
            let change_name = Some(self.change.name().to_owned());
            RandomSearch::new(
                SearchCriteria { family: Some(family), rule_change: change_name, ..SearchCriteria::default() },
                0,
            )
        };
        let needs_long_search = self.is_about_quorum() && self.impact() == Impact::Unsafe;
        Ok((search, if needs_long_search { LONG_SEARCH_EVENTS } else { SHORT_SEARCH_EVENTS }))
    }

    /// An experiment that compares the change with the standard rules where it matters, and the quantity to look at.
    pub fn cost_experiment(self) -> (Design, Measure) {
        let (mut design, mut standard_setting) = (Design::default(), Setting::default());
        let measure;
        (design.preset, measure) = match self.variant() {
            Some(Variant::ResetOnAnyVoteRequest | Variant::ResetOnHigherTerm) => {
                (Preset::Figure16, Measure::Leaderless)
            }
            Some(Variant::StrictlyNewerLog) => (Preset::ColdStart, Measure::Leaderless),
            Some(Variant::NoResetOnAppend | Variant::NoResetOnRejectedAppend) => {
                (Preset::LogRepair, Measure::CommitLatency)
            }
            Some(Variant::NoResetOnVote) => (Preset::ColdStart, Measure::Terms),
            Some(Variant::MatchCanDecrease | Variant::NextIndexFromStart) => (Preset::LossyNetwork, Measure::Messages),
            _ if self.is_about_quorum() => (Preset::SteadyWrites, Measure::CommitLatency),
            _ => (Preset::LeaderCrash, Measure::Leaderless),
        };
        standard_setting.nodes = (self.is_about_quorum()).then_some(self.nodes);
        let mut changed_setting = standard_setting.clone();
        if self.is_about_quorum() {
            changed_setting.quorum = Some(QuorumSizes::new(self.quorum.election, self.quorum.commit));
        } else {
            changed_setting.change = Some(self.change.name().to_owned());
        }
        design.settings = vec![standard_setting, changed_setting];
        (design, measure)
    }
}
