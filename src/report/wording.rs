//! The page's access to `crate::text`. These functions describe a run's nodes, events and actions in the selected
//! language, with the terms of the run's protocol (term or epoch) and the names that the user gave its nodes.

use super::answers::{Answerer, Candidacy};
use super::commit_chance::Chances;
use super::inputs::told_inputs;
use crate::explain::{Explanation, Question, QuestionAnswer, Trigger, ask, entry_at, entry_on, explain};
use crate::order::Order;
use crate::raft::{Entry, Fault, ReplicaId, RoleKind, RuleChange, TimerKind};
use crate::session::{ActError, BRANCHES_MAX, Session};
use crate::sim::{
    Command, EventName, MarkKind, TraceEvent, TraceEventKind, Violation, Writes, client_id, disk_notes_of, inputs_of,
};
use crate::text::{Language, Phrases, Sentence, Terminology, current_language, select_language};
use crate::{label, tr};

pub const PRODUCT: &str = "Raftwerk";

/// Selects the language of all text, unless the code is unknown or its wording has not been downloaded.
pub fn switch_language(code: &str) {
    select_language(code);
}

/// The selected language.
#[must_use]
pub fn selected_language() -> &'static Language {
    current_language()
}

/// The phrases of the selected language, for text that depends on no protocol. Text about a run needs its [`phrases`].
#[must_use]
pub fn language() -> Phrases {
    Phrases::current()
}

/// The terminology of a run's protocol.
#[must_use]
pub fn words(session: &Session) -> &'static Terminology {
    language().terminology_of(session.sim().settings().protocol.family())
}

/// A sentence about a run as plain text, with the names of its nodes.
#[must_use]
pub fn plain(session: &Session, sentence: &Sentence) -> String {
    sentence.plain(session.names())
}

/// The name of a node in a heading: `Node 3`, or its custom name.
#[must_use]
pub fn node(session: &Session, id: ReplicaId) -> String {
    plain(session, &language().who(id).capital())
}

/// The short name of a node: its number, or its custom name.
#[must_use]
pub fn short_node_name(session: &Session, id: ReplicaId) -> String {
    plain(session, &language().short_name(id))
}

/// One or two sentences for the explanation of a step.
#[must_use]
pub fn sentence(session: &Session, explanation: &Explanation) -> Sentence {
    forgotten_leadership_sentence(session, explanation).unwrap_or_else(|| phrases(session).step(explanation))
}

/// Describes a node that halts because of a contradictory leader in an epoch in which only it was elected. The message
/// cannot have named another leader, so the node must have forgotten its own leadership.
fn forgotten_leadership_sentence(session: &Session, explanation: &Explanation) -> Option<Sentence> {
    let (node, Fault::ContradictoryLeader { epoch }) = explanation.fault? else { return None };
    let past_marks = session.marks().iter().take_while(|mark| mark.step <= session.begun());
    let elections = past_marks.filter(|mark| mark.kind == MarkKind::Became { role: RoleKind::Leader, epoch });
    elections.map(|mark| mark.replica).eq([node]).then(|| {
        tr!("halt-forgotten-leadership", node = language().who(node), term = phrases(session).term(epoch)).capital()
    })
}

/// Describes the request of a client that increments a counter. The command alone would read as an assignment.
fn increment_sentence(session: &Session, command: &Command) -> Option<Sentence> {
    let Command::ClientRequest { client, .. } = *command else { return None };
    let is_counter = session.sim().clients().get(usize::from(client))?.options().writes != Writes::Set;
    is_counter.then(|| tr!("command-client-increment", client = language().who(client_id(client))).capital())
}

/// Describes a request that the client has queued but not yet sent.
fn queued_request_sentence(command: Command, trace: &[TraceEvent]) -> Option<Sentence> {
    let (Command::ClientRequest { client, .. } | Command::ClientRead { client, .. }) = command else { return None };
    let is_sent = trace.iter().any(|event| matches!(event.kind, TraceEventKind::Sent { .. }));
    (!is_sent).then(|| tr!("command-client-queued", client = language().who(client_id(client))).capital())
}

/// Says what an action does in this run.
pub(crate) fn action_sentence(session: &Session, command: &Command) -> Sentence {
    increment_sentence(session, command).unwrap_or_else(|| phrases(session).command(command))
}

/// Says what happened in a step, input by input. `is_unfinished` means that only some of the step's tasks have run.
pub fn describe(session: &Session, trace: &[TraceEvent], is_unfinished: bool) -> Sentence {
    let inputs = told_inputs(trace);
    let numbered_inputs = (1..).zip(&inputs);
    in_order(
        session,
        numbered_inputs
            .map(|(number, input)| describe_input(session, &input.events, is_unfinished && number == inputs.len())),
    )
}

