//! A session is an open run: its settings, its history, the playhead and its branches. The page and the JavaScript
//! package both use it.
//!
//! The *position* is the number of steps taken, and the *trace* of a step lists what happened in it.
//! The *playhead* is a time between the last step and the next one, and the picture is drawn for this time. The
//! position and the playhead together are the *moment*. A session reads no real clock: its caller moves the playhead.
//!
//! A step consists of executor *tasks*, which the user can also run one by one. A step that has run only some of its
//! tasks is *open*, and [`Sim::tasks_into`] counts them.
//!
//! | File | Content |
//! | --- | --- |
//! | `opening` | Replaying a stored run incrementally |
//! | `before_1_0` | Migrating a run of the preview release |
//! | `branches` | Editing the past, and switching branches |
//! | `edit`, `undo` | Undo and redo |
//! | `saved` | Branches as runs, for storage |
//! | `note` | The note or question that the user adds to a shared run |
//! | `driver` | Steering a run from code |
//! | `dry_run` | Doing so on a copy of the cluster |
//! | `demonstration` | Branches in which a node is elected or an entry is overwritten |
//! | `reserve` | Adding a node |
//! | `moment` | Finding the moment of another session in this run |
//! | `condition` | Conditions on the state and on past events |
//! | `until` | Running until a condition holds |
//! | `milestones`, `milestone_cache` | The results of the run, such as wins and commits |
//! | `lost_heartbeat` | The first heartbeat that a new fault stops |
//! | `recent` | The traces of the steps around the current position |

mod answer_basis;
mod before_1_0;
mod branch;
mod branches;
mod condition;
mod demonstration;
mod driver;
mod dry_run;
mod edit;
mod lost_heartbeat;
mod milestone_cache;
mod milestones;
mod moment;
mod note;
mod opening;
mod received;
mod recent;
mod reserve;
mod saved;
mod twins;
mod undo;
mod until;

pub use branch::{ActError, BRANCHES_MAX, BranchView, Fork};
pub use condition::Condition;
pub use demonstration::Demonstration;
pub(crate) use driver::{Budget, Driver};
pub(crate) use dry_run::{DryRun, just_elected};
pub use edit::{Edit, Undoing};
pub use lost_heartbeat::{HeartbeatObstacle, LostHeartbeat};
pub use note::{AuthorNote, NOTE_CHARS_MAX, NoteAnchor};
pub use opening::{Difference, Opening};
pub use saved::SavedBranch;
pub(crate) use twins::{Twin, TwinKey};
pub use until::{Jump, Search};

use crate::executor::NEVER;
use crate::raft::{AnyDisk, DiskContents, Log, Payload, ProtocolSettings, Replica, ReplicaId, RoleKind};
use crate::scenario::{AT_US_MAX, InputError, POSITION_MAX, Run, Start, plain_names};
use crate::sim::{
    Command, CommandError, Digests, History, Mark, Placed, Plan, SendOutcome, Sim, SimSettings, TraceEvent,
    TraceEventKind,
};
use answer_basis::AnswerBasis;
use branch::Branch;
use edit::UndoEntry;
use recent::RecentTraces;
use std::rc::Rc;
use std::sync::Arc;

/// The maximum number of steps that [`Session::elect`] waits for an election.
const ELECTION_STEPS_MAX: u32 = 2_000;

/// A message that was lost in flight and is still drawn.
#[derive(Clone, Copy, Debug)]
pub struct LostFlight {
    /// The trace event that records the sending of the message.
    pub sent: TraceEvent,
    /// When it would have arrived, in global microseconds.
    pub at_us: u64,
}

