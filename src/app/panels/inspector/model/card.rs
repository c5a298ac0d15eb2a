//! Assembles the inspector's card for the selected message, timer, node, entry, link or client: its description, and
//! the actions on it. Each action is an [`Offer`]: a button's label with its effect.

use super::details::{ButtonAction, Details, details};
use crate::app::common::view::replay::Transition;
use crate::app::common::view::table_parts::{TERM_KEYS, VOTE_KEYS, Withheld};
use crate::app::panels::events::view::rows::timer_actions;
use crate::app::panels::inspector::view::comparison::Topic;
use crate::app::panels::inspector::view::event::{EventStatus, EventView, event_view};
use crate::app::panels::rules::view::{AppliedRule, applied_rules};
use crate::app::stage::cluster::model::actions::Selected;
use crate::app::stage::cluster::view::requests::recent_receipts;
use crate::app::stage::run::model::context::RunContext;
use crate::app::stage::run::model::effect::Effect;
use crate::app::stage::run::model::offer::Offer;
use crate::app::stage::run::model::view_state::{Overlay, ViewMsg, Viewpoint};
use crate::decision::Refusal;
use crate::executor::NEVER;
use crate::raft::{ReplicaId, RoleKind, Rpc, Traffic, Verdict};
use crate::report::flights::{find_flight, message_of};
use crate::report::narration::requests::at_node;
use crate::report::wording::{self, language};
use crate::session::Session;
use crate::sim::{Command, FlightName, Sim};
use crate::text::Sentence;
use crate::{label, tr};

/// The position of a message among those in flight, and its neighbours.
#[derive(Clone, Copy, Debug)]
pub struct Pager {
    pub number: usize,
    pub count: usize,
    pub previous: FlightName,
    pub next: FlightName,
}

/// The content of the card.
#[derive(Clone, Debug, Default)]
pub struct Inspection {
    pub title: String,
    /// False if nothing is selected, and the card lists the rules of the last event instead.
    pub is_selected: bool,
    /// Set if a message or a timer is selected.
    pub event: Option<EventView>,
    /// The description of any other subject, or why an event cannot run.
    pub text: Sentence,
    /// The rules that are listed in full.
    pub rules: Vec<AppliedRule>,
    pub pager: Option<Pager>,
    /// The action that Enter selects.
    pub primary_offer: Option<Offer>,
    pub actions: Vec<Offer>,
    /// Selects the node's election timer.
    pub timer_offer: Option<Offer>,
    /// Shows the run from the selected node's point of view.
    pub viewpoint_offer: Option<Offer>,
    /// What *More* does, if the card has that button.
    pub more_effect: Option<Effect>,
    pub details: Option<Details>,
}

/// The messages in flight, in the order in which they are due.
fn messages_in_flight(sim: &Sim) -> Vec<FlightName> {
    sim.pending().into_iter().filter_map(|event| message_of(event.name)).collect()
}

fn pager(sim: &Sim, flight_name: FlightName) -> Option<Pager> {
    let in_flight = messages_in_flight(sim);
    let (index, count) = (in_flight.iter().position(|&other| other == flight_name)?, in_flight.len());
    (count > 1).then(|| Pager {
        number: index + 1,
        count,
        previous: in_flight[(index + count - 1) % count],
        next: in_flight[(index + 1) % count],
    })
}

/// Selects the response to a delivered message, or else another message, so that Enter steps through an exchange.
fn next_message_offer(sim: &Sim, event: &EventView) -> Option<Offer> {
    let (in_flight, sender) = (messages_in_flight(sim), message_of(event.name).map(|(from, ..)| from));
    let summary_of = |flight_name: FlightName| find_flight(sim, flight_name).map(|flight| flight.message.summary());
    let is_response = |flight_name @ (_, to, ..): FlightName| {
        event.reaction.as_ref().is_some_and(|reaction| reaction.sent_messages.contains(&flight_name))
            && Some(to) == sender
            && summary_of(flight_name).is_some_and(|message| message.verdict != Verdict::Request)
    };
    let is_heartbeat =
        |flight_name| summary_of(flight_name).is_some_and(|message| message.traffic() == Traffic::Heartbeats);
    let is_obsolete = |flight_name @ (from, to, ..): FlightName| {
        let [sender, receiver] = [from, to].map(|id| sim.ids().find(|&node| node == id).and_then(|id| sim.status(id)));
        summary_of(flight_name).is_some_and(|message| {
            let is_pre_vote_over = message.kind.rpc() == Some(Rpc::PreVote)
                && sender.is_some_and(|status| status.role != RoleKind::Prospective);
            is_pre_vote_over
                || message.kind.has_term()
                    && [sender, receiver].into_iter().flatten().any(|status| status.epoch > message.epoch)
        })
    };
    // `false` sorts first: the response is preferred, then a message that still matters, then one that is no heartbeat.
    let next_message = in_flight
        .into_iter()
        .min_by_key(|&flight_name| (!is_response(flight_name), is_obsolete(flight_name), is_heartbeat(flight_name)))?;
    let text =
        if is_response(next_message) { label!("inspector-show-response") } else { label!("inspector-next-message") };
    Some(Offer::new(text, Effect::Inspect(next_message.into())))
}

