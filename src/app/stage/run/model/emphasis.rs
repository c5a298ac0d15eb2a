//! Decides what the cluster view and the node table emphasise: whether a node gets a [speech
//! bubble](crate::app::stage::callout), which messages get words, and which log entries get a frame. It also decides
//! what the table hides so as not to give away the answer to an open question.

use super::context::RunContext;
use super::protocol_view::Pane;
use super::rhythm::Pacing;
use crate::app::common::view::table_parts::Withheld;
use crate::app::stage::cluster::model::actions::Selected;
use crate::app::stage::cluster::view::arrows::labels::Attention;
use crate::app::stage::cluster::view::lesson_notes::add_lesson_notes;
use crate::app::stage::cluster::view::scene::Scene;
use crate::app::stage::playback::model::player::LastPress;
use crate::lesson::beat::Beat;
use crate::lesson::{Course, Stage};
use crate::raft::ReplicaId;
use crate::report::flights::find_flight;
use crate::session::Session;
use crate::sim::{Command, EventName, FlightName, TraceEventKind};

/// How many of the latest steps are searched for the order in which messages were sent.
const RECENT_STEPS: usize = 30;

impl<'a> RunContext<'a> {
    /// Whether the user drives the run, rather than a chapter.
    pub(crate) fn is_free_run(&self) -> bool {
        self.lesson_player.course().is_none_or(Course::has_task) && self.scenario_chapter_index().is_none()
    }

