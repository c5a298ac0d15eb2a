//! Plays, steps and seeks a run. A *position* is a number of events since its start. A [skip](super::skip) runs at full
//! speed until something happens, such as the next election.
//!
//! Playback speeds up while the cluster is idle, slows down while messages are in flight, and pauses briefly at each
//! notable [`Change`]. The player has no clock: [`PlaybackState::tick`] receives the elapsed real time.

use super::callouts::{CalloutPauses, callout_reading_ms};
use super::glide::Glide;
use super::moment::ExactMoment;
use super::next_task::{TaskGoal, TaskMoves};
use super::recorded::{RecordedMove, TravellingWave, actions_ahead};
use super::round::Round;
use super::skip::{Skip, Target};
use super::speed::{TICK_MAX_MS, adaptive_speed, change_pause_ms, reading_ms, reading_ms_for_words, to_f64};
use super::stepping::{step_back, step_back_over_repeats, step_forward, step_over_repeats};
use super::watching::Watching;
use crate::app::common::view::observation::{is_event_of, previous_event_position};
use crate::app::stage::cluster::view::scene::Scene;
use crate::decision::Decision;
use crate::executor::NEVER;
use crate::explain::Change;
use crate::moves::series_of;
use crate::raft::ReplicaId;
use crate::raft::checks::ProtocolRule;
use crate::report::changes::change_at;
use crate::session::{Condition, Edit, Jump, Session};
use crate::text::Notice;

/// The time constant with which playback accelerates, in milliseconds.
const SPEED_UP_MS: f64 = 150.0;
/// The pause after a user action, in milliseconds. It gives the user time to look from the button to the cluster.
const ACTION_PAUSE_MS: f64 = 300.0;
/// The fast-forward speed in virtual microseconds per real millisecond, which is ten times real time.
const FAST_FORWARD_US_PER_MS: f64 = 10_000.0;
/// Playback to a position fast-forwards if the position is more than this many events away, or once it has played for
/// the following number of milliseconds.
const FAST_FORWARD_ABOVE_EVENTS: u64 = 90;
const FAST_FORWARD_AFTER_MS: f64 = 12_000.0;
/// The moves on the way are shown even then, unless there are more than this many.
const FAST_FORWARD_ABOVE_MOVES: usize = 100;
/// The most steps in one tick, so that the page stays responsive.
const STEPS_PER_TICK: u32 = 400;

/// In the view of one node: how long its longest timeout takes to play, and the pause at each of its events, in
/// milliseconds.
const VIEWER_TIMEOUT_MS: f64 = 3_000.0;
const VIEWER_PAUSE_MS: f64 = 600.0;

/// The playback speed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Pace {
    /// Adapts to the messages in flight and pauses briefly at each change.
    #[default]
    Flowing,
    /// Also pauses long enough to read the narration.
    Reading,
    /// Ten times real time.
    Fast,
}

impl Pace {
    /// The factor by which the replay of an imported log is accelerated.
    pub(crate) const fn log_replay_speed(self) -> f64 {
        match self {
            Self::Reading => 0.25,
            Self::Flowing => 1.0,
            Self::Fast => 30.0,
        }
    }
}

/// What moves the run.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
enum Drive {
    #[default]
    Paused,
    /// The run plays until the user pauses it.
    Playing,
    PlayingTo(Destination),
    /// The run stays where it is, and playback stops at the end of the current automatic pause.
    Waiting,
    /// A skip that fails returns to where it started.
    Skip(Skip),
    /// *Deliver all* moves the messages, while the clock stands still.
    Round(Round),
    /// A part of a lesson's run plays at a fixed speed.
    Glide(Glide),
}

/// A position at which playback stops.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Destination {
    position: u64,
    /// Whether it is far enough away to fast-forward.
    is_far: bool,
    /// The real time spent playing towards it, apart from callouts and moves.
    played_ms: f64,
    has_few_moves: bool,
}

