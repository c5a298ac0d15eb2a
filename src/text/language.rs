//! Everything that a language can say.
//!
//! `catalogue` implements these traits once for all languages. Callers use a `&dyn Language`, which has the methods of
//! all of them.

use super::{Art, Marks, PageTexts, Sentence, Words};
use crate::explain::{Because, Explanation, Question};
use crate::raft::{
    AnyKind, AnyNote, CompletedTask, Family, Fault, MessageSummary, Payload, ReplicaId, ReplicaSet, RoleKind,
    ShutdownOutcome, TaskKind, Timer, Value,
};
use crate::sim::{Command, CommandError, EventName, Property, ReplyStatus, Sim, Violation};
use crate::trace;
use std::fmt::Debug;

/// A language. Its own methods are those for which each protocol has a section.
pub trait Language: Events + Answers + Labels + Details + PageTexts + Marks + Traces + Sync + Debug {
    /// The language's folder in `locales/`.
    fn code(&self) -> &'static str {
        "en"
    }

    fn words(&self, family: Family) -> &'static Words;

    /// The short name of a message, for lists and labels.
    fn message(&self, summary: &MessageSummary<AnyKind>) -> String;

    /// The protocol's rule behind a note.
    fn rule_of(&self, note: &AnyNote) -> &'static str;

    /// The words of the protocol that a run uses.
    fn words_of(&self, sim: &Sim) -> &'static Words {
        self.words(sim.settings().protocol.family())
    }

    /// The rule that a step followed; `None` if the step decided nothing.
    fn rule(&self, explanation: &Explanation) -> Option<&'static str> {
        // A new leader's first entry only follows from its election.
        let election = explanation.why.filter(|(_, it)| it.role_change().is_some_and(|it| it.to == RoleKind::Leader));
        election.or(explanation.then).or(explanation.why).map(|(_, note)| self.rule_of(&note))
    }
}

/// What is said of a real cluster's trace.
pub trait Traces {
    /// What a node did wrong.
    fn wrong(&self, fault: &trace::Fault) -> Sentence;

    /// The rule that forbids it, and where to read more.
    fn rule_broken(&self, wrong: trace::Wrong) -> &'static str;

    /// One short sentence about an event.
    fn happened(&self, event: &trace::Event) -> Sentence;

    /// Says that a leader counts other voters than before.
    fn new_voters(&self, leader: ReplicaId, voters: ReplicaSet) -> Sentence;

    /// The words on a message that flies over the stage; empty if its shape says enough.
    fn on_message(&self, message: &trace::Message) -> &'static str;

    /// How much of a file was understood, and what had to be moved.
    fn understood(&self, trace: &trace::Trace) -> String;

    /// A place in a file: `Line 214`.
    fn line(&self, number: u32) -> String;
}

pub trait Events {
    /// One or two sentences about a step, and where to read more.
    fn step(&self, words: &Words, explanation: &Explanation) -> Sentence;

    /// One thing that a node did or decided, and why.
    fn note(&self, id: ReplicaId, note: &AnyNote) -> Sentence;

    /// Says what a command did.
    fn command(&self, done: &Command) -> Sentence;

    /// Why a replica stopped by itself.
    fn fault(&self, words: &Words, id: ReplicaId, fault: Fault) -> Sentence;

    /// Why a command cannot be carried out.
    fn cannot(&self, why: &CommandError) -> Sentence;

    /// Says that no new branch can begin, because there are `most` of them already.
    fn too_many_branches(&self, most: usize) -> Sentence;
}

/// Answers to questions, the safety properties, and the technical words.
pub trait Answers {
    /// The answer to a question about a moment, and where to read more.
    fn because(&self, words: &Words, question: Question, because: &Because) -> Sentence;