fn holds_or_duplicates(offer: &Offer) -> bool {
    let Effect::Perform(actions) = &offer.effect else { return false };
    actions.iter().any(|action| matches!(action, Command::SetHeld { .. } | Command::Duplicate { .. }))
}

fn event_card(run: RunContext<'_>, session: &Session, event: EventView) -> Inspection {
    let (sim, event_name) = (session.sim(), event.name);
    let mut inspection = Inspection { title: event.title.clone(), ..Inspection::default() };
    match (event.event_status, message_of(event_name)) {
        (EventStatus::Past(event_number) | EventStatus::Dropped(event_number), _) => {
            inspection.primary_offer = next_message_offer(sim, &event);
            // *Rewind* goes to just before the event, where the user can decide differently.
            inspection
                .actions
                .push(Offer::new(label!("inspector-change"), Effect::InspectAt(event_number - 1, event_name)));
            inspection.actions.extend(run.rule_offer(|session| Refusal::at(session, event_number)));
        }
        (EventStatus::Pending, Some(message @ (_, receiver, ..))) => {
            // Outside a challenge, holding and duplicating are under *More*.
            let is_shown = |offer: &Offer| run.challenge_attempt().is_some() || !holds_or_duplicates(offer);
            let mut offers = run.actions_on(Selected::Message(message)).into_iter().filter(is_shown);
            (inspection.primary_offer, inspection.actions, inspection.pager) =
                (offers.next(), offers.collect(), pager(sim, message));
            if sim.is_paused(receiver) {
                (inspection.primary_offer, inspection.text) = (None, tr!("inspector-receiver-paused"));
            }
        }
        (EventStatus::Pending, None) => {
            let offer = |(label_id, command): (&str, Option<Command>)| {
                let commands = [command?];
                run.allows(&commands).then(|| Offer::new(label!(label_id), Effect::perform(commands)))
            };
            let mut offers = timer_actions(event_name).into_iter().filter_map(offer);
            (inspection.primary_offer, inspection.actions) = (offers.next(), offers.collect());
        }
    }
    let is_protocol_view = run.view_state.is_protocol_view;
    if is_protocol_view || matches!(run.view_state.overlay(), Overlay::Details(_)) {
        inspection.rules = event.reaction.iter().flat_map(|reaction| reaction.rules.clone()).collect();
    }
    Inspection { event: Some(event), ..inspection }
}

pub fn node_view_offer(node: ReplicaId) -> Offer {
    Offer::new(label!("viewpoint-enter"), Effect::SetViewpoint(Some(Viewpoint::of(node))))
}

/// For a selected node: a button that says when its election timer fires, and selects that timer.
fn election_timer_offer(run: RunContext<'_>, sim: &Sim, subject: Selected) -> Option<Offer> {
    let Selected::Node(id) = subject else { return None };
    let timer_name = sim.campaign(id).filter(|_| !run.hides_predictions())?;
    let timer_event = sim.pending().into_iter().find(|event| event.name == timer_name && event.at_us != NEVER)?;
    Some(Offer::new(
        label!("inspector-times-out", time = language().time(timer_event.at_us)),
        Effect::Inspect(timer_name),
    ))
}

/// For a selected entry that a leader has refused to commit: *Try without this rule*.
fn commit_rule_offer(run: RunContext<'_>, subject: Selected) -> Option<Offer> {
    let (Selected::Entry(offset) | Selected::EntryOn(_, offset)) = subject else { return None };
    run.rule_offer(|session| Refusal::of_commit(session, offset))
}

/// Adds the user's open requests to the description of a node.
fn with_open_requests(run: RunContext<'_>, subject: Selected, description: Sentence) -> Sentence {
    let (Selected::Node(id), Some(session)) = (subject, run.session.filter(|_| run.is_sandbox())) else {
        return description;
    };
    wording::phrases(session).join([description].into_iter().chain(at_node(session, id)))
}

/// For a client of the sandbox: what it knows about its last requests, and how to see a retry, until it has
/// used the network.
fn list_of_requests(run: RunContext<'_>, subject: Selected) -> Option<Sentence> {
    let (Selected::Client(number), Some(session)) = (subject, run.session) else { return None };
    if !run.is_sandbox() {
        return None;
    }
    let sentences = recent_receipts(session, number).map(|receipt| tr!("client-receipt", receipt = receipt.text()));
    let state = session.sim().clients().get(usize::from(number));
    let is_unused = state.is_none_or(|state| state.every_us() == 0 && state.requests().next().is_none());
    let text = wording::phrases(session).join(sentences.chain(is_unused.then(|| tr!("client-retry-hint"))));
    (!text.is_empty()).then_some(text)
}

