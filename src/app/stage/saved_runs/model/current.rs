//! [`Runs`] holds the run on screen, opens other runs by replaying them, and remembers those to which the user can
//! return.
//!
//! Invalid input never opens as a different run, and opening a run never discards one of the user's. A run from a link
//! is a *guest*: it is saved only once the user edits it. Each saved run has its own entry in the [`store`].

use super::election_note::keep_note;
use super::opening::{Progress, Replay};
use super::store;
use super::store::{SaveState, SavedRun};
use crate::app::common::model::environment::PageEnvironment;
use crate::app::common::model::route::Route;
use crate::document::encoded_run::EncodedRun;
use crate::document::input;
use crate::scenario::Run;
use crate::scenario::link::LinkError;
use crate::session::{SavedBranch, Session};
use crate::text::{Failure, Notice};

/// The number of previous runs that are kept in memory for *Back*. Runs that could not be saved are kept in addition.
const PREVIOUS_RUNS_MAX: usize = 2;
/// The origin of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Source {
    /// The URL.
    Address,
    /// Browser storage, at startup.
    Storage,
    /// A file, a paste, or the list of saved runs.
    Input,
}

/// The current run, or why there is none.
#[derive(Clone, Debug)]
pub enum CurrentRun {
    /// The first run is still being replayed.
    Opening,
    /// The link is invalid.
    InvalidLink(LinkError),
    Shown(Box<Session>),
}

/// An open run with the state of its storage entry, as it is kept in memory while another one is shown.
#[derive(Clone, Debug)]
struct OpenRun {
    session: Box<Session>,
    is_guest: bool,
    save_state: SaveState,
}

impl OpenRun {
    fn is_unused(&self) -> bool {
        !self.is_guest && self.session.length() == 0 && !has_edits(&self.session)
    }
}

/// Opens or deletes a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RunsMsg {
    /// The URL fragment changed; it may be empty.
    Address(String),
    /// Opens a scenario, a link or a fragment.
    OpenText(String),
    /// Continues or cancels a long replay.
    ConfirmReplay(bool),
    /// Returns to the user's own run, or to the previous one.
    Back,
    /// Opens a saved run by its id.
    OpenSaved(String),
    /// Returns to a run that could not be saved, by the [index](Runs::find_unsaved) under which it is kept in memory.
    OpenUnsaved(usize),
    /// Deletes a saved run by its id.
    DeleteSaved(String),
}

/// The current run, the run that is being opened, and the runs to which the user can return.
#[derive(Clone, Debug)]
pub struct Runs {
    /// The part of the URL that names what is on the stage, with the visitor's parameters, such as `lang`. The shell
    /// decides when a change reaches the address bar.
    pub route: Route,
    current: CurrentRun,
    is_guest: bool,
    /// Whether the guest is an attempt at a lesson's task, which is stored with that task.
    is_attempt: bool,
    /// Whether that attempt was restored from storage, so that *Undo* does not reach its start.
    is_resumed: bool,
    /// Whether the guest is the [election that the user steps through by hand](crate::app::stage::election). Unlike
    /// other guests, it is not saved when it is edited.
    is_election: bool,
    /// The replay of the run that is being opened, with its origin and its storage entry.
    pending_replay: Option<(Replay, Source, SaveState)>,
    /// The user's own run, while a guest run is shown.
    own_run: Option<OpenRun>,
    /// The runs to which *Back* returns, oldest first.
    previous_runs: Vec<OpenRun>,
    /// The storage entry of the current run.
    save_state: SaveState,
    /// Whether the current run came from the link in the URL.
    is_from_address: bool,
    /// Counts the runs that have been shown.
    generation: u64,
    replacement_count: u64,
}

/// Whether a text contains a scenario, a backup or a link to a run.
#[must_use]
pub fn is_run(text: &str) -> bool {
    input::branches(text).is_ok()
}

