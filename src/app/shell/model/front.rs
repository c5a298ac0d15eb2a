//! Creates a [`Page`], and converts its view to and from the parameters of a URL.

use super::page::Page;
use crate::app::common::model::environment::Outside;
use crate::app::common::model::route::{NODE, Parameters, Route, WHY};
use crate::app::panels::protocol_view::model::url::{read_view, selection_parameter, view_parameters};
use crate::lesson::walkthrough::Walkthrough;
use crate::lesson::{Lesson, Words};

impl Page {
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

    /// The walkthrough that is being played.
    #[doc(hidden)]
    #[must_use]
    pub fn walkthrough(&self) -> Option<&Walkthrough> {
        self.context().walkthrough()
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
