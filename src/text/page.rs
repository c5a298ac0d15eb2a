//! What the page itself says: its buttons, the headline, and the short sentences on its stage.

use super::released_labels::PageLabels;
use super::{Notice, Sentence, Words};
use crate::explain::{Change, Headline, Reason, Write};
use crate::lesson::Guess;
use crate::raft::{AnyKind, MessageSummary, ReplicaId, ReplicaSet, RoleKind};
use crate::scenario::InputError;
use crate::scenario::link::LinkError;
use crate::session::Fork;
use crate::sim::{ClientState, Command, CommandError, Outcome, Plan, RequestResult};

/// What the line below the headline needs to know besides the change.
#[derive(Clone, Copy, Debug)]
pub struct Around {
    /// How many votes elect a leader.
    pub need: u32,
    /// How many nodes have a vote.
    pub of: u32,
    /// How many voters run.
    pub left: u32,
    /// The role of the node that changed; `None` if it does not run.
    pub role: Option<RoleKind>,
    /// The epoch of that node.
    pub epoch: u32,
    /// The leader that the node knows, if that leader runs.
    pub leader: Option<ReplicaId>,
    /// The leader that the node knows, if that leader is down by now: a message of it arrived late.
    pub late: Option<ReplicaId>,
    /// The newest entry in the node's log, if a client wrote it.
    pub write: Option<Write>,
    /// Whether another entry is committed in its place, so that the node will lose it.
    pub is_in_vain: bool,
    /// Whether that entry says who votes.
    pub has_new_voters: bool,
    /// Whether all nodes can reach each other.
    pub is_whole: bool,
    /// Whether the visitor made the event happen by hand.
    pub is_by_hand: bool,
}

pub trait PageTexts {
    /// The words on buttons and the names of parts of the page.
    fn page(&self) -> &'static PageLabels;

    /// The texts of the lesson that a first visit opens, as in the language's folder of `lessons/`.
    fn first_lesson(&self) -> &'static str;

    /// What is wrong with a field of something that came from outside.
    fn wrong_input(&self, error: &InputError) -> String;

    /// The headline for a moment, in a few words.
    fn headline(&self, words: &Words, headline: &Headline) -> Sentence;

    /// The line below the headline: one short sentence about the last change.
    fn brief(&self, words: &Words, change: Change, around: &Around) -> Sentence;

    /// Introduces the cluster before anything has happened. `of` is the number of voters.
    fn start(&self, words: &Words, of: u32) -> Sentence;

    /// Says why a node is in its present state.
    fn reason(&self, words: &Words, reason: Reason) -> Sentence;

    /// Says which nodes the water between the islands keeps apart.
    fn water(&self, islands: &[ReplicaSet]) -> Sentence;

    /// Names the sender and the receiver of a message. It stands in for the reason when that is not known any more.
    fn sender_and_receiver(&self, from: ReplicaId, to: ReplicaId) -> Sentence;

    /// The text of a button that leads to a node: `To node 3`.
    fn to(&self, id: ReplicaId) -> Sentence;

    /// The text of the button that brings a node back to the side of another one.
    fn join(&self, with: ReplicaId) -> Sentence;

    /// The text of the button that undoes a command.
    fn undo(&self, done: &Command) -> &'static str;

    /// A write: `x = 3`.
    fn write(&self, key: u16, value: u64) -> String;

    /// The words on a message that flies over the stage; empty if its shape says enough.
    fn message_short(&self, summary: &MessageSummary<AnyKind>) -> &'static str;

    /// The accessible name of a message in flight. `says` are the words on it, and `entries` is how many entries it
    /// carries.
    fn flight_name(&self, from: ReplicaId, to: ReplicaId, is_answer: bool, says: &str, entries: usize) -> Sentence;

    /// Says when the patience of a node ends, in global microseconds, for whoever does not see its fuse.
    fn patience(&self, us: u64) -> Sentence;

    /// Says with whom a node is on an island, for whoever does not see the water.
    fn island(&self, with: ReplicaSet) -> Sentence;

    /// The accessible name of the client: what it knows of its last write.
    fn client_knows(&self, last: Option<(String, Outcome)>) -> String;

    /// Stands in the place of a log that ends before the entries that are shown: `7 behind`.
    fn behind(&self, entries: u64) -> String;

