//! What the inspector says about one message delivery or timeout: the message's arguments beside the receiver's values,
//! and how the node reacts, by which rule. The event may be pending or past. Either way, the reaction comes from a
//! replay of it on a copy of the cluster.
//!
//! An [`EventName`] identifies the event, and its `place()` is the node at which it occurs.

use super::changes::changes;
use super::commit::commit_evidence;
use super::comparison::{Comparison, comparisons};
use crate::app::common::view::replay::standard_behaviours;
use crate::app::panels::events::view::preview::preview_sentence;
use crate::app::panels::rules::view::{AppliedRule, applied_rules, wording_at};
use crate::decision::{Decision, Replay, deciding_check, verdict};
use crate::raft::checks::{Check, RuleName};
use crate::report::flights::{find_flight, message_of, triggering_event};
use crate::report::pending::event_text;
use crate::report::rpc::MessageNamer;
use crate::report::wording::{self, language};
use crate::session::Session;
use crate::sim::{
    Command, EventName, FlightName, HandledInput, InputSource, Sim, TraceEventKind, client_number, notes_of,
};
use crate::text::Sentence;
use crate::{label, tr};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EventStatus {
    Pending,
    /// It was the event with this number.
    Past(u64),
    /// The user dropped the message, in the event with this number.
    Dropped(u64),
}

/// What a node does in an event, and why.
#[derive(Clone, Debug)]
pub struct Reaction {
    pub effect: Sentence,
    /// The deciding rule. It has its values only if no row shows them.
    pub deciding_rule: Option<AppliedRule>,
    /// Its clauses that play a part here.
    pub deciding_wording: String,
    /// If the user has changed a rule: what the node would do under the standard rules.
    pub standard_behaviour: Option<String>,
    /// For a leader's decision on a commit: the replicas that it has counted.
    pub commit_evidence: Option<Sentence>,
    /// What changes at the node.
    pub changes: Vec<String>,
    pub rules: Vec<AppliedRule>,
    /// The messages that it sends.
    pub sent_messages: Vec<FlightName>,
}

#[derive(Clone, Debug)]
pub struct EventView {
    pub name: EventName,
    pub title: String,
    pub event_status: EventStatus,
    /// The headings of the message's column and of the receiver's.
    pub headings: [String; 2],
    pub rows: Vec<Comparison>,
    /// `None` if it would reveal the answer to a question, if the event cannot run, or if the message was dropped.
    pub reaction: Option<Reaction>,
}

impl EventView {
    /// The title and the rows, without a reaction. `sim` is the cluster before the event. A timeout has no rows.
    fn new(session: &Session, sim: &Sim, name: EventName, event_status: EventStatus) -> Self {
        let plain_text = |sentence: Sentence| wording::plain(session, &sentence);
        let mut view = Self {
            name,
            title: String::new(),
            event_status,
            headings: Default::default(),
            rows: Vec::new(),
            reaction: None,
        };
        let Some((message @ (from, to, number, _), flight)) =
            message_of(name).and_then(|message| Some((message, find_flight(sim, message)?)))
        else {
            return Self { title: event_text(session, sim, &name, None), ..view };
        };
        let rpc = MessageNamer::since(session, flight.sent_us).name_message((from, to, number), &flight.message);
        // Only a response has an outcome.
        let (title_id, heading_id) = match rpc.outcome {
            Some(_) if client_number(to).is_some() => ("inspector-client-response-title", "inspector-response"),
            Some(_) => ("inspector-response-title", "inspector-response"),
            None => ("inspector-request-title", "inspector-request"),
        };
        // Two nodes get short names ("3"). With a client, whose id is the higher one, both get full names ("node 3").
        let involves_client = client_number(from.max(to)).is_some();
        let endpoint_name = |id| if involves_client { language().who(id) } else { language().short_name(id) };
        view.title = plain_text(tr!(title_id, rpc = rpc.name, from = endpoint_name(from), to = endpoint_name(to)));
        view.headings = [label!(heading_id), plain_text(language().who(to))];
        view.rows = comparisons(session, sim, message, &flight.message);
        view
    }

