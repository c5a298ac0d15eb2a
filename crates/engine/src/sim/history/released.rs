//! The older public methods of [`History`], which are kept for backward compatibility.
//!
//! They predate [`Action`](crate::sim::Action) and know only its subset [`Command`](crate::sim::Command), so their
//! results omit all other actions. Each one delegates to the newer method that it links to, which new code should call
//! instead.

#![expect(deprecated, reason = "these are the released calls")]

use super::History;
use crate::sim::cluster::Sim;
use crate::sim::command::{CommandError, Placed, Plan};
use crate::sim::settings::SimSettings;

impl History {
    /// Like [`starting_from`](Self::starting_from), for a new cluster with these settings.
    #[must_use]
    #[deprecated(since = "1.6.0", note = "use `starting_from`")]
    pub fn new(settings: SimSettings, commands: Vec<Placed>, plans: Vec<Plan>) -> Self {
        let actions = commands.into_iter().map(Into::into).collect();
        Self::starting_from(Sim::new(settings), actions, plans.into_iter().map(Into::into).collect())
    }

    /// The commands among the [actions](Self::actions).
    #[must_use]
    #[deprecated(since = "1.6.0", note = "use `actions`")]
    pub fn commands(&self) -> &[Placed] {
        self.actions.view(|all| all.iter().filter_map(Placed::as_command).collect())
    }

    /// The commands among the [scheduled actions](Self::scheduled).
    #[must_use]
    #[deprecated(since = "1.6.0", note = "use `scheduled`")]
    pub fn plans(&self) -> &[Plan] {
        self.plans.view(|all| all.iter().filter_map(Plan::as_command).collect())
    }

    /// The commands among the [skipped actions](Self::skipped).
    #[deprecated(since = "1.6.0", note = "use `skipped`")]
    pub fn missed(&self) -> impl Iterator<Item = (Plan, CommandError)> {
        self.skipped().filter_map(|(plan, error)| Some((plan.as_command()?, error)))
    }

    /// The commands among [`about_to_skip`](Self::about_to_skip).
    #[deprecated(since = "1.6.0", note = "use `about_to_skip`")]
    pub fn about_to_miss(&self, at_us: u64) -> impl Iterator<Item = (Plan, CommandError)> {
        self.about_to_skip(at_us).filter_map(|(plan, error)| Some((plan.as_command()?, error)))
    }

    /// The commands among [`all_scheduled`](Self::all_scheduled).
    #[must_use]
    #[deprecated(since = "1.6.0", note = "use `all_scheduled`")]
    pub fn all_plans(&self) -> Vec<Plan> {
        self.all_scheduled().iter().filter_map(Plan::as_command).collect()
    }

    /// The [next action](Self::next_action), if it is a command.
    #[must_use]
    #[deprecated(since = "1.6.0", note = "use `next_action`")]
    pub fn next_command(&self) -> Option<Placed> {
        self.next_action()?.as_command()
    }

    /// The [next scheduled action](Self::next_scheduled), if it is a command.
    #[must_use]
    #[deprecated(since = "1.6.0", note = "use `next_scheduled`")]
    pub fn next_plan(&self) -> Option<Plan> {
        self.next_scheduled()?.as_command()
    }

    /// [Schedules](Self::schedule) a command.
    pub fn plan(&mut self, plan: Plan) {
        self.schedule(plan.into());
    }

    /// [Cancels](Self::unschedule) a scheduled command.
    pub fn unplan(&mut self, plan: Plan) {
        self.unschedule(plan.into());
    }

    /// [Performs](Self::perform) a command.
    ///
    /// # Errors
    /// [`CommandError`] if it is not possible now; then nothing has changed.
    pub fn act(&mut self, placed: Placed) -> Result<(), CommandError> {
        self.perform(placed.into())
    }
}
