//! Declares the localised text of the page's interface: buttons, labels, and the narration, which is a headline about
//! the cluster's state with a line about the last change. `catalogue/page.rs` implements it.
//!
//! The names are part of the released API, and some are metaphors: a partition is `water` between `island`s, an
//! election timeout is `patience`, and a branch is a `future`.

use super::released_labels::PageLabels;
use super::{Notice, Sentence, Terminology};
use crate::explain::{Change, Headline, Reason, Write};
use crate::lesson::StudentResponse;
use crate::raft::{AnyKind, MessageSummary, ReplicaId, ReplicaSet, RoleKind};
use crate::scenario::InputError;
use crate::scenario::link::LinkError;
use crate::session::Fork;
use crate::sim::{ClientState, Command, CommandError, Outcome, Plan, RequestResult};

/// The context that the line below the headline needs, in addition to the change that it describes.
#[derive(Clone, Copy, Debug)]
pub struct ChangeContext {
    /// The number of votes that elect a leader.
    pub need: u32,
    /// The number of voters.
    pub of: u32,
    /// The number of voters that are running and not paused.
    pub left: u32,
    /// The role of the node that changed; `None` if it is not running.
    pub role: Option<RoleKind>,
    /// The epoch of that node.
    pub epoch: u32,
    /// The leader that the node knows, if that leader is running.
    pub leader: Option<ReplicaId>,
    /// The leader that the node knows, if that leader has stopped since. One of its messages arrived late.
    pub late: Option<ReplicaId>,
    /// The newest entry in the node's log, if a client wrote it.
    pub write: Option<Write>,
    /// Whether the node will lose its newest entry, because another entry is committed at the same index.
    pub is_in_vain: bool,
    /// Whether the node's newest entry changes the voters.
    pub has_new_voters: bool,
    /// Whether all nodes can reach each other.
    pub is_whole: bool,
    /// Whether the user triggered the event manually.
    pub is_by_hand: bool,
}

pub trait PageTexts {
    /// The labels of the page's buttons and sections.
    fn page(&self) -> &'static PageLabels;

    /// Describes an invalid field of external input.
    fn wrong_input(&self, error: &InputError) -> String;

    /// The headline for a moment, in a few words.
    fn headline(&self, terminology: &Terminology, headline: &Headline) -> Sentence;

    /// The line below the headline: one short sentence about the last change.
    fn brief(&self, terminology: &Terminology, change: Change, context: &ChangeContext) -> Sentence;

    /// Introduces the cluster before anything has happened.
    fn start(&self, terminology: &Terminology, voter_count: u32) -> Sentence;

    /// Explains why a node is in its current state.
    fn reason(&self, terminology: &Terminology, reason: Reason) -> Sentence;

    /// Describes a partition by the nodes on each side.
    fn water(&self, sides: &[ReplicaSet]) -> Sentence;

    /// Names the sender and the receiver of a message. The page shows this if it no longer knows why the message was
    /// sent.
    fn sender_and_receiver(&self, from: ReplicaId, to: ReplicaId) -> Sentence;

    /// The label of a button that navigates to a node: `To node 3`.
    fn to(&self, id: ReplicaId) -> Sentence;

    /// The label of the button that moves a node to another node's side of a partition.
    fn join(&self, peer: ReplicaId) -> Sentence;

    /// The label of the button that undoes a command.
    fn undo(&self, command: &Command) -> &'static str;

    /// A write: `x = 3`.
    fn write(&self, key: u16, value: u64) -> String;

    /// The label of a message in flight; empty if its symbol is sufficient.
    fn message_short(&self, summary: &MessageSummary<AnyKind>) -> &'static str;

    /// The accessible name of a message in flight.
    fn flight_name(&self, from: ReplicaId, to: ReplicaId, is_answer: bool, label: &str, entry_count: usize)
    -> Sentence;

    /// Tells screen readers when a node's election timeout expires. The time is in global microseconds.
    fn patience(&self, due_us: u64) -> Sentence;

    /// Tells screen readers which nodes are on the same side of a partition as a node.
    fn island(&self, same_side_nodes: ReplicaSet) -> Sentence;

    /// The accessible name of the client, with the outcome of its last write as the client knows it.
    fn client_knows(&self, last_write: Option<(String, Outcome)>) -> String;

