//! Recognises the user's saved runs in URLs. The address bar holds a copy of the run on screen. When the user returns
//! to such a URL, by a history [entry](crate::app::shell::model::app::entry::Entry) or a bookmark, the saved original
//! should open instead: it has the branches, and editing the copy would store the run a second time.

use super::App;
use super::address::is_at_opened_moment;
use super::entry::{Entry, OwnRun};
use super::history::RouteCause;
use crate::app::common::model::environment::PageEnvironment;
use crate::app::common::model::route::{COMPARE, Route, Subject};
use crate::app::shell::model::places::{NavigationMsg, Place};
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::saved_runs::model::current::RunsMsg;
use crate::app::stage::saved_runs::model::store;
use crate::document::encoded_run::EncodedRun;
use crate::document::input::single_run;
use crate::lesson::walkthrough::Walkthrough;
use crate::scenario::Run;
use crate::session::Session;
use crate::text::{Failure, Notice};

/// The run that a route opens in the sandbox.
fn linked_run(route: &Route) -> Option<Run> {
    let is_plain_run = route.subject == Subject::Sandbox && route.screen.is_none();
    if is_plain_run { single_run(&route.fragment) } else { None }
}

/// Whether a session is a later state of the run in one of its own addresses, which has its author's note as a chapter.
fn continues(session: &Session, addressed_run: &Run) -> bool {
    EncodedRun::of(session).continues(&Run { chapters: session.base().chapters.clone(), ..addressed_run.clone() })
}

/// A saved run's id, and the route to show once that run is open.
pub struct StoredRun {
    id: String,
    route: Route,
}

impl StoredRun {
    /// The stored run that is at exactly the moment in a link.
    pub fn matching_link(route: &Route, environment: &dyn PageEnvironment) -> Option<Self> {
        let id = store::find_equal(&linked_run(route)?, environment)?;
        let mut route = Route { fragment: String::new(), ..route.clone() };
        // A link that names no view opens in the simple view, whichever view the user prefers.
        route.view.set("view", route.view.get("view").or_else(|| Some("simple".to_owned())));
        Some(Self { id, route })
    }

    fn of_entry(history_entry: &Entry, environment: &dyn PageEnvironment) -> Option<Self> {
        match &history_entry.own_run {
            Some(OwnRun::Saved(id)) if store::load(id, environment).is_some() => {
                Some(Self { id: id.clone(), route: history_entry.route_to_open_run() })
            }
            _ => Self::matching_link(fallback_route(history_entry), environment),
        }
    }
}

/// The route to open if an entry's run is not in the storage. If it was saved and has since been deleted, the copy in
/// the address is used.
const fn fallback_route(history_entry: &Entry) -> &Route {
    if matches!(history_entry.own_run, Some(OwnRun::Saved(_))) {
        &history_entry.address
    } else {
        history_entry.route_after_reload()
    }
}

impl App {
    /// The route with which the page loads. A stored run becomes the one that this tab opens.
    pub(super) fn first_route(history_entry: &Entry, environment: &mut dyn PageEnvironment) -> Route {
        let mut route = match StoredRun::of_entry(history_entry, environment) {
            Some(stored_run) if store::select(&stored_run.id, environment) => stored_run.route,
            _ => fallback_route(history_entry).clone(),
        };
        // Only the address has the selection.
        if route.subject == Subject::Sandbox {
            route.view.set("select", history_entry.address.view.get("select"));
        }
        route
    }

    /// Shows the entry to which the browser has moved.
    pub(super) fn return_to(&mut self, history_entry: &Entry) {
        // A walkthrough from a file has the same route as the sandbox, so arriving there would not leave it.
        let is_sandbox_run = history_entry.own_run.is_some() || linked_run(&history_entry.address).is_some();
        if is_sandbox_run && self.page.walkthrough().is_some() && self.page.runs.route.fragment.is_empty() {
            self.navigate(NavigationMsg::Go(Place::Sandbox));
        }
        if self.has_replaced_unstored_run(history_entry) {
            self.arrive(history_entry.address.clone(), RouteCause::History);
        } else if self.has_run_of(history_entry) {
            self.arrive(history_entry.route_to_open_run(), RouteCause::History);
            // An entry without a history state is a link that the user has entered again. If they have moved within its
            // run since, or it compares that run with another one, it reopens as it is.
            let is_link = self.history.has_address_bar()
                && history_entry.state_json().is_none()
                && linked_run(&history_entry.address).is_some();
            let has_moved = self.page.session().is_some_and(|session| !is_at_opened_moment(session));
            if is_link && (has_moved || history_entry.address.view.get(COMPARE) != self.route().view.get(COMPARE)) {
                self.arrive(history_entry.address.clone(), RouteCause::Link);
            }
        } else if let Some(index) = self.unsaved_run_of(history_entry) {
            self.reopen(RunsMsg::OpenUnsaved(index), history_entry.route_to_open_run());
        } else if let Some(stored_run) = StoredRun::of_entry(history_entry, &self.environment) {
            self.open_stored(stored_run);
        } else {
            self.arrive(fallback_route(history_entry).clone(), RouteCause::History);
        }
    }

