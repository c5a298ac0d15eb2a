//! Records the history of a run in a form that can be searched backwards for causes.
//!
//! The run is replayed once. Each change of a node's role, vote, log or commit index becomes a [`Fact`] in the
//! [`Journal`], and each message that a node handled becomes a [`Hop`].
//!
//! A run advances in steps. A step is either a *command* from outside, such as a crash that the user orders, or an
//! *event* that the simulator has scheduled, such as a delivery. A *position* counts the steps taken so far, so step 5
//! leads from position 4 to position 5.

use super::chain::{EntryId, Hop};
use crate::decision::Replay;
use crate::explain::{entry_on, is_same_entry, stored_log};
use crate::raft::{
    AnyKind, AnyNote, Ballot, ClientResponse, Entry, Log, LogEnd, MessageSummary, NoteCategory, Payload, ReplicaId,
    ReplicaSet, RoleKind, StateMachineRequest, TimerKind, Traffic, Verdict,
};
use crate::session::Session;
use crate::sim::command_of;
use crate::sim::{
    Command, DiskNote, EventName, HandledInput, InputSource, Sim, TraceEventKind, client_number, disk_notes_of,
    inputs_of,
};
use std::collections::BTreeMap;
use std::ops::Range;
use std::rc::Rc;

/// The journal covers at most this many of the latest events.
pub const EVENTS_MAX: u64 = 100_000;
/// Pass this as the upper bound of a search to search the whole journal.
pub(super) const ANY_STEP: u64 = u64::MAX;

/// The last time that a node heard from its leader.
#[derive(Clone, Copy, Debug)]
pub(super) struct LeaderContact {
    pub leader: ReplicaId,
    pub step: u64,
    pub at_us: u64,
    /// The position after the leader sent that message.
    pub sent_step: u64,
}

/// The events that preceded a node's request for votes or pre-votes.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Trigger {
    pub contact: Option<LeaderContact>,
    /// The last contact through a replication message, even an empty one. Other messages do not reset KRaft's fetch
    /// timer.
    pub replication_contact: Option<LeaderContact>,
    /// Whether the user made the timer fire.
    pub is_forced: bool,
    /// A TimeoutNow or EndQuorumEpoch request.
    pub handover_request: Option<Hop>,
}

/// What happened to a node.
#[derive(Clone, Debug)]
pub(super) enum Change {
    Campaigned {
        term: u32,
        log: LogEnd,
        trigger: Trigger,
    },
    RequestedPreVotes {
        trigger: Trigger,
    },
    Started,
    Stopped,
    Voted {
        candidate: ReplicaId,
        term: u32,
        log: LogEnd,
    },
    /// The node rejected or ignored a request for its vote or pre-vote.
    Rejected {
        request: Hop,
        note: AnyNote,
    },
    /// The node gave up an election or a pre-vote that it had lost.
    Conceded {
        note: AnyNote,
    },
    /// The candidate counted a vote in its favour.
    Counted {
        voter: ReplicaId,
    },
    Elected {
        term: u32,
    },
    SteppedDown {
        term: u32,
        later_term: u32,
        note: AnyNote,
    },
    /// These entries were added to its log.
    Gained(Vec<EntryId>),
    Lost(Vec<EntryId>),
    /// The commit index rose, and now also covers the offsets `start..end`.
    Committed {
        start: u64,
        end: u64,
        is_leader: bool,
    },
    /// The node answered a read after applying `applied_count` entries.
    Read {
        key: u16,
        value: Option<u64>,
        applied_count: u64,
    },
}

/// A change of one node, and the step that made it.
#[derive(Clone, Debug)]
pub(super) struct Fact {
    pub step: u64,
    pub at_us: u64,
    pub node: ReplicaId,
    pub change: Change,
    /// The message that caused the change.
    pub message: Option<Hop>,
    /// The input that caused the change, if its step has several.
    pub input: Option<Rc<HandledInput>>,
}

/// The facts and the handled messages of a run, in order.
#[derive(Clone, Debug, Default)]
pub(super) struct Journal {
    /// The position at which it begins.
    pub start: u64,
    pub facts: Vec<Fact>,
    /// Each step that handled a message, with that message.
    hops: Vec<(u64, Hop)>,
    /// The leader at its start, with its term.
    pub first_leader: Option<(ReplicaId, u32)>,
    /// The positions after the commands that a node refused.
    pub refused_steps: Vec<u64>,
    /// One for each position from `start`.
    times_us: Vec<u64>,
}

