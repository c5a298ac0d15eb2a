//! Moves through the chapters of the open lesson, whose progress is a [`Course`], and brings the run to the moment that
//! each chapter describes.
//!
//! A chapter passes through the phases of [`Stage`]: its text and question are shown (`Told`), the student has
//! responded (`Guessed`), and the answer is revealed (`Shown`). Its text may appear one
//! [beat](crate::lesson::beat::Beat) at a time.

use super::RunControl;
use crate::app::common::view::rpc::carried_entries;
use crate::app::stage::cluster::model::actions::Selected;
use crate::app::stage::playback::model::player::TimeMsg;
use crate::app::stage::run::model::comparison::ComparedRun;
use crate::app::stage::run::model::course::{LessonMsg, LessonPlayer};
use crate::explain::entry_on;
use crate::lesson::unit::Unit;
use crate::lesson::{Course, LessonStart, Stage, StudentResponse};
use crate::text::Notice;

impl RunControl<'_> {
    /// Starts a lesson without its stored progress.
    pub(crate) fn begin_unit(&mut self, unit: Unit, start: LessonStart) {
        self.look.close();
        let course = Course::of_unit(unit, start);
        *self.notice = course.is_none().then_some(Notice::NoLesson);
        if let Some(course) = course {
            self.school.start(course);
            self.seek_to_chapter();
            self.start_passage();
        }
    }

    pub(crate) fn update_lesson(&mut self, msg: LessonMsg) {
        (*self.notice, self.school.is_playing_figure) = (None, false);
        self.look.close();
        match msg {
            LessonMsg::Begin(files, start) => self.begin_unit((*files).into(), start),
            LessonMsg::Missing => *self.notice = Some(Notice::NoLesson),
            LessonMsg::Guess(guess) => {
                let Some(course) = &mut self.school.course else { return };
                course.guess(guess);
                self.school.beat = None;
                if course.trial().is_some() || !course.waits_for_class() {
                    self.play_to_chapter();
                }
            }
            LessonMsg::Next if self.school.unfinished_passage().is_some() => self.next_beat(),
            LessonMsg::Next if self.school.course().is_some_and(Course::is_goal) => self.play_freely(),
            LessonMsg::Next if self.school.course().is_some_and(Course::is_open_ended) => self.go_to_next_chapter(),
            // The chapter has not been read yet: skip the animation, not the chapter.
            LessonMsg::Next if self.time.is_going() && self.is_before_chapter() => self.seek_to_chapter(),
            LessonMsg::Next => {
                let Some(course) = &mut self.school.course else { return };
                if course.can_reveal() {
                    // Skipping a question shows its answer.
                    self.update_lesson(LessonMsg::Guess(StudentResponse::ShowMe));
                } else if matches!(course.stage(), Stage::Guessed(_)) {
                    // The first request plays towards the answer, and a second one skips to it.
                    let is_under_way = self.time.is_going();
                    self.show_chapter(!is_under_way);
                } else if course.needs_another_choice() {
                    self.update_lesson(LessonMsg::Back);
                } else if course.go_on() {
                    self.play_to_chapter();
                } else if course.walkthrough().is_some() {
                    self.play_freely();
                } else {
                    self.play_freely();
                    *self.notice = Some(Notice::LessonOver);
                    self.time.play();
                }
            }
            LessonMsg::Back => {
                if self.previous_beat() || self.is_at_very_first_beat() {
                    return self.time.stop();
                }
                if let Some(course) = &mut self.school.course {
                    course.go_back();
                }
                self.seek_to_chapter();
            }
            LessonMsg::Answer(answer) => {
                self.school.answer = answer;
                self.play_to_ending();
            }
            LessonMsg::Leave => self.play_freely(),
            LessonMsg::Resume => {
                self.school.course = self.school.left.take();
                (self.school.is_away, self.school.part) = (false, None);
                // Beats that were interrupted start again.
                self.show_chapter(self.school.beat.is_some());
            }
        }
    }

    pub(super) fn go_to_next_chapter(&mut self) {
        self.go_to_chapter(self.school.course().map(Course::place).map_or(0, |(index, _count)| index + 1));
    }

    /// Starts the chapter with this index, or leaves the lesson if there is none.
    pub(crate) fn go_to_chapter(&mut self, index: usize) {
        let Some(course) = self.school.course_mut() else { return };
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
        if self.school.course_mut().is_some_and(Course::enter_follow_up) {
            self.play_to_chapter();
        }
    }

    fn is_at_very_first_beat(&self) -> bool {
        self.school.unfinished_passage().is_some_and(|passage| !passage.is_answer)
            && self.school.course().is_some_and(|course| course.chapter_index() == 0)
    }

    /// The answer that the student gives by selecting something in the picture, if the question can be answered that
    /// way.
    fn guess_for(&self, chosen: Selected) -> Option<StudentResponse> {
        if self.school.unfinished_passage().is_some() {
            return None;
        }
        let (course, sim) = (self.school.course()?, self.runs.session()?.sim());
        match chosen {
            Selected::Node(id) => course.guess_for_node(id),
            Selected::EntryOn(id, offset) => entry_on(sim, id, offset)
                .and_then(|entry| course.guess_for_entry(sim, offset, entry.epoch))
                .or_else(|| course.guess_for_node(id)),
            Selected::Message(name) => {
                let (key, flight) =
                    sim.flights().find(|(key, _)| (key.from, key.to, key.number, key.is_copy) == name)?;
                let records = carried_entries(&flight.message, key.from)?;
                let mut entries = (records.base()..).zip(records.entries());
                entries.find_map(|(offset, entry)| course.guess_for_entry(sim, offset, entry.epoch))
            }
            _ => None,
        }
    }

    /// Answers the open question with a selected node, entry or message. Returns false if that is not an answer.
    pub(crate) fn answer_by_selecting(&mut self, chosen: Selected) -> bool {
        if let Selected::Node(id) | Selected::EntryOn(id, _) = chosen
            && self.school.course_mut().is_some_and(|course| course.toggle_node(id))
        {
            self.play_to_chapter();
            return true;
        }
        self.guess_for(chosen).map(|guess| self.update_lesson(LessonMsg::Guess(guess))).is_some()
    }

    /// Whether the lesson's run has yet to reach the current chapter or its answer.
    fn is_before_chapter(&self) -> bool {
        let both = self.runs.session().zip(self.school.course());
        !self.school.run.is_empty() && both.is_some_and(|(session, course)| session.position() < course.target(session))
    }

    /// Plays to the current chapter if playback was stopped on the way there, and otherwise to the next one.
    pub(crate) fn play_lesson(&mut self) {
        if self.is_before_chapter() && self.school.unfinished_passage().is_none() {
            *self.notice = None;
            self.play_to_chapter();
        } else {
            self.update_lesson(LessonMsg::Next);
        }
    }

    /// Leaves the lesson, and discards the actions that it would have performed next.
    fn play_freely(&mut self) {
        self.beside.take_if(|it| it.is_pair());
        self.school.leave();
        if let Some(session) = self.runs.session_mut() {
            session.forget_ahead();
        }
    }

    /// Plays to the moment of the current chapter or of its answer, through any beats.
    pub(crate) fn play_to_chapter(&mut self) {
        self.show_chapter(true);
    }

    /// Jumps to that moment, past any beats.
    pub(crate) fn seek_to_chapter(&mut self) {
        self.show_chapter(false);
    }

    /// Loads the current chapter's run if necessary. Plays to its moment if `is_animated`, and otherwise jumps there.
    pub(crate) fn show_chapter(&mut self, plays: bool) {
        self.school.beat = None;
        self.enter_part();
        let Some(course) = &mut self.school.course else { return };
        course.prepare_majorities();
        if course.attempt().is_some() {
            self.show_chapter_viewpoint();
            return self.show_challenge(plays);
        }
        let run = course.run().to_owned();
        if let Some(step) = course.step().cloned() {
            self.school.run = run;
            if !self.load_step(&step, plays) {
                return;
            }
        } else if run != self.school.run {
            // Another run is shown from where the chapter begins.
            let Some(session) = course.open() else {
                *self.school = LessonPlayer::default();
                *self.notice = Some(Notice::NoLesson);
                return;
            };
            self.runs.visit(session);
            self.school.run = run;
            *self.beside = None;
        }
        self.show_chapter_viewpoint();
        if plays && self.start_passage() {
            return;
        }
        // The narration during playback would be true of only one of two runs that are shown side by side.
        self.go_to_target(plays && !self.beside.as_ref().is_some_and(ComparedRun::is_pair));
    }

    /// Plays or jumps to the position of the chapter or of its answer, within the run that is loaded.
    pub(super) fn go_to_target(&mut self, plays: bool) {
        let Some((session, course)) = self.runs.session_mut().zip(self.school.course()) else { return };
        let position = course.target(session);
        if plays && position > session.position() {
            self.time.update(TimeMsg::PlayTo(position), session);
            return;
        }
        self.seek(position);
        if let Some(session) = self.runs.session_mut() {
            self.school.arrive(session);
        }
    }

    /// Stops at a position of the lesson's run, even if it has not been played that far.
    pub(super) fn seek(&mut self, position: u64) {
        let Some(session) = self.runs.session_mut() else { return };
        while session.position() < position && session.step() {}
        self.time.update(TimeMsg::GoToStep(position), session);
    }
}