/// An open run, with its position, branches and undo history.
#[derive(Clone, Debug)]
pub struct Session {
    /// The run as it was opened, without its commands, which are in the history.
    base: Run,
    /// The names of the nodes, sanitised for display.
    names: Vec<String>,
    author_note: Option<AuthorNote>,
    note_anchor: Option<NoteAnchor>,
    /// What the answer to the question in `base` rests on.
    answer_basis: Option<Rc<AnswerBasis>>,
    /// Whether a text beside the run refers to the values in its initial logs, as that of a lesson does.
    has_meaningful_initial_values: bool,
    history: History,
    playhead_us: u64,
    lost_flights: Vec<LostFlight>,
    last_trace: Vec<TraceEvent>,
    recent_traces: RecentTraces,
    milestone_cache: milestone_cache::MilestoneCache,
    pub(crate) twins: twins::Twins,
    /// The cluster before the last step, for showing what the step changed. `None` while the run plays.
    before: Option<Arc<Sim>>,
    /// The id, the name and the origin of the current branch.
    branch_header: branch::BranchHeader,
    other_branches: Vec<Rc<Branch>>,
    undo_stack: Vec<UndoEntry>,
    redo_stack: Vec<UndoEntry>,
    /// The number of branches created so far, which is also the id of the next one.
    next_branch_id: u32,
    /// Where the replay departed from the stored run when the session was opened, if it did.
    difference: Option<Difference>,
}

/// The initial disk of a replica. Each record of its log is a separate batch, and its value is its index in the log,
/// counted from 1.
fn initial_disk(protocol: &ProtocolSettings, start: &Start) -> AnyDisk {
    let mut log = Log::default();
    for (offset, &epoch) in (0..).zip(&start.log) {
        log.append_batch(epoch, &[Payload::Set { key: 0, value: offset + 1 }]);
    }
    let Start { epoch, leader, voted, high_watermark: committed, .. } = *start;
    protocol.disk_of(DiskContents { epoch, leader, voted, committed, log })
}

fn sim_settings(run: &Run) -> SimSettings {
    SimSettings {
        replicas: run.replicas,
        seed: run.seed,
        links: run.links,
        client: run.client,
        protocol: run.protocol.clone(),
        disks: run.starts.iter().map(|start| initial_disk(&run.protocol, start)).collect(),
    }
}

/// The history of a run at its start.
fn initial_history(run: &Run) -> History {
    let sim = Sim::with_extensions(sim_settings(run), run.extensions.clone());
    History::starting_from(sim, run.commands.clone(), run.plans.clone())
}

impl Session {
    /// Opens a run at its moment.
    ///
    /// # Errors
    /// [`InputError`] if the run is invalid, or one of its commands is not possible at its position.
    pub fn from_run(run: Run) -> Result<Self, InputError> {
        Opening::of(run)?.finish()
    }

    /// Where the run first differs from the one that was shared, if it does.
    #[must_use]
    pub const fn difference(&self) -> Option<Difference> {
        self.difference
    }

    /// Makes a node start an election, and runs until the election ends. Returns whether the node is the leader.
    pub fn elect(&mut self, id: ReplicaId) -> bool {
        let has_started = self.sim().campaign(id).is_none_or(|event| self.act(Command::RunNow { event }).is_ok());
        has_started && self.finish_election(id)
    }

    /// Runs until the election of a node ends. Returns whether the node is the leader.
    pub fn finish_election(&mut self, id: ReplicaId) -> bool {
        let role_in = |sim: &Sim| sim.replica(id).map(|replica| replica.status().role);
        for _ in 0..ELECTION_STEPS_MAX {
            if !matches!(role_in(self.sim()), Some(RoleKind::Candidate | RoleKind::Prospective)) || !self.step() {
                break;
            }
        }
        role_in(self.sim()) == Some(RoleKind::Leader)
    }

    /// The session of [`Run::newcomer`].
    #[must_use]
    pub fn newcomer() -> Self {
        let run = Run::newcomer();
        let history = initial_history(&run);
        Self::from_history(run, history)
    }