impl Destination {
    fn new(session: &Session, position: u64) -> Self {
        let actions = actions_ahead(session, position);
        let event_count = position.saturating_sub(session.position() + actions.len() as u64);
        Self {
            position,
            is_far: event_count > FAST_FORWARD_ABOVE_EVENTS,
            played_ms: 0.0,
            has_few_moves: series_of(actions).nth(FAST_FORWARD_ABOVE_MOVES).is_none(),
        }
    }
}

/// A playback command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PlaybackMsg {
    PlayPause,
    /// Advances to the next notable change, or by one event if `is_event`.
    Step {
        is_event: bool,
    },
    /// The reverse of `Step`.
    Back {
        is_event: bool,
    },
    /// Seeks to a virtual time in microseconds, within the part already simulated.
    GoTo(u64),
    /// Seeks to a position within the part already simulated.
    GoToStep(u64),
    /// Plays up to a position.
    PlayTo(u64),
    /// Runs one executor task.
    Task,
    /// Runs until a condition holds.
    Until(Condition),
    /// Seeks to the previous event of a kind.
    Last(Jump),
    /// Repeats the last skip with twice its time limit.
    KeepWaiting,
    Pace(Pace),
    /// Runs until a node applies a rule.
    UntilRule(&'static ProtocolRule),
}

/// A press that the narration describes in its own way, until the next press moves the run. After any other, the text
/// depends only on the moment.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum LastPress {
    #[default]
    Other,
    /// It has moved by one event or task, which is described even if it is routine.
    OneEvent,
    /// It has made one action, which ends at this position. A single delivery is described even if it completes a wave.
    OneAction(u64),
    /// It has set up a contested election, which ends at this position.
    Contest(u64),
}

impl LastPress {
    const fn of_step(is_event: bool) -> Self {
        if is_event { Self::OneEvent } else { Self::Other }
    }
}

/// The playback state.
#[derive(Clone, Debug, Default)]
pub struct PlaybackState {
    drive: Drive,
    pace: Pace,
    /// The rest of the current automatic pause.
    pause_left_ms: f64,
    /// How much virtual time passes per unit of real time.
    speed_us_per_ms: f64,
    pub(crate) last_press: LastPress,
    /// Whether playback has gone on without a stop since the user's last action.
    pub(crate) follows_action: bool,
    /// Whether every event on the way to a position must be seen.
    pub(crate) forbids_fast_forward: bool,
    last_skip: Option<Skip>,
    /// The position at which that skip has stopped.
    skip_end: Option<u64>,
    /// Set if the run is seen through one node. Steps and pauses are then limited to the events of that node.
    pub(crate) viewer: Option<ReplicaId>,
    /// The pauses in which the user reads a node's speech bubble.
    pub(crate) callout_pauses: CalloutPauses,
    /// If set, one step covers consecutive events with the same outcome, such as several rejected votes. Steps and
    /// pauses also pass over the rejected Fetch of a node that is looking for the leader.
    pub(crate) is_simple_sandbox: bool,
    /// The next virtual time at which the scene changes without an event.
    pub(crate) redraw_us: Option<u64>,
    /// Whether the last step has ended a round.
    pub(crate) is_after_wave: bool,
    /// Whether recorded moves get [their own pace](super::recorded).
    pub(crate) shows_moves: bool,
    /// The recorded deliveries that playback is about to make.
    recorded_wave: Option<TravellingWave>,
    /// Set during *Watch from the start*, even while that is paused.
    watching: Option<Watching>,
    pub(crate) task_moves: TaskMoves,
}

/// The result of one frame.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FrameResult {
    /// Whether an event ran, or the scene has changed without one.
    pub has_stepped: bool,
    pub notice: Option<Notice>,
}

impl PlaybackState {
    /// Whether playback continues until the user pauses it.
    #[must_use]
    pub const fn is_playing(&self) -> bool {
        matches!(self.drive, Drive::Playing)
    }

    /// Whether playback, a skip, a round, a glide or a timed pause is in progress, so that ticks are needed.
    #[must_use]
    pub const fn is_active(&self) -> bool {
        !matches!(self.drive, Drive::Paused)
    }

