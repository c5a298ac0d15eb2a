//! The election table: which node became leader when, why, and how long the cluster had no leader.
//!
//! An outage begins when the leader stops, steps down or loses its majority, and ends at the next election. A crash
//! leaves no line, and files may be truncated or missing, so two questions are answered separately:
//!
//! | question | modules |
//! | --- | --- |
//! | What most likely happened? | `evidence` collects what the nodes logged, and `cause` chooses among it |
//! | How long was it for certain? | `outage`, which uses only what the lines prove |
//!
//! Both examine the events between two `victories`, and ask `trace_index` which nodes' logs cover them. A trace without
//! roles is read by `messages` and `leadership_end` instead. `waiting` adds a last row if no node starts an election.
//! Each row has a [`Standing`]. A node's time without a leader that no row covers is a hint, which `searches` finds.
//!
//! # Terms
//!
//! - A *sign* is a line which suggests that a leadership has ended, such as a follower's timeout.
//! - An *unlisted* leader has no row, because its election is not in the imported lines.
//! - A node *searches* while it has no leader.
//! - A *quiet* follower belongs to a system that does not log whether it has found a leader.

mod cause;
mod election;
mod evidence;
mod leadership_end;
mod messages;
mod outage;
mod searches;
mod trace_index;
mod victories;
mod waiting;

use crate::calls::Calls;
use crate::import::Trace;
use crate::line::{EventKind, Note};
use cause::Explanation;
pub use election::{Cause, Election, Interval, Standing};
use evidence::{ElectionEvidence, EvidenceCollector};
use outage::Outage;
pub(crate) use searches::search_hints;
use trace_index::TraceIndex;
pub(crate) use trace_index::is_campaigning;
use victories::{Victory, victories};

/// Builds the row for a victory, or for the end of a log without a leader if `victory` is `None`.
fn election_row(
    trace_index: &TraceIndex<'_>,
    evidence: &ElectionEvidence,
    explanation: &Explanation,
    victory: Option<Victory>,
) -> Election {
    let outage = Outage::new(trace_index, evidence, explanation, victory);
    let may_have_successor =
        victory.is_none() && evidence.leader.is_some_and(|leader| evidence.quiet_followers.contains(leader));
    let proven_outage = outage.shortest();
    // The part of the outage that the log proves may begin before the first sign.
    let cause_event = explanation.first_sign.into_iter().chain(proven_outage.map(|interval| interval.from)).min();
    let (on_one_node, since_step_down) = (outage.longest_on_one_node(), outage.since_step_down());
    let standing = match (proven_outage, victory) {
        (Some(_), _) => Some(Standing::Established),
        (None, None) => Some(outage.open_standing()),
        _ if on_one_node.is_some() => Some(Standing::OwnView),
        // A step-down ends only that node's leadership.
        _ => since_step_down.map(|_| Standing::open()),
    };
    let election = Election {
        leader: victory.map(|victory| victory.leader),
        term: victory.and_then(|victory| victory.term),
        event: explanation.event,
        is_after_election: victory.is_some_and(|victory| !victory.is_exact),
        previous: evidence.leader,
        standing,
        cause: explanation.cause,
        cause_event,
        detection_event: explanation.detection,
        missing_quorum: explanation.missing_quorum,
        shortest: proven_outage,
        longest: outage.longest(),
        on_one_node,
        since_step_down,
        may_follow_unlisted: outage.may_follow_unlisted(),
        unknown_from: if may_have_successor { evidence.opening_step_down() } else { None },
        is_cause_event_stale: cause_event.is_some_and(|sign| outage.is_stale_sign(sign)),
    };
    if !election.is_cause_event_stale || !election.may_follow_unlisted || election.cause.is_cluster_wide() {
        return election;
    }
    // An unlisted leader may have been in office since the signs, so they explain only how the previous row's
    // leadership ended. This election is explained from the start of the search that directly led to it.
    let campaign_start = election.on_one_node.map(|interval| interval.from);
    let is_timeout = |&event: &usize| matches!(trace_index.events[event].what, EventKind::Note(Note::Timeout { .. }));
    Election {
        previous: None,
        cause: campaign_start.filter(is_timeout).map_or(Cause::Unknown, |_| Cause::Timeout),
        cause_event: campaign_start,
        detection_event: campaign_start,
        missing_quorum: None,
        since_step_down: None,
        is_cause_event_stale: campaign_start.is_some_and(|sign| outage.is_stale_sign(sign)),
        ..election
    }
}

/// The rows that the report shows. If lines are missing, a last row without a leader is omitted, because the missing
/// lines may contain an election.
pub fn listed_elections(trace: &Trace, calls: &Calls) -> Vec<Election> {
    let mut rows = elections(trace, calls);
    rows.pop_if(|election| election.leader.is_none() && calls.missing_from().is_some());
    rows
}

/// The elections of a trace, in order.
pub(crate) fn elections(trace: &Trace, calls: &Calls) -> Vec<Election> {
    if messages::lacks_roles(trace) {
        return messages::elections(trace, calls);
    }
    let trace_index = TraceIndex::new(trace);
    let mut collector = EvidenceCollector::new(&trace_index);
    let (mut rows, mut previous_victory) = (Vec::<Election>::new(), None::<Victory>);
    // The final `None` stands for the period from the last victory to the end of the log.
    for victory in victories(trace, &trace_index).into_iter().map(Some).chain([None]) {
        let evidence = collector.collect(previous_victory, victory);
        let explanation = cause::explain(&trace_index, &evidence, victory);
        let election =
            explanation.map(|explanation| election_row(&trace_index, &evidence, &explanation, victory)).or_else(|| {
                let (explanation, wait_interval, standing) = waiting::explain(trace, &trace_index, &evidence)?;
                let row = election_row(&trace_index, &evidence, &explanation, None);
                let standing = if row.shortest.is_some() { Standing::Established } else { standing };
                Some(Election { on_one_node: Some(wait_interval), standing: Some(standing), ..row })
            });
        // The previous row's leader normally stays in office until this row's cause. Otherwise, its row records the
        // event from which it is unknown who led.
        if let Some(previous_row) = rows.last_mut() {
            previous_row.unknown_from = match election {
                _ if evidence.is_after_unlisted => evidence.listed_leader_left_at,
                // The leader's last line before it restarted.
                Some(Election { cause: Cause::ClusterRestart(_), .. }) => evidence.last_before_restart,
                Some(election) if election.may_follow_unlisted => {
                    explanation.and_then(|explanation| explanation.first_sign)
                }
                Some(_) => None,
                None => evidence.step_down.map(|(event, _)| event),
            };
        }
        rows.extend(election);
        previous_victory = victory;
    }
    rows
}