/// The state of a node that is kept from one step to the next.
#[derive(Clone, Default)]
struct NodeState {
    log: Vec<Entry>,
    /// What the node compares in an election. In KRaft, even an empty log can have an epoch.
    log_end: (u32, u64),
    term: u32,
    commit_end: u64,
    is_leader: bool,
    is_running: bool,
    trigger: Trigger,
    /// The messages that have arrived, but that the node has not handled yet.
    inbox: Vec<Hop>,
    /// The offset after the last entry whose result, such as the sum after an `Add`, the node has sent to a client.
    answered_end: u64,
}

/// Builds a journal from the successive states of a cluster.
#[derive(Default)]
struct Recorder {
    journal: Journal,
    nodes: Vec<NodeState>,
    /// The step that sent each message, by sender, receiver and message number.
    sent_steps: BTreeMap<(ReplicaId, ReplicaId, u32), u64>,
    /// The keys that clients have read, the latest last.
    read_keys: Vec<u16>,
    /// The step, the message and the input that new facts get.
    step: u64,
    message: Option<Hop>,
    input: Option<Rc<HandledInput>>,
}

pub(super) fn is_replication(message: MessageSummary<AnyKind>) -> bool {
    matches!(message.traffic(), Traffic::Entries | Traffic::Heartbeats)
}

/// Whether a message refuses a vote or a pre-vote.
pub(super) fn is_rejection(message: MessageSummary<AnyKind>) -> bool {
    (message.traffic(), message.verdict) == (Traffic::Votes, Verdict::Refused)
}

fn is_from(hop: &Hop, source: InputSource) -> bool {
    source == if client_number(hop.from).is_some() { InputSource::Request } else { InputSource::Message(hop.from) }
}

fn is_resignation(hop: &Hop) -> bool {
    (hop.summary.traffic(), hop.summary.verdict) == (Traffic::Resignation, Verdict::Request)
}

/// The stable code of the reason for a change of role, in either protocol.
pub(super) fn reason_code(note: AnyNote) -> String {
    serde_json::json!(note)["became"]["cause"].as_str().unwrap_or_default().to_owned()
}

/// Whether a node that stops seeking votes on this message has lost, and is not merely overtaken by a later election.
fn is_concession(note: AnyNote, old_term: u32, message: Option<Hop>) -> bool {
    let Some(change) = note.role_change() else { return false };
    matches!(change.from, Some(RoleKind::Prospective | RoleKind::Candidate))
        && match reason_code(note).as_str() {
            "majority_refused" | "election_timeout" => true,
            "leader_spoke" | "leader_named" if (change.from, change.epoch) == (Some(RoleKind::Candidate), old_term) => {
                true
            }
            _ => message.is_some_and(|hop| is_rejection(hop.summary)),
        }
}

/// The inputs of a step with their states. If the step is a command that interrupted an event, those of that event come
/// first, since no step's trace has them.
fn replay_inputs(session: &Session, step: u64, interrupted_tasks: u32) -> Vec<HandledInput> {
    let Some(Replay { start, inputs, .. }) = Replay::past(session, step) else { return Vec::new() };
    let run_tasks = |sim: &mut Sim| (0..interrupted_tasks).for_each(|_| _ = sim.step_task());
    (interrupted_tasks > 0).then(|| start.replay_by_input(&run_tasks)).into_iter().flatten().chain(inputs).collect()
}

/// How many tasks of an event had run when the command at `step` interrupted it.
pub(super) fn interrupted_tasks(session: &Session, step: u64) -> u32 {
    let commands = session.commands();
    commands.binary_search_by_key(&step, |placed| placed.step + 1).map_or(0, |index| commands[index].tasks)
}

impl Recorder {
    fn push_fact(&mut self, sim: &Sim, node: ReplicaId, change: Change) {
        let (step, message, input) = (self.step, self.message.filter(|hop| hop.to == node), self.input.clone());
        self.journal.facts.push(Fact { step, at_us: sim.now_us(), node, change, message, input });
    }

