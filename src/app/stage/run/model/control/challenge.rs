//! Controls a lesson's [challenge](crate::lesson::challenge::Challenge), in which the student tries to reach a goal by
//! acting on the run. It is played in *turns*: the run plays for a moment after each action, and then waits for the
//! next.

use super::RunControl;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::lesson_player::ChallengeMsg;
use crate::lesson::Stage;
use crate::lesson::challenge::Attempt;
use crate::session::Session;
use crate::text::Notice;

/// The value of `LessonPlayer::run_link` while the solution is shown, which has no link of its own.
const SOLUTION_LINK: &str = "solution";

impl RunControl<'_> {
    /// Moves the clock forward to the challenge's start time. This is needed after stepping back, which leaves the
    /// clock at the last event before that time.
    pub(crate) fn skip_to_challenge_start(&mut self) {
        let start_us = self.context().challenge_attempt().map_or(0, |attempt| attempt.challenge.start_us());
        if let Some(session) = self.runs.session_mut().filter(|session| session.playhead_us() < start_us) {
            session.set_playhead(start_us);
        }
    }

    /// Shows a hint, or restarts the challenge or task.
    pub(crate) fn update_challenge(&mut self, msg: ChallengeMsg) {
        let Some(course) = self.lesson_player.course_mut() else { return };
        // A plain task, which is not a challenge, has no `Attempt`. It restarts by returning to its chapter.
        if msg == ChallengeMsg::Retry && course.has_task() && course.attempt().is_none() {
            *self.notice = None;
            self.view_state.close();
            return self.seek_to_chapter();
        }
        let hint_count = course.notes().challenge.hints.len();
        // `Stage::Told` means that the challenge is open. If it is solved or its solution is shown, reopen it.
        if msg != ChallengeMsg::Hint && course.attempt().is_some() && course.stage() != Stage::Told {
            course.go_back();
        }
        let Some(attempt) = course.attempt_mut() else { return };
        match msg {
            ChallengeMsg::Hint => return attempt.show_next_hint(hint_count),
            ChallengeMsg::Retry => attempt.retry(),
            ChallengeMsg::ChooseSetting(setting_index) => attempt.choose_setting(setting_index),
        }
        *self.notice = None;
        self.view_state.close();
        self.lesson_player.beat_index = None;
        self.show_challenge(/* is_animated */ false);
        if matches!(msg, ChallengeMsg::ChooseSetting(_)) {
            self.runs.mark_attempt();
            self.play_turn();
        }
    }

    /// Plays the run until the end of the turn. Outside a challenge, it plays until the user pauses it.
    pub(crate) fn play_turn(&mut self) {
        let attempt = self.context().challenge_attempt();
        let turn_end = attempt.zip(self.runs.session()).map(|(attempt, session)| attempt.turn_end(session));
        match (turn_end, self.runs.session_mut()) {
            (Some(turn_end), Some(session)) if turn_end > session.position() => {
                self.playback.update(PlaybackMsg::PlayTo(turn_end), session);
            }
            (Some(_), _) => self.playback.stop(),
            (None, _) => self.playback.play(),
        }
    }

    /// Loads the start of an open challenge, or else its solution. With `is_animated`, the run plays through the
    /// introduction or the solution; otherwise it jumps to the end of it.
    pub(super) fn show_challenge(&mut self, is_animated: bool) {
        let Some(course) = self.lesson_player.course.as_mut() else { return };
        course.prepare_challenge();
        let is_open = course.is_open();
        let Some(attempt) = course.attempt_mut() else { return };
        if is_open || self.lesson_player.run_link != SOLUTION_LINK {
            // A setting is one of the protocol configurations that a challenge offers. The student's choice is kept
            // only while the challenge is open.
            attempt.restart_with(if is_open { attempt.setting_index } else { 0 });
            let Some(session) = (if is_open { attempt.start() } else { attempt.solution() }) else {
                return *self.notice = Some(Notice::NoLesson);
            };
            self.runs.visit(session);
            self.lesson_player.run_link = if is_open { String::new() } else { SOLUTION_LINK.to_owned() };
            (*self.compared_run, *self.schedule_at_us) = (None, None);
            self.toolbar.cancel();
            self.playback.stop();
        }
        // A beat is a sentence tied to a moment of the run. If the chapter has any, they drive the playback.
        let has_beats = is_animated && self.start_passage();
        if !is_open && !has_beats {
            self.go_to_chapter_position(is_animated);
        }
    }

    /// Reopens the challenge at its start, without hints.
    pub fn reset_challenge(&mut self) {
        let Some(course) = self.lesson_player.course_mut().filter(|course| course.attempt().is_some()) else { return };
        if course.stage() != Stage::Told {
            course.go_back();
        }
        if let Some(attempt) = course.attempt_mut() {
            (attempt.hint_number, attempt.setting_index) = (0, 0);
        }
        self.show_challenge(/* is_animated */ false);
    }

    /// Resumes a saved attempt at the current task or challenge.
    pub fn continue_attempt(&mut self, session: Session) {
        if let Some(course) = self.lesson_player.course_mut() {
            course.adopt_attempt(&session);
        }
        self.runs.resume_attempt(session);
        self.lesson_player.run_link.clear();
        if self.lesson_player.beat_index.take().is_some() {
            self.playback.stop();
        }
    }

    /// Takes a step in an open challenge, but none that uses up much of its time.
    pub(super) fn step_in_challenge(&mut self, msg: PlaybackMsg) {
        let Some((attempt, session)) = self.context().challenge_attempt().zip(self.runs.session()) else { return };
        let (end_us, had_future) = (attempt.step_end_us(session), session.has_future());
        let is_limited = end_us <= attempt.challenge.deadline_us();
        let Some(session) = self.runs.session_mut() else { return };
        *self.notice = self.playback.update(msg, session);
        if is_limited && session.playhead_us() > end_us {
            session.seek_time(end_us);
            if !had_future {
                session.forget_ahead();
            }
        }
    }

    /// Goes to the result of a winning move that is still playing, so that it counts although the student leaves.
    pub(crate) fn settle_challenge(&mut self) -> bool {
        let attempt = self.context().challenge_attempt().zip(self.runs.session());
        let is_begun = attempt.is_some_and(|(attempt, session)| attempt.is_begun(session));
        let position = if is_begun { self.context().solving_position() } else { None };
        position.inspect(|&position| self.skip_to_result(position)).is_some()
    }

    /// Stops playback, unless the picture has yet to show the student's success.
    pub(super) fn play_to_success(&mut self) {
        self.playback.stop();
        if let Some((position, session)) = self.context().success_position_ahead().zip(self.runs.session_mut()) {
            self.playback.update(PlaybackMsg::PlayTo(position), session);
        }
    }

    /// Jumps to the position at which the student's move has its result, and on to where the picture shows a success.
    pub(super) fn skip_to_result(&mut self, position: u64) {
        self.seek(position);
        self.check_attempt();
        if let Some(position) = self.context().success_position_ahead() {
            self.seek(position);
        }
    }

    /// Checks whether the student has just solved or failed the task, and stops playback if so. If a node's decision
    /// defeated the attempt, it goes to that event.
    pub fn check_attempt(&mut self) {
        let is_solved = self.runs.session().is_some_and(|session| self.lesson_player.watch(session));
        if is_solved {
            self.play_to_success();
        }
        let is_paused = !self.playback.is_active();
        let course_and_session = self.lesson_player.course_mut().zip(self.runs.session());
        if course_and_session.is_some_and(|(course, session)| course.evaluate_challenge(session, is_paused)) {
            self.play_to_success();
            if let Some(position) = self.context().challenge_attempt().and_then(Attempt::obstacle_position) {
                self.seek(position);
            }
        }
    }
}