/// Whether an offer of the card makes a button with these commands redundant.
fn offers_same_command(offer: &Offer, commands: &[Command]) -> bool {
    let Effect::Perform(actions) = &offer.effect else { return false };
    let (&[offered], &[command]) = (actions.as_slice(), commands) else { return false };
    let is_write = |command| matches!(command, Command::ClientRequest { .. });
    offered == command || is_write(offered) && is_write(command)
}

impl Inspection {
    /// Adds *More*, and the details if they are unfolded. They omit the card's own actions, and forbidden ones.
    fn with_details(mut self, run: RunContext<'_>, subject: Selected, mut details: Details) -> Self {
        let is_unfolded = run.view_state.overlay() == Overlay::Details(subject);
        let is_always_unfolded = matches!(subject, Selected::Link(..) | Selected::Partition);
        let toggle = if is_unfolded {
            Effect::View(ViewMsg::Select(Some(subject)))
        } else {
            Effect::Toggle(Overlay::Details(subject))
        };
        details.actions.retain(|button| {
            let ButtonAction::Perform(commands) = &button.action else { return true };
            run.allows(commands)
                && !self.primary_offer.iter().chain(&self.actions).any(|offer| offers_same_command(offer, commands))
        });
        // These are the actions that take a number, such as a delay. 0 stands in for the value yet to be typed.
        details.numbers.retain(|purpose| run.allows(&[purpose.command(0)]));
        // A challenge does not let the user edit a link's latency or loss.
        details.conditions.take_if(|_| run.challenge_attempt().is_some());
        self.more_effect = (!is_always_unfolded).then_some(toggle);
        self.details = (is_unfolded || is_always_unfolded).then_some(details);
        self
    }

    fn of_selection(run: RunContext<'_>, session: &Session) -> Option<Self> {
        let event =
            run.view_state.inspected_event().and_then(|name| event_view(session, name, run.hides_predictions()));
        let inspection = event.map(|event| event_card(run, session, event));
        let Some(subject) = run.view_state.subject() else { return inspection };
        let Some(details) = details(session, subject) else { return inspection };
        // The card of an entry says whether it is committed and can survive, which could answer a lesson's question.
        if matches!(subject, Selected::Entry(_) | Selected::EntryOn(..)) && run.withheld() != Withheld::Nothing {
            return Some(Self { title: details.title, text: tr!("lessons-hidden-until-answer"), ..Self::default() });
        }
        let inspection = inspection.unwrap_or_else(|| Self {
            title: if subject == Selected::Partition { label!("toolbar-partition") } else { details.title.clone() },
            text: list_of_requests(run, subject)
                .unwrap_or_else(|| with_open_requests(run, subject, details.reason.clone())),
            actions: run.actions_on(subject).into_iter().chain(commit_rule_offer(run, subject)).collect(),
            timer_offer: election_timer_offer(run, session.sim(), subject),
            viewpoint_offer: match subject {
                Selected::Node(id) if !run.lesson_player.has_task() => Some(node_view_offer(id)),
                _ => None,
            },
            ..Self::default()
        });
        Some(inspection.with_details(run, subject, details))
    }

    /// The card of the selection. If nothing is selected, it lists the rules that `last_event` applied, if that is
    /// given.
    pub fn of(run: RunContext<'_>, last_event: Option<&Transition>) -> Option<Self> {
        let session = run.session.filter(|_| !run.view_state.is_setting_up())?;
        if let Some(inspection) = Self::of_selection(run, session) {
            return Some(Self { is_selected: true, ..inspection });
        }
        let last_event = last_event.filter(|last_event| !last_event.checks.is_empty())?;
        let title = label!("rules-by", node = wording::node(session, last_event.node?), event = session.begun());
        Some(Self { title, rules: applied_rules(session, &last_event.checks), ..Self::default() })
    }

    /// The cell to highlight in the node table, if the receiver's term or vote decides how it handles the selected
    /// message. Returns the receiver, and the names that this variable has in the protocols.
    pub fn deciding_variable(&self) -> Option<(ReplicaId, &'static [&'static str])> {
        let event = self.event.as_ref().filter(|event| event.event_status == EventStatus::Pending)?;
        let keys: &[&str] = match event.rows.iter().find(|row| row.is_deciding)?.topic {
            Topic::Term => &TERM_KEYS,
            Topic::Vote => &VOTE_KEYS,
            _ => return None,
        };
        Some((event.name.place(), keys))
    }
}
