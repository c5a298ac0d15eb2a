//! Implements *Step* and *Back*. They pass over routine events such as most heartbeats, and stop
//! [where something is learned](crate::report::stops), or at a notable [decision](crate::decision::Decision).

use crate::app::common::view::observation::is_event_of;
use crate::app::stage::callout::view::commits::deserves_stop;
use crate::decision::Decision;
use crate::raft::ReplicaId;
use crate::report::changes::SEARCHED_STEPS_MAX;
use crate::report::repeats::RepeatedOutcome;
use crate::report::stops::{is_stop, last_stop};
use crate::session::Session;

/// The most events that are simulated in one animation frame, so that the page stays responsive.
pub(super) const SEARCH_STEPS_PER_FRAME: u32 = 4_000;

/// Goes to the next stop or notable decision. With `only_node`, it goes to that node's next event
/// instead. Returns false if no event is left.
pub(super) fn step_forward(session: &mut Session, only_node: Option<ReplicaId>, is_simple_sandbox: bool) -> bool {
    let start_position = session.position();
    // A healthy cluster sends only heartbeats, so a step ends after the longest timeout at the latest.
    let deadline_us = session.playhead_us().saturating_add(session.base().protocol.longest_timeout_us());
    for _ in 0..=SEARCH_STEPS_PER_FRAME {
        let (has_stepped, decision) = Decision::step(session);
        if !has_stepped {
            break;
        }
        let is_of_interest = match only_node {
            Some(node) => is_event_of(session.last_step(), node),
            None => {
                is_stop(session, session.begun())
                    || decision.is_some_and(|decision| deserves_stop(session.sim(), &decision, is_simple_sandbox))
            }
        };
        if is_of_interest || session.playhead_us() >= deadline_us {
            break;
        }
    }
    // Rebuild the traces of the last steps, which the narration needs.
    session.look_back();
    session.position() > start_position
}

/// Goes to the previous stop or notable decision, however far back that is.
pub(super) fn step_back(session: &mut Session, is_simple_sandbox: bool) {
    session.step_back();
    loop {
        let (stop, search_start) = (last_stop(session), session.position().saturating_sub(SEARCHED_STEPS_MAX));
        // A notable decision after that stop is nearer, and so takes precedence.
        let decisions = Decision::since(session, stop.unwrap_or(search_start));
        let notable_decision = decisions.into_iter().rfind(|(position, decision)| {
            decision.is_notable()
                && session.after_step(*position).is_some_and(|sim| deserves_stop(&sim, decision, is_simple_sandbox))
        });
        let found = notable_decision.map(|(position, _)| position).or(stop);
        session.seek(found.unwrap_or(search_start));
        if found.is_some() || search_start == 0 {
            return;
        }
    }
}

/// Continues for as long as the next step would repeat the outcome of the last one.
pub(super) fn step_over_repeats(session: &mut Session) {
    let Some(outcome) = RepeatedOutcome::of_last_event(session) else { return };
    // Stepping the session itself would record events that the user has not seen.
    let (mut lookahead, mut end_position) = (session.clone(), session.position());
    let violations_before = session.sim().violations().len();
    while lookahead.position() < session.position() + u64::from(SEARCH_STEPS_PER_FRAME)
        && step_forward(&mut lookahead, None, /* is_simple_sandbox */ true)
        && RepeatedOutcome::of_last_event(&lookahead) == Some(outcome)
        && lookahead.sim().violations().len() == violations_before
    {
        end_position = lookahead.position();
    }
    while session.position() < end_position && step_forward(session, None, /* is_simple_sandbox */ true) {}
}

/// Goes back over the last change, and over all changes directly before it that had the same outcome.
pub(super) fn step_back_over_repeats(session: &mut Session) {
    let outcome = RepeatedOutcome::of_last_event(session);
    step_back(session, /* is_simple_sandbox */ true);
    while outcome.is_some() && RepeatedOutcome::of_last_event(session) == outcome && session.position() > 0 {
        step_back(session, /* is_simple_sandbox */ true);
    }
}
