//! What the inspector says about one message delivery or timeout: the message's arguments beside the receiver's values,
//! and how the node reacts, by which rule. The event may be pending or past. Either way, the reaction comes from a
//! replay of it on a copy of the cluster.
//!
//! An [`EventName`] identifies the event, and its `place()` is the node at which it occurs.

use super::changes::changes;
use super::commit::commit_evidence;
use super::comparison::{Comparison, Topic, comparisons};
use crate::app::common::view::flights::{find_flight, message_of, triggering_event};
use crate::app::common::view::replay::Replay;
use crate::app::common::view::rpc::MessageNamer;
use crate::app::common::view::wording::{self, language};
use crate::app::panels::events::view::pending::event_text;
use crate::app::panels::events::view::preview::preview_sentence;
use crate::app::panels::rules::view::{AppliedRule, applied_rules};
use crate::decision::{deciding_check, verdict};
use crate::raft::checks::{Check, RuleName};
use crate::session::Session;
use crate::sim::{Command, EventName, FlightName, Sim, StepTrace, TraceEventKind, client_number};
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
        let endpoint_name = |id| if involves_client { language().who(id) } else { language().mark(id) };
        view.title = plain_text(tr!(title_id, rpc = rpc.name, from = endpoint_name(from), to = endpoint_name(to)));
        view.headings = [label!(heading_id), plain_text(language().who(to))];
        view.rows = comparisons(session, sim, message);
        view
    }

    /// Adds what the node does in `replay`, and marks each row with the result of the node's check.
    fn with_reaction(mut self, session: &Session, replay: &Replay) -> Self {
        let (protocol, checks) = (&session.base().protocol, &replay.checks);
        let decisive_check = deciding_check(&replay.after, checks);
        let (node, rule) = (self.name.place(), decisive_check.as_ref().map(|check| check.rule.name));
        // If a task that was already due makes the voter a candidate first, its checks are not about the values shown.
        let is_outdated = self.rows.iter().any(|row| row.topic == Topic::Vote)
            && checks.iter().any(|check| check.rule.name == RuleName::StartElection);
        for row in self.rows.iter_mut().filter(|_| !is_outdated) {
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
        let sent_messages = replay.after.last_step().iter().filter_map(|event| match event.what {
            TraceEventKind::Sent { to, number, .. } => Some((event.replica, to, number, false)),
            _ => None,
        });
        self.reaction = Some(Reaction {
            effect: effect_sentence(session, replay, self.name),
            deciding_rule,
            standard_behaviour: replay.standard_behaviour(session, node),
            commit_evidence: commit_evidence(session, replay, node),
            changes: changes(session, replay, node).unwrap_or_default(),
            rules: applied_rules(session, checks),
            sent_messages: sent_messages.collect(),
        });
        self
    }
}

/// Says what the event does. It expands the short preview that the *Next events* list shows into a full sentence.
fn effect_sentence(session: &Session, Replay { before, after, .. }: &Replay, name: EventName) -> Sentence {
    let (id, trace) = (name.place(), after.last_trace());
    // The preview of a fatal error lacks its reason.
    let preview =
        preview_sentence(wording::phrases(session), before, after, name).filter(|_| after.fault(id).is_none());
    let Some(mut effect) = preview else {
        let command_count =
            trace.events.iter().take_while(|event| matches!(event.what, TraceEventKind::Command(_))).count();
        return wording::describe(session, StepTrace::new(&trace.events[command_count..], trace.extended), false);
    };
    // A preview starts with "3", but a sentence with "Node 3".
    let short_name = language().mark(id).parts;
    if effect.parts.starts_with(&short_name) {
        effect.parts.splice(..short_name.len(), language().who(id).parts);
    }
    tr!("inspector-effect", effect = effect).capital()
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
    let Replay { before, after, .. } = &replay;
    let mut name = triggering_event(after.last_step())?;
    // A trace does not distinguish a message from its duplicate.
    if let EventName::Delivery { from, to, number, ref mut is_copy } = name {
        let duplicate = (from, to, number, true);
        *is_copy = find_flight(before, duplicate).is_some() && find_flight(after, duplicate).is_none();
    }
    let is_dropped =
        after.last_step().iter().any(|event| matches!(event.what, TraceEventKind::Command(Command::Drop { .. })));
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
    let past_steps = session.recent().rev().skip_while(|&(step, _)| step > session.begun());
    past_steps
        .filter(|(_, trace)| triggering_event(trace).map(without_copy_flag) == Some(without_copy_flag(name)))
        .filter_map(|(step, _)| past_event(session, step))
        .find(|view| view.name == name)
}
