//! Opens what a [`Route`] names, when the page loads, the user follows a link, or the browser goes back or forward.
//! Content that is already open is left unchanged.
//!
//! A lesson may have to be downloaded, and a run replayed, so arriving has two phases. [`App::load`] or [`App::arrive`]
//! starts the work and sets `pending_route`. Once the content is there, [`App::finish_arrival`] applies the rest of the
//! route.

use super::history::RouteCause;
use super::{App, LessonDownload, PracticePage};
use crate::app::common::model::environment::LoadedLessons;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::common::model::route::{
    BEAT, COMPARE, LessonLink, NODE, PANEL, Parameters, Route, Screen, Subject, TASKS, WHY,
};
use crate::app::panels::documents::model::state::EditorKind as DocumentKind;
use crate::app::panels::protocol_view::model::url::ignored_parameters;
use crate::app::places::assignments::model::pages::AssignmentPage;
use crate::app::places::practice::model::Request;
use crate::app::places::what_if::model::proposal::Proposal;
use crate::app::places::what_if::model::state::WhatIfMsg;
use crate::app::shell::model::election::linked_election;
use crate::app::shell::model::lessons::resume_goal;
use crate::app::shell::model::message::PageMsg;
use crate::app::shell::model::places::{NavigationMsg, Place};
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::lesson_player::LessonMsg;
use crate::app::stage::run::model::view_state::Overlay;
use crate::app::stage::saved_runs::model::current::RunsMsg;
use crate::app::stage::saved_runs::model::election_note::with_kept_note;
use crate::lesson::StudentResponse;
use crate::lesson::walkthrough::Step;
use crate::practice::Kind;
use crate::session::Session;
use crate::text::{Failure, Notice};

/// The key in the tab's storage for the URL query of the last page of *Practice*.
const LAST_PRACTICE_KEY: &str = "practice.1";

/// Opens the [election by hand](crate::app::stage::election) that a route names. If its fragment holds something else,
/// this changes the route to the sandbox.
fn election_of_route(route: &mut Route) -> Option<Session> {
    if route.subject != Subject::Election {
        return None;
    }
    let session = linked_election(&route.fragment);
    if session.is_none() {
        route.subject = Subject::Sandbox;
    }
    session
}

impl App {
    /// Opens the route with which the page has loaded.
    pub(super) fn load(&mut self, mut route: Route) {
        // A lesson that was downloaded with the page is dropped unless the route names it.
        self.linked_lesson
            .take_if(|lesson| !matches!(&route.subject, Subject::Lesson(link) if link.name == lesson.name));
        self.page.preferences.is_presenting = route.other_parameters.get("projector").is_some();
        if route.subject.is_practice() {
            self.open_practice(route.subject);
            // A reload must show the same problem, so the URL gets the seed.
            self.history.replace(&self.route());
        } else if let Some(session) = election_of_route(&mut route) {
            self.page.runs.route.clear();
            self.start_simulator_once();
            self.open_election(session, route, RouteCause::Load);
        } else {
            self.start_simulator_once();
            self.restore_view(&route);
            let query = route.query();
            let ignored_names = ignored_parameters(|name| query.get(name));
            if !ignored_names.is_empty() {
                self.page.notice.get_or_insert(Notice::Failed(Failure::IgnoredParameters(ignored_names.join(", "))));
            }
            self.pending_route = Some((route, RouteCause::Load));
            self.finish_arrival();
        }
        self.request_lessons();
    }

    fn start_simulator_once(&mut self) {
        if !std::mem::replace(&mut self.has_started_simulator, true) {
            self.page.start(&mut self.environment);
        }
    }

    /// Applies the route's view parameters, such as the selection and the open pane.
    pub(super) fn restore_view(&mut self, route: &Route) {
        // These parameters refer to a run. For a lesson they must wait, because its run has not loaded yet.
        let applies_now = |name: &str| {
            ![WHY, NODE, TASKS, BEAT, PANEL, COMPARE, "select"].contains(&name)
                || !matches!(route.subject, Subject::Lesson(_))
        };
        self.page.restore_view(!route.fragment.is_empty(), |name| route.view.get(name).filter(|_| applies_now(name)));
        self.page.synchronise(&mut self.environment);
    }

