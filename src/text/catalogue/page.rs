//! Implements [`PageTexts`], the localised text of the page's interface: labels of the cluster view, client outcomes,
//! feedback in lessons, and the progress of the search for violations. The trait describes each method in full.
//!
//! `text!` formats a Fluent message as a string, and `say!` formats it as a [`Sentence`], which can refer to nodes.

use super::locale::{Locale, Localized};
use super::tables::label_tables;
use super::{narration, notices, settings};
use crate::explain::{Change, Headline, Reason};
use crate::lesson::StudentResponse;
use crate::raft::{AnyKind, MessageSummary, ReplicaId, ReplicaSet};
use crate::scenario::InputError;
use crate::scenario::link::LinkError;
use crate::session::Fork;
use crate::sim::{ClientState, Command, CommandError, EventName, Outcome, Plan, RequestResult};
use crate::text::keys::key_name;
use crate::text::{ChangeContext, Events, Labels, Notice, PageLabels, PageTexts, Sentence, Terminology};

/// Formats a count, in millions if it is that large.
fn large_number(locale: Locale, count: f64) -> String {
    if count < 1e6 {
        format!("{count:.0}")
    } else {
        text!(locale, "view-millions", count = format!("{:.1}", count / 1e6))
    }
}

impl<L: Localized> PageTexts for L {
    fn page(&self) -> &'static PageLabels {
        &label_tables(self.locale()).page
    }

    fn wrong_input(&self, error: &InputError) -> String {
        notices::invalid_input(self.locale(), error)
    }

    fn bad_link(&self, error: &LinkError) -> (&'static str, String) {
        notices::invalid_link(self.locale(), error)
    }

    fn notice(&self, notice: &Notice) -> (String, Option<&'static str>) {
        (notices::text(self.locale(), notice), notices::button(self.locale(), notice))
    }

    fn write(&self, key: u16, value: u64) -> String {
        format!("{} = {value}", key_name(key))
    }

    fn message_short(&self, summary: &MessageSummary<AnyKind>) -> &'static str {
        super::message_label(self.locale(), summary)
    }

    fn headline(&self, terminology: &Terminology, headline: &Headline) -> Sentence {
        narration::headline(self.locale(), terminology, headline)
    }

    /// One short sentence about the last change, for the line below the headline.
    fn brief(&self, terminology: &Terminology, change: Change, context: &ChangeContext) -> Sentence {
        narration::brief(self.locale(), terminology, change, context)
    }

    fn start(&self, terminology: &Terminology, voter_count: u32) -> Sentence {
        narration::introduction(self.locale(), terminology, voter_count)
    }

    fn reason(&self, terminology: &Terminology, reason: Reason) -> Sentence {
        narration::reason(self.locale(), terminology, reason)
    }

    fn setting(&self, path: &str) -> (&'static str, &'static str) {
        settings::setting_label(self.locale(), path)
    }

    /// The label of a rule that can be disabled.
    fn switch(&self, name: &str) -> &'static str {
        settings::rule_label(self.locale(), name)
    }

    fn setting_choices(&self, path: &str) -> &'static [&'static str] {
        label_tables(self.locale())
            .setting_options
            .iter()
            .find(|(setting_path, _)| *setting_path == path)
            .map_or(&[], |(_, choices)| choices.as_slice())
    }

    /// Joins two sentences.
    fn both(&self, first: &str, second: &str) -> String {
        text!(self, "name-sentences", first, second)
    }

    /// Describes a partition by its sides.
    fn water(&self, groups: &[ReplicaSet]) -> Sentence {
        match *groups {
            [first, second] => say!(self, "view-two-sides", first, second),
            _ => say!(self, "view-many-sides", count = groups.len()),
        }
    }

    fn sender_and_receiver(&self, from: ReplicaId, to: ReplicaId) -> Sentence {
        say!(self, "view-route", from, to)
    }

    /// The label of a button that navigates to a node.
    fn to(&self, node: ReplicaId) -> Sentence {
        say!(self, "view-to-node", node)
    }

    /// The label of the button that moves a node to `node`'s side of a partition.
    fn join(&self, node: ReplicaId) -> Sentence {
        say!(self, "view-connect", node)
    }

    fn replaced_by(&self, node: ReplicaId) -> Sentence {
        say!(self, "view-replace-voter", node)
    }

    fn undo(&self, command: &Command) -> &'static str {
        match command {
            Command::Crash { .. } => self.label("view-undo-the-crash"),
            Command::Restart { .. } => self.label("view-undo-the-restart"),
            Command::Append { .. } | Command::ClientRequest { .. } => self.label("view-undo-the-write"),
            Command::SetRate { .. } => self.label("view-undo-the-writes"),
            Command::Partition { .. } => self.label("view-undo-the-partition"),
            Command::SetCut { is_cut: true, .. } => self.label("view-undo-the-block"),
            Command::Heal | Command::SetCut { .. } => self.label("view-undo-the-repair"),
            Command::RunNow { event: EventName::Timer { .. } } => self.label("view-undo-the-timeout"),
            Command::RunNow { event: EventName::Delivery { .. } } => self.label("view-undo-the-delivery"),
            Command::Drop { .. } => self.label("view-undo-the-drop"),
            Command::SetHeld { is_held: true, .. } => self.label("view-undo-the-hold"),
            _ => self.label("page-undo"),
        }
    }

    /// The placeholder for a log that ends before the visible entries: `7 behind`.
    fn behind(&self, count: u64) -> String {
        text!(self, "view-behind", count)
    }

    /// One of the two majorities of joint consensus.
    fn must_agree(&self, is_new: bool, needed_count: u32, voter_count: u32) -> String {
        if is_new {
            text!(self, "view-new-voters", need = needed_count, voters = voter_count)
        } else {
            text!(self, "view-old-voters", need = needed_count, voters = voter_count)
        }
    }

    /// When a node's election timeout expires.
    fn patience(&self, us: u64) -> Sentence {
        say!(self, "view-timeout", time = self.time(us))
    }

    /// The nodes on the same side of a partition.
    fn island(&self, nodes: ReplicaSet) -> Sentence {
        say!(self, "view-side", nodes)
    }

    /// Names a message in flight for screen readers. `text` is its label.
    fn flight_name(
        &self,
        from: ReplicaId,
        to: ReplicaId,
        is_response: bool,
        text: &str,
        entry_count: usize,
    ) -> Sentence {
        let message = match (text, entry_count) {
            ("", 0) if is_response => say!(self, "view-response"),
            ("", 0) => say!(self, "view-heartbeat"),
            ("", _) => say!(self, "name-entry-count", count = entry_count),
            _ => say!(self, "view-quoted", text),
        };
        say!(self, "view-message", message, from, to)
    }

    /// The labels of a leader's bar in the timeline, the longest first: leader and term, the term, and its bare number.
    fn reign(&self, terminology: &Terminology, leader: ReplicaId, term: u32) -> [Sentence; 3] {
        [self.told(terminology, term, Some(leader)), self.locale().term(terminology, term), term.into()]
    }

    /// Warns that some programs truncate a URL of this length.
    fn link_is_long(&self, length: usize) -> String {
        text!(self, "view-long-link", length)
    }

    /// Names the network link between two nodes.
    fn link(&self, from: ReplicaId, to: ReplicaId) -> Sentence {
        say!(self, "view-link", from, to)
    }

    /// The label of the action that swaps the arrival times of two messages.
    fn swap(&self, other_message: &str) -> String {
        text!(self, "view-swap", other = other_message)
    }

    fn on_nodes(&self, count: u32) -> String {
        text!(self, "view-on-nodes", count)
    }

    /// Which rules are changed, in a short and a full form.
    fn altered(&self, terminology: &Terminology, rules: &[&str]) -> (String, String) {
        if rules.is_empty() {
            return Default::default();
        }
        let (protocol, count) = (terminology.protocol, rules.len());
        let rules = self.locale().list(rules.iter().map(|rule| say!(self, "view-quoted", text = self.switch(rule))));
        (text!(self, "view-altered", protocol, count), text!(self, "view-altered-rules", protocol, rules))
    }

    /// Describes a scheduled command, and the `error` with which it failed when it was due.
    fn planned(&self, plan: &Plan, error: Option<&CommandError>) -> Sentence {
        let action = say!(self, "view-scheduled", time = self.time(plan.at_us), command = self.command(&plan.command));
        let failure = error.map(|error| say!(self, "notice-action-failed", reason = self.cannot(error)));
        self.locale().paragraph([action].into_iter().chain(failure))
    }

    /// The default name of a branch of the run. Branch 0 is the original.
    fn future(&self, branch_id: u32) -> String {
        if branch_id == 0 {
            self.label("view-original").into()
        } else {
            text!(self, "view-branch", number = branch_id + 1)
        }
    }

    /// Where a branch diverged from its parent.
    fn future_left(&self, parent_name: &str, fork: &Fork, event_count: u64) -> Sentence {
        let (time, command) = (self.time(fork.at_us), self.command(&fork.command));
        say!(self, "view-branch-origin", parent = parent_name, time, command, count = event_count)
    }

    /// The client's last write and its outcome, as far as the client knows.
    fn client_knows(&self, last_write: Option<(String, Outcome)>) -> String {
        let Some((write, outcome)) = last_write else { return self.label("client-idle").into() };
        match outcome {
            Outcome::Waits | Outcome::Asked => text!(self, "client-write-pending", write),
            Outcome::Acknowledged { .. } => text!(self, "client-write-committed", write),
            Outcome::Refused => text!(self, "client-write-rejected", write),
            Outcome::Unknown => text!(self, "client-write-unknown", write),
        }
    }

    fn client_fields(&self, state: &ClientState) -> Vec<(&'static str, String)> {
        let (tally, options) = (state.tally(), state.options());
        vec![
            (self.label("client-assumed-leader"), self.who(state.believes()).plain(&[])),
            (self.label("client-acknowledged"), tally.acknowledged.to_string()),
            (self.label("client-rejected"), tally.refused.to_string()),
            (self.label("client-unknown"), tally.unknown.to_string()),
            (self.label("client-request-timeout"), format!("{} ms", options.timeout_ms)),
            (self.label("client-max-attempts"), options.attempts.to_string()),
        ]
    }

    fn outcome(&self, terminology: &Terminology, outcome: Outcome) -> String {
        match outcome {
            Outcome::Waits => self.label("client-queued").into(),
            Outcome::Asked => self.label("client-no-response-yet").into(),
            Outcome::Acknowledged { offset } => {
                text!(self, "result-committed", offset = self.locale().index(terminology, offset))
            }
            Outcome::Refused => self.label("client-rejected").into(),
            Outcome::Unknown => self.label("client-unknown").into(),
        }
    }

    /// What really became of a request, whatever its client knows.
    fn truth(&self, terminology: &Terminology, result: RequestResult, offset: u64) -> String {
        let outcome = match result {
            RequestResult::Committed => self.label("client-committed"),
            RequestResult::Overwritten => self.label("client-overwritten"),
            RequestResult::Lost => self.label("client-lost"),
            RequestResult::Open => self.label("client-pending"),
        };
        text!(self, "client-outcome-at", outcome, index = terminology.number(offset))
    }

    /// Feedback on a predicted node. The outer `None` is no prediction, and the inner one “none of the nodes”.
    fn guessed(&self, guess: Option<Option<ReplicaId>>, answer: Option<ReplicaId>, is_right: bool) -> Sentence {
        let name_of = |id: Option<ReplicaId>| id.map_or_else(|| say!(self, "quiz-none-of-them"), |id| self.who(id));
        match (guess.map(name_of), name_of(answer)) {
            (Some(guess), _) if is_right => say!(self, "quiz-node-correct", guess),
            (Some(guess), answer) => say!(self, "quiz-node-wrong", guess, answer),
            (None, answer) => say!(self, "quiz-node-answer", answer),
        }
    }

    /// Describes a learner's response in a lesson.
    fn guess(&self, response: StudentResponse, choices: &[String]) -> Sentence {
        match response {
            StudentResponse::Node(id) => self.who(id),
            StudentResponse::Choice(index) => choices.get(index).cloned().unwrap_or_default().into(),
            StudentResponse::ShowMe => say!(self, "quiz-shown"),
            StudentResponse::Did => say!(self, "quiz-solved"),
        }
    }

    /// Lists the answers that a learner has given in a lesson, each with its chapter.
    fn result(&self, title: &str, variant: usize, given_answers: &[(usize, String)]) -> String {
        let answers = self
            .locale()
            .list(given_answers.iter().cloned().map(|(chapter, answer)| say!(self, "quiz-chapter", chapter, answer)));
        text!(self, "quiz-result", title, variant, answers)
    }

    /// The heading above the answers of a printed lesson.
    fn answers(&self, variant: usize) -> String {
        text!(self, "quiz-answers", variant)
    }

    fn you_said(&self, guess: &str) -> String {
        text!(self, "quiz-guess", guess)
    }

    /// States the correct `answer` to a question, and compares the user's `guess` with it.
    fn right_is(&self, guess: Option<&str>, answer: &str) -> String {
        match guess {
            Some(guess) if guess == answer => text!(self, "quiz-correct", guess),
            Some(guess) => text!(self, "quiz-wrong", guess, answer),
            None => text!(self, "quiz-answer", answer),
        }
    }

    fn minutes(&self, minutes: u8) -> String {
        text!(self, "quiz-minutes", minutes)
    }

    /// The progress of the search for a violation.
    fn hunted(&self, events: u64, runs: u64, events_per_second: f64) -> String {
        let [runs, events, events_per_second] =
            [runs as f64, events as f64, events_per_second].map(|count| large_number(self.locale(), count));
        text!(self, "search-progress", runs, events, rate = events_per_second)
    }

    /// The size to which a run with a violation has been shrunk.
    fn made_small(&self, actions: usize, events: u64, is_done: bool) -> String {
        let events = large_number(self.locale(), events as f64);
        if is_done {
            text!(self, "search-shrunk", actions, events)
        } else {
            text!(self, "search-shrinking", actions, events)
        }
    }

    /// How a run with a violation would end without one of its actions.
    fn without(&self, outcome: &str) -> String {
        text!(self, "search-without", outcome)
    }
}
