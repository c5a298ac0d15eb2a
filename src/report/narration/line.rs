//! Chooses the *line*: what Simple and the election by hand say below the headline.

use super::last_move::{describe_last_move, futile_delivery};
use super::statement::Statement;
use super::summary::Narration;
use super::support::supports;
use super::winner::{standing_win, unnamed_winner};
use super::write_names::write_name;
use crate::cause::Topic;
use crate::decision::{FutileDelivery, NoEffect};
use crate::explain::{reach, unapplied_write};
use crate::raft::{Replica, ReplicaSet};
use crate::report::repeats::RepeatedOutcome;
use crate::report::stops::{idle_duration, last_stop};
use crate::report::wording::phrases;
use crate::session::Session;
use crate::sim::{TraceEventKind, client_number, command_of};
use crate::text::Sentence;
use crate::tr;

/// How the user has come to the moment on screen. The default is a press of *Step*.
#[derive(Clone, Copy, Debug, Default)]
pub struct Viewing {
    /// Whether this is the election by hand, which states the rule behind each move.
    pub is_by_hand: bool,
    pub is_playing: bool,
    /// Whether the user has stepped by one event, which is then described even if it is routine.
    pub is_single_event: bool,
    pub is_after_move: bool,
    /// Whether that move was a round of deliveries.
    pub is_after_round: bool,
    pub has_callout: bool,
}

struct Situation<'a> {
    session: &'a Session,
    statement: &'a Statement,
    /// It describes the last event.
    narration: &'a Narration,
    viewing: Viewing,
}