/// Whether the user has added anything to a cluster.
fn has_edits(session: &Session) -> bool {
    let run = session.base();
    session.branches().iter().any(|branch| branch.commands > 0)
        || session.author_note().is_some()
        || !run.title.is_empty()
        || !run.starts.is_empty()
}

impl Runs {
    pub fn new(route: Route) -> Self {
        Self {
            route,
            current: CurrentRun::Opening,
            is_guest: false,
            is_attempt: false,
            is_resumed: false,
            is_election: false,
            pending_replay: None,
            own_run: None,
            previous_runs: Vec::new(),
            save_state: SaveState::default(),
            is_from_address: false,
            generation: 0,
            replacement_count: 0,
        }
    }

    /// The current run, or the reason why there is none.
    #[must_use]
    pub const fn current(&self) -> &CurrentRun {
        &self.current
    }

    /// The session of the current run, if one is open.
    #[must_use]
    pub fn session(&self) -> Option<&Session> {
        if let CurrentRun::Shown(session) = &self.current { Some(session) } else { None }
    }

    /// Like [`session`](Self::session), but mutable.
    pub fn session_mut(&mut self) -> Option<&mut Session> {
        if let CurrentRun::Shown(session) = &mut self.current { Some(session) } else { None }
    }

    /// The number of runs shown so far, and whether another is being opened. A caller compares this before and after
    /// passing in a link or a file: if it is unchanged, that input was rejected.
    pub(crate) const fn generation(&self) -> (u64, bool) {
        (self.generation, self.pending_replay.is_some())
    }

    /// Increases whenever the user replaces the run without following a link, for example with a file or a new cluster.
    pub(crate) const fn replacement_count(&self) -> u64 {
        self.replacement_count
    }

    pub(crate) const fn count_replacement(&mut self) {
        self.replacement_count += 1;
    }

    /// Whether the run is a guest: it came from a link or a lesson, for example, and is not saved until the user edits
    /// it.
    #[must_use]
    pub const fn is_guest(&self) -> bool {
        self.is_guest
    }

    /// Whether there is another run to go back to.
    #[must_use]
    pub fn has_back(&self, environment: &dyn PageEnvironment) -> bool {
        let is_away_from_own_run = self.is_guest || self.session().is_none();
        let has_saved_run =
            || store::load_latest(environment).is_some_and(|(encoded_run, _)| encoded_run.branches().is_ok());
        !self.previous_runs.is_empty() || is_away_from_own_run && (self.own_run.is_some() || has_saved_run())
    }

    /// The progress of the replay, once it has lasted long enough to be shown or needs confirmation.
    #[must_use]
    pub fn progress(&self) -> Option<Progress> {
        self.pending_replay.as_ref().and_then(|(replay, ..)| replay.progress())
    }

    /// Whether a replay is in progress and is not waiting for confirmation.
    #[must_use]
    pub fn is_replaying(&self) -> bool {
        self.pending_replay.as_ref().is_some_and(|(replay, ..)| replay.may_continue())
    }

    /// The saved runs other than the current one, including unreadable ones.
    #[must_use]
    pub fn saved(&self, environment: &dyn PageEnvironment) -> Vec<SavedRun> {
        store::list(environment).into_iter().filter(|run| Some(run.id.as_str()) != self.id()).collect()
    }

    /// The id under which the current run is saved.
    #[must_use]
    pub fn id(&self) -> Option<&str> {
        self.save_state.id()
    }

    /// The user's own run, even while a guest is shown.
    pub(crate) fn own_session(&self) -> Option<&Session> {
        self.session().filter(|_| !self.is_guest).or_else(|| Some(&self.own_run.as_ref()?.session))
    }

    /// The id under which [that run](Self::own_session) is saved.
    pub(crate) fn own_id(&self) -> Option<&str> {
        self.id().or_else(|| self.own_run.as_ref()?.save_state.id())
    }