    /// The position to which the run is playing, if it has one.
    pub(crate) const fn destination(&self) -> Option<u64> {
        if let Drive::PlayingTo(destination) = &self.drive { Some(destination.position) } else { None }
    }

    pub(crate) const fn round(&self) -> Option<Round> {
        if let Drive::Round(round) = self.drive { Some(round) } else { None }
    }

    pub(crate) const fn play_round(&mut self, round: Round) {
        self.stop();
        self.drive = Drive::Round(round);
    }

    pub(crate) const fn glide(&self) -> Option<Glide> {
        if let Drive::Glide(glide) = self.drive { Some(glide) } else { None }
    }

    pub(crate) const fn play_glide(&mut self, glide: Glide) {
        self.stop();
        self.drive = Drive::Glide(glide);
    }

    /// The selected playback speed.
    #[must_use]
    pub const fn pace(&self) -> Pace {
        self.pace
    }

    pub(crate) const fn set_pace(&mut self, pace: Pace) {
        self.pace = pace;
    }

    /// Whether the narration should describe the last event even if it is routine.
    #[must_use]
    pub const fn is_single(&self) -> bool {
        matches!(self.last_press, LastPress::OneEvent)
    }

    /// Stops playback, a skip, a round or a glide.
    pub const fn stop(&mut self) {
        self.drive = Drive::Paused;
        self.follows_action = false;
        self.recorded_wave = None;
        self.callout_pauses.pause_position = None;
        self.speed_us_per_ms = 0.0;
        self.pause_left_ms = 0.0;
    }

    /// Pauses briefly after a user action, so that the user can look at the cluster before playback continues. A
    /// round or a glide does not continue.
    pub const fn pause_to_look(&mut self) {
        if matches!(self.drive, Drive::Round(_) | Drive::Glide(_)) {
            self.drive = Drive::Paused;
        }
        self.recorded_wave = None;
        self.pause_left_ms = ACTION_PAUSE_MS;
        self.speed_us_per_ms = 0.0;
        self.last_press = LastPress::Other;
    }

    /// Stays at the current moment for a time, and then stops.
    pub(crate) const fn wait(&mut self, duration_ms: f64) {
        self.stop();
        self.drive = Drive::Waiting;
        self.pause_left_ms = duration_ms;
    }

    /// Pauses briefly after the user's action, or long enough to read its [callout](crate::app::stage::callout) if it
    /// delivered a message. Decisions that were already shown get callouts again.
    pub(crate) fn pause_after_action(&mut self, session: &Session) {
        self.pause_to_look();
        if session.undo_position().is_some_and(|start| start + 1 == session.position()) {
            self.last_press = LastPress::OneAction(session.position());
        }
        self.end_watching();
        self.follows_action = self.is_playing();
        self.callout_pauses.shown_decisions.clear();
        if self.callout_pauses.is_enabled && self.is_active() {
            self.pause_for_callout(session);
        }
    }

    fn pause_for_callout(&mut self, session: &Session) {
        if let Some(duration_ms) = callout_reading_ms(session) {
            (self.callout_pauses.pause_position, self.pause_left_ms, self.speed_us_per_ms) =
                (Some(session.position()), duration_ms, 0.0);
        }
    }

    pub(crate) fn is_lingering_on_callout(&self, session: &Session) -> bool {
        self.callout_pauses.pause_position == Some(session.position())
    }

    /// Starts playback that continues until the user pauses it, replacing any other destination.
    pub const fn play(&mut self) {
        self.drive = Drive::Playing;
        self.pause_to_look();
    }

    /// Plays up to a moment that lies ahead, and [skips no result](super::watching).
    pub(crate) fn watch_until(&mut self, moment: ExactMoment) {
        self.play();
        self.drive = Drive::PlayingTo(Destination {
            position: moment.position,
            is_far: false,
            played_ms: 0.0,
            has_few_moves: true,
        });
        self.watching = Some(Watching::until(moment));
    }

    pub(crate) fn watched_moment(&self) -> Option<ExactMoment> {
        self.watching.as_ref().map(|watching| watching.moment)
    }