    /// Records the step that `sim` has just taken. The first call only establishes the initial state.
    fn record_step(&mut self, session: &Session, sim: &Sim) {
        let (step, trace) = (sim.steps(), sim.last_step());
        let is_command = command_of(trace).is_some();
        let is_first = self.nodes.is_empty();
        self.nodes.resize(sim.replicas().into(), NodeState::default());
        self.journal.times_us.push(sim.now_us());
        // A restart from a backup or with a truncated log can be impossible. That counts as a refusal too.
        let stays_down = |(_, note)| matches!(note, DiskNote::NoBackup | DiskNote::EntryNotInLog { .. });
        if is_command
            && (matches!(trace.last().map(|event| event.kind), Some(TraceEventKind::Refused(_)))
                || disk_notes_of(trace).any(stays_down))
        {
            self.journal.refused_steps.push(step);
        }
        self.step = step;
        let (inputs, interrupted_tasks) = (inputs_of(trace), interrupted_tasks(session, step));
        if is_first || inputs.len() == 1 && interrupted_tasks == 0 {
            self.record_input(sim, inputs[0].source, is_first || is_command);
        } else {
            for input in replay_inputs(session, step, interrupted_tasks).into_iter().map(Rc::new) {
                self.input = Some(Rc::clone(&input));
                self.record_input(&input.after, input.source, is_command);
            }
            self.input = None;
        }
        // An idle node has no message left to handle.
        for (id, node_state) in sim.ids().zip(&mut self.nodes).filter(|(_, node_state)| !node_state.inbox.is_empty()) {
            if !sim.has_unfinished_work(id)
                && sim.raft_client(id).is_none_or(|client| client.next_due_us() > sim.now_us())
            {
                node_state.inbox.clear();
            }
        }
        if is_first {
            self.journal.facts.clear();
            self.journal.first_leader = sim.leader();
        }
    }

    /// Records one input of a step. `sim` is the cluster after it, with a trace of only that input.
    fn record_input(&mut self, sim: &Sim, source: InputSource, may_affect_any_node: bool) {
        let trace = sim.last_step();
        let first_task = trace.iter().position(|event| matches!(event.kind, TraceEventKind::Task { .. }));
        self.message = None;
        for (index, event) in trace.iter().enumerate() {
            if first_task == Some(index) {
                self.take_message(event.replica, source);
            }
            self.record_event(sim, event.replica, event.kind);
        }
        for id in sim.ids().filter(|&id| may_affect_any_node || trace.iter().any(|event| event.replica == id)) {
            self.record_state_changes(sim, id);
        }
        // An answer follows the commit that allows it.
        for event in trace {
            if let TraceEventKind::Note(note) = event.kind
                && let Some(ClientResponse::Done { offset, value }) = note.answer()
            {
                self.record_read(sim, event.replica, offset, value);
            }
        }
    }

    /// Moves the message of an input, if it has one, from a node's inbox to the journal.
    fn take_message(&mut self, id: ReplicaId, source: InputSource) {
        let inbox = &mut self.nodes[id.index()].inbox;
        self.message = inbox.iter().position(|hop| is_from(hop, source)).map(|index| inbox.remove(index));
        self.journal.hops.extend(self.message.map(|hop| (self.step, hop)));
    }

    fn record_event(&mut self, sim: &Sim, id: ReplicaId, kind: TraceEventKind) {
        let step = self.step;
        match kind {
            TraceEventKind::Sent { to, number, .. } => _ = self.sent_steps.insert((id, to, number), step),
            // A delivery is wasted if its receiver is down. Only the others reach an inbox.
            TraceEventKind::Delivered { from, number, summary, is_wasted: false } => {
                if let (Some(node_state), Some(&sent_step)) =
                    (self.nodes.get_mut(id.index()), self.sent_steps.get(&(from, id, number)))
                {
                    node_state.inbox.push(Hop { from, to: id, number, sent_step, delivered_step: step, summary });
                }
            }
            TraceEventKind::Command(Command::RunNow { event: EventName::Timer { replica, timer, .. } }) => {
                self.nodes[replica.index()].trigger.is_forced =
                    matches!(timer.kind, TimerKind::Election | TimerKind::Fetch);
            }
            TraceEventKind::Command(
                Command::Ask { request: StateMachineRequest::Read { key }, .. } | Command::ClientRead { key, .. },
            ) => {
                self.read_keys.retain(|&other_key| other_key != key);
                self.read_keys.push(key);
            }
            TraceEventKind::Note(note) => self.record_note(sim, id, note),
            _ => {}
        }
    }

