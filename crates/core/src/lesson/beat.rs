//! Keeps the narration of a lesson's [chapter](super::Chapter) in step with its run.
//!
//! The text appears one sentence at a time. For each sentence, the run plays to the event that the sentence describes,
//! and the picture highlights what it mentions. Such a pair of a sentence and an event is a [`Beat`]. A beat may
//! also have two short sentences, so line breaks separate the beats in a text.

use super::movement::{Movement, NamedMessage};
use serde::{Deserialize, Serialize};

/// The event that one sentence of a chapter describes, and what the picture highlights while that sentence is shown.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Beat {
    /// The position of the run after the event, as a number of steps from its start.
    pub position: u64,
    /// The nodes to mark, counted from 1.
    pub nodes: Vec<u8>,
    /// The client to mark, counted from 0.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub client: Option<u8>,
    /// The offset of the entry to frame in the logs of those nodes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub offset: Option<u64>,
    /// The task to mark in the drawing of those nodes' executor queues.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub task: Option<TaskMark>,
    /// Whether the sentence is about what a node decided in the event. A callout at that node then gives the reason.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_decision: bool,
    /// Whether the sentence is a definition or a key moment. *Play* gives it more time, and an article's figure stops
    /// at the first such decision.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub stops: bool,
    /// Whether the sentence asks the reader to run the node's next task.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub invites_task: bool,
    /// The step of a test that the sentence stands for. The executor's picture then shows that test.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub test_step: Option<TestStep>,
    /// Set if the sentence describes a movement, and so appears as that starts. Any other appears after the event.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub movement: Option<Movement>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub notes: Vec<NodeNote>,
}

/// A note beside a node, for something that the sentence mentions but the picture does not otherwise show.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct NodeNote {
    /// Counted from 1.
    pub node: u8,
    pub fact: Fact,
}

/// The subject of a note. Its value comes from the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Fact {
    RoundTrip,
    TimeoutRange,
    /// The time until the node's timer expires.
    TimeLeft,
    /// What remains of its lease, by its own clock.
    Lease,
    /// The time since the event at this position.
    TimeSince(u64),
    /// The time since it last received a message from a voter.
    Silence,
    SyncInterval,
    Term,
    Vote,
    /// The leader that it knows of.
    Leader,
    /// In the story: the last bid that it knows to be committed.
    HighestBid,
}

impl Beat {
    pub const fn message(&self) -> Option<&NamedMessage> {
        if let Some(Movement::Message(message)) = &self.movement { Some(message) } else { None }
    }
}

/// The kind of executor task that a beat highlights.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum TaskMark {
    /// The first task that is still waiting in the queue.
    WaitingPoll,
    /// The task that handled the last message.
    Message,
    PollState,
    /// The poll of the state that has preceded the last message.
    PollBeforeMessage,
    PollListeners,
    FetchTimeout,
    ShutdownTimeout,
}

/// A step in the test of a timeout against a mock executor.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum TestStep {
    CreateClock,
    ScheduleTimeout,
    FindNothingDue,
    ExpireTimeout,
    HandleResponse,
}

/// The beats of a chapter.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Beats {
    /// The beats before the question, one for each line of [`says`](super::ChapterWording::says). The last is at
    /// the chapter's position.
    pub opening: Vec<Beat>,
    /// The beats after the student has responded, one for each line of [`BeatWording::shows`]. The last is at the
    /// position that reveals the answer.
    pub answer: Vec<Beat>,
    /// The moment at which the [follow-up question](super::FollowUp) is asked. `None` if the run stays at the
    /// answer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub follow_up: Option<Beat>,
}

/// The text that only a chapter with beats has.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default)]
pub struct BeatWording {
    /// Narrates the run from the question to its answer.
    pub shows: String,
    /// For each beat of the chapter, the phrase that names what the picture marks. It may be empty.
    pub marked: Vec<String>,
    /// Whether the last sentence of `shows` is the result, so that no further text follows it.
    #[serde(skip)]
    pub ends_with_result: bool,
}

/// Splits English or Chinese text into sentences.
pub fn sentences(text: &str) -> Vec<&str> {
    let untrimmed_sentences = text.split_inclusive(['。', '？', '?', '\n']).flat_map(|part| part.split_inclusive(". "));
    untrimmed_sentences.map(str::trim).filter(|sentence| !sentence.is_empty()).collect()
}