    pub(crate) fn end_watching(&mut self) {
        if self.watching.take().is_some() && matches!(self.drive, Drive::PlayingTo(_)) {
            self.stop();
        }
    }

    /// Whether each new headline gets time to be read.
    pub(crate) const fn rests_at_headlines(&self) -> bool {
        self.watching.is_some() && matches!(self.drive, Drive::PlayingTo(_)) && !self.is_fast()
    }

    /// Pauses long enough to read the headline on screen, if it is a new one.
    pub(crate) fn rest_at_headline(&mut self, session: &Session, side_headlines: Option<String>) {
        if let Some(headline) =
            self.watching.as_mut().and_then(|watching| watching.new_headline(session, side_headlines))
        {
            self.pause_left_ms = self.pause_left_ms.max(reading_ms(headline));
        }
    }

    /// The caption of the [routine write](super::routine_write) that is being watched.
    pub(crate) fn write_caption(&self) -> Option<&str> {
        self.watching.as_ref().filter(|_| self.rests_at_headlines())?.write_caption()
    }

    /// Whether a skip has stopped at this position.
    pub(crate) fn is_after_skip(&self, position: u64) -> bool {
        self.skip_end == Some(position)
    }

    pub(crate) fn travelling_wave(&self) -> TravellingWave {
        match self.round() {
            Some(round) => TravellingWave { progress: round.progress(), only_message: None },
            None => self.recorded_wave.unwrap_or_default(),
        }
    }

    /// Handles a playback command, and returns the notice to show, if any.
    pub fn update(&mut self, msg: PlaybackMsg, session: &mut Session) -> Option<Notice> {
        if matches!(
            msg,
            PlaybackMsg::Back { .. } | PlaybackMsg::GoTo(_) | PlaybackMsg::GoToStep(_) | PlaybackMsg::Last(_)
        ) {
            self.callout_pauses.shown_decisions.clear();
        }
        match msg {
            PlaybackMsg::PlayPause if self.is_active() => self.stop(),
            PlaybackMsg::PlayPause => self.play(),
            PlaybackMsg::Step { is_event } => return self.step(is_event, session),
            PlaybackMsg::Back { is_event } => {
                self.stop();
                self.last_press = LastPress::of_step(is_event);
                if self.task_moves.reverse(session) {
                    return None;
                }
                match self.viewer {
                    Some(node) => session.seek(previous_event_position(session, node)),
                    None if is_event => session.step_back(),
                    None if self.is_simple_sandbox => step_back_over_repeats(session),
                    None => step_back(session, /* is_simple_sandbox */ false),
                }
            }
            PlaybackMsg::GoTo(at_us) => {
                self.stop();
                self.last_press = LastPress::Other;
                session.seek_time(at_us);
            }
            PlaybackMsg::GoToStep(step) => {
                self.stop();
                self.last_press = LastPress::Other;
                session.seek(step.min(session.length()));
            }
            PlaybackMsg::PlayTo(step) => {
                self.play();
                self.drive = Drive::PlayingTo(Destination::new(session, step));
            }
            PlaybackMsg::Task => {
                self.stop();
                self.last_press = LastPress::OneEvent;
                session.step_task();
            }
            PlaybackMsg::Last(jump) => {
                self.stop();
                self.last_press = LastPress::Other;
                session.seek(session.last_before(jump).unwrap_or(0));
            }
            PlaybackMsg::Until(condition) => self.start_skip(Skip::new(Target::Condition(condition), session), session),
            PlaybackMsg::UntilRule(rule) => self.start_skip(Skip::new(Target::Rule(rule), session), session),
            PlaybackMsg::KeepWaiting => self.start_skip(self.last_skip?.with_doubled_limit(session), session),
            PlaybackMsg::Pace(pace) => self.pace = pace,
        }
        None
    }

    /// Runs a node's [tasks](super::next_task) up to the goal. Returns a notice if it does not come.
    pub(crate) fn run_tasks(&mut self, session: &mut Session, node: ReplicaId, goal: TaskGoal) -> Option<Notice> {
        self.stop();
        self.last_press = LastPress::OneEvent;
        let reason = self.task_moves.run(session, node, goal).err()?;
        Some(if session.is_full() { Notice::Full } else { Notice::Never(reason) })
    }