    /// The runs of this visit whose last save failed.
    pub fn unsaved(&self) -> impl Iterator<Item = &Session> {
        let other_runs = self.own_run.iter().chain(&self.previous_runs).filter(|run| run.save_state.has_failed());
        self.session().filter(|_| self.save_state.has_failed()).into_iter().chain(other_runs.map(|run| &*run.session))
    }

    /// Finds a replaced run that could not be saved, the latest first.
    pub(crate) fn find_unsaved(&self, matches: impl Fn(&Session) -> bool) -> Option<usize> {
        self.previous_runs.iter().rposition(|run| run.save_state.has_failed() && matches(&run.session))
    }

    /// Whether closing the tab would lose something that the user has built or typed: a run that the storage rejected,
    /// or a note on a run that is never stored.
    pub(crate) fn has_unsaved_work(&self) -> bool {
        let guest_note = self.session().filter(|_| self.is_guest).and_then(Session::author_note);
        self.unsaved().any(has_edits) || guest_note.is_some_and(|note| !note.is_empty())
    }

    /// Whether the last save of the current run failed.
    pub(crate) const fn is_unsaved(&self) -> bool {
        self.save_state.has_failed()
    }

    /// A warning if a run could not be saved.
    pub(crate) fn warning(&self) -> Option<Notice> {
        self.unsaved().next().map(|_| Notice::NotKept)
    }

    /// Handles a message, and returns the notice to show, if any.
    pub fn update(&mut self, msg: RunsMsg, environment: &mut dyn PageEnvironment) -> Option<Notice> {
        match msg {
            RunsMsg::Address(fragment) => self.open_fragment(&fragment, environment),
            RunsMsg::OpenText(text) => self.open_text(&text, environment),
            RunsMsg::ConfirmReplay(should_continue) => self.confirm_replay(should_continue, environment),
            RunsMsg::Back => self.go_back(environment),
            RunsMsg::OpenSaved(id) => self.open_saved(store::load(&id, environment)?, Source::Input, environment),
            RunsMsg::OpenUnsaved(index) => {
                let run = self.previous_runs.remove(index);
                self.replace(*run.session, run.save_state, environment);
                self.warning()
            }
            RunsMsg::DeleteSaved(id) => {
                if !store::delete(&id, environment) {
                    return Some(Notice::Failed(Failure::NotDeleted));
                }
                self.own_run.take_if(|run| run.save_state.id() == Some(&id));
                self.previous_runs.retain(|run| run.save_state.id() != Some(&id));
                // There may now be space for a run that did not fit.
                self.save(environment);
                self.warning()
            }
        }
    }

    /// Replaces the current run with a new one, unless that is invalid.
    pub(crate) fn start(&mut self, run: Run, environment: &mut dyn PageEnvironment) -> Option<Notice> {
        match Session::from_run(run) {
            Ok(session) => self.begin(session, environment),
            Err(error) => Some(Notice::CannotOpen(error.into())),
        }
    }

    fn open_saved(
        &mut self,
        (encoded_run, save_state): (EncodedRun, SaveState),
        source: Source,
        environment: &mut dyn PageEnvironment,
    ) -> Option<Notice> {
        match encoded_run.branches() {
            Ok(branches) => self.open(branches, source, save_state, environment),
            Err(error) => self.report_open_error(source, error),
        }
    }

    /// The current run, if the user has worked on a task in it.
    pub(crate) fn task_attempt(&self) -> Option<&Session> {
        self.session().filter(|_| self.is_attempt)
    }

    /// Records that the user has acted on a lesson's task in the current guest run.
    pub(crate) const fn mark_attempt(&mut self) {
        self.is_attempt = self.is_guest;
    }

    /// Shows an attempt that was stored.
    pub(crate) fn resume_attempt(&mut self, session: Session) {
        self.visit(session);
        (self.is_attempt, self.is_resumed) = (true, true);
    }

    pub(crate) const fn is_resumed_attempt(&self) -> bool {
        self.is_resumed
    }