    /// Records the change of role or the vote that a node's note reports.
    fn record_note(&mut self, sim: &Sim, id: ReplicaId, note: AnyNote) {
        let node_state = &mut self.nodes[id.index()];
        let ((epoch, end), term) = (node_state.log_end, node_state.term);
        let last_entry = LogEnd { epoch, end };
        if let Some(role_change) = note.role_change() {
            // The leader hands over with EndQuorumEpoch in KRaft, and in Raft with TimeoutNow, whose code is "told".
            let is_handover =
                |hop: &Hop| is_resignation(hop) || role_change.to == RoleKind::Candidate && reason_code(note) == "told";
            node_state.trigger.handover_request =
                self.message.filter(is_handover).or(node_state.trigger.handover_request);
            let trigger = node_state.trigger;
            // A change of role uses up the trigger, except that a pre-vote passes it on to its election. The contacts
            // are kept, unless the node has just started and so has no previous role.
            if role_change.to != RoleKind::Prospective {
                node_state.trigger = role_change
                    .from
                    .map(|_| Trigger { is_forced: false, handover_request: None, ..trigger })
                    .unwrap_or_default();
            }
            if role_change.from == Some(RoleKind::Leader) {
                self.push_fact(sim, id, Change::SteppedDown { term, later_term: role_change.epoch, note });
            }
            match role_change.to {
                RoleKind::Candidate => {
                    self.push_fact(sim, id, Change::Campaigned { term: role_change.epoch, log: last_entry, trigger });
                }
                RoleKind::Prospective => self.push_fact(sim, id, Change::RequestedPreVotes { trigger }),
                RoleKind::Leader => {
                    self.nodes[id.index()].trigger = Trigger::default();
                    self.push_fact(sim, id, Change::Elected { term: role_change.epoch });
                }
                _ if is_concession(note, term, self.message) => {
                    self.push_fact(sim, id, Change::Conceded { note });
                }
                _ => {}
            }
        } else if note.ballot().is_some_and(|ballot| ballot != Ballot::Granted) {
            if let Some(request) = self.message {
                self.push_fact(sim, id, Change::Rejected { request, note });
            }
        } else if let Some((peer, true)) = note.vote().filter(|_| !note.is_pre_vote()) {
            // A granted vote is noted twice: by the voter, and by the candidate that counts it.
            let term = sim.status(id).map_or(term, |status| status.epoch);
            let is_count = note.summary().category == NoteCategory::Count;
            let change = if is_count {
                Change::Counted { voter: peer }
            } else {
                Change::Voted { candidate: peer, term, log: last_entry }
            };
            self.push_fact(sim, id, change);
        }
    }

    /// Records how a node's log and commit index have changed.
    fn record_state_changes(&mut self, sim: &Sim, id: ReplicaId) {
        let Some(status) = sim.status(id) else { return };
        let (node_state, is_running) = (&mut self.nodes[id.index()], sim.replica(id).is_some());
        node_state.log_end = stored_log(sim, id).map_or((0, 0), Log::last);
        let (_, end) = node_state.log_end;
        // Find the prefix that the old and the new log share. The old rest was lost, and the new rest was gained.
        let mut common_length = node_state.log.len().min(usize::try_from(end).unwrap_or(usize::MAX));
        // A node's own snapshot removes nothing, although `entry_on` then falls back on the cluster's committed log,
        // which can differ after a violation.
        let applied_end =
            if node_state.is_leader && status.role == RoleKind::Leader { end } else { node_state.commit_end };
        let compacted_end = sim.log(id).map_or(0, |log| log.start().end_offset).min(applied_end);
        while common_length as u64 > compacted_end
            && entry_on(sim, id, common_length as u64 - 1)
                .is_some_and(|entry| !is_same_entry(entry, node_state.log[common_length - 1]))
        {
            common_length -= 1;
        }
        let lost_entries: Vec<_> = (common_length as u64..)
            .zip(node_state.log.drain(common_length..))
            .map(|(offset, entry)| EntryId::new(offset, entry))
            .collect();
        let gained_entries: Vec<_> = (common_length as u64..end)
            .map_while(|offset| Some(EntryId::new(offset, entry_on(sim, id, offset)?)))
            .collect();
        node_state.log.extend(gained_entries.iter().map(|entry| entry.entry()));
        let commit_end = status.committed.filter(|_| is_running).unwrap_or(0);
        // A node commits as the leader if it leads before or after the step.
        let (old_commit_end, is_leader) =
            (node_state.commit_end, node_state.is_leader || status.role == RoleKind::Leader);
        (node_state.term, node_state.commit_end, node_state.is_leader) =
            (status.epoch, commit_end, is_running && status.role == RoleKind::Leader);
        // A message from the leader of the node's term counts as a contact.
        if let Some(hop) = self
            .message
            .filter(|hop| hop.to == id && status.leader == Some(hop.from) && hop.summary.epoch == status.epoch)
        {
            node_state.trigger.contact = Some(LeaderContact {
                leader: hop.from,
                step: self.step,
                at_us: sim.now_us(),
                sent_step: hop.sent_step,
            });
            if is_replication(hop.summary) {
                node_state.trigger.replication_contact = node_state.trigger.contact;
            }
            node_state.trigger.handover_request = Some(hop)
                .filter(is_resignation)
                .or(node_state.trigger.handover_request.filter(|request| request.from == hop.from));
        }
        if std::mem::replace(&mut node_state.is_running, is_running) != is_running {
            self.push_fact(sim, id, if is_running { Change::Started } else { Change::Stopped });
        }
        if !lost_entries.is_empty() {
            self.push_fact(sim, id, Change::Lost(lost_entries));
        }
        if !gained_entries.is_empty() {
            self.push_fact(sim, id, Change::Gained(gained_entries));
        }
        if commit_end > old_commit_end {
            self.push_fact(sim, id, Change::Committed { start: old_commit_end, end: commit_end, is_leader });
        }
    }