    /// Starts a skip, which can be undone like an action.
    fn start_skip(&mut self, skip: Skip, session: &mut Session) {
        self.stop();
        self.last_press = LastPress::Other;
        session.mark_place();
        self.last_skip = Some(skip);
        self.drive = Drive::Skip(skip);
    }

    /// Goes to the next change, or to the next event, at once. The view animates the difference afterwards.
    fn step(&mut self, is_single_event: bool, session: &mut Session) -> Option<Notice> {
        self.stop();
        self.last_press = LastPress::of_step(is_single_event);
        let has_stepped = if is_single_event && self.viewer.is_none() {
            // This also keeps the state before the event, so that the view can show what changed.
            session.step_and_look()
        } else {
            step_forward(session, self.viewer, self.is_simple_sandbox)
        };
        if has_stepped && !is_single_event && self.is_simple_sandbox {
            step_over_repeats(session);
        }
        (!has_stepped).then(|| if session.is_full() { Notice::Full } else { Notice::NothingLeft })
    }

    /// Advances playback by `elapsed_ms` of real time. `scene` is the scene on screen; `word_count` is the number of
    /// words in the narration.
    pub fn tick(&mut self, elapsed_ms: f64, session: &mut Session, scene: &Scene, word_count: usize) -> FrameResult {
        if let Drive::Skip(skip) = self.drive {
            return FrameResult { has_stepped: true, notice: self.continue_skip(skip, session) };
        }
        if let Drive::PlayingTo(destination) = &mut self.drive
            && self.callout_pauses.pause_position.is_none()
            && self.recorded_wave.is_none()
        {
            match &mut self.watching {
                Some(watching) => watching.pass_time((elapsed_ms - self.pause_left_ms).max(0.0), session),
                None => {
                    destination.played_ms += elapsed_ms;
                    destination.is_far |= destination.played_ms > FAST_FORWARD_AFTER_MS;
                }
            }
        }
        let mut result = FrameResult::default();
        let mut frame_left_ms = elapsed_ms.min(TICK_MAX_MS);
        let mut step_count = 0;
        // Spend the real time of this frame. Each pass waits out a pause, or advances the clock to the next event and
        // runs it.
        while frame_left_ms > 0.0 && matches!(self.drive, Drive::Playing | Drive::PlayingTo(_) | Drive::Waiting) {
            if self.pause_left_ms > 0.0 {
                let paused_ms = self.pause_left_ms.min(frame_left_ms);
                self.pause_left_ms -= paused_ms;
                frame_left_ms -= paused_ms;
                continue;
            }
            self.callout_pauses.pause_position = None;
            if self.drive == Drive::Waiting {
                self.stop();
                break;
            }
            let (now_us, due_us) = (session.playhead_us(), session.next_due_us());
            if due_us == NEVER || session.is_full() {
                self.stop();
                result.notice = Some(if session.is_full() { Notice::Full } else { Notice::NothingLeft });
                break;
            }
            // The event may have sent messages that need another speed, so the scene is rebuilt before time advances.
            if result.has_stepped && !self.is_fast() && due_us > now_us {
                break;
            }
            let target_speed = match self.viewer {
                _ if self.is_fast() => FAST_FORWARD_US_PER_MS,
                Some(_) => to_f64(session.base().protocol.longest_timeout_us()) / VIEWER_TIMEOUT_MS,
                None => adaptive_speed(session, scene),
            };
            self.approach_speed(target_speed, frame_left_ms);
            let redraw_us = self.redraw_us.filter(|&at_us| now_us < at_us && at_us < due_us);
            let gap_us = to_f64(redraw_us.unwrap_or(due_us).saturating_sub(now_us));
            let advance_us = frame_left_ms * self.speed_us_per_ms;
            // The frame ends before anything happens, so only the clock moves.
            if advance_us < gap_us {
                #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "less than a gap")]
                session.set_playhead(now_us + advance_us as u64);
                break;
            }
            if let Some(at_us) = redraw_us {
                session.set_playhead(at_us);
                result.has_stepped = true;
                break;
            }
            frame_left_ms -= gap_us / self.speed_us_per_ms.max(f64::MIN_POSITIVE);
            let recorded_move = self.next_recorded_move(session);
            if let Some(wave) = recorded_move.and_then(|recorded| recorded.wave) {
                session.set_playhead(due_us);
                if !self.recorded_wave.get_or_insert(wave).advance(std::mem::take(&mut frame_left_ms)) {
                    break;
                }
            }
            self.recorded_wave = None;
            result.has_stepped |= self.play_step(session, recorded_move, word_count);
            step_count += 1;
            // The headline is known only after the frame, and another step could replace it unseen.
            if step_count >= STEPS_PER_TICK || self.rests_at_headlines() {
                break;
            }
        }
        result
    }

