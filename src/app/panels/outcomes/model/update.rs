//! *Show me*, which plays a forecast in a new branch, and the shares that the worker computes.

use crate::app::Page;
use crate::app::common::model::environment::Outside;
use crate::app::common::model::worker::{Job, Task};
use crate::app::common::view::wording::{self, language};
use crate::app::stage::playback::model::player::TimeMsg;
use crate::app::stage::run::model::look::Panel;
use crate::app::stage::run::model::panes::Pane;
use crate::outcome::{self, Outcome, Shares};
use crate::session::{Demonstration, Session};
use crate::text::{Failure, Notice, Sentence};
use crate::tr;

/// The worker has to replay the run, so a longer one gets no shares.
const POSITION_MAX: u64 = 200_000;

fn moment(session: &Session) -> (u64, u64) {
    (session.digests().state, session.playhead_us())
}

impl Page {
    /// Whether an open question hides everything that predicts the run.
    pub(crate) fn is_asking(&self) -> bool {
        self.question().is_some()
            || self.school.course().is_some_and(|course| course.has_question() || course.waits_for_class())
    }

    /// The shares of the present moment, once they have arrived.
    pub(crate) fn shares(&self) -> Option<&Shares> {
        self.forecast.shares.as_ref().filter(|_| self.session().map(moment) == self.forecast.moment)
    }

    pub(crate) const fn awaits_shares(&self) -> bool {
        self.forecast.moment.is_some() && self.forecast.shares.is_none()
    }

    pub(crate) fn receive_shares(&mut self, shares: Shares) {
        self.forecast.shares = Some(shares);
    }

    /// Asks the worker for the shares of a new moment, while the outcomes are on screen and the run is paused.
    pub(crate) fn request_shares(&mut self, outside: &mut dyn Outside) {
        let is_shown = self.look.is_close && self.protocol.pane == Pane::Election && !self.is_asking();
        // These screens need the worker for their own searches.
        let is_free = !matches!(self.look.panel, Panel::Hunt | Panel::Situation) && !self.forecast.is_blocked;
        let session =
            self.session().filter(|it| is_shown && is_free && !self.is_moving() && it.position() <= POSITION_MAX);
        match session.map(|session| (session, moment(session))) {
            Some((session, now)) if Some(now) != self.forecast.moment => {
                outside.hunt(&Task::new(&session.run(), Job::Shares).to_json());
                (self.forecast.moment, self.forecast.shares) = (Some(now), None);
            }
            None if self.awaits_shares() => self.forecast.moment = None,
            _ => {}
        }
    }

    /// Plays a continuation of the present moment in a new branch.
    pub(crate) fn play_branch(&mut self, run: Session, name: String, outside: &mut dyn Outside) {
        let Some(session) = self.runs.session_mut() else { return };
        let (origin, end) = (session.branch(), run.position());
        if let Err(error) = session.graft(run, name) {
            self.notice = Some(Notice::Cannot(error));
            return;
        }
        self.time.update(TimeMsg::PlayTo(end), session);
        self.look.close();
        self.school.leave();
        self.beside = None;
        self.notice = Some(if self.runs.acted(outside) { Notice::OtherFuture(origin) } else { Notice::NotKept });
    }

    fn play_forecast(&mut self, run: Option<Session>, name: Sentence, outside: &mut dyn Outside) {
        match run {
            Some(run) => {
                let name = wording::plain(&run, &name.capital());
                self.play_branch(run, name, outside);
            }
            None => self.notice = Some(Notice::Failed(Failure::NoDemonstration)),
        }
    }

    pub(crate) fn demonstrate(&mut self, demonstration: Demonstration, outside: &mut dyn Outside) {
        let name = match demonstration {
            Demonstration::Election(node) => tr!("branch-election", node = language().who(node)),
            Demonstration::Overwrite { by, .. } => tr!("branch-overwrite", node = language().who(by)),
        };
        self.play_forecast(self.session().and_then(|session| session.demonstrate(demonstration)), name, outside);
    }

    pub(crate) fn show_outcome(&mut self, outcome: Outcome, outside: &mut dyn Outside) {
        let name = match outcome {
            Outcome::Winner(node) => tr!("outcome-wins", node = language().who(node)),
            Outcome::NoWinner => tr!("outcome-no-winner"),
        };
        self.play_forecast(self.session().and_then(|session| outcome::play(session, outcome)), name, outside);
    }
}
