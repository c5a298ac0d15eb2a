//! Moves through the chapters of the open lesson, whose progress is a [`Course`], and brings the run to the moment that
//! each chapter describes.
//!
//! A chapter passes through the phases of [`Stage`]: its text and question are shown (`Told`), the student has
//! responded (`Guessed`), and the answer is revealed (`Shown`). Its text may appear one
//! [beat](crate::lesson::beat::Beat) at a time: a sentence that is tied to a moment of the run. The beats before the
//! question form one *passage*, and those of the answer another.

use super::RunControl;
use crate::app::stage::cluster::model::actions::Selected;
use crate::app::stage::playback::model::player::PlaybackMsg;
use crate::app::stage::run::model::comparison::ComparedRun;
use crate::app::stage::run::model::lesson_player::{LessonMsg, LessonPlayer};
use crate::app::stage::run::model::rhythm::Pacing;
use crate::explain::entry_on;
use crate::lesson::{Course, Lesson, LessonStart, Stage, StudentResponse};
use crate::report::rpc::carried_entries;
use crate::text::Notice;

impl RunControl<'_> {
    /// Starts a lesson without its stored progress.
    pub(crate) fn begin_lesson(&mut self, lesson: &Lesson, start: LessonStart) {
        self.view_state.close();
        let course = Course::new(lesson, start);
        *self.notice = course.is_none().then_some(Notice::NoLesson);
        if let Some(course) = course {
            self.lesson_player.start(course);
            self.reset_pacing();
            self.seek_to_chapter();
            self.start_passage();
        }
    }

    pub(crate) fn update_lesson(&mut self, msg: LessonMsg) {
        *self.notice = None;
        // *Play* lasts through questions, and ends when the reader turns to a sentence by hand.
        let is_paging = matches!(msg, LessonMsg::Back) || matches!(msg, LessonMsg::Next) && self.context().is_reading();
        if is_paging || self.lesson_player.pacing == Pacing::PlayingToFigure {
            self.lesson_player.pacing = Pacing::Waiting;
        }
        self.view_state.close();
        match msg {
            LessonMsg::Missing => *self.notice = Some(Notice::NoLesson),
            // A key or a link can ask for a solution that the card does not offer yet.
            LessonMsg::Guess(_) if self.lesson_player.course().is_some_and(Course::withholds_solution) => {}
            LessonMsg::Guess(response) => {
                let Some(course) = &mut self.lesson_player.course else { return };
                course.guess(response);
                self.lesson_player.beat_index = None;
                // When a class votes, the answer stays hidden until the lecturer reveals it. But a choice that has a
                // run of its own (a trial) plays at once.
                if course.trial().is_some() || !course.waits_for_class() {
                    self.play_to_chapter();
                }
            }
            LessonMsg::Next if self.context().is_reading() => self.go_to_next_beat(),
            LessonMsg::Next if let Some(position) = self.context().result_position() => self.skip_to_result(position),
            // A goal that a shared link has set is a single task, with no chapter after it.
            LessonMsg::Next if self.lesson_player.course().is_some_and(Course::is_standalone_goal) => {
                self.leave_for_sandbox();
            }
            LessonMsg::Next if self.lesson_player.course().is_some_and(Course::is_open_ended) => {
                self.go_to_next_chapter();
            }
            // The chapter has not been read yet: skip the animation, not the chapter.
            LessonMsg::Next if self.playback.is_active() && self.is_before_chapter() => self.seek_to_chapter(),
            LessonMsg::Next => {
                let Some(course) = &mut self.lesson_player.course else { return };
                if course.can_reveal() {
                    // Skipping a question shows its answer.
                    self.update_lesson(LessonMsg::Guess(StudentResponse::ShowMe));
                } else if matches!(course.stage(), Stage::Guessed(_)) {
                    // The first request plays towards the answer, and a second one skips to it.
                    let is_playing = self.playback.is_active();
                    self.show_chapter(/* is_animated */ !is_playing);
                } else if course.needs_another_choice() {
                    self.update_lesson(LessonMsg::Back);
                } else if course.go_on() {
                    self.play_to_chapter();
                } else if course.walkthrough().is_some() {
                    self.leave_for_sandbox();
                } else {
                    self.leave_for_sandbox();
                    *self.notice = Some(Notice::LessonOver);
                    self.playback.play();
                }
            }
            LessonMsg::Back => self.go_back(),
            LessonMsg::Answer(choice) => self.answer_question(choice),
            LessonMsg::Leave => self.leave_for_sandbox(),
            LessonMsg::Resume => {
                self.lesson_player.course = self.lesson_player.paused_course.take();
                (self.lesson_player.is_run_replaced, self.lesson_player.entered_step) = (false, None);
                // Beats that were interrupted start again.
                self.show_chapter(self.lesson_player.beat_index.is_some());
            }
        }
    }

    /// Returns to the previous beat, question or chapter.
    fn go_back(&mut self) {
        if self.go_to_previous_beat() || self.is_at_very_first_beat() {
            return self.playback.stop();
        }
        if let Some(course) = &mut self.lesson_player.course {
            course.go_back();
        }
        self.seek_to_chapter();
    }

    pub(super) fn go_to_next_chapter(&mut self) {
        self.go_to_chapter(self.lesson_player.course().map(Course::place).map_or(0, |(index, _count)| index + 1));
    }

    /// Starts the chapter with this index, or leaves the lesson if there is none.
    pub(crate) fn go_to_chapter(&mut self, index: usize) {
        let Some(course) = self.lesson_player.course_mut() else { return };
        let (_, chapter_count) = course.place();
        // A walkthrough can end with the chapter that is skipped.
        if index >= chapter_count {
            return self.update_lesson(LessonMsg::Leave);
        }
        course.go_to(index);
        self.play_to_chapter();
    }

    /// Opens the further question or exercise that follows the chapter's answer, if it has one.
    pub(crate) fn start_follow_up(&mut self) {
        if self.lesson_player.course_mut().is_some_and(Course::enter_follow_up) {
            self.play_to_chapter();
        }
    }

    fn is_at_very_first_beat(&self) -> bool {
        self.lesson_player.unfinished_passage().is_some_and(|passage| !passage.is_answer)
            && self.lesson_player.course().is_some_and(|course| course.chapter_index() == 0)
    }

    /// The answer that the student gives by selecting something in the picture, if the question can be answered that
    /// way.
    fn response_for(&self, selection: Selected) -> Option<StudentResponse> {
        if self.lesson_player.unfinished_passage().is_some() {
            return None;
        }
        let (course, sim) = (self.lesson_player.course()?, self.runs.session()?.sim());
        match selection {
            Selected::Node(id) => course.response_for_node(id),
            Selected::EntryOn(id, offset) => entry_on(sim, id, offset)
                .and_then(|entry| course.response_for_entry(sim, offset, entry.epoch))
                .or_else(|| course.response_for_node(id)),
            Selected::Message(flight_name) => {
                let (flight_key, flight) = sim.flights().find(|(flight_key, _)| {
                    (flight_key.from, flight_key.to, flight_key.number, flight_key.is_copy) == flight_name
                })?;
                let records = carried_entries(&flight.message, flight_key.from)?;
                let mut entries = (records.base()..).zip(records.entries());
                entries.find_map(|(offset, entry)| course.response_for_entry(sim, offset, entry.epoch))
            }
            _ => None,
        }
    }

    /// Answers the open question with a selected node, entry or message. Returns false if that is not an answer.
    pub(crate) fn answer_by_selecting(&mut self, selection: Selected) -> bool {
        // Some questions ask for a group of nodes, such as a majority. Each click then adds or removes one.
        if let Selected::Node(id) | Selected::EntryOn(id, _) = selection
            && self.lesson_player.course_mut().is_some_and(|course| course.toggle_node(id))
        {
            self.play_to_chapter();
            return true;
        }
        self.response_for(selection).map(|response| self.update_lesson(LessonMsg::Guess(response))).is_some()
    }

    /// Whether the lesson's run has yet to reach the current chapter or its answer. It is false once the student
    /// controls the run, which an empty `run_link` indicates.
    fn is_before_chapter(&self) -> bool {
        let session_and_course = self.runs.session().zip(self.lesson_player.course());
        !self.lesson_player.run_link.is_empty()
            && session_and_course.is_some_and(|(session, course)| session.position() < course.target_position(session))
    }

    /// Handles *Play* in a lesson. It plays the sentences, or on to the moment at which the run was heading when it was
    /// paused. If the run is there, it goes to the next chapter.
    pub(crate) fn play_lesson(&mut self) {
        if self.context().is_reading() {
            self.play_beats();
        } else if self.context().success_position_ahead().is_some() {
            self.play_to_success();
        } else if self.is_before_chapter() {
            *self.notice = None;
            self.play_to_chapter();
        } else {
            self.update_lesson(LessonMsg::Next);
        }
    }

    /// Leaves the lesson, and discards the actions that it would have performed next.
    fn leave_for_sandbox(&mut self) {
        self.compared_run.take_if(|compared_run| compared_run.is_from_lesson());
        self.lesson_player.leave();
        if let Some(session) = self.runs.session_mut() {
            session.forget_ahead();
        }
    }

    /// Plays to the moment of the current chapter or of its answer, through any beats.
    pub(crate) fn play_to_chapter(&mut self) {
        self.show_chapter(/* is_animated */ true);
    }

    /// Jumps to that moment, past any beats.
    pub(crate) fn seek_to_chapter(&mut self) {
        self.show_chapter(/* is_animated */ false);
    }

    /// Plays on from one beat of the chapter's current passage.
    pub(crate) fn resume_at_beat(&mut self, index: usize) {
        self.play_to_chapter();
        if let Some(beat) = self.lesson_player.unfinished_passage().and_then(|passage| passage.beats.get(index)) {
            self.seek(beat.position);
            self.play_beat(index);
        }
    }

    /// Loads the current chapter's run if necessary. Plays to its moment if `is_animated`, and otherwise jumps there.
    pub(crate) fn show_chapter(&mut self, is_animated: bool) {
        self.lesson_player.beat_index = None;
        self.enter_included_lesson();
        let Some(course) = &mut self.lesson_player.course else { return };
        // A chapter about overlapping majorities builds its run from the nodes that the student has selected.
        course.prepare_majorities();
        if course.attempt().is_some() {
            self.show_chapter_viewpoint();
            return self.show_challenge(is_animated);
        }
        let run_link = course.run().to_owned();
        if let Some(step) = course.walkthrough_step().cloned() {
            self.lesson_player.run_link = run_link;
            if !self.load_step(&step, is_animated) {
                return;
            }
        } else if run_link != self.lesson_player.run_link {
            // This chapter uses a different run from the one on screen. It opens where the chapter begins.
            let Some(session) = course.open() else {
                *self.lesson_player = LessonPlayer::default();
                *self.notice = Some(Notice::NoLesson);
                return;
            };
            self.runs.visit(session);
            self.lesson_player.run_link = run_link;
            *self.compared_run = None;
        }
        self.show_chapter_viewpoint();
        if is_animated && self.start_passage() {
            return;
        }
        // The narration during playback would be true of only one of two runs that are shown side by side.
        let has_two_runs = self.compared_run.as_ref().is_some_and(ComparedRun::is_from_lesson);
        self.go_to_chapter_position(is_animated && !has_two_runs);
    }

    /// Plays or jumps to the position of the chapter or of its answer, within the run that is loaded.
    pub(super) fn go_to_chapter_position(&mut self, is_animated: bool) {
        let Some((session, course)) = self.runs.session_mut().zip(self.lesson_player.course()) else { return };
        let position = course.target_position(session);
        if is_animated && position > session.position() {
            self.playback.update(PlaybackMsg::PlayTo(position), session);
            return;
        }
        self.seek(position);
        if let Some(session) = self.runs.session_mut() {
            self.lesson_player.arrive(session);
        }
    }

    /// Stops at a position of the lesson's run, even if it has not been played that far.
    pub(super) fn seek(&mut self, position: u64) {
        let Some(session) = self.runs.session_mut() else { return };
        while session.position() < position && session.step() {}
        self.playback.update(PlaybackMsg::GoToStep(position), session);
    }
}