    fn next_recorded_move(&self, session: &Session) -> Option<RecordedMove> {
        // One node cannot see the moves elsewhere, and a pause would betray them.
        if !self.shows_moves || self.pace == Pace::Fast || self.viewer.is_some() {
            return None;
        }
        let recorded = RecordedMove::next(session)?;
        let Drive::PlayingTo(destination) = self.drive else { return Some(recorded) };
        destination.has_few_moves.then(|| RecordedMove { end: recorded.end.min(destination.position), ..recorded })
    }

    /// Runs the next event or recorded move, and then stops or pauses if it calls for that. Returns false if nothing ran.
    fn play_step(&mut self, session: &mut Session, recorded_move: Option<RecordedMove>, word_count: usize) -> bool {
        let violations_before = session.sim().violations().len();
        let start = session.position();
        while recorded_move.is_some_and(|recorded| session.position() + 1 < recorded.end) && session.step() {}
        // The last message of a wave is no more important than the others.
        let watches_decisions = self.callout_pauses.is_enabled && !self.is_fast() && session.position() == start;
        let (has_stepped, decision) = if watches_decisions { Decision::step(session) } else { (session.step(), None) };
        if !has_stepped {
            return false;
        }
        let has_arrived =
            matches!(self.drive, Drive::PlayingTo(destination) if session.position() >= destination.position);
        // A safety violation stops playback, except towards a position, because a lesson's answer may come later.
        let stops_at_violation = session.sim().violations().len() > violations_before && self.is_playing();
        if has_arrived || stops_at_violation && self.viewer.is_none() {
            // Rebuild the state before the last event, so that the paused view can show what changed.
            session.look_back();
            self.stop();
            if let Some(watching) = self.watching.take_if(|watching| watching.moment.position == session.position()) {
                watching.moment.visit(session);
            }
            return true;
        }
        if let Some(watching) = &mut self.watching {
            watching.notice_steps(session, start);
        }
        if let Some(node) = self.viewer {
            self.pause_left_ms =
                if is_event_of(session.last_step(), node) && !self.is_fast() { VIEWER_PAUSE_MS } else { 0.0 };
        } else if decision
            .is_some_and(|decision| self.callout_pauses.record_if_new(&decision, session, self.is_simple_sandbox))
        {
            self.pause_for_callout(session);
        } else if !self.is_fast()
            && let Some(change) = change_at(session, session.begun(), session.last_step())
        {
            self.pause_at_change(change, word_count);
        }
        if let Some(recorded) = recorded_move {
            self.rest_after_move(recorded.rest_ms, word_count);
        }
        true
    }

    fn rest_after_move(&mut self, rest_ms: f64, word_count: usize) {
        let reading_ms = if self.pace == Pace::Reading { reading_ms_for_words(word_count) } else { 0.0 };
        self.pause_left_ms = self.pause_left_ms.max(rest_ms).max(reading_ms);
        self.speed_us_per_ms = 0.0;
        if let Drive::PlayingTo(destination) = &mut self.drive {
            destination.played_ms -= self.pause_left_ms;
        }
    }

