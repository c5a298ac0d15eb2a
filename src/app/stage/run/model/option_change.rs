//! A run that repeats the user's moves [with other options](Rerun) or [without a rule](RuleTrial). It keeps the original
//! and how the two differ as data, so that the sentence on them is worded whenever it is shown.

use super::compared_link::{linked_run, run_value};
use super::rule_trial::RuleTrial;
use crate::app::common::view::options::differing_options;
use crate::moves::{Deviation, Difference, Emphasis, Rerun};
use crate::raft::{ReplicaId, Rule};
use crate::scenario::{InputError, Run};
use crate::session::Session;

/// How far a new run is simulated in advance, so that the page stays responsive.
const EVENTS_MAX: u64 = 200_000;

#[derive(Clone, Debug)]
pub struct OptionChange {
    pub kind: ChangeKind,
    /// The value of the URL parameter that holds the original. `None` if that is too long for a link.
    pub url_parameter: Option<String>,
    /// Whether the original has come with a link, as after a reload, so that the page does not hold that run.
    pub is_linked: bool,
    /// Whether the original is an [election by hand](crate::app::stage::election), which is not among the saved runs.
    pub is_from_election: bool,
}

#[derive(Clone, Debug)]
pub enum ChangeKind {
    Options(Box<OptionResults>),
    Rule(Box<RuleTrial>),
}

#[derive(Clone, Debug)]
pub struct OptionResults {
    pub rerun: Rerun,
    /// What the other options change in the whole run. `None` if the results are the same.
    pub difference: Option<Difference>,
    /// The move at which the runs part, if they do.
    pub parting: Option<Deviation>,
    /// The leader because of which a move has named other nodes, if one has.
    pub renumbering_leader: Option<ReplicaId>,
    /// The time in the new run at which the original ends. `None` if the original is too long to be repeated whole.
    pub end_us: Option<u64>,
}

impl OptionChange {
    /// Repeats `original` with `settings`. The new run opens at the moment that corresponds to a position and a time of
    /// the original.
    pub fn repeat(original: &Session, settings: Run, (position, at_us): (u64, u64)) -> Result<(Self, Run), InputError> {
        let mut session = Session::from_run(settings)?;
        let mut rerun = Rerun::of(original);
        let mut finished_original = original.clone();
        if original.has_future() {
            finished_original.seek(original.length());
        }
        let (end_position, end_us) = (finished_original.position(), finished_original.playhead_us());
        let is_whole = rerun.follow(&mut session, end_position, end_us, &mut { EVENTS_MAX }).is_some();
        let (runs, parting) = ([&finished_original, &session], rerun.parting(&finished_original));
        let difference = if is_whole {
            rerun.difference(runs, &rerun.compare(runs), Emphasis::Result)
        } else {
            rerun.deviations().first().copied().filter(|first| !first.is_parting()).map(Difference::Deviation)
        };
        let end_us = is_whole.then(|| session.playhead_us());
        rerun.follow(&mut session, position, at_us, &mut { EVENTS_MAX });
        // The faults and writes that were scheduled, or lie beyond that limit, are scheduled for their times.
        let mut run = session.run();
        run.plans = rerun.remaining_commands().filter(|plan| plan.command.suits_any_run()).collect();
        let renumbering_leader = rerun.renumbering_leader(&finished_original);
        let results = OptionResults { rerun, difference, parting, renumbering_leader, end_us };
        Ok((Self::new(ChangeKind::Options(Box::new(results)), &finished_original), run))
    }

    fn new(kind: ChangeKind, linked_original: &Session) -> Self {
        Self { kind, url_parameter: run_value(linked_original.run()), is_linked: false, is_from_election: false }
    }

    /// Repeats `original` without a rule, up to the first event that goes differently, which must come by `end`.
    pub fn without_rule(original: &Session, rule: Rule, end: u64) -> Option<(Self, Session)> {
        let (trial, session) = RuleTrial::begin(original, rule, end)?;
        Some((Self::new(ChangeKind::Rule(Box::new(trial)), original), session))
    }

    pub fn original(&self) -> &Session {
        match &self.kind {
            ChangeKind::Options(results) => results.rerun.original(),
            ChangeKind::Rule(trial) => &trial.original,
        }
    }

    pub const fn results(&self) -> Option<&OptionResults> {
        if let ChangeKind::Options(results) = &self.kind { Some(results) } else { None }
    }

    /// Whether a saved run is the original, at whichever moment.
    pub fn has_original(&self, saved_run: &Run) -> bool {
        let value_of = |run: Run| run_value(run.rewound());
        value_of(saved_run.clone()).is_some_and(|value| Some(value) == value_of(self.original().run()))
    }
}

/// Repeats the run in a value of the URL parameter `compare` with the options of `session`. `None` unless their
/// options differ, or `session` lacks one more rule.
pub fn open_original(session: &Session, value: &str) -> Option<OptionChange> {
    let mut original = linked_run(value)?;
    original.names.clone_from(&session.base().names);
    original.title.clone_from(&session.base().title);
    let disabled_rules = session.base().protocol.switched_off();
    if let [rule] = Vec::from_iter(disabled_rules.into_iter().filter(|&rule| !original.protocol.has(rule)))[..] {
        let original = Session::from_run(original).ok()?;
        let (change, _) = OptionChange::without_rule(&original, rule, original.position())?;
        return Some(OptionChange { is_linked: true, ..change });
    }
    let options = differing_options(&original, session.base());
    if options.is_empty() {
        return None;
    }
    let original = Session::from_run(original).ok()?;
    let settings = options.iter().fold(original.base().clone(), |settings, option| option.toggled_in(&settings));
    let (change, _) = OptionChange::repeat(&original, settings, (original.position(), original.playhead_us())).ok()?;
    Some(OptionChange { is_linked: true, ..change })
}