    /// Creates a session at the current position of a history.
    fn from_history(run: Run, history: History) -> Self {
        let now_us = history.now().now_us();
        let playhead_us = run.playhead_us.clamp(now_us, history.next_due_us().max(now_us));
        let mut session = Self {
            names: plain_names(&run.names),
            answer_basis: AnswerBasis::of(&run.chapters, &history),
            base: Run { commands: Vec::new(), plans: Vec::new(), ..run },
            author_note: None,
            note_anchor: None,
            has_meaningful_initial_values: false,
            history,
            playhead_us,
            lost_flights: Vec::new(),
            last_trace: Vec::new(),
            recent_traces: RecentTraces::default(),
            milestone_cache: milestone_cache::MilestoneCache::default(),
            twins: twins::Twins::default(),
            before: None,
            branch_header: branch::BranchHeader::default(),
            other_branches: Vec::new(),
            undo_stack: Vec::new(),
            redo_stack: Vec::new(),
            next_branch_id: 1,
            difference: None,
        };
        session.look_back();
        session
    }

    /// The cluster at the current position.
    #[must_use]
    pub const fn sim(&self) -> &Sim {
        self.history.now()
    }

    /// The run as it was opened, with the current title and without its commands; see [`run`](Self::run).
    #[must_use]
    pub const fn base(&self) -> &Run {
        &self.base
    }

    /// The names of the nodes as they are shown. The name is empty if a node has only its number; the list is empty if
    /// no node has a name.
    #[must_use]
    pub fn names(&self) -> &[String] {
        &self.names
    }

    /// The run with all its commands. It opens at the current moment.
    #[must_use]
    pub fn run(&self) -> Run {
        self.run_of(&self.history, self.playhead_us)
    }

    fn run_of(&self, history: &History, playhead_us: u64) -> Run {
        Run {
            commands: history.commands().to_vec(),
            plans: history.all_scheduled(),
            chapters: self.chapters_in(history),
            position: history.now().steps(),
            tasks: history.now().tasks_into(),
            playhead_us,
            digest: Some(history.now().short_digest()),
            ..self.base.clone()
        }
    }

    /// The position, in steps.
    #[must_use]
    pub const fn position(&self) -> u64 {
        self.history.now().steps()
    }

    /// The furthest position reached.
    #[must_use]
    pub const fn length(&self) -> u64 {
        self.history.end()
    }

    /// The playhead, in global microseconds.
    #[must_use]
    pub const fn playhead_us(&self) -> u64 {
        self.playhead_us
    }

    /// The end of the recorded history or the playhead, whichever is later, in global microseconds.
    #[must_use]
    pub fn known_us(&self) -> u64 {
        self.history.end_us().max(self.playhead_us)
    }

    /// The time of the next step in global microseconds, or [`NEVER`] if nothing is pending.
    #[must_use]
    pub fn next_due_us(&self) -> u64 {
        self.history.next_due_us()
    }

    /// The trace of the last step.
    #[must_use]
    pub fn last_step(&self) -> &[TraceEvent] {
        &self.last_trace
    }

    /// The lost messages that are still drawn, because they would not have arrived yet.
    #[must_use]
    pub fn lost(&self) -> &[LostFlight] {
        &self.lost_flights
    }

    /// The number of steps that have begun: the position, plus one if a step [is open](Self::is_open).
    #[must_use]
    pub fn begun(&self) -> u64 {
        self.position() + u64::from(self.is_open())
    }

    /// The retained traces of the steps around the current position, each with the position after its step. Later steps
    /// are included if they have already been played.
    pub fn traces(&self) -> impl DoubleEndedIterator<Item = (u64, &[TraceEvent])> {
        self.recent_traces.iter().map(|(step, trace)| (step, self.trace_so_far(step).unwrap_or(trace)))
    }

    /// The trace of an open step. If the user has gone back into it, the retained trace has tasks that are yet to run.
    fn trace_so_far(&self, step: u64) -> Option<&[TraceEvent]> {
        (self.is_open() && step == self.begun()).then(|| self.last_step())
    }