    /// Runs one frame of a skip. Returns a notice if the skip has failed.
    fn continue_skip(&mut self, skip: Skip, session: &mut Session) -> Option<Notice> {
        // A failed skip returns to its start by undoing its own entry, `Edit::Bookmark`. If the user has made another
        // edit meanwhile, start again from here, so that this edit is not undone instead.
        if !matches!(session.to_undo(), Some(Edit::Bookmark)) {
            self.start_skip(Skip::new(skip.target, session), session);
            return None;
        }
        let failure = skip.run_frame(session).break_value()?;
        self.stop();
        self.skip_end = failure.is_none().then(|| session.position());
        failure
    }

    const fn is_fast(&self) -> bool {
        let is_far = match (self.drive, &self.watching) {
            (Drive::PlayingTo(_), Some(watching)) => watching.is_hurrying,
            (Drive::PlayingTo(destination), None) => destination.is_far,
            _ => false,
        };
        matches!(self.pace, Pace::Fast) || is_far && !self.forbids_fast_forward
    }

    /// Starts the automatic pause at a change.
    fn pause_at_change(&mut self, change: Change, word_count: usize) {
        self.pause_left_ms = change_pause_ms(change);
        if self.pause_left_ms > 0.0 {
            self.speed_us_per_ms = 0.0;
        }
        if self.pace == Pace::Reading && self.pause_left_ms > 0.0 {
            self.pause_left_ms = self.pause_left_ms.max(reading_ms_for_words(word_count));
        }
    }

    /// Approaches `target_speed`. Playback slows down immediately, but accelerates gradually.
    fn approach_speed(&mut self, target_speed: f64, frame_left_ms: f64) {
        let fraction = 1.0 - (-frame_left_ms / SPEED_UP_MS).exp();
        self.speed_us_per_ms =
            target_speed.min(self.speed_us_per_ms + (target_speed - self.speed_us_per_ms) * fraction);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::app::stage::cluster::view::scene::scene;

    /// Plays in frames of 16 ms until a condition holds. Returns the real time that this took, in milliseconds.
    fn play(playback: &mut PlaybackState, session: &mut Session, is_done: impl Fn(&Session) -> bool) -> f64 {
        let mut elapsed_ms = 0.0;
        while !is_done(session) {
            assert!(elapsed_ms < 60_000.0, "nothing came of it in a minute");
            let drawn_scene = scene(session);
            playback.tick(16.0, session, &drawn_scene, 10);
            elapsed_ms += 16.0;
        }
        elapsed_ms
    }

    #[test]
    fn the_first_election_can_be_followed() {
        let (mut playback, mut session) = (PlaybackState::default(), Session::newcomer());
        playback.update(PlaybackMsg::PlayPause, &mut session);
        let first_request_ms = play(&mut playback, &mut session, |session| session.sim().flights().next().is_some());
        assert!((1_000.0..4_000.0).contains(&first_request_ms), "somebody asks after {first_request_ms} ms");
        let election_ms = play(&mut playback, &mut session, |session| session.leader().is_some());
        assert!((1_800.0..8_000.0).contains(&election_ms), "and is elected {election_ms} ms later");
    }

    #[test]
    fn back_retraces_the_positions_of_step() {
        let (mut playback, mut session) = (PlaybackState::default(), Session::newcomer());
        let mut positions = vec![session.position()];
        for _ in 0..12 {
            playback.update(PlaybackMsg::Step { is_event: false }, &mut session);
            let drawn_scene = scene(&session);
            while playback.is_active() {
                playback.tick(50.0, &mut session, &drawn_scene, 10);
            }
            assert!(session.position() > positions[positions.len() - 1]);
            positions.push(session.position());
        }
        while let Some(position) = positions.pop() {
            assert_eq!(session.position(), position);
            playback.update(PlaybackMsg::Back { is_event: false }, &mut session);
        }
        assert_eq!(session.position(), 0);
    }

    #[test]
    fn ten_presses_are_ten_events_without_waiting() {
        let (mut playback, mut session) = (PlaybackState::default(), Session::newcomer());
        for _ in 0..10 {
            playback.update(PlaybackMsg::Step { is_event: true }, &mut session);
        }
        assert_eq!((session.position(), playback.is_active()), (10, false));
    }
}