    /// The placeholder for a log that ends before the visible entries: `7 behind`.
    fn behind(&self, entry_count: u64) -> String;

    /// Describes one of the two majorities during joint consensus: `old voters: 2 of 3`.
    fn must_agree(&self, is_new: bool, majority: u32, voter_count: u32) -> String;

    /// The labels for a leader's bar in the timeline, the longest first.
    fn reign(&self, terminology: &Terminology, leader: ReplicaId, epoch: u32) -> [Sentence; 3];

    /// Warns that some programs truncate a URL of this length.
    fn link_is_long(&self, length: usize) -> String;

    /// Describes an invalid shared link: a heading, and the remedy.
    fn bad_link(&self, error: &LinkError) -> (&'static str, String);

    /// The name of a network link: `link from node 1 to node 2`.
    fn link(&self, from: ReplicaId, to: ReplicaId) -> Sentence;

    /// The label of the action that swaps the arrival times of two messages.
    fn swap(&self, other_message: &str) -> String;

    /// The fields of a client: its known state and its settings.
    fn client_fields(&self, state: &ClientState) -> Vec<(&'static str, String)>;

    /// The outcome of a request, as its client knows it.
    fn outcome(&self, terminology: &Terminology, outcome: Outcome) -> String;

    /// The actual result of a request that a node accepted.
    fn truth(&self, terminology: &Terminology, result: RequestResult, offset: u64) -> String;

    /// Reports how many nodes store an entry.
    fn on_nodes(&self, count: u32) -> String;

    /// The label of a cluster setting, and its unit or a hint. `path` identifies the setting.
    fn setting(&self, path: &str) -> (&'static str, &'static str);

    /// The label of the menu item that replaces a voter with the node `id`.
    fn replaced_by(&self, id: ReplicaId) -> Sentence;

    /// The label of a rule that can be disabled. `name` is the rule's name in scenario files.
    fn switch(&self, name: &str) -> &'static str;

    /// Reports which rules are changed, in a short and a full form. Both are empty under the standard rules.
    fn altered(&self, terminology: &Terminology, rules: &[&str]) -> (String, String);

    /// The options of the setting at `path`.
    fn setting_choices(&self, path: &str) -> &'static [&'static str];

    /// Describes a scheduled command in one line. `error` is the reason why it failed when it was due.
    fn planned(&self, plan: &Plan, error: Option<&CommandError>) -> Sentence;

    /// The default name of a branch.
    fn future(&self, id: u32) -> String;

    /// Reports where a branch diverged from the branch `from`, and its length.
    fn future_left(&self, from: &str, fork: &Fork, length: u64) -> Sentence;

    /// Describes a learner's answer or action in a lesson. `choices` are the texts of the options.
    fn guess(&self, response: StudentResponse, choices: &[String]) -> Sentence;
    /// Lists a learner's answers in a lesson on one line, by chapter.
    fn result(&self, title: &str, variant: usize, answers: &[(usize, String)]) -> String;
    /// The heading above the answers of a printed lesson.
    fn answers(&self, variant: usize) -> String;
    /// Repeats the user's answer to a question that came with a link.
    fn you_said(&self, answer: &str) -> String;

    /// States the correct answer to a link's question, after the user's `guess`.
    fn right_is(&self, guess: Option<&str>, correct_answer: &str) -> String;
    /// Compares the node that the learner predicted with the actual one. `prediction` is `None` if none was made. An
    /// inner `None`, like an `actual` of `None`, means “none of the nodes”.
    fn guessed(&self, prediction: Option<Option<ReplicaId>>, actual: Option<ReplicaId>, is_right: bool) -> Sentence;

    /// Reports how many random runs the search for a safety violation has tried without success, and its speed.
    fn hunted(&self, event_count: u64, run_count: u64, rate: f64) -> String;

    /// Reports the size to which a run with a violation has been shrunk.
    fn made_small(&self, action_count: usize, event_count: u64, is_done: bool) -> String;

    /// Describes the outcome that the run would have had without an action.
    fn without(&self, outcome: &str) -> String;

    /// Joins two sentences.
    fn both(&self, first: &str, second: &str) -> String {
        format!("{first} {second}")
    }

    /// The duration of a lesson.
    fn minutes(&self, minutes: u8) -> String;

    /// The sentence of a notice, and the text of its button if it has one.
    fn notice(&self, notice: &Notice) -> (String, Option<&'static str>);
}