    /// Adds what the node does in `replay`, and marks each row with the result of the node's check.
    fn with_reaction(mut self, session: &Session, replay: &Replay) -> Self {
        let input = &replay.inputs[replay.trigger_index()];
        let (protocol, checks) = (&session.base().protocol, &input.checks);
        let decisive_check = deciding_check(input);
        let (node, rule) = (self.name.place(), decisive_check.as_ref().map(|check| check.rule.name));
        // An earlier input may have changed the values with which the node compares the message.
        if let Some(message) = message_of(self.name)
            && let Some(flight) = find_flight(replay.before(), message)
        {
            self.rows = comparisons(session, &input.before, message, &flight.message);
        }
        for row in &mut self.rows {
            let concerns_row = |check: &Check| row.topic.rules().contains(&check.rule.name);
            // The minimum is `false` if any of the checks failed.
            row.passed =
                checks.iter().filter(|check| concerns_row(check)).filter_map(|check| verdict(protocol, check)).min();
            row.is_deciding = rule.is_some_and(|rule| row.topic.explains(rule));
        }
        let mut deciding_rule = decisive_check.and_then(|check| applied_rules(session, &[check]).pop());
        // The rule's values are omitted if a highlighted row shows them. So are those of an action (a rule that
        // neither passes nor fails), unless its wording refers to an index.
        let refers_to_index = matches!(rule, Some(RuleName::Acknowledge | RuleName::Respond | RuleName::SendReadIndex));
        let has_deciding_row = self.rows.iter().any(|row| row.is_deciding);
        if let Some(applied_rule) = &mut deciding_rule
            && (has_deciding_row || applied_rule.passed.is_none() && !refers_to_index)
        {
            applied_rule.values.clear();
        }
        let sent_messages =
            replay.inputs.iter().flat_map(|input| input.after.last_step()).filter_map(|event| match event.kind {
                TraceEventKind::Sent { to, number, .. } => Some((event.replica, to, number, false)),
                _ => None,
            });
        let rule_text = deciding_rule.as_ref().map(|applied_rule| wording_at(applied_rule.rule, &input.before, node));
        self.reaction = Some(Reaction {
            effect: effects_in_order(session, replay, self.name),
            deciding_wording: rule_text.unwrap_or_default(),
            deciding_rule,
            standard_behaviour: standard_behaviours(session, replay, node).swap_remove(replay.trigger_index()),
            commit_evidence: commit_evidence(session, input, node),
            changes: changes(session, replay, node).unwrap_or_default(),
            rules: applied_rules(session, &replay.checks()),
            sent_messages: sent_messages.collect(),
        });
        self
    }
}

/// Says what the node does with each input of the event.
fn effects_in_order(session: &Session, replay: &Replay, name: EventName) -> Sentence {
    let told_inputs =
        replay.inputs.iter().filter(|input| input.is_trigger || notes_of(input.after.last_step()).next().is_some());
    wording::in_order(
        session,
        told_inputs.map(|input| {
            if input.is_trigger {
                effect_sentence(session, input, name)
            } else {
                wording::describe_input(session, input.after.last_step(), false)
            }
        }),
    )
}

/// Says what the event's own input does, by expanding its preview in *Next events* into a full sentence.
fn effect_sentence(session: &Session, input: &HandledInput, name: EventName) -> Sentence {
    let HandledInput { before, after, source, .. } = input;
    let (id, trace) = (name.place(), after.last_step());
    // A preview does not explain a fatal error, or why a node has sent a message to itself.
    let preview = preview_sentence(wording::phrases(session), before, after, name)
        .filter(|_| after.fault(id).is_none() && *source != InputSource::Message(id));
    let Some(effect) = preview else {
        let command_count = trace.iter().take_while(|event| matches!(event.kind, TraceEventKind::Command(_))).count();
        return wording::describe_input(session, &trace[command_count..], false);
    };
    let effect = tr!("inspector-effect", effect = effect).capital();
    let keeps_timer = Decision::about(input).is_some_and(|decision| decision.keeps_timer(before, after));
    if keeps_timer { tr!(for wording::phrases(session), "event-timer-kept", rejection = effect) } else { effect }
}

fn is_pending(sim: &Sim, name: EventName) -> bool {
    match message_of(name) {
        Some(message) => find_flight(sim, message).is_some(),
        // `campaign` is the event in which the node's election timer fires.
        None => sim.campaign(name.place()) == Some(name) || sim.pending().iter().any(|event| event.name == name),
    }
}

/// The delivery, drop or timeout that was the event with this number.
#[must_use]
pub fn past_event(session: &Session, number: u64) -> Option<EventView> {
    let replay = Replay::past(session, number)?;
    let (before, after) = (replay.before(), &replay.inputs[replay.trigger_index()].after);
    let mut name = triggering_event(after.last_step())?;
    // A trace does not distinguish a message from its duplicate.
    if let EventName::Delivery { from, to, number, ref mut is_copy } = name {
        let duplicate = (from, to, number, true);
        *is_copy = find_flight(before, duplicate).is_some() && find_flight(after, duplicate).is_none();
    }
    let is_dropped =
        after.last_step().iter().any(|event| matches!(event.kind, TraceEventKind::Command(Command::Drop { .. })));
    Some(if is_dropped {
        EventView::new(session, before, name, EventStatus::Dropped(number))
    } else {
        EventView::new(session, before, name, EventStatus::Past(number)).with_reaction(session, &replay)
    })
}

/// A pending or a recent event. With `hides_effect`, a pending one has only the values that it would compare.
#[must_use]
pub fn event_view(session: &Session, name: EventName, hides_effect: bool) -> Option<EventView> {
    if is_pending(session.sim(), name) {
        let view = EventView::new(session, session.sim(), name, EventStatus::Pending);
        return Some(match (!hides_effect).then(|| Replay::of_pending_event(session, name)).flatten() {
            Some(replay) => view.with_reaction(session, &replay),
            None => view,
        });
    }
    let without_copy_flag =
        |name| message_of(name).map_or(name, |(from, to, number, _)| (from, to, number, false).into());
    let past_steps = session.traces().rev().skip_while(|&(step, _)| step > session.begun());
    past_steps
        .filter(|(_, trace)| triggering_event(trace).map(without_copy_flag) == Some(without_copy_flag(name)))
        .filter_map(|(step, _)| past_event(session, step))
        .find(|view| view.name == name)
}