    /// The [beat](crate::lesson::beat::Beat) of the lesson's current sentence, if the run is at the event that it
    /// describes.
    pub(crate) fn reached_beat(&self) -> Option<&'a Beat> {
        // A passage is the series of sentences before or after a chapter's question, with one beat for each.
        let beat = match self.lesson_player.passage() {
            Some(passage) => passage.beat(),
            None => self.lesson_player.course()?.follow_up_beat()?,
        };
        (beat.position == self.session?.position()).then_some(beat)
    }

    /// The beat whose sentence is on display, while the picture shows its movement or its result.
    pub(crate) fn shown_beat(&self) -> Option<&'a Beat> {
        let Some(passage) = self.lesson_player.unfinished_passage() else { return self.reached_beat() };
        let position = self.session?.position();
        (passage.shows_beat_at(position) && position <= passage.beat().position).then(|| passage.beat())
    }

    /// Whether the panels mark what the last event changed. A lesson's sentence may have moved on to something else.
    pub(crate) fn marks_last_event(&self) -> bool {
        let Some((passage, beat)) = self.lesson_player.passage().zip(self.reached_beat()) else { return true };
        let is_new_event = match passage.beats[..passage.index].last() {
            Some(previous) => previous.position != beat.position,
            None => passage.is_answer || beat.movement.is_some(),
        };
        is_new_event || beat.is_decision || self.view_state.is_protocol_view
    }

    /// Whether *Continue* leads through a lesson's sentences, rather than on from a question or a result.
    pub(crate) fn is_reading(&self) -> bool {
        self.lesson_player.unfinished_passage().is_some()
            || self.lesson_player.course().is_some_and(Course::auto_advances)
    }

    /// Whether the sentences are following each other without *Continue*.
    pub(crate) fn is_playing_beats(&self) -> bool {
        self.lesson_player.pacing != Pacing::Waiting && self.playback.is_active()
    }

    /// Whether the sentences' buttons replace the run's playback buttons. The protocol view is for exploring, so it
    /// keeps both.
    pub(crate) fn hides_transport(&self) -> bool {
        self.is_reading() && !self.view_state.is_protocol_view
    }

    /// Whether one press has just delivered several messages. The last of them is no more important than the others.
    pub(crate) fn is_after_round(&self) -> bool {
        match self.playback.last_press {
            LastPress::OneEvent => false,
            LastPress::Contest(position) if self.session.map(Session::position) == Some(position) => true,
            _ => self.playback.is_after_wave,
        }
    }

    /// Whether the run has stopped at the end of a move. A single delivery is an event, as if *Step* had made it.
    pub(crate) fn is_after_move(&self) -> bool {
        let Some(session) = self.session.filter(|session| !session.is_open()) else { return false };
        let last_action = session.past_commands().last().filter(|action| action.step + 1 == session.position());
        last_action.is_some_and(|action| {
            let is_delivery = matches!(action.command, Command::RunNow { event: EventName::Delivery { .. } });
            !is_delivery || self.is_after_round()
        })
    }

    /// Whether the node that made a decision in the last event gets a speech bubble.
    pub(crate) fn shows_callout(&self, session: &Session) -> bool {
        // While a message in flight is selected, the table highlights what its receiver is going to check. A bubble
        // about the previous event would compete with that.
        let is_message_selected = matches!(
            self.protocol_view.selected(),
            Some(Selected::Message(flight_name)) if find_flight(session.sim(), flight_name).is_some()
        );
        if is_message_selected || self.compared_run.is_some() || self.view_state.is_setting_up() {
            return false;
        }
        if let Some(beat) = self.reached_beat() {
            return beat.is_decision;
        }
        // The list of tasks already says what the node did.
        if self.view_state.is_protocol_view && self.protocol_view.pane == Pane::Executor {
            return false;
        }
        // After a round, the headline has its result, and the last decision is usually about something else.
        if self.is_sandbox() && !self.view_state.is_protocol_view && self.is_after_round() {
            return false;
        }
        // During playback, events pass too quickly to read, so a bubble appears only while the player lingers on it.
        if self.playback.is_active() {
            return self.playback.is_lingering_on_callout(session);
        }
        // Where a chapter stops, or before a challenge starts, the lesson's text describes the whole situation and not
        // the last event. The exception is the exercise in which the student picks groups of nodes, to see that any two
        // majorities overlap.
        let is_at_lesson_stop = self.lesson_player.course().is_some_and(|course| match course.attempt() {
            Some(attempt) => session.playhead_us() < attempt.challenge.start_us(),
            None => session.position() == course.position() && course.majorities().is_none(),
        });
        let is_at_last_event = session.playhead_us() == session.sim().now_us();
        is_at_last_event && !is_at_lesson_stop && !self.has_open_question()
    }

    /// What decides which messages get words. `pointed_message` has the focus or is under the pointer.
    pub(crate) fn attention(&self, pointed_message: Option<FlightName>) -> Attention {
        let Some(session) = self.session else { return Attention::default() };
        let mut chosen_messages = Vec::from_iter(pointed_message);
        if let Some(Selected::Message(message)) = self.protocol_view.selected() {
            chosen_messages.push(message);
        }
        let steps = session.traces().rev().skip_while(|&(step, _)| step > session.begun()).take(RECENT_STEPS);
        let latest_messages = steps.flat_map(|(_, trace)| trace).filter_map(|event| match event.kind {
            TraceEventKind::Sent { to, number, .. } => Some((event.replica, to, number)),
            _ => None,
        });
        Attention {
            chosen_messages,
            latest_messages: latest_messages.collect(),
            labels_clients: self.lesson_player.course().is_some(),
            plays_down_searches: self.is_sandbox() && !self.view_state.is_protocol_view,
            ..Attention::default()
        }
    }

    /// Adds the notes that go with a lesson's sentence, and marks the node that the student chose as the answer.
    pub(crate) fn with_lesson_notes(&self, mut scene: Scene) -> Scene {
        if let Some(session) = self.session
            && self.lesson_player.narrated.is_some()
        {
            add_lesson_notes(&mut scene, session, self.reached_beat().map_or(&[], |beat| &beat.notes));
        }
        if let Some(answer) = self.lesson_player.course().and_then(|course| scene.badges_mut(course.flag()?)) {
            answer.is_answer = true;
        }
        scene
    }

    /// The entries to frame in the table, as nodes and offsets: those that the beat names, or else those that the
    /// callout compares.
    pub(crate) fn framed_entries(&self) -> Vec<(ReplicaId, u64)> {
        let beat_entries = self.reached_beat().and_then(|beat| {
            let offset = beat.offset?;
            Some(beat.nodes.iter().map(|node_number| (ReplicaId(node_number - 1), offset)).collect())
        });
        beat_entries.or_else(|| Some(self.callout?.reason.entries.clone())).unwrap_or_default()
    }

    /// What the table must hide until the open question has been answered.
    pub(crate) fn withheld(&self) -> Withheld {
        let Some(course) = self.lesson_player.course() else {
            return if self.has_open_question() { Withheld::Conflicts } else { Withheld::Nothing };
        };
        // `Told` is the stage before the student answers, and `asks` is the text of the chapter's question.
        let is_answer_playing = course.stage() != Stage::Told && self.lesson_player.beat_index.is_some();
        let is_asking = self.has_open_question() && !course.words().asks.is_empty();
        // A follow-up question asks for the reason of something that the student has already seen.
        if !is_asking || is_answer_playing || course.is_at_follow_up() {
            Withheld::Nothing
        } else if course.asks_about_current_commits() {
            Withheld::Commits
        } else {
            Withheld::Conflicts
        }
    }
}