    /// Stands between the nodes while the old and the new voters decide together: `old voters: 2 of 3`.
    fn must_agree(&self, is_new: bool, need: u32, of: u32) -> String;

    /// The texts for the bar of a leader in the line of time, the longest first.
    fn reign(&self, words: &Words, leader: ReplicaId, epoch: u32) -> [Sentence; 3];

    /// Warns that some programs cut off a link of this length.
    fn link_is_long(&self, letters: usize) -> String;

    /// What is wrong with a link: a heading, and what can be done.
    fn bad_link(&self, error: &LinkError) -> (&'static str, String);

    /// The name of a link: `link from node 1 to node 2`.
    fn link(&self, from: ReplicaId, to: ReplicaId) -> Sentence;

    /// The text of the act that makes two messages swap their times of arrival. `other` is the name of the other
    /// message.
    fn swap(&self, other: &str) -> String;

    /// The fields of a client: what it believes, and how it behaves.
    fn client_fields(&self, state: &ClientState) -> Vec<(&'static str, String)>;

    /// What a client knows of a request.
    fn outcome(&self, words: &Words, outcome: Outcome) -> String;

    /// What really became of a request that a node took.
    fn truth(&self, words: &Words, fate: RequestResult, offset: u64) -> String;

    /// Says how many nodes have an entry.
    fn on_nodes(&self, count: u32) -> String;

    /// A setting of a new cluster, by its path: its label, and its unit or what it does.
    fn setting(&self, path: &str) -> (&'static str, &'static str);

    /// The menu item that lets a node vote in the place of another one.
    fn replaced_by(&self, id: ReplicaId) -> Sentence;

    /// A rule that can be switched off, by its name in files.
    fn switch(&self, name: &str) -> &'static str;

    /// Says that the cluster goes without some rules, in a few words and in full. Empty if none is off.
    fn altered(&self, words: &Words, rules: &[&str]) -> (String, String);

    /// What can be chosen for a setting, by its path.
    fn setting_choices(&self, path: &str) -> &'static [&'static str];

    /// One line about a plan. `why_not` is why it could not be carried out when its time came.
    fn planned(&self, plan: &Plan, why_not: Option<&CommandError>) -> Sentence;

    /// The name of a branch that nobody has named.
    fn future(&self, id: u32) -> String;

    /// Says where a branch left the branch `from`, and how long it is.
    fn future_left(&self, from: &str, fork: &Fork, length: u64) -> Sentence;

    /// One line about a run: its protocol, its position, and how many commands it has.
    #[expect(clippy::disallowed_types, reason = "a released signature")]
    fn run(&self, record: &crate::scenario::Record) -> String;

    /// What a reader answered or did in a lesson. `choices` are the texts to choose from.
    fn guess(&self, guess: Guess, choices: &[String]) -> Sentence;
    /// One line with the answers that a reader gave in a lesson, chapter by chapter.
    fn result(&self, title: &str, variant: usize, given: &[(usize, String)]) -> String;
    /// The heading above the answers of a printed lesson.
    fn answers(&self, variant: usize) -> String;
    /// Reminds somebody of the answer to a question that came with a link.
    fn you_said(&self, answer: &str) -> String;

    /// The right answer to the question of a link, after what was said.
    fn right_is(&self, said: Option<&str>, right: &str) -> String;
    /// Compares the reader's guess with what happened. `said` is `None` if the reader did not guess. A node that is
    /// `None` means that none of the nodes is the answer.
    fn guessed(&self, said: Option<Option<ReplicaId>>, was: Option<ReplicaId>, is_right: bool) -> Sentence;

    /// Says how many random runs were tried without success, and how fast.
    fn hunted(&self, events: u64, runs: u64, a_second: f64) -> String;

    /// Says how small a run has become that was found.
    fn made_small(&self, acts: usize, events: u64, is_done: bool) -> String;

    /// Says how things would stand if an act had not been done.
    fn without(&self, says: &str) -> String;

    /// Two sentences as one text.
    fn both(&self, first: &str, second: &str) -> String {
        format!("{first} {second}")
    }

    /// How long a lesson takes.
    fn minutes(&self, minutes: u8) -> String;

    /// The sentence of a notice, and the text of its button if it has one.
    fn notice(&self, notice: &Notice) -> (String, Option<&'static str>);
}