    /// Records a response to a client if it answers a read. A response does not name its request, so it counts as a
    /// read unless it is the result of the last applied entry. The key is inferred from the value.
    fn record_read(&mut self, sim: &Sim, id: ReplicaId, applied_count: u64, value: Option<u64>) {
        let node_state = &mut self.nodes[id.index()];
        let log = node_state.log.get(..usize::try_from(applied_count).unwrap_or(usize::MAX)).unwrap_or(&node_state.log);
        let has_result =
            log.last().is_some_and(|entry| matches!(entry.payload, Payload::Register | Payload::Add { .. }));
        // The first response after such an entry carries its result. Any further one answers a read.
        if has_result && std::mem::replace(&mut node_state.answered_end, applied_count) != applied_count {
            return;
        }
        let has_this_value = |key: &u16| match log.iter().rev().find(|entry| writes_key(entry.payload, *key)) {
            Some(Entry { payload: Payload::Set { value: written_value, .. }, .. }) => value == Some(*written_value),
            last_write => last_write.is_some() == value.is_some(),
        };
        if let Some(key) = self.read_keys.iter().copied().rfind(has_this_value) {
            self.push_fact(sim, id, Change::Read { key, value, applied_count });
        }
    }
}

/// Whether an entry changes the value of a key.
pub(super) const fn writes_key(payload: Payload, target_key: u16) -> bool {
    matches!(payload, Payload::Set { key, .. } | Payload::Add { key, .. } if key == target_key)
}

impl Journal {
    /// The journal of a run up to its present position.
    pub fn of(session: &Session) -> Self {
        let mut recorder = Recorder::default();
        recorder.journal.start = session.position().saturating_sub(EVENTS_MAX);
        session.visit_states(recorder.journal.start, session.position(), &mut |sim| recorder.record_step(session, sim));
        recorder.journal
    }

    /// The latest fact up to a step that passes a test.
    pub fn last_fact(&self, step: u64, predicate: &dyn Fn(&Fact) -> bool) -> Option<&Fact> {
        self.facts[..self.facts.partition_point(|fact| fact.step <= step)].iter().rfind(|fact| predicate(fact))
    }

    pub fn first_fact(&self, predicate: &dyn Fn(&Fact) -> bool) -> Option<&Fact> {
        self.facts.iter().find(|fact| predicate(fact))
    }

    /// The last message of a step that came from `source`.
    pub fn handled_message(&self, step: u64, source: InputSource) -> Option<Hop> {
        let earlier_hops =
            self.hops[..self.hops.partition_point(|&(handled_step, _)| handled_step <= step)].iter().rev();
        earlier_hops
            .take_while(|&&(handled_step, _)| handled_step == step)
            .map(|&(_, hop)| hop)
            .find(|hop| is_from(hop, source))
    }

    /// The senders of the messages of some kind that a node handled during some steps.
    pub fn senders(
        &self,
        to: ReplicaId,
        steps: &Range<u64>,
        predicate: &dyn Fn(MessageSummary<AnyKind>) -> bool,
    ) -> ReplicaSet {
        let hops = self.hops.iter().filter(|(step, hop)| *step > steps.start && *step <= steps.end && hop.to == to);
        hops.filter(|(_, hop)| predicate(hop.summary)).map(|(_, hop)| hop.from).collect()
    }

    /// Finds the last message that `node` handled up to `step`, and returns the position at which it was sent.
    pub fn last_message_sent_step(&self, node: ReplicaId, step: u64) -> Option<u64> {
        self.hops
            .iter()
            .rfind(|(handled_step, hop)| *handled_step <= step && hop.to == node)
            .map(|(_, hop)| hop.sent_step)
    }

    pub fn time_us(&self, step: u64) -> u64 {
        let index = usize::try_from(step.saturating_sub(self.start)).unwrap_or(usize::MAX);
        self.times_us.get(index).or(self.times_us.last()).copied().unwrap_or_default()
    }

    /// The last position before a time, or else the first.
    pub fn position_before_time(&self, at_us: u64) -> u64 {
        self.start + self.times_us.partition_point(|&time_us| time_us < at_us).saturating_sub(1) as u64
    }
}
