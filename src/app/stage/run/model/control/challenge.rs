//! Plays the challenge of a lesson in turns: the run plays for a moment after each action, and then waits for the next.

use crate::app::Page;
use crate::app::common::view::wording;
use crate::app::stage::playback::model::player::TimeMsg;
use crate::label;
use crate::lesson::Stage;
use crate::lesson::challenge::{Attempt, Outcome, Tool};
use crate::lesson::unit::ChallengeWords;
use crate::session::Session;
use crate::sim::Action;
use crate::text::Notice;

/// What `School::run` holds while the solution is on the page.
const SOLUTION: &str = "solution";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChallengeMsg {
    /// Shows the next hint, or hides the last one.
    Hint,
    /// Starts again with another seed.
    Retry,
    /// Starts again with this setting.
    Choose(usize),
}

fn tool_name(tool: Tool) -> String {
    label!(match tool {
        Tool::Crash => "action-crash",
        Tool::Restart => "action-restart",
        Tool::Wipe => "action-restart-with-an-empty-disk",
        Tool::Timeout => "action-force-timeout",
        Tool::Partition => "challenge-partition",
        Tool::Write => "action-write",
        Tool::Read => "action-read",
        Tool::Messages => "challenge-messages",
        Tool::Transfer => "action-transfer-leadership",
        Tool::Voters => "challenge-voters",
        Tool::Snapshot => "details-take-a-snapshot",
        Tool::Shutdown => "details-shut-down",
        Tool::Resume => "action-resume",
        Tool::Clock => "details-clock-rate",
        Tool::Durations => "disks-set-durations",
        Tool::SyncInterval => "disks-sync-interval",
        Tool::Backup => "disks-back-up",
    })
}

/// The allowed actions, and what is left of the actions and the time.
pub fn limits(attempt: &Attempt, session: &Session) -> String {
    let challenge = &attempt.challenge;
    let left_us = challenge.deadline_us().saturating_sub(session.playhead_us().max(challenge.start_us()));
    let seconds = left_us.div_ceil(1_000_000).to_string();
    let left = match challenge.actions_left(session) {
        Some(count) => label!("challenge-actions-left", count = count, seconds = seconds),
        None => label!("challenge-time-left", seconds = seconds),
    };
    let tools = challenge.tools.iter().copied().map(tool_name);
    match tools.reduce(|list, next| label!("name-list", list = list, next = next)) {
        Some(tools) => label!("challenge-allowed", tools = tools, left = left),
        None => left,
    }
}

/// Why the goal can no longer be reached.
pub fn failure(outcome: Outcome, words: &ChallengeWords, session: &Session) -> String {
    match outcome {
        Outcome::Solved => String::new(),
        Outcome::OutOfTime => label!("challenge-out-of-time"),
        Outcome::OutOfActions => label!("challenge-out-of-actions"),
        Outcome::Forbidden => label!("challenge-forbidden"),
        Outcome::Violation => (session.sim().violations().first())
            .map(|violation| wording::plain(session, &wording::violation(session, violation)))
            .unwrap_or_default(),
        Outcome::Failed(index) => words.failures.get(index).cloned().unwrap_or_default(),
    }
}

impl Page {
    /// The attempt at a challenge that is still open.
    pub(crate) fn attempt(&self) -> Option<&Attempt> {
        self.school.course().filter(|course| course.is_open())?.attempt()
    }

    /// Whether an open challenge, if there is one, allows any of these kinds of action.
    pub(crate) fn allows_any(&self, tools: &[Tool]) -> bool {
        self.attempt().is_none_or(|attempt| tools.iter().any(|tool| attempt.challenge.tools.contains(tool)))
    }

    /// Why the open challenge rejects these actions now.
    pub(crate) fn challenge_refusal(&self, actions: &[Action]) -> Option<String> {
        let (attempt, session) = self.attempt().zip(self.session())?;
        let challenge = &attempt.challenge;
        Some(if self.later_us.is_some() || !actions.iter().all(|&action| challenge.allows(action)) {
            label!("challenge-not-allowed")
        } else if attempt.failure().is_some() || challenge.actions_left(session) == Some(0) {
            label!("challenge-is-over")
        } else if session.playhead_us() < challenge.start_us() && session.next_due_us() <= challenge.start_us() {
            label!("challenge-before-start")
        } else {
            return None;
        })
    }

    /// Stepping back to the start of a challenge leaves the playhead at the last event before it.
    pub(crate) fn skip_to_challenge_start(&mut self) {
        let start_us = self.attempt().map_or(0, |attempt| attempt.challenge.start_us());
        if let Some(session) = self.runs.session_mut().filter(|session| session.playhead_us() < start_us) {
            session.set_playhead(start_us);
        }
    }

    pub(crate) fn update_challenge(&mut self, msg: ChallengeMsg) {
        let Some(course) = self.school.course_mut() else { return };
        let hints = course.notes().challenge.hints.len();
        if msg != ChallengeMsg::Hint && course.attempt().is_some() && course.stage() != Stage::Told {
            course.go_back();
        }
        let Some(attempt) = course.attempt_mut() else { return };
        match msg {
            ChallengeMsg::Hint => return attempt.hint = (attempt.hint + 1) % (hints + 1),
            ChallengeMsg::Retry => attempt.retry(),
            ChallengeMsg::Choose(setting) => attempt.choose(setting),
        }
        self.notice = None;
        self.look.close();
        self.show_challenge(false);
        if matches!(msg, ChallengeMsg::Choose(_)) {
            self.play_turn();
        }
    }

    /// Plays the effect of an action. Outside a challenge, playback has no end.
    pub(crate) fn play_turn(&mut self) {
        let end = self.attempt().zip(self.session()).map(|(attempt, session)| attempt.turn_end(session));
        match (end, self.runs.session_mut()) {
            (Some(end), Some(session)) if end > session.position() => {
                self.time.update(TimeMsg::PlayTo(end), session);
            }
            (Some(_), _) => self.time.stop(),
            (None, _) => self.time.play(),
        }
    }

    /// Shows the start of an open challenge, or else its solution.
    pub(super) fn show_challenge(&mut self, plays: bool) {
        let Some(course) = self.school.course.as_mut() else { return };
        let is_open = course.is_open();
        let Some(attempt) = course.attempt_mut() else { return };
        if is_open || self.school.run != SOLUTION {
            attempt.choose(if is_open { attempt.setting } else { 0 });
            let Some(session) = (if is_open { attempt.start() } else { attempt.solution() }) else {
                return self.notice = Some(Notice::NoLesson);
            };
            self.runs.visit(session);
            self.school.run = if is_open { String::new() } else { SOLUTION.to_owned() };
            (self.beside, self.later_us) = (None, None);
            self.toolbar.cancel();
            self.time.stop();
        }
        if !is_open {
            self.go_to_target(plays);
        }
    }

    /// Stops playback when the attempt ends.
    pub(crate) fn watch_challenge(&mut self) {
        let is_paused = !self.time.is_going();
        let both = self.school.course_mut().zip(self.runs.session());
        if both.is_some_and(|(course, session)| course.watch_challenge(session, is_paused)) {
            self.time.stop();
        }
    }
}