/// Joins the sentences about an event's inputs. A backlog of heartbeats would otherwise repeat one sentence many times.
pub(crate) fn in_order(session: &Session, sentences: impl Iterator<Item = Sentence>) -> Sentence {
    let sentences: Vec<Sentence> = sentences.collect();
    phrases(session).join(sentences.chunk_by(Sentence::eq).map(|repeats| match repeats.len() {
        1 => repeats[0].clone(),
        count => tr!("event-repeated", sentence = repeats[0].clone(), count = count),
    }))
}

/// Says what happened because of one input: any action, its effects, and notes on disk work.
pub fn describe_input(session: &Session, trace: &[TraceEvent], is_unfinished: bool) -> Sentence {
    let explanation = explain(trace, is_unfinished);
    if let Trigger::Command(command) = explanation.trigger
        && let Some(sentence) =
            queued_request_sentence(command, trace).or_else(|| increment_sentence(session, &command))
    {
        return sentence;
    }
    if let Some(sentence) = forgotten_leadership_sentence(session, &explanation) {
        return sentence;
    }
    let has_effects = explanation.cause.is_some() || explanation.fault.is_some();
    // If a message has to wait for disk work, or such work ends, only the notes say so. The step's usual sentence
    // would not mention that.
    let is_described_by_notes = disk_notes_of(trace).next().is_some()
        && matches!(explanation.trigger, Trigger::Delivery { .. } | Trigger::Task { .. })
        && explanation.client_notes.is_empty()
        && explanation.rejection.is_none();
    let phrases = step_phrases(session, trace);
    let effects_sentence = (has_effects || !is_described_by_notes).then(|| phrases.input(&explanation, trace));
    let notes = disk_notes_of(trace).map(|(id, note)| phrases.disk_note(id, note));
    phrases.join(effects_sentence.into_iter().chain(notes))
}

/// The phrases for the input with this trace, which depend on whether the user forced a timeout. A busy node handles
/// such a timeout in a later step than the command, so the trace of that command counts too.
#[must_use]
pub fn step_phrases(session: &Session, trace: &[TraceEvent]) -> Phrases {
    phrases(session).in_step(trace).in_step(forced_timeout_trace(session, trace).unwrap_or_default())
}

/// The trace of the command that forced a timeout, if the node changes its role in this step and ran no task in
/// between.
fn forced_timeout_trace<'a>(session: &'a Session, trace: &[TraceEvent]) -> Option<&'a [TraceEvent]> {
    let role_change_event =
        trace.iter().find(|event| matches!(event.kind, TraceEventKind::Note(note) if note.role_change().is_some()))?;
    let forcing_action = session.commands().iter().rfind(|action| match action.command {
        Command::RunNow { event: EventName::Timer { replica, timer, .. } } if replica == role_change_event.replica => {
            action.at_us < role_change_event.at_us && matches!(timer.kind, TimerKind::Election | TimerKind::Fetch)
        }
        _ => false,
    })?;
    let mut later_events =
        (forcing_action.step + 1..=session.position()).map_while(|step| session.trace_at(step)).flatten();
    let next_task = later_events.find(|event| {
        event.replica == role_change_event.replica && matches!(event.kind, TraceEventKind::Task { .. })
    })?;
    session.trace_at(forcing_action.step + 1).filter(|_| next_task.at_us == role_change_event.at_us)
}

/// Describes a violation, and names the disks that had lost data before it.
#[must_use]
pub fn violation(session: &Session, violation: &Violation) -> Sentence {
    let phrases = phrases(session);
    phrases.join([phrases.violation(violation), phrases.disk_losses(session.sim(), violation.step)])
}

/// The standard rule that a step followed, preferably in handling its trigger. `None` in a run with rule variants or
/// custom quorum sizes, where the step may have followed a different rule.
pub fn rule(session: &Session, trace: &[TraceEvent]) -> Option<&'static str> {
    let protocol = &session.base().protocol;
    let is_standard = protocol.variants().next().is_none() && protocol.quorum().is_none();
    let mut inputs = inputs_of(trace);
    inputs.order_by_key(|input| !input.is_trigger);
    inputs.iter().find_map(|input| language().rule(&explain(&input.events, false))).filter(|_| is_standard)
}

/// The builder of sentences in the selected language, with the terms of the run's protocol.
pub fn phrases(session: &Session) -> Phrases {
    language().for_run(session.sim())
}

/// One or two sentences about a step, made from its trace, as plain text.
#[must_use]
pub fn step(session: &Session, trace: &[TraceEvent], is_unfinished: bool) -> String {
    plain(session, &describe(session, trace, is_unfinished))
}

/// Says what an action did, as plain text.
pub(crate) fn action(session: &Session, command: &Command) -> String {
    plain(session, &action_sentence(session, command))
}

