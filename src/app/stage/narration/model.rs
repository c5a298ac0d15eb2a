//! Replays a stalled run with the option that its headline recommends.

use super::view::stall::Safeguard;
use super::view::summary::safeguard;
use crate::app::Page;
use crate::app::common::model::environment::Outside;
use crate::app::panels::new_cluster::model::with_safeguard;
use crate::app::stage::playback::model::player::TimeMsg;

impl Page {
    /// The option with which the sandbox offers to replay the run.
    pub(crate) fn offered_safeguard(&self) -> Option<Safeguard> {
        self.session().filter(|_| self.is_sandbox() && !self.time.is_going()).and_then(safeguard)
    }

    /// Plays a new run in which the same actions are scheduled for the same times.
    pub(crate) fn replay_with_safeguard(&mut self, outside: &mut dyn Outside) {
        let Some((session, safeguard)) = self.session().zip(self.offered_safeguard()) else { return };
        self.begin_run(with_safeguard(&session.run(), safeguard), outside);
        self.move_time(TimeMsg::PlayPause, outside);
    }
}

#[cfg(test)]
mod tests {
    use crate::app::shell::model::message::PageMsg;
    use crate::app::shell::model::tests::Visit;
    use crate::app::stage::narration::view::stall::Safeguard;
    use crate::app::stage::playback::model::player::TimeMsg;
    use crate::explain::headline;
    use crate::raft::ReplicaId;
    use crate::scenario::Run;
    use crate::session::Session;
    use crate::sim::Command;

    fn run_for(session: &mut Session, seconds: u64) {
        let end_us = session.playhead_us() + seconds * 1_000_000;
        while session.playhead_us() < end_us && session.step() {}
    }

    /// Opens the run, accepts the offer, and returns the new run at the same time.
    fn replayed(stalled: &Session, expected: Safeguard) -> Session {
        let mut visit = Visit::new(&stalled.run().to_link());
        while visit.page.session().is_none() {
            visit.send(PageMsg::Tick(50.0));
        }
        assert_eq!(visit.page.offered_safeguard(), Some(expected), "{:?}", headline(stalled.sim(), None));
        visit.send(PageMsg::ReplayWithSafeguard);
        assert!(visit.page.time.is_going());
        visit.send(PageMsg::Time(TimeMsg::PlayPause));
        assert_eq!(visit.page.offered_safeguard(), None);
        let mut session = visit.page.session().unwrap().clone();
        run_for(&mut session, stalled.playhead_us() / 1_000_000);
        session
    }

    fn elected() -> (Session, ReplicaId) {
        let mut session = Session::from_run(Run::newcomer()).unwrap();
        run_for(&mut session, 10);
        let leader = session.leader().unwrap().0;
        (session, leader)
    }

    #[test]
    fn check_quorum_replaces_a_leader_that_receives_nothing() {
        let (mut session, leader) = elected();
        for from in session.sim().ids().filter(|&id| id != leader).collect::<Vec<_>>() {
            session.act(Command::SetCut { from, to: leader, is_cut: true }).unwrap();
        }
        session.act(Command::Append { replica: leader, key: 0, value: 1, count: 1 }).unwrap();
        run_for(&mut session, 60);
        assert_ne!(replayed(&session, Safeguard::CheckQuorum).leader().unwrap().0, leader);
    }

    #[test]
    fn pre_vote_protects_a_leader_from_a_node_that_receives_nothing() {
        let (mut session, leader) = elected();
        let to = session.sim().ids().find(|&id| id != leader).unwrap();
        for from in session.sim().ids().filter(|&id| id != to).collect::<Vec<_>>() {
            session.act(Command::SetCut { from, to, is_cut: true }).unwrap();
        }
        run_for(&mut session, 60);
        assert!(session.sim().status(to).unwrap().epoch > 5);
        assert_eq!(replayed(&session, Safeguard::PreVote).leader(), Some((leader, 1)));
    }
}