    /// The trace of the step that ends at a position, if it is retained.
    pub fn trace_at(&self, step: u64) -> Option<&[TraceEvent]> {
        self.trace_so_far(step).or_else(|| self.recent_traces.get(step))
    }

    /// The messages in the retained traces that were sent up to the current position, in order.
    pub fn sent(&self) -> impl Iterator<Item = &TraceEvent> {
        let position = self.begun();
        let past_steps = self.traces().take_while(move |&(step, _)| step <= position);
        past_steps.flat_map(|(_, trace)| trace).filter(|event| matches!(event.kind, TraceEventKind::Sent { .. }))
    }

    /// The cluster before the last step; `None` while the run plays.
    #[must_use]
    pub fn before(&self) -> Option<&Sim> {
        self.before.as_deref()
    }

    /// Replays the run and returns the cluster right after a step, or `None` if the run has not reached that step.
    #[must_use]
    pub fn after_step(&self, step: u64) -> Option<Sim> {
        let mut sim_after_step = None;
        self.history.visit(step, step, |sim, _| sim_after_step = Some(sim.clone()));
        sim_after_step
    }

    /// Replays the recorded steps from `first_step` to `last_step`, and passes the trace of each to `visitor`. A step
    /// is identified by the position after it. The session's position does not change.
    pub fn visit_traces(&self, first_step: u64, last_step: u64, visitor: &mut dyn FnMut(u64, &[TraceEvent])) {
        let last_step = last_step.min(self.length());
        self.history.visit(first_step.max(1), last_step, |sim, _| visitor(sim.steps(), sim.last_step()));
    }

    /// Replays the recorded steps from `first_step` to `last_step`, and passes the trace of each to `visitor`. A step
    /// is identified by the position after it. The session's position does not change.
    pub fn visit_states(&self, first_step: u64, last_step: u64, visitor: &mut dyn FnMut(&Sim)) {
        self.history.visit(first_step, last_step.min(self.length()), |sim, _| visitor(sim));
    }

    pub fn set_title(&mut self, title: String) {
        self.base.title = title;
    }

    /// Says whether a text beside the run, such as that of a lesson, refers to the values in its initial logs.
    pub const fn set_meaningful_initial_values(&mut self, are_meaningful: bool) {
        self.has_meaningful_initial_values = are_meaningful;
    }

    /// Whether an entry comes from the initial logs, and has a value that nobody has chosen. Such logs are given as terms
    /// alone.
    #[must_use]
    pub fn has_invented_value(&self, offset: u64, term: u32) -> bool {
        let has_entry = |start: &Start| usize::try_from(offset).is_ok_and(|index| start.log.get(index) == Some(&term));
        !self.has_meaningful_initial_values && self.base.starts.iter().any(has_entry)
    }

    /// The commands of the whole run in order, including those after the current position.
    #[must_use]
    pub fn commands(&self) -> &[Placed] {
        self.history.commands()
    }

    /// The scheduled commands that are still waiting, ordered by time.
    #[must_use]
    pub fn scheduled(&self) -> &[Plan] {
        // Leave out those that the playhead has passed although they could not be performed. `skipped` lists them.
        &self.history.scheduled()[self.history.about_to_skip(self.playhead_us).count()..]
    }

    /// The scheduled commands that the cluster rejected, with their errors.
    pub fn skipped(&self) -> impl Iterator<Item = (Plan, CommandError)> {
        self.history.skipped().chain(self.history.about_to_skip(self.playhead_us))
    }

    /// The marks of the whole run, in order: role changes, commits, faults and safety violations.
    #[must_use]
    pub fn marks(&self) -> &[Mark] {
        self.history.marks()
    }

    /// The marks up to the current position.
    #[must_use]
    pub fn past_marks(&self) -> &[Mark] {
        &self.marks()[..self.marks().partition_point(|mark| mark.step <= self.position())]
    }

    /// The commands up to the current position.
    #[must_use]
    pub fn past_commands(&self) -> &[Placed] {
        &self.commands()[..self.commands().partition_point(|placed| placed.step < self.position())]
    }