    /// Finds the run of an entry among those that are only in memory. The entry's address would lack its other branches.
    fn unsaved_run_of(&self, history_entry: &Entry) -> Option<usize> {
        let run = linked_run(&history_entry.address).filter(|_| history_entry.own_run.is_some())?;
        self.page.runs.find_unsaved(|session| continues(session, &run))
    }

    /// Whether another run has replaced one that only the entry's address has, such as a cluster that the user has not
    /// touched, or a walkthrough from a file.
    fn has_replaced_unstored_run(&self, Entry { address, route, own_run, .. }: &Entry) -> bool {
        let is_unstored = own_run.is_none() && route.subject == Subject::Sandbox && route.fragment.is_empty();
        if !is_unstored || route.screen.is_some() || address.fragment.is_empty() {
            return false;
        }
        let Some(run) = linked_run(address) else {
            let is_other = |walkthrough: &Walkthrough| walkthrough.link().is_ok_and(|link| link != address.fragment);
            return self.page.lesson_player.course().is_none_or(|course| course.walkthrough().is_some_and(is_other));
        };
        let mut open_sessions = self.page.session().into_iter().chain(self.page.runs.own_session());
        !open_sessions.any(|session| EncodedRun::of(session).continues(&run))
    }

    /// Whether an entry's run is still open, either on screen or set aside during a lesson. It need not be opened
    /// again.
    fn has_run_of(&self, history_entry: &Entry) -> bool {
        let runs = &self.page.runs;
        match &history_entry.own_run {
            Some(OwnRun::Saved(id)) => runs.own_id() == Some(id),
            Some(OwnRun::Unsaved) => linked_run(&history_entry.address)
                .is_none_or(|run| runs.own_session().is_some_and(|own_session| continues(own_session, &run))),
            // An election that the user runs by hand is always rebuilt from its URL.
            None if history_entry.route.subject == Subject::Election => false,
            None => {
                let open_fragments = [&self.page.runs.route.fragment, &self.page.navigation.sandbox.fragment];
                open_fragments.iter().any(|fragment| fragment.trim_start_matches('#') == history_entry.route.fragment)
            }
        }
    }

    pub(super) fn open_stored(&mut self, StoredRun { id, route }: StoredRun) {
        self.reopen(RunsMsg::OpenSaved(id), route);
    }

    /// Opens one of the user's runs in the sandbox, in the view that `route` names.
    fn reopen(&mut self, msg: RunsMsg, route: Route) {
        self.navigate(NavigationMsg::Go(Place::Sandbox));
        self.page.runs.route.clear();
        self.send_to_page(Effect::Runs(msg));
        // The run opens in the view that the user prefers, unless the route names one.
        self.page.view_state.is_protocol_view = self.page.preferences.is_protocol_view;
        self.restore_view(&route);
        self.pending_route = Some((
            Route { other_parameters: self.page.runs.route.other_parameters.clone(), ..route },
            RouteCause::History,
        ));
    }

    /// Compares a run that has opened from the URL with the storage. If it is the user's unsaved work, the save is
    /// tried again, which renews the warning. If it is an earlier state of a saved run, a notice offers the latest.
    pub(super) fn reconcile_with_storage(&mut self, route: &Route) {
        let was_unsaved = std::mem::take(&mut self.is_restoring_unsaved_run);
        // A guest is a run that the user has opened, but has not edited or saved.
        let is_guest = self.page.runs.is_guest() && self.page.session().is_some();
        let Some(run) = linked_run(route).filter(|_| is_guest) else { return };
        if was_unsaved {
            self.page.control().save_edit(&mut self.environment);
        } else if let Some(id) = store::find_continuation(&run, &self.environment) {
            self.page.notice.get_or_insert(Notice::Failed(Failure::EarlierState(id)));
        }
    }
}
