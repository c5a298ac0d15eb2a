//! Computes [`Route`]s from the page's state: where the user is, the link that *Share* offers, and the link from an
//! embed to the full page. [`arrival`](super::arrival) does the reverse.

use super::{App, PracticePage};
use crate::app::common::model::route::{NODE, Parameters, Route, Screen, Subject, TASKS, WHY};
use crate::app::stage::election::model::election_fragment;
use crate::lesson::Course;

impl App {
    /// Where the user is. Loading this route in the same tab leads to the same place.
    pub fn route(&self) -> Route {
        let (page, route) = (&self.page, &self.page.runs.route);
        match (&self.pending_route, self.place_states.practice_page.clone()) {
            (Some((route, _)), _) => route.clone(),
            (_, Some(PracticePage::Problems(request))) => route.to_subject(request.into()),
            (_, Some(PracticePage::Assignment(assignment))) => route.to_subject(assignment.into()),
            (_, Some(PracticePage::Invalid(subject, _))) => route.to_subject(subject),
            (None, None) => Route {
                fragment: route.fragment.clone(),
                screen: page.screen(),
                experiment: self.linked_experiment().filter(|_| page.screen() == Some(Screen::WhatIf)).cloned(),
                rule_change: if page.screen() == Some(Screen::WhatIf) {
                    page.what_if.change_parameters()
                } else {
                    Parameters::default()
                },
                view: self.view_parameters(),
                ..route.to_subject(self.subject_on_stage())
            },
        }
    }

    /// What the run on the [stage](crate::app::stage) belongs to, such as a lesson or the sandbox, even if a screen
    /// covers it.
    pub(super) fn subject_on_stage(&self) -> Subject {
        let route = &self.page.runs.route;
        match (self.page.lesson_player.course(), &route.subject) {
            (Some(course), _) if course.is_lesson() => Subject::chapter(course.name(), course.start()),
            // A link can set a goal for its run, such as two leaders at once, without any lesson.
            (Some(course), _) if course.is_standalone_goal() && !route.fragment.is_empty() => {
                Subject::Goal(self.page.lesson_tracker.goal_name.clone())
            }
            (None, _) if self.page.runs.election().is_some() => Subject::Election,
            // No lesson is playing, but the URL keeps naming one if it failed to load, or if the user is exploring its
            // run.
            (None, lesson @ Subject::Lesson(_)) => lesson.clone(),
            _ => Subject::Sandbox,
        }
    }

    /// The JSON [design](crate::experiment::Design) of the experiment that a link has opened, as long as that link's
    /// run is still in the URL.
    pub(super) fn linked_experiment(&self) -> Option<&String> {
        let (design_json, fragment) = self.page.what_if.opened_link.as_ref()?;
        (*fragment == self.page.runs.route.hash()).then_some(design_json)
    }

    /// The URL parameters that say how the run is displayed.
    fn view_parameters(&self) -> Parameters {
        let page = &self.page;
        let mut parameters: Parameters = page.view_parameters().into_iter().collect();
        let (prefers_protocol_view, shows_protocol_view) =
            (page.preferences.is_protocol_view, page.view_state.is_protocol_view);
        // Without this parameter, a reload would switch to the preferred view, or hide the tools again.
        let has_own_view = page.runs.election().is_some() || page.context().is_for_reader();
        if !shows_protocol_view && (prefers_protocol_view && !has_own_view || page.context().has_requested_tools()) {
            parameters.set("view", Some("simple"));
        }
        // A walkthrough names its step, from 1. While its lessons load, that is the step that it is waiting to show.
        let lesson_player = &page.lesson_player;
        let walkthrough_position = page.walkthrough().and(lesson_player.course()).map(Course::place);
        let step_number = walkthrough_position.map(|(index, _)| lesson_player.awaited_step().unwrap_or(index) + 1);
        parameters.set("step", step_number.filter(|&step_number| step_number > 1));
        parameters.set(TASKS, page.context().task_node_parameter());
        parameters.set(WHY, page.why_parameter());
        // The URL names the node whose view is shown, unless the chapter selects that node anyway.
        let chapter_viewpoint = || page.context().references().and_then(|references| references.viewer);
        parameters.set(NODE, page.context().viewer().filter(|&node| chapter_viewpoint() != Some(node)));
        page.context().add_panel_parameters(&mut parameters);
        parameters
    }

    /// Whether the lesson of the route, or those of the walkthrough on screen, are still loading or have failed to.
    pub fn awaits_lesson(&self) -> bool {
        matches!(self.pending_route, Some((Route { subject: Subject::Lesson(_), .. }, _)))
            || self.page.lesson_player.awaited_step().is_some()
                && self.place_states.practice_page.is_none()
                && self.page.screen().is_none()
    }

    /// The link that *Share* offers for a screen. `None` if a run or a document is shown, for which it opens a panel.
    pub fn shared_route(&self) -> Option<Route> {
        let Route { subject, screen, rule_change, .. } = self.route();
        let screen_route = |screen| Route { screen: Some(screen), ..Route::default() };
        Some(match (subject, screen) {
            // The shared link is the students' page, even if the teacher is on the page that collects the results.
            (Subject::Assignment { code, title, .. }, _) => {
                Subject::Assignment { code, title, collects_results: false }.into()
            }
            (subject @ Subject::Practice(_), _) => subject.into(),
            (subject @ Subject::Lesson(_), _) if self.awaits_lesson() => subject.into(),
            (_, Some(Screen::LogReport | Screen::LogReplay)) => screen_route(Screen::CheckLogs),
            // The cluster determines the protocol whose rule is changed.
            (_, Some(Screen::WhatIf)) if rule_change != Parameters::default() => Route {
                rule_change,
                fragment: self.page.cluster_for_new_run().to_link(),
                ..screen_route(Screen::WhatIf)
            },
            (_, Some(Screen::WhatIf)) => self
                .page
                .what_if
                .experiment()
                .map_or_else(|| screen_route(Screen::WhatIf), |experiment| experiment.route()),
            (_, Some(screen)) if screen != Screen::StateEditor => screen_route(screen),
            _ if self.page.session().is_none() => Route::default(),
            _ => return None,
        })
    }

    /// The route that opens the content of an embed in the full page. A lesson keeps its route, whereas a run or a
    /// walkthrough goes into the fragment.
    pub fn full_page_route(&self) -> Route {
        let mut route = Route { screen: None, rule_change: Parameters::default(), ..self.route() };
        route.other_parameters.take("embed");
        if let Some(session) = self.page.runs.election() {
            return Route { fragment: election_fragment(&session.run()), ..route };
        }
        let fragment = match self.page.walkthrough() {
            Some(walkthrough) if route.fragment.is_empty() => walkthrough.link().ok(),
            _ if self.page.lesson_player.course().is_some() => return route,
            _ => self.page.session().map(|session| session.run().to_link()),
        };
        Route { subject: Subject::Sandbox, fragment: fragment.unwrap_or_default(), ..route }
    }
}