    /// Seeks to the last recorded position at or before a time.
    pub fn seek_time(&mut self, at_us: u64) {
        let _ = self.history.seek_time(at_us);
        self.playhead_us = self.sim().now_us();
        self.refresh_traces();
        self.set_playhead(at_us);
    }

    #[must_use]
    pub fn digests(&self) -> Digests {
        self.sim().digests()
    }

    /// Whether any message is in flight at the playhead. Messages that are held or queued at a paused node do not
    /// count.
    #[must_use]
    pub fn has_messages_in_flight(&self) -> bool {
        let now_us = self.playhead_us;
        let is_in_flight = |held: Option<(u64, u64)>, queued_us: Option<u64>| {
            held.is_none() && queued_us.is_none_or(|at_us| at_us > now_us)
        };
        self.sim().flights().any(|(_, flight)| is_in_flight(flight.held, flight.paused_arrival_us))
            || !self.lost_flights.is_empty()
    }

    /// The leader with the highest epoch, and that epoch.
    #[must_use]
    pub fn leader(&self) -> Option<(ReplicaId, u32)> {
        self.sim().leader()
    }

    /// Moves the playhead. It stays between the last step and the next one.
    pub fn set_playhead(&mut self, at_us: u64) {
        self.playhead_us = at_us.clamp(self.sim().now_us(), self.next_due_us().max(self.sim().now_us()));
        if self.playhead_us == NEVER {
            self.playhead_us = self.sim().now_us();
        }
        // A stored run cannot hold a later time.
        self.playhead_us = self.playhead_us.min(AT_US_MAX).max(self.sim().now_us());
    }

    /// Whether the run is as long as a run may be, so that it can take no more steps.
    #[must_use]
    pub const fn is_full(&self) -> bool {
        self.position() >= POSITION_MAX
    }

    /// Whether the last step is not complete: some of its executor tasks have not run.
    #[must_use]
    pub fn is_open(&self) -> bool {
        self.sim().tasks_into() > 0
    }

    /// Runs the next step. Returns false if nothing is pending or the run [is full](Self::is_full).
    pub fn step(&mut self) -> bool {
        self.before = None;
        self.advance_with(History::step)
    }

    /// Like [`step`](Self::step), but also saves a copy of the cluster for [`before`](Self::before).
    pub fn step_and_look(&mut self) -> bool {
        self.before = Some(Arc::new(self.sim().clone()));
        self.advance_with(History::step)
    }

    /// Runs one executor task of the next step. Returns false if nothing is pending or the run [is
    /// full](Self::is_full).
    pub fn step_task(&mut self) -> bool {
        self.before = Some(Arc::new(self.sim().clone()));
        self.advance_with(History::step_task)
    }

    /// Runs the next step without retaining its trace for display, which makes long runs a third faster. Call
    /// [`look_back`](Self::look_back) after the last such step.
    pub fn step_unseen(&mut self) -> bool {
        // No error is lost here, because all recorded commands were checked when the run was opened.
        let has_stepped = !self.is_full() && self.history.step().unwrap_or(false);
        self.playhead_us = if has_stepped { self.sim().now_us() } else { self.playhead_us };
        has_stepped
    }

    fn advance_with(&mut self, advance: impl FnOnce(&mut History) -> Result<bool, CommandError>) -> bool {
        if self.is_full() || !advance(&mut self.history).unwrap_or(false) {
            return false;
        }
        self.playhead_us = self.sim().now_us();
        self.lost_flights.retain(|flight| flight.at_us > self.playhead_us);
        self.retain_last_trace();
        true
    }

    /// Takes the trace of the last step from the retained ones. A cluster that was copied, as for *Undo*, lacks it.
    fn recall_last_trace(&mut self) {
        self.recent_traces.get(self.position()).unwrap_or_default().clone_into(&mut self.last_trace);
    }