    /// The current run, if it is an election by hand.
    pub(crate) fn election(&self) -> Option<&Session> {
        self.session().filter(|_| self.is_election)
    }

    pub(crate) fn visit_election(&mut self, session: Session) {
        self.visit(session);
        self.is_election = true;
    }

    /// Returns from a lesson to a shared run, whose link is in the URL, or else to the user's own run.
    pub(crate) fn return_to_sandbox(
        &mut self,
        shared_session: Option<Session>,
        environment: &mut dyn PageEnvironment,
    ) -> Option<Notice> {
        (self.pending_replay, self.is_from_address) = (None, shared_session.is_some());
        let notice = match shared_session {
            Some(session) => {
                self.visit(session);
                None
            }
            None => {
                self.set_current_aside();
                self.open_own_run(environment)
            }
        };
        self.save(environment);
        notice
    }

    fn open_fragment(&mut self, fragment: &str, environment: &mut dyn PageEnvironment) -> Option<Notice> {
        self.is_from_address = false;
        self.save(environment);
        self.pending_replay = None;
        match input::decode_fragment(fragment) {
            Ok(Some(run)) => self.open(vec![run.into()], Source::Address, SaveState::default(), environment),
            Ok(None) => self.open_own_run(environment),
            Err(error) => {
                self.show_link_error(error);
                None
            }
        }
    }

    fn open_text(&mut self, text: &str, environment: &mut dyn PageEnvironment) -> Option<Notice> {
        match input::branches(text) {
            Ok(branches) => self.open(branches, Source::Input, SaveState::default(), environment),
            Err(error) => Some(Notice::CannotOpen(error)),
        }
    }

    /// Opens the user's own run: the one in memory, or else the latest saved one, or else a new one.
    fn open_own_run(&mut self, environment: &mut dyn PageEnvironment) -> Option<Notice> {
        if let Some(own_run) = self.own_run.take() {
            self.set_current(own_run);
            return None;
        }
        if self.session().is_some() && !self.is_guest {
            return None;
        }
        let Some(saved_run) = store::load_latest(environment) else {
            self.show_default_run(/* is_guest */ false);
            return None;
        };
        self.open_saved(saved_run, Source::Storage, environment)
    }

    fn show_default_run(&mut self, is_guest: bool) {
        let session = Session::from_run(Run::newcomer()).expect("the default cluster is valid");
        self.set_current(OpenRun { session: Box::new(session), is_guest, save_state: SaveState::default() });
    }

    /// Shows the error of an invalid link instead of a run.
    fn show_link_error(&mut self, error: LinkError) {
        self.set_current_aside();
        self.current = CurrentRun::InvalidLink(error);
    }

    /// Removes the current run. If it is the user's own, it is kept in memory so that the user can return to it.
    fn set_current_aside(&mut self) {
        if let Some(run) = self.take_current().filter(|run| !run.is_guest) {
            self.own_run = Some(run);
        }
    }

    /// Removes and returns the current run.
    fn take_current(&mut self) -> Option<OpenRun> {
        let save_state = std::mem::take(&mut self.save_state);
        let CurrentRun::Shown(session) = std::mem::replace(&mut self.current, CurrentRun::Opening) else { return None };
        Some(OpenRun { session, is_guest: self.is_guest, save_state })
    }

    /// Makes a run the current one.
    fn set_current(&mut self, OpenRun { session, is_guest, save_state }: OpenRun) {
        self.generation += 1;
        (self.is_attempt, self.is_resumed, self.is_election) = (false, false, false);
        (self.current, self.is_guest, self.save_state) = (CurrentRun::Shown(session), is_guest, save_state);
    }

