//! Lets JavaScript search random runs for a safety violation or a condition, and shrink such a run to its essential
//! actions. Both work in slices, so that the caller can cancel. `package/hunt.js` wraps each in a promise.

use super::shapes::{Need, Wanted};
use super::{Simulation, error, from_js, input_error, to_js, zero_index_error};
use crate::hunt::{FoundRun, RandomSearch, RunShrinker, SearchCriteria, SearchFinding};
use crate::raft::{Family, ProtocolSettings};
use crate::report::action_explanations;
use crate::report::wording::language;
use crate::scenario::{Code, run_from_wire, v1};
use crate::session::Condition;
use wasm_bindgen::prelude::*;

/// An upper bound on the number of nodes in the clusters that a search generates.
const NODES_MAX: u8 = 9;

#[wasm_bindgen]
extern "C" {
    /// `Wanted`
    #[wasm_bindgen(typescript_type = "Wanted")]
    pub type WantedValue;
    /// `Condition`
    #[wasm_bindgen(typescript_type = "Condition")]
    pub type ConditionValue;
    /// `Need[]`
    #[wasm_bindgen(typescript_type = "Need[]")]
    pub type NeedsValue;
}

fn simulation(found_run: &FoundRun) -> Result<Simulation, JsValue> {
    Simulation::from_run(found_run.run.clone())
}

fn validate_condition(condition: Option<Condition>, node_count: u8) -> Result<(), JsValue> {
    let node_exists = condition.is_none_or(|condition| condition.suits(node_count));
    if node_exists { Ok(()) } else { Err(error(Code::NoSuch.name(), "condition", "there is no such node")) }
}

/// The internal state of a call to `hunt`, which searches for a violation or a condition. Use `hunt` instead.
#[wasm_bindgen]
#[derive(Debug)]
pub struct Hunter(RandomSearch);

#[wasm_bindgen]
impl Hunter {
    /// Prepares a search, without running any events.
    ///
    /// Throws a `RaftwerkError` if an option is invalid.
    #[wasm_bindgen(constructor)]
    pub fn new(wanted: WantedValue) -> Result<Self, JsValue> {
        let Wanted { scenario, protocol, off: rule_change, condition, seed } = from_js("options", &wanted)?;
        let cluster = scenario.map(run_from_wire).transpose().map_err(|error| input_error(&error))?;
        validate_condition(condition, cluster.as_ref().map_or(NODES_MAX, |cluster| cluster.replicas))?;
        let family = cluster.as_ref().map(|cluster| cluster.protocol.family()).or(protocol.map(Into::into));
        // Log positions use the protocol's numbering, or KRaft's if no protocol is given.
        let first_index = family.map_or(0, |family| language().terminology_of(family).first);
        let condition =
            condition.map(|goal| goal.counted_from(first_index).ok_or_else(zero_index_error)).transpose()?;
        let families = family.map_or(Family::ALL.to_vec(), |family| vec![family]);
        if let Some(name) = &rule_change {
            let mut changes = families.into_iter().flat_map(ProtocolSettings::possible_changes);
            let change = changes
                .find(|change| change.name() == name)
                .ok_or_else(|| error(Code::NoSuch.name(), "off", &format!("there is no rule “{name}”")))?;
            // The given cluster must remain valid under the changed rule.
            if let Some(mut changed_cluster) = cluster.clone() {
                changed_cluster.protocol.apply_change(change);
                changed_cluster.validate().map_err(|error| input_error(&error))?;
            }
        }
        let seed = seed.map_or(0, |seed| seed.0);
        let criteria = SearchCriteria { cluster, family, rule_change, condition };
        Ok(Self(RandomSearch::new(criteria, seed)))
    }

    /// Continues the search for about `events` events, and returns the run if one is found.
    pub fn go(&mut self, events: u32) -> Result<Option<Simulation>, JsValue> {
        self.0.search(events.into()).as_ref().map(simulation).transpose()
    }

    /// The number of events checked so far.
    #[must_use]
    pub fn events(&self) -> u64 {
        self.0.events()
    }

    /// The number of runs started so far.
    #[must_use]
    pub fn runs(&self) -> u64 {
        self.0.runs()
    }
}

/// The internal state of a call to `shrink`, which shortens a run. Use `shrink` instead.
#[wasm_bindgen]
#[derive(Debug)]
pub struct Shrinker(RunShrinker);

#[wasm_bindgen]
impl Shrinker {
    /// Prepares to shrink a copy of `run`.
    ///
    /// Throws a `RaftwerkError` if the condition does not hold at the run's position or, without a condition, if no
    /// safety property has been violated.
    #[wasm_bindgen(constructor)]
    pub fn new(run: &Simulation, condition: Option<ConditionValue>) -> Result<Self, JsValue> {
        let condition: Option<Condition> =
            condition.map(|condition| run.validated_condition(from_js("condition", &condition)?)).transpose()?;
        // A condition counts the events since step 0. Without one, the violation in the current state is preserved.
        let found_run = match condition {
            Some(condition) => run
                .session
                .holds(condition, 0)
                .then(|| FoundRun::new(SearchFinding::Holds(condition), run.session.run())),
            None => FoundRun::here(&run.session),
        };
        let reason = "no safety property is violated and no condition holds at this moment";
        Ok(Self(RunShrinker::of(found_run.ok_or_else(|| error(Code::CannotBeDone.name(), "run", reason))?)))
    }

    /// Tries one simplification. Returns false if none is left to try.
    pub fn step(&mut self) -> bool {
        self.0.step()
    }

    /// The number of actions in the smallest run so far.
    #[must_use]
    pub fn acts(&self) -> usize {
        self.0.smallest().run.commands.len()
    }

    /// Returns the smallest run so far.
    pub fn least(&self) -> Result<Simulation, JsValue> {
        simulation(self.0.smallest())
    }
}

#[wasm_bindgen]
impl Simulation {
    /// Shows why each action of a run is needed. Lists the actions up to the current position, each with a description
    /// of what the state would now be without it.
    pub fn needs(&self) -> Result<NeedsValue, JsValue> {
        let explanations = action_explanations(&self.session).into_iter();
        let explanations = explanations.map(|need| Need {
            at_us: v1::Big(need.at_us),
            act: need.description,
            without: need.result_without,
        });
        to_js(&explanations.collect::<Vec<_>>())
    }
}