    /// Retains the trace of the last step for display.
    fn retain_last_trace(&mut self) {
        self.history.now().last_step().clone_into(&mut self.last_trace);
        collect_lost(&mut self.lost_flights, &self.last_trace);
        self.recent_traces.put(self.begun(), self.history.now().last_step());
    }

    /// Seeks to a position.
    pub fn seek(&mut self, step: u64) {
        self.seek_task(step, 0);
    }

    /// Seeks to the point within a step at which `tasks` of its tasks have run.
    pub fn seek_task(&mut self, step: u64, tasks: u32) {
        let _ = self.history.seek(step, tasks);
        self.playhead_us = self.sim().now_us();
        self.refresh_traces();
    }

    /// Moves back by one step, or to the start of the current step if it is incomplete.
    pub fn step_back(&mut self) {
        self.seek(if self.is_open() { self.position() } else { self.position().saturating_sub(1) });
    }

    /// Updates the traces, the lost messages and the previous state for this position. It replays the surrounding steps
    /// only if their traces are not retained.
    fn refresh_traces(&mut self) {
        let position = self.position();
        if self.is_open() || !self.recent_traces.covers(position.saturating_sub(LOST_MESSAGE_WINDOW_STEPS), position) {
            self.look_back();
            return;
        }
        let now_us = self.sim().now_us();
        // Use the previous state if the history still has it, and otherwise replay up to it.
        let previous_sim = self.history.before().filter(|previous_sim| previous_sim.steps() + 1 == position);
        self.before = previous_sim.cloned().or_else(|| self.after_step(position.checked_sub(1)?)).map(Arc::new);
        self.lost_flights.clear();
        let nearby_traces = self
            .recent_traces
            .iter()
            .filter(|&(step, _)| step + LOST_MESSAGE_WINDOW_STEPS > position && step <= position);
        for (_, trace) in nearby_traces {
            collect_lost(&mut self.lost_flights, trace);
        }
        self.recall_last_trace();
        self.lost_flights.retain(|flight| flight.at_us > now_us);
    }

    /// Replays the steps around the current position, to rebuild the retained traces, the lost messages and the
    /// previous state.
    pub fn look_back(&mut self) {
        let position = self.position();
        let now_us = self.sim().now_us();
        let mut lost_flights = Vec::new();
        let mut recent_traces = RecentTraces::default();
        let mut previous_sim = None;
        let is_open = self.is_open();
        let last_step = if is_open { position } else { self.length().min(position + REPLAY_STEPS_AFTER) };
        self.history.visit(position.saturating_sub(REPLAY_STEPS_BEFORE), last_step, |sim, trace| {
            let step = sim.steps();
            if step + LOST_MESSAGE_WINDOW_STEPS > position && step <= position {
                collect_lost(&mut lost_flights, trace);
            }
            if step + 1 == self.begun() {
                previous_sim = Some(Arc::new(sim.clone()));
            }
            if step > 0 {
                recent_traces.put(step, sim.last_step());
            }
        });
        self.recent_traces = recent_traces;
        self.before = previous_sim;
        self.lost_flights = lost_flights;
        if is_open {
            self.retain_last_trace();
        } else {
            self.recall_last_trace();
        }
        self.lost_flights.retain(|flight| flight.at_us > now_us);
    }
}

/// The number of past steps that are searched for lost messages. No cluster takes this many steps while one message is
/// in flight.
const LOST_MESSAGE_WINDOW_STEPS: u64 = 200;
/// The number of steps that are replayed for display before the current position, and after it if they are recorded.
const REPLAY_STEPS_BEFORE: u64 = 800;
const REPLAY_STEPS_AFTER: u64 = 200;

fn collect_lost(lost_flights: &mut Vec<LostFlight>, trace: &[TraceEvent]) {
    for event in trace {
        if let TraceEventKind::Sent { at_us, outcome: SendOutcome::Lost | SendOutcome::Cut, .. } = event.kind {
            lost_flights.push(LostFlight { sent: *event, at_us });
        }
    }
}
