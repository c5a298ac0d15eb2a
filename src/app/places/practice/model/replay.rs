//! Plays the run behind a practice problem once the student has answered, with the whole cluster in view and one change
//! at a time. A problem can have several such [demonstrations](Problem::demonstrations): for example, one for each
//! candidate of an election.

use crate::app::stage::playback::model::player::{PlaybackMsg, PlaybackState};
use crate::practice::Problem;
use crate::session::Session;
use std::ops::Range;

#[derive(Clone, Copy, Debug)]
pub enum ReplayMsg {
    /// The student has pressed a playback button, such as play or step.
    Playback(PlaybackMsg),
    /// It is time for the next change.
    Tick,
}

#[derive(Clone, Debug)]
pub struct Replay {
    /// An index into [`Problem::demonstrations`].
    pub demonstration_index: usize,
    /// The part of the run that is replayed, counted in steps of the simulation.
    pub positions: Range<u64>,
    pub position: u64,
    pub is_playing: bool,
}

/// The run of a demonstration at a position, or else at the demonstration's start.
pub fn session_at(problem: &Problem, demonstration_index: usize, position: Option<u64>) -> Session {
    let (run, positions) = problem.demonstrations().swap_remove(demonstration_index);
    let mut run = run.clone();
    run.position = position.unwrap_or(positions.start);
    // Commands that come after the demonstration are dropped.
    run.commands.retain(|command| command.step < positions.end);
    let mut session = Session::from_run(run).expect("a generated run can be replayed");
    // A problem's link always gives the same table.
    session.set_meaningful_initial_values(true);
    session
}

impl Replay {
    pub fn new(problem: &Problem, demonstration_index: usize) -> Self {
        let (_, positions) = problem.demonstrations().swap_remove(demonstration_index);
        Self { demonstration_index, position: positions.start, positions, is_playing: true }
    }

    pub fn session(&self, problem: &Problem) -> Session {
        session_at(problem, self.demonstration_index, Some(self.position))
    }

    pub fn update(&mut self, msg: ReplayMsg, problem: &Problem) {
        let Range { start, end } = self.positions;
        let (time_msg, keeps_playing) = match msg {
            ReplayMsg::Playback(PlaybackMsg::PlayPause) => {
                self.position = if self.position == end { start } else { self.position };
                self.is_playing = !self.is_playing;
                return;
            }
            ReplayMsg::Playback(time_msg) => (time_msg, false),
            // A tick advances to the next visible change, rather than by a single event.
            ReplayMsg::Tick => (PlaybackMsg::Step { is_event: false }, self.is_playing),
        };
        let mut session = self.session(problem);
        PlaybackState::default().update(time_msg, &mut session);
        self.position = session.position().clamp(start, end);
        self.is_playing = keeps_playing && self.position < end;
    }
}