    /// Starts to replay a run. A short one is shown at once, and a longer one by a later [`tick`](Self::tick).
    fn open(
        &mut self,
        branches: Vec<SavedBranch>,
        source: Source,
        save_state: SaveState,
        environment: &mut dyn PageEnvironment,
    ) -> Option<Notice> {
        match Replay::new(branches) {
            Ok(replay) => {
                self.pending_replay = Some((replay, source, save_state));
                self.tick(0.0, environment)
            }
            Err(error) => self.report_open_error(source, error.into()),
        }
    }

    /// Advances the pending replay by one frame's worth of steps, and shows its run when it finishes.
    pub fn tick(&mut self, elapsed_ms: f64, environment: &mut dyn PageEnvironment) -> Option<Notice> {
        let (replay, ..) = self.pending_replay.as_mut().filter(|(replay, ..)| replay.may_continue())?;
        let is_complete = replay.advance(elapsed_ms);
        if is_complete == Ok(false) {
            return None;
        }
        let (replay, source, save_state) = self.pending_replay.take()?;
        match is_complete.and_then(|_| replay.finish()) {
            Ok(session) => {
                let action_count = session.commands().len();
                // Warn if the replay does not reproduce the run that was recorded.
                let difference_notice =
                    session.difference().map(|first_difference| Notice::Differs(first_difference, action_count));
                self.show_replayed(session, source, save_state, environment);
                difference_notice.or_else(|| self.warning())
            }
            Err(error) => self.report_open_error(source, error.into()),
        }
    }

    /// Continues or cancels a long replay, as the user has chosen.
    fn confirm_replay(&mut self, should_continue: bool, environment: &mut dyn PageEnvironment) -> Option<Notice> {
        if let Some((replay, ..)) = self.pending_replay.as_mut().filter(|_| should_continue) {
            replay.confirm();
            return None;
        }
        let (_, source, _) = self.pending_replay.take()?;
        if source == Source::Address {
            self.route.clear();
        }
        if self.session().is_none() {
            if source == Source::Storage {
                self.show_default_run(/* is_guest */ true);
            } else {
                self.open_own_run(environment);
            }
        }
        Some(Notice::NotOpened)
    }

    /// Reports a run that cannot be opened, in the way that suits its origin.
    pub(crate) fn report_open_error(&mut self, source: Source, error: LinkError) -> Option<Notice> {
        match source {
            Source::Address => {
                self.show_link_error(error);
                None
            }
            Source::Storage => {
                self.show_default_run(/* is_guest */ true);
                Some(Notice::LostRun)
            }
            Source::Input => Some(Notice::CannotOpen(error)),
        }
    }

    /// Shows a run whose replay has finished.
    fn show_replayed(
        &mut self,
        session: Session,
        source: Source,
        mut save_state: SaveState,
        environment: &mut dyn PageEnvironment,
    ) {
        save_state.record_replay(&session);
        self.is_from_address = source == Source::Address;
        if source == Source::Input {
            self.replace(session, save_state, environment);
        } else {
            self.set_current_aside();
            self.set_current(OpenRun { session: Box::new(session), is_guest: source == Source::Address, save_state });
        }
    }

    /// Shows a run as a guest, such as the run of a lesson.
    pub fn visit(&mut self, session: Session) {
        self.pending_replay = None;
        self.set_current_aside();
        self.set_current(OpenRun { session: Box::new(session), is_guest: true, save_state: SaveState::default() });
    }

    /// Replaces a guest with the user's own run, if that run contains the moment shown.
    pub(crate) fn return_to_own_moment(&mut self) {
        let own_and_guest = self.own_run.as_ref().zip(self.session());
        if let Some(session) = own_and_guest.and_then(|(own_run, guest)| own_run.session.find_moment(guest))
            && let Some(own_run) = self.own_run.take()
        {
            self.set_current(OpenRun { session: Box::new(session), ..own_run });
        }
    }

    /// Shows a run and makes it the user's own. The notice offers the way back, if that leads to any work.
    pub fn begin(&mut self, session: Session, environment: &mut dyn PageEnvironment) -> Option<Notice> {
        self.count_replacement();
        self.replace(session, SaveState::default(), environment);
        self.warning().or_else(|| self.previous_runs.last().filter(|run| !run.is_unused()).map(|_| Notice::Replaced))
    }

