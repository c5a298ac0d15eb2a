//! Moves through the chapters of a lesson, and plays the run to each one.

use super::RunControl;
use crate::app::common::view::rpc::carried;
use crate::app::stage::cluster::model::actions::Chosen;
use crate::app::stage::playback::model::player::TimeMsg;
use crate::app::stage::run::model::comparison::Beside;
use crate::app::stage::run::model::course::{School, SchoolMsg};
use crate::explain::entry_on;
use crate::lesson::unit::Unit;
use crate::lesson::{Course, Guess, LessonStart, Stage};
use crate::text::Notice;

impl RunControl<'_> {
    /// Starts a lesson without its stored progress.
    pub(crate) fn begin_unit(&mut self, unit: Unit, start: LessonStart) {
        self.look.close();
        let course = Course::of_unit(unit, start);
        *self.notice = course.is_none().then_some(Notice::NoLesson);
        if let Some(course) = course {
            self.school.start(course);
            self.show_chapter(false);
            self.start_passage();
        }
    }

    pub(crate) fn learn(&mut self, msg: SchoolMsg) {
        (*self.notice, self.school.is_playing_figure) = (None, false);
        self.look.close();
        match msg {
            SchoolMsg::Begin(files, start) => self.begin_unit((*files).into(), start),
            SchoolMsg::Missing => *self.notice = Some(Notice::NoLesson),
            SchoolMsg::Guess(guess) => {
                let Some(course) = &mut self.school.course else { return };
                course.guess(guess);
                self.school.beat = None;
                if course.trial().is_some() || !course.waits_for_class() {
                    self.show_chapter(true);
                }
            }
            SchoolMsg::Next if self.school.unfinished_passage().is_some() => self.next_beat(),
            SchoolMsg::Next if self.school.course().is_some_and(Course::is_goal) => self.play_freely(),
            SchoolMsg::Next if self.school.course().is_some_and(Course::is_open_ended) => {
                self.go_to_chapter(self.school.course().map_or(0, |course| course.place().0 + 1));
            }
            // The chapter has not been read yet: skip the animation, not the chapter.
            SchoolMsg::Next if self.time.is_going() && self.is_before_chapter() => self.show_chapter(false),
            SchoolMsg::Next => {
                let Some(course) = &mut self.school.course else { return };
                if course.can_reveal() {
                    // Skipping a question shows its answer.
                    self.learn(SchoolMsg::Guess(Guess::ShowMe));
                } else if matches!(course.stage(), Stage::Guessed(_)) {
                    // The first request plays towards the answer, and a second one skips to it.
                    let is_under_way = self.time.is_going();
                    self.show_chapter(!is_under_way);
                } else if course.needs_another_choice() {
                    self.learn(SchoolMsg::Back);
                } else if course.go_on() {
                    self.show_chapter(true);
                } else if course.walkthrough().is_some() {
                    self.play_freely();
                } else {
                    self.play_freely();
                    *self.notice = Some(Notice::LessonOver);
                    self.time.play();
                }
            }
            SchoolMsg::Back => {
                if self.previous_beat() || self.is_at_very_first_beat() {
                    return self.time.stop();
                }
                if let Some(course) = &mut self.school.course {
                    course.go_back();
                }
                self.show_chapter(false);
            }
            SchoolMsg::Answer(answer) => {
                self.school.answer = answer;
                self.play_to_ending();
            }
            SchoolMsg::Leave => self.play_freely(),
            SchoolMsg::Resume => {
                self.school.course = self.school.left.take();
                (self.school.is_away, self.school.part) = (false, None);
                // Beats that were interrupted start again.
                self.show_chapter(self.school.beat.is_some());
            }
        }
    }

    pub(crate) fn go_to_chapter(&mut self, index: usize) {
        let Some(course) = self.school.course_mut() else { return };
        // A walkthrough can end with the chapter that is skipped.
        if index >= course.place().1 {
            return self.learn(SchoolMsg::Leave);
        }
        course.go_to(index);
        self.show_chapter(true);
    }

    pub(crate) fn start_follow_up(&mut self) {
        if self.school.course_mut().is_some_and(Course::enter_follow_up) {
            self.show_chapter(true);
        }
    }

    fn is_at_very_first_beat(&self) -> bool {
        self.school.unfinished_passage().is_some_and(|passage| !passage.is_answer)
            && self.school.course().is_some_and(|course| course.start().chapter == 0)
    }

    fn guess_for(&self, chosen: Chosen) -> Option<Guess> {
        if self.school.unfinished_passage().is_some() {
            return None;
        }
        let (course, sim) = (self.school.course()?, self.runs.session()?.sim());
        match chosen {
            Chosen::Node(id) => course.guess_for_node(id),
            Chosen::EntryOn(id, offset) => entry_on(sim, id, offset)
                .and_then(|entry| course.guess_for_entry(sim, offset, entry.epoch))
                .or_else(|| course.guess_for_node(id)),
            Chosen::Message(name) => {
                let (key, flight) =
                    sim.flights().find(|(key, _)| (key.from, key.to, key.number, key.is_copy) == name)?;
                let records = carried(&flight.message, key.from)?;
                let mut entries = (records.base()..).zip(records.entries());
                entries.find_map(|(offset, entry)| course.guess_for_entry(sim, offset, entry.epoch))
            }
            _ => None,
        }
    }

    /// Answers the open question with a selected node, entry or message. Returns false if that is not an answer.
    pub(crate) fn answer_by_selecting(&mut self, chosen: Chosen) -> bool {
        if let Chosen::Node(id) | Chosen::EntryOn(id, _) = chosen
            && self.school.course_mut().is_some_and(|course| course.toggle_node(id))
        {
            self.show_chapter(true);
            return true;
        }
        self.guess_for(chosen).map(|guess| self.learn(SchoolMsg::Guess(guess))).is_some()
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
            self.show_chapter(true);
        } else {
            self.learn(SchoolMsg::Next);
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

    /// Plays or seeks to the current chapter, or to its answer.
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
                *self.school = School::default();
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
        // The narration during playback would be true of only one run of a pair.
        self.go_to_target(plays && !self.beside.as_ref().is_some_and(Beside::is_pair));
    }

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