    /// Goes to a place or a screen of the simulator.
    pub(super) fn navigate(&mut self, msg: NavigationMsg) {
        (self.pending_route, self.place_states.practice_page) = (None, None);
        self.place_states.awaits_kraft_lessons = false;
        self.start_simulator_once();
        self.send_to_page(PageMsg::Navigate(msg));
    }

    /// Returns to the last page of *Practice*. From an assignment or an invalid link, it goes to the problems.
    pub(super) fn go_to_practice(&mut self) {
        let last_subject = match self.place_states.practice_page {
            Some(PracticePage::Problems(_)) => return,
            Some(_) => None,
            None => self.environment.tab_item(LAST_PRACTICE_KEY).map(|query| Route::parse(&query).subject),
        };
        self.open_practice(last_subject.filter(Subject::is_practice).unwrap_or_else(|| Request::of(Kind::Node).into()));
    }

    /// Opens a problem, a worksheet or an assignment, or else shows why its link is invalid.
    pub(super) fn open_practice(&mut self, subject: Subject) {
        self.pending_route = None;
        self.send_to_page(PageMsg::Navigate(NavigationMsg::Go(Place::Practice)));
        let (route, place_states, environment) =
            (self.page.runs.route.to_subject(subject), &mut self.place_states, &mut self.environment);
        let page_or_error = match AssignmentPage::from_subject(&route.subject) {
            Some(page) => page
                .inspect(|page| place_states.assignments.open(page, route.to_url(""), environment))
                .map(PracticePage::Assignment),
            None => Request::parse(|name| route.query().get(name))
                .and_then(|request| place_states.practice.open(request, environment))
                .map(PracticePage::Problems),
        };
        let is_valid = page_or_error.is_ok();
        place_states.practice_page =
            Some(page_or_error.unwrap_or_else(|error| PracticePage::Invalid(route.subject, error)));
        if is_valid {
            self.environment.set_tab_item(LAST_PRACTICE_KEY, &self.route().to_url(""));
        }
    }

    /// Goes to the route of a link or a history entry. The visitor's own parameters, such as `lang`, stay.
    pub(super) fn arrive(&mut self, mut route: Route, cause: RouteCause) {
        if route.subject.is_practice() {
            return self.open_practice(route.subject);
        }
        route.other_parameters = self.page.runs.route.other_parameters.clone();
        if matches!(route.subject, Subject::Lesson(_)) && !route.fragment.is_empty() {
            // The user has appended a fragment to a lesson's URL.
            route.subject = Subject::Sandbox;
        }
        if cause == RouteCause::History
            && self.page.screen() == Some(Screen::StateEditor)
            && self.page.has_edited(DocumentKind::Table, &route.fragment)
        {
            // The previous history entry still links to the unedited table, which must not replace the edited one.
            route.fragment.clear();
        }
        self.page.save_run(&mut self.environment);
        self.navigate(NavigationMsg::Show(None));
        if let Some(session) = election_of_route(&mut route) {
            return self.open_election(session, route, cause);
        }
        let is_shown = self.subject_on_stage() == route.subject && self.page.runs.route.fragment == route.fragment;
        match &route.subject {
            _ if is_shown && cause == RouteCause::History => {}
            Subject::Lesson(link) if cause == RouteCause::History && self.is_lesson_open(link) => {
                self.navigate(NavigationMsg::ResumeLesson);
            }
            Subject::Lesson(_) => {
                // A lesson is written for the simple view, so the protocol view is turned off. Its link can turn it on
                // again.
                self.page.view_state.is_protocol_view = false;
                self.restore_view(&route);
                self.pending_route = Some((route, cause));
                return;
            }
            _ => {
                self.open_run(&route, cause);
                self.pending_route = Some((route, cause));
                return;
            }
        }
        self.show_screen(route);
    }

    /// Whether a lesson is current or paused. It may have advanced since the history entry was made.
    fn is_lesson_open(&self, link: &LessonLink) -> bool {
        let Some((course, start)) = self.page.lesson_player.open_course().zip(link.start()) else { return false };
        // The story *Invent Raft* links to its own chapters, so there the chapter must match too.
        course.story().is_none_or(|story_place| story_place.chapter_index == start.chapter)
            && (course.name(), course.variant()) == (&link.name, start.variant)
    }

