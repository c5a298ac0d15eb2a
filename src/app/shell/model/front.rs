//! Converts the view of a [`Page`] (the open pane, the selection and so on) to and from the parameters of a URL.
//! It also gathers what the *Share* panel can link to.
//!
//! `Page::view_state` is the view state, and `Page::lesson_player` the lesson player.

use super::page::Page;
use crate::app::common::model::route::{
    BEAT, COMPARE, NODE, PANEL, Parameters, Route, SIDE_NAMES, Subject, TASKS, WHY,
};
use crate::app::panels::protocol_view::model::url::{restore_view, selection_parameter, view_parameters};
use crate::app::panels::share::model::targets::{Shareable, Sharing};
use crate::lesson::Course;
use crate::lesson::walkthrough::Walkthrough;

impl Page {
    /// The walkthrough that is being played.
    #[must_use]
    pub fn walkthrough(&self) -> Option<&Walkthrough> {
        self.context().walkthrough()
    }

    /// The parameters of the view that differ from their defaults, without the selection.
    #[must_use]
    pub fn view_parameters(&self) -> Vec<(&'static str, &'static str)> {
        view_parameters(self.context())
    }

    /// The URL parameters that show a recipient the same view, including the selection.
    fn shared_view(&self) -> Parameters {
        let mut view: Parameters = self.view_parameters().into_iter().collect();
        view.set("select", selection_parameter(self.context()));
        view.set(WHY, self.why_parameter());
        view.set(NODE, self.context().viewer());
        view.set(TASKS, self.context().task_node_parameter());
        self.context().add_panel_parameters(&mut view);
        view
    }

    pub(super) fn why_parameter(&self) -> Option<String> {
        self.panels.why.url_parameter(self.runs.session()?)
    }

    pub(super) fn shareable(&self) -> Option<Shareable<'_>> {
        let (context, session) = (self.context(), self.session()?);
        // A goal is a task that came with a shared run. Its link names the goal and that run.
        let goal_route = self.lesson_player.course().filter(|course| course.is_standalone_goal()).map(|course| {
            let fragment = Some(self.navigation.fragment.trim_start_matches('#')).filter(|link| !link.is_empty());
            Route {
                fragment: fragment.unwrap_or(course.run()).to_owned(),
                ..Subject::Goal(self.lesson_tracker.goal_name.clone()).into()
            }
        });
        // Where a lesson asks the student to select a majority, a complete selection also counts as an attempt.
        let has_chosen_nodes = self
            .lesson_player
            .course()
            .and_then(Course::majorities)
            .is_some_and(|(group, majorities)| majorities.is_complete(group));
        Some(Shareable {
            run: context,
            session,
            view_parameters: self.shared_view(),
            goal_route,
            is_presenting: self.preferences.is_presenting,
            has_attempt: self.runs.task_attempt().is_some() || has_chosen_nodes,
            walkthrough: self.offered_walkthrough(),
            is_walkthrough_on_screen: self.shared_walkthrough().is_some(),
        })
    }

    /// The link that the *Share* panel offers.
    pub(crate) fn sharing(&self) -> Option<Sharing> {
        let sharing = self.shareable()?.sharing(&self.panels.fields);
        Some(if self.runs.election().is_some() { sharing.for_manual_election() } else { sharing })
    }

    /// Applies the parameters of the URL. A shared run that names no view opens in the simple view.
    pub fn restore_view(&mut self, is_shared_run: bool, get_parameter: impl Fn(&str) -> Option<String>) {
        restore_view(&mut self.view_state, &mut self.protocol_view, is_shared_run, &get_parameter);
        self.panels.why.requested_question = get_parameter(WHY);
        (self.view_state.requested_panel, self.view_state.requested_comparison) =
            (get_parameter(PANEL), get_parameter(COMPARE));
        self.view_state.requested_side_names = SIDE_NAMES.map(&get_parameter);
        self.control().go_to_walkthrough_step(get_parameter("step").and_then(|step| step.parse().ok()).unwrap_or(1));
        self.view_state.requested_viewer = get_parameter(NODE);
        self.view_state.requested_beat = get_parameter(BEAT);
        // A question opens again in the new view, which may be one that it hides.
        self.view_state.question_ending = None;
        // Rebuild the scenes for the new view.
        self.project();
    }
}