/// Says what a command did, as plain text.
#[must_use]
pub fn command(session: &Session, command: &Command) -> String {
    action(session, command)
}

/// Explains why an action was rejected.
#[must_use]
pub fn action_error(error: &ActError) -> Sentence {
    match error {
        ActError::Command(error) => language().command_error(error),
        ActError::TooManyBranches => language().too_many_branches(BRANCHES_MAX),
        ActError::Input(input_error) => language().invalid_input(input_error).into(),
    }
}

/// The reason code that answers a question about the current state.
#[must_use]
pub fn answer_code(session: &Session, question: Question) -> QuestionAnswer {
    let recent_traces = session.traces().rev().map(|(_, trace)| trace);
    ask(session.sim(), session.playhead_us(), recent_traces, question)
}

/// The answer to a question about the current state, as text.
#[must_use]
pub fn answer(session: &Session, question: Question) -> Sentence {
    match question {
        Question::WhyNotElected { replica } => answerer(session).candidacy(replica).explanation,
        Question::WhyNobodyElected => answerer(session).election_prospects(),
        Question::WhyNotCommitted { offset } if let Some(entry) = entry_at(session.sim(), offset) => {
            entry_answer(session, offset, entry)
        }
        _ => phrases(session).because(question, &answer_code(session, question)),
    }
}

/// Explains why a node is in its current state.
#[must_use]
pub fn node_reason(session: &Session, id: ReplicaId) -> Sentence {
    answerer(session).node_reason(id)
}

/// Describes the entry that a node holds at an offset: which nodes have it, why it is or is not committed, and whether
/// it still can be.
#[must_use]
pub fn entry(session: &Session, id: ReplicaId, offset: u64) -> Option<Sentence> {
    let entry = entry_on(session.sim(), id, offset)?;
    Some(entry_answer(session, offset, entry))
}

/// For each node, whether it can win an election now and with whose votes.
#[must_use]
pub fn who_can_win(session: &Session) -> Vec<Candidacy> {
    let answerer = answerer(session);
    session.sim().ids().map(|id| answerer.candidacy(id)).collect()
}

fn entry_answer(session: &Session, offset: u64, entry: Entry) -> Sentence {
    answerer(session).describe_entry(offset, entry, Chances::new(session).of(offset, entry))
}

pub(crate) fn answerer(session: &Session) -> Answerer<'_> {
    Answerer::new(session.sim(), session.playhead_us())
}

/// What a node does under a rule variant, or without a rule.
pub(crate) fn rule_change_name(change: RuleChange) -> String {
    let prefix = match change {
        RuleChange::Variant(_) => "variant",
        RuleChange::Disabled(_) => "disabled",
        RuleChange::Quorum => return label!("what-if-quorum"),
    };
    label!(&format!("{prefix}-{}", change.name().replace('_', "-")))
}

pub(crate) fn quorum_change_name(election: u8, commit: u8) -> String {
    label!("change-quorum", election = election, commit = commit)
}

/// A description of each way in which the settings deviate from the standard protocol.
pub(crate) fn change_names(settings: &crate::raft::ProtocolSettings) -> impl Iterator<Item = String> {
    let rule_change_names =
        settings.changes().into_iter().filter(|&change| change != RuleChange::Quorum).map(rule_change_name);
    rule_change_names.chain(settings.quorum().map(|quorum| quorum_change_name(quorum.election, quorum.commit)))
}

pub(crate) fn join_list(items: impl Iterator<Item = String>) -> String {
    items.reduce(|list, next| label!("change-list", list = list, next = next)).unwrap_or_default()
}

/// A short and a full notice that the run deviates from its protocol. Both are empty under the standard rules.
#[must_use]
pub fn changed_rules_notice(session: &Session) -> (String, String) {
    let (settings, protocol_name) = (&session.base().protocol, words(session).protocol);
    let disabled_rules = settings.switched_off();
    // There is a special wording for the case in which every change disables a rule.
    if settings.changes().len() == disabled_rules.len() {
        return phrases(session).disabled_rules_notice(&disabled_rules);
    }
    let list = join_list(change_names(settings));
    (
        label!("view-changed", protocol = protocol_name),
        label!("view-changed-rules", protocol = protocol_name, changes = list),
    )
}

/// The letter before the number of a term: `e` for epoch in KRaft, whose followers pull, and otherwise `t`.
pub(crate) const fn term_prefix(terminology: &Terminology) -> char {
    if terminology.pulls { 'e' } else { 't' }
}

/// The [`term_prefix`] of the protocol that has this word for a term.
pub(crate) fn term_letter(term_word: &str) -> char {
    let terminologies = crate::raft::Family::ALL.map(|family| language().terminology_of(family));
    terminologies.into_iter().find(|terminology| terminology.epoch == term_word).map_or('t', term_prefix)
}