    /// Shows `session` as the user's own run and saves it. The runs that it displaces are remembered for *Back*.
    fn replace(&mut self, session: Session, mut save_state: SaveState, environment: &mut dyn PageEnvironment) {
        self.pending_replay = None;
        self.save(environment);
        for run in [self.own_run.take(), self.take_current()].into_iter().flatten() {
            self.remember_for_back(run);
        }
        // Going back must not revive an outdated copy of this run.
        self.previous_runs.retain(|run| {
            run.save_state.has_failed() || save_state.id().is_none() || run.save_state.id() != save_state.id()
        });
        save_state.touch();
        self.set_current(OpenRun { session: Box::new(session), is_guest: false, save_state });
        self.route.clear();
        self.save(environment);
    }

    /// Keeps a run in memory. One that could not be saved is never dropped.
    fn remember_for_back(&mut self, open_run: OpenRun) {
        // An unused cluster, such as one between two changes of protocol, must not stand before the user's work.
        if open_run.is_unused() && !self.previous_runs.is_empty() {
            return;
        }
        self.previous_runs.push(open_run);
        let excess_count = self.previous_runs.len().saturating_sub(PREVIOUS_RUNS_MAX);
        self.previous_runs.extract_if(..excess_count, |run| !run.save_state.has_failed()).for_each(drop);
    }

    /// From a guest or an invalid link, returns to the user's own run. From that run, returns to the previous one.
    fn go_back(&mut self, environment: &mut dyn PageEnvironment) -> Option<Notice> {
        self.pending_replay = None;
        self.route.clear();
        if self.is_guest || self.session().is_none() {
            self.current = CurrentRun::Opening;
            return self.open_own_run(environment);
        }
        let mut open_run = self.previous_runs.pop()?;
        self.save(environment);
        // The run that is left stays in memory if only a guest takes its place, or if it could not be saved.
        match self.take_current() {
            Some(outgoing_run) if open_run.is_guest => self.own_run = Some(outgoing_run),
            Some(outgoing_run) if outgoing_run.save_state.has_failed() => self.previous_runs.insert(0, outgoing_run),
            _ => {}
        }
        open_run.save_state.touch();
        self.set_current(open_run);
        self.save(environment);
        self.warning()
    }

    /// Saves the run after an edit; a guest becomes the user's own. Returns false if the edit could not be saved.
    pub fn save_edit(&mut self, environment: &mut dyn PageEnvironment) -> bool {
        if self.is_election {
            return self.save(environment);
        }
        (self.is_attempt, self.is_resumed) = (false, false);
        if std::mem::take(&mut self.is_guest)
            && let Some(own_run) = self.own_run.take()
        {
            self.remember_for_back(own_run);
        }
        self.save(environment);
        !self.save_state.has_failed()
    }

    /// Saves the run unless it is a guest. Its link also goes to the screen that is shown after a panic, so that the
    /// run is not lost. Returns false only for the first of consecutive failures, so that the user is warned once.
    pub fn save(&mut self, environment: &mut dyn PageEnvironment) -> bool {
        let Some(encoded_run) = self.session().map(EncodedRun::of) else { return true };
        environment.set_run_for_crash_screen(encoded_run.link());
        if self.election().is_some_and(|session| session.author_note().is_some()) {
            keep_note(&encoded_run, environment);
        }
        if self.is_guest {
            return true;
        }
        let (had_failed, is_new) = (self.save_state.has_failed(), self.id().is_none());
        self.save_state.save(encoded_run, environment);
        // Otherwise a reload would show the sender's run again instead of the edited one.
        if is_new && self.is_from_address && self.save_state.survives_reload(environment) {
            self.route.clear();
        }
        had_failed || !self.save_state.has_failed()
    }
}