    fn open_election(&mut self, session: Session, route: Route, cause: RouteCause) {
        let session = if cause == RouteCause::Link { session } else { with_kept_note(session, &self.environment) };
        self.page.begin_election(session, &mut self.environment);
        self.page.runs.route = route.clone();
        self.page.view_state.requested_comparison = route.view.get(COMPARE);
        self.page.synchronise(&mut self.environment);
        self.show_screen(route);
    }

    /// Shows the route's run in the sandbox. Following a link reopens the run even if it is already shown.
    fn open_run(&mut self, route: &Route, cause: RouteCause) {
        if self.page.lesson_player.course().is_some() || self.page.runs.election().is_some() {
            self.navigate(NavigationMsg::Go(Place::Sandbox));
        }
        let is_shown = self.subject_on_stage() == route.subject && self.page.runs.route.fragment == route.fragment;
        if !is_shown || cause == RouteCause::Link && !route.fragment.is_empty() {
            self.page.runs.route = route.clone();
            self.send_to_page(Effect::Runs(RunsMsg::Address(self.page.runs.route.hash())));
            // The run opens in the view that the user prefers, simple or protocol, unless the route names one.
            self.page.view_state.is_protocol_view = self.page.preferences.is_protocol_view;
            self.restore_view(route);
        }
    }

    /// Completes the pending route if its lesson or run is ready, and then returns how the user came to it.
    pub(super) fn finish_arrival(&mut self) -> Option<RouteCause> {
        let is_ready = if self.awaits_lesson() {
            self.place_states.download == LessonDownload::Complete || self.linked_lesson.is_some()
        } else {
            !self.page.runs.is_replaying() && self.page.runs.progress().is_none()
        };
        let (route, cause) = self.pending_route.take_if(|_| is_ready)?;
        match &route.subject {
            Subject::Lesson(link) => {
                self.begin_lesson(link);
                self.page.view_state.requested_viewer = route.view.get(NODE);
                self.page.view_state.requested_beat = route.view.get(BEAT);
                self.page.protocol_view.requested_selection = route.view.get("select");
                self.page.protocol_view.requested_task_node = route.view.get(TASKS);
                self.page.synchronise(&mut self.environment);
            }
            // The fragment has changed meanwhile, because the user cancelled opening the run. Reporting that as a move
            // in the history adds no entry.
            _ if route.fragment != self.page.runs.route.fragment => return Some(RouteCause::History),
            Subject::Goal(name) => self.send_to_page(PageMsg::StartGoal(name.clone())),
            _ if cause == RouteCause::Load => resume_goal(&mut self.page, &mut self.environment),
            _ => {}
        }
        if cause != RouteCause::Link {
            self.reconcile_with_storage(&route);
        }
        self.show_screen(route);
        Some(cause)
    }

    fn begin_lesson(&mut self, link: &LessonLink) {
        let linked_lesson = self.linked_lesson.take();
        let lesson =
            linked_lesson.or_else(|| self.place_states.lessons.iter().find(|lesson| lesson.name == link.name).cloned());
        self.page.runs.route = self.page.runs.route.to_subject(Subject::Lesson(link.clone()));
        self.send_to_page(match lesson.zip(link.start()) {
            Some((lesson, start)) => PageMsg::BeginLesson(Box::new(lesson), start),
            None => Effect::Lesson(LessonMsg::Missing).into(),
        });
        match self.page.runs.route.other_parameters.take("play") {
            Some(play_parameter) => self.play_linked_answer(&play_parameter),
            // An iframe may be out of view, and its host expects it to start paused.
            None if self.page.runs.route.other_parameters.get("embed").is_some() => self.page.playback.stop(),
            None => {}
        }
    }

