//! Handles the student's input in the [story](crate::app::stage::story), the lesson in which the cluster runs an
//! auction. Its clients are [bidders](crate::lesson::story::Bidder), and a bid is a write.

use super::RunControl;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::stage::cluster::model::actions::Selected;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::rhythm::Pacing;
use crate::explain::leaders;
use crate::lesson::story::{Activity, BID_LATENCY_US, Bidder, arriving_bid, next_bid};
use crate::raft::ReplicaId;
use crate::sim::Command;

impl RunControl<'_> {
    /// Sends a bid to a node. The simulation appends it instantly, but on screen it takes [`BID_LATENCY_US`] to arrive.
    /// So this simulates up to the arrival, appends the bid there, rewinds, and plays the result.
    pub(crate) fn place_bid(&mut self, bidder: Bidder, node: ReplicaId, environment: &mut dyn PageEnvironment) {
        self.deliver_pending_bid();
        self.skip_to_challenge_start();
        let (Some(attempt), Some(session)) = (self.context().challenge_attempt().cloned(), self.runs.session_mut())
        else {
            return;
        };
        let (departure_position, departure_us) = (session.position(), session.playhead_us());
        let mut lookahead_session = session.detached();
        let has_ended = attempt.challenge.play(&mut lookahead_session, departure_us + BID_LATENCY_US).is_some();
        // The bid travels only if the challenge is still open on arrival, and the node is still a leader. Otherwise it
        // is appended now.
        if !has_ended && leaders(lookahead_session.sim()).any(|(id, _)| id == node) {
            session.forget_ahead();
            while session.position() < lookahead_session.position() && session.step() {}
            session.set_playhead(lookahead_session.playhead_us());
        }
        let bid = Command::Append { replica: node, key: 0, value: next_bid(session, bidder), count: 1 };
        self.perform_actions([bid], environment);
        if let Some(session) = self.runs.session_mut().filter(|_| !self.view_state.has_reduced_motion) {
            let turn_end_position = attempt.turn_end(session);
            session.seek(departure_position);
            session.set_playhead(departure_us);
            self.playback.update(PlaybackMsg::PlayTo(turn_end_position), session);
        }
    }

    /// Jumps to the arrival of a bid that is still travelling. It lies in the run's future, which a further action
    /// would discard.
    pub(super) fn deliver_pending_bid(&mut self) {
        let is_story_task = self.context().story().is_some() && self.lesson_player.has_task();
        if let Some(session) = self.runs.session_mut().filter(|_| is_story_task)
            && let Some(bid) = arriving_bid(session)
        {
            session.seek(bid.step + 1);
        }
    }

    /// Sets the pacing with which a lesson starts. Only the tour plays by itself, and not while a lecturer presents it.
    pub(super) fn reset_pacing(&mut self) {
        let is_tour = self.context().story().is_some_and(|story_place| story_place.story.is_tour());
        let plays = is_tour && !self.view_state.has_reduced_motion && self.context().walkthrough().is_none();
        self.lesson_player.pacing = if plays { Pacing::Playing } else { Pacing::Waiting };
    }

    /// The index of the decisive [beat](crate::lesson::beat::Beat) of the chapter's opening or answer, at which a
    /// guarantee is violated or a new rule takes effect. `None` outside the story.
    pub(super) fn deciding_story_beat(&self, is_answer: bool) -> Option<usize> {
        let story_place = self.context().story()?;
        Some(match &story_place.chapter.activity {
            // In an attack, the student tries to break the protocol. Its answer plays the solution.
            Activity::Attack { solution, .. } if is_answer => solution.deciding,
            _ => story_place.clip.deciding,
        })
    }

    /// While the story is open, disables fast-forwarding and the protocol view, and keeps a selection only if it opens
    /// a menu of actions. The inspector and the protocol view would name things that the story has not introduced.
    pub(crate) fn apply_story_restrictions(&mut self) {
        self.playback.forbids_fast_forward = self.context().story().is_some();
        if self.context().story().is_none() {
            return;
        }
        // Leave the protocol view.
        self.view_state.is_protocol_view = false;
        let opens_menu =
            matches!(self.view_state.selected, Some(Selected::Node(_) | Selected::Client(_) | Selected::Partition));
        // The student wants to act, so finish what is still playing: the introduction, and a travelling bid.
        if opens_menu && self.lesson_player.has_task() {
            if self.lesson_player.unfinished_passage().is_some() {
                self.seek_to_chapter();
            }
            // The bid may end the attempt.
            self.deliver_pending_bid();
            self.check_attempt();
        }
        if !opens_menu || self.context().challenge_attempt().is_none_or(|attempt| attempt.failure().is_some()) {
            self.view_state.select(None);
        }
    }
}
