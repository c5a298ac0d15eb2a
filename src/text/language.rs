//! The traits through which a language provides its text.
//!
//! `catalogue` implements these traits once for all languages. Callers use a `&dyn Language`, which has the methods of
//! all of them.

use super::{GlossaryTerm, Marks, PageTexts, Sentence, Terminology};
use crate::explain::{Explanation, Question, QuestionAnswer};
use crate::raft::{
    AnyKind, AnyNote, CompletedTask, Family, Fault, MessageSummary, Payload, ReplicaId, ReplicaSet, RoleKind,
    ShutdownOutcome, TaskKind, Timer, Value,
};
use crate::sim::{Command, CommandError, EventName, Property, ReplyStatus, Sim, Violation};
use crate::trace;
use std::fmt::Debug;

/// A language. This trait declares the text that differs by protocol, and its supertraits declare the rest.
pub trait Language: Events + Answers + Labels + Details + PageTexts + Marks + Traces + Sync + Debug {
    /// The language's folder in `locales/`.
    fn code(&self) -> &'static str {
        "en"
    }

    /// A protocol's vocabulary, such as “term” or “epoch”.
    fn words(&self, family: Family) -> &'static Terminology;

    /// The short name of a message, for lists and labels.
    fn message(&self, summary: &MessageSummary<AnyKind>) -> String;

    /// The protocol's rule behind a note, which is a node's record of something that it did and why.
    fn rule_of(&self, note: &AnyNote) -> &'static str;

    /// The vocabulary of the protocol that a run uses.
    fn words_of(&self, sim: &Sim) -> &'static Terminology {
        self.words(sim.settings().protocol.family())
    }

    /// The rule that a step followed; `None` if the step decided nothing.
    fn rule(&self, explanation: &Explanation) -> Option<&'static str> {
        // `why` is the step's cause and `then` its effect. The effect's rule is preferred, except after an election,
        // which matters more than the new leader's first entry.
        let election =
            explanation.why.filter(|(_, note)| note.role_change().is_some_and(|change| change.to == RoleKind::Leader));
        election.or(explanation.then).or(explanation.why).map(|(_, note)| self.rule_of(&note))
    }
}

/// Text about the logs that were imported from a real cluster.
pub trait Traces {
    /// Describes a violation.
    fn wrong(&self, fault: &trace::Fault) -> Sentence;

    /// The rule that was violated, and its source.
    fn rule_broken(&self, fault: trace::FaultKind) -> &'static str;

    /// One short sentence about an event.
    fn happened(&self, event: &trace::Event) -> Sentence;

    /// Reports that a leader's set of voters has changed.
    fn new_voters(&self, leader: ReplicaId, voters: ReplicaSet) -> Sentence;

    /// The label of a message in flight; empty if its symbol is sufficient.
    fn on_message(&self, message: &trace::Message) -> &'static str;

    /// Reports how many events and nodes were found in a file, and how many lines were not understood.
    fn understood(&self, trace: &trace::Trace) -> String;

    /// Names a line of a file: `Line 214`.
    fn line(&self, number: u32) -> String;
}

/// Sentences about what happens in a simulated run.
pub trait Events {
    /// Describes a step in one or two sentences, with a reference.
    fn step(&self, terminology: &Terminology, explanation: &Explanation) -> Sentence;

    /// Describes one action or decision of a node, and its reason.
    fn note(&self, id: ReplicaId, note: &AnyNote) -> Sentence;

    /// Describes the effect of a command.
    fn command(&self, command: &Command) -> Sentence;

    /// Explains why a replica stopped with a fatal error.
    fn fault(&self, terminology: &Terminology, id: ReplicaId, fault: Fault) -> Sentence;

    /// Explains why a command cannot be executed.
    fn cannot(&self, error: &CommandError) -> Sentence;

    /// Reports that no branch can be created, because the limit of `limit` has been reached.
    fn too_many_branches(&self, limit: usize) -> Sentence;
}

/// Answers to questions, the safety properties, and the glossary.
pub trait Answers {
    /// The answer to a question about the current state, with a reference.
    fn because(&self, terminology: &Terminology, question: Question, answer: &QuestionAnswer) -> Sentence;