    /// Applies the URL parameter `play`, with which an article's figure links to a lesson. `answer` plays the correct
    /// answer, and a number picks that choice. Any other value only plays the chapter's introduction.
    fn play_linked_answer(&mut self, play_parameter: &str) {
        let choice_count = self.page.lesson_player.course().map_or(0, |course| course.words().choices.len());
        let choice_number =
            play_parameter.parse::<usize>().ok().filter(|choice_number| (1..=choice_count).contains(choice_number));
        let response = choice_number
            .map(|choice_number| StudentResponse::Choice(choice_number - 1))
            .or((play_parameter == "answer").then_some(StudentResponse::ShowMe));
        if let Some(response) = response {
            self.send_to_page(Effect::Lesson(LessonMsg::Guess(response)));
        }
        self.page.control().play_to_figure();
        self.page.synchronise(&mut self.environment);
    }

    /// Shows the route's screen, and the experiment or the rule change that it names for *What if?*.
    fn show_screen(&mut self, Route { screen, experiment, rule_change: change_parameters, .. }: Route) {
        let is_link_invalid = !self.page.runs.route.fragment.is_empty() && self.page.session().is_none();
        if let Some(design) = experiment.filter(|design| Some(design) != self.linked_experiment()) {
            self.send_to_page(PageMsg::WhatIf(WhatIfMsg::OpenDesign {
                design_json: design,
                run_hash: self.page.runs.route.hash(),
            }));
        } else if screen.is_some() && screen != self.page.screen() && !is_link_invalid {
            // Navigating clears the notice, but a notice about the link must stay.
            let notice = self.page.notice.take();
            self.navigate(NavigationMsg::Show(screen));
            self.page.notice = notice;
        }
        if change_parameters != Parameters::default()
            && change_parameters != self.page.what_if.change_parameters()
            && !is_link_invalid
        {
            self.show_rule_change(&change_parameters);
        }
    }

    /// Selects the [`Proposal`] in a URL, or reports that its parameters are invalid.
    fn show_rule_change(&mut self, change_parameters: &Parameters) {
        let Some(proposal) =
            Proposal::from_parameters(change_parameters, self.page.cluster_for_new_run().protocol.family())
        else {
            let parameter_texts =
                ["change", "quorum"].map(|name| Some(format!("{name}={}", change_parameters.get(name)?)));
            let parameter_list = parameter_texts.into_iter().flatten().collect::<Vec<_>>().join(", ");
            self.page.notice =
                (!parameter_list.is_empty()).then_some(Notice::Failed(Failure::IgnoredParameters(parameter_list)));
            return;
        };
        self.send_to_page(PageMsg::WhatIf(WhatIfMsg::Choose(proposal)));
        if change_parameters.get("verdict").is_some() {
            self.send_to_page(PageMsg::WhatIf(WhatIfMsg::FindCounterexample));
        }
    }

    /// Asks for the lessons if the page on screen needs them.
    pub(super) fn request_lessons(&mut self) {
        let is_needed = match &self.place_states.practice_page {
            Some(PracticePage::Assignment(page)) => {
                *page == AssignmentPage::Create || !page.challenge_keys().is_empty()
            }
            _ => {
                self.awaits_lesson()
                    || matches!(self.page.screen(), Some(Screen::Lessons | Screen::PathEnd))
                    || matches!(self.page.view_state.overlay(), Overlay::Walkthrough | Overlay::NewCluster)
                    || self.page.author.is_active && self.page.author.draft.steps.iter().any(Step::is_lesson)
            }
        };
        if is_needed && self.place_states.download != LessonDownload::Complete {
            self.place_states.download = LessonDownload::Requested;
        }
    }

    /// Takes the downloaded lessons. `None` means that the download failed. A lesson's route then stays pending, so
    /// that its address is kept for another attempt.
    pub(super) fn receive_lessons(&mut self, lessons: Option<LoadedLessons>) {
        if let Some(lessons) = lessons {
            self.place_states.awaits_kraft_lessons = false;
            self.page.lesson_player.translate(&lessons);
            self.page.lesson_tracker.lessons = lessons.clone();
            (self.place_states.lessons, self.place_states.download) = (lessons, LessonDownload::Complete);
        } else {
            self.place_states.download = LessonDownload::Failed;
        }
    }

    /// Plays a walkthrough that has waited for the download of the lessons.
    pub(super) fn continue_walkthrough(&mut self) {
        if self.page.lesson_player.awaited_step().is_some() {
            self.page.control().stop_waiting_for_lessons();
            self.page.synchronise(&mut self.environment);
        }
    }
}