    /// The name of a property and its meaning in one sentence.
    fn property(&self, words: &Words, property: Property) -> (&'static str, String);

    /// A technical word, and its meaning in one or two sentences.
    fn art(&self, words: &Words, art: Art) -> (&'static str, String);

    /// Makes the technical words in a text explainable, each where it first occurs. Words that occur in `before`, the
    /// texts that were read earlier, stay plain.
    fn with_arts(&self, words: &Words, before: &[&str], text: &str) -> Sentence;

    /// Says which safety property was broken: at which event, by which nodes, and at which entry.
    fn violation(&self, words: &Words, violation: &Violation) -> Sentence;
}

/// Names of things, and the short texts beside them.
pub trait Labels {
    /// The name of a node or a client: `node 3`, `client 1`.
    fn who(&self, id: ReplicaId) -> Sentence;

    /// The short name of a node or a client: `3`, `c1`.
    fn mark(&self, id: ReplicaId) -> Sentence;

    /// The kinds of events by which the event list can be filtered. `view::Sieve` names a kind by its place in this
    /// list.
    fn event_kinds(&self) -> [&'static str; 8];

    /// What an executor's task will do, in a few words.
    fn task(&self, kind: TaskKind) -> Sentence;

    /// Says what a poll will find when it runs: the timers that have expired by then, and the number of messages.
    fn poll_finds(&self, timers: &[Timer], messages: usize) -> Sentence;

    /// Says which task an executor ran last, and how long that task had been queued.
    fn last_task(&self, ran: CompletedTask) -> Sentence;

    /// A task that waits on an executor, with the time at which it is due.
    fn task_at(&self, task: &str, due_us: u64) -> String;
    /// How many tasks an executor has run, and how many of them found nothing to do.
    fn task_counters(&self, ran: u64, empty: u64) -> String;

    /// One line about an event that can happen next. `summary` is that of the message, if the event is a delivery.
    fn pending(&self, name: &EventName, summary: Option<&MessageSummary<AnyKind>>) -> Sentence;

    /// One line about something that a node's executor will do next.
    fn pending_task(&self, replica: ReplicaId, does: Sentence) -> Sentence;

    /// Says why a message does not arrive: somebody holds it, or its receiver is paused.
    fn waits(&self, is_held: bool) -> &'static str;

    /// The role that a node took on, and its epoch.
    fn became(&self, words: &Words, role: RoleKind, epoch: u32) -> Sentence;

    /// The word for the state of a replica: its role, or why it is down.
    fn condition(&self, words: &Words, role: Option<RoleKind>, ended: Option<ShutdownOutcome>) -> &'static str;

    /// The accessible name of a replica: `Node 3, leader, epoch 2`. `word` is the word for its state, and `group` the
    /// letter of its group while there is a partition. The epoch and the group are left out if they are `None`.
    fn replica_name(
        &self,
        words: &Words,
        id: ReplicaId,
        word: &'static str,
        epoch: Option<u32>,
        is_paused: bool,
        group: Option<char>,
    ) -> Sentence;

    /// The content of an entry.
    fn payload(&self, payload: Payload) -> Sentence;

    /// An entry of the log table: its content, its epoch, its state and the reason for that. `state` is a
    /// `view::CellState` as a number.
    fn record(&self, words: &Words, payload: Payload, epoch: u32, state: usize, why: Sentence) -> Sentence;

    /// Says what a state machine was last told about the leader.
    fn told(&self, words: &Words, epoch: u32, leader: Option<ReplicaId>) -> Sentence;

    /// The position in a run: `event 12 + 1 task of 40`.
    fn position(&self, steps: u64, tasks: u32, length: u64) -> String;

    /// A length of time in the unit that suits it: `250 µs`, `12 ms`.
    fn span(&self, us: u32) -> String;

    /// Parts per million as percent, without zeros at the end.
    fn percent(&self, ppm: u32) -> String;

    /// A time on the clock: `2.874 s`.
    fn time(&self, us: u64) -> String;
}

/// A field that the simulation adds to those of the protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Field {
    /// Of a node: that it is paused.
    Paused,
    /// Of a node: how fast its clock runs.
    Clock,
    /// Of a link: whether it works.
    State,
    /// Of a link: how many messages are on their way.
    InFlight,
    /// Of a link: the shortest flight.
    ShortestLatency,
    /// Of a link: the longest flight.
    LongestLatency,
    /// Of a link: how many messages are lost.
    Lost,
    /// Of a link: how many messages arrive twice.
    Doubled,
    /// Of a link: how many messages may overtake others.
    Reordered,
    /// Of a client's message: the number of its request.
    Request,
    /// Of a client's message: which attempt it is.
    Attempt,
    /// Of a client's message: the write that it asks for.
    Sets,
    /// Of an answer to a client: what came of its request.
    Says,
    /// Of a message: what became of it.
    Fate,
    /// Of a message: the name by which commands refer to it.
    Name,
}

/// The fields of a node, a link and a message, and their values.
pub trait Details {
    fn field(&self, field: Field) -> &'static str;

    /// A field of a protocol. Names that stand in papers and code stay as they are; English words are translated.
    fn protocol_field(&self, name: &'static str) -> &'static str {
        name
    }

    /// The text for the value of a field.
    fn value(&self, words: &Words, value: Value) -> Sentence;

    /// The content of an entry, in a few characters.
    fn short_payload(&self, payload: Payload) -> String;

    /// The text for an offset, which may be unknown.
    fn offset(&self, offset: Option<u64>) -> String;

    /// Says how long ago a node was last heard, if ever.
    fn heard(&self, ago_ms: Option<u64>) -> String;

    /// Says what it means that a node is paused.
    fn is_paused(&self) -> &'static str;

    /// Says how fast a clock runs.
    fn clock(&self, rate_ppm: u32) -> String;

    /// Says whether a link works. It may be cut by itself, or blocked by a partition.
    fn link_state(&self, is_cut: bool, is_blocked: bool) -> &'static str;

    /// Says that a message was lost.
    fn lost(&self) -> &'static str;

    /// Says what a node answered a client.
    fn reply(&self, words: &Words, says: ReplyStatus) -> Sentence;
}