    /// The name of a property and its meaning in one sentence.
    fn property(&self, terminology: &Terminology, property: Property) -> (&'static str, String);

    /// A glossary term (a *term of art*), and its definition in one or two sentences.
    fn art(&self, terminology: &Terminology, term: GlossaryTerm) -> (&'static str, String);

    /// Links the first occurrence of each glossary term in a text, unless it already occurs in `preceding_texts`.
    fn with_arts(&self, terminology: &Terminology, preceding_texts: &[&str], text: &str) -> Sentence;

    /// Reports which safety property was violated: at which event, by which nodes, and at which entry.
    fn violation(&self, terminology: &Terminology, violation: &Violation) -> Sentence;
}

/// Names and short labels.
pub trait Labels {
    /// The name of a node or a client: `node 3`, `client 1`.
    fn who(&self, id: ReplicaId) -> Sentence;

    /// The short name of a node or a client: `3`, `c1`.
    fn mark(&self, id: ReplicaId) -> Sentence;

    /// The kinds of events by which the event list can be filtered. `view::EventFilter` identifies a kind by its index
    /// in this list.
    fn event_kinds(&self) -> [&'static str; 8];

    /// Describes an executor's task in a few words.
    fn task(&self, kind: TaskKind) -> Sentence;

    /// Describes the work that a poll will find: the timers that have expired by then, and the number of messages.
    fn poll_finds(&self, timers: &[Timer], message_count: usize) -> Sentence;

    /// Reports which task an executor ran last, and how long that task had been queued.
    fn last_task(&self, task: CompletedTask) -> Sentence;

    /// Describes a queued task, with the time at which it is due.
    fn task_at(&self, task: &str, due_us: u64) -> String;
    /// Reports how many tasks an executor has run, and how many of them found no work.
    fn task_counters(&self, total: u64, empty_count: u64) -> String;

    /// Describes a pending event in one line. `summary` is that of the message, if the event is a delivery.
    fn pending(&self, name: &EventName, summary: Option<&MessageSummary<AnyKind>>) -> Sentence;

    /// Describes a pending task of a node's executor in one line.
    fn pending_task(&self, replica: ReplicaId, task: Sentence) -> Sentence;

    /// Explains why a message is not delivered: it is held, or its receiver is paused.
    fn waits(&self, is_held: bool) -> &'static str;

    /// Names a node's new role and its epoch.
    fn became(&self, terminology: &Terminology, role: RoleKind, epoch: u32) -> Sentence;

    /// The word for the state of a replica: its role, or why it is down.
    fn condition(
        &self,
        terminology: &Terminology,
        role: Option<RoleKind>,
        outcome: Option<ShutdownOutcome>,
    ) -> &'static str;

    /// The accessible name of a replica: `Node 3, leader, epoch 2`. `group` is the letter of its side of a partition.
    /// The epoch and the group are left out if they are `None`.
    fn replica_name(
        &self,
        terminology: &Terminology,
        id: ReplicaId,
        state_word: &'static str,
        epoch: Option<u32>,
        is_paused: bool,
        group: Option<char>,
    ) -> Sentence;

    /// The content of an entry.
    fn payload(&self, payload: Payload) -> Sentence;

    /// Describes an entry of the log table: its content, its epoch, its state and the reason for that state. `state` is
    /// a `view::CellState` as a number.
    fn record(
        &self,
        terminology: &Terminology,
        payload: Payload,
        epoch: u32,
        state: usize,
        reason: Sentence,
    ) -> Sentence;

    /// Describes the last leader change of which a state machine was notified.
    fn told(&self, terminology: &Terminology, epoch: u32, leader: Option<ReplicaId>) -> Sentence;

    /// The position in a run: `event 12 + 1 task of 40`.
    fn position(&self, steps: u64, tasks: u32, length: u64) -> String;

    /// Formats a duration in a suitable unit: `250 µs`, `12 ms`.
    fn span(&self, us: u32) -> String;

    /// Formats parts per million as a percentage, without trailing zeros.
    fn percent(&self, ppm: u32) -> String;

    /// Formats a point in time: `2.874 s`.
    fn time(&self, us: u64) -> String;
}

/// A field that the simulation adds to those of the protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Field {
    /// Whether a node is paused.
    Paused,
    /// The rate of a node's clock.
    Clock,
    /// Whether a link is up.
    State,
    /// The number of messages in flight on a link.
    InFlight,
    /// A link's minimum latency.
    ShortestLatency,
    /// A link's maximum latency.
    LongestLatency,
    /// A link's loss rate.
    Lost,
    /// A link's duplication rate.
    Doubled,
    /// A link's reordering rate.
    Reordered,
    /// The number of the request in a client's message.
    Request,
    /// The attempt number of a client's message.
    Attempt,
    /// The write that a client's message requests.
    Sets,
    /// The result in a response to a client.
    Says,
    /// The delivery status of a message.
    Fate,
    /// The name by which commands refer to a message.
    Name,
}

/// The fields of a node, a link and a message, and their values.
pub trait Details {
    fn field(&self, field: Field) -> &'static str;

    /// Names a protocol's field. Identifiers from papers and source code are kept, and English words are translated.
    fn protocol_field(&self, name: &'static str) -> &'static str {
        name
    }

    /// The text for the value of a field.
    fn value(&self, terminology: &Terminology, value: Value) -> Sentence;

    /// The content of an entry, in a few characters.
    fn short_payload(&self, payload: Payload) -> String;

    /// The text for an offset, which may be unknown.
    fn offset(&self, offset: Option<u64>) -> String;

    /// Reports the time since the last contact with a node, if there was any.
    fn heard(&self, ago_ms: Option<u64>) -> String;

    /// Explains what it means that a node is paused.
    fn is_paused(&self) -> &'static str;

    /// Describes the rate of a clock.
    fn clock(&self, rate_ppm: u32) -> String;

    /// Describes the state of a link. `is_cut` means that this one link has been disconnected, and `is_blocked` that it
    /// is either cut or crosses a partition.
    fn link_state(&self, is_cut: bool, is_blocked: bool) -> &'static str;

    /// Reports that a message was lost.
    fn lost(&self) -> &'static str;

    /// Describes a node's response to a client.
    fn reply(&self, terminology: &Terminology, status: ReplyStatus) -> Sentence;
}
