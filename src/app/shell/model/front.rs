//! The released methods of [`Page`] that only forward to a feature.

#![allow(clippy::disallowed_types, reason = "these are the released calls")]

use super::embed;
use super::message::PageMsg;
use super::page::Page;
use super::released::Msg;
use super::shortcuts::{self, Shortcut};
use crate::app::common::model::environment::Outside;
use crate::app::common::model::route::{NODE, Parameters, Route, WHY};
use crate::app::common::view::rpc::MessageId;
use crate::app::panels::documents::model::history::Direction;
use crate::app::panels::documents::model::state::DocumentMsg;
use crate::app::panels::protocol_view::model::url::{read_view, selection_parameter, view_parameters};
use crate::app::stage::narration::view::summary::Narration;
use crate::app::stage::playback::model::player::TimeMsg;
use crate::app::stage::run::model::effect::Draws;
use crate::app::stage::timeline::view::reigns::Reigns;
use crate::lesson::walkthrough::Walkthrough;
use crate::lesson::{Lesson, Words};
use crate::scenario::{Chapter, Record};
use crate::session::Edit;
use std::rc::Rc;

impl Page {
    /// Handles a message. `words` is the length of the current narration.
    pub fn update(&mut self, msg: Msg, words: usize, outside: &mut dyn Outside) -> Draws {
        self.handle(msg.into(), words, outside)
    }

    /// The settings of the current run, without its commands and extensions.
    #[must_use]
    pub fn at_start(&self) -> Record {
        Record::without_extensions(self.context().run_at_start())
    }

    /// Handles a message for the editor that is open.
    #[doc(hidden)]
    pub fn edit_document(&mut self, msg: DocumentMsg, outside: &mut dyn Outside) {
        self.handle(PageMsg::Document(msg), 0, outside);
    }

    /// Handles Ctrl+Z and its opposite.
    #[doc(hidden)]
    pub fn press_history_key(&mut self, direction: Direction, is_in_editor: bool, outside: &mut dyn Outside) {
        self.handle(PageMsg::HistoryKey(direction, is_in_editor), 0, outside);
    }

    /// Opens the run in the URL fragment, or else the last saved run, or else a new one.
    #[must_use]
    pub fn new(fragment: &str, outside: &mut dyn Outside) -> Self {
        let mut page = Self::empty(outside);
        page.start(fragment, None, outside);
        page
    }

    /// Opens a lesson, as on a first visit.
    #[must_use]
    pub fn with_lesson(files: (Lesson, Words), outside: &mut dyn Outside) -> Self {
        let mut page = Self::empty(outside);
        page.start("", Some(files.into()), outside);
        page
    }

    /// The edit that *Undo* would revert.
    #[must_use]
    pub fn to_undo(&self) -> Option<&Edit> {
        self.context().to_undo()
    }

    /// The current chapter, from 0, if the run has several.
    #[must_use]
    pub fn chapter(&self) -> Option<usize> {
        self.context().chapter()
    }

    /// The question that came with a link, while it is unanswered.
    #[must_use]
    pub fn question(&self) -> Option<&Chapter> {
        self.context().question()
    }

    /// The message that leads to the next or the previous chapter.
    #[must_use]
    pub fn turn_chapter(&self, is_next: bool) -> Option<TimeMsg> {
        self.context().turn_chapter(is_next)
    }

    /// Whether a lesson, a chapter or the start of a run offers the primary action, instead of *Play*.
    #[must_use]
    pub fn has_primary_action(&self) -> bool {
        self.context().has_primary_action()
    }

    /// Whether a run without chapters is paused at its start, in the simple view.
    #[must_use]
    pub fn is_at_start(&self) -> bool {
        self.context().is_at_start()
    }

    /// The walkthrough that is being played.
    #[doc(hidden)]
    #[must_use]
    pub fn walkthrough(&self) -> Option<&Walkthrough> {
        self.context().walkthrough()
    }

    /// The text that describes the current moment.
    #[must_use]
    pub fn narration(&self) -> Option<Narration> {
        self.source().narration()
    }

    /// The leaders over time. A lesson shows only the past, so that it does not reveal an answer.
    #[must_use]
    pub fn timeline(&self) -> Option<Rc<Reigns>> {
        self.source().timeline().map(|timeline| timeline.reigns)
    }

    /// How many messages in flight the user's filter leaves out of the scene.
    #[must_use]
    pub fn filtered_messages(&self) -> usize {
        self.source().filtered_messages()
    }

    /// The messages that were delivered after a position, up to now.
    #[must_use]
    pub fn delivered_since(&self, position: u64) -> Vec<MessageId> {
        self.source().delivered_since(position)
    }

    /// The message that a key sends at this moment, if any.
    #[must_use]
    pub fn shortcut(&self, key: Shortcut) -> Option<Msg> {
        shortcuts::shortcut(self, key)
    }

    /// Handles a host's request, and returns the answer with the request's number.
    pub fn serve(&mut self, request: &str, outside: &mut dyn Outside) -> Option<String> {
        embed::serve(self, request, outside)
    }

    /// Call when all motion has ended. Returns true, once, if the recorder has to be stopped.
    pub fn stop_recording(&mut self) -> bool {
        std::mem::take(&mut self.share.is_active)
    }

    /// The parameters of the view that differ from their defaults, without the selection.
    #[must_use]
    pub fn view_parameters(&self) -> Vec<(&'static str, &'static str)> {
        view_parameters(self.context())
    }

    /// `address` with the query that restores the current view and selection.
    #[must_use]
    pub fn address_of_view(&self, address: &str) -> String {
        let mut view: Parameters = self.view_parameters().into_iter().collect();
        view.set("select", selection_parameter(self.context()));
        view.set(WHY, self.panels.why.parameter());
        view.set(NODE, self.context().viewer());
        Route { view, ..Route::default() }.to_url(address)
    }

    /// Applies the parameters of the URL. A shared run that names no view opens in the simple view.
    pub fn restore_view(&mut self, is_shared_run: bool, parameter: impl Fn(&str) -> Option<String>) {
        read_view(&mut self.look, &mut self.protocol, is_shared_run, &parameter);
        self.panels.why.requested = parameter(WHY);
        self.control().go_to_walkthrough_step(parameter("step").and_then(|step| step.parse().ok()).unwrap_or(1));
        self.look.requested_viewer = parameter(NODE);
        self.project();
    }
}