/// The first of these that applies gives the line. Otherwise the line describes the last event.
const PRIORITIES: [fn(&Situation<'_>) -> Option<Sentence>; 10] = [
    introduction,
    rule_of_last_move,
    safe_write,
    idle_time,
    misdirected_request,
    reason_after_move,
    message_without_effect,
    repeated_outcome,
    nothing_beside_callout,
    reason_instead_of_event,
];

/// The line below a headline. It begins with the winner of an election that the headline passes over.
#[must_use]
pub fn line(session: &Session, statement: &Statement, narration: &Narration, viewing: Viewing) -> Sentence {
    let situation = Situation { session, statement, narration, viewing };
    let line = PRIORITIES.iter().find_map(|rule| rule(&situation)).unwrap_or_else(|| narration.line().first_sentence());
    match unnamed_winner(session, statement).filter(|_| !viewing.is_by_hand) {
        Some(winner) => phrases(session).join([winner, line]),
        None => line,
    }
}

fn introduction(&Situation { session, narration, viewing, .. }: &Situation<'_>) -> Option<Sentence> {
    let is_at_start = session.begun() == 0 && session.leader().is_none();
    is_at_start.then(|| {
        if viewing.is_by_hand {
            tr!("election-start", count = session.sim().replicas())
        } else {
            narration.brief.clone()
        }
    })
}

/// The headline's reason stays, so that a conclusion outlasts the moves that follow it.
fn rule_of_last_move(&Situation { session, statement, viewing, .. }: &Situation<'_>) -> Option<Sentence> {
    viewing
        .is_by_hand
        .then(|| phrases(session).join([statement.reason.clone(), describe_last_move(session, statement)]))
}

/// Says why a committed write is in no state machine, once a new leader has settled in. That looks like a loss.
fn safe_write(&Situation { session, statement, viewing, .. }: &Situation<'_>) -> Option<Sentence> {
    let (sim, (leader, term)) = (session.sim(), session.leader()?);
    if statement.focus.topic != Topic::Leader || viewing.has_callout || viewing.is_single_event {
        return None;
    }
    let offset = unapplied_write(sim, leader)?;
    let is_applied = sim.ids().filter_map(|id| sim.replica(id)).any(|node| node.listener().next_offset() > offset);
    let is_recognised = |id| sim.status(id).is_some_and(|status| (status.epoch, status.leader) == (term, Some(leader)));
    if is_applied || standing_win(session).is_some() || !reach(sim, leader, sim.voters()).iter().all(is_recognised) {
        return None;
    }
    let write = write_name(session, offset, sim.log(leader)?.get(offset)?)?;
    let terminology = phrases(session).terminology();
    Some(tr!("line-safe-write", write, node = leader, term_word = terminology.epoch, entry_word = terminology.entry))
}

/// Says for how long nothing has changed, if the user has stopped in such a stretch, as *Step* does when it finds nothing.
fn idle_time(&Situation { session, viewing, .. }: &Situation<'_>) -> Option<Sentence> {
    if viewing.is_playing || viewing.is_single_event {
        return None;
    }
    Some(tr!("brief-idle", duration = idle_duration(session)?))
}

/// Says why a client has just sent its request to a node other than the leader.
fn misdirected_request(&Situation { session, viewing, .. }: &Situation<'_>) -> Option<Sentence> {
    let (leader, _) = session.leader().filter(|_| viewing.is_after_move && !viewing.is_after_round)?;
    session.last_step().iter().find_map(|event| match event.kind {
        TraceEventKind::Sent { to, .. } if client_number(event.replica).is_some() && to != leader => {
            Some(tr!("narration-client-searches", node = to))
        }
        _ => None,
    })
}

fn reason_after_move(situation: &Situation<'_>) -> Option<Sentence> {
    situation.viewing.is_after_move.then(|| situation.statement.reason.clone())
}

/// Says why a message that the user has delivered changes nothing, unless a callout does.
fn message_without_effect(&Situation { session, viewing, .. }: &Situation<'_>) -> Option<Sentence> {
    if viewing.has_callout {
        return None;
    }
    command_of(session.last_step())?;
    let delivery = FutileDelivery::last(session)?;
    (!viewing.is_playing || delivery.reason == NoEffect::ReceiverDown)
        .then(|| futile_delivery(phrases(session), delivery))
}

/// Summarises a step that has covered several events with the same outcome, such as three rejected votes.
fn repeated_outcome(&Situation { session, statement, viewing, .. }: &Situation<'_>) -> Option<Sentence> {
    if viewing.is_playing {
        return None;
    }
    let nodes = Some(RepeatedOutcome::nodes_in_series(session)).filter(|nodes| nodes.len() > 1)?;
    let message_id = match RepeatedOutcome::of_last_event(session).filter(|_| supports(session, statement))? {
        RepeatedOutcome::PreVoteGranted => "repeats-pre-votes-granted",
        RepeatedOutcome::Rejected { .. } => "repeats-rejections-sent",
        RepeatedOutcome::Counted { is_granted: false, .. } => "repeats-rejections-received",
        RepeatedOutcome::Counted { is_pre_vote: true, .. } => "repeats-pre-votes-received",
        RepeatedOutcome::Counted { .. } => "repeats-votes-received",
        // The description of the last event counts the followers.
        RepeatedOutcome::Follows | RepeatedOutcome::LearnsOfCommit => return None,
    };
    let (count, nodes) = (nodes.len(), nodes.into_iter().collect::<ReplicaSet>());
    Some(tr!(message_id, nodes = phrases(session).nodes(nodes), node_count = nodes.len(), count = count).capital())
}

fn nothing_beside_callout(situation: &Situation<'_>) -> Option<Sentence> {
    situation.viewing.has_callout.then(Sentence::default)
}

/// Whether an event since the last action is worth a sentence, other than the one that the headline reports.
fn has_other_event(session: &Session, statement: &Statement) -> bool {
    let last_action_position = session.past_commands().last().map_or(0, |action| action.step + 1);
    // If that action was a delivery, it counts as an event.
    last_stop(session).is_some_and(|stop| {
        (stop > last_action_position || stop == session.begun()) && Some(stop) != statement.position
    })
}

/// The headline's reason, unless the last event says more about that headline.
fn reason_instead_of_event(&Situation { session, statement, viewing, .. }: &Situation<'_>) -> Option<Sentence> {
    // One rejection does not explain why a candidate cannot win.
    let needs_reason = statement.focus.topic == Topic::Defeat && !statement.reason.is_empty();
    let is_event_apt = || !needs_reason && supports(session, statement) && has_other_event(session, statement);
    (!viewing.is_single_event && !is_event_apt()).then(|| statement.reason.clone())
}
