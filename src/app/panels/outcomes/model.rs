//! The logic behind the forecasts in *Analysis*. [`ShowMe`] plays an example of a forecast in a new branch.
//! [`OutcomeSampling`] has the web worker play random continuations of an election, whose [`Shares`] say how often each
//! outcome occurs.

use crate::app::common::model::environment::PageEnvironment;
use crate::app::common::model::worker::{Job, Task};
use crate::app::stage::run::model::effect::Effect;
use crate::outcome::{Example, Outcome, Shares};
use crate::report::wording::{self, language};
use crate::session::{Demonstration, Session};
use crate::text::{Failure, Notice};
use crate::tr;

/// Runs with more events are not sampled, because the worker would have to replay them first.
const EVENTS_MAX: u64 = 200_000;

/// What a *Show me* button plays: one outcome of the election, or the proof of a forecast such as "this entry can be
/// overwritten".
#[derive(Clone, Copy, Debug)]
pub enum ShowMe {
    Outcome(Outcome, Example),
    Forecast(Demonstration),
}

impl ShowMe {
    pub fn play(self, session: &Session) -> Effect {
        let branch_name = match self {
            Self::Outcome(Outcome::Winner(node), _) => tr!("outcome-wins", node = language().who(node)),
            Self::Outcome(Outcome::NoWinner(_), _) => tr!("outcome-no-winner"),
            Self::Forecast(Demonstration::Election(node)) => tr!("branch-election", node = language().who(node)),
            Self::Forecast(Demonstration::Overwrite { by, .. }) => tr!("branch-overwrite", node = language().who(by)),
        };
        let example_session = match self {
            Self::Outcome(_, example) => example.play(session),
            Self::Forecast(demonstration) => session.demonstrate(demonstration),
        };
        let Some(example_session) = example_session else {
            return Effect::Notify(Notice::Failed(Failure::NoDemonstration));
        };
        Effect::PlayBranch {
            from: None,
            name: wording::plain(&example_session, &branch_name.capital()),
            session: Box::new(example_session),
        }
    }
}

#[derive(Clone, Debug, Default)]
pub struct OutcomeSampling {
    /// The state and the time for which the worker was last asked.
    requested_moment: Option<(u64, u64)>,
    shares: Option<Shares>,
    /// Whether the browser has refused to start the worker.
    pub is_worker_blocked: bool,
}

/// Identifies the present moment by the [digest](crate::sim::Digests) of its state and by its time.
fn moment_key(session: &Session) -> (u64, u64) {
    (session.digests().state, session.playhead_us())
}

impl OutcomeSampling {
    /// The shares of the present moment, once they have arrived.
    pub fn shares(&self, session: &Session) -> Option<&Shares> {
        self.shares.as_ref().filter(|_| Some(moment_key(session)) == self.requested_moment)
    }

    pub const fn is_waiting(&self) -> bool {
        self.requested_moment.is_some() && self.shares.is_none()
    }

    pub fn receive(&mut self, shares: Shares) {
        self.shares = Some(shares);
    }

    /// Asks the worker for the shares of a new moment. `session` is `None` while they are not wanted.
    pub fn request(&mut self, session: Option<&Session>, environment: &mut dyn PageEnvironment) {
        match session.filter(|session| !self.is_worker_blocked && session.position() <= EVENTS_MAX) {
            Some(session) if Some(moment_key(session)) != self.requested_moment => {
                // `hunt` posts a task to the web worker.
                environment.send_worker_task(&Task::new(&session.run(), Job::Shares).to_json());
                (self.requested_moment, self.shares) = (Some(moment_key(session)), None);
            }
            // An unanswered request is forgotten, so that it is made again when the shares are next wanted.
            None if self.is_waiting() => self.requested_moment = None,
            _ => {}
        }
    }
}
